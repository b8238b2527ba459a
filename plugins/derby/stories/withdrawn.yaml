title: Minutes leave out a closed case, and minutes and letter show that a decision was withdrawn
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- { include: fostered_child, with: { reference: CH-GONE } }
- include: booked_match
- head_of_service closeCase: { reason: The family moved away. }
- { include: fostered_child, with: { reference: CH-LATER } }
- include: booked_match
- panel_chair deferBooking: { reason: The carers are away. }
- { include: fostered_child, with: { reference: CH-1 } }
- include: booked_match
- day: 2026-03-25
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
- panel_chair draftLetter: { facts: { childName: Wren Example, addresseeNames: [Kit Fenwick], panelChairName: Rowan Ashdown } }
- panel_chair completeTask: { followUpId: $decision_letter, sentTo: [foster_carer] }
  name: letter
- panel_administrator draftMinutes: {}
- panel_chair approveSittingMinutes: {}
- panel_chair getMinutesPage:
  says: ["Reason: The carers are away."]
  omits: [CH-GONE, case_closed, withdrawn]
- day: 2026-04-20
- panel_chair withdrawDecision: { reason: It was recorded for the wrong child. }
- panel_chair getMinutesPage:
  says: [this decision was withdrawn on 20 April 2026, The carers meet the child's needs.]
- panel_chair getMinutes:
  has: { entries: [{ decision: { outcome: approved, withdrawnOn: 2026-04-20 } }] }
- panel_chair getLetterPage: { letterId: $letter }
  says: [the decision in this letter was withdrawn on 20 April 2026, Dear Kit Fenwick]
- panel_administrator listTasks: { code: move_item_not_reached }
  has: { items: [{ followUp: { status: open, dueOn: 2026-04-27 } }] }
