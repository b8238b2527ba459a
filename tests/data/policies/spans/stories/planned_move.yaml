title: What is done before a planned move counts for the new carers
steps:
- day: 2025-01-06
- social_worker createCase: { reference: CH-1, dateOfBirth: 2011-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-06, details: { start: S, legalStatus: C2, placement: U6 } }
  name: first
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-01-06, details: { option: permanent_fostering } }
- day: 2025-08-19
- include: agreed
  with: { day: 2025-08-19, request: permanent_fostering_match }
- day: 2025-10-03
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2025-10-03 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-10-03 }
- social_worker putCaseFact: { fact: confirmedForGoodOn, value: 2025-10-03 }
- day: 2026-05-05
- social_worker updateCareEvent: { careEventId: $first, endedOn: 2025-10-06, details: { end: X1, placementChange: CARPL } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-10-06, details: { start: P, legalStatus: C2, placement: U4 } }
  name: second
- team_manager listExceptions:
  finds: { ANY-AFTER: late, ANY-REVIEW: late, ANY-ROUNDS: { code: late, dueOn: 2025-11-14 } }
  lacks: { items: [{ finding: { clauses: [ANY-MATCH] } }, { finding: { clauses: [OLD-MATCH] } }, { finding: { clauses: [ANY-CARERS] } }, { finding: { clauses: [ANY-CONFIRMED] } }, { finding: { clauses: [ANY-MEETING] } }, { finding: { clauses: [ANY-HAS-MET] } }] }
