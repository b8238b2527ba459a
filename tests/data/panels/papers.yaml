title: Papers, tasks, outcomes and minutes follow the rules of their own panel
steps:
- day: 2026-03-02
- include: child
- panel_administrator createSitting: { panel: challenge_panel, heldOn: 2026-03-19 }
- social_worker createBooking: { requestType: admission }
  name: admission
- panel_administrator createSitting: { panel: challenge_panel, heldOn: 2026-03-12 }
  name: challenge
- panel_administrator moveBooking: { sittingId: $challenge, reason: It cannot wait. }
  has: { dates: [{ name: paperworkDueAt, on: 2026-03-10 }] }
- social_worker createBooking: { requestType: care_planning_advice }
  name: advice
- panel_administrator listTasks:
  gives: { ANY-SEND-01: { code: send_papers, dueOn: 2026-03-11, responsibleRole: panel_administrator } }
  lacks: { items: [{ followUp: { dueOn: 2026-03-18 } }] }
- panel_administrator createSitting: { panel: legal_gateway_panel, heldOn: 2026-03-12 }
- social_worker createBooking: { requestType: proceedings }
  name: proceedings
- panel_administrator createSitting: { panel: permanence_panel, heldOn: 2026-03-12 }
- social_worker createBooking: { requestType: final_care_plan }
  name: plan
  has: { papersComplete: true, checklist: [], findings: [] }

- day: 2026-03-10T11:30
- social_worker submitPaperwork: { bookingId: $admission, document: care_plan }
  has: { papersComplete: false }
- team_manager submitPaperwork: { bookingId: $admission, document: care_plan, approvals: [team_manager] }
  has: { papersComplete: true, findings: [] }
- day: 2026-03-10T14:00
- social_worker submitPaperwork: { bookingId: $admission, document: child_chronology }
  has: { findings: [] }
- team_manager submitPaperwork: { bookingId: $advice, document: care_plan, approvals: [team_manager] }
  finds: { ANY-LATE-01: paperwork_late }
- day: 2026-03-11
- panel_administrator getBooking: { bookingId: $advice }
  has: { booking: { status: listed } }
- panel_administrator withdrawBooking: { bookingId: $advice, reason: No longer needed. }
- panel_administrator listTasks:
  has: { items: [{ followUp: { code: removed_from_list, bookingId: $proceedings } }] }
  lacks: { items: [{ followUp: { bookingId: $advice } }] }
- panel_chair overridePaperworkRemoval:
    { bookingId: $proceedings, requestedBy: team_manager, decidedBy: panel_chair, reason: The court sits soon. }

- day: 2026-03-12T17:00
- panel_chair getBooking: { bookingId: $plan }
  has: { outcomes: [{ code: approved }, { code: rejected }, { code: deferred }] }
  lacks: { outcomes: [{ code: noted }, { code: ratified }] }
- panel_chair recordDecision: { bookingId: $plan, outcome: approved, rationale: &why The panel heard the case. }
- panel_chair recordDecision: { bookingId: $proceedings, outcome: approved, rationale: *why, facts: { panel: challenge_panel } }
  refused: { ANY-OUTCOME-02: outcome_not_allowed }
- panel_administrator listTasks: { kind: record, status: [open, completed, cancelled] }
  has: { items: [] }
- panel_chair recordDecision: { bookingId: $admission, outcome: approved, rationale: *why }
  gives: { ANY-MINUTES-01: { code: minutes, dueOn: 2026-03-19 }, ANY-MINUTES-02: { code: minutes, dueOn: 2026-03-23 } }
- day: 2026-03-19
- panel_administrator draftMinutes: { sittingId: $challenge }
- panel_chair approveSittingMinutes:
- panel_administrator distributeMinutes: { sentTo: [team_manager] }
  has: { missingRecipients: [{ role: social_worker }] }
- panel_administrator distributeMinutes: { sentTo: [social_worker] }
- panel_administrator listTasks:
  lacks: { items: [{ followUp: { code: minutes } }] }
