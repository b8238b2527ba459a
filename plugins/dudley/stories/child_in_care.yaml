# A child who comes into care on Monday 2 March 2026, in the placement $placement of the provider $provider.
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2017-04-02 }
- social_worker createCareEvent:
    { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C2, placement: $placement, provider: $provider } }
  name: episode
