title: Without reviews on record the checkpoint cannot be known
steps:
- day: 2026-03-19
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: V2, placement: U6 } }
# Example 13
- team_manager listExceptions: { clause: SPI-CHECKPOINT-01 }
  has: { items: [{ finding: { certainty: cannot_be_known, missing: [secondStatutoryReviewOn] } }] }
