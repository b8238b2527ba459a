title: The panel decides only with a quorum, an outcome that fits, and the chair's word on dissent
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2025-06-02, status: C2, placement: U6 }
- include: booked
  with: { type: final_care_plan, on: 2026-03-10 }
- day: 2026-03-10T17:00
# The lawyer, an observer and a substitute fill no seat.
- panel_administrator recordAttendance:
    present:
    - &head { role: head_of_service, capacity: member }
    - &manager { role: social_work_service_manager, capacity: member }
    - { role: local_authority_lawyer, capacity: member }
    - { role: court_consultant, capacity: observer }
    - { role: iro_representative, capacity: substitute, substituteFor: iro_manager }
- panel_chair recordDecision: &assured { outcome: quality_assured, rationale: The plan is sound., consensus: reached }
  refused:
    BRA-QUORUM-01: fewer_than_three_members
    BRA-QUORUM-03: fewer_than_three_members
    BRA-SUBSTITUTION-01: fewer_than_three_members
- panel_administrator recordAttendance:
    present: [*head, &iro { role: iro_manager, capacity: member }, &court { role: court_consultant, capacity: member }]
- panel_chair recordDecision: *assured
  refused: { BRA-QUORUM-02: no_service_manager }
- panel_administrator recordAttendance: { present: [*manager, *iro, *court] }
- panel_chair recordDecision: *assured
  refused: { BRA-CHAIR-01: no_eligible_chair }
- panel_administrator recordAttendance:
    present: [&deputy { role: through_care_service_manager, capacity: member }, *iro, *court]
- panel_chair recordDecision: *assured
  refused: { BRA-CHAIR-02: delegated_chair_needs_two_service_managers }
- panel_administrator recordAttendance:
    present: [*deputy, *manager, *court, &worker { role: social_worker, capacity: presenter }]
- panel_chair getBooking:
  finds: { BRA-ATTENDANCE-01: { code: required_attendee_missing, evidence: { missing: [team_manager] } } }
- panel_administrator recordAttendance:
    present: [*deputy, *manager, *court, *worker, { role: team_manager, capacity: presenter }]
- panel_chair getBooking:
  clears: [BRA-ATTENDANCE-01]
- panel_chair recordDecision: { outcome: approved, rationale: The plan is sound., consensus: reached }
  refused: { BRA-DECISION-01: outcome_not_allowed }
- panel_chair recordDecision:
    outcome: quality_assured
    rationale: The plan is sound.
    memberViews: &dissent [{ role: court_consultant, view: Contact is not settled., dissents: true }]
  refused: { BRA-DECISION-02: { code: chair_decision_required, pointer: /chairDecision } }
- panel_chair recordDecision: { outcome: quality_assured, rationale: The plan is sound., consensus: not_reached, chairDecision: quality_assured }
  refused: { BRA-DECISION-02: { code: chair_decision_required, pointer: /memberViews } }
- panel_chair recordDecision: { outcome: quality_assured, rationale: The plan is sound., memberViews: *dissent, chairDecision: returned_for_further_work }
  refused: { BRA-DECISION-02: { code: chair_decision_differs, pointer: /outcome } }
- panel_chair recordDecision: { outcome: quality_assured, rationale: The plan is sound., memberViews: *dissent, chairDecision: quality_assured }
  has: { kind: chair, consensus: not_reached }
  clears: [BRA-QUORUM-01, BRA-QUORUM-02, BRA-QUORUM-03, BRA-SUBSTITUTION-01, BRA-CHAIR-01, BRA-CHAIR-02, BRA-DECISION-01, BRA-DECISION-02]
