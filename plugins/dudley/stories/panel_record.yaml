title: The panel's record is completed after the sitting, with a plan of adoption
steps:
- include: at_the_early_panel
- panel_chair recordDecision: { outcome: agreed, rationale: No relative can care for the child. }
  finds: { DUD-DECISION-01: panel_record_incomplete }
- team_manager listExceptions: {}
  finds: { DUD-DECISION-01: panel_record_incomplete, DUD-DEADLINE-03: first_planning_meeting_date_missing }
- day: 2026-03-10
- panel_administrator submitForm:
    form: early_permanence_record
    content: { optionsDiscussed: [adoption], planDetermined: adoption, nextSteps: Refer the child., firstPlanningMeetingOn: 2026-04-20 }
- team_manager listExceptions: {}
  clears: [DUD-DECISION-01, DUD-DEADLINE-03]
- panel_administrator listTasks: {}
  gives: { DUD-ACTION-02: [{ code: allocate_family_finder }, { code: agree_planning_meeting }] }
# An edit of the record does not bring back what was done.
- team_manager completeTask: { followUpId: $allocate_family_finder }
- day: 2026-03-25
- panel_administrator updateFormSubmission: { content: { firstPlanningMeetingOn: 2026-04-16 } }
- panel_administrator listTasks: {}
  lacks: { items: [{ followUp: { code: allocate_family_finder } }] }
