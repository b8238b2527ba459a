title: Only a breakdown needs a hearing, and a match is about the present carers
steps:
- include: child
- day: 2025-02-03
- { include: moves, with: { day: 2025-02-03, placement: U6, why: CARPL } }
- day: 2025-03-03
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: not_heard } }] }
- { include: moves, with: { day: 2025-03-03, placement: U6, why: CREQB } }
- day: 2025-04-01
- team_manager listExceptions:
  finds: { ANY-BREAKDOWN: not_heard }
- { include: heard, with: { day: 2025-04-01, request: permanent_fostering_match, about: null, outcome: approved } }
- team_manager listExceptions:
  clears: [ANY-BREAKDOWN]
- social_worker listTasks:
  gives: { ANY-CARERS: { code: tell_carers } }
