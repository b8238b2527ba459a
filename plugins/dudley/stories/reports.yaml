title: The list of admissions is checked every week
steps:
- day: 2026-03-04
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-03, details: { start: S, legalStatus: V2, placement: U6 } }
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Sample, dateOfBirth: 2021-09-12 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C1, placement: U6 } }
- social_worker putCaseFact: { fact: gatewayPanelDate, value: 2026-03-16 }
- panel_administrator getReport: { report: weekly_admissions_report }
  has: { fromOn: 2026-02-26 }
  gives: { DUD-REPORT-01: [{ code: childrenAdmitted, count: 2 }, { code: childrenToInvite, count: 1 }] }
- panel_administrator getReportPage: { report: weekly_admissions_report }
  says: [Wren Example, Ash Sample]
- panel_administrator getReportPage: { report: weekly_admissions_report, children: false }
  omits: [Wren, CH-1]
- performance_analyst getReportPage: { report: weekly_admissions_report }
  omits: [Wren, CH-1]
- day: 2026-03-09
- panel_administrator getReport: { report: weekly_admissions_report }
  finds: { DUD-REPORT-01: weeks_unchecked }
# The week that ends the report counts too.
- panel_administrator getReport: { report: weekly_admissions_report, periodFrom: 2026-03-02, periodTo: 2026-03-08 }
  finds: { DUD-REPORT-01: weeks_unchecked }
- panel_administrator listTasks: { code: [check_weekly_admissions], overdue: true }
  name: late
  gives: { DUD-REPORT-01: { dueOn: 2026-03-08, responsibleRole: permanency_coordinator } }
- panel_administrator completeTask: { followUpId: $late.items.0.id }
- panel_administrator getReport: { report: weekly_admissions_report }
  clears: [DUD-REPORT-01]
- panel_administrator listTasks: {}
  gives: { DUD-REPORT-01: { code: check_weekly_admissions, dueOn: 2026-03-15 } }
