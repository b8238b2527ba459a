# Opening steps: a fostered child whose Placement Order was revoked on 5 January 2026.
steps:
- social_worker createCase: { reference: $reference, dateOfBirth: 2019-04-02, service: children_in_care }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-03-03, endedOn: 2026-01-05, details: { start: S, legalStatus: E1, placement: U6 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: L, legalStatus: C2, placement: U6 } }
  name: home
