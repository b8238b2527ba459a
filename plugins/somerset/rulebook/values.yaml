# The periods and lists of the policy. Rules, texts and the published values of clauses use them by name.

values:
  # Children
  plan_limit_without_review: 4 calendar_months
  match_limit: 6 calendar_months
  application_limit: 6 calendar_months
  monitoring_interval: 3 calendar_months

  # Before and after a sitting
  invitation_notice: 7 working_days
  notes_limit: 5 working_days
  form_f_age_limit: 24 calendar_months # SOM-PAPERWORK-08 also publishes this in words, under `required`

  # People
  core_posts: [operations_manager_cla, family_finding_social_worker, iro_manager, childrens_finance_manager,
    virtual_school_head, foster_carer_representative, operations_manager_leaving_care]
  optional_posts: [placements_team_manager, operations_manager_other, p2i_coordinator]
  invited_staff: [social_worker, team_manager]
  required_staff: [social_worker]
  usual_ways_to_attend: [in_person, conference_call]
  gateway_update_staff: [operations_manager_other, team_manager, social_worker]
  emergency_decision_makers: [deputy_director_children_and_families, strategic_manager_resources]

  # Requests and decisions
  panel_business: [permanence_plan_tracking, placement_move, permanent_fostering_match, staying_put,
    special_guardianship_support, sgo_financial_assessment, connected_person_temporary_approval, adoption_review,
    placed_with_parents_review, care_order_discharge, legal_gateway_decision_review]
  special_guardianship_requests: [special_guardianship_support, sgo_financial_assessment]
  requests_about_carers: [permanent_fostering_match, staying_put, special_guardianship_support, sgo_financial_assessment,
    connected_person_temporary_approval]
  panel_outcomes: [ratified, alternative_course_set, deferred, return_for_review, refused]
  tracking_outcomes: [on_track, ratified, alternative_course_set, deferred, return_for_review, refused]
  deferral_details: [information_required, information_due_on]

  # Papers
  common_papers: [child_and_family_assessment, care_plan, statutory_review_outcomes]
  move_papers: [placement_support_meeting_minutes]
  staying_put_papers: [staying_put_request_form_l1001]
  special_guardianship_papers: [sgo_assessment, sgo_support_plan]

  # Tracking
  named_options: [return_home, family_and_friends, adoption, special_guardianship, child_arrangements, permanent_fostering,
    staying_put]
  options_to_assess: [adoption, special_guardianship, child_arrangements, permanent_fostering]
  permanence_orders: [child_arrangements_order, special_guardianship_order, care_order]
  questions_to_answer: [permanence_planning_meeting_held, relevant_people_aware_and_acting, return_home_assessments_under_way,
    family_and_friends_viability_started, order_options_assessed, sibling_assessment_needed, outside_carers_identified,
    timescales_meet_needs]
  possible_answers: ['yes', 'no', not_applicable]
