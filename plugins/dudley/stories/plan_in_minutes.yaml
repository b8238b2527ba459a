title: The minutes show the plan and the next steps
steps:
- day: 2026-03-02
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-03-23, startTime: "14:00", reason: An extra one. }
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example }
- social_worker createBooking: { requestType: early_permanence_consideration, requestedBy: social_worker }
- day: 2026-03-23T16:00
- panel_administrator recordAttendance:
    present: [{ role: head_of_service, capacity: member }, { role: adoption_team_manager, capacity: member }]
- panel_chair recordDecision:
    outcome: agreed
    rationale: No relative can care for the child.
    facts:
      planDetermined: adoption
      nextSteps: [{ step: Refer to the adoption team, by: social_worker, dueOn: 2026-04-06 }]
      firstPlanningMeetingOn: 2026-03-30
- panel_administrator draftMinutes: {}
  has: { entries: [{ decision: { facts: { planDetermined: adoption } } }] }
- panel_administrator getMinutesPage: {}
  says: [Plan determined, Adoption, Refer to the adoption team, 6 April 2026, 30 March 2026]
