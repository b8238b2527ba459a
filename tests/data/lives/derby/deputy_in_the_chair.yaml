title: The deputy of an absent chair has chaired
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- panel_administrator recordAttendance:
    present: [{ role: social_worker, capacity: presenter }]
    apologies: [{ role: head_of_service_specialist_services }]
  says: [chair_not_present]
- panel_administrator recordAttendance:
    present: [{ role: deputy_head_of_service_specialist_services, capacity: substitute, substituteFor: head_of_service_specialist_services }]
    apologies: [{ role: head_of_service_specialist_services }]
  finds: { DER-CHAIR-01: chair_not_as_policy }
  omits: [chair_not_present]
