title: An exception report is signed by two people, serves as the paper, and is asked for again each quarter
steps:
- day: 2026-03-02
- include: a_year_with_parents
- social_worker createExceptionReport: &report
    code: placed_with_parents_over_12_months
    reasons: The parenting assessment came late.
    plan: The discharge goes to the panel in the summer.
- social_worker signOffExceptionReport: { role: social_worker }
  has: { findings: [], signatures: [{ counts: true, onBehalf: [] }] }
- social_worker signOffExceptionReport: { role: team_manager }
  status: 422
  has: { errors: [{ pointer: /role, code: post_not_held }] }
- team_manager signOffExceptionReport: { role: team_manager }
  has: { status: signed_off, findings: [] }
  gives: { BRA-EXCEPTION-09: { results: { readyForPanel: true } } }
- panel_administrator createSitting: { heldOn: 2026-03-10, startTime: "13:00" }
- social_worker createBooking: { requestType: exception_report, requestedBy: social_worker }
  has: { papersComplete: true, papers: [], checklist: [{ document: exception_report_form, status: received }] }
  lacks: { findings: [{ code: approval_missing }] }
- day: 2026-06-02
- team_manager listExceptions: { reported: false }
  lacks: { items: [{ finding: { code: placed_with_parents_over_12_months } }, { finding: { code: exception_report_due } }] }
- day: 2026-07-15
- team_manager listExceptions: { reported: false }
  finds: { BRA-EXCEPTION-08: { code: exception_report_due, dueOn: 2026-06-02 } }
  has: { items: [{ finding: { code: placed_with_parents_over_12_months } }] }
- social_worker createExceptionReport: *report
- team_manager listExceptions: { reported: false }
  clears: [BRA-EXCEPTION-08]
  lacks: { items: [{ finding: { code: placed_with_parents_over_12_months } }] }
- panel_administrator signOffExceptionReport: { role: social_worker, name: Rowan Ashdown }
  has: { findings: [], signatures: [{ onBehalf: [{ post: social_worker, finding: null }] }] }
- panel_administrator signOffExceptionReport: { role: team_manager, name: Rowan Ashdown }
  status: 409
- head_of_service signOffExceptionReport: { role: team_manager }
  status: 422
  has: { errors: [{ pointer: /role, code: post_not_held }] }
- team_manager signOffExceptionReport: { role: team_manager }
# Whoever records a signature, the name on it tells whose it is.
- day: 2026-10-16
- panel_administrator createPerson: { reference: social_worker, name: Sue Example, kind: staff }
- social_worker createExceptionReport: *report
- social_worker signOffExceptionReport: { role: social_worker }
- panel_administrator signOffExceptionReport: { role: team_manager, name: sue  EXAMPLE }
  status: 409
- panel_administrator signOffExceptionReport: { role: team_manager }
  status: 422
  has: { errors: [{ pointer: /name, code: required }] }
- panel_administrator signOffExceptionReport: { role: team_manager, name: Kit Harrow }
  has: { status: signed_off }
