title: If the second review endorses another plan, the plan on record has to follow
steps:
- day: 2026-04-20
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-13, details: { option: return_home } }
- social_worker submitForm: { form: review_record, content: { endorsedOption: residential } }
  status: 422
- include: endorsed
  with: { on: 2026-04-20, option: residential }
- team_manager listExceptions:
  finds: { ERY-CHECKPOINT-02: { code: plan_not_endorsed_at_second_review, responsibleRole: social_worker } }
- day: 2026-04-22
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-22, details: { option: residential } }
- team_manager listExceptions:
  clears: [ERY-CHECKPOINT-02]
  lacks: { items: [{ finding: { code: plan_change_not_endorsed } }] }
