# A child in care since 6 January 2025, in the placement $placement and with the plan $option.
steps:
- day: 2025-01-06
- social_worker createCase: { reference: CH-1, dateOfBirth: 2013-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-06, details: { start: S, legalStatus: C2, placement: $placement } }
  name: home
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-01-06, details: { option: $option } }
