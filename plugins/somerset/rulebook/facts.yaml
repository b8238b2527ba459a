# Codes and facts that only Somerset uses; all others are in the shared dictionary.
# Each fact has one name and one type; older names and forms are in older_names.yaml.

codes:
  flags:
    carers_approval_not_confirmed: The carers' approval for a lasting placement is not confirmed
    concerns_not_booked: Concerns about the plan are not booked for panel
    match_not_approved: The panel has not ratified the long-term match
    form_f_date_not_confirmed: The date of the Form F may be that of other carers
    special_guardianship_not_booked: Special guardianship is not booked for panel before the final court date
  actions:
    book_placement_move: Book the child's move onto the Permanence Panel
    provide_deferred_information: Provide the information for which the panel deferred
    add_minutes_to_child_file: Add the minutes to the child's file
    add_minutes_to_carer_file: Add the minutes to the carers' file
    present_carers_to_fostering_panel: Present the carers to the Fostering Panel
    refer_to_complex_cases_panel: Refer the child to the Complex Cases Panel
  outcomes:
    on_track: { label: On track, group: favourable }
  documents:
    carers_approval: { label: Confirmation of the carers' approval, group: carers }
  roles:
    childrens_finance_manager: Children's finance manager
    deputy_director_children_and_families: Deputy Director for Children and Families
    operations_manager_cla: Operations manager for children looked after
    operations_manager_leaving_care: Operations manager for leaving care
    operations_manager_other: Other operations manager
    p2i_coordinator: P2i coordinator
    strategic_manager_resources: Strategic Manager Resources

facts:
  has_social_worker:
    type: boolean
    means: Whether the case names a social worker. Every stored case has this fact, so rules use it to recognise stored records.

  # The calendar
  anchor_date:
    type: date
    planned: true
    means: A Thursday on which the panel sits; other sittings are counted forwards and backwards from it.
  from: { type: date, planned: true, means: "The first day, or month, of the period that is asked about." }
  to: { type: date, planned: true, means: "The last day, or month, of the period that is asked about." }
  panel_date: { type: date, planned: true, means: "Day of the sitting the item is booked on." }
  panel_dates: { type: { list: date }, planned: true, means: "Dates of sittings." }
  meeting_held_on: { type: date, means: "Day on which the meeting took place." }
  meeting_held: { type: boolean, means: "Whether the meeting took place." }
  booked_on: { type: date, means: "Day an item was booked." }
  final_court_date: { type: date, planned: true, means: "Day of the final hearing." }
  special_guardianship_panels:
    type: { list: date }
    planned: true
    means: The sittings on which the child's special guardianship is booked, or was ratified.

  # Adoption
  adoption_reviewed_on: { type: date, scope: adoptive_placement, means: "Day on which the panel last reviewed the adoption plan." }

  # Tracking
  second_statutory_review_on:
    type: date
    planned: true
    means: Day of the second statutory review, which the chapter calls a CLA review.
  tracked:
    type: { one_of: [date, boolean] }
    means: Whether, or since when, the child is on the panel's tracker.
  tracking_answers:
    type: { one_of: [{ keyed: { key: question, type: { code: null }, members: { answer: answer, comment: text } } },
      { record: { permanence_planning_meeting_held: &tracking_answers { one_of: [boolean, { code: null },
      { record: { answer: { one_of: [boolean, { code: null }] }, comment: text } }] },
      relevant_people_aware_and_acting: *tracking_answers, return_home_assessments_under_way: *tracking_answers,
      family_and_friends_viability_started: *tracking_answers, order_options_assessed: *tracking_answers,
      sibling_assessment_needed: *tracking_answers, outside_carers_identified: *tracking_answers,
      timescales_meet_needs: *tracking_answers } }] }
    means: The answers to the eight tracking questions, each with a comment; or the questions that have an answer.
  permanence_planning_meeting_held:
    type: *tracking_answers
    means: Whether the permanence planning meeting was held; the first tracking question.
  relevant_people_aware_and_acting:
    type: *tracking_answers
    means: Whether the people concerned know the plan and act on it; the second tracking question.
  return_home_assessments_under_way:
    type: *tracking_answers
    means: Whether assessments for a return home are under way; the third tracking question.
  family_and_friends_viability_started:
    type: *tracking_answers
    means: Whether viability assessments of family and friends have started; the fourth tracking question.
  order_options_assessed:
    type: *tracking_answers
    means: Whether the options for an order were assessed; the fifth tracking question.
  sibling_assessment_needed:
    type: *tracking_answers
    means: Whether a sibling assessment is needed; the sixth tracking question.
  outside_carers_identified:
    type: *tracking_answers
    means: Whether carers outside the family were identified; the seventh tracking question.
  timescales_meet_needs:
    type: *tracking_answers
    means: Whether the timescales meet the child's needs; the eighth tracking question.
  concerns_identified:
    type: boolean
    means: Whether tracking raised a concern about permanence.
  tracking_form_for: { type: date, means: "The latest sitting that has a tracking form." }
  tracking_heard_on: { type: date, means: "The latest sitting that tracked the plan and did not defer it." }
  tracking_form_on: { type: date, means: "Day on which the tracking form was last filled in." }
  concerns_raised_on: { type: date, means: "Day on which concerns about permanence were last recorded." }
  concerns_open_since: { type: date, means: "Day on which the concerns that the panel has not yet heard were first recorded." }
  tracking_decided_on: { type: date, means: "Day of the last sitting that finished looking at the child's plan." }
  gateway_timescales:
    type: { list: date }
    planned: true
    means: The agreed dates of the Legal Gateway decisions that are not yet carried out.
  tracking_panels:
    type: { list: date }
    planned: true
    means: The sittings on which the tracking of the child's plan is or was booked.
  update_timetabled_on:
    type: { one_of: [date, { list: date }, boolean] }
    planned: true
    means: The sittings at which an update on a Legal Gateway decision is timetabled, or whether one is.

  # Members and substitutes
  members:
    type: { entries: { key: role, list: roles, members: { name: text, grade: { one_of: [text, integer] },
      started_on: date, ended_on: date } } }
    means: Who holds the seats, with their grades.
  member:
    type: &member { one_of: [{ code: roles }, { record: { role: { code: roles }, name: text, grade: { one_of: [text,
      integer] } } }] }
    means: The member who cannot attend.
  role: { type: { code: roles }, means: "The core seat that the question is about." }
  member_grade: { type: { one_of: [text, integer] }, means: "The grade of the member who cannot attend." }
  substitute:
    type: { record: { role: { code: null }, substitute_for: { code: roles }, name: text, grade: { one_of: [text,
      integer] }, member_grade: { one_of: [text, integer] } } }
    means: The substitute for the member who cannot attend.
  substitute_for: { type: { code: roles }, means: "The seat that the substitute fills." }
  substitute_grade: { type: { one_of: [text, integer] }, means: "The grade of the substitute." }
  linked_outcome:
    type: { list: { code: outcomes } }
    means: The outcome, or outcomes, recorded with a return for review.
  substitutes:
    type: { keyed: { key: substitute_for, type: { code: roles }, members: { role: { code: null }, name: text,
      grade: { one_of: [text, integer] }, member_grade: { one_of: [text, integer] }, member: *member,
      substitute: &substitutes { record: { role: { code: null }, name: text, grade: { one_of: [text,
      integer] } } } } } }
    means: The substitutes, each with the seat, their grade and the member's grade; or the seats that have a substitute.
  present:
    type: &present { entries: { key: role, list: roles, members: { name: text,
      attendance_type: { one_of: [{ code: attendance_types }, { code: absences }] },
      mode: { one_of: [{ code: attendance_modes }, { code: absences }] }, attended: { one_of: [boolean,
      { code: null }] }, present: boolean, status: { code: null }, substitute_for: { code: roles },
      grade: { one_of: [text, integer] }, member_grade: { one_of: [text, integer] }, substitute: { one_of: [boolean,
      *substitutes] }, sent_on: date } } }
    means: Roles, or people, present at the panel, with the grade of each substitute.
  attended: { type: *present, means: "Who attended the item or meeting, by role." }
  attendance_mode:
    type: { one_of: [{ code: attendance_modes }, { code: absences }] }
    means: How the social worker took part.
  social_worker: { type: answer, means: "Whether the social worker attended." }
  team_manager: { type: answer, means: "Whether the Team Manager attended, which is optional." }

  # Papers
  retrospective: { type: boolean, means: "Whether the item presents a decision that was made outside panel." }
  documents:
    type: { entries: { key: document, list: documents, members: { received_on: date, received_at: date_time,
      received: boolean, approved_by: { list: { code: roles } }, contents: { list: { code: null } } } } }
    means: Papers that were received, each with its day if that is known.
  document_received_on:
    type: { one_of: [date, date_time, { list: { one_of: [date, date_time] } }] }
    means: Day a paper was received, or the days of several.
  missing_documents: { type: { list: { code: documents } }, means: "Papers that are known to be missing." }

  # Decisions
  action_plan:
    type: { one_of: [text, { keyed: { key: action, type: text, members: { responsible: text, due_on: date,
      timescale: { one_of: [date, text] } } } }] }
    means: The actions that go with a ratified request, or none.
  decided_by: { type: { code: null }, means: "Role, or the panel, that decided." }
  deputy_director_absent: { type: boolean, means: "Whether the Deputy Director's absence is recorded." }
  information_required: { type: { list: text }, means: "The information for which the case is deferred." }
  rationale: { type: text, means: "The reasons for a decision." }
  presented_at_panel_on:
    type: { one_of: [date, boolean] }
    means: The day on which the panel heard the case, or whether it did.
  decided_outside_panel: { type: boolean, means: "Whether a decision was taken outside panel." }
  emergency_decided_on: { type: date, means: "Day of the child's last emergency decision." }
  emergency_heard_on: { type: date, means: "Day on which the panel last heard the child's case since then." }
  emergency_settled_on: { type: date, means: "Day on which the task to ratify it was completed, or the case was deferred." }
  requests_decided:
    type: { list: { record: { decided_on: date, request_type: { code: request_types }, outside_panel: boolean } } }
    means: The child's decisions, each with its day, its type of request, and whether it was made outside panel.
  urgent_decision_on: { type: date, means: "Day of the emergency decision that a booked item presents." }
  carers_approval_confirmed:
    scope: long_term_placement
    type: boolean
    means: Whether it is confirmed, for the current match, that the carers are approved for permanent placements.
  carers_found_unapproved_on:
    scope: long_term_placement
    type: date
    means: "Day on which it was recorded that the carers are not approved for permanent placements."
  confirmed_form_f_on: { type: date, means: "When the Form F was finished, as given with the carers' approval for this match." }
  last_match_decided_on: { scope: child, type: date, means: "Day on which the panel last decided on a match for the child." }
  carers_approved_long_term_on:
    scope: child
    type: date
    planned: true
    means: The day from which the carers' approval covers permanent placements.

  # Notes
  last_heard_on: { type: date, means: "Day of the last sitting that took a decision on the child." }
  sittings_summarised: { type: { list: date }, scope: time_in_care, means: "The child's sittings whose written summary is finished." }
  sittings_ratified: { type: { list: date }, means: "The child's sittings whose notes the Chair has approved." }
  written_summary_on:
    type: { one_of: [date, boolean, text] }
    means: The day of the written summary, or whether there is one.
  summary_taken_by: { type: { code: roles }, means: "The role that wrote the meeting's summary." }
  minutes_produced_on:
    type: { one_of: [date, boolean] }
    means: The day on which the notes were written, or whether they are.
  approved_by_chair_on:
    type: { one_of: [date, boolean] }
    means: The day on which the Chair approved the notes, or whether the Chair did.
  agenda:
    type: { one_of: [integer, { list: { record: { child: text, tracked: boolean,
      request_type: { code: request_types }, carer: { one_of: [boolean, text, { list: text }] } } } },
      { list: { code: request_types } }, { list: text }] }
    means: The items of the meeting, each with a reference to its child, never the name; or how many children they are about.
  carer:
    type: { one_of: [boolean, text, { list: text }] }
    means: A reference to the carers whom the item names, or whether it names any.
