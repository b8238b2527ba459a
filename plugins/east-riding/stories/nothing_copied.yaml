title: A child is not overdue because no one copied the case system, but is for a form that says no
steps:
- day: 2026-04-20
- include: in_care
- social_worker createCareEvent: { kind: assessment, endedOn: 2026-02-02, details: { assessment: single } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-20, details: { option: permanent_fostering } }
- social_worker createCareEvent: { kind: review, startedOn: 2026-04-20 }
- day: 2026-04-27
- team_manager listOverdueChildren: { list: overdue }
  has: { items: [] }
- team_manager listOverdueChildren: { list: missing_data }
  has: { items: [] }
- social_worker listTasks: { mine: true }
  has: { items: [] }
- team_manager listExceptions:
  finds:
    ERY-MEETING-01: { code: consultation_incomplete, severity: information }
    ERY-ACTION-02: { code: child_views_missing, severity: information }
    ERY-PAPERWORK-02: { code: amended_care_plan_missing, severity: information }
    ERY-CHECKPOINT-02: { code: plan_not_endorsed_at_second_review, severity: information }
    ERY-ORDER-01: { code: cao_sgo_consideration_missing, severity: information }

- social_worker submitForm: { form: plan_consultation, content: { consultee: current_carer, notConsulted: true } }
- team_manager listOverdueChildren: { list: overdue }
  has: { items: [{ reason: { code: consultation_incomplete, certainty: certain } }] }
  says: ["Missing: current carer."]
- social_worker submitForm: { form: plan_consultation, content: { consultee: current_carer, talkedOn: 2026-04-27 } }
- social_worker completeTask: { followUpId: $proposed_plan, sentTo: [current_carer] }
- team_manager listOverdueChildren: { list: overdue }
  has: { items: [] }

# The father is named, although he is not among the connected persons.
- social_worker submitForm: { form: plan_consultation, content: { consultee: mother, whyNoViews: She cannot be found. } }
- team_manager listExceptions:
  finds: { ERY-ACTION-01: { code: parent_view_missing, severity: information, evidence: { missing: [father] } } }

- social_worker submitForm: { form: review_record, content: { heldOn: 2026-04-20, discussedPlan: false } }
- team_manager listOverdueChildren: { list: overdue }
  has: { items: [{ reason: { code: plan_not_endorsed_at_second_review, certainty: certain } }] }
- social_worker putCaseFact: { fact: carePlanIncludesPermanencePlan, value: false }
- team_manager listExceptions:
  finds: { ERY-PAPERWORK-02: { code: amended_care_plan_missing, severity: warning } }
