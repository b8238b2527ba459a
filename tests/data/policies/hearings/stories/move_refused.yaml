title: The refusal of a move to other carers does not take back the agreement to the present home
steps:
- { include: child, with: { placement: U6, option: residential } }
- day: 2025-03-04
- { include: heard, with: { day: 2025-03-04, request: placement_move, about: next_carers, outcome: approved } }
- day: 2025-03-10
- { include: moves, with: { day: 2025-03-10, placement: K2, why: CARPL } }
- day: 2025-06-03
- { include: heard, with: { day: 2025-06-03, request: placement_move, about: next_carers, outcome: rejected } }
- day: 2025-07-01
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-HOME] } }] }
- { include: heard, with: { day: 2025-07-01, request: placement_move, about: present_carers, outcome: rejected } }
- day: 2025-07-02
- team_manager listExceptions:
  finds: { ANY-HOME: late }
