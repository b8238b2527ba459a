title: A deputy represents a member
steps:
- day: 2026-03-09
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-03-09 }
- panel_administrator recordAttendance:
    present: [{ role: operations_manager_other, capacity: substitute, substituteFor: permanency_coordinator }]
  gives: { DUD-QUORUM-01: { represented: 1 } }
  omits: [fact_not_accepted]
