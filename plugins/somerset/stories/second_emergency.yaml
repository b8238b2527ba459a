title: A second emergency decision does not hide the first
steps:
- day: 2026-03-02
- include: child_in_care
- panel_administrator createSitting: { from: 2026-03-01, to: 2026-03-06, anchorOn: 2026-03-05 }
- panel_administrator recordUrgentDecision: &move
    requestType: placement_move
    decidedBy: deputy_director_children_and_families
    onBehalfOf: Morgan Example
    outcome: ratified
    rationale: The carer is in hospital.
    timescale: Within a week
- day: 2026-03-10
- panel_administrator recordUrgentDecision: { <<: *move, requestType: connected_person_temporary_approval }
- team_manager listExceptions:
  finds: &first { SOM-RETROSPECTIVE-01: { code: retrospective_item_missing, dueOn: 2026-03-05 } }
- day: 2026-03-19
- { include: heard, with: { on: 2026-03-19, type: connected_person_temporary_approval } }
- team_manager listExceptions:
  finds: *first
- day: 2026-04-02
- { include: heard, with: { on: 2026-04-02, type: placement_move } }
- team_manager listExceptions:
  clears: [SOM-RETROSPECTIVE-01]
