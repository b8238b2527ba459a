title: A children's home that the panel approved breaks down
steps:
- day: 2026-03-03T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2012-04-02, since: 2025-09-02, status: C2, placement: K2 }
- include: decided
  with: { type: residential_match, on: 2026-03-03, outcome: approved }
- day: 2026-06-01
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-01, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-06-01, details: { start: P, legalStatus: C2, placement: K2 } }
- team_manager listExceptions:
  finds: { BRA-CHECKPOINT-07: { code: disruption_meeting_required, since: 2026-06-01 } }
- social_worker putCaseFact: { fact: disruptionMeetingOn, value: 2026-06-01 }
- team_manager listExceptions:
  clears: [BRA-CHECKPOINT-07]
