title: A breakdown starts the clock on its own day
steps:
- { include: child, with: { placement: U6, option: permanent_fostering } }
- day: 2025-06-10
- { include: heard, with: { day: 2025-06-10, request: permanent_fostering_match, about: null, outcome: approved } }
- day: 2026-05-25
- { include: moves, with: { day: 2026-05-25, placement: U6, why: CREQB } }
- day: 2026-05-26
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-MATCH] } }, { finding: { clauses: [ANY-WAITING] } }] }
- day: 2026-11-26
- team_manager listExceptions:
  finds: { ANY-MATCH: { code: late, dueOn: 2026-11-25 }, ANY-WAITING: { code: late, dueOn: 2026-08-25 } }
