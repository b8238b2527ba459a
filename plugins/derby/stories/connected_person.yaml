title: A child with a relative gets an order within twelve months, with support
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02, service: locality_fieldwork }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-03-02, details: { start: S, legalStatus: C2, placement: U3 } }
  name: home
- social_worker createCareEvent: { kind: assessment, endedOn: 2025-03-01, details: { assessment: viability } }
- social_worker createCareEvent: { kind: assessment, endedOn: 2025-06-20, details: { assessment: fostering } }
- social_worker submitForm:
    form: connected_person_discussions
    content: { viabilityAssessmentPermanenceDiscussed: true, fosteringAssessmentPermanenceDiscussed: false }
  finds: { DER-ASSESSMENT-06: { code: connected_permanence_discussion_missing, evidence: { missing: [fostering_assessment] } } }
- social_worker updateFormSubmission: { content: { viabilityAssessmentPermanenceDiscussed: true, fosteringAssessmentPermanenceDiscussed: true } }
  clears: [DER-ASSESSMENT-06]
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: connected_order_overdue } }] }
- day: 2026-03-03
- team_manager listExceptions:
  finds: { DER-DEADLINE-01: { code: connected_order_overdue, dueOn: 2026-03-02 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-03, details: { option: special_guardianship } }
- social_worker putCaseFact: { fact: postOrderSupportAccess, value: false }
- social_worker getCaseOverview:
  finds: { DER-ORDER-02: [sgo_support_plan_missing, sgo_post_order_support_missing] }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- include: booked_guardianship
- social_worker putCaseFact: { fact: postOrderSupportAccess, value: true }
- social_worker getCaseOverview:
  clears: [DER-ORDER-02]
- day: 2026-04-20
- social_worker updateCareEvent: { careEventId: $home, endedOn: 2026-04-20, details: { end: E45 } }
- team_manager listExceptions:
  clears: [DER-DEADLINE-01]
