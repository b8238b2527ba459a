title: A match with the next carers lasts until the move, however late, and ends with them
steps:
- { include: child, with: { placement: U6, option: permanent_fostering } }
- day: 2025-03-04
- { include: heard, with: { day: 2025-03-04, request: permanent_fostering_match, about: next_carers, outcome: approved } }
- day: 2025-04-01
- { include: heard, with: { day: 2025-04-01, request: permanent_fostering_match, about: present_carers, outcome: rejected } }
- day: 2025-08-18
- { include: moves, with: { day: 2025-08-18, placement: U6, why: CARPL } }
- day: 2026-05-05
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-MATCH] } }, { finding: { clauses: [ANY-WAITING] } }] }
- day: 2026-05-11
- { include: moves, with: { day: 2026-05-11, placement: U4, why: CARPL } }
- day: 2026-11-12
- team_manager listExceptions:
  finds: { ANY-MATCH: { code: late, dueOn: 2026-11-11 } }
