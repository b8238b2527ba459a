title: Assessments cover what the policy asks, and a transfer starts one
steps:
- day: 2026-03-02
- { include: fostered_child, with: { reference: CH-1 } }
- social_worker submitForm: { form: assessment_checks, content: { outcomesFocused: true, linkedToPreviousAssessments: true } }
  finds: { DER-ASSESSMENT-01: { code: assessment_incomplete, evidence: { missing: [long_term_support_considered, links_and_family_time_considered] } } }
- social_worker updateFormSubmission:
    content: { outcomesFocused: true, linkedToPreviousAssessments: true, longTermSupportConsidered: true, linksAndFamilyTimeConsidered: true }
  clears: [DER-ASSESSMENT-01]
- social_worker submitForm: { form: carer_exploration, content: { approachOn: 2026-02-10, approachedBy: social_worker } }
  finds: { DER-ASSESSMENT-03: carer_approached_directly }
- team_manager listExceptions:
  finds: { DER-ASSESSMENT-03: carer_approached_directly }
- social_worker updateFormSubmission:
    content: { supervisingSocialWorkerDiscussionOn: 2026-02-24, approachOn: 2026-02-24, approachedBy: supervising_social_worker }
  clears: [DER-ASSESSMENT-03]
- team_manager listExceptions:
  clears: [DER-ASSESSMENT-03]
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: permanent_fostering } }
- team_manager updateCase: { service: children_in_care }
- team_manager listTasks: { code: allocate_single_assessment }
  gives: { DER-ASSESSMENT-05: { status: open, responsibleRole: children_in_care } }
- day: 2026-03-20
- social_worker createCareEvent: { kind: assessment, startedOn: 2026-03-09, endedOn: 2026-03-20, details: { assessment: single } }
- team_manager listTasks: { code: allocate_single_assessment, status: completed }
  has: { items: [{ followUp: { completedOn: 2026-03-09 } }] }
# The transfer of a child with no such plan starts nothing.
- { include: fostered_child, with: { reference: CH-2 } }
- team_manager updateCase: { service: children_in_care }
- team_manager listTasks: { code: allocate_single_assessment }
  lacks: { items: [{ followUp: { status: open } }] }
