title: A deferred plan is listed until the panel agrees it
steps:
# Example 10
# "Ran out on 18 March" is dueOn; ranOutOn is the day after.
- include: heard
  with: { outcome: deferred }
- team_manager listExceptions:
  finds: { SPI-CHECKPOINT-01: { code: not_agreed_at_permanency_panel, dueOn: 2026-03-18 } }
- panel_administrator createSitting: { panel: permanency_panel, heldOn: 2026-03-26 }
- social_worker createBooking: { requestType: permanence_plan_tracking }
- day: 2026-03-26
- panel_chair recordDecision: { outcome: approved, rationale: The plan is now complete. }
- team_manager listExceptions:
  clears: [SPI-CHECKPOINT-01]
