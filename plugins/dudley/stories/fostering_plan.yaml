# On 1 April 2026 the child's plan becomes permanent fostering.
steps:
- include: child_in_care
- day: 2026-04-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-01, details: { option: permanent_fostering } }
