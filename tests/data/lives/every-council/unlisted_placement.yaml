title: A manager is asked about a child under 16 in a placement that the law does not list
steps:
- day: 2026-03-09
- social_worker createCase: { reference: CH-1, dateOfBirth: 2014-01-02 }
  name: child
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-06, details: { start: S, legalStatus: C2, placement: Z12 } }
- team_manager listOverdueChildren: { list: questions }
  says: [ENG-ACCOMMODATION-02]
- team_manager putCaseFact: { fact: placementConfirmedLawfulOn, value: 2026-03-09 }
- team_manager listExceptions:
  omits: [ENG-ACCOMMODATION-02]
- day: 2026-03-11
- social_worker updateCareEvent: { endedOn: 2026-03-11, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-11, details: { start: P, legalStatus: C2, placement: P3 } }
- team_manager listExceptions:
  says: [ENG-ACCOMMODATION-02]
