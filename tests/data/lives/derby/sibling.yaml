# A child with foster carers, who has a plan of permanent fostering.
steps:
- social_worker createCase: { reference: $name, givenName: $name, familyName: Example, dateOfBirth: 2016-05-04, service: children_in_care }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-12-01, details: { start: S, legalStatus: C2, placement: U6, provider: PR4 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: permanent_fostering } }
