title: Six months without a match, or without an application, bring an adoption plan back
steps:
- day: 2026-01-07
- social_worker createCase: { reference: CH-1, dateOfBirth: 2023-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-07-07, details: { start: S, legalStatus: E1, placement: U6 } }
  name: episode
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: no_match_within_six_months } }] }
- day: 2026-01-08
- social_worker putCaseFact: { fact: matchedOn, value: null }
- team_manager listExceptions:
  finds: { SOM-EXCEPTION-01: { code: no_match_within_six_months, dueOn: 2026-01-07 } }
  says: [Bring the adoption plan to the next panel]
- include: heard
  with: { type: adoption_review, on: 2026-01-08 }
- team_manager listExceptions:
  finds: { SOM-EXCEPTION-01: no_match_within_six_months }
  says: [Take the further steps that the panel set]
- day: 2026-02-02
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-02-02, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-02-02, details: { start: P, legalStatus: E1, placement: A6 } }
- team_manager listExceptions:
  clears: [SOM-EXCEPTION-01]
- day: 2026-08-03
- social_worker putCaseFact: { fact: adoptionApplicationLodgedOn, value: null }
- team_manager listExceptions:
  finds: { SOM-EXCEPTION-02: { code: no_adoption_application_within_six_months, dueOn: 2026-08-02 } }
  says: [Bring the case to the next panel]
- social_worker putCaseFact: { fact: adoptionApplicationLodgedOn, value: 2026-08-03 }
- team_manager listExceptions:
  clears: [SOM-EXCEPTION-02]
