title: A yes from the Resource Panel does not agree the plan
steps:
# Example 12
- include: in_care
- panel_administrator createSitting: { panel: resource_panel, heldOn: 2026-03-09 }
- social_worker createBooking: { requestType: therapy_funding }
- day: 2026-03-09T15:00
- panel_chair recordDecision: { outcome: approved, rationale: The therapy is needed. }
- day: 2026-03-18
- social_worker createCareEvent: { kind: review, startedOn: 2026-03-18 }
- day: 2026-03-19
- team_manager listExceptions:
  finds: { SPI-CHECKPOINT-01: { code: not_agreed_at_permanency_panel, dueOn: 2026-03-18 } }
