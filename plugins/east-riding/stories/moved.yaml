# On the day $on the child leaves the episode $from for other carers, with the placement code $to.
steps:
- social_worker updateCareEvent: { careEventId: $from, endedOn: $on, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: $on, details: { start: P, legalStatus: C1, placement: $to } }
  name: next
