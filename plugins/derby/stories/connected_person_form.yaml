title: An answer on the form shows that a relative's assessment is finished
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02, service: locality_fieldwork }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: C2, placement: U3 } }
- social_worker submitForm: { form: connected_person_discussions, content: { viabilityAssessmentPermanenceDiscussed: false } }
  finds: { DER-ASSESSMENT-06: { code: connected_permanence_discussion_missing, evidence: { missing: [viability_assessment] } } }
- day: 2026-03-09
- social_worker updateFormSubmission: { content: { viabilityAssessmentPermanenceDiscussed: true } }
  clears: [DER-ASSESSMENT-06]
- day: 2026-04-20
- social_worker updateFormSubmission: { content: { fosteringAssessmentPermanenceDiscussed: false } }
- team_manager getCaseOverview:
  finds: { DER-ASSESSMENT-06: { code: connected_permanence_discussion_missing, evidence: { missing: [fostering_assessment] } } }
