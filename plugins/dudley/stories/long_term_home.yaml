title: A home that becomes long-term is listed until a Head of Service ratifies the match
steps:
- include: child_in_care
  with: { placement: U6, provider: PR1 }
- day: 2026-09-01
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-09-01, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-09-01, details: { start: T, legalStatus: C2, placement: U4, provider: PR1 } }
- team_manager listExceptions: {}
  finds: { DUD-DECISION-04: { code: match_not_approved, since: 2026-09-01, certainty: certain } }
- day: 2026-09-15T16:00
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-09-15 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- panel_chair recordRecommendation: { outcome: ratified, rationale: The child is settled there. }
- team_manager listExceptions: {}
  finds: { DUD-DECISION-04: match_not_approved }
- head_of_service recordDecision: { outcome: ratified, rationale: A good match. }
- team_manager listExceptions: {}
  clears: [DUD-DECISION-04]
