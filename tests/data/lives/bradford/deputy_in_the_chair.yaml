title: The minutes name the chair who was there
steps:
- day: 2026-03-03T17:00
- panel_administrator createSitting: { heldOn: 2026-03-03 }
- panel_administrator recordAttendance:
    present: [{ role: through_care_service_manager, capacity: member }]
    apologies: [{ role: head_of_service }]
- panel_administrator draftMinutes: {}
  has: { chair: through_care_service_manager }
