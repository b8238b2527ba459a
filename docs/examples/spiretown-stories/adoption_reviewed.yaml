title: Later reviews are six months apart, and four weeks from a placement for adoption
steps:
- include: placement_order
# Example 18
- day: 2026-02-20
- social_worker createCareEvent: { kind: review, startedOn: 2026-02-20 }
- day: 2026-03-02
- team_manager listCheckpoints:
  has: { statute: { ENG-ADOPTION-02: { authorityNextReviewDueOn: 2026-08-20 } } }
# Example 19
- day: 2026-03-09
- social_worker updateCareEvent: { careEventId: $fostered, endedOn: 2026-03-09, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-09, details: { start: P, legalStatus: E1, placement: A6 } }
- team_manager listCheckpoints:
  has: { statute: { ENG-ADOPTION-03: { adoptiveFirstReviewDueOn: 2026-04-06, dueOnNonWorkingDay: true } } }
