title: The people whom a case names see it, and complete their tasks
steps:
- day: 2026-03-02
- panel_administrator createPerson: { reference: ssw-1, name: Toni Brook, kind: staff, roles: [supervising_social_worker] }
- panel_administrator createPerson: { reference: ssw-2, name: Sam Reed, kind: staff, roles: [supervising_social_worker] }
- panel_administrator createPerson: { reference: carer-1, name: Robin Heath, kind: carer }
- panel_administrator createPerson: { reference: panel_chair, name: Rowan Ashdown, kind: staff }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- { include: sibling, with: { name: Wren } }
- social_worker/ssw-1 getCase:
  status: 404
- social_worker updateCase:
    people:
    - { role: supervising_social_worker, person: ssw-1 }
    - { role: supervising_social_worker, person: ssw-2, fromOn: 2026-03-27 }
    - { role: foster_carer, person: carer-1 }
- social_worker/carer-1 getCase:
  status: 404
- independent_reviewing_officer createCareEvent: { kind: review, startedOn: 2026-03-02 }
- independent_reviewing_officer createCareEvent: { kind: planning_meeting, startedOn: 2026-03-02 }
  status: 403
- social_worker createBooking: { requestType: permanent_fostering_match }
- include: own_papers
- social_worker/ssw-1 submitPaperwork: { document: agency_ssw_report }
- panel_chair getBooking:
  has: { notOffered: [{ operation: recordDecision }] }
- day: 2026-03-25T16:00
- panel_administrator recordAttendance:
    chair: head_of_service_specialist_services
    present: [{ role: head_of_service_specialist_services, capacity: member, personRef: panel_chair }]
- panel_chair recordDecision: { outcome: rejected, rationale: The carers are about to retire. }
- panel_chair completeTask: { followUpId: $decision_letter, sentTo: [foster_carer] }
  name: letter
- panel_chair getLetterPage: { letterId: $letter }
  says: [Dear Robin Heath, Toni Brook]
- social_worker/ssw-1 listTasks: { mine: true }
  has: &talk { items: [{ followUp: { code: ssw_discuss_outcome_with_carer } }] }
- panel_administrator listTasks: { mine: true }
  lacks: *talk
- social_worker/ssw-2 getCase:
  status: 404

# The successor takes over.
- day: 2026-03-27
- social_worker/ssw-1 getCase:
  status: 404
- social_worker/ssw-2 listTasks: { mine: true }
  has: *talk
- independent_reviewing_officer completeTask: { followUpId: $ssw_discuss_outcome_with_carer }
  status: 403
- social_worker/ssw-2 completeTask: { followUpId: $ssw_discuss_outcome_with_carer }
  has: { completedOn: 2026-03-27 }
