title: Siblings share attendance, the discussion, the carers' report, their letter and the tasks about them
steps:
- day: 2026-03-02
- panel_administrator createPerson: { reference: panel_chair, name: Rowan Ashdown, kind: staff }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- { include: sibling, with: { name: Wren } }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: wren
- include: own_papers
- social_worker submitForm: { form: agency_ssw_report, content: { fosterCarerNames: [Robin Heath] } }
- { include: sibling, with: { name: Ash } }
- social_worker createBooking: { requestType: permanent_fostering_match, withBookingId: $wren, sameCarers: true }
  name: ash
- include: own_papers
# They stay together when both are moved.
- panel_administrator createSitting: { heldOn: 2026-03-26, reason: The room is needed. }
- panel_administrator moveBooking: { bookingId: $wren, reason: The room is needed. }
- panel_administrator moveBooking: { bookingId: $ash, reason: The room is needed. }
- panel_administrator getAgenda:
  has: { entries: [{ number: 1, reference: Wren }, { number: 1, reference: Ash }] }
- day: 2026-03-26T16:00
- panel_administrator recordAttendance:
    chair: head_of_service_specialist_services
    present:
    - { role: head_of_service_specialist_services, capacity: member, personRef: panel_chair }
    - { role: iro_representative, capacity: member }
    - { role: social_worker, capacity: presenter, personRef: social_worker, bookingId: $wren }
- social_worker getBooking: { bookingId: $ash }
  has: { booking: { status: listed }, papersComplete: true }
  lacks: { findings: [{ code: required_attendee_missing, evidence: { missing: [social_worker] } }] }
- panel_chair recordDecision: { bookingId: $wren, outcome: approved, rationale: Wren wants to stay. }
  name: of_wren
- panel_chair recordDecision: { bookingId: $ash, outcome: approved, rationale: Ash has settled at school. }
  name: of_ash
- panel_administrator draftMinutes: {}
- panel_administrator updateMinutes: { entries: [{ bookingId: $wren, discussion: The carers have known both since birth. }] }
- social_worker getMinutesPage: { caseId: $ash.booking.caseId }
  says: [The carers have known both since birth., Ash has settled at school., Social worker]
  omits: [Wren]

# The letter is open until the carers have it.
- panel_chair completeTask: { followUpId: $of_wren.decision_letter, sentTo: [social_worker] }
  name: letter
  has: { completedOn: null, details: { missingRecipients: [foster_carer] } }
- panel_chair completeTask: { followUpId: $letter, text: Wren may keep her room. }
  has: { completedOn: 2026-03-26 }
- panel_administrator listTasks: {}
  omits: [decision_letter]
- day: 2026-03-27
- panel_administrator listTasks: { kind: letter, decisionId: $of_ash, status: completed }
  name: letters
- panel_chair getLetterPage: { letterId: $letters.items.0.id }
  says: [Dear Robin Heath, 26 March 2026, "Wren Example: Wren wants to stay.", "Ash Example: Ash has settled at school."]

# Each file has only its own child's part.
- head_of_service updateCase: { caseId: $wren.booking.caseId, socialWorker: another }
- social_worker getLetterPage: { letterId: $letters.items.0.id }
  says: [Extract for this child, Dear Robin Heath, Ash has settled at school.]
  omits: [Wren]
