title: An emergency decision is made by the right post, and comes to the next panel with its papers
steps:
- day: 2026-02-06T21:00
- include: child_in_care
- panel_administrator createSitting: { heldOn: 2026-02-19 }
  name: next
- panel_administrator createPerson: { reference: panel_chair, name: Morgan Example, kind: staff, roles: [strategic_manager_resources, deputy_director_children_and_families] }
- panel_chair recordUrgentDecision: &move
    requestType: placement_move
    decidedBy: operations_manager_cla
    outcome: ratified
    rationale: The carer is in hospital.
    timescale: 2026-02-07
  refused: { SOM-URGENT-01: decision_maker_not_authorised }
- panel_chair recordUrgentDecision: { <<: *move, decidedBy: strategic_manager_resources }
  refused: { SOM-URGENT-01: absence_not_recorded }
- panel_chair recordUrgentDecision: { <<: *move, decidedBy: strategic_manager_resources, facts: { deputyDirectorAbsent: true } }
  clears: [SOM-URGENT-01]
  gives: { SOM-RETROSPECTIVE-01: { code: ratify_urgent_decision, dueOn: 2026-02-19, responsibleRole: panel_administrator } }
- panel_administrator listTasks: { kind: record, status: [open, completed, cancelled] }
  has: { items: [] }
- panel_administrator createSitting: { heldOn: 2026-03-05 }
- social_worker createBooking: { requestType: placement_move }
  finds:
    SOM-RETROSPECTIVE-01: { code: retrospective_item_missing, dueOn: 2026-02-19 }
    SOM-RETROSPECTIVE-02: paperwork_incomplete
- panel_administrator moveBooking: { sittingId: $next, reason: It has to be the next panel. }
  clears: [SOM-RETROSPECTIVE-01]
# The limit of two weeks is not held against it.
- social_worker submitPaperwork: { document: child_and_family_assessment }
- social_worker submitPaperwork: { document: care_plan }
- social_worker submitPaperwork: { document: statutory_review_outcomes }
- social_worker submitPaperwork: { document: placement_support_meeting_minutes }
  clears: [SOM-RETROSPECTIVE-02]
  has: { findings: [] }
- day: 2026-02-19
- panel_chair recordDecision: { outcome: ratified, rationale: The move was right., timescale: 2026-03-31 }
- panel_administrator listTasks: { kind: action, status: completed }
  has: { items: [{ followUp: { code: ratify_urgent_decision, completedOn: 2026-02-19 } }] }

# A later move is an ordinary one.
- day: 2026-02-20
- social_worker createBooking: { requestType: placement_move }
  finds: { SOM-PAPERWORK-01: paperwork_late }
  lacks: { findings: [{ code: retrospective_item_missing }] }

# An emergency decision that no one books.
- panel_administrator createPerson: { reference: head_of_service, name: Sam Example, kind: staff, roles: [deputy_director_children_and_families] }
- head_of_service recordUrgentDecision: { requestType: placement_move, outcome: ratified, rationale: The carer is in hospital., timescale: 2026-02-21 }
  has: { decidedBy: deputy_director_children_and_families }
- day: 2026-03-06
- panel_administrator completeTask: { followUpId: $ratify_urgent_decision }
- team_manager listExceptions:
  finds: { SOM-RETROSPECTIVE-01: { code: retrospective_item_missing, dueOn: 2026-03-05 } }
- panel_chair recordDecision: { outcome: ratified, rationale: The move was right., timescale: 2026-03-31 }
- team_manager listExceptions:
  clears: [SOM-RETROSPECTIVE-01]
