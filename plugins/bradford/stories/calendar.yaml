title: The panel sits on Tuesday afternoons, but not on a bank holiday
steps:
- day: 2028-12-01
- panel_administrator createSitting: { from: 2028-12-18, to: 2028-12-31 }
  gives:
    BRA-FREQUENCY-01: { heldOn: 2028-12-19 }
    BRA-SLOT-02: { skipped: [2028-12-26] }
- panel_administrator updateSitting: { heldOn: 2028-12-20, startTime: "09:30", reason: The room is taken. }
  finds: { BRA-SLOT-01: [off_pattern_panel_date, off_pattern_panel_time] }
- panel_administrator updateSitting: { heldOn: 2028-12-19, startTime: "13:30", reason: The room is free again. }
  clears: [BRA-SLOT-01]
