title: The supervising social worker's report is checked row by row
steps:
- day: 2026-03-02
- { include: fostered_child, with: { reference: CH-1 } }
- social_worker submitForm:
    form: agency_ssw_report
    content: { fosteringAgency: Example Fostering, childrenInPlacement: 2, childrenLookedAfter: 3, mandatoryTrainingUpToDate: false }
  finds: { DER-FORM-29: form_incomplete, DER-FORM-30: form_incomplete, DER-FORM-31: form_inconsistent }
- social_worker updateFormSubmission:
    content:
      childName: Wren Example
      childDateOfBirth: 2009-05-04
      supervisingSocialWorkerName: Toni Brook
      fosteringAgency: Example Fostering
      childSocialWorkerName: Alex Moss
      fosterCarerNames: [Robin Heath]
      childrenInPlacement: 2
      childrenLookedAfter: 2
      lastFosteringPanelOn: 2025-10-01
      fosteringPanelRecommendations: None
      statutoryChecksUpToDate: true
      mandatoryTrainingUpToDate: false
      outstandingItems: First aid
      remedialAction: A course is booked.
      completionOn: 2026-04-14
      specialistTraining: None
      trainingSupportNeeds: None
      abilityPlacement: Settled
      abilityHealth: Good
      abilityEducation: Good
      abilityEmotionalBehaviouralTherapeutic: Good
      abilityContact: Monthly
      carersUnderstandingOfPermanence: Clear
      carersViewsOnPermanence: In favour
      supervisingSocialWorkerViews: In favour
      signed: true
      signatoryName: Toni Brook
      signatoryRole: Supervising social worker
      signedOn: 2026-03-02
  clears: [DER-FORM-29, DER-FORM-30, DER-FORM-31]
- team_manager getCaseOverview:
  lacks: { plan: { findings: [{ code: form_incomplete }] } }
- day: 2026-03-03
- social_worker updateFormSubmission: { content: { signed: false } }
  finds: { DER-FORM-29: { code: form_incomplete, evidence: { missing: [signed] } } }
- team_manager getCaseOverview:
  has: { plan: { findings: [{ code: form_incomplete, evidence: { missing: [signed] } }] } }
# One text may give all the details of the training.
- { include: fostered_child, with: { reference: CH-2 } }
- social_worker submitForm: { form: agency_ssw_report, content: { mandatoryTrainingUpToDate: false } }
  finds: { DER-FORM-30: form_incomplete }
- social_worker updateFormSubmission:
    content: { mandatoryTrainingUpToDate: false, mandatoryTrainingOutstanding: First aid is booked for 14 April. }
  clears: [DER-FORM-30]
