title: The booking after a deferral completes the action to make it
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- team_manager createCase: { reference: CH-1, dateOfBirth: 2017-05-04 }
- social_worker createBooking: { requestType: permanent_fostering_match, requestedBy: social_worker }
- social_worker submitPaperwork: { document: updated_single_assessment }
- social_worker submitPaperwork: { document: child_chronology }
- social_worker submitPaperwork: { document: last_statutory_review_minutes }
- social_worker submitPaperwork: { document: agency_ssw_report }
- day: 2026-03-25
- panel_chair recordDecision: { outcome: deferred, rationale: The assessment leaves contact open. }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: book_next_available_panel } }] }
- panel_administrator listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: book_case_again } }] }
- day: 2026-03-27
- panel_administrator createSitting: { heldOn: 2026-04-22 }
- social_worker createBooking: { requestType: permanent_fostering_match, requestedBy: social_worker }
- day: 2026-04-03
- social_worker listActions: { code: book_next_available_panel }
  has: { items: [{ status: completed_on_time, completedOn: 2026-03-27 }] }
