title: The letter on a rejected match does not go to the child's next carers
steps:
- day: 2026-03-02
- panel_administrator createPerson: { reference: panel_chair, name: Rowan Ashdown, kind: staff }
- panel_administrator createSitting: { heldOn: 2026-03-25, startTime: "09:30" }
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: C2, placement: U6, provider: PR1 } }
  name: home
- social_worker updateCase: { people: [{ role: foster_carer, name: Robin Heath }] }
- social_worker createBooking:
    requestType: permanent_fostering_match
    papers: [updated_single_assessment, child_chronology, last_statutory_review_minutes, agency_ssw_report]
- day: 2026-03-25T16:00
- panel_administrator recordAttendance:
    chair: head_of_service_specialist_services
    present:
    - { role: head_of_service_specialist_services, capacity: member, personRef: panel_chair }
    - { role: iro_representative, capacity: member }
- panel_chair recordDecision: { outcome: rejected, rationale: The carers are moving abroad. }
- day: 2026-03-30
- social_worker updateCareEvent: { careEventId: $home, endedOn: 2026-03-30 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-30, details: { start: P, legalStatus: C2, placement: U6, provider: PR1 } }
- social_worker updateCase: { people: [{ role: foster_carer, name: Kit Fenwick }] }
- panel_chair completeTask: { followUpId: $decision_letter, sentTo: [foster_carer] }
  name: letter
- panel_chair getLetterPage: { letterId: $letter }
  says: [Dear Robin Heath]
  omits: [Fenwick]
