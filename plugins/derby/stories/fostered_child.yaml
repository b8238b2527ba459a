# Opening steps: a child who has been with Derby's own foster carers since June 2025.
steps:
- social_worker createCase: { reference: $reference, dateOfBirth: 2009-05-04, service: locality_fieldwork }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-06-02, details: { start: S, legalStatus: C2, placement: U6, provider: PR1 } }
  name: home
