title: The plan rests on a full assessment, and its money goes to the Access to Resources Panel
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- social_worker putCaseFact: { fact: financialPackage, value: true }
- team_manager listExceptions: {}
  finds: { DUD-ASSESSMENT-02: plan_not_linked_to_assessment, DUD-ROUTE-01: financial_package_not_considered_by_arp }
- social_worker submitForm:
    form: permanence_assessment
    content: { assessmentOn: 2026-03-27, basisOfPlan: true, elements: [outcomes, links_and_contact_parents] }
  finds: { DUD-ASSESSMENT-01: assessment_incomplete }
- social_worker putCaseFact: { fact: arpConsideredOn, value: 2026-04-01 }
- team_manager listExceptions: {}
  finds: { DUD-ASSESSMENT-01: assessment_incomplete }
  clears: [DUD-ASSESSMENT-02, DUD-ROUTE-01]
- social_worker updateFormSubmission:
    content:
      assessmentOn: 2026-03-27
      basisOfPlan: true
      elements: [outcomes, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings,
        links_and_contact_wider_family]
- team_manager listExceptions: {}
  clears: [DUD-ASSESSMENT-01]

# The package of another plan needs its own approval.
- day: 2026-09-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-09-01, details: { option: special_guardianship } }
- social_worker putCaseFact: { fact: financialPackage, value: true }
- team_manager listExceptions: {}
  finds: { DUD-ROUTE-01: financial_package_not_considered_by_arp }
