title: Only its post completes an action that the rulebook calls a signature
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2016-05-04 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C2, placement: U6 } }
- head_of_service listTasks: { mine: true }
  gives: { ANY-FUNDING-01: { code: agree_funding }, ANY-CARERS-01: { code: find_carers } }
- team_manager completeTask: { followUpId: $find_carers }
- team_manager completeTask: { followUpId: $agree_funding }
  status: 422
  has: { errors: [{ code: post_not_held }] }
- head_of_service completeTask: { followUpId: $agree_funding }
