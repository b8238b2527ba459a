title: An item that was not reached is withdrawn once its request is booked again
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25, startTime: "09:30" }
- { include: fostered_child, with: { reference: CH-1 } }
- include: booked_match
- day: 2026-03-26
- panel_administrator listTasks: { mine: true }
  has: { items: [{ nextOperation: moveBooking, followUp: { code: move_item_not_reached } }] }
- panel_administrator createSitting: { heldOn: 2026-04-29, startTime: "09:30" }
- team_manager createBooking: { requestType: permanent_fostering_match }
- panel_administrator listTasks: { mine: true }
  has: { items: [{ nextOperation: withdrawBooking, followUp: { code: move_item_not_reached } }] }
- panel_administrator withdrawBooking: { bookingId: $match, reason: It is booked again. }
- panel_administrator listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: move_item_not_reached } }, { followUp: { code: find_new_sitting } }] }

# Papers do not bring back an item that was removed, so nobody is asked for them.
- day: 2026-04-23
- panel_administrator listTasks: {}
  has: { items: [{ nextOperation: moveBooking, followUp: { code: find_new_sitting } }] }
  lacks: { items: [{ followUp: { code: submit_missing_papers } }] }
