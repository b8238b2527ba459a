title: The panel chooses fostering, and the meeting that it sets does not take place
steps:
- include: at_the_early_panel
- panel_chair recordDecision:
    outcome: agreed
    rationale: The birth family stays much involved.
    facts:
      optionsDiscussed: [adoption, permanent_fostering]
      planDetermined: permanent_fostering
      nextSteps: Ask the carers whether the child can stay.
      firstPlanningMeetingOn: 2026-03-30
  gives:
    DUD-ACTION-01:
    - { code: allocate_family_finder, responsibleRole: team_manager }
    - { code: agree_planning_meeting }
    - { code: complete_initial_sections, dueOn: 2026-03-29, responsibleRole: social_worker }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: first_planning_meeting_date_missing } }, { finding: { code: panel_record_incomplete } }] }
- team_manager listTasks: { mine: true }
  has: { items: [{ followUp: { code: allocate_family_finder } }] }
  lacks: { items: [{ followUp: { code: agree_planning_meeting } }] }
- day: 2026-03-30
- team_manager listExceptions: {}
  finds: { DUD-ACTION-01: { code: initial_sections_overdue, dueOn: 2026-03-29 } }
- social_worker completeTask: { followUpId: $complete_initial_sections }
- team_manager listExceptions: {}
  clears: [DUD-ACTION-01]
- day: 2026-04-21
- team_manager listExceptions: {}
  finds: { DUD-DEADLINE-03: { code: first_planning_meeting_overdue, dueOn: 2026-04-20 } }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-04-21 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-21, details: { option: permanent_fostering } }
- team_manager listExceptions: {}
  clears: [DUD-DEADLINE-03]
- panel_administrator listTasks: {}
  lacks: { items: [{ followUp: { code: agree_planning_meeting } }, { followUp: { code: complete_initial_sections } }] }
