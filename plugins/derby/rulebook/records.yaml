# Which record gives which fact, and which completes which task.
#
# Every stored case has the fact has_social_worker, yes or no. Rules test for it where the lack of a record counts as "not done".
# The shared facts presented_at_panel_on and panel_date do not say what a hearing was about. For a child with bookings, rules
# use the facts below in their place.

facts:
  has_social_worker: { type: boolean, means: "Whether the stored case has a social worker." }
  return_home_planned_on: { type: date, scope: plan, means: "When the plan to return home was last agreed." }
  meeting_after_gateway_on: { type: date, means: "The first permanence planning meeting since the Gateway Panel's decision." }
  last_booked_on: { type: date, means: "When the child was last booked onto the panel, for any request." }
  fostering_plan_counts_from:
    type: date
    means: The day from which a plan of permanent fostering is a new one, after a decided match with the present carers.
  match_first_booked_on: { type: date, means: "When a match with the present carers was first booked." }
  match_booked_for: { type: date, planned: true, means: "The sitting for which a permanent fostering match is listed." }
  match_heard_on: { type: date, means: "When the panel first heard the match after the plan was agreed, whatever the outcome." }
  long_term_fostering_from:
    type: date
    scope: long_term_placement
    means: Since when the present placement is long-term fostering, if staff enter it. It takes the place of long_term_since.
  made_long_term_on:
    means: Since when the present placement is long-term fostering.
    first_of: [long_term_fostering_from, long_term_since, placement_started_on]
    if_unknown: ignore
  last_match_decided_on: { type: date, scope: plan, means: "When a match for this plan was last decided or recorded, with any carers." }
  sgo_request_withdrawn_on: { type: date, scope: placement, means: "When the carers withdrew their interest in Special Guardianship." }
  sgo_booked_for: { type: date, planned: true, means: "The sitting for which a Special Guardianship case is listed." }
  sgo_heard_on: { type: date, means: "When the Special Guardianship case was first heard after the carers' request." }
  form_c_received_on: { type: date, means: "When the panel received the assessment that the carers asked for." }
  support_plan_received_on: { type: date, means: "When a Special Guardianship support plan was last handed in or approved." }
  delay_reason_noted_on: { type: date, means: "When a supervision record last gave a reason for a delay." }
  delay_reasons: { type: { list: text }, means: "The reasons for delay on the Special Guardianship tracker." }
  long_term_needs_assessed_on: { type: date, means: "When the child's long-term placement needs were last assessed." }
  permanence_heard_on: { type: date, scope: time_in_care, means: "When a match or a Special Guardianship case was last approved or rejected." }
  permanence_approved_on: { type: date, scope: time_in_care, means: "When a match or a Special Guardianship case was last approved." }
  minuted_panel_on: { type: date, scope: time_in_care, means: "The last sitting whose decision on the child has to be minuted." }
  minutes_finished_for_chair_on: { type: date, scope: time_in_care, means: "When the minutes of that sitting reached the Chair." }

derived:
  match_awaited_from:
    means: The day on which permanent fostering was agreed, or on which the child left the carers of a decided match.
    first_of:
      - when:
          all:
            - { fact: last_match_decided_on, before: placement_started_on }
            - any:
                - { fact: last_match_decided_on, on_or_after: care_plan_agreed_on }
                # Files do not have the day of an old plan.
                - all: [{ fact: care_plan_agreed_on, absent: true }, { fact: option, is: permanent_fostering }, { fact: steps_tracked_from, known: true }]
        fact: placement_started_on
      - care_plan_agreed_on
    if_unknown: ignore

# The panel hears a child together with their carers.
scopes:
  facts:
    placement: [presented_at_panel_on, current_carer_assessed_unable, current_carer_offers_permanence, meets_long_term_needs]
    connected_placement: [viability_assessment_completed_on, viability_assessment_permanence_discussed,
      fostering_assessment_completed_on, fostering_assessment_permanence_discussed]
  forms:
    placement: [carer_exploration, sgo_interest, supervision_record]
    long_term_placement: [agency_ssw_report]
    connected_placement: [connected_person_discussions]
  requests: { placement: [special_guardianship_support] }

recorded:
  - { fact: last_booked_on, from: booking, member: date }

  # The routes to a plan
  - { fact: return_home_planned_on, from: care_event, where: { kind: permanence_plan, option: return_home }, member: date }
  - { fact: meeting_after_gateway_on, from: care_event, where: { kind: planning_meeting }, since: gateway_decision_on, take: first, member: date }

  # Permanent fostering
  - &decided { fact: fostering_plan_counts_from, from: decision, where: { request_type: permanent_fostering_match, postponed: false }, member: date }
  - { <<: *decided, fact: last_match_decided_on }
  - { fact: last_match_decided_on, from: care_event, where: { kind: episode, placement: U4 }, member: date }
  - fact: care_plan_agreed_on
    from: care_event
    where: { kind: permanence_plan, option: permanent_fostering }
    since: fostering_plan_counts_from
    take: first
    member: date
  - fact: match_first_booked_on
    from: booking
    where: { request_type: permanent_fostering_match }
    unless: { hearing_about: next_carers }
    take: first
    member: date
  - { fact: match_booked_for, from: booking, where: { request_type: permanent_fostering_match, status: listed }, member: panel_date }
  - fact: match_heard_on
    from: decision
    where: { request_type: permanent_fostering_match }
    since: care_plan_agreed_on
    take: first
    member: panel_date

  # Special Guardianship. A tracker entry without a day says that the step is still to do.
  - fact: special_guardianship_explored_on
    from: tracker_entry
    dated_by: exploration_on
    member: exploration_on
  - { fact: special_guardianship_explored_on, from: tracker_entry, where: { exploration_on: null, left_on: null }, value: false }
  - { fact: special_guardianship_explored_on, from: form, where: { form: sgo_interest }, dated_by: visited_on, member: visited_on }
  - { fact: statutory_reviews_where_discussed, from: tracker_entry }
  - { fact: information_visit_on, from: form, dated_by: visited_on, since: interest_expressed_on, take: first, member: visited_on }
  - { fact: formal_request_received_on, from: tracker_entry, dated_by: formal_request_on, member: formal_request_on }
  - { fact: form_c_received_on, from: paper, where: { document: baaf_form_c }, since: formal_request_received_on, take: first, member: date }
  - { fact: sgo_booked_for, from: booking, where: { request_type: special_guardianship_support, status: listed }, member: panel_date }
  - fact: sgo_heard_on
    from: decision
    where: { request_type: special_guardianship_support, outside_panel: false }
    since: formal_request_received_on
    take: first
    member: panel_date
  - fact: sgo_heard_on
    from: decision
    where: { request_type: special_guardianship_support, outside_panel: true }
    since: formal_request_received_on
    take: first
    member: date
  - fact: sgo_heard_on
    from: form
    dated_by: presented_at_panel_on
    since: formal_request_received_on
    take: first
    member: presented_at_panel_on
  - { fact: delay_reason_noted_on, from: form, where: { form: supervision_record }, unless: { delay_reason: null }, member: date }
  - { fact: delay_reasons, from: tracker_entry, where: { left_on: null } }
  - { fact: support_plan_received_on, from: paper, where: { document: sgo_support_plan }, member: date }
  - { fact: support_plan_received_on, from: decision, where: { request_type: special_guardianship_support, outcome: approved }, member: date }

  # A stored report has no answers other than its rows, so an empty row is known to be missing.
  - { fact: answered_fields, from: form, where: { form: agency_ssw_report }, value: [] }
  # The server does not take a form's signature as a fact about the child, but the check of the plan asks for this one.
  - { from: form, where: { form: agency_ssw_report }, facts: { signed: {}, signed_on: {} } }

  # After a revocation
  - { fact: long_term_needs_assessed_on, from: form, where: { form: long_term_needs_assessment }, member: completed_on }
  - fact: permanence_heard_on
    from: decision
    where: { request_type: [permanent_fostering_match, special_guardianship_support], postponed: false }
    member: panel_date
  - fact: permanence_heard_on
    from: decision
    where: { request_type: special_guardianship_support, outside_panel: true, postponed: false }
    member: date
  - fact: permanence_approved_on
    from: decision
    where: { request_type: [permanent_fostering_match, special_guardianship_support], outcome: approved }
    member: date

  # Minutes
  - fact: minuted_panel_on
    from: decision
    where: { request_type: [permanent_fostering_match, special_guardianship_support], history: false }
    member: panel_date
  - { fact: minutes_finished_for_chair_on, from: minutes_approval, dated_by: panel_date, since: minuted_panel_on, take: first, member: date }
  - fact: minutes_finished_for_chair_on
    from: follow_up
    where: { kind: record, code: minutes }
    dated_by: panel_date
    since: minuted_panel_on
    take: first
    member: date

  # Tasks
  - { completes: [send_decision_letter], from: follow_up, where: { kind: letter, code: decision_letter } }
  - { completes: [book_next_available_panel], from: booking }
  - { completes: [allocate_sgo_assessment], from: care_event, where: { kind: assessment, assessment: special_guardianship } }
  - { completes: [allocate_sgo_assessment], from: paper, where: { document: baaf_form_c } }
  - { completes: [allocate_single_assessment], from: care_event, where: { kind: assessment, assessment: [single, single_assessment] } }
  - { completes: [allocate_single_assessment], from: paper, where: { document: updated_single_assessment } }
