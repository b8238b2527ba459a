title: Members see their sittings and make the quorum only during their term
steps:
- day: 2026-03-02
- include: a_year_with_parents
- panel_administrator createSitting: { heldOn: 2026-03-10, startTime: "13:00" }
- social_worker createBooking: { requestType: care_planning_advice, requestedBy: social_worker }
- social_worker submitPaperwork: { document: child_chronology, approvals: [team_manager] }
  status: 422
  has: { errors: [{ pointer: /approvals, code: post_not_held }] }
- team_manager submitPaperwork: { document: child_chronology, approvals: [team_manager] }
- panel_member getAgenda:
  has: { entries: [] }
- panel_administrator appointMember: { role: iro_manager, name: Ellis Marlow, personRef: panel_member }
- panel_administrator appointMember: { role: court_consultant, name: Kit Harrow, personRef: leaver, toOn: 2026-03-09 }
- panel_member getAgenda:
  has: { entries: [{ papers: [child_chronology] }] }
- panel_member getBooking:
- panel_member/leaver getAgenda:
  has: { entries: [] }
- day: 2026-03-10T17:00
- panel_administrator recordAttendance:
    present:
    - &head { role: head_of_service, capacity: member }
    - &manager { role: social_work_service_manager, capacity: member }
    - { role: court_consultant, capacity: member, personRef: leaver }
  has: { quorum: [{ state: not_quorate, findings: [{ code: not_in_office }] }] }
- panel_member getAgenda:
  has: { entries: [] }
- panel_administrator recordDecision: &decision { outcome: advice_given, rationale: The plan is on course., onBehalfOf: Rowan Ashdown }
  refused: { BRA-QUORUM-01: fewer_than_three_members }
- panel_administrator recordAttendance:
    present: [*head, *manager, { role: iro_manager, capacity: member, personRef: panel_member }]
- panel_administrator recordDecision: *decision
  clears: [BRA-QUORUM-01]
  has: { onBehalf: [{ recordedBy: { id: panel_administrator }, finding: null }] }
- panel_administrator draftMinutes:
- panel_administrator approveSittingMinutes: { onBehalfOf: Rowan Ashdown }
  has: { minutes: { onBehalf: [{ post: panel_chair }] } }
- panel_member getMinutesPage:
  says: [Recorded by Panel administrator on behalf of]
