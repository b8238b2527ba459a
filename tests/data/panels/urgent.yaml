title: A decision outside panel is ratified at the next sitting of its own panel
steps:
- day: 2026-03-03
- include: child
- panel_chair recordUrgentDecision: &urgent
    { requestType: admission, decidedBy: service_manager, outcome: approved, rationale: It could not wait. }
  refused: { ANY-URGENT-01: decision_maker_not_authorised }
- panel_chair recordUrgentDecision: { <<: *urgent, facts: { panel: legal_gateway_panel } }
  refused: { ANY-URGENT-01: decision_maker_not_authorised }
- panel_chair recordUrgentDecision: { <<: *urgent, panel: legal_gateway_panel }
  status: 422
  has: { errors: [{ pointer: /panel, code: request_type_not_panel_business }] }
  says: [(challenge_panel)]
- head_of_service recordUrgentDecision: &by_head { <<: *urgent, decidedBy: head_of_service }
  name: admission
  has: { ratification: { panel: challenge_panel, dueOn: 2026-03-05 } }
- panel_administrator listTasks: { kind: record, status: [open, completed, cancelled] }
  has: { items: [] }

# The legal gateway sits as called, and has no sitting yet.
- head_of_service recordUrgentDecision: { <<: *by_head, outcome: supported, requestType: care_planning_advice, panel: legal_gateway_panel }
  name: advice
  has: { ratification: { panel: legal_gateway_panel, dueOn: null } }
- panel_administrator createSitting: { panel: challenge_panel, heldOn: 2026-03-04 }
  name: challenge
- head_of_service getDecision: { decisionId: $admission }
  has: { ratification: { dueOn: 2026-03-04 } }
- head_of_service getDecision: { decisionId: $advice }
  has: { ratification: { dueOn: null } }
- panel_administrator createSitting: { panel: legal_gateway_panel, heldOn: 2026-03-09 }
- head_of_service getDecision: { decisionId: $advice }
  has: { ratification: { dueOn: 2026-03-09 } }
- panel_administrator updateSitting: { status: cancelled, reason: The lawyer is away. }
- panel_administrator createSitting: { panel: legal_gateway_panel, heldOn: 2026-03-11 }
  name: legal
- panel_administrator listTasks:
  gives: { ANY-RATIFY-02: { code: ratify_urgent_decision, dueOn: 2026-03-11 } }
- head_of_service recordUrgentDecision: { <<: *by_head, outcome: supported, requestType: proceedings }
  has: { ratification: { panel: legal_gateway_panel, dueOn: 2026-03-11 } }

- social_worker createBooking: { sittingId: $challenge, requestType: care_planning_advice }
- day: 2026-03-04T17:00
- panel_chair ratifyUrgentDecision: &ratify { decisionId: $advice, decision: { outcome: ratified, rationale: It was right. } }
  status: 422
  has: { errors: [{ pointer: /bookingId }] }
- panel_administrator moveBooking: { sittingId: $legal, reason: It belongs to the legal gateway. }
- social_worker submitPaperwork: { document: care_plan }
- day: 2026-03-11
- panel_chair ratifyUrgentDecision: *ratify
- head_of_service getDecision: { decisionId: $advice }
  has: { ratification: { status: ratified } }
