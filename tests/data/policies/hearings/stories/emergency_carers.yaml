title: Carers who are found after a breakdown are not the matched ones
steps:
- { include: child, with: { placement: U6, option: permanent_fostering } }
- day: 2025-03-04
- { include: heard, with: { day: 2025-03-04, request: permanent_fostering_match, about: next_carers, outcome: approved } }
- day: 2025-03-10
- { include: moves, with: { day: 2025-03-10, placement: U6, why: CREQB } }
- day: 2025-09-11
- team_manager listExceptions:
  finds: { ANY-MATCH: { code: late, dueOn: 2025-09-10 } }
