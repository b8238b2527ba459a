title: The first sections of the report are due by the new day of a meeting that is put off
steps:
- include: at_the_early_panel
- panel_chair recordDecision:
    outcome: agreed
    rationale: The birth family stays much involved.
    facts: { planDetermined: permanent_fostering, firstPlanningMeetingOn: 2026-03-30 }
- day: 2026-03-23
- social_worker submitForm: { form: early_permanence_record, content: { firstPlanningMeetingOn: 2026-04-06 } }
- day: 2026-03-31
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: initial_sections_overdue } }] }
- social_worker listTasks: { code: complete_initial_sections }
  has: { items: [{ followUp: { status: open, dueOn: 2026-04-05 } }] }
- day: 2026-04-06
- team_manager listExceptions: {}
  finds: { DUD-ACTION-01: { code: initial_sections_overdue, dueOn: 2026-04-05 } }
# The day on which it is held replaces the planned one.
- day: 2026-04-13
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-04-13 }
- social_worker listTasks: { code: complete_initial_sections }
  has: { items: [{ followUp: { dueOn: 2026-04-12 } }] }
