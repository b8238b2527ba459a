title: The alternative in a parallel plan is a contingency plan
steps:
- day: 2026-02-02
- include: in_care
- social_worker submitForm: { form: plan_event, content: { eventKind: parents_unlikely_to_change, happenedOn: 2026-02-02 } }
- day: 2026-02-09
- social_worker submitForm: { form: parallel_plan, content: { rehabilitationPlan: Home by the summer. } }
- team_manager listExceptions:
  finds: { ERY-CHECKPOINT-04: contingency_plan_missing }
- day: 2026-02-16
- social_worker updateFormSubmission: { content: { alternativePlan: An aunt is being assessed. } }
- team_manager listExceptions:
  clears: [ERY-CHECKPOINT-04]
