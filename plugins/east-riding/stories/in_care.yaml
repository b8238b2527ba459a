# Opening steps: a child who came into care on Monday 5 January 2026, and had the first review on 26 January.
steps:
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2021-04-02 }
  name: wren
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: C1, placement: U6 } }
  name: episode
- social_worker createCareEvent: { kind: review, startedOn: 2026-01-26 }
