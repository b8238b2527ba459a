# A child in care since 1 September 2025, with a plan for long-term fostering since 3 November.
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C2, placement: U6 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-11-03, details: { option: permanent_fostering } }
