title: The panel sits on every second Thursday
steps:
- day: 2026-03-02
- panel_administrator createSitting: { from: 2026-03-01, to: 2026-03-31, anchorOn: 2026-03-05 }
  gives: { SOM-FREQUENCY-01: [{ heldOn: 2026-03-05 }, { heldOn: 2026-03-19 }] }
- panel_administrator createSitting: { heldOn: 2026-03-26 }
  finds: { SOM-FREQUENCY-01: off_pattern_panel_date }
- panel_administrator updateSitting: { heldOn: 2026-04-02, reason: Back in the usual week. }
  clears: [SOM-FREQUENCY-01]
