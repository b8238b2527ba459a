title: A child from the Legal Gateway for whom no Monday fits
steps:
- day: 2026-05-15
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2017-04-02 }
- social_worker putCaseFact: { fact: legalGatewayPanelOn, value: 2026-05-12 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-05-14, details: { start: S, legalStatus: C1, placement: U6 } }
- panel_administrator listTasks: { mine: true }
  gives: { DUD-ROUTE-02: { code: give_panel_date, responsibleRole: court_progression_manager } }
  lacks: { items: [{ followUp: { code: invite_to_panel } }] }
- panel_administrator completeTask: { followUpId: $give_panel_date }
# The papers for the 18th were due on the 13th, and the 25th is a bank holiday.
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-06-01 }
- social_worker createBooking: { requestType: early_permanence_consideration }
  finds: { DUD-BOOKING-01: { code: no_compliant_slot, dueOn: 2026-05-28 } }
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-05-26, reason: No Monday fits. }
- panel_administrator moveBooking: { reason: A date within the two weeks. }
  clears: [DUD-BOOKING-01]
- social_worker listTasks: { mine: true }
  gives: { DUD-DEADLINE-02: { code: email_referral, dueOn: 2026-05-20 } }
- day: 2026-05-26T16:00
- panel_administrator recordAttendance:
    present: [{ role: permanency_coordinator, capacity: member }, { role: social_worker, capacity: presenter }]
- panel_chair getBooking: {}
  lacks: { findings: [{ code: required_attendee_missing }, { code: no_compliant_slot }] }
