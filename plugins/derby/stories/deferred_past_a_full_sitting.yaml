title: A deferred match goes to the first sitting with room
steps:
- day: 2026-03-02
- { include: fostered_child, with: { reference: CH-2 } }
- panel_administrator createSitting: { heldOn: 2026-04-29, capacity: 1 }
- include: booked_match
- { include: fostered_child, with: { reference: CH-1 } }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- include: booked_match
- panel_administrator createSitting: { heldOn: 2026-05-27 }
- day: 2026-03-25
- panel_chair recordDecision: { outcome: deferred, rationale: The assessment leaves contact open. }
  gives: { DER-BOOKING-03: { targetPanelOn: 2026-05-27 } }
- day: 2026-04-30
- social_worker listTasks: { code: book_next_available_panel }
  has: { items: [{ followUp: { status: open, dueOn: 2026-05-27 } }] }
- panel_administrator listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: book_case_again } }] }
- day: 2026-05-28
- panel_administrator listTasks: { mine: true }
  has: { items: [{ followUp: { code: book_case_again } }] }
