title: The reports count a match that broke down and a child who still waits
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2016-04-02 }
  name: wren
- social_worker createCareEvent: { kind: episode, startedOn: 2024-06-10, details: { start: S, legalStatus: C2, placement: U6 } }
  name: foster_home
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Sample, dateOfBirth: 2014-09-12 }
  name: ash
- social_worker createCareEvent: { kind: episode, startedOn: 2021-02-01, details: { start: S, legalStatus: C2, placement: U6 } }
- social_worker createCase: { reference: CH-3, givenName: Lark, familyName: Specimen, dateOfBirth: 2020-01-20 }
  name: lark
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-12, details: { start: S, legalStatus: C2, placement: U3 } }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- social_worker createBooking: { caseId: $wren, requestType: permanent_fostering_match, requestedBy: social_worker }
- social_worker submitPaperwork: { document: updated_single_assessment }
- social_worker submitPaperwork: { document: child_chronology }
- social_worker submitPaperwork: { document: last_statutory_review_minutes }
- social_worker submitPaperwork: { document: agency_ssw_report }
- head_of_service recordUrgentDecision:
    { caseId: $lark, requestType: special_guardianship_support, decidedBy: head_of_service, outcome: approved, rationale: The plan meets the child's needs. }
  refused: { DER-URGENT-02: urgent_reason_missing }
- head_of_service recordUrgentDecision:
    { caseId: $lark, requestType: special_guardianship_support, decidedBy: head_of_service, outcome: approved, rationale: The plan meets the child's needs.,
      reason: The court hears the case next week. }
  clears: [DER-URGENT-02]
- day: 2026-03-25
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
- day: 2026-03-31
- head_of_service getReport: { report: decisions_outside_panel }
  gives: { DER-URGENT-02: { code: outOfPanelDecisionCount, count: 1 } }
- head_of_service getReport: { report: decision_indicator }
  has: { fromOn: 2026-03-01 }
  gives: { DER-KPI-01: [{ code: withDecision, count: 1 }, { code: withoutDecision, count: 1 }] }
- head_of_service getReportPage: { report: decision_indicator }
  omits: [social_care_managers, Recipients, Wren]
- head_of_service getReport: { report: undecided_children }
  gives: { DER-REPORT-03: { code: count, count: 1 } }
  finds: { DER-REPORT-03: rationale_missing }
- social_worker putCaseFact: { caseId: $ash, fact: undecidedReason, value: The carers have not decided yet. }
- head_of_service getReport: { report: undecided_children }
  clears: [DER-REPORT-03]
- head_of_service getReportPage: { report: undecided_children }
  says: [Ash Sample, The carers have not decided yet.]
- performance_analyst getReportPage: { report: undecided_children }
  omits: [Ash, CH-2, carers have not]
- head_of_service getReport: { report: annual_panel_report }
  gives: { DER-REPORT-02: [{ code: stability.continuing, count: 1 }, { code: agreed.special_guardianship_support, count: 0 }] }
- day: 2026-05-20
- social_worker updateCareEvent: { caseId: $wren, careEventId: $foster_home, endedOn: 2026-05-11 }
- social_worker createCareEvent: { caseId: $wren, kind: episode, startedOn: 2026-05-11, details: { start: P, legalStatus: C2, placement: K2 } }
- head_of_service getReport: { report: annual_panel_report }
  gives: { DER-REPORT-02: [{ code: stability.ended, count: 1 }, { code: stability.continuing, count: 0 }] }
- head_of_service getReport: { report: decision_indicator }
  gives: { DER-KPI-01: { code: withoutDecision, count: 2 } }
- head_of_service getReport: { report: stability_indicator }
  gives: { DER-KPI-02: [{ code: movesInMonth, count: 1 }, { code: byMoves.moved_0, count: 2 }, { code: byTime.months_24_or_more, count: 1 }] }
