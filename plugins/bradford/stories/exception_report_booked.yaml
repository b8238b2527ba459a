title: An exception report that is signed off is a task until it is booked
steps:
- day: 2026-03-02
- panel_administrator createSitting: { panel: permanence_panel, heldOn: 2026-03-24, reason: An extra one. }
- team_manager createCase: { reference: CH-1, dateOfBirth: 2017-05-04 }
- social_worker createCareEvent:
    { kind: episode, startedOn: 2024-11-04, details: { start: S, legalStatus: C2, placement: P1 } }
- social_worker createExceptionReport:
    code: placed_with_parents_over_12_months
    reasons: The parents' new home is not ready.
    plan: Apply to discharge the order in May.
- social_worker signOffExceptionReport: { role: social_worker }
- social_worker listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: book_exception_report } }] }
- team_manager signOffExceptionReport: { role: team_manager }
- social_worker listTasks: { mine: true }
  gives: { BRA-EXCEPTION-09: { code: book_exception_report, dueOn: 2026-03-09 } }
- day: 2026-03-04
- social_worker createBooking: { requestType: exception_report, requestedBy: social_worker }
- day: 2026-03-11
- social_worker listTasks: { code: book_exception_report, status: completed }
  has: { items: [{ followUp: { status: completed_on_time, completedOn: 2026-03-04 } }] }
- social_worker withdrawBooking: { reason: It was booked on the wrong day. }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: book_exception_report, status: overdue } }] }
