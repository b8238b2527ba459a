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
  gives: { DER-BOOKING-03: { targetPanelOn: 2026-04-29 } }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: book_next_available_panel } }] }
- panel_administrator listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: book_case_again } }] }
- day: 2026-03-27
- panel_administrator createSitting: { heldOn: 2026-04-22 }
- social_worker createBooking: { requestType: staying_put }
- social_worker listTasks: { code: book_next_available_panel }
  has: { items: [{ followUp: { status: open } }] }
- social_worker createBooking: { requestType: permanent_fostering_match, requestedBy: social_worker }
  name: again
- day: 2026-04-03
- social_worker listTasks: { code: book_next_available_panel, status: completed }
  has: { items: [{ followUp: { status: completed_on_time, completedOn: 2026-03-27 } }] }
# The next sitting is full, so an item that is put off goes to the one after it.
- panel_administrator createSitting: { heldOn: 2026-04-29, capacity: 1 }
  name: full
- panel_administrator createSitting: { heldOn: 2026-05-27 }
- social_worker createCase: { reference: CH-2 }
- social_worker createBooking: { sittingId: $full, requestType: permanent_fostering_match }
- panel_chair deferBooking: { bookingId: $again, reason: The carers are away. }
  has: { target: { on: 2026-05-27 } }
