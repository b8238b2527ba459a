title: Papers are due on Thursday at one, approved, and written in the Signs of Safety format
steps:
- day: 2025-12-15
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2025-06-02, status: C2, placement: U3 }
- panel_administrator createSitting: { heldOn: 2026-01-06, startTime: "13:00" }
- social_worker createBooking: { requestType: staying_put, requestedBy: social_worker }
  refused: { BRA-ROUTE-02: request_type_not_panel_business }
# The Thursday before is New Year's Day.
- social_worker createBooking: { requestType: special_guardianship_support, requestedBy: social_worker }
  finds: { BRA-DEADLINE-01: non_working_day }
  gives:
    BRA-ROUTE-02: { function: agree }
    BRA-PAPERWORK-01: { missingDocuments: [sgo_support_plan, sgo_contact_plan, sgo_financial_assessment] }
  clears: [BRA-ROUTE-02]
- panel_administrator createSitting: { heldOn: 2026-01-13, startTime: "13:00" }
- panel_administrator moveBooking: { reason: The carers are away. }
  clears: [BRA-DEADLINE-01]
  gives: { BRA-DEADLINE-01: { at: "2026-01-08T13:00:00+00:00" } }
- social_worker submitPaperwork:
    document: sgo_support_plan
    contents: &all [child_involvement, danger_statements, safety_statements]
  finds: { BRA-PAPERWORK-02: approval_missing }
- team_manager submitPaperwork: { document: sgo_support_plan, contents: *all, approvals: [team_manager] }
  clears: [BRA-PAPERWORK-02]
# Each paper needs all three elements itself.
- team_manager submitPaperwork: { document: sgo_contact_plan, contents: [danger_statements], approvals: [team_manager] }
  finds: { BRA-PAPERWORK-03: paper_incomplete }
  gives: { BRA-PAPERWORK-03: { missingElements: [child_involvement, safety_statements] } }
- team_manager submitPaperwork: { document: sgo_contact_plan, contents: *all, approvals: [team_manager] }
  clears: [BRA-PAPERWORK-03]
- day: 2026-01-08T13:01
- team_manager submitPaperwork: { document: sgo_financial_assessment, contents: *all, approvals: [team_manager] }
  has: { papersComplete: true, booking: { status: listed } }
  finds: { BRA-DEADLINE-02: [paperwork_late, deferral_possible] }
  gives: { BRA-BOOKING-01: { on: 2026-01-20 } }
- panel_administrator createSitting: { heldOn: 2026-01-20, startTime: "13:00" }
- panel_administrator moveBooking: { reason: The last paper came late. }
  clears: [BRA-DEADLINE-02]
# A paper that the request does not need cannot make the others late.
- day: 2026-01-16
- team_manager submitPaperwork: { document: care_plan, contents: *all, approvals: [team_manager] }
- panel_administrator getBooking: {}
  has: { papersComplete: true, findings: [] }
