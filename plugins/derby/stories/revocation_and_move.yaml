title: After a revocation and a move, the new placement comes to panel within twelve months
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02, service: children_in_care }
- social_worker createCareEvent: { kind: episode, startedOn: 2024-03-04, endedOn: 2024-11-04, details: { start: S, legalStatus: E1, placement: U6 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2024-11-04, endedOn: 2025-02-17, details: { start: L, legalStatus: C2, placement: U6 } }
- social_worker submitForm: { form: long_term_needs_assessment, content: { completedOn: 2024-12-09, currentCarerOffersPermanence: false } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-02-17, details: { start: P, legalStatus: C2, placement: U6 } }
- team_manager listExceptions:
  finds: { DER-DEADLINE-06: { code: alternative_placement_panel_overdue, dueOn: 2026-02-17 } }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- include: booked_match
- day: 2026-03-25
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
- team_manager listExceptions:
  clears: [DER-DEADLINE-06]
