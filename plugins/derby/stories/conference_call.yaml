title: A social worker who joins by conference call attends remotely
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2016-05-04, service: children_in_care }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-01, details: { start: S, legalStatus: C2, placement: U3, provider: PR1 } }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- social_worker createBooking: { requestType: special_guardianship_support, papers: [baaf_form_c, sgo_support_plan] }
- day: 2026-03-25
- panel_administrator recordAttendance: { present: [{ role: social_worker, capacity: presenter, mode: in_person }] }
- panel_administrator getBooking:
  finds: { DER-ATTENDANCE-02: attendance_mode_differs }
- panel_administrator recordAttendance: { present: [{ role: social_worker, capacity: presenter, mode: conference_call }] }
- panel_administrator getBooking:
  clears: [DER-ATTENDANCE-02]
