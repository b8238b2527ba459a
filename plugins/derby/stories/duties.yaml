title: The panel sits and reports in every month
steps:
- day: 2026-03-02
- panel_administrator createSitting: { from: 2026-03-01, to: 2026-04-30 }
  gives: { DER-FREQUENCY-02: [{ heldOn: 2026-03-25 }, { heldOn: 2026-04-29 }] }
- panel_administrator listTasks: { mine: true }
  gives:
    DER-KPI-01: { code: send_decision_indicator, dueOn: 2026-03-31 }
    DER-KPI-02: { code: send_stability_indicator, dueOn: 2026-03-31 }
    DER-REPORT-02: { code: write_annual_report, dueOn: 2026-03-31 }
  lacks: { items: [{ followUp: { code: hold_monthly_panel } }, { followUp: { status: overdue } }] }
- panel_administrator completeTask: { followUpId: $send_decision_indicator }
- panel_administrator createSitting: { heldOn: 2026-05-20 }
  finds: { DER-FREQUENCY-02: off_pattern_panel_date }
- panel_administrator updateSitting: { heldOn: 2026-05-27, reason: Back to the usual day. }
  clears: [DER-FREQUENCY-02]
- day: 2026-05-05
- panel_administrator updateSitting: { status: cancelled, reason: The chair is away. }
  name: cancelled
  finds: { DER-FREQUENCY-01: no_panel_in_month }
- panel_administrator listTasks: { mine: true }
  gives:
    DER-FREQUENCY-01: { code: hold_monthly_panel, dueOn: 2026-05-31 }
    DER-KPI-01: [{ dueOn: 2026-04-30, status: overdue }, { dueOn: 2026-05-31, status: open }]
  lacks: { items: [{ followUp: { code: send_decision_indicator, dueOn: 2026-03-31 } }] }
- panel_administrator createSitting: { heldOn: 2026-05-28 }
- panel_administrator getSitting: { sittingId: $cancelled }
  clears: [DER-FREQUENCY-01]
- head_of_service listTasks: {}
  gives: { DER-REPORT-03: { code: report_undecided_children, dueOn: 2026-09-30 } }
  lacks: { items: [{ followUp: { code: hold_monthly_panel } }] }
- panel_administrator updateSitting: { status: cancelled, reason: No room is free. }
- panel_administrator listTasks: { mine: true }
  has: { items: [{ followUp: { code: hold_monthly_panel, status: open } }] }
