title: What was done for the last carers ends with a breakdown
steps:
- day: 2025-01-06
- social_worker createCase: { reference: CH-1, dateOfBirth: 2011-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-06, details: { start: S, legalStatus: C2, placement: U6 } }
  name: first
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-01-06, details: { option: permanent_fostering } }
- day: 2025-06-03
- include: agreed
  with: { day: 2025-06-03, request: permanent_fostering_match }
- social_worker createCareEvent: { kind: review, startedOn: 2025-06-03 }
- day: 2025-10-02
- social_worker putCaseFact: { fact: confirmedForGoodOn, value: 2025-10-02 }
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-MATCH] } }, { finding: { clauses: [OLD-MATCH] } }, { finding: { clauses: [ANY-CARERS] } }, { finding: { clauses: [ANY-CONFIRMED] } }, { finding: { clauses: [ANY-REVIEW] } }] }
- day: 2026-05-05
- social_worker updateCareEvent: { careEventId: $first, endedOn: 2025-10-06, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-10-06, details: { start: P, legalStatus: C2, placement: U6 } }
  name: second
- team_manager listExceptions:
  finds: { ANY-MATCH: late, OLD-MATCH: late, ANY-CARERS: { code: late, dueOn: 2026-04-06 }, ANY-CONFIRMED: late, ANY-REVIEW: late }
  lacks: { items: [{ finding: { clauses: [ANY-PLAN] } }] }
