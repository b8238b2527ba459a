title: A child without a plan is not exempt
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-02-02, details: { start: S, legalStatus: V2, placement: U6 } }
- team_manager listExceptions:
  finds: { ANY-MEETING-01: { code: planning_meetings_overdue, dueOn: 2026-02-16 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: return_home } }
- team_manager listExceptions:
  clears: [ANY-MEETING-01]
