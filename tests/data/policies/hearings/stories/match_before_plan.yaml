title: A match with the present carers counts for a plan that is recorded later
steps:
- { include: child, with: { placement: U6, option: return_home } }
- day: 2025-06-10
- { include: heard, with: { day: 2025-06-10, request: permanent_fostering_match, about: null, outcome: approved } }
- day: 2026-05-05
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-08-19, details: { option: permanent_fostering } }
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-MATCH] } }] }
