title: The meeting for a short placement does not meet the next
steps:
- day: 2026-03-16
- social_worker createCase: { reference: CH-1, dateOfBirth: 2011-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C2, placement: U6 } }
  name: first
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-03-05 }
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-MEETING] } }] }
- social_worker updateCareEvent: { careEventId: $first, endedOn: 2026-03-06, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-06, details: { start: P, legalStatus: C2, placement: U6 } }
  name: second
- team_manager listExceptions:
  finds: { ANY-MEETING: { code: late, dueOn: 2026-03-09 } }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-03-16 }
- team_manager listExceptions:
  clears: [ANY-MEETING]
