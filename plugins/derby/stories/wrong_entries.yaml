title: A wrong chair and a wrong decision are corrected, and the copies of the letter follow
steps:
- day: 2026-03-02
- panel_administrator createPerson: { reference: panel_administrator, name: Ada Marsh, kind: staff }
- panel_administrator createSitting: { heldOn: 2026-03-25, startTime: "09:30" }
- { include: fostered_child, with: { reference: CH-1 } }
- include: booked_match
- day: 2026-03-25T16:00
- panel_administrator recordAttendance:
    chair: deputy_head_of_service_specialist_services
    present: &present
    - { role: head_of_service_specialist_services, capacity: member }
    - { role: deputy_head_of_service_specialist_services, capacity: member }
    - { role: iro_representative, capacity: member }
- panel_administrator recordDecision: { outcome: rejected, rationale: The carers are unsure., onBehalfOf: Rowan Ashdown }
  name: decision
  has: { findings: [{ code: chair_not_as_policy }] }
- panel_administrator recordAttendance: { chair: head_of_service_specialist_services, present: *present, reason: The wrong chair. }
- panel_administrator getDecision: { decisionId: $decision }
  lacks: { findings: [{ code: chair_not_as_policy }] }
- day: 2026-03-27
- panel_administrator draftMinutes: {}
- panel_chair getMinutesPage:
  says: ["Recorded by Ada Marsh on behalf of Rowan Ashdown."]
  omits: [No date set]
- panel_chair approveSittingMinutes: {}
- day: 2026-04-10
- head_of_service correctDecision:
    decisionId: $decision
    reason: The panel approved it.
    decision: { outcome: approved, rationale: The carers meet the child's needs. }
- panel_administrator listTasks: { mine: true }
  has: { items: [{ followUp: { code: correct_minutes } }] }
  lacks: { items: [{ followUp: { code: minutes, kind: record } }] }
- panel_administrator listCheckpoints:
  lacks: { findings: [{ code: minutes_overdue }] }
- panel_chair draftLetter: { facts: { addresseeNames: [Kit Fenwick], childName: Wren, panelChairName: Rowan Ashdown } }
- panel_chair completeTask: { followUpId: $decision_letter, sentTo: [foster_carer, social_worker] }
- panel_administrator listTasks: { mine: true }
  has:
    items:
    - followUp: { code: send_letter_copies, details: { recipients: [supervising_social_worker, independent_reviewing_officer] } }
