title: A moved sitting makes no child unbooked, and no paper late in the past
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- { include: sibling, with: { name: Wren } }
- social_worker createBooking: { requestType: permanent_fostering_match }
- include: own_papers
- panel_administrator updateSitting: { heldOn: 2026-03-31, reason: The chair is away. }
- team_manager listExceptions:
  omits: [permanent_fostering_not_booked]
- panel_administrator updateSitting: { heldOn: 2026-03-25, reason: The chair is back. }
# The papers are due on 18 March. For the new day they would have been due on the 13th.
- day: 2026-03-16
- panel_administrator updateSitting: { heldOn: 2026-03-20, reason: The room is needed. }
- day: 2026-03-18
- social_worker getBooking:
  has: { booking: { status: listed }, dates: [{ name: paperworkDueOn, on: 2026-03-18 }] }
  omits: [paperwork_late]
- panel_administrator listTasks: { mine: true }
  has: { items: [{ followUp: { code: papers_deadline_kept } }] }
- day: 2026-03-19
- team_manager getAgenda:
  has: { entries: [], removed: [{ status: removed_from_list }] }
