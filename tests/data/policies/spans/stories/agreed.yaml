steps:
- panel_administrator createSitting: { heldOn: $day }
- social_worker createBooking: { requestType: $request }
- panel_administrator recordAttendance: { present: [{ role: head_of_service, capacity: member, personRef: panel_chair }] }
- panel_chair recordDecision: { outcome: approved, rationale: It meets the child's needs. }
