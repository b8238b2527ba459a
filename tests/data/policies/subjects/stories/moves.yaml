# Today, which is $day, the child moves to $placement, for the reason $why.
steps:
- social_worker updateCareEvent: { careEventId: $home, endedOn: $day, details: { end: X1, placementChange: $why } }
- social_worker createCareEvent: { kind: episode, startedOn: $day, details: { start: P, legalStatus: C2, placement: $placement } }
  name: home
