title: The panel meets every month, after the Adoption Panel
steps:
- day: 2026-03-02
- panel_administrator submitCouncilForm: { form: adoption_panel_meeting, content: { heldOn: 2026-03-18, endTime: "12:30" } }
- panel_administrator listTasks: { mine: true }
  gives: { ERY-FREQUENCY-02: { code: hold_monthly_panel, dueOn: 2026-03-31 } }
- panel_administrator createSitting: { heldOn: 2026-03-18, startTime: "12:00" }
  finds: { ERY-FREQUENCY-03: not_following_adoption_panel }
- panel_administrator updateSitting: { startTime: "12:30" }
  clears: [ERY-FREQUENCY-03]
- panel_administrator listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: hold_monthly_panel } }] }
- panel_administrator updateSitting: { heldOn: 2026-04-15, reason: The chair is away. }
  name: moved
  finds: { ERY-FREQUENCY-02: no_panel_in_month, ERY-FREQUENCY-03: not_following_adoption_panel }
- panel_administrator submitCouncilForm: { form: adoption_panel_meeting, content: { heldOn: 2026-04-15 } }
- panel_administrator createSitting: { heldOn: 2026-03-18, startTime: "13:00" }
- panel_administrator getSitting: { sittingId: $moved }
  clears: [ERY-FREQUENCY-02, ERY-FREQUENCY-03]
