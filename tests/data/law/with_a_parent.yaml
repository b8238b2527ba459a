title: A placement with a parent is approved late
steps:
- day: 2026-03-09
- { include: child, with: { born: 2019-04-02, on: 2026-03-02, status: C1, placement: P1 } }
- social_worker listCheckpoints:
  has: { statute: { ENG-PARENT-01: { parentPlacementApprovalStatus: not_known } } }
- social_worker putCaseFact: { fact: parentPlacementConditions, value: [parent_assessed] }
- team_manager listExceptions:
  finds: { ENG-PARENT-01: parent_placement_not_approved, ENG-PARENT-02: parent_placement_conditions_not_met }
# A mistyped year is no approval.
- social_worker putCaseFact: { fact: parentPlacementApprovedOn, value: 2062-03-09 }
  status: 422
- team_manager listExceptions:
  finds: { ENG-PARENT-01: parent_placement_not_approved }
- social_worker putCaseFact: { fact: parentPlacementApprovedOn, value: 2026-03-09 }
- team_manager listExceptions:
  clears: [ENG-PARENT-01]
- social_worker listCheckpoints:
  has: { statute: { ENG-PARENT-01: { parentPlacementApprovalStatus: completed_late } } }
