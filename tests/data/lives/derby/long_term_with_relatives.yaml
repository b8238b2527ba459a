title: Grandparents who are long-term carers are asked about an order
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2023-09-01, details: { start: S, legalStatus: C2, placement: U1 } }
- team_manager listExceptions:
  says: [sgo_exploration_due]
