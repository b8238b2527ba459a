title: A refusal takes a match back, and a deferral does not
steps:
- { include: child, with: { placement: U6, option: permanent_fostering } }
- day: 2025-06-10
- { include: heard, with: { day: 2025-06-10, request: permanent_fostering_match, about: null, outcome: approved } }
- day: 2025-08-05
- { include: heard, with: { day: 2025-08-05, request: permanent_fostering_match, about: null, outcome: deferred } }
- day: 2025-08-12
- { include: heard, with: { day: 2025-08-12, request: placement_move, about: null, outcome: rejected } }
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-MATCH] } }] }
- day: 2025-09-02
- { include: heard, with: { day: 2025-09-02, request: permanent_fostering_match, about: null, outcome: rejected } }
- day: 2026-05-05
- team_manager listExceptions:
  finds: { ANY-MATCH: { code: late, dueOn: 2026-03-02 }, ANY-WAITING: { code: late, dueOn: 2025-12-02 } }
- head_of_service withdrawDecision: { decisionId: $decision, reason: It was about another child. }
- team_manager listExceptions:
  clears: [ANY-MATCH, ANY-WAITING]
