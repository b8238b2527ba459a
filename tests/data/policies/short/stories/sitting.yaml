title: A case with late papers leaves the list, and a decision starts its tasks
steps:
- day: 2026-03-02
- panel_administrator createSitting: { panel: permanence_panel, from: 2026-03-10, to: 2026-03-31 }
  has: { made: [{ heldOn: 2026-03-19 }] }
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: late
- social_worker createCase: { reference: CH-2, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: ready
- day: 2026-03-12
- social_worker submitPaperwork: { bookingId: $ready, document: care_plan }
- day: 2026-03-13
- panel_administrator getBooking: { bookingId: $late }
  has: { booking: { status: removed_from_list } }
- day: 2026-03-19
- panel_administrator recordAttendance: { present: [{ role: head_of_service, capacity: member }] }
- panel_chair recordDecision: &agreed { bookingId: $ready, outcome: agreed, rationale: The carers suit the child. }
  status: 422
  has: { errors: [{ code: carers_approved_long_term_required }] }
- panel_chair recordDecision: { <<: *agreed, facts: { carersApprovedLongTerm: true } }
  gives:
    ANY-LETTER-01: { code: write_to_parents, dueOn: 2026-03-23 }
    ANY-PANEL-MINUTES: { code: minutes, dueOn: 2026-03-26 }
