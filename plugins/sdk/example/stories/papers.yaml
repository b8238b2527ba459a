title: Papers count by their choice, signatures and age, and each session has its chair
steps:
- include: child
- panel_administrator createSitting: { panel: permanence_panel, heldOn: 2026-03-17 }
- social_worker createBooking: { requestType: permanence_plan_tracking }
  has: { booking: { session: plans }, papersComplete: false }
- team_manager submitPaperwork: { document: permanence_plan, approvals: [team_manager] }
  has: { papersComplete: true }
- social_worker createBooking: { requestType: permanent_fostering_match }
  has: { booking: { session: matches } }
- social_worker submitPaperwork: { document: matching_meeting_report, approvals: [social_worker] }
- social_worker submitPaperwork: { document: medicals, writtenOn: 2026-03-03 }
  status: 422
- social_worker submitPaperwork: { document: medicals, writtenOn: 2025-09-16 }
  gives: { ANY-PANEL-PAPERS: { missingDocuments: [matching_meeting_report, medicals] } }
- social_worker submitPaperwork: { document: medicals, writtenOn: 2025-09-17 }
  has: { papersComplete: false }
- day: 2026-03-12
- team_manager submitPaperwork: { document: matching_meeting_report, approvals: [social_worker, team_manager] }
  has: { papersComplete: true }
  finds: { ANY-PANEL-DEADLINE: paperwork_late }
- day: 2026-03-17
- panel_administrator recordAttendance:
    chair: head_of_service
    present: &present [{ role: head_of_service, capacity: member }, { role: service_manager, capacity: member }]
  finds: { ANY-PANEL-CHAIRED: chair_not_as_policy }
- panel_administrator recordAttendance: { chair: head_of_service, sessionChairs: [{ session: matches, chair: service_manager }], present: *present }
  clears: [ANY-PANEL-CHAIRED]
