title: Moves and planning meetings are worked out from a child's records
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-06, endedOn: 2025-06-02, details: { start: S, legalStatus: C2, placement: U6 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-06-02, endedOn: 2026-02-23, details: { start: P, legalStatus: C2, placement: U6 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-02-23, details: { start: P, legalStatus: C2, placement: U6 } }
- team_manager listExceptions:
  finds:
    ANY-MOVES-01: { code: moved_often, evidence: { recentMoves: 2 } }
    ANY-MEETING-01: { code: meeting_overdue, dueOn: 2025-01-20 }
- panel_administrator listTasks: { code: [visit_child] }
  gives: { ANY-ACTION-01: { dueOn: 2026-03-02 } }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-02-16 }
- team_manager listExceptions:
  finds: { ANY-MOVES-01: moved_often }
  clears: [ANY-MEETING-01]
- day: 2026-06-02
- team_manager listExceptions:
  finds: { ANY-MEETING-01: { code: meeting_overdue, dueOn: 2026-03-30 } }
  clears: [ANY-MOVES-01]
