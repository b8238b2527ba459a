title: Long-term fostering with relatives needs the panel's approval too
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2015-05-04, service: locality_fieldwork }
- social_worker createCareEvent:
    { kind: episode, startedOn: 2025-06-02, details: { start: S, legalStatus: C2, placement: U3, provider: PR1 } }
  name: home
- social_worker updateCareEvent: { careEventId: $home, endedOn: 2026-03-02 }
- social_worker createCareEvent:
    { kind: episode, startedOn: 2026-03-02, details: { start: T, legalStatus: C2, placement: U1, provider: PR1 } }
- team_manager listExceptions:
  finds: { DER-ROUTE-04: { code: must_be_heard_at_panel, since: 2026-03-02 } }
# A day that staff enter takes the place of the day of the episode.
- social_worker putCaseFact: { fact: longTermFosteringFrom, value: 2026-02-02 }
- team_manager listExceptions:
  finds: { DER-ROUTE-04: { code: must_be_heard_at_panel, since: 2026-02-02 } }
