title: A plan that the panel does not agree is recorded, and sets nothing going
steps:
- include: at_the_early_panel
- panel_chair recordDecision:
    outcome: not_agreed
    rationale: An aunt has not been assessed.
    facts: { optionsDiscussed: [adoption], planDetermined: adoption, nextSteps: Assess the aunt., firstPlanningMeetingOn: 2026-03-30 }
  lacks: { findings: [{ code: panel_record_incomplete }] }
- day: 2026-03-16
- panel_administrator listTasks: {}
  lacks: { items: [{ followUp: { code: allocate_family_finder } }, { followUp: { code: agree_planning_meeting } }] }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: panel_record_incomplete } }] }
