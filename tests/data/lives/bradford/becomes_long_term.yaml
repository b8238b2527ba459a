title: The yearly meeting counts from the day on which a placement becomes long-term
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2017-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2023-01-05, endedOn: 2026-03-02, details: { start: S, legalStatus: C2, placement: U6, end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: T, legalStatus: C2, placement: U4 } }
- team_manager listExceptions:
  omits: [annual_meeting_overdue]
- day: 2027-03-03
- team_manager listExceptions:
  finds: { BRA-CHECKPOINT-01: { code: annual_meeting_overdue, dueOn: 2027-03-02 } }
