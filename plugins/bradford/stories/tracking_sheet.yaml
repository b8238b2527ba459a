title: The tracking sheet follows a decision's own timescale and actions
steps:
- day: 2026-03-31T17:00
- include: a_year_with_parents
- include: booked
  with: { type: obstacle_resolution, on: 2026-03-31 }
- include: quorate
- panel_chair recordDecision:
    outcome: actions_set
    rationale: Contact holds the plan up.
    timescale: 2026-05-29
    actions: [{ action: visit_child, dueOn: 2026-04-30 }]
- panel_administrator listTrackerSections: { tracker: panel_decision_tracker, caseId: $wren }
  gives: { BRA-RECORD-02: { entries: 1 } }
  has: { items: [{ schema: { properties: { completedOn: { format: date } } } }] }
- panel_administrator listTrackerEntries: { tracker: panel_decision_tracker }
  name: sheet
- panel_administrator getTrackerEntry: { entryId: $sheet.items.0.id }
  gives: { BRA-ACTION-02: { status: open, dueDate: 2026-05-29 } }
- day: 2026-05-01
- team_manager listExceptions:
  finds: { BRA-ACTION-02: { code: decision_not_carried_out, dueOn: 2026-04-30 } }
- team_manager completeTask: { followUpId: $visit_child }
- team_manager listExceptions:
  clears: [BRA-ACTION-02]
- day: 2026-06-01
- team_manager listExceptions:
  finds: { BRA-ACTION-02: { code: decision_not_carried_out, dueOn: 2026-05-29 } }
- panel_administrator updateTrackerEntry: { entryId: $sheet.items.0.id, content: { completedOn: 2026-06-01 } }
  gives: { BRA-ACTION-02: { status: completed_late } }
- team_manager listExceptions:
  clears: [BRA-ACTION-02]
# A timescale in words sets no day.
- include: booked
  with: { type: obstacle_resolution, on: 2026-06-09 }
- day: 2026-06-09T17:00
- include: quorate
- panel_chair recordDecision: { outcome: actions_set, rationale: The school is next., timescale: Before the summer. }
- day: 2026-09-01
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: decision_not_carried_out } }] }
