# Opening steps: a child who came into care in September 2025, and has had two reviews.
steps:
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
  name: wren
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C1, placement: U6 } }
- social_worker createCareEvent: { kind: review, startedOn: 2025-09-22 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-12-15 }
