title: After the panel's review, a child whose plan is no longer adoption needs no match with adopters
steps:
- day: 2026-01-08
- social_worker createCase: { reference: CH-1, dateOfBirth: 2020-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-07-07, details: { start: S, legalStatus: E1, placement: U6 } }
  name: episode
- social_worker createCareEvent: { kind: placed_for_adoption, startedOn: 2025-07-07, endedOn: 2025-11-03, details: { reversalReason: RD3 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-11-03, details: { option: permanent_fostering } }
- include: heard
  with: { type: adoption_review, on: 2026-01-08 }
- team_manager listExceptions:
  finds: { SOM-EXCEPTION-01: no_match_within_six_months }
  has: { items: [{ finding: { code: no_match_within_six_months }, step: { kind: record_event, eventKinds: [episode] } }] }
  omits: [note the day of the match]
- day: 2026-02-02
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-02-02, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-02-02, details: { start: L, legalStatus: C2, placement: U6 } }
- team_manager listExceptions:
  clears: [SOM-EXCEPTION-01]
