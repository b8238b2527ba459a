title: Minutes reach the Chair in five working days, and go out once approved
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- { include: fostered_child, with: { reference: CH-1 } }
- include: booked_match
- day: 2026-03-25
- panel_chair recordDecision: { outcome: ratified, rationale: The carers meet the child's needs. }
  refused: { DER-DECISION-01: outcome_not_allowed }
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
  clears: [DER-DECISION-01]
  gives:
    DER-LETTER-01: { code: decision_letter, responsibleRole: panel_chair }
    DER-MINUTES-01: { code: minutes, responsibleRole: panel_administrator, dueOn: 2026-04-01 }
- day: 2026-04-02
- panel_administrator listTasks: { mine: true, overdue: true }
  gives: { DER-MINUTES-02: { code: minutes, dueOn: 2026-04-01 } }
- panel_administrator listCheckpoints:
  finds: { DER-MINUTES-02: { code: minutes_overdue, dueOn: 2026-04-01 } }
- panel_administrator listTasks: { kind: distribution }
  name: to_send
- panel_administrator completeTask: { followUpId: $to_send.items.0.id, sentTo: [panel_chair, social_worker, team_manager, panel_attendees] }
  refused: { DER-DISTRIBUTION-01: distribution_before_approval }
- panel_administrator getFollowUp: { followUpId: $to_send.items.0.id }
  has: { notOffered: [{ operation: completeTask }] }
- panel_administrator draftMinutes: {}
- panel_chair getMinutesPage:
  says: [Write a My Life My Journey note for the child]
- panel_chair approveSittingMinutes: {}
- panel_administrator listCheckpoints:
  clears: [DER-MINUTES-02]
- panel_administrator getFollowUp: { followUpId: $to_send.items.0.id }
  has: { operations: [completeTask] }
- panel_administrator completeTask: { followUpId: $to_send.items.0.id, sentTo: [panel_chair, social_worker, team_manager, panel_attendees] }
  clears: [DER-DISTRIBUTION-01]
  has: { details: { accepted: true, error: null } }
