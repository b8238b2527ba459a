# The facts that a question to this council may carry beside the shared ones, and the codes that only its clauses name.
# Each fact has one name and one type; older names and forms are in older_names.yaml.

codes:
  roles:
    title: Roles
    codes:
      connected_carers_sgo_team: {label: Connected carers or special guardianship team}
      child_social_work_service: {label: Child's social work service}
      legal_gateway_panel: {label: Legal Gateway Panel}
      head_of_service_urgent: {label: Head of Service in an urgent case}
      presenter: {label: Person who presents a case}
      observer: {label: Observer}
      guest: {label: Guest}
  flags:
    title: Flags
    codes:
      required_attendee_missing: {label: A required attendee is missing}
      legal_advice_missing: {label: The legal advice that this request needs is not recorded}
      approval_missing: {label: A paper lacks an approval that it needs}
      paper_incomplete: {label: A paper lacks a part that it must contain}
      variation_incomplete: {label: A step is missing before the change of plan or the exception}
      requirement_missing: {label: A requirement for this decision is not met}
      exception_report_due: {label: The next exception report is overdue}
      gateway_panel_due: {label: The child has to go to the Legal Gateway Panel}
      match_not_approved: {label: The panel has not approved the long-term placement}
      too_late_for_review: {label: The sitting is not before the review that decides on the final care plan}
      sgo_part_undecided: {label: A part of the special guardianship request is not decided}
      routes_not_considered: {label: A route to permanence is shown neither as considered nor as not applicable}
      annual_meeting_overdue: {label: The permanence meeting in long-term fostering is overdue}
      annual_meeting_after_review: {label: The permanence meeting in long-term fostering was not before the statutory review}
      further_review_required: {label: A further statutory review is needed}
      residential_step_due: {label: A step is due after a long stay in residential care}
      next_planning_meeting_overdue: {label: The next permanence planning meeting is overdue}
      plans_not_updated: {label: A plan is not up to date after the planning meeting}
      carer_not_told: {label: A step is missing after a negative viability assessment}
      adoption_request_not_discussed: {label: The carer's request to adopt has not been discussed by all three parties}
      early_permanence_not_considered: {label: Early permanence has to be considered}
      early_permanence_not_permitted: {label: Early permanence is not for a child under section 20 who is likely to return}
      early_permanence_not_endorsed: {label: The early permanence placement is not endorsed}
      outside_age_range: {label: The young person is outside the age range for this type of accommodation}
      stay_exceeded: {label: The stay in group living has lasted too long}
      decision_not_carried_out: {label: A decision of the panel was not carried out in time}
  actions:
    title: Actions
    codes:
      record_gateway_decision: {label: Record the Legal Gateway Panel's decision on this start of care}
      book_exception_report: {label: Book the exception report on the next sitting}
      book_final_care_plan: {label: Book the final care plan on a sitting before the review that decides on it}
      follow_up_action: {label: Carry out the action that the panel set}
      summary: {label: Put a summary of the decision on the child's file}
      add_minutes_to_child_file: {label: Add the minutes to the child's file}
      panel_decision_tracker: {label: Enter the decision on the tracking sheet}
      confirm_legal_advice: {label: Confirm the legal advice to the panel administrator}

facts:
  # The sitting and the people at it.
  panel: { type: { code: null }, means: "The panel or agenda that the question is about." }
  from:
    type: { one_of: [date, month, text] }
    planned: true
    means: First day, or month, of the period asked about; for a move on the tracker, the section that the child leaves.
  to:
    type: { one_of: [date, month_end, text] }
    planned: true
    means: Last day, or month, of the period asked about; for a move on the tracker, the section that the child joins.
  panel_date: { type: { one_of: [date, date_time] }, planned: true, means: "Day of the sitting." }
  starts_at: { type: { one_of: [time, date_time] }, planned: true, means: "When the sitting starts." }
  present:
    type: { one_of: [&present { entries: { key: role, list: roles, members: { name: text, relation: text,
      attendance_type: { code: null }, mode: { code: null }, attended: { one_of: [boolean, { code: null }] },
      attended_on: date, present: boolean, status: { code: null }, substitute: boolean,
      substitute_for: { code: null }, service: { code: null }, sent_on: date } } }, { list: { record: { name: text,
      relation: text, role: { code: roles }, attended: { one_of: [boolean, { code: null }] } } } }] }
    means: Who is at the sitting, by role.
  attended: { type: *present, means: "Who attended for the case or at the meeting, by role." }
  substitutes: { type: *present, means: "People who attended in place of a member." }
  sent_to: { type: *present, means: "Who was sent the minutes." }
  minutes_sent_on: { type: date, means: "Day on which the minutes were sent to those named." }
  invited: { type: *present, means: "Who was invited." }
  led_by: { type: { code: roles }, means: "Who led the meeting." }
  participants: { type: *present, means: "Who took part in the discussion of the carers' request to adopt." }
  discussed_on: { type: date, means: "Day on which the carers' request to adopt was discussed." }
  adoption_requested_on: { type: date, means: "Day on which the carers asked to adopt." }
  discussed_with:
    type: { entries: { key: role, list: roles, members: { name: text, discussed: boolean, discussed_on: date,
      options: { list: { code: options } } } } }
    means: With whom special guardianship, adoption and a child arrangements order were discussed at the yearly meeting.
  team_manager_has_sufficient_knowledge:
    type: boolean
    means: Whether the team manager who attends knows the case well enough to present it.

  # Papers.
  papers_ready_at: { type: { one_of: [date_time, date] }, planned: true, means: "When a case's papers are complete." }
  submitted_at: { type: { one_of: [date_time, date] }, means: "When the papers arrived." }
  document: { type: { code: documents }, means: "The paper that is asked about." }
  approved_by:
    type: &approved_by { entries: { key: role, list: roles, members: { approved_on: date, approved: boolean,
      name: text } } }
    planned: true
    means: Who approved the paper that the question names, by role.
  approved_on: { type: date, means: "Day on which the roles under approved_by approved the paper." }
  team_manager_approved_on: { type: answer, means: "Whether, or when, the team manager approved the paper." }
  service_manager_approved_on: { type: answer, means: "Whether, or when, a Service Manager approved the paper." }
  elements: { type: { list: { code: null } }, means: "Which Signs of Safety elements the paper shows." }
  documents:
    type: { entries: { key: document, list: documents, members: { received_on: date, received_at: date_time,
      received: boolean, status: { code: null }, approved_by: *approved_by, contents: { list: { code: null } },
      completed_by: { code: null } } } }
    means: Papers that were received, each with its day, its approvals and what it covers.
  waived_documents:
    type: { entries: { key: document, list: documents, members: { reason: text, waived_by: { code: roles },
      waived_on: date } } }
    means: Papers that the chair has waived, each with a reason.
  contents: { type: { list: { code: null } }, means: "Which Signs of Safety elements the paper contains." }
  child_involvement: { type: answer, means: "How the child took part, as the paper shows it." }
  danger_statements: { type: answer, means: "Danger statements of the paper." }
  safety_statements: { type: answer, means: "Safety statements of the paper." }
  deferred_by: { type: { code: roles }, means: "The role that deferred the case." }
  deferred_by_chair: { type: answer, means: "Whether, or when, the chair deferred the case." }

  # Legal advice.
  legal_advice:
    type: { one_of: [{ code: null }, boolean, date, &legal_advice { record: { mode: { code: null },
      given_by: { code: roles }, given_on: date, recorded_by: { code: roles }, recorded_on: date,
      waived_by: { code: roles }, reason: text, text: text } }, { list: *legal_advice }] }
    means: How the lawyer's advice was given, or that none was needed.
  legal_advice_requested:
    type: boolean
    means: Whether legal advice is asked for, for a request that need not have it.
  legal_advice_mode: { type: { code: null }, means: "How the lawyer's advice was given." }
  legal_advice_given: { type: answer, means: "Whether, or when, legal advice was given." }
  advice_at_meeting: { type: answer, means: "Whether, or when, legal advice was given at the sitting." }
  advice_remote: { type: answer, means: "Whether, or when, legal advice was given remotely." }
  lawyer_says_not_required: { type: answer, means: "Whether the lawyer said that no legal advice is needed." }
  given_on: { type: date, means: "Day on which the legal advice was given." }
  given_by: { type: { code: roles }, means: "The role that gave the legal advice." }
  waived_by: { type: { code: roles }, means: "The role that said that no legal advice is needed." }
  legal_advice_confirmed_on:
    type: date
    means: Day on which the lawyer confirmed to the administrator what was advised.
  legal_advice_confirmed:
    type: answer
    means: Whether the lawyer confirmed to the administrator what was advised.
  confirmed_by: { type: { code: roles }, means: "The role that confirmed the legal advice." }
  confirmed_to: { type: { code: roles }, means: "The role to which the legal advice was confirmed." }
  legal_advice_taken: { type: answer, means: "Whether, or when, legal advice on a disclosure was taken." }
  chair_consent: { type: answer, means: "Whether, or when, the chair consented to a disclosure." }
  requested_by: { type: { one_of: [{ code: null }, text] }, means: "Who asks for the panel's minutes." }

  # Decisions.
  decided_by: { type: { code: null }, means: "The role or panel that decided." }
  decided_on: { type: date, planned: true, means: "Day of the decision." }
  chair_decision:
    type: { one_of: [{ code: outcomes }, { record: { outcome: { code: outcomes }, decided_on: date,
      rationale: text } }] }
    means: What the chair decided where the members did not agree.
  member_views:
    type: { one_of: [{ list: { record: { role: { code: null }, name: text, view: text, dissents: boolean,
      agrees: boolean } } }, { list: text }, text, { record: { head_of_service: text,
      through_care_service_manager: text, iro_manager: text, social_work_service_manager: text,
      court_consultant: text, placement_finding_hub: text, connected_persons_team_manager: text } }] }
    means: What the members think.
  dissenting_members:
    type: { one_of: [boolean, integer, { list: answer }] }
    means: Whether members do not agree, how many, or which.
  trigger:
    type: { code: null }
    means: What led to the meeting, review or exception, such as a disruption, a change of plan or a new option.
  triggers:
    type: { list: { code: null } }
    means: What led to the meeting, review or exception, if there are several causes.
  variation:
    type: { code: null }
    means: Whether a plan changes (change_of_plan) or a decision is not followed (non_compliance).
  non_compliance: { type: boolean, means: "Whether a decision is not followed." }
  change_of_plan: { type: boolean, means: "Whether a plan changes." }
  discussed_by_service_manager_with_head_of_service:
    type: answer
    means: Whether, or when, the Service Manager discussed the exception with the Head of Service.
  panel_administrator_notified:
    type: answer
    means: Whether, or when, the panel administrator was informed of the exception.
  steps:
    type: { list: { code: null } }
    means: Steps that were taken before a plan changes, or after {time_in_residential_care} in residential care.
  steps_done:
    type: { entries: { key: step, members: { done_on: date, held_on: date, on: date, done: boolean } } }
    means: Steps that were taken before a plan changes, or after {time_in_residential_care} in residential care, with their days.
  endorsed_by_role: { type: { code: null }, scope: early_permanence_placement, means: "Who endorsed the placement." }
  endorsed_on: { type: date, means: "Day on which the placement was endorsed." }
  approved_prospective_adopter: { type: answer, scope: early_permanence_placement, means: "Whether the carers are approved as adopters." }
  named_child: { type: answer, means: "Whether the approval is for one named child." }
  in_childs_best_interests: { type: answer, means: "Whether the placement is in the child's best interests." }
  suitability_assessed: { type: answer, means: "Whether the carers were assessed as suitable to foster the child." }
  arrangements_safeguard_and_meet_care_plan: { type: answer, means: "Whether the arrangements safeguard the child and meet the care plan." }
  requirements_met: { type: { list: { code: null } }, means: "Requirements of the placement that are met." }
  decision_source: { type: { code: null }, means: "Who decided that the threshold for the PLO is met." }
  urgent: { type: boolean, means: "Whether the decision was taken as an urgent one." }
  plo_threshold_decision_on: { type: date, means: "Day on which it was decided that the threshold is met." }

  # After the sitting.
  children:
    type: { keyed: { key: child, type: answer, members: { summary: answer, summary_recorded_on: date,
      summary_recorded: boolean } } }
    means: Children heard at the sitting.
  summaries:
    type: { keyed: { key: child, type: answer, members: { summary_recorded_on: date } } }
    means: Summaries of decisions on children's files.
  summary_recorded_on: { type: date, means: "Day on which the one child's summary went on file." }
  decisions:
    type: { keyed: { key: decision, type: answer, members: { child: answer, outcome: { code: null },
      request_type: { code: null }, part: { code: null }, decided_on: date, tracker_entry: answer, tracked: boolean,
      tracked_on: date } } }
    means: Decisions of the panel.
  tracker_entries:
    type: { keyed: { key: decision, type: answer, members: { child: answer, entered_on: date } } }
    means: Decisions entered on the tracking sheet.
  reader_role: { type: { code: null }, means: "The role of the person who reads the record." }
  own_case: { type: boolean, means: "Whether the child is the reader's own case." }
  entered_by: { type: { code: roles }, means: "Who entered the note, by role." }
  privileged: { type: boolean, means: "Whether the note is legally privileged." }
  minutes_filed_on: { type: { one_of: [date, date_time] }, means: "When the minutes were on the child's file." }
  action: { type: answer, means: "The action that the question is about." }
  assigned_to: { type: { code: null }, means: "The role that carries out the action, if it is not the team manager." }
  target_date: { type: date, planned: true, means: "Day by which the action is to be completed." }
  completed_on: { type: date, means: "Day on which the action was completed." }
  reports:
    type: { dated: { key: reported_on, members: { issues: text, progress: text, developments: text } } }
    planned: true
    means: Days of the reports to the performance meeting.

  # Exceptions.
  plo_letter_sent_on: { type: date, means: "Day on which the letter on avoiding proceedings was sent." }
  pre_proceedings_ended_on:
    type: { one_of: [date, boolean] }
    means: Day on which pre-proceedings ended, or whether they did.
  placement_started_on: { type: date, means: "First day of the present placement." }
  adoption_application_lodged_on:
    type: { one_of: [date, boolean] }
    means: Day on which the adoption application was lodged, or whether it was.
  trigger_due_from: { type: date, planned: true, means: "First day on which an exception report was needed." }
  trigger_holds: { type: boolean, means: "Whether the reason for the exception report still applies." }
  last_completed_on: { type: date, means: "Day of the last exception report." }
  completed_by: { type: { code: null }, means: "The role that wrote the exception report." }
  social_worker_signed_on:
    type: { one_of: [date, date_time, boolean] }
    planned: true
    means: When the social worker signed the report, or that they did.
  team_manager_signed_at:
    type: { one_of: [date_time, date, boolean] }
    planned: true
    means: When the team manager signed the report off, or that they did.
  social_worker_signature:
    type: { record: { name: text, signed_on: date, signed_at: date_time } }
    planned: true
    means: The social worker's signature on the report.
  team_manager_signature:
    type: { record: { name: text, signed_on: date, signed_at: date_time } }
    planned: true
    means: The team manager's signature on the report.
  signatures:
    type: { entries: { key: role, list: roles, members: { signed_on: date, signed_at: date_time, name: text } } }
    planned: true
    means: Signatures on the report.

  # The tracker.
  tracker_meetings:
    type: { dated: { key: meeting_on, members: { tracker_meeting_id: answer } } }
    planned: true
    means: Days of the tracker meetings.
  tracker_meeting:
    type: { one_of: [date, date_time, boolean, text] }
    means: Day of the tracker meeting, or whether there was one.
  tracker_meeting_id:
    type: { one_of: [date, text, integer] }
    planned: true
    means: The tracker meeting that decided the move.
  section: { type: text, means: "Section of the tracker, by letter or code; the one that a moving child is in." }
  to_section: { type: text, means: "Section that the child is to join." }
  outcome: { type: { code: null }, means: "The outcome of the panel, or of the tracker meeting." }
  last_feedback_on: { type: date, means: "Day of the last report on the section." }
  added_by: { type: { code: roles }, means: "Who adds the child to the section." }
  added_on: { type: date, means: "Day on which the child was added to the section." }
  informed_by: { type: { code: null }, means: "The role that informed the lead of the tracker section." }
  gateway_outcome: { type: { code: null }, means: "What the Legal Gateway Panel decided." }
  change_of_circumstances: { type: text, means: "What has changed for the child." }
  permanence_panel_on: { type: date, planned: true, means: "Day on which the Permanence Panel considered the child." }
  family_finding_referral_on: { type: date, planned: true, means: "Day of the referral for family finding." }
  matched_on: { type: date, means: "Day on which the child was matched with carers." }
  permanence_achieved: { type: boolean, means: "Whether permanence is recorded as achieved." }

  # Checkpoints and meetings.
  reviews:
    type: { dated: { key: review_on, members: { review_number: integer, has_permanence_plan: boolean,
      permanence_plan_on: date, discussed: { list: { code: null } } } } }
    means: Statutory reviews of the present period of care, each with its day and whether there was a plan.
  first_statutory_review_on: { type: date, planned: true, means: "Day of the first statutory review." }
  has_permanence_plan: { type: boolean, means: "Whether there is a permanence plan." }
  permanence_plan_on: { type: date, means: "Day of the permanence plan." }
  last_annual_meeting_on: { type: date, means: "Day of the last yearly permanence meeting." }
  meeting_held_on: { type: date, means: "Day on which the yearly permanence meeting was held." }
  ways:
    type: &ways { entries: { key: option, list: options, members: { considered: boolean, status: { code: null } } } }
    means: Routes to permanence that the review considered.
  ways_considered: { type: *ways, means: "Routes to permanence that the review considered." }
  considered: { type: *ways, means: "Ways to permanence, or routes, that were considered." }
  option: { type: { code: options }, means: "The permanence option in the plan." }
  options_considered:
    type: { entries: { key: option, list: options, members: { considered: boolean, comment: text } } }
    means: Options that are being considered for the child.
  routes: { type: *ways, means: "Routes to permanence, each considered or not applicable." }
  routes_considered: { type: *ways, means: "Routes to permanence that were considered." }
  routes_not_applicable: { type: *ways, means: "Routes to permanence that do not apply to the child." }
  assessments_incomplete_at_second_review:
    type: boolean
    means: Whether assessments were unfinished at the second review.
  assessments:
    type: { list: { record: { assessment: { code: null }, name: text, started_on: date, completed: boolean,
      completed_on: date } } }
    planned: true
    means: Assessments, with the days on which they were finished.
  assessment_completed_on:
    type: date
    planned: true
    means: Day on which the assessment, or the possible carer's viability assessment, was completed.
  new_option_emerged: { type: answer, means: "Whether a new care option came up after the second review." }
  new_option_emerged_on: { type: date, means: "Day on which a new care option came up." }
  outcome_known_on:
    type: date
    means: Day on which the outcome of the assessments, or of the new option, was known.
  further_review_held_on: { type: date, means: "Day on which the reviewing officer's further review was held." }
  permanence_discussion:
    scope: placement
    type: answer
    means: Whether, or when, permanence in the residential placement was discussed.
  challenge_panel_review:
    scope: placement
    type: answer
    means: Whether, or when, the Challenge Panel reviewed the residential placement.
  permanence_panel:
    scope: placement
    type: answer
    means: Whether, or when, the Permanence Panel considered the residential placement.
  permanence_panel_appropriate: { type: boolean, scope: placement, means: "Whether it is appropriate to take the case to the Permanence Panel." }
  planned_months: { type: integer, means: "For how many months the placement is planned." }
  planned_end_on: { type: date, planned: true, scope: residential_placement, means: "Day on which the placement is planned to end." }
  long_term_residential: { type: boolean, scope: residential_placement, means: "Whether a residential placement counts as long-term." }
  placement_ended_on: { type: date, means: "Day on which the placement ended." }
  placement_end_reason: { type: { code: null }, means: "Why the placement ended." }
  disrupted_on:
    type: { one_of: [date, boolean] }
    means: Day on which the placement broke down, or whether it did.
  disruption_meeting_on: { type: answer, means: "Whether, or when, the disruption meeting was held." }
  permanent: { type: boolean, means: "Whether the placement is, or was, permanent." }
  meeting_on: { type: date, means: "Day on which the meeting asked about was held." }
  meeting_date: { type: date, means: "Day on which the meeting asked about was held." }
  planning_meeting_on: { type: date, means: "Day on which the planning meeting was held." }
  review_on: { type: date, planned: true, means: "Day of the statutory review asked about." }
  first_planning_meeting_on: { type: date, means: "Day on which the first planning meeting was held." }
  last_planning_meeting_on: { type: date, means: "Day of the last planning meeting." }
  permanence_achieved_meetings_no_longer_required:
    scope: plan_and_placement
    type: boolean
    means: Whether the meeting recorded that permanence is achieved and meetings can end.
  has_siblings: { type: boolean, scope: child, means: "Whether the child has brothers or sisters." }
  sibling_group: { type: boolean, means: "Whether the child belongs to a group of siblings." }
  siblings:
    type: { one_of: [integer, boolean, { keyed: { key: name, type: answer, members: { relationship: text,
      date_of_birth: date } } }] }
    means: Brothers and sisters, or how many.
  risk_assessment_appropriate: { type: boolean, means: "Whether a risk assessment is appropriate." }
  actions:
    type: { one_of: [{ keyed: { key: action, type: answer, members: { id: answer, name: text, description: text,
      assigned_to: { code: null }, by_whom: text, responsible_role: { code: null }, set_on: date, target_date: date,
      done: boolean, done_on: date, status: { code: null }, completed_or_updated: answer } } },
      { record: { family_group_conference_referral: answer, parenting_assessment: answer, sibling_assessment: answer,
      connected_carer_viability: answer, risk_assessment: answer } }] }
    means: Actions, with their progress.
  actions_done:
    type: { entries: { key: action, members: { done: boolean, done_on: date } } }
    means: Early actions that were completed.
  family_group_conference_referral:
    type: answer
    means: Whether, or when, the family was referred to a family group conference.
  parenting_assessment: { type: answer, means: "Whether, or when, the parents were assessed." }
  sibling_assessment: { type: answer, means: "Whether, or when, the brothers and sisters were assessed." }
  connected_carer_viability:
    type: answer
    means: Whether, or when, the viability of connected carers was assessed.
  risk_assessment: { type: answer, means: "Whether, or when, the risks were assessed." }

  # The plan.
  contingency_plans:
    type: { one_of: [integer, { keyed: { key: plan, type: answer, members: { option: { code: options },
      agreed_on: date } } }] }
    means: Contingency plans, or how many.
  contingency_options: { type: { list: { code: options } }, means: "Contingency options." }
  contingency_plan: { type: answer, means: "The contingency plan, or whether there is one." }
  parents_informed_of_parallel_plans_on:
    type: { one_of: [date, boolean] }
    means: Day on which the parents were informed of the reasons for parallel plans, or whether they were.
  most_likely_option: { type: { code: options }, means: "The option that the planning meeting finds most likely." }
  permanence_plan_updated_on: { type: date, means: "Day on which the permanence plan was last brought up to date." }
  care_plan_updated_on: { type: date, means: "Day on which the Care Plan was last brought up to date." }
  change_on: { type: date, planned: true, means: "Day on which the permanence plan changed." }
  ratified_at_meeting_id:
    type: { one_of: [text, integer] }
    means: The planning meeting that ratified the change.
  ratified_at_meeting_on: { type: date, means: "Day of the planning meeting that ratified the change." }
  siblings_placed_apart:
    type: { one_of: [integer, boolean, { list: answer }] }
    means: Brothers and sisters who live elsewhere, or how many.
  exceptional_reason: { type: { one_of: [text, { list: text }] }, means: "What justifies an exception." }
  legal_orders: { type: { list: { code: orders } }, means: "Orders that the plan needs, or that none is needed." }
  order: { type: { code: orders }, means: "The order under which the child is placed." }
  shobpa_decision: { type: answer, means: "Whether it was decided that the child should be placed for adoption." }
  placement_order_on:
    type: { one_of: [date, boolean] }
    means: Day of the Placement Order, or whether there is one.
  placement_order_in_force: { type: boolean, means: "Whether the Placement Order is still in force." }
  parental_consent_to_adoption: { type: answer, means: "Whether, or when, the parents consented to adoption." }

  # Forms.
  potential_carers:
    type: { list: { record: { name: text, relationship: text, relation: text, role: text, wants_assessment: boolean,
      contacted_directly: answer, contacted_directly_on: date, viability_completed_on: date,
      viability_outcome: { code: null }, opposes_decision: boolean, advised_in_writing: answer,
      advised_in_writing_on: date, assessment_copy_sent: answer, assessment_copy_sent_on: date,
      full_assessment_due_on: date, full_assessment_type: text, full_assessment_by: text, panel_on: date,
      comments: text } } }
    planned: true
    means: Possible carers from family and network.
  contacted_directly: { type: answer, means: "Whether, or when, the possible carer was contacted directly." }
  advised_in_writing: { type: answer, means: "Whether, or when, the possible carer was informed in writing." }
  assessment_copy_sent: { type: answer, means: "Whether, or when, the possible carer was sent the assessment." }
  name: { type: text, means: "Name of the possible carer." }
  relationship: { type: text, means: "How the possible carer is related to the child." }
  meeting_kind: { type: { code: null }, means: "Whether the planning meeting is the first one or a review." }
  lcs_number: { type: text, scope: child, means: "The child's number in the case system." }
  cass_number: { type: text, scope: child, means: "The child's number in the system that the exception report names." }
  early_permanence_carer_kind: { type: { code: carer_kinds }, scope: early_permanence_placement, means: "Kind of early permanence carer." }
  early_permanence_situations:
    type: { list: { code: early_permanence_situations } }
    means: Situations that point to early permanence.

  # Leaving care.
  course:
    type: { one_of: [{ record: { starts_on: date, ends_on: date } }, { list: date }] }
    planned: true
    means: First and last day of a course, as a record or as two days.
  course_start_on: { type: date, planned: true, scope: child, means: "First day of the course." }
  course_end_on: { type: date, planned: true, means: "Last day of the course begun before 18." }
  move_in_on: { type: date, planned: true, means: "Day on which the young person moved in, or will." }
  moved_out_on: { type: date, means: "Day on which the young person moved out." }
  stages: { type: { list: { code: null } }, means: "Stages of a supported tenancy that are done." }
  low_needs: { type: answer, means: "Whether the young person has low needs." }
  host_match_assessment:
    type: answer
    means: Whether, or when, the match with the supported lodgings host was assessed.
  living_together_agreement: { type: answer, means: "Whether, or when, the living together agreement was made." }

  # Routes.
  matter: { type: { code: null }, means: "What the request is about, such as the start of care proceedings." }
  request_type: { type: { code: request_types }, means: "What a case brings to the panel." }
  panel_decisions:
    type: { list: { record: { outcome: { code: null }, request_type: { code: null }, part: { code: null },
      panel: { code: null }, decided_on: date, id: answer, child: answer, tracker_entry: answer, tracked: boolean,
      tracked_on: date } } }
    means: Decisions that the panel has taken.
  panel_hearings:
    type: { dated: { key: heard_on, members: { outcome: { code: null }, request_type: { code: null },
      part: { code: null }, panel: { code: null }, id: answer, child: answer, tracker_entry: answer, tracked: boolean,
      tracked_on: date } } }
    planned: true
    means: Sittings at which the case was heard.
  proceedings_issued_on:
    type: { one_of: [date, boolean] }
    means: Day on which care proceedings were issued, or whether they were.
  discharge_application_issued_on:
    type: date
    planned: true
    means: Day on which the application to end a Care Order was issued.
  parts:
    type: { entries: { key: part, members: { outcome: { code: null }, decided: boolean, decided_on: date,
      agreed: boolean, status: { code: null } } } }
    means: Parts of the request that were decided.
  decided_parts: { type: { list: { code: null } }, means: "Parts of the request that were decided." }
  connected_people_available:
    type: boolean
    means: Whether a relative or family friend can care for the child.
  scenario: { type: integer, means: "Number of the permanence scenario, from 1 to 4." }
