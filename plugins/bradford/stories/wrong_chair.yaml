title: The attendance list names a chair who may not chair
steps:
- day: 2026-03-10
- panel_administrator createSitting: { heldOn: 2026-03-10, startTime: "13:00" }
- panel_administrator recordAttendance:
    chair: social_work_service_manager
    present: &present
    - { role: through_care_service_manager, capacity: member }
    - { role: social_work_service_manager, capacity: member }
    - { role: iro_manager, capacity: member }
  finds: { BRA-CHAIR-01: chair_not_as_policy }
- panel_administrator recordAttendance: { chair: through_care_service_manager, present: *present }
  clears: [BRA-CHAIR-01]
