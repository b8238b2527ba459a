title: An accepted delay is neither signed nor booked
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2017-05-04, since: 2024-11-04, status: C2, placement: P1 }
- team_manager createExceptionReport:
    code: placed_with_parents_over_12_months
    reasons: The court has not listed the application.
    plan: Ask the court in May.
    acceptedUntil: 2026-06-01
- panel_administrator listTasks: {}
  lacks: { items: [{ followUp: { code: sign_exception_report } }, { followUp: { code: book_exception_report } }] }
- day: 2026-06-02
- social_worker listOverdueChildren:
  says: [Write an exception report]
  omits: [Sign the exception report]
