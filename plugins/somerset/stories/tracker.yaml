title: From the second review a child has a plan and is tracked, and concerns bring the workers to panel
steps:
- day: 2026-01-05
- include: child_in_care
- team_manager listExceptions:
  finds:
    SOM-CHECKPOINT-01: { code: permanence_plan_missing, since: 2025-12-15, responsibleRole: social_worker }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: permanent_fostering } }
- team_manager listExceptions:
  clears: [SOM-CHECKPOINT-01]
- team_manager getCaseOverview:
  gives: { SOM-TRACKER-01: { trackedFrom: 2025-12-15 } }
  has: { trackerEntries: [{ tracker: permanence_panel_tracker, joinedOn: 2026-01-05, joinedByCondition: true }] }

# Routine tracking needs neither papers nor the social worker.
- panel_administrator createSitting: { heldOn: 2026-01-08 }
- panel_administrator createBooking: { requestType: permanence_plan_tracking }
  has: { findings: [] }
- panel_administrator listTasks: { kind: notice, status: [open, completed, cancelled] }
  has: { items: [] }
- day: 2026-01-08
- panel_administrator submitForm:
    form: permanence_tracking
    content:
      panelDate: 2026-01-08
      permanencePlanningMeetingHeld: { answer: "yes" }
      relevantPeopleAwareAndActing: { answer: "yes" }
      returnHomeAssessmentsUnderWay: { answer: not_applicable }
      familyAndFriendsViabilityStarted: { answer: "no" }
      orderOptionsAssessed: { answer: "yes" }
      siblingAssessmentNeeded: { answer: "no" }
      outsideCarersIdentified: { answer: "no" }
  finds: { SOM-TRACKER-10: { code: tracking_incomplete, evidence: { missing: [timescales_meet_needs] } } }
- panel_administrator updateFormSubmission: { content: { timescalesMeetNeeds: { answer: "no" }, concernsIdentified: true } }
  clears: [SOM-TRACKER-10]
- team_manager listExceptions:
  finds: { SOM-ATTENDANCE-01: { code: concerns_not_booked, since: 2026-01-08 } }
- panel_administrator createSitting: { heldOn: 2026-01-22 }
- panel_administrator createBooking: { requestType: permanence_plan_tracking }
  gives: { SOM-ATTENDANCE-01: { invitedRoles: [social_worker, team_manager] } }
- team_manager listExceptions:
  clears: [SOM-ATTENDANCE-01]
- day: 2026-01-13
- panel_administrator listTasks: { kind: notice }
  gives:
    SOM-BOOKING-01:
    - { code: booking_email, dueOn: 2026-01-13, responsibleRole: social_worker }
    - { code: booking_email, dueOn: 2026-01-13, responsibleRole: team_manager }
