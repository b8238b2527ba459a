title: A decision is summarised, tracked, minuted and carried out
steps:
- day: 2026-03-31T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2025-06-02, status: C2, placement: U6 }
- include: booked
  with: { type: obstacle_resolution, on: 2026-03-31 }
- include: quorate
# Good Friday and Easter Monday lie within the three working days.
- panel_chair recordDecision:
    outcome: actions_set
    rationale: Contact holds the plan up.
    actions: [{ action: visit_child, assignedTo: social_worker, dueOn: 2026-04-30 }]
  gives:
    BRA-RECORD-01: { code: summary, responsibleRole: court_consultant, dueOn: 2026-03-31 }
    BRA-MINUTES-01: { kind: record, responsibleRole: panel_administrator, dueOn: 2026-04-07 }
    BRA-DISTRIBUTION-01: { kind: distribution, responsibleRole: panel_administrator, dueOn: 2026-04-07 }
    BRA-ACTION-01: { code: visit_child, responsibleRole: team_manager, dueOn: 2026-04-30 }
  lacks: { followUps: [{ code: panel_decision_tracker }] }
- day: 2026-04-01
- panel_administrator listCheckpoints:
  finds: { BRA-RECORD-01: { code: summary_overdue, dueOn: 2026-03-31 } }
- panel_administrator submitForm: { form: decision_summary, content: { panelDate: 2026-03-31, summary: Contact is to be settled. } }
- panel_administrator listCheckpoints:
  clears: [BRA-RECORD-01]
- panel_administrator listTrackerEntries: { tracker: panel_decision_tracker }
  name: sheet
  has: { items: [{ decisions: [{ decidedOn: 2026-03-31, requestType: obstacle_resolution, outcome: actions_set }] }] }
- panel_administrator updateTrackerEntry: { entryId: $sheet.items.0.id, content: { targetDate: 2026-04-30 } }
  gives: { BRA-ACTION-02: { status: open, dueDate: 2026-04-30 } }
- panel_administrator listTasks: { kind: record, status: completed }
  has: { items: [{ followUp: { code: summary, completedOn: 2026-04-01 } }] }
- panel_administrator draftMinutes:
- panel_chair approveSittingMinutes:
- panel_administrator completeTask: { followUpId: $add_minutes_to_child_file }
- panel_administrator distributeMinutes: { sentTo: [parent] }
  refused: { BRA-CONFIDENTIALITY-01: disclosure_not_allowed }
- panel_administrator distributeMinutes: { sentTo: [social_worker] }
- panel_administrator listTasks:
  has: { items: [{ followUp: { kind: distribution, code: minutes } }] }
  lacks: { items: [{ followUp: { kind: record } }] }
- panel_administrator distributeMinutes: { sentTo: [team_manager, service_manager, parent], legalAdviceTaken: true, chairConsent: true }
  clears: [BRA-CONFIDENTIALITY-01]
- panel_administrator listTasks: { kind: distribution, status: completed }
  gives: { BRA-DISTRIBUTION-01: { status: completed_on_time } }
- day: 2026-05-01
- team_manager submitForm: { form: departure_from_decision, content: { departure: non_compliance, aroseOn: 2026-04-28, administratorToldOn: 2026-04-29 } }
  finds: { BRA-DECISION-03: variation_incomplete }
- team_manager listExceptions:
  finds:
    BRA-ACTION-02: { code: decision_not_carried_out, dueOn: 2026-04-30 }
    BRA-DECISION-03: { code: variation_incomplete, responsibleRole: service_manager }
- team_manager updateFormSubmission: { content: { discussedWithChairOn: 2026-05-01, exceptionalCircumstances: The father was in hospital. } }
  has: { check: { findings: [] } }
- team_manager completeTask: { followUpId: $visit_child }
- panel_administrator updateTrackerEntry: { entryId: $sheet.items.0.id, content: { completedOn: 2026-05-01 } }
  gives: { BRA-ACTION-02: { status: completed_late } }
- team_manager listExceptions:
  clears: [BRA-ACTION-02, BRA-DECISION-03]
