title: A review that finds that the plan has failed, and sets a new one, needs no second review
steps:
- day: 2026-04-20
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: return_home } }
- social_worker submitForm: { form: plan_event, content: { eventKind: plan_not_achievable, happenedOn: 2026-04-20, officerToldOn: 2026-04-20 } }
- team_manager listExceptions:
  finds: { ERY-MEETING-02: early_review_required }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-20, details: { option: supported_independent_living } }
- include: endorsed
  with: { on: 2026-04-20, option: supported_independent_living }
- team_manager listExceptions:
  clears: [ERY-MEETING-02]
