# Opening steps: a child with the reference $ref, born on $born, in care since $since with the legal status $status and the
# placement $placement.
steps:
- social_worker createCase: { reference: $ref, givenName: Wren, familyName: Example, dateOfBirth: $born }
  name: wren
- social_worker createCareEvent: { kind: episode, startedOn: $since, details: { start: S, legalStatus: $status, placement: $placement } }
  name: episode
