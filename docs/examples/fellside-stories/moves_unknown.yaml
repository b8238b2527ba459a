title: Records that begin within the year cannot show how often a child moved
steps:
- day: 2026-03-02
- include: child
  with: { reference: CH-1 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-10-01, endedOn: 2025-11-03, details: { legalStatus: C2, placement: U6, end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-11-03, details: { start: P, legalStatus: C2, placement: K2 } }
# Example 17
- team_manager listExceptions: { clause: FEL-MOVES-01 }
  has: { items: [{ finding: { certainty: cannot_be_known } }] }
