title: The panel decides only once a fourth member has come
steps:
- day: 2026-01-05
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- panel_administrator createSitting: { heldOn: 2026-02-03 }
- social_worker createBooking: { requestType: permanence_plan_tracking }
- social_worker submitPaperwork: { document: care_plan }
- day: 2026-02-03
- panel_administrator recordAttendance:
    present:
    - &head { role: head_of_service, capacity: member }
    - &iro { role: iro_manager, capacity: member }
    - &school { role: virtual_school_head, capacity: member }
- panel_chair recordDecision: &agreed { outcome: agreed, rationale: The plan meets the child's needs. }
  refused: { ANY-QUORUM-01: not_quorate }
- panel_administrator recordAttendance: { present: [*head, *iro, *school, { role: service_manager, capacity: member }] }
- panel_chair recordDecision: *agreed
  clears: [ANY-QUORUM-01]
