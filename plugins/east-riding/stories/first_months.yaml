title: Assessment, plan and second review are due in the first four months, and again in a second time in care
steps:
- day: 2026-02-23
- include: in_care
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: single_assessment_overdue } }] }
- day: 2026-02-24
- team_manager listExceptions:
  finds: { ERY-DEADLINE-02: { code: single_assessment_overdue, dueOn: 2026-02-23 } }
- social_worker createCareEvent: { kind: assessment, endedOn: 2026-02-24, details: { assessment: single } }
- team_manager listExceptions:
  clears: [ERY-DEADLINE-02]

- day: 2026-05-06
- team_manager listExceptions:
  finds: { ERY-DEADLINE-01: { code: second_review_overdue, dueOn: 2026-05-05 } }
- social_worker createCareEvent: { kind: review, startedOn: 2026-05-06 }
- team_manager listExceptions:
  clears: [ERY-DEADLINE-01]
  finds: { ERY-CHECKPOINT-01: plan_missing_at_second_review }
- day: 2026-05-08
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-05-08, details: { option: return_home } }
  name: plan
- team_manager listExceptions:
  clears: [ERY-CHECKPOINT-01]
  finds: { ERY-PAPERWORK-02: amended_care_plan_missing, ERY-CHECKPOINT-02: plan_not_endorsed_at_second_review }
- social_worker submitForm: { form: care_plan, content: { howAchieved: Home in steps., contingencyPlan: An aunt. } }
- day: 2026-06-01
- include: endorsed
  with: { on: 2026-06-01, option: return_home }
- team_manager listExceptions:
  clears: [ERY-PAPERWORK-02, ERY-CHECKPOINT-02]
# A late step leaves the list, and stays among the missed checkpoints.
- team_manager listCheckpoints:
  finds: { ERY-CHECKPOINT-02: plan_not_endorsed_at_second_review }

- day: 2026-07-01
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-07-01, details: { end: E4A } }
- social_worker updateCareEvent: { careEventId: $plan, endedOn: 2026-07-01 }
- team_manager listExceptions:
  has: { items: [] }
- day: 2026-09-07
- social_worker createCareEvent: { kind: episode, startedOn: 2026-09-07, details: { start: S, legalStatus: C1, placement: U6 } }
- social_worker submitForm: { form: plan_event, content: { eventKind: parents_unlikely_to_change, happenedOn: 2026-09-07 } }
- day: 2026-10-27
- team_manager listExceptions:
  finds: { ERY-DEADLINE-02: { code: single_assessment_overdue, dueOn: 2026-10-26 }, ERY-CHECKPOINT-04: contingency_plan_missing }
- social_worker createCareEvent: { kind: assessment, endedOn: 2026-10-27, details: { assessment: single } }
- social_worker submitForm: { form: care_plan, content: { contingencyPlan: Long-term fostering. } }
- team_manager listExceptions:
  clears: [ERY-DEADLINE-02, ERY-CHECKPOINT-04]
