# On the day $on the child moves from the episode $episode to other foster carers.
steps:
- social_worker updateCareEvent: { careEventId: $episode, endedOn: $on, details: { end: X1, placementChange: CARPL } }
- social_worker createCareEvent: { kind: episode, startedOn: $on, details: { start: P, legalStatus: C2, placement: U6 } }
  name: episode
