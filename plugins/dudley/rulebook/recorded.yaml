# Which record gives which fact, from the admission to the actions of the plan.

scopes:
  facts:
    plan: [financial_package, carer_identified, sgo_recommendation, sgo_recommendations, sgo_recommendation_review_number, search_start]
    prepared_plan: [arp_considered_on, internal_search_result_on, no_internal_resource, permission_on, written_permission_on, permission_oral]
  forms: {long_term_placement: [carer_talk, matching_meeting_report], plan: [family_finding_record]}
  tasks:
    plan: [allocate_family_finder, complete_initial_sections, allocate_sgo_worker, recommend_at_second_review, send_sgo_referral_form,
      recommend_initial_assessments_and_support_plans]
    long_term_placement: [explore_sgo_with_carer, explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction,
      complete_and_send_arp_referral, head_of_service_lac_sign_off, chief_officer_sign_off, schedule_fostering_panel, assemble_permanence_bundle]

recorded:
  - {fact: last_left_care_on, from: care_event, where: {kind: episode}, unless: {end: [X1, null]}, member: ended_on}

  # Notice, booking and papers.
  - {fact: notified_at, from: follow_up, where: {code: [give_panel_date, invite_to_panel]}, since: became_looked_after_on, member: date}
  # With the booking, the social worker has the date.
  - {completes: [give_panel_date], from: booking, where: {request_type: early_permanence_consideration}}
  - {from: booking, where: {request_type: early_permanence_consideration, status: listed},
     facts: {early_panel_booked_on: date, early_panel_booked_for: panel_date}}
  - fact: referral_received_on
    completes: [email_referral]
    from: paper
    where: {document: [legal_gateway_referral, placement_referral_form]}
    member: date

  # The panel's record may come with its decision. The day that it sets for the meeting does not show that the meeting was held.
  - {from: decision, facts: {options_discussed: {}, next_steps: {}}}
  - {fact: plan_determined, from: decision, unless: &no_plan {postponed: true, outcome: not_agreed}}
  - {fact: plan_not_agreed, from: decision, where: {request_type: early_permanence_consideration, postponed: false}, value: false}
  - {fact: plan_not_agreed, from: decision, where: {outcome: not_agreed}, value: true}
  - {fact: plan_not_agreed, from: decision, where: {outcome: not_agreed}, member: plan_determined}
  - fact: early_panel_first_heard_on
    from: decision
    where: {request_type: early_permanence_consideration, postponed: false, outside_panel: false, history: false}
    take: first
    member: panel_date
  - {fact: early_panel_is_history, from: decision, where: {request_type: early_permanence_consideration}, member: history}
  - {from: decision, facts: {first_planning_meeting_on: {}, planning_meeting_set_for: first_planning_meeting_on}}
  - {fact: planning_meeting_set_for, from: form, member: first_planning_meeting_on}

  # The plan.
  - {from: form, facts: {option: plan_determined, current_plan: plan_determined}}
  - {from: decision, unless: *no_plan, facts: {option: plan_determined, current_plan: plan_determined}}
  - {fact: plan_recorded_on, from: care_event, where: {kind: permanence_plan}, take: first, member: date}
  - {fact: linked_assessments, from: form, where: {basis_of_plan: true}, dated_by: assessment_on, take: first, member: assessment_on}
  - {fact: assessment_form_on, from: form, where: {form: permanence_assessment}, member: date}
  - {fact: assessment_linked_on, from: form, where: {basis_of_plan: true}, member: date}
  - {from: form, dated_by: assessment_on, facts: {latest_assessment_on: assessment_on, latest_assessment_elements: elements}}
  - {fact: current_plan, from: decision, where: {history: true}, unless: *no_plan, member: option}
  - {fact: current_plan, from: care_event, where: {kind: permanence_plan, ended_on: null}, member: option}
  - {fact: fostering_chosen_on, from: decision, where: {plan_determined: permanent_fostering}, unless: *no_plan, take: first, member: date}
  - {fact: fostering_chosen_on, from: form, where: {plan_determined: permanent_fostering}, take: first, member: date}
  - {fact: fostering_chosen_on, from: care_event, where: {kind: permanence_plan, option: permanent_fostering}, take: first, member: date}
  - {fact: adoption_chosen_on, from: decision, where: {plan_determined: adoption}, unless: *no_plan, take: first, member: date}
  - {fact: adoption_chosen_on, from: form, where: {plan_determined: adoption}, take: first, member: date}
  - {fact: adoption_chosen_on, from: care_event, where: {kind: permanence_plan, option: adoption}, take: first, member: date}
  - {fact: guardianship_chosen_on, from: decision, where: {plan_determined: special_guardianship}, unless: *no_plan, take: first, member: date}
  - {fact: guardianship_chosen_on, from: form, where: {plan_determined: special_guardianship}, take: first, member: date}
  - {fact: guardianship_chosen_on, from: care_event, where: {kind: permanence_plan, option: special_guardianship}, take: first, member: date}

  # Its actions.
  - {fact: family_finder_allocated_on, from: follow_up, where: {code: allocate_family_finder}, member: date}
  - {fact: planning_meeting_agreed_on, from: follow_up, where: {code: agree_planning_meeting}, member: date}
  - {fact: initial_sections_completed_on, from: follow_up, where: {code: complete_initial_sections}, member: date}
  - {fact: sgo_worker_allocated_on, from: follow_up, where: {code: allocate_sgo_worker}, member: date}
  - {fact: sgo_recommendation_on, from: follow_up, where: {code: recommend_at_second_review}, member: date}
  - {fact: sgo_referral_sent_on, from: follow_up, where: {code: send_sgo_referral_form}, member: date}
  - {fact: sgo_advice_given_on, from: follow_up, where: {code: recommend_initial_assessments_and_support_plans}, member: date}
  - {completes: [confirm_special_guardianship], from: care_event, where: {kind: permanence_plan, option: [special_guardianship, child_arrangements]}}
  - {completes: [agree_planning_meeting], from: care_event, where: {kind: planning_meeting}}
  - {completes: [agree_planning_meeting], from: decision, unless: {first_planning_meeting_on: null}}
  - {completes: [complete_initial_sections], from: paper, where: {document: fostering_permanency_assessment_report}}
  - {completes: [send_sgo_referral_form], from: paper, where: {document: sgo_referral_form}}
  - completes: [recommend_initial_assessments_and_support_plans]
    from: form
    unless: {initial_sgo_assessment_recommendation: null, sgo_support_plan_recommendation: null}
