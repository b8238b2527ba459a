title: Core seats are filled, the social worker attends, and each outcome says what it must
steps:
- day: 2026-03-19
- include: child_in_care
- include: booked
  with: { type: placement_move, on: 2026-03-19 }
- panel_administrator recordAttendance:
    chair: operations_manager_cla
    present:
    - &a { role: operations_manager_cla, capacity: member }
    - &b { role: family_finding_social_worker, capacity: member }
    - &c { role: iro_manager, capacity: member }
    - &d { role: childrens_finance_manager, capacity: member }
    - &e { role: foster_carer_representative, capacity: member }
    - &f { role: operations_manager_leaving_care, capacity: member }
  finds: { SOM-QUORUM-01: { code: core_member_missing, evidence: { missing: [virtual_school_head] } } }
- panel_chair getBooking:
  finds: { SOM-ATTENDANCE-02: { code: required_attendee_missing, evidence: { missing: [social_worker] } } }
- panel_administrator recordAttendance:
    present:
    - { role: operations_manager_other, capacity: substitute, substituteFor: virtual_school_head, grade: "14", memberGrade: "15" }
  refused: { SOM-SUBSTITUTION-01: substitute_grade_differs }
- panel_administrator recordAttendance:
    chair: operations_manager_cla
    present: [*a, *b, *c, *d, *e, *f,
      { role: operations_manager_other, capacity: substitute, substituteFor: virtual_school_head, grade: "15", memberGrade: "15" },
      { role: social_worker, capacity: presenter, mode: conference_call }]
  clears: [SOM-QUORUM-01, SOM-SUBSTITUTION-01]
- panel_chair getBooking:
  clears: [SOM-ATTENDANCE-02]

- panel_chair recordDecision: { outcome: approved, rationale: &why The panel read the papers. }
  refused: { SOM-DECISION-01: outcome_not_allowed }
- panel_chair recordDecision: { outcome: ratified, rationale: *why }
  refused: { SOM-DECISION-02: action_plan_timescale_missing }
- panel_chair recordDecision: { outcome: ratified, rationale: " ", timescale: 2026-04-30 }
  refused: { SOM-MINUTES-02: rationale_missing }
- panel_chair recordDecision: { outcome: alternative_course_set, rationale: *why }
  refused: { SOM-DECISION-03: alternative_course_missing }
- panel_chair recordDecision: { outcome: deferred, rationale: *why, facts: { informationRequired: [A health report] } }
  refused: { SOM-DECISION-04: deferral_details_missing }
- panel_chair recordDecision: { outcome: return_for_review, rationale: *why }
  refused: { SOM-DECISION-05: linked_outcome_missing }
- panel_chair recordDecision: { outcome: refused, rationale: ' ' }
  refused: { SOM-DECISION-06: rationale_missing }
- panel_chair recordDecision:
    outcome: deferred
    rationale: *why
    facts: { informationRequired: [A health report], informationDueOn: 2026-03-27 }
  clears: [SOM-DECISION-01, SOM-DECISION-04]
  gives: { SOM-DECISION-04: { code: provide_deferred_information, dueOn: 2026-03-27, responsibleRole: social_worker } }
- social_worker createBooking: { requestType: placement_move }
- panel_chair recordDecision: { outcome: alternative_course_set, rationale: *why, facts: { alternativeCourse: Respite care first. } }
  clears: [SOM-DECISION-03]
- social_worker createBooking: { requestType: staying_put }
- panel_chair recordDecision: { outcome: refused, rationale: It is years too early. }
  clears: [SOM-DECISION-06]
- social_worker createBooking: { requestType: connected_person_temporary_approval }
- panel_chair recordDecision: { outcome: return_for_review, rationale: *why, facts: { linkedOutcome: [ratified] } }
  clears: [SOM-DECISION-05]
- social_worker createBooking: { requestType: sgo_financial_assessment }
- panel_chair recordDecision: { outcome: ratified, rationale: *why, timescale: 2026-04-30 }
  clears: [SOM-DECISION-02, SOM-MINUTES-02]
