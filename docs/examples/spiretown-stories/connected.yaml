title: Temporary approval lasts 16 weeks, and can be extended once
steps:
- day: 2026-01-05
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: V2, placement: U3 } }
# Example 20
- social_worker putCaseFact: { fact: temporaryApprovalOn, value: 2026-01-05 }
- team_manager listCheckpoints:
  has: { statute: { ENG-CONNECTED-01: { temporaryApprovalEndsOn: 2026-04-27 } } }
# Example 21
- day: 2026-04-20
- social_worker putCaseFact: { fact: temporaryApprovalExtensions, value: [2026-06-22] }
- social_worker putCaseFact:
    fact: temporaryApprovalExtensionConditions
    value: [placement_reconsidered, fostering_panel_consulted, reviewing_officer_notified, nominated_officer_approved]
- team_manager listCheckpoints:
  has: { statute: { ENG-CONNECTED-01: { temporaryApprovalEndsOn: 2026-06-22 } } }
- team_manager listExceptions: { clause: [ENG-CONNECTED-01, ENG-CONNECTED-02, ENG-CONNECTED-03] }
  has: { items: [] }
- day: 2026-06-15
- social_worker putCaseFact: { fact: temporaryApprovalExtensions, value: [2026-06-22, 2026-07-20] }
- team_manager listExceptions:
  finds: { ENG-CONNECTED-02: temporary_approval_extended_too_far }
