title: Each panel has its own quorum, and too few members are recorded but cannot decide
steps:
- day: 2026-03-05
- include: members
- panel_administrator createSitting: { panel: legal_gateway_panel, heldOn: 2026-03-05 }
- social_worker createBooking: { requestType: final_care_plan }
- panel_administrator recordAttendance:
    present: [&head { role: head_of_service, capacity: member, personRef: head_of_service }, &manager { role: service_manager, capacity: member }]
    chair: head_of_service
  has: { quorum: [{ state: no_quorum_rule }] }
- head_of_service recordDecision: &approved { outcome: approved, rationale: The plan meets Wren's needs. }

- panel_administrator createSitting: { panel: permanence_panel, heldOn: 2026-03-05 }
- social_worker createBooking: { requestType: permanence_plan_tracking }
- head_of_service recordDecision: *approved
  refused: { ANY-QUORUM-02: not_quorate }
- panel_administrator recordAttendance: { present: [*head] }
- head_of_service recordDecision: *approved
  refused: { ANY-QUORUM-02: not_quorate }
  says: [It needs at least 5 members. Only 1 is present.]
- panel_administrator recordAttendance: { present: [*manager] }
- head_of_service recordDecision: *approved
  refused: { ANY-QUORUM-02: not_quorate }
  says: [at least 5 members, at least 1 head of service in the chair]
- panel_administrator recordAttendance:
    present: [*head, &watching { role: service_manager, capacity: observer }, *watching, *watching, *watching]
- head_of_service recordDecision: *approved
  refused: { ANY-QUORUM-02: not_quorate }
- panel_administrator recordAttendance: { present: [*head, *manager, *manager, *manager, *manager] }
- head_of_service recordDecision: *approved
  clears: [ANY-QUORUM-02]
