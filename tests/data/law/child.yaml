# Opening steps: a child who comes into care.
steps:
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: $born }
- social_worker createCareEvent: { kind: episode, startedOn: $on, details: { start: S, legalStatus: $status, placement: $placement } }
  name: episode
