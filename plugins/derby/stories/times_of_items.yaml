title: The items of several sessions get times that do not collide
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25, startTime: "09:30" }
- { include: fostered_child, with: { reference: CH-1 } }
- social_worker createBooking: { requestType: special_guardianship_support }
  has: { booking: { slotStartTime: "09:30" } }
- { include: fostered_child, with: { reference: CH-2 } }
- social_worker createBooking: { requestType: staying_put }
  has: { booking: { slotStartTime: "10:00" } }
- { include: fostered_child, with: { reference: CH-3 } }
- include: booked_match
- panel_administrator getAgendaPage:
  says: [from 10:30]
