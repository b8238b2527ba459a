title: The panel sits on Mondays, but not on a bank holiday
steps:
- day: 2026-03-04
- panel_administrator createSitting: { from: 2026-03-30, to: 2026-04-12 }
  gives: { DUD-SLOT-01: { skipped: [2026-04-06] } }
- panel_administrator updateSitting: { heldOn: 2026-04-06, reason: A week later. }
  finds: { DUD-SLOT-01: off_pattern_panel_date }
- panel_administrator updateSitting: { heldOn: 2026-04-13, reason: That was Easter Monday. }
  clears: [DUD-SLOT-01]
