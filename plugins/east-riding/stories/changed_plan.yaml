title: An empty Care Plan is asked for again, and a plan with another option needs its own details
steps:
- day: 2026-03-02
- include: in_care
- social_worker submitForm: { form: plan_event, content: { eventKind: parents_unlikely_to_change, happenedOn: 2026-03-02 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: return_home, contingency: [residential] } }
- social_worker submitForm: { form: care_plan, content: {} }
- team_manager listExceptions:
  finds: { ERY-RECORD-01: plan_incomplete, ERY-CHECKPOINT-06: detailed_plan_incomplete }
  has: { items: [{ finding: { code: plan_incomplete }, step: { kind: submit_form, forms: [{ code: care_plan, title: Care Plan }] } }] }
- social_worker submitForm:
    form: care_plan
    content:
      howAchieved: Home in steps.
      legalOrders: [no_order]
      timescale: By the summer.
      responsiblePeopleAndRoles: [{ role: social_worker }]
      parallelOptions: None is needed yet.
- social_worker submitForm: { form: parallel_plan, content: { rehabilitationPlan: Home by July. } }
- team_manager listExceptions:
  clears: [ERY-RECORD-01, ERY-CHECKPOINT-06]

# The contingency becomes the plan.
- day: 2026-07-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-07-01, details: { option: residential, orders: [care_order] } }
- team_manager listExceptions:
  finds:
    ERY-RECORD-01: { code: plan_incomplete, severity: information, evidence: { missing: [how_achieved, timescale] } }
    ERY-CHECKPOINT-05: twin_track_incomplete
  lacks: { items: [{ finding: { code: contingency_plan_missing } }] }
- social_worker submitForm: { form: care_plan, content: { howAchieved: A small home nearby., timescale: By the winter. } }
- social_worker submitForm: { form: parallel_plan, content: { endedOn: 2026-07-01 } }
- team_manager listExceptions:
  clears: [ERY-RECORD-01, ERY-CHECKPOINT-05]
