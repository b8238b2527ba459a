title: After a revocation, new carers have twelve months from the move, whatever the earlier carers answered
steps:
- day: 2026-01-12
- { include: revoked_order, with: { reference: CH-1 } }
- social_worker submitForm: { form: long_term_needs_assessment, content: { completedOn: 2026-01-12, currentCarerOffersPermanence: false } }
- day: 2026-03-02
- social_worker updateCareEvent: { careEventId: $home, endedOn: 2026-03-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: P, legalStatus: C2, placement: U6 } }
- day: 2026-07-10
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: revocation_panel_overdue } }] }
- social_worker submitForm: { form: long_term_needs_assessment, content: { completedOn: 2026-07-10, currentCarerOffersPermanence: true } }
- day: 2027-03-03
- team_manager listExceptions:
  finds: { DER-DEADLINE-06: { code: alternative_placement_panel_overdue, dueOn: 2027-03-02 } }
  lacks: { items: [{ finding: { code: revocation_panel_overdue } }] }
- head_of_service recordUrgentDecision:
    { requestType: special_guardianship_support, outcome: approved, reason: The court sits on Friday., rationale: The plan is sound. }
- team_manager listExceptions:
  clears: [DER-DEADLINE-06]
