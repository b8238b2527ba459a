# The facts that a question to this council may contain in addition to the shared ones, and the codes that only its clauses name.
# Each fact has one name and one type; older names and forms are in older_names.yaml.

codes:
  roles:
    title: Roles
    codes:
      placements_team: {label: Placements team}
      commissioning_team: {label: Commissioning team}
  flags:
    title: Flags
    codes:
      required_attendee_missing: {label: A required attendee is absent}
      early_permanence_panel_overdue: {label: The early permanence panel is overdue}
      first_planning_meeting_overdue: {label: The first planning meeting is overdue}
      sgo_referral_overdue: {label: The special guardianship referral is overdue}
      initial_sections_overdue: {label: The first sections of the assessment report are overdue}
      weeks_unchecked: {label: The list of admissions was not checked}
      panel_record_incomplete: {label: The record of the early permanence panel is incomplete}
      carer_talk_incomplete: {label: The talk with the carer is missing or incomplete}
      match_not_approved: {label: The long-term match is not ratified}
      matching_meeting_missing: {label: No matching meeting is arranged}
      arp_sign_off_missing: {label: The business case is not signed off}
      pen_picture_incomplete: {label: The pen picture is not made by both workers or not sent to every carer}
      internal_search_result_missing: {label: The result of the search among the council's own carers is not recorded}
      responses_not_passed_on: {label: The responses have not reached both workers}
  actions:
    title: Actions
    codes:
      give_panel_date: {label: Tell the social worker the date of the early permanence panel}
      invite_to_panel: {label: Invite the social worker and the team manager to the early permanence panel}
      email_referral: {label: E-mail the gateway referral or the placement referral form to the panel}
      agree_planning_meeting: {label: "Agree a date for the permanence planning meeting"}
      allocate_family_finder: {label: "Allocate a family finder"}
      allocate_sgo_worker: {label: "Allocate a special guardianship social worker"}
      arrange_matching_meeting: {label: "Arrange the matching meeting"}
      assemble_permanence_bundle: {label: "Put together the papers for the Fostering Panel"}
      chief_officer_sign_off: {label: "Sign off the business case as Chief Officer"}
      head_of_service_lac_sign_off: {label: "Sign off the business case as Head of Service"}
      complete_and_send_arp_referral: {label: "Complete and send the referral to the Access to Resources Panel"}
      complete_initial_sections: {label: "Complete the first sections of the permanency assessment report"}
      confirm_special_guardianship: {label: "Check whether this is a plan for special guardianship. If so, record it as the child's plan"}
      create_pen_picture: {label: "Write a pen picture of the child"}
      explore_sgo_and_transfer_with_carer: {label: "Talk with the carer about special guardianship and a transfer to the council"}
      explore_sgo_with_carer: {label: "Talk with the carer about special guardianship"}
      external_search_and_collate_responses: {label: "Search among the agencies, and collect their responses"}
      obtain_external_search_permission: {label: "Get written permission to search outside the council"}
      pass_responses_to_workers: {label: "Pass the agencies' responses to both workers"}
      recommend_at_second_review: {label: "Recommend the plan at the second review"}
      recommend_initial_assessments_and_support_plans: {label: "Recommend the first assessments and support plans"}
      record_internal_search_result: {label: "Record the result of the search among the council's own carers"}
      request_fee_reduction: {label: "Ask the commissioning team to seek a lower fee"}
      schedule_fostering_panel: {label: "Book the match onto the Fostering Panel"}
      send_pen_picture_to_internal_carers: {label: "Send the pen picture to the council's own carers"}
      send_permission_to_placements_team: {label: "Send the permission to the placements team"}
      send_sgo_referral_form: {label: "Send the referral form for special guardianship"}
  documents:
    title: Documents
    codes:
      carer_talk: {label: Record of the talk with the carer, group: carers}
  errors:
    title: Errors
    codes:
      arp_referral_missing: {label: The referral to the Access to Resources Panel was not sent}

facts:
  # How the panel learns of a child.
  route:
    type: { list: { code: null } }
    means: How the panel learned of the child, or the route of a match with foster carers.
  legal_gateway_panel_on:
    type: answer
    planned: true
    means: Whether, or when, the child was presented at the Legal Gateway Panel.
  gateway_panel_date:
    type: date
    planned: true
    means: The date of the early permanence panel that the Court Progression Manager gave.
  admissions_report_on: { type: answer, means: "Whether, or on which list of admissions, the child was found." }
  admissions:
    type: &admissions { keyed: { key: child, type: answer, members: { routes: { list: { code: null } },
      gateway_date: { one_of: [date, boolean] }, known_at_gateway: boolean, became_looked_after_on: date } } }
    means: The children on the list of admissions.
  children_with_gateway_date:
    type: *admissions
    means: Children on the list of admissions who already have a panel date through the Legal Gateway.
  report_checked_on:
    type: { dated: { key: checked_on, members: { checked_by: { code: roles }, checked: boolean,
      week_starting: date } } }
    means: The days on which the list of admissions was checked.
  report_weeks:
    type: { keyed: { key: week_starting, type: date, members: { checked_on: date, checked: boolean,
      checked_by: { code: roles } } } }
    planned: true
    means: The weeks that are asked about, by any of their days; each may say when its list was checked.
  week_starting: { type: date, means: "The week of the list that is asked about, by its Monday." }
  admissions_reports:
    type: { list: { record: { week_starting: date, checked_on: date, checked: boolean, checked_by: { code: roles },
      children: *admissions } } }
    means: The weekly lists of admissions, each with its week, its children and the day on which it was checked.
  checked_by: { type: { code: roles }, means: "Who checked the list of admissions." }

  # The sitting.
  panel: { type: { code: null }, means: "The panel or meeting that the question is about." }
  forum: { type: { code: null }, means: "The panel or meeting that the question is about, or that was attended." }
  from: { type: date, planned: true, means: "First day, or month, of the range asked about." }
  to: { type: date, planned: true, means: "Last day, or month, of the range asked about." }
  panel_date: { type: { one_of: [date, date_time] }, planned: true, means: "Day of the sitting." }
  early_permanence_panel_on:
    type: { one_of: [date, date_time] }
    planned: true
    means: Day on which the early permanence panel hears, or heard, the child.
  present:
    type: &present { entries: { key: role, list: roles, members: { name: text, attendance_type: { code: null },
      mode: { code: null }, attended: { one_of: [boolean, { code: null }] }, attended_on: date, present: boolean,
      status: { code: null }, sent: boolean, sent_on: date, substitute_for: { code: roles } } } }
    means: Who is at the sitting, by role.
  attended: { type: *present, means: "Who came for the child or to the meeting, by role." }
  notified_at: { type: { one_of: [date_time, date] }, planned: true, means: "When notice of the panel is given." }

  # Papers.
  documents:
    type: { entries: { key: document, list: documents, members: { received_on: date, received_at: date_time,
      received: boolean, sent_on: date, completed_on: date, complete: boolean, status: { code: null },
      number: integer, by: { code: roles }, channel: { code: null }, approved_by: { list: { code: roles } },
      contents: { list: { code: null } } } } }
    means: Papers that were received or sent, each with its day.
  submitted_at: { type: { one_of: [date_time, date] }, means: "When the papers arrived." }
  legal_gateway_referral: { type: answer, means: "Whether, or when, the referral made to the Legal Gateway arrived." }
  placement_referral_form: { type: answer, means: "Whether, or when, the placement referral form arrived." }

  # Assessment and plan.
  elements:
    type: { entries: { key: element, members: { covered: boolean, status: { code: null } } } }
    means: What the assessment covers.
  stability_elements: { type: { list: { code: null } }, means: "What the assessment covers of stability." }
  assessment_on: { type: date, planned: true, means: "The date on the assessment." }
  permanence_plan_on: { type: date, means: "Date of the permanence plan." }
  single_track: { type: boolean, means: "Whether the plan is the only one followed." }
  linked_assessments:
    type: { dated: { key: dated_on, members: { assessment: text, document: { code: documents }, id: answer,
      linked_by: { code: roles } } } }
    means: The assessments that the plan names, by their dates.
  financial_package: { type: answer, means: "Whether the plan has a financial package." }
  arp_considered_on: { type: answer, means: "Whether, or when, the Access to Resources Panel considered the financial package." }

  # What the panel records.
  record_fields: { type: { list: { code: null } }, means: "What the record of the panel contains." }
  options_discussed: { type: answer, means: "The permanence options that the panel discussed." }
  plan_determined:
    type: { one_of: [{ code: options }, boolean] }
    means: The plan that the panel chose, or whether it chose one.
  next_steps:
    type: { one_of: [answer, { list: { record: { step: answer, by: answer, due_on: date } } }] }
    means: The next steps that the panel's record names.
  first_planning_meeting_on:
    type: { one_of: [date, boolean] }
    planned: true
    means: Day of the first permanence planning meeting.
  initial_sections_completed_on:
    scope: plan
    type: answer
    means: Whether, or when, the first sections of the fostering permanency assessment report were completed.
  actions_done:
    type: { entries: { key: action, list: actions, members: { done_on: date, done: boolean,
      status: { code: null } } } }
    means: The actions that were carried out.
  family_finder_allocated_on: { type: answer, means: "Whether, or when, a family finder was allocated." }
  planning_meeting_agreed_on: { type: answer, means: "Whether, or when, the planning meeting was agreed." }
  sgo_worker_allocated_on: { type: answer, means: "Whether, or when, a worker for special guardianship was allocated." }
  sgo_referral_sent_on: { type: answer, scope: plan, means: "When the special guardianship referral went to the team manager." }
  sgo_recommendation_on: { type: date, scope: plan, means: "When special guardianship was recommended." }
  sgo_recommendation: { type: answer, means: "Whether special guardianship was recommended at the review." }
  sgo_recommendation_review_number: { type: integer, means: "At which review special guardianship was recommended." }
  reviews:
    type: { list: { record: { review_on: date, review_number: integer, discussed: { list: { code: null } },
      sgo_recommendation: answer } } }
    means: The statutory reviews.
  sgo_recommendations:
    type: { list: { record: { review_number: integer, recommended_on: date, option: { code: options } } } }
    means: The recommendations of special guardianship, each with its review or day.

  # Who carried out a step and who received a paper, if the question is not more specific.
  by: { type: *present, means: "The role that did what the question is about." }
  sent_to:
    type: { one_of: [integer, { entries: { key: role, members: { sent_on: date, sent: boolean, name: text } } },
      { list: answer }] }
    means: Who was sent the referral, business case or pen picture, by role, by carer or as a number.

  # Matching.
  carer_identified: { type: answer, means: "Whether carers were found for the child." }
  steps_done:
    type: &steps_done { keyed: { key: step, type: { one_of: [integer, { code: actions }] }, members: { done_on: date,
      done: boolean, status: { code: null }, result: { code: null }, by: answer } } }
    means: Steps of the route that were done, by code or by their number in the guide.
  route_started_on: { type: date, means: "When the work on the route began." }
  arp_steps:
    type: *steps_done
    means: Steps of the business case for the Access to Resources Panel that were done.
  signatures:
    type: { entries: { key: role, list: roles, members: { signed_on: date, signed: boolean, approved: boolean } } }
    means: Who signed the business case for the Access to Resources Panel.
  business_case_completed_on: { type: answer, means: "Whether, or when, the business case was written." }
  business_case_sent_on: { type: answer, means: "Whether, or when, the business case went to the Head of Service." }
  head_of_service_lac_signed_on:
    type: answer
    means: Whether, or when, the Head of Service for looked-after children signed.
  chief_officer_signed_on: { type: answer, means: "Whether, or when, the Chief Officer signed." }
  fee_reduction_requested_on: { type: answer, means: "Whether, or when, commissioning was asked for a lower fee." }
  explored_by: { type: *present, means: "Who talked with the carer, by role." }
  explored_on: { type: date, means: "The date of the discussion with the carer." }
  topics:
    type: { entries: { key: topic, members: { discussed: boolean, discussed_on: date, not_applicable: boolean,
      status: { code: null } } } }
    means: Topics that were discussed with the carer before the match.
  special_guardianship: { type: answer, means: "Whether special guardianship was discussed with the carer." }
  transfer_to_council: { type: answer, means: "Whether a transfer to the council was discussed with the agency's carer." }
  topics_not_applicable:
    type: { list: { code: null } }
    means: Topics of the talk with the carer that do not apply.
  arranged_by: { type: { code: roles }, means: "Who arranged the matching meeting." }
  matching_meeting_on: { type: answer, planned: true, means: "Whether, or for when, the matching meeting is arranged." }
  fostering_panel_on: { type: date, planned: true, scope: long_term_placement, means: "Day on which the fostering panel hears the match." }
  fostering_panel_attended_on:
    type: answer
    means: Whether, or when, the required people attended the fostering panel.
  bundle_assembled_on: { type: answer, means: "Whether, or when, the bundle was put together." }
  complex_case: { type: boolean, means: "Whether the case is marked as complex." }
  chair: { type: { code: null }, means: "The role that chaired the meeting." }
  match_status: { type: { code: statuses }, means: "The status of the match at the time of the question." }
  recommended_by: { type: { code: null }, means: "Who recommended the match." }
  ratified_by_name: { type: text, means: "The name of the person who ratified the match." }
  ratified_by:
    type: { one_of: [{ code: null }, { tells: { role: ratified_by, by: ratified_by, name: ratified_by_name,
      on: ratified_on, date: ratified_on, ratified_on: ratified_on } }] }
    means: The role that ratified the match, or a record of who ratified it and when.
  internal_search_result: { type: { code: null }, means: "The result of the search among the council's own carers." }
  internal_carer_found: { type: answer, means: "Whether, or when, one of the council's own carers was found." }
  no_internal_resource:
    type: answer
    means: Whether, or when, it was clear that none of the council's own carers is available.
  internal_search_result_on:
    type: date
    planned: true
    means: When the result of the search among the council's own carers was noted.
  pen_picture_created_on: { type: answer, means: "Whether, or when, the pen picture was made." }
  pen_picture_by: { type: *present, means: "Who made the pen picture, by role." }
  pen_picture_sent_on: { type: date, means: "When the pen picture went out." }
  active_internal_carers:
    type: { one_of: [integer, { keyed: { key: carer, type: answer, members: { active: boolean, active_from: date,
      active_to: date, sent: boolean, sent_on: date } } }] }
    means: The council's own carers who are active, or how many there are.
  pen_picture_sent_to:
    type: { one_of: [integer, { code: null }, { keyed: { key: carer, type: answer, members: { sent: boolean,
      sent_on: date } } }] }
    means: The carers who were sent the pen picture, or how many they are.
  carers_not_sent:
    type: { one_of: [integer, { list: answer }] }
    means: The carers who were not sent the pen picture, or how many they are.
  permission_on: { type: date, means: "The day on which an external search was permitted." }
  written_permission_on: { type: date, means: "The day on which an external search was permitted in writing." }
  permission_oral: { type: boolean, means: "Whether the permission was only given orally." }
  permission_form:
    type: { one_of: [boolean, { code: null }, { tells: { form: permission_form, mode: permission_form,
      method: permission_form, written: permission_form, in_writing: permission_form, oral: permission_oral,
      on: permission_on, date: permission_on, dated: permission_on, given_on: permission_on,
      permission_on: permission_on, by: given_by, role: given_by, given_by: given_by,
      emailed_to_placements_on: permission_emailed_to_placements_on,
      sent_to_placements_on: permission_emailed_to_placements_on } }] }
    means: Whether, or in what form, the external search was permitted, or a record of the permission.
  given_by: { type: { code: null }, means: "The role that permitted the external search." }
  search_start: { type: date, planned: true, means: "The first day of the external search." }
  permission_emailed_to_placements_on:
    type: { one_of: [date, date_time] }
    means: When the placements team was e-mailed the permission.
  responses_collated_on: { type: answer, means: "Whether, or when, the responses to the external search were collected." }
  responses_passed_on: { type: answer, planned: true, means: "Whether, or when, the responses were passed on." }
  responses_passed_to: { type: *present, means: "To whom the responses were passed, by role." }

  # What only stored records say: see recorded.yaml and recorded_matching.yaml.
  has_social_worker:
    type: boolean
    means: Whether the case names a social worker. Every stored case has this fact, so it distinguishes stored records from a question.
  last_left_care_on: { type: date, scope: child, means: "When the child last left care." }
  plan_not_agreed: { type: { one_of: [{ code: options }, boolean] }, means: "The plan that the panel did not agree, or whether it did not agree one." }
  match_not_recommended_on: { type: date, means: "When the fostering panel made a recommendation that was not in favour of this match." }
  early_panel_booked_on: { type: date, means: "When the open booking for the early permanence panel was made." }
  early_panel_booked_for: { type: date, planned: true, means: "The sitting of the early permanence panel on which the child is listed." }
  referral_received_on: { type: date, means: "When the early permanence panel last received either of its two papers." }
  early_panel_is_history: { type: boolean, means: "Whether the last decision of the early permanence panel was imported as history." }
  early_panel_first_heard_on: { type: date, means: "The first sitting of the early permanence panel that decided on the child in this time in care." }
  latest_assessment_on: { type: date, means: "The latest date on any of the assessments." }
  latest_assessment_elements: { type: { list: { code: null } }, means: "What the assessment with the latest date covers." }
  assessment_linked_on: { type: date, means: "When an assessment was last saved as the basis of the plan." }
  planning_meeting_set_for: { type: date, planned: true, means: "The day that the panel set for the first planning meeting." }
  plan_recorded_on: { type: date, means: "The day of the first permanence plan that was entered for this time in care." }
  current_plan: { type: { code: options }, scope: plan, means: "The option of the latest plan or panel record of this time in care." }
  fostering_chosen_on: { type: date, scope: plan, means: "When a plan or the panel first chose permanent fostering." }
  adoption_chosen_on: { type: date, scope: plan, means: "When a plan or the panel first chose adoption." }
  guardianship_chosen_on: { type: date, scope: plan, means: "When a plan or the panel first chose special guardianship." }
  sgo_advice_given_on: { type: date, means: "When recommendations were made on the initial assessments and the support plans." }
  match_counts_from: { type: date, scope: time_in_care, means: "The last decision on a match. Earlier steps belong to another match." }
  carers_count_from: { type: date, scope: time_in_care, means: "The last decision on a match, or the start of a later search. Earlier steps were for other carers." }
  search_counts_from: { type: date, scope: time_in_care, means: "The first day of the present search for carers. Earlier steps belong to another search." }
  found_carers_from:
    type: date
    scope: time_in_care
    means: When the last search found carers, or the first day of the present episode if that is earlier or none were found.
  searches_recorded: { type: integer, means: "The number of records of family finding since the last decision on a match." }
  picture_tasks_done: { type: { list: { code: actions } }, means: "The tasks on the pen picture that were completed since the last decision on a match." }
  tasks_dropped: { type: { list: { code: actions } }, means: "The tasks of this match or this search that a person has dropped." }
  match_work_on: { type: date, scope: time_in_care, means: "The latest day on which a record called for work on a match." }
  match_final: { type: boolean, scope: long_term_placement, means: "Whether the last match is ratified and no work on another has begun." }
  match_booked_on: { type: date, means: "When the open booking for the fostering panel was made." }
  match_recommended_on: { type: date, means: "When the fostering panel last recommended a match." }
  bundle_papers: { type: { list: { code: null } }, means: "The papers that were received for this match." }
  all_explored_by: { type: { list: { code: null } }, means: "Who took part in any of the talks with the carer for this match, by role." }
  all_topics: { type: { list: { code: null } }, means: "What was discussed in any of the talks with the carer for this match." }
  internal_search_closed_on: { type: date, means: "When the task to record the result of the search among the council's own carers was completed." }
  matching_meeting_chair: { type: { code: null }, means: "The role that chaired the matching meeting." }
  family_finding_began_on: { type: date, means: "The first day on the record of family finding." }
