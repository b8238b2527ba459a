title: Each session has its slots, its chair and its members
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25, startTime: "09:30" }
- { include: fostered_child, with: { reference: CH-1 } }
- include: booked_staying_put
- social_worker getBooking:
  gives: { DER-ATTENDANCE-03: { requiredRoles: [], socialWorkerAttendance: not_required } }
- include: booked_match
- { include: fostered_child, with: { reference: CH-2 } }
- social_worker createBooking: { requestType: special_guardianship_support, slotStartTime: "14:00" }
  finds: { DER-SLOT-01: wrong_session }
- social_worker withdrawBooking: { reason: Locality cases are heard in the morning. }
- social_worker createBooking: { requestType: special_guardianship_support, slotStartTime: "11:00" }
  name: guardianship
  has: { booking: { session: sgo_morning, slotEndTime: "11:30" } }
  clears: [DER-SLOT-01]
- social_worker submitPaperwork: { document: baaf_form_c }
- social_worker submitPaperwork: { document: sgo_support_plan }
- { include: fostered_child, with: { reference: CH-3 } }
- social_worker createBooking: { requestType: special_guardianship_support, slotStartTime: "11:15" }
  status: 409
# A quarter of an hour is free, and the case needs half an hour.
- social_worker createBooking: { requestType: special_guardianship_support, slotStartTime: "10:45", slotEndTime: "11:00" }
  finds: { DER-SLOT-02: slot_too_short }
- panel_administrator moveBooking: { slotStartTime: "11:30", reason: The case needs half an hour. }
  clears: [DER-SLOT-02]
- day: 2026-03-25
- panel_administrator recordAttendance:
    chair: deputy_head_of_service_specialist_services
    present: [{ role: deputy_head_of_service_specialist_services, capacity: member }]
  finds: { DER-QUORUM-01: required_member_missing, DER-CHAIR-01: chair_not_as_policy, DER-CHAIR-02: chair_not_as_policy }
- panel_chair getBooking: { bookingId: $guardianship }
  finds: { DER-ATTENDANCE-02: required_attendee_missing }
- panel_administrator recordAttendance:
    reason: The others arrived.
    chair: head_of_service_specialist_services
    sessionChairs: [{ session: sgo_morning, chair: deputy_head_of_service_fieldwork }]
    present:
    - { role: head_of_service_specialist_services, capacity: member }
    - { role: deputy_head_of_service_specialist_services, capacity: member }
    - { role: deputy_head_of_service_fieldwork, capacity: member }
    - { role: iro_representative, capacity: member }
    - { role: fostering_team_manager, capacity: member }
    - { role: social_worker, capacity: presenter, mode: remote, bookingId: $guardianship }
  clears: [DER-QUORUM-01, DER-CHAIR-01, DER-CHAIR-02]
- panel_chair getBooking: { bookingId: $guardianship }
  clears: [DER-ATTENDANCE-02]
