title: Each early permanence placement is endorsed, before or after the move
steps:
- day: 2026-01-05
- include: enters
  with: { on: 2026-01-05, status: C1, placement: U5 }
- panel_administrator createPerson: { reference: head_of_service, name: Morgan Example, kind: staff, roles: [fostering_agency_decision_maker] }
- head_of_service recordUrgentDecision: &endorsement
    { requestType: early_permanence_consideration, decidedBy: fostering_agency_decision_maker, outcome: approved, rationale: No relative can care. }
- day: 2026-02-02
- include: moves
  with: { on: 2026-02-02, status: C1, placement: U5, why: CREQO }
- team_manager listExceptions:
  finds: { BRA-DECISION-05: early_permanence_not_endorsed }
- head_of_service recordUrgentDecision: *endorsement
- day: 2026-03-02
- head_of_service recordUrgentDecision: *endorsement
- day: 2026-03-09
- include: moves
  with: { on: 2026-03-09, status: C1, placement: U5, why: CARPL }
- team_manager listExceptions:
  clears: [BRA-DECISION-05]
