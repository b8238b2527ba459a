title: Each panel keeps its own day and hours
steps:
- day: 2026-02-16
# Example 1
- panel_administrator createSitting: { panel: legal_planning_panel, from: 2026-03-01, to: 2026-03-31 }
  has:
    made:
    - { heldOn: 2026-03-03, startTime: "09:00", endTime: "15:00" }
    - { heldOn: 2026-03-10, startTime: "09:00", endTime: "15:00" }
    - { heldOn: 2026-03-17, startTime: "09:00", endTime: "15:00" }
    - { heldOn: 2026-03-24, startTime: "09:00", endTime: "15:00" }
    - { heldOn: 2026-03-31, startTime: "09:00", endTime: "15:00" }
  gives: { SPI-FREQUENCY-01: { heldOn: 2026-03-03 } }
# Example 2
- panel_administrator createSitting: { panel: resource_panel, from: 2026-05-01, to: 2026-05-31 }
  has: { made: [{ heldOn: 2026-05-11 }, { heldOn: 2026-05-18 }] }
  gives: { SPI-FREQUENCY-04: { heldOn: 2026-05-11 } }
  lacks: { made: [{ heldOn: 2026-05-04 }, { heldOn: 2026-05-25 }] }
