title: A temporary approval is extended once, and ends
steps:
- day: 2026-01-05
- { include: child, with: { born: 2019-04-02, on: 2026-01-05, status: C2, placement: U3 } }
- social_worker listCheckpoints:
  has: { statute: { ENG-CONNECTED-01: { temporaryApprovalEndsOn: 2026-04-27, temporaryApprovalStatus: not_known } } }
- social_worker putCaseFact: { fact: temporaryApprovalOn, value: 2026-01-05 }
- social_worker listCheckpoints:
  has: { statute: { ENG-CONNECTED-01: { temporaryApprovalEndsOn: 2026-04-27, temporaryApprovalStatus: open } } }
- day: 2026-04-28
- team_manager listExceptions:
  finds: { ENG-CONNECTED-01: { code: temporary_approval_expired, dueOn: 2026-04-27 } }
- social_worker putCaseFact: { fact: temporaryApprovalExtensions, value: [2026-06-22] }
- social_worker putCaseFact: { fact: temporaryApprovalExtensionConditions, value: [placement_reconsidered] }
- team_manager listExceptions:
  clears: [ENG-CONNECTED-01]
  finds: { ENG-CONNECTED-03: temporary_approval_conditions_not_met }
  lacks: { items: [{ finding: { code: temporary_approval_extended_too_far } }] }
- day: 2026-06-15
- social_worker putCaseFact: { fact: temporaryApprovalExtensions, value: [2026-06-22, 2026-07-20] }
- social_worker listCheckpoints:
  has: { statute: { ENG-CONNECTED-01: { temporaryApprovalEndsOn: 2026-06-22 } } }
- team_manager listExceptions:
  finds: { ENG-CONNECTED-02: temporary_approval_extended_too_far }
- social_worker putCaseFact: { fact: fullApprovalOn, value: 2026-06-15 }
- team_manager listExceptions:
  clears: [ENG-CONNECTED-02, ENG-CONNECTED-03]
