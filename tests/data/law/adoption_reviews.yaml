title: Reviews follow a placement order and a placement for adoption
steps:
- day: 2026-03-02
- { include: child, with: { born: 2024-05-04, on: 2025-06-02, status: C1, placement: U6 } }
- social_worker createCareEvent: { kind: review, startedOn: 2025-06-23 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-09-15 }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2025-11-28, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-11-28, details: { start: L, legalStatus: E1, placement: U6 } }
  name: order
- team_manager listExceptions:
  finds: { ENG-ADOPTION-01: { code: statutory_authority_first_review_overdue, dueOn: 2026-02-28 } }
- social_worker createCareEvent: { kind: review, startedOn: 2026-02-20 }
- social_worker listCheckpoints:
  has: { statute: { ENG-ADOPTION-02: { authorityNextReviewDueOn: 2026-08-20, dueOnNonWorkingDay: null } } }
- team_manager listExceptions:
  clears: [ENG-ADOPTION-01]
- day: 2026-03-09
- social_worker updateCareEvent: { careEventId: $order, endedOn: 2026-03-09, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-09, details: { start: P, legalStatus: E1, placement: A6 } }
- social_worker listCheckpoints:
  has: { statute: { ENG-ADOPTION-03: { adoptiveFirstReviewDueOn: 2026-04-06, dueOnNonWorkingDay: true } } }
