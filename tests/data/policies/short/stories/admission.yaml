title: A meeting before the admission counts, and a task that is still ahead is created
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-12-01, details: { start: S, legalStatus: C2, placement: U6 } }
- team_manager listExceptions: { clause: ANY-MEETING-01 }
  finds: { ANY-MEETING-01: planning_meetings_overdue }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2025-11-26 }
- team_manager listExceptions: { clause: ANY-MEETING-01 }
  clears: [ANY-MEETING-01]
- day: 2026-03-09
- team_manager listTasks:
  gives: { ANY-REFERRAL-01: { code: refer_for_family_finding, dueOn: 2026-06-01 } }
