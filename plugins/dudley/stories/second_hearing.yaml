title: A second hearing does not start the time for the first planning meeting again
steps:
- include: at_the_early_panel
- panel_chair recordDecision: { outcome: not_agreed, rationale: An aunt has not been assessed. }
- day: 2026-03-10
- panel_administrator submitForm:
    form: early_permanence_record
    content: { optionsDiscussed: [adoption], nextSteps: Assess the aunt., firstPlanningMeetingOn: 2026-04-27 }
  finds: { DUD-DEADLINE-03: permanence_planning_meeting_late }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: panel_record_incomplete } }] }
- day: 2026-03-20
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-03-30 }
- social_worker createBooking: { requestType: early_permanence_consideration }
  lacks: { findings: [{ code: no_compliant_slot }] }
- day: 2026-03-30T16:00
- panel_chair recordDecision: { outcome: agreed, rationale: The aunt cannot help., facts: { planDetermined: adoption } }
- day: 2026-04-21
- social_worker listCheckpoints: {}
  gives: { DUD-DEADLINE-01: { withinLimit: true } }
- team_manager listExceptions: {}
  finds: { DUD-DEADLINE-03: { code: first_planning_meeting_overdue, dueOn: 2026-04-20 } }
