title: A recommendation that is sent as the decision still reaches the Head
steps:
- day: 2026-04-13
- include: in_care
- panel_administrator appointMember: { role: chair, name: Rowan Ashdown, personRef: panel_chair, fromOn: 2026-01-01 }
- panel_administrator createSitting: { heldOn: 2026-05-13, startTime: "13:00" }
- social_worker createBooking: { requestType: special_guardianship_application }
- day: 2026-05-13T15:00
- panel_administrator recordAttendance: { chair: chair, present: [{ role: chair, capacity: member }] }
- panel_chair recordDecision: &recommended { outcome: recommend_support, rationale: Wren is settled there. }
  name: first
- panel_chair recordDecision: *recommended
  status: 409
- panel_administrator draftMinutes: {}
- panel_chair approveSittingMinutes: {}
- panel_chair getMinutesPage:
  says: [Approved by Rowan Ashdown]
- day: 2026-05-20
- head_of_service listTasks: { mine: true }
  has: { items: [{ operation: recordDecision, followUp: { code: obtain_decision, dueOn: 2026-05-20 } }] }
- head_of_service getBooking:
  has: { booking: { operations: [recordDecision] }, outcomes: [{ code: supported }] }
- head_of_service recordDecision: &decided
    outcome: supported
    decidedBy: head_of_childrens_social_care
    decidedOn: 2026-05-20
    rationale: As the panel recommends.
  has: { recommendationId: $first }
- head_of_service recordDecision: *decided
  status: 409
- day: 2026-06-20
- head_of_service listTasks: { code: obtain_decision, status: [open, completed, cancelled] }
  has: { items: [{ followUp: { completedOn: 2026-05-20 } }] }
  lacks: { items: [{ followUp: { status: open } }, { followUp: { status: overdue } }] }
- head_of_service listDecisions:
  has: { items: [{ outcome: supported }] }
  lacks: { items: [{ outcome: recommend_support }] }
