title: A recommendation has one of the policy's outcomes
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- day: 2026-05-12T16:00
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- panel_chair recordRecommendation: &other { outcome: advice_given, rationale: The child is settled there. }
  status: 422
  has: &unknown { errors: [{ pointer: /outcome, code: unknown_outcome }] }
- panel_chair recordRecommendation: { outcome: ratified, rationale: The child is settled there. }
- head_of_service recordDecision: *other
  status: 422
  has: *unknown
