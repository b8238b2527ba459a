# Opening steps: a child who has lived with parents under a care order since January 2025.
steps:
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
  name: wren
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-10, details: { start: S, legalStatus: C2, placement: P1 } }
