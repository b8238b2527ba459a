title: After a match breaks down the plan needs another, and the tasks about the former carers end
steps:
- day: 2026-03-02
- include: enters
  with: { on: 2025-06-02, status: C2, placement: U6 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: permanent_fostering } }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: match
- social_worker submitPaperwork: { bookingId: $match, document: updated_single_assessment }
- social_worker submitPaperwork: { bookingId: $match, document: child_chronology }
- social_worker submitPaperwork: { bookingId: $match, document: last_statutory_review_minutes }
- social_worker submitPaperwork: { bookingId: $match, document: agency_ssw_report }
# A paper that does not list its contents is not known to lack any.
- social_worker getBooking:
  lacks: { findings: [{ code: assessment_content_incomplete, certainty: certain }] }
- day: 2026-03-25
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
- day: 2026-06-01
- include: moves
  with: { on: 2026-06-01, status: C2, placement: U6, why: CREQB }
- team_manager listExceptions:
  finds: { DER-BOOKING-01: { code: permanent_fostering_not_booked, since: 2026-06-01, certainty: certain } }
- panel_administrator listTasks: { kind: [action, record], status: [open, completed, cancelled] }
  has:
    items:
    - { followUp: { code: change_carer_approval_long_term, status: cancelled, details: { cancelledBecause: placement_ended } } }
  lacks: { items: [{ followUp: { code: update_child_file, status: cancelled } }] }
# The move was a mistake: only the code of the placement changed.
- social_worker updateCareEvent: { careEventId: $episode, details: { start: T, placement: U4 } }
- panel_administrator listTasks: { kind: action, status: [open, completed, cancelled] }
  lacks: { items: [{ followUp: { status: cancelled } }] }
- team_manager listExceptions:
  clears: [DER-BOOKING-01]
