# Today, which is $day, the panel gives $outcome on $request, which is about $about.
steps:
- panel_administrator createSitting: { heldOn: $day }
- social_worker createBooking: { requestType: $request, about: $about }
- panel_administrator recordAttendance: { present: [{ role: head_of_service, capacity: member, personRef: panel_chair }] }
- panel_chair recordDecision: { outcome: $outcome, rationale: The panel heard the case. }
  name: decision
