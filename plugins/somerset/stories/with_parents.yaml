title: A child who lives with parents is monitored every three months
steps:
- day: 2026-01-08
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-10-06, details: { start: S, legalStatus: C2, placement: P1 } }
# A hearing on another matter does not count.
- include: heard
  with: { type: legal_gateway_decision_review, on: 2026-01-08 }
- team_manager listExceptions:
  finds: { SOM-CHECKPOINT-02: { code: quarterly_monitoring_overdue, dueOn: 2026-01-06 } }
- day: 2026-01-22
- include: heard
  with: { type: placed_with_parents_review, on: 2026-01-22 }
- team_manager listExceptions:
  clears: [SOM-CHECKPOINT-02]
- day: 2026-04-23
- team_manager listExceptions:
  finds: { SOM-CHECKPOINT-02: { code: quarterly_monitoring_overdue, dueOn: 2026-04-22 } }
