title: A plan may have any option, goes into detail, and is endorsed by the Team Manager
steps:
- day: 2026-03-02
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: supported_independent_living } }
  omits: [ERY-OPTION-07]
- team_manager listOverdueChildren: { list: overdue }
  omits: [ERY-OPTION-07]
- social_worker updateCareEvent: { details: { option: permanent_fostering, orders: [care_order], timescale: By the autumn } }

- team_manager listCheckpoints:
  finds: { ERY-CHECKPOINT-07: plan_not_endorsed_by_team_manager }
- team_manager listTasks: { mine: true }
  gives: { ERY-CHECKPOINT-07: { code: endorse_permanence_plan, responsibleRole: team_manager } }
- team_manager completeTask: { followUpId: $endorse_permanence_plan }
- team_manager listCheckpoints:
  clears: [ERY-CHECKPOINT-07]

# The orders and the timescale are in the plan already.
- social_worker submitForm: { form: care_plan, content: { howAchieved: Wren stays with the present carers. } }
  finds:
    ERY-RECORD-01: { code: plan_incomplete, evidence: { missing: [responsible_people_and_roles] } }
    ERY-CHECKPOINT-06: { code: detailed_plan_incomplete, evidence: { missing: [contingency_plan, parallel_options, contact_arrangements] } }
- team_manager listExceptions:
  finds: { ERY-RECORD-01: plan_incomplete, ERY-CHECKPOINT-06: detailed_plan_incomplete, ERY-ORDER-01: cao_sgo_consideration_missing }
- social_worker updateFormSubmission:
    content:
      responsiblePeopleAndRoles: [{ role: social_worker, responsibility: Prepares the match. }]
      contingencyPlan: Another long-term home.
      parallelOptions: Going home is still being tried.
      contactArrangements: Monthly with the mother.
- social_worker submitForm: { form: carers_order_consideration, content: { supportsApplication: false, why: The carers do not want it. } }
- team_manager listExceptions:
  clears: [ERY-RECORD-01, ERY-CHECKPOINT-06, ERY-ORDER-01]

- social_worker submitForm: { form: parallel_plan, content: { rehabilitationPlan: Home by July., alternativePlan: The carers are assessed. } }
- team_manager listExceptions:
  finds: { ERY-CHECKPOINT-05: { code: twin_track_incomplete, evidence: { missing: [parents_informed_of_parallel_plans_on] } } }
- social_worker updateFormSubmission: { content: { parentsToldOn: 2026-03-02 } }
- team_manager listExceptions:
  clears: [ERY-CHECKPOINT-05]

# A new plan needs a new endorsement.
- day: 2026-04-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-01, details: { option: residential } }
  finds: { ERY-CHECKPOINT-07: plan_not_endorsed_by_team_manager }
- team_manager completeTask: { followUpId: $endorse_permanence_plan }
- team_manager listCheckpoints:
  lacks: { findings: [{ code: plan_not_endorsed_by_team_manager }] }
