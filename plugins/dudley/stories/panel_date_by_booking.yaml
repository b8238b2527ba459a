title: With the booking, the social worker of a child from the Legal Gateway has the date
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2017-04-02 }
- social_worker putCaseFact: { fact: legalGatewayPanelOn, value: 2026-02-24 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C1, placement: U6 } }
- panel_administrator listTasks: { mine: true }
  has: { items: [{ followUp: { code: give_panel_date } }] }
- day: 2026-03-03
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-03-16 }
- panel_administrator createBooking: { requestType: early_permanence_consideration }
- panel_administrator listTasks: {}
  lacks: { items: [{ followUp: { code: give_panel_date } }] }
- panel_administrator getReport: { report: weekly_admissions_report }
  gives: { DUD-REPORT-01: [{ code: childrenAdmitted, count: 1 }, { code: childrenToInvite, count: 0 }] }
