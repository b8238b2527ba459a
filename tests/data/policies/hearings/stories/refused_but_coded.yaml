title: Carers whom the panel has refused are no permanent home, whatever the code of the placement
steps:
- { include: child, with: { placement: U4, option: permanent_fostering } }
- day: 2026-09-01
- team_manager listOverdueChildren: { list: tracker }
  has: { items: [{ stage: settled }] }
- { include: heard, with: { day: 2026-09-01, request: permanent_fostering_match, about: null, outcome: rejected } }
- team_manager listOverdueChildren: { list: waiting_longest }
  has: { items: [{ stage: looking_for_family }] }
- day: 2026-10-06
- { include: heard, with: { day: 2026-10-06, request: permanent_fostering_match, about: null, outcome: approved } }
- team_manager listOverdueChildren: { list: tracker }
  has: { items: [{ stage: settled }] }
