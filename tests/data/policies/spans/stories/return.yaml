title: An agreement before the admission counts, but not for a new plan or a return
steps:
- day: 2025-01-06
- social_worker createCase: { reference: CH-1, dateOfBirth: 2011-06-01 }
- day: 2025-01-07
- include: agreed
  with: { day: 2025-01-07, request: permanence_plan_tracking }
- day: 2025-03-03
- social_worker createCareEvent: { kind: episode, startedOn: 2025-01-14, details: { start: S, legalStatus: V2, placement: U6 } }
  name: first
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-01-14, details: { option: permanent_fostering } }
- team_manager listExceptions:
  finds: { ANY-HAS-MET: late }
  lacks: { items: [{ finding: { clauses: [ANY-ADMISSION] } }, { finding: { clauses: [OLD-ADMISSION] } }, { finding: { clauses: [ANY-ONCE] } }, { finding: { clauses: [ANY-PLAN] } }] }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-02-03, details: { option: return_home } }
- team_manager listExceptions:
  finds: { ANY-PLAN: { code: late, dueOn: 2025-02-17 } }
- social_worker updateCareEvent: { careEventId: $first, endedOn: 2025-03-03, details: { end: E4A } }
- day: 2025-06-02
- social_worker createCareEvent: { kind: episode, startedOn: 2025-05-06, details: { start: S, legalStatus: V2, placement: U6 } }
  name: second
- team_manager listExceptions:
  finds: { ANY-ADMISSION: late, OLD-ADMISSION: late }
  lacks: { items: [{ finding: { clauses: [ANY-ONCE] } }, { finding: { clauses: [ANY-PLAN] } }] }
