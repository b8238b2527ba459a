# The Permanency Panel hears that child on 12 March with $outcome; the second review is on 18 March.
steps:
- include: in_care
- panel_administrator createSitting: { panel: permanency_panel, heldOn: 2026-03-12 }
- social_worker createBooking: { requestType: permanence_plan_tracking }
- day: 2026-03-12
- panel_chair recordDecision: { outcome: $outcome, rationale: The panel read the plan. }
- day: 2026-03-18
- social_worker createCareEvent: { kind: review, startedOn: 2026-03-18 }
- day: 2026-03-19
