title: A further move does not forgive a hearing
steps:
- { include: child, with: { placement: U6, option: return_home } }
- day: 2025-12-01
- { include: moves, with: { day: 2025-12-01, placement: U6, why: CREQB } }
- day: 2026-01-05
- { include: moves, with: { day: 2026-01-05, placement: U6, why: CREQB } }
- day: 2026-01-26
- { include: moves, with: { day: 2026-01-26, placement: U6, why: CREQB } }
- day: 2026-02-17
- team_manager listExceptions:
  finds: { ANY-MOVES: { code: late, dueOn: 2026-02-16 } }
- day: 2026-05-18
- { include: moves, with: { day: 2026-05-18, placement: U6, why: CREQB } }
- team_manager listExceptions:
  finds: { ANY-MOVES: { code: late, dueOn: 2026-02-16 } }
- day: 2026-05-19
- { include: heard, with: { day: 2026-05-19, request: permanence_plan_tracking, about: null, outcome: rejected } }
- team_manager listExceptions:
  clears: [ANY-MOVES]
- day: 2026-06-01
- { include: moves, with: { day: 2026-06-01, placement: U6, why: CARPL } }
- day: 2026-07-14
- team_manager listExceptions:
  finds: { ANY-MOVES: { code: late, dueOn: 2026-07-13 } }
