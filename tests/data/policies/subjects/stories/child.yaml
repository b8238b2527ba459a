# A child in care since 6 January 2025, without a plan.
steps:
- day: 2025-01-06
- social_worker createCase: { reference: CH-1, dateOfBirth: 2021-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-06, details: { start: S, legalStatus: C2, placement: U6 } }
  name: home
