title: A child joins the tracker, a lead corrects the entry, and the child moves at a meeting and leaves with permanence
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2026-03-02, status: V2, placement: U3 }
- social_worker submitForm:
    form: legal_gateway_decision
    content: { decidedOn: 2026-02-26, decidedBy: legal_gateway_panel, becomesLookedAfter: true }
- team_manager listTrackerEntries: { tracker: permanence_tracker }
  has: { items: [{ section: section_20, joinedByCondition: true, fittingSections: [section_20, connected_carer] }] }
- panel_administrator recordTrackerEntry: { tracker: permanence_tracker, section: section_20, addedBy: care_proceedings_case_manager }
  refused: { BRA-TRACKER-06: role_not_authorised }
- panel_administrator recordTrackerEntry: { tracker: permanence_tracker, section: section_20, addedBy: resources_service_manager }
  clears: [BRA-TRACKER-06]
  gives: { BRA-TRACKER-03: { candidateSections: [F, I] } }
- day: 2026-04-08
- panel_administrator transferTrackerEntry: { toSection: connected_carer }
  refused: { BRA-TRACKER-05: tracker_meeting_required }
- panel_administrator transferTrackerEntry: { toSection: connected_carer, meetingOn: 2026-04-08 }
  clears: [BRA-TRACKER-05]
- panel_administrator transferTrackerEntry: &leaves { leavesTracker: true, meetingOn: 2026-04-08 }
  refused: { BRA-TRACKER-08: permanence_not_achieved }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-04-08, details: { end: E45 } }
- panel_administrator transferTrackerEntry: *leaves
  clears: [BRA-TRACKER-08]

# A fostering plan, once the panel has heard the child.
- day: 2026-04-14T17:00
- include: child_in_care
  with: { ref: CH-2, born: 2015-04-02, since: 2026-01-05, status: C2, placement: U6 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: permanent_fostering } }
- team_manager listTrackerEntries: { section: [fostering_plan_unmatched_under_16] }
  has: { items: [] }
- include: decided
  with: { type: care_planning_advice, on: 2026-04-14, outcome: advice_given }
- team_manager getCaseOverview:
  gives: { BRA-TRACKER-07: { section: E, joinsOn: 2026-04-14 } }
  has: { trackerEntries: [{ section: fostering_plan_unmatched_under_16, lead: through_care_service_manager }] }
