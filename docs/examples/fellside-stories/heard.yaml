# The panel $panel hears the newest child today, which is $on.
steps:
- panel_administrator createSitting: { panel: $panel, heldOn: $on }
- social_worker createBooking: { requestType: $type }
- panel_administrator recordAttendance: { present: [{ role: head_of_service, capacity: member }] }
- panel_chair recordDecision: { outcome: approved, rationale: The panel looked at the placement. }
