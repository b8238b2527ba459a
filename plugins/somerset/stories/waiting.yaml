title: An item that waits stays on a to-do list
steps:
- day: 2026-03-19
- include: child_in_care
- include: booked
  with: { type: placement_move, on: 2026-03-19 }
- social_worker createBooking: { requestType: staying_put }
  name: unreached
- social_worker createBooking: { requestType: connected_person_temporary_approval }
  name: reviewed
- include: all_present
- panel_chair recordDecision:
    bookingId: $item
    outcome: deferred
    rationale: A report is missing.
    facts: { informationRequired: [A health report], informationDueOn: 2026-03-27 }
- panel_chair recordDecision:
    { bookingId: $reviewed, outcome: return_for_review, rationale: It is early., reviewOn: 2026-05-07, facts: { linkedOutcome: [ratified] } }
- panel_administrator listTasks: { kind: action, bookingId: $reviewed }
  has: { items: [{ followUp: { code: review_decision, responsibleRole: panel_administrator } }, { followUp: { code: book_case_again, dueOn: 2026-05-07 } }] }
- panel_administrator draftMinutes:
- panel_chair getMinutesPage:
  says: [Children's finance manager]

# The second booking is withdrawn, so the first one waits again.
- day: 2026-03-20
- panel_administrator createSitting: { heldOn: 2026-04-30 }
- social_worker createBooking: { requestType: placement_move }
- panel_administrator listTasks: &again { bookingId: $item, code: book_case_again }
  has: { items: [] }
- day: 2026-03-30
- social_worker withdrawBooking: { reason: The report is not ready. }
- panel_administrator listTasks: *again
  has: { items: [{ followUp: { dueOn: 2026-04-06 } }] }

# A completed task comes back while its item waits. One cancellation ends the request of a postponed item.
- panel_administrator completeTask: { followUpId: $unreached.move_item_not_reached }
- panel_administrator cancelFollowUp: { followUpId: $item.book_case_again, reason: The move is off. }
- panel_administrator listTasks: &move { code: move_item_not_reached }
  has: { items: [] }
- day: 2026-04-06
- panel_administrator listTasks: *move
  has: { items: [{ followUp: { dueOn: 2026-04-13 } }] }
- day: 2026-04-20
- panel_administrator listTasks: *again
  has: { items: [] }

# The item of a closed case is withdrawn.
- head_of_service closeCase: { reason: The family moved away., closedOn: 2026-03-19 }
- panel_administrator listTasks: { mine: true }
  has: { items: [{ operation: withdrawBooking, followUp: { code: move_item_not_reached } }] }
- panel_administrator withdrawBooking: { bookingId: $unreached, reason: The case is closed. }
- panel_administrator listTasks: *move
  has: { items: [] }
