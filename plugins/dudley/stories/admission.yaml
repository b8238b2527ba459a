title: A child on the list of admissions is invited, booked and heard
steps:
- include: child_in_care
  with: { placement: U6, provider: PR1 }
- social_worker getCaseOverview: {}
  gives: { DUD-BOOKING-01: { targetPanelOn: 2026-03-09 }, DUD-ROUTE-03: { notified: [social_worker, team_manager] } }
- panel_administrator listTasks: { mine: true }
  gives: { DUD-ROUTE-03: { code: invite_to_panel, responsibleRole: permanency_coordinator } }
- panel_administrator completeTask: { followUpId: $invite_to_panel }
- day: 2026-03-16
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: early_permanence_panel_overdue } }] }
- day: 2026-03-17
- team_manager listExceptions: {}
  finds: { DUD-DEADLINE-01: { code: early_permanence_panel_overdue, dueOn: 2026-03-16 } }
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-03-23 }
- social_worker createBooking: { requestType: early_permanence_consideration }
- social_worker listTasks: { mine: true }
  gives: { DUD-PAPERWORK-01: { code: email_referral, dueOn: 2026-03-18 } }
- day: 2026-03-19
- social_worker getBooking: {}
  finds: { DUD-PAPERWORK-01: paperwork_incomplete }
- social_worker submitPaperwork: { document: placement_referral_form }
  finds: { DUD-DEADLINE-02: paperwork_late }
  clears: [DUD-PAPERWORK-01]
# The other paper turns out to have reached the mailbox in the last minute.
- panel_administrator submitPaperwork: { document: legal_gateway_referral, receivedAt: "2026-03-18T17:00:00Z" }
  clears: [DUD-DEADLINE-02]
- social_worker listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: email_referral } }] }
- day: 2026-03-23T16:00
- panel_administrator recordAttendance:
    present: [{ role: permanency_coordinator, capacity: member }, { role: social_worker, capacity: presenter }]
  gives: { DUD-QUORUM-01: { represented: 1, missingRoles: [sgo_team_manager, court_progression_manager] } }
- panel_chair getBooking: {}
  finds: { DUD-ATTENDANCE-01: required_attendee_missing }
- panel_administrator recordAttendance:
    present:
    - { role: permanency_coordinator, capacity: member }
    - { role: social_worker, capacity: presenter }
    - { role: team_manager, capacity: presenter }
    reason: The team manager came late.
- panel_chair getBooking: {}
  clears: [DUD-ATTENDANCE-01]
- team_manager listExceptions: {}
  finds: { DUD-DEADLINE-01: early_permanence_panel_overdue }
- panel_chair recordDecision: { outcome: actions_set, rationale: Relatives are still being assessed. }
- team_manager listExceptions: {}
  clears: [DUD-DEADLINE-01]
# The child goes home and comes back: the first hearing does not count again.
- day: 2026-09-16
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-05-01, details: { end: E4A } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-09-01, details: { start: S, legalStatus: V2, placement: U6 } }
- team_manager listExceptions: {}
  finds: { DUD-DEADLINE-01: { code: early_permanence_panel_overdue, dueOn: 2026-09-15 } }
  lacks: { items: [{ finding: { code: first_planning_meeting_overdue } }] }
- panel_administrator listTasks: { mine: true }
  gives: { DUD-ROUTE-03: { code: invite_to_panel } }
