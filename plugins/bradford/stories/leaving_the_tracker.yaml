title: A child leaves the tracker with an approved match, or once care has ended
steps:
- day: 2026-03-03T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2026-01-05, status: C2, placement: U6 }
- panel_administrator recordTrackerEntry: { tracker: permanence_tracker, section: fostering_plan_unmatched_under_16 }
- panel_administrator transferTrackerEntry: { leavesTracker: true, meetingOn: 2026-03-03 }
  refused: { BRA-TRACKER-08: permanence_not_achieved }
- include: decided
  with: { type: permanent_fostering_match, on: 2026-03-03, outcome: approved }
- panel_administrator transferTrackerEntry: { leavesTracker: true, meetingOn: 2026-03-03 }
  clears: [BRA-TRACKER-08]

- include: child_in_care
  with: { ref: CH-2, born: 2008-03-02, since: 2026-01-05, status: C2, placement: K2 }
- panel_administrator recordTrackerEntry: { tracker: permanence_tracker, section: residential }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-03-02, details: { end: E5 } }
- panel_administrator transferTrackerEntry: { leavesTracker: true, meetingOn: 2026-03-03 }

- include: child_in_care
  with: { ref: CH-3, born: 2015-04-02, since: 2026-01-05, status: V2, placement: U6 }
- panel_administrator recordTrackerEntry: { tracker: permanence_tracker, section: section_20 }
# A new lead in the same section needs no meeting.
- panel_administrator transferTrackerEntry: { toLead: resources_service_manager }
- panel_administrator transferTrackerEntry: { leavesTracker: true, meetingOn: 2026-03-03 }
  refused: { BRA-TRACKER-08: permanence_not_achieved }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-03-02, details: { end: E4B } }
- panel_administrator transferTrackerEntry: { leavesTracker: true, meetingOn: 2026-03-03 }
  clears: [BRA-TRACKER-08]

- social_worker createCase: { reference: CH-4, dateOfBirth: 2021-04-02 }
  name: wren
- panel_administrator recordTrackerEntry: { tracker: permanence_tracker, section: plo }
- panel_administrator transferTrackerEntry: { leavesTracker: true, meetingOn: 2026-03-03 }
  refused: { BRA-TRACKER-08: permanence_not_achieved }
- social_worker putCaseFact: { fact: preProceedingsEndedOn, value: 2026-03-02 }
- panel_administrator transferTrackerEntry: { leavesTracker: true, meetingOn: 2026-03-03 }
  clears: [BRA-TRACKER-08]
