title: Minutes go to the three required people, and outside only with advice and consent
steps:
- day: 2026-03-03T13:00
- panel_administrator createSitting: { heldOn: 2026-03-03, startTime: "13:30" }
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example }
- social_worker createBooking: { requestType: permanent_fostering_match, requestedBy: social_worker }
- social_worker submitPaperwork: { document: matching_note }
  has: { findings: [{ code: unknown_document, evidence: { documents: [matching_note] } }] }
- panel_administrator recordAttendance:
    present:
    - { role: head_of_service, capacity: member }
    - { role: iro_manager, capacity: member }
    - { role: social_work_service_manager, capacity: member }
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
- panel_administrator draftMinutes: {}
- panel_chair approveSittingMinutes: {}
- panel_administrator listTasks: { kind: distribution }
  name: to_send
- panel_administrator completeTask: { followUpId: $to_send.items.0.id, sentTo: [parent] }
  refused: { BRA-CONFIDENTIALITY-01: disclosure_not_allowed }
- panel_administrator distributeMinutes: { sentTo: [social_worker, parent], chairConsent: true }
  refused: { BRA-CONFIDENTIALITY-01: disclosure_not_allowed }
- panel_administrator distributeMinutes: { sentTo: [social_worker, parent], chairConsent: true, legalAdviceTaken: true }
  clears: [BRA-CONFIDENTIALITY-01]
  has: { minutes: { chairConsent: true }, missingRecipients: [{ role: team_manager }, { role: service_manager }] }
  gives: { BRA-DISTRIBUTION-01: { role: team_manager } }
- panel_administrator completeTask: { followUpId: $to_send.items.0.id, sentTo: [team_manager] }
  has: { status: open, details: { missingRecipients: [service_manager] } }
# Three working days have passed.
- day: 2026-03-10
- panel_administrator completeTask: { followUpId: $to_send.items.0.id, sentTo: [resources_service_manager] }
  has: { status: completed_late, details: { missingRecipients: [] } }
- panel_administrator getMinutes: {}
  has: { missingRecipients: [] }
