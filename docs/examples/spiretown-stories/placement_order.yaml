# A child in care since June 2025, with a placement order of 28 November 2025 and no review since.
steps:
- day: 2025-11-28
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2023-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-06-16, endedOn: 2025-11-28, details: { start: S, legalStatus: C1, placement: U6, end: X1 } }
- social_worker createCareEvent: { kind: review, startedOn: 2025-07-10 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-10-08 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-11-28, details: { start: L, legalStatus: E1, placement: U6 } }
  name: fostered
