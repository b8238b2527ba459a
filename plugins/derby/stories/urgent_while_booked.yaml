title: A booked support plan is approved outside panel, and the order follows within days
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25, startTime: "09:30" }
- { include: fostered_child, with: { reference: CH-1 } }
- social_worker createBooking: { requestType: special_guardianship_support }
  name: booked
- day: 2026-03-04
- panel_administrator recordUrgentDecision: &urgent
    { requestType: special_guardianship_support, decidedBy: head_of_service, outcome: approved, rationale: It suits., reason: The court sits on Friday. }
  status: 422
  has: { errors: [{ pointer: /onBehalfOf }] }
- panel_administrator recordUrgentDecision: { <<: *urgent, onBehalfOf: Rowan Ashdown }
  has: { onBehalfOf: Rowan Ashdown, onBehalf: [{ post: head_of_service }], reason: The court sits on Friday. }
- social_worker getBooking: { bookingId: $booked }
  has: { findings: [{ code: decided_outside_panel }] }
- panel_administrator listTasks: { mine: true }
  has: { items: [{ followUp: { code: withdraw_decided_item }, nextOperation: withdrawBooking }] }
- panel_administrator withdrawBooking: { bookingId: $booked, reason: It has been decided. }
- day: 2026-03-10
- social_worker updateCareEvent: { careEventId: $home, endedOn: 2026-03-10, details: { end: E45 } }
- day: 2026-04-07
- panel_administrator listTasks: {}
  has: { items: [{ followUp: { code: sign_off_support_plan } }, { followUp: { code: give_signed_copy_to_carer } }] }
  lacks: { items: [{ followUp: { code: withdraw_decided_item } }, { followUp: { code: find_new_sitting } }] }

# The Head of Service also chairs a session, and has a chair's token.
- panel_administrator createPerson: { reference: panel_chair, name: Rowan Ashdown, kind: staff, roles: [head_of_service_specialist_services] }
- { include: fostered_child, with: { reference: CH-2 } }
- panel_chair recordUrgentDecision: { requestType: special_guardianship_support, outcome: approved, rationale: It suits., reason: The court sits first. }
  has: { decidedBy: head_of_service_specialist_services }
