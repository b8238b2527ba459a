# The child is before the early permanence panel of Monday 9 March 2026.
steps:
- include: child_in_care
  with: { placement: U6, provider: PR1 }
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-03-09 }
- social_worker createBooking: { requestType: early_permanence_consideration }
- social_worker submitPaperwork: { document: placement_referral_form }
- day: 2026-03-09T16:00
- panel_administrator recordAttendance:
    present:
    - { role: permanency_coordinator, capacity: member }
    - { role: social_worker, capacity: presenter }
    - { role: team_manager, capacity: presenter }
