title: The months under section 20 count from its first day
steps:
- day: 2025-06-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2011-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-06-02, details: { start: S, legalStatus: J1, placement: U6 } }
  name: first
- social_worker putCaseFact: { fact: parentsAgree, value: true }
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-AGREE] } }] }
- social_worker listTasks: { kind: action }
  gives: { ANY-LETTER: { dueOn: 2025-06-09 } }
- day: 2026-03-16
- social_worker updateCareEvent: { careEventId: $first, endedOn: 2026-01-05, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: L, legalStatus: V2, placement: U6 } }
  name: second
- team_manager listExceptions:
  finds: { ANY-AGREE: late }
  lacks: { items: [{ finding: { clauses: [ANY-DRIFT] } }] }
- social_worker listTasks: { kind: action }
  gives: { ANY-LETTER: { dueOn: 2026-01-12 } }
- day: 2026-10-06
- team_manager listExceptions:
  finds: { ANY-DRIFT: { code: late, dueOn: 2026-10-05 } }
