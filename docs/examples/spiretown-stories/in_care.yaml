# A child who came into care on 1 December 2025 and has had the first review.
steps:
- day: 2026-03-02
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-12-01, details: { start: S, legalStatus: V2, placement: U6 } }
- social_worker createCareEvent: { kind: review, startedOn: 2025-12-19 }
