title: Each plan is linked to an assessment, and the assessment with the latest date counts
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- team_manager listExceptions: {}
  finds: { DUD-ASSESSMENT-02: { code: plan_not_linked_to_assessment, severity: information } }
- social_worker submitForm: { form: permanence_assessment, content: { assessmentOn: 2026-03-09, basisOfPlan: false, elements: [outcomes] } }
- team_manager listExceptions: {}
  finds: { DUD-ASSESSMENT-02: { code: plan_not_linked_to_assessment, severity: warning } }
  says: [mark it as the basis of the plan]
- day: 2026-04-15
- social_worker submitForm: &full
    form: permanence_assessment
    content:
      assessmentOn: 2026-04-15
      basisOfPlan: true
      elements: [outcomes, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings,
        links_and_contact_wider_family]
- team_manager listExceptions: {}
  finds: { DUD-ASSESSMENT-02: plan_not_linked_to_assessment }
  says: [enter the plan again]
- day: 2026-04-17
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-17, details: { option: permanent_fostering } }
- team_manager listExceptions: {}
  clears: [DUD-ASSESSMENT-02]
- day: 2026-04-22
- social_worker submitForm: { form: permanence_assessment, content: { assessmentOn: 2026-03-10, elements: [outcomes] } }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: assessment_incomplete } }] }
# Another option needs its own link, which may be to the same assessment.
- day: 2026-09-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-09-01, details: { option: adoption } }
- team_manager listExceptions: {}
  finds: { DUD-ASSESSMENT-02: { code: plan_not_linked_to_assessment, since: 2026-09-01, severity: information } }
- social_worker submitForm: *full
- team_manager listExceptions: {}
  clears: [DUD-ASSESSMENT-02]
