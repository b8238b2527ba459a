# Which record gives which fact. Only the records of the present time in care count, unless a fact has another scope.
# An entry with `since` comes after the one that gives its date.
#
# Three conditions recur in the rules that read these facts:
# - `facts_known_to` is there only for a stored child, so a rule that needs it adds nothing to a question with its own facts.
# - A rule about the child as a whole needs `request_type` to be absent, so that it says nothing about a booking.
# - A return does not hold the council's own meetings and approvals. What an import alone would trigger therefore waits for the
#   setting `steps_tracked_from`; a child without `records_known_to` is kept through the API and does not wait.

scopes:
  facts:
    placement: [meets_long_term_needs]
    prepared_plan: [contingency_options, contingency_plan]

facts:
  care_ended_on: {type: date, scope: child, means: Day on which the last period of care ended.}
  last_review_on: {type: date, means: Day of the last statutory review.}
  foster_care_ended_on: {type: date, scope: child, means: Day on which the last foster placement ended.}
  permanent_placement_broke_on: {type: date, scope: time_in_care, means: Day on which a long-term foster placement or an adoptive one last broke down.}
  permanent_placement_left_on: {type: date, scope: time_in_care, means: Day on which such a placement last ended without a recorded reason.}
  lived_with_sibling_on: {type: date, scope: time_in_care, means: Day of the last record that a brother or sister lives with the child.}
  sibling_elsewhere_on: {type: date, scope: time_in_care, means: Day of the last record that a brother or sister no longer does.}
  lives_with_connected_people: {type: boolean, scope: placement, means: Whether the child is fostered by a relative or friend.}
  fostering_for_adoption_from: {type: date, scope: early_permanence_placement, means: First day of the present episode with carers who may adopt.}
  police_protection_on: {type: date, means: Day on which the child was last taken into police protection.}
  permanence_recorded_on: {type: date, means: 'Day of the last planning meeting that recorded permanence, whatever has changed since.'}
  threshold_met_again_on: {type: date, means: Day of the first decision since that meeting that the threshold for the PLO is met.}
  gateway_form_on: {type: date, means: 'Day of the last decision on the form of the Legal Gateway Panel, whoever made it.'}
  gateway_refused_care_on: {type: date, means: Day on which the Legal Gateway Panel last decided that the child will not become looked after.}
  gateway_agreed_care_on: {type: date, means: Day on which the Legal Gateway Panel decided that the child will become looked after.}
  initial_meeting_on: {type: date, means: Day of the first planning meeting since the threshold for the PLO was found to be met.}
  latest_meeting_on: {type: date, means: 'Day of the last planning meeting, recorded as a care event or on its form.'}
  latest_meeting_roles: {type: {list: {code: null}}, means: Roles at the last planning meeting that is a care event.}
  meeting_form_on: {type: date, means: Day of the last planning meeting that has a form.}
  meetings_ended_on: {type: date, scope: plan_and_placement, means: Day of the last planning meeting that recorded that permanence is achieved.}
  meeting_options:
    type: {entries: {key: option, members: {considered: boolean, comment: text}}}
    means: The table of options of the last planning meeting.
  option_settled_on: {type: date, means: Day of the last planning meeting that named the most likely option.}
  settled_options:
    type: {list: {record: {option: {code: options}, settled_on: date}}}
    means: The most likely option of each planning meeting that named one.
  plan_selected_on: {type: date, means: Day of the last planning meeting that selected a plan.}
  options_at_meetings:
    type: {list: {record: {option: {code: null}, considered: boolean, comment: text}}}
    means: The tables of options of all planning meetings.
  contingencies_of_plans: {type: {list: {code: options}}, means: The contingency options on all forms of the permanence plan.}
  parents_told_of_plan_on: {type: date, scope: prepared_plan, means: 'Day on which the parents were informed of the reasons for parallel plans, on any form of the present plan.'}
  permanence_intended_on: {type: date, means: Day of the last plan that says whether the placement is meant to last.}
  permanence_with_relatives_intended_on: {type: date, scope: connected_placement, means: 'The same day, if that plan is about the present or coming placement with relatives or friends.'}
  plan_form_saved_on: {type: date, scope: prepared_plan, means: Day on which the form of the present permanence plan was last saved.}
  plan_written_on: {type: date, means: Day on which the permanence plan was last written or changed.}
  reason_siblings_apart: {type: text, means: Why brothers and sisters live apart.}
  ways_recorded_on: {type: date, means: Day on which it was recorded which routes to permanence a review considered.}
  review_after_annual_meeting_on: {type: date, planned: true, scope: placement, means: The statutory review that the last yearly meeting prepared.}
  last_match_approved_on: {type: date, scope: time_in_care, means: 'Day on which the panel last approved a fostering match, in this period of care.'}
  next_carers_approved_on: {type: date, scope: long_term_placement, means: Day on which the panel approved the match with carers to whom the child was still to move.}
  any_match_approved_on: {type: date, scope: time_in_care, means: 'Day on which the panel last approved a fostering or residential match, in this period of care.'}
  match_broke_on: {type: date, scope: time_in_care, means: Day on which a foster or residential placement first broke down after that approval.}
  residential_match_heard_on: {type: date, scope: residential_placement, means: Day on which the panel last decided on a residential match.}
  residential_match_approved_on: {type: date, scope: residential_placement, means: Day on which the panel last approved a residential match.}
  discharge_heard_on: {type: date, means: 'Day on which the panel first heard a request to end the Care Order, in this period of care.'}
  final_care_plan_panel_on: {type: date, planned: true, means: Day of the sitting on which a final care plan was last booked.}
  final_care_plan_heard_on: {type: date, means: Day of the last sitting that heard a final care plan and did not defer it.}
  sgo_parts_decided:
    type: {entries: {key: part, members: {outcome: {code: null}, decided: boolean, decided_on: date, agreed: boolean, status: {code: null}}}}
    means: Parts of a special guardianship request on which the panel has decided.
  sgo_part_decided_on: {type: date, means: Day of the last decision on such a part.}
  early_permanence_decided_on: {type: date, scope: early_permanence_placement, means: Day of the last decision on an early permanence placement.}
  early_permanence_endorsed_on: {type: date, scope: early_permanence_placement, means: Day on which the fostering agency's decision maker last endorsed one.}
  temporary_approval_on: {type: date, scope: early_permanence_placement, means: Day on which an early permanence placement was last approved.}
  temporary_approval_requirements: {type: {list: {code: null}}, scope: early_permanence_placement, means: The requirements that this approval recorded as met.}
  last_decision_panel_on: {type: date, means: Day of the last sitting that decided on the child.}
  last_summary_on: {type: date, means: Day on which a summary of a decision last went on the child's file.}
  advice_panel_on: {type: date, planned: true, means: Day of the last sitting for which the lawyer gave advice.}
  advice_confirmed_panel_on: {type: date, planned: true, means: Day of the last sitting whose advice the lawyer confirmed.}
  advice_confirmed_by_task_on: {type: date, means: Day on which the lawyer last completed the task to confirm advice.}
  open_departure_on: {type: date, means: Day of the first departure from a decision that still lacks a step.}
  open_departures: {type: {list: date}, means: Days of the departures whose form lacks a step.}
  settled_departures: {type: {list: date}, means: Days of the departures whose form has every step.}
  tracked_target_on: {type: date, planned: true, means: Day by which the decision on the tracking sheet is still to be carried out.}
  open_action_due_on: {type: date, planned: true, means: Day on which the next open action that a decision set is due.}
  last_decided_on: {type: date, means: Day of the last decision on the child that did not defer the case.}
  overdue_action_due_on: {type: date, means: The earliest due date that an open action of any decision has reached.}
  timescale_set_on: {type: date, means: Day of the last decision that has a timescale or is history.}
  decision_target_on: {type: date, planned: true, means: 'The timescale of that decision, if it is a day.'}
  decision_carried_out_on: {type: date, means: Day on which the tracking sheet says that it was carried out.}
  on_tracker_from: {type: date, means: Day on which the child joined the permanence tracker; only while the child is on it.}
  left_tracker_on: {type: date, means: Day on which the child last left the permanence tracker.}

recorded:
  # The care history.
  - {fact: care_ended_on, from: care_event, where: {kind: episode}, unless: {end: [X1, null]}, member: ended_on}
  - {fact: last_review_on, from: care_event, where: {kind: review}, since: became_looked_after_on, member: date}
  - {fact: police_protection_on, from: care_event, where: {kind: episode, legal_status: L1}, member: date}
  - {fact: foster_care_ended_on, from: care_event, where: {kind: episode, placement: [U1, U2, U3, U4, U5, U6]}, member: ended_on}
  - {fact: fostering_for_adoption_from, from: care_event, where: {kind: episode, placement: [U2, U5], ended_on: null}, member: date}
  - {fact: lives_with_connected_people, from: care_event, where: {kind: episode, placement: [U1, U2, U3], ended_on: null}, value: true}
  - fact: permanent_placement_broke_on
    from: care_event
    where:
      kind: episode
      placement: [U1, U4, A3, A4, A5, A6]
      # The reasons of the return that are neither the plan nor a home that closes.
      placement_change: &breakdown [ALLEG, STAND, APPRR, CREQB, CREQO, CHILD, LAREQ]
    dated_by: ended_on
    member: ended_on
  - fact: permanent_placement_left_on
    from: care_event
    where: {kind: episode, placement: [U1, U4, A3, A4, A5, A6], end: X1, placement_change: null}
    dated_by: ended_on
    member: ended_on
  - {fact: lived_with_sibling_on, from: care_event, where: &together {kind: sibling, lives_with_child: true}, member: date}
  - {fact: sibling_elsewhere_on, from: care_event, where: *together, dated_by: ended_on, member: ended_on}
  - {fact: sibling_elsewhere_on, from: care_event, where: {kind: sibling, lives_with_child: false}, since: lived_with_sibling_on, member: date}
  - fact: permanence_achieved
    from: care_event
    where: {kind: episode, end: [E4A, E11, E12, E41, E43, E44, E45, E46, E47, E48]}
    # A short break ends at home as planned too.
    unless: {legal_status: [V3, V4]}
    dated_by: ended_on
    value: true

  # The Legal Gateway Panel, or the Head of Service in its place.
  # The first decision on the threshold counts, until a planning meeting records permanence.
  - {fact: permanence_recorded_on, from: form, where: {permanence_achieved_meetings_no_longer_required: true}, dated_by: meeting_date, member: meeting_date}
  - {fact: permanence_recorded_on, from: care_event, where: {kind: planning_meeting, outcome: permanence_achieved}, member: date}
  - {fact: threshold_met_again_on, from: form, where: &threshold {form: legal_gateway_decision, plo_threshold_met: true}, dated_by: decided_on, since: permanence_recorded_on, take: first, member: decided_on}
  - {fact: threshold_met_again_on, from: decision, where: &urgent {decided_by: [legal_gateway_panel, head_of_service, head_of_service_urgent], outside_panel: true}, since: permanence_recorded_on, take: first, member: plo_threshold_decision_on}
  - {fact: plo_threshold_decision_on, from: form, where: *threshold, dated_by: decided_on, since: threshold_met_again_on, take: first, member: decided_on}
  - {fact: plo_threshold_decision_on, from: decision, where: *urgent, since: threshold_met_again_on, take: first}
  - {fact: decision_source, from: form, where: *threshold, dated_by: decided_on, member: decided_by}
  - {fact: decision_source, from: decision, where: {decided_by: legal_gateway_panel}, unless: {plo_threshold_decision_on: null}, value: legal_gateway_panel}
  - {fact: decision_source, from: decision, where: *urgent, unless: {plo_threshold_decision_on: null, decided_by: legal_gateway_panel}, value: head_of_service_urgent}
  - {fact: gateway_decision_on, from: form, where: {form: legal_gateway_decision, decided_by: legal_gateway_panel}, dated_by: decided_on, member: decided_on}
  - {fact: gateway_form_on, from: form, where: {form: legal_gateway_decision}, dated_by: decided_on, member: decided_on}
  - {completes: [record_gateway_decision], from: form, where: {form: legal_gateway_decision}}
  - {completes: [record_gateway_decision], from: decision, where: *urgent, unless: {plo_threshold_decision_on: null}}
  - {fact: gateway_agreed_care_on, from: form, where: {form: legal_gateway_decision, becomes_looked_after: true}, dated_by: decided_on, member: decided_on}
  - {fact: gateway_refused_care_on, from: form, where: {form: legal_gateway_decision, becomes_looked_after: false}, dated_by: decided_on, member: decided_on}

  # Planning meetings and the plan.
  - {fact: initial_meeting_on, from: care_event, where: &meeting {kind: planning_meeting}, since: plo_threshold_decision_on, take: first, member: date}
  - {fact: initial_meeting_on, from: form, where: &meeting_form {form: permanence_planning_meeting_form}, dated_by: meeting_date, since: plo_threshold_decision_on, take: first, member: meeting_date}
  - {fact: latest_meeting_on, from: care_event, where: *meeting, member: date}
  - {fact: latest_meeting_on, from: form, where: *meeting_form, dated_by: meeting_date, member: meeting_date}
  - {fact: latest_meeting_roles, from: care_event, where: *meeting, since: latest_meeting_on, member: attended}
  - {fact: meeting_form_on, from: form, where: *meeting_form, dated_by: meeting_date, member: meeting_date}
  - {fact: meetings_ended_on, from: form, where: {permanence_achieved_meetings_no_longer_required: true}, dated_by: meeting_date, member: meeting_date}
  - {fact: meetings_ended_on, from: care_event, where: {kind: planning_meeting, outcome: permanence_achieved}, member: date}
  - {fact: permanence_achieved, from: form, where: *meeting_form, dated_by: meeting_date, since: latest_meeting_on, member: permanence_achieved_meetings_no_longer_required}
  - {fact: permanence_achieved, from: care_event, where: {kind: planning_meeting, outcome: permanence_achieved}, since: latest_meeting_on, value: true}
  - {fact: meeting_options, from: form, where: *meeting_form, dated_by: meeting_date, member: options}
  - {fact: option_settled_on, from: form, where: *meeting_form, unless: {most_likely_option: null}, dated_by: meeting_date, member: meeting_date}
  - {fact: settled_options, from: form, where: *meeting_form, unless: {most_likely_option: null}, dated_by: meeting_date, take: all, members: {option: most_likely_option, settled_on: meeting_date}}
  - {fact: plan_selected_on, from: form, where: *meeting_form, unless: {selected_plan: null}, dated_by: meeting_date, member: meeting_date}
  - {fact: options_at_meetings, from: form, where: *meeting_form, dated_by: meeting_date, take: all, member: options}
  - {fact: contingencies_of_plans, from: form, where: &plan_form {form: permanence_plan}, take: all, member: contingency_options}
  - {fact: parents_told_of_plan_on, from: form, where: *plan_form, member: parents_informed_of_parallel_plans_on}
  - {fact: permanence_intended_on, from: form, where: *plan_form, unless: {placement_intended_as_permanent: null}, member: date}
  - {fact: permanence_with_relatives_intended_on, from: form, where: *plan_form, unless: {placement_intended_as_permanent: null}, member: date}
  - {fact: plan_form_saved_on, from: form, where: *plan_form, member: date}
  - {fact: plan_written_on, from: care_event, where: {kind: permanence_plan}, member: date}
  - {fact: plan_written_on, from: form, where: {form: permanence_plan}, member: date}
  - {fact: permanence_plan_on, from: form, where: {form: permanence_plan, permanence_plan_on: null}, take: first, member: date}
  - {fact: reason_siblings_apart, from: form, where: {form: [permanence_plan, permanence_planning_meeting_form]}, member: exceptional_reason}
  - {fact: ways_recorded_on, from: form, where: {form: review_of_permanence}, member: date}
  - {fact: last_annual_meeting_on, from: form, where: &yearly {form: annual_permanence_meeting}, dated_by: held_on, member: held_on}
  - {fact: review_after_annual_meeting_on, from: form, where: *yearly, dated_by: held_on, since: last_annual_meeting_on, member: statutory_review_due_on}

  # Assessments. One with a first and a last day shows whether it was unfinished at a review.
  - fact: assessments
    from: care_event
    where: {kind: assessment}
    dated_by: ended_on
    take: all
    members: {started_on: date, completed_on: ended_on}
  - {fact: family_group_conference_referral, from: form, where: &family {form: [family_group_conference, signs_of_safety_family_meeting]}, member: referred_on}
  - {fact: parenting_assessment, from: care_event, where: &parenting {assessment: [parenting, parenting_assessment]}, member: date}
  - {fact: sibling_assessment, from: care_event, where: &siblings {assessment: [sibling, sibling_assessment]}, member: date}
  - {fact: connected_carer_viability, from: care_event, where: &viability {assessment: [viability, connected_carer_viability]}, member: date}
  - {fact: risk_assessment, from: care_event, where: &risk {assessment: [risk, risk_assessment]}, member: date}
  - {completes: [family_group_conference_referral], from: form, where: *family}
  - {completes: [parenting_assessment], from: care_event, where: *parenting}
  - {completes: [sibling_assessment], from: care_event, where: *siblings}
  - {completes: [connected_carer_viability], from: care_event, where: *viability}
  - {completes: [risk_assessment], from: care_event, where: *risk}
  - {fact: family_group_conference_referral, from: follow_up, where: {code: family_group_conference_referral}, member: date}
  - {fact: parenting_assessment, from: follow_up, where: {code: parenting_assessment}, member: date}
  - {fact: sibling_assessment, from: follow_up, where: {code: sibling_assessment}, member: date}
  - {fact: connected_carer_viability, from: follow_up, where: {code: connected_carer_viability}, member: date}
  - {fact: risk_assessment, from: follow_up, where: {code: risk_assessment}, member: date}

  # What the panel heard and decided.
  - {fact: last_match_approved_on, from: decision, where: &match {request_type: permanent_fostering_match, outcome: approved, outside_panel: false}, member: date}
  - {fact: next_carers_approved_on, from: decision, where: {<<: *match, hearing_about: next_carers}, member: date}
  - {fact: any_match_approved_on, from: decision, where: *match, member: date}
  - {fact: any_match_approved_on, from: decision, where: {request_type: residential_match, outcome: approved, outside_panel: false}, member: date}
  - {fact: match_broke_on, from: care_event, where: {placement: [U3, U6, K1, K2, R1, S1], placement_change: *breakdown}, dated_by: ended_on, since: any_match_approved_on, take: first, member: ended_on}
  - {fact: residential_match_heard_on, from: decision, where: {request_type: residential_match, postponed: false, outside_panel: false}, member: date}
  - {fact: residential_match_approved_on, from: decision, where: {request_type: residential_match, outcome: approved, outside_panel: false}, member: date}
  - {fact: discharge_heard_on, from: decision, where: {request_type: care_order_discharge, outside_panel: false}, take: first, member: panel_date}
  - {fact: final_care_plan_panel_on, from: booking, where: {request_type: final_care_plan}, member: panel_date}
  - {fact: final_care_plan_heard_on, from: decision, where: {request_type: final_care_plan, postponed: false, outside_panel: false}, member: panel_date}
  - {completes: [book_final_care_plan], from: booking, where: {request_type: final_care_plan}}
  # A decision on support is about both parts, unless it lists its parts.
  - {fact: sgo_parts_decided, from: decision, where: &both_parts {request_type: special_guardianship_support, postponed: false, parts: null, decided_parts: null}, take: all, value: sgo_support_plan}
  - {fact: sgo_parts_decided, from: decision, where: *both_parts, take: all, value: sgo_financial_package}
  - {fact: sgo_parts_decided, from: decision, where: {request_type: sgo_financial_assessment, postponed: false}, take: all, value: sgo_financial_package}
  - {fact: sgo_parts_decided, from: decision, where: &sgo {request_type: [special_guardianship_support, sgo_financial_assessment], postponed: false}, take: all, member: decided_parts}
  - {fact: sgo_parts_decided, from: decision, where: *sgo, take: all, member: parts}
  - {fact: sgo_part_decided_on, from: decision, where: *sgo, member: date}
  - {fact: early_permanence_decided_on, from: decision, where: {request_type: early_permanence_consideration, postponed: false}, member: date}
  - {fact: early_permanence_endorsed_on, from: decision, where: {request_type: early_permanence_consideration, favourable: true, decided_by: fostering_agency_decision_maker}, member: date}
  - {fact: early_permanence_endorsed_on, from: decision, where: {favourable: true, endorsed_by_role: fostering_agency_decision_maker}, member: date}
  - {fact: temporary_approval_on, from: decision, where: &temporary {request_type: early_permanence_consideration, favourable: true, history: false}, member: date}
  - {fact: temporary_approval_requirements, from: decision, where: *temporary, since: temporary_approval_on, take: all, member: requirements_met}
  - {fact: temporary_approval_requirements, from: decision, where: *temporary, unless: {approved_prospective_adopter: [null, false]}, since: temporary_approval_on, take: all, value: approved_prospective_adopter}
  - {fact: temporary_approval_requirements, from: decision, where: *temporary, unless: {named_child: [null, false]}, since: temporary_approval_on, take: all, value: named_child}
  - {fact: temporary_approval_requirements, from: decision, where: *temporary, unless: {in_childs_best_interests: [null, false]}, since: temporary_approval_on, take: all, value: in_childs_best_interests}
  - {fact: temporary_approval_requirements, from: decision, where: *temporary, unless: {suitability_assessed: [null, false]}, since: temporary_approval_on, take: all, value: suitability_assessed}
  - {fact: temporary_approval_requirements, from: decision, where: *temporary, unless: {arrangements_safeguard_and_meet_care_plan: [null, false]}, since: temporary_approval_on, take: all, value: arrangements_safeguard_and_meet_care_plan}

  # After the sitting.
  - {fact: last_decision_panel_on, from: decision, where: {outside_panel: false, history: false}, member: panel_date}
  - {fact: last_summary_on, from: form, where: {form: decision_summary}, dated_by: panel_date, since: last_decision_panel_on, member: date}
  - {fact: last_summary_on, from: follow_up, where: {kind: record, code: summary}, dated_by: panel_date, since: last_decision_panel_on, member: date}
  - {completes: [summary], from: form, where: {form: decision_summary}}
  # Earlier versions gave each decision this task, and some may still be open.
  - {completes: [panel_decision_tracker], from: tracker_entry, where: {tracker: panel_decision_tracker}}
  - {fact: tracked_target_on, from: tracker_entry, where: {tracker: panel_decision_tracker, completed_on: null, left_on: null}, member: target_date}
  - {fact: last_decided_on, from: decision, where: &settled {postponed: false}, member: date}
  - {fact: timescale_set_on, from: decision, where: *settled, unless: {timescale: null}, member: date}
  - {fact: timescale_set_on, from: decision, where: {postponed: false, history: true}, member: date}
  - {fact: decision_target_on, from: decision, where: *settled, since: timescale_set_on, member: timescale}
  - {fact: decision_carried_out_on, from: tracker_entry, where: {tracker: panel_decision_tracker}, dated_by: completed_on, since: timescale_set_on, member: completed_on}
  - {fact: decision_carried_out_on, from: follow_up, where: {code: carry_out_decision}, since: timescale_set_on, member: date}
  - {completes: [carry_out_decision], from: tracker_entry, where: {tracker: panel_decision_tracker}, dated_by: completed_on}
  - {fact: overdue_action_due_on, from: decision, dated_by: open_action_due_on, take: first, member: open_action_due_on}
  - {fact: open_action_due_on, from: decision, unless: {open_action_due_on: null}, take: first}
  - {fact: advice_panel_on, from: legal_advice, unless: {kind: lawyer_says_not_required}, member: panel_date}
  - {fact: advice_confirmed_panel_on, from: legal_advice, unless: {confirmed_on: null}, member: panel_date}
  - {completes: [confirm_legal_advice], from: legal_advice, unless: {confirmed_on: null}}
  - {fact: advice_confirmed_by_task_on, from: follow_up, where: {code: confirm_legal_advice}, member: date}
  - {fact: open_departure_on, from: form, where: {form: departure_from_decision, discussed_with_chair_on: null}, dated_by: arose_on, take: first, member: arose_on}
  - {fact: open_departure_on, from: form, where: {form: departure_from_decision, administrator_told_on: null}, dated_by: arose_on, take: first, member: arose_on}
  - {fact: open_departure_on, from: form, where: {form: departure_from_decision, departure: non_compliance, exceptional_circumstances: null}, dated_by: arose_on, take: first, member: arose_on}
  - {fact: open_departures, from: form, where: {form: departure_from_decision, discussed_with_chair_on: null}, dated_by: arose_on, take: all, member: arose_on}
  - {fact: open_departures, from: form, where: {form: departure_from_decision, administrator_told_on: null}, dated_by: arose_on, take: all, member: arose_on}
  - {fact: open_departures, from: form, where: {form: departure_from_decision, departure: non_compliance, exceptional_circumstances: null}, dated_by: arose_on, take: all, member: arose_on}
  - {fact: settled_departures, from: form, where: {form: departure_from_decision, departure: change_of_plan}, unless: &step_is_missing {discussed_with_chair_on: null, administrator_told_on: null}, take: all, member: arose_on}
  - {fact: settled_departures, from: form, where: {form: departure_from_decision}, unless: {<<: *step_is_missing, exceptional_circumstances: null}, take: all, member: arose_on}

  # The permanence tracker.
  - {fact: on_tracker_from, from: tracker_entry, where: {tracker: permanence_tracker, left_on: null}, member: date}
  - {fact: left_tracker_on, from: tracker_entry, where: {tracker: permanence_tracker}, dated_by: left_on, member: left_on}
