title: Each panel ratifies its own emergencies
steps:
- day: 2026-03-02
- panel_administrator createSitting: { panel: gateway_panel, heldOn: 2026-03-05 }
- panel_administrator createSitting: { panel: resources_panel, heldOn: 2026-03-09 }
- panel_administrator createSitting: { panel: legal_gateway_panel, heldOn: 2026-03-11 }
  name: legal
- include: child
  with: { reference: CH-1 }
- day: 2026-03-03
- panel_administrator createPerson: { reference: panel_chair, name: Morgan Example, kind: staff, roles: [head_of_service, service_manager] }
# Example 10
- panel_chair recordUrgentDecision:
    { requestType: admission_to_care, decidedBy: service_manager, outcome: approved, rationale: The child is not safe tonight. }
  refused: { FEL-GATEWAY-URGENT: decision_maker_not_authorised }
- panel_chair recordUrgentDecision: &urgent
    { requestType: admission_to_care, decidedBy: head_of_service, outcome: approved, rationale: The child is not safe tonight. }
  clears: [FEL-GATEWAY-URGENT]
# Example 12
- panel_chair recordUrgentDecision: { <<: *urgent, requestType: legal_action, outcome: interim_order_application }
  gives: { FEL-LEGAL-RATIFICATION: { code: ratify_urgent_decision, dueOn: 2026-03-11 } }
# Example 13
- panel_chair recordUrgentDecision: { <<: *urgent, requestType: external_placement }
  gives: { FEL-RESOURCES-RATIFICATION: { code: ratify_urgent_decision, dueOn: 2026-03-09 } }
- social_worker createBooking: { sittingId: $legal, requestType: legal_action }
- day: 2026-03-11
- panel_administrator recordAttendance: { sittingId: $legal, present: [{ role: head_of_service, capacity: member }] }
# Example 11
- panel_chair recordDecision: { outcome: approved, rationale: The application was right. }
  refused: { FEL-LEGAL-OUTCOMES: outcome_not_allowed }
- panel_chair recordDecision: { outcome: ratified, rationale: The application was right. }
  clears: [FEL-LEGAL-OUTCOMES]
