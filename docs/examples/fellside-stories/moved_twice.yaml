# Opening steps: a child whose placements began on 6 January, 2 June and 3 November 2025.
steps:
- include: child
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-06, endedOn: 2025-06-02, details: { start: S, legalStatus: C2, placement: U6, end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-06-02, endedOn: 2025-11-03, details: { start: P, legalStatus: C2, placement: U6, end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-11-03, details: { start: P, legalStatus: C2, placement: K2 } }
