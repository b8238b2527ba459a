title: The letter and the minutes come from the records
steps:
- day: 2026-03-02
- panel_administrator createPerson: { reference: panel_chair, name: Rowan Ashdown, kind: staff }
- panel_administrator createPerson: { reference: social_worker, name: Alex Moss, kind: staff }
- panel_administrator createSitting: { heldOn: 2026-03-25, startTime: "09:30" }
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Sample }
  name: ash
- social_worker createBooking: { requestType: permanent_fostering_match, requestedBy: social_worker, slotStartTime: "12:00" }
  name: later
- social_worker submitPaperwork: { document: updated_single_assessment }
- social_worker submitPaperwork: { document: child_chronology }
- social_worker submitPaperwork: { document: last_statutory_review_minutes }
- social_worker submitPaperwork: { document: agency_ssw_report }
- social_worker submitForm: { form: agency_ssw_report, content: { fosterCarerNames: [Lee Former] } }
# Ash moves, so the carers of that report are no longer the right ones.
- day: 2026-03-04
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-04, details: { start: S, legalStatus: C2, placement: U6 } }
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example }
  name: wren
- social_worker createBooking: { requestType: permanent_fostering_match, requestedBy: social_worker, slotStartTime: "10:00" }
  name: first
- social_worker submitPaperwork: { document: updated_single_assessment }
- social_worker submitPaperwork: { document: child_chronology }
- social_worker submitPaperwork: { document: last_statutory_review_minutes }
- social_worker submitPaperwork: { document: agency_ssw_report }
- social_worker submitForm:
    form: agency_ssw_report
    content: { fosterCarerNames: [Robin Heath, Sam Heath], supervisingSocialWorkerName: Toni Brook }
- panel_administrator getAgenda: {}
  has: { entries: [{ number: 1, reference: CH-1 }, { number: 2, reference: CH-2 }] }
- day: 2026-03-25T16:00
- panel_administrator recordAttendance:
    chair: head_of_service_specialist_services
    present:
    - { role: head_of_service_specialist_services, capacity: member, personRef: panel_chair }
    - { role: iro_representative, capacity: member }
- panel_chair recordDecision: { bookingId: $first, outcome: approved, rationale: Wren wants to stay., timescale: 2026-06-30 }
  gives:
    DER-LETTER-03: { details: { to: [foster_carer] } }
- panel_chair completeTask: { followUpId: $decision_letter, sentTo: [foster_carer] }
  name: letter
- panel_chair getLetterPage: { letterId: $letter }
  says:
  - Dear Robin Heath and Sam Heath
  - "Re: Wren Example"
  - Wren wants to stay.
  - 30 June 2026
  - Yours sincerely
  - Rowan Ashdown
  - Alex Moss, Social worker
  - Toni Brook, Supervising social worker
- panel_chair recordDecision: { bookingId: $later, outcome: rejected, rationale: Ash wants to go home. }
- panel_chair completeTask: { followUpId: $decision_letter, sentTo: [foster_carer] }
  refused: { DER-LETTER-02: letter_field_missing }
- panel_chair draftLetter: { facts: { addresseeNames: [Kit Fenwick] } }
- panel_chair completeTask: { followUpId: $decision_letter, sentTo: [foster_carer] }
  clears: [DER-LETTER-02]
- panel_administrator draftMinutes: {}
  has: { entries: [{ number: 1, reference: CH-1 }, { number: 2, reference: CH-2 }] }
- panel_administrator updateMinutes: { opening: The news about Wren was welcomed. }
- social_worker getMinutesPage: { caseId: $ash }
  says: [2. Ash Sample, Ash wants to go home., "Chair: Rowan Ashdown"]
  omits: [Wren, CH-1]
- social_worker/other getMinutes: { caseId: $ash }
  status: 404
- panel_chair approveSittingMinutes: {}
- panel_administrator distributeMinutes: { sentTo: [social_worker, panel_attendees] }
  has: { missingRecipients: [{ role: team_manager, clauses: [DER-DISTRIBUTION-01] }] }
  lacks: { missingRecipients: [{ role: panel_chair }, { role: iro_representative }] }
- panel_administrator distributeMinutes: { sentTo: [team_manager] }
  has: { missingRecipients: [] }
