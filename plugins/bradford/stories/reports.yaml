title: The monthly report, the tracker meeting and the feedback on a section come again
steps:
- day: 2026-03-03
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2012-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C2, placement: K2 } }
- panel_administrator recordTrackerEntry: { tracker: permanence_tracker, section: residential }
- head_of_service listTasks: {}
  gives:
    BRA-KPI-01: { code: report_to_performance_meeting, dueOn: 2026-03-31, responsibleRole: court_consultant }
    BRA-TRACKER-01: { code: hold_tracker_meeting, dueOn: 2026-03-31 }
    BRA-TRACKER-04: { code: report_on_section_h, dueOn: 2026-05-03 }
  lacks: { items: [{ followUp: { code: report_on_section_d } }] }
- day: 2026-03-17
- panel_administrator submitCouncilForm: { form: performance_report, content: { reportOn: 2026-03-16, issues: Papers arrive late. } }
- panel_administrator updateTrackerEntry: { content: { trackerMeetingOn: 2026-03-12 } }
- panel_administrator createPerson: { reference: head_of_service, name: Morgan Example, kind: staff, roles: [through_care_service_manager] }
- head_of_service recordTrackerFeedback: { givenOn: 2026-03-17, givenBy: through_care_service_manager, text: A foster family has been found. }
- head_of_service listTasks: {}
  gives: { BRA-TRACKER-04: { code: report_on_section_h, dueOn: 2026-05-17 } }
  lacks: { items: [{ followUp: { dueOn: 2026-03-31 } }, { followUp: { dueOn: 2026-05-03 } }] }
- head_of_service getReportPage: { report: performance_report }
  says: [Papers arrive late.]
- head_of_service getReport: { report: senior_leadership_feedback }
  gives: { BRA-TRACKER-04: [{ code: withFeedback.residential, count: 1 }, { text: A foster family has been found. }] }
- head_of_service getReportPage: { report: senior_leadership_feedback }
  says: [Wren Example, A foster family has been found.]
- performance_analyst getReportPage: { report: senior_leadership_feedback }
  omits: [Wren, foster family]
- performance_analyst getReport: { report: performance_report }
  has: { notes: [] }
- day: 2026-04-07
- panel_administrator updateTrackerEntry: { content: { trackerMeetingOn: 2026-04-07 } }
- day: 2026-05-18
- head_of_service listTasks: { overdue: true }
  gives:
    BRA-KPI-01: { code: report_to_performance_meeting, dueOn: 2026-04-30 }
    BRA-TRACKER-04: { code: report_on_section_h, dueOn: 2026-05-17 }
  lacks: { items: [{ followUp: { code: hold_tracker_meeting } }] }
- head_of_service getReport: { report: performance_report, periodFrom: 2026-03-01 }
  gives: { BRA-KPI-01: { code: monthsWithoutReport, entries: [2026-04], count: 1 } }
