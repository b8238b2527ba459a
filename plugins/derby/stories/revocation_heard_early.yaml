title: Carers who come to panel while the court considers the revocation need not come again
steps:
- day: 2026-01-05
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02, service: children_in_care }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-03-03, details: { start: S, legalStatus: E1, placement: U6 } }
  name: order
- social_worker submitForm: { form: revocation_work, content: { revocationApplicationOn: 2025-12-01 } }
- social_worker submitForm: { form: long_term_needs_assessment, content: { currentCarerOffersPermanence: true } }
- panel_administrator createSitting: { heldOn: 2026-01-28 }
- include: booked_match
- day: 2026-01-28
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
- day: 2026-02-10
- social_worker updateCareEvent: { careEventId: $order, endedOn: 2026-02-10 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-02-10, details: { start: L, legalStatus: C2, placement: U6 } }
# The child had a social worker in Children in Care, and now moves to another service.
- day: 2026-09-01
- team_manager updateCase: { service: idcs }
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: revocation_panel_overdue } }] }
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: children_in_care_social_worker_not_allocated } }] }
