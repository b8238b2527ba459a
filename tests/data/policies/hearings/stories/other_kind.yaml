title: A match with the next carers ends if the child moves to a children's home
steps:
- { include: child, with: { placement: U6, option: permanent_fostering } }
- day: 2025-03-04
- { include: heard, with: { day: 2025-03-04, request: permanent_fostering_match, about: next_carers, outcome: approved } }
- day: 2025-04-14
- { include: moves, with: { day: 2025-04-14, placement: K2, why: CARPL } }
- day: 2026-05-05
- team_manager listExceptions:
  finds: { ANY-WAITING: { code: late } }
