title: A move is agreed beforehand, a slip is corrected, and the next move does not forgive a round
steps:
- { include: child, with: { placement: U6, option: residential } }
- day: 2025-06-03
- { include: heard, with: { day: 2025-06-03, request: placement_move, about: null, outcome: approved } }
- day: 2025-06-09
- { include: moves, with: { day: 2025-06-09, placement: K2, why: CARPL } }
- day: 2025-07-08
- team_manager listExceptions:
  finds: { ANY-HOME: { code: late, dueOn: 2025-06-09 }, ANY-ROUNDS: { code: late, dueOn: 2025-07-07 } }
- head_of_service correctDecision:
    decisionId: $decision
    reason: The hearing was about the children's home.
    decision: { outcome: approved, rationale: The panel heard the case., facts: { hearingAbout: next_carers } }
- team_manager listExceptions:
  clears: [ANY-HOME, ANY-ROUNDS]
- day: 2025-11-03
- { include: moves, with: { day: 2025-11-03, placement: K2, why: CREQB } }
- team_manager listExceptions:
  finds: { ANY-ROUNDS: { code: late, dueOn: 2025-09-03 } }
