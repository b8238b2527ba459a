title: A child is tracked, and no question is answered
steps:
- day: 2026-01-05
- include: child_in_care
- panel_administrator createSitting: { heldOn: 2026-01-08 }
- panel_administrator createBooking: { requestType: permanence_plan_tracking }
- day: 2026-01-08
- include: all_present
- panel_chair recordDecision: &on_track { outcome: on_track, rationale: Each step is on time. }
  finds: { SOM-TRACKER-10: tracking_incomplete }
  has: { followUps: [{ code: fill_in_item_form }] }
- day: 2026-01-09
- team_manager getCaseOverview:
  finds: { SOM-TRACKER-10: tracking_incomplete }
- panel_administrator submitForm:
    form: permanence_tracking
    content: &answers
      panelDate: 2026-01-08
      permanencePlanningMeetingHeld: { answer: "yes" }
      relevantPeopleAwareAndActing: { answer: "yes" }
      returnHomeAssessmentsUnderWay: { answer: not_applicable }
      familyAndFriendsViabilityStarted: { answer: "no" }
      orderOptionsAssessed: { answer: "yes" }
      siblingAssessmentNeeded: { answer: "no" }
      outsideCarersIdentified: { answer: "no" }
      timescalesMeetNeeds: { answer: "yes" }
- team_manager getCaseOverview:
  clears: [SOM-TRACKER-10]
- panel_administrator listTasks:
  lacks: { items: [{ followUp: { code: fill_in_item_form } }] }
# A form that is filled in at the sitting comes before the decision.
- day: 2026-04-16
- panel_administrator createSitting: { heldOn: 2026-04-16 }
- panel_administrator createBooking: { requestType: permanence_plan_tracking }
- include: all_present
- panel_administrator submitForm: { form: permanence_tracking, content: { <<: *answers, panelDate: 2026-04-16 } }
- panel_chair recordDecision: *on_track
  lacks: { findings: [{ code: tracking_incomplete }], followUps: [{ code: fill_in_item_form }] }
