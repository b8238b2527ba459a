title: A hearing before its time does not count
steps:
- { include: child, with: { placement: P1, option: return_home } }
- day: 2025-01-07
- { include: heard, with: { day: 2025-01-07, request: permanence_plan_tracking, about: null, outcome: approved } }
- day: 2026-02-03
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-YEAR] } }] }
- day: 2026-02-04
- team_manager listExceptions:
  finds: { ANY-YEAR: { code: late, dueOn: 2026-02-03 } }
- day: 2026-02-10
- { include: heard, with: { day: 2026-02-10, request: permanence_plan_tracking, about: null, outcome: approved } }
- team_manager listExceptions:
  clears: [ANY-YEAR]
