title: A child gets a permanence plan
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02 }
- social_worker putCaseFact: { fact: decisionCannotLiveWithFamilyOn, value: 2026-02-02 }
- team_manager listCheckpoints:
  finds: { ANYTOWN-CHECKPOINT-01: permanence_plan_missing }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: adoption } }
- team_manager listCheckpoints:
  clears: [ANYTOWN-CHECKPOINT-01]
