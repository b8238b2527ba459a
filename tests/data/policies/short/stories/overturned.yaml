title: A recommendation meets a deadline only until it is refused
steps:
- day: 2026-04-01
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C2, placement: U6 } }
- team_manager listExceptions: { clause: ANY-ADVICE-01 }
  finds: { ANY-ADVICE-01: { code: not_agreed_at_advice_panel, dueOn: 2026-03-30 } }
- panel_administrator createSitting: { panel: advice_panel, heldOn: 2026-04-01 }
- social_worker createBooking: { requestType: placement_move }
- panel_administrator recordAttendance: { present: [{ role: service_manager, capacity: member }] }
- panel_chair recordRecommendation: { outcome: approved, rationale: The placement suits the child. }
- team_manager listExceptions: { clause: ANY-ADVICE-01 }
  clears: [ANY-ADVICE-01]
- day: 2026-04-08
- head_of_service recordDecision: { outcome: rejected, rationale: The checks are not complete., decidedBy: head_of_service }
- team_manager listExceptions: { clause: ANY-ADVICE-01 }
  finds: { ANY-ADVICE-01: not_agreed_at_advice_panel }
