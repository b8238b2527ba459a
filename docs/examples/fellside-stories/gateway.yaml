title: An admission goes to the Gateway Panel with a signed form, by Tuesday at noon
steps:
- day: 2026-03-02
- panel_administrator createSitting: { panel: gateway_panel, heldOn: 2026-03-12 }
- include: child
  with: { reference: CH-1 }
# Example 3
- social_worker createBooking: { requestType: external_placement }
  refused: { FEL-GATEWAY-HEARS: request_type_not_panel_business }
# Example 4
- social_worker createBooking: { requestType: admission_to_care }
  name: first
  clears: [FEL-GATEWAY-HEARS]
  gives: { FEL-GATEWAY-DEADLINE: { name: paperworkDueAt, at: "2026-03-10T12:00:00+00:00" } }
# Example 9
- panel_administrator listTasks:
  gives: { FEL-GATEWAY-DISTRIBUTION: { code: send_papers_to_members, dueOn: 2026-03-11 } }
# Example 7
- social_worker submitPaperwork: { document: application_form }
- social_worker submitPaperwork: { document: child_chronology }
  has: { papersComplete: false }
- include: child
  with: { reference: CH-2 }
- social_worker createBooking: { requestType: admission_to_care }
  name: second
# Examples 5 and 8
- day: 2026-03-10T11:30
- team_manager submitPaperwork: { bookingId: $second, document: application_form, approvals: [team_manager] }
  has: { papersComplete: true, findings: [] }
  gives: { FEL-GATEWAY-PAPERS: { requiredDocuments: [application_form] } }
# Example 6
- day: 2026-03-10T14:00
- team_manager submitPaperwork: { bookingId: $first, document: application_form, approvals: [team_manager] }
  has: { papersComplete: true, booking: { status: listed } }
  finds: { FEL-GATEWAY-DEADLINE: paperwork_late }
- panel_administrator createSitting: { panel: gateway_panel, heldOn: 2026-03-19 }
  name: later
- panel_administrator moveBooking: { bookingId: $first, sittingId: $later, reason: The form was late. }
  clears: [FEL-GATEWAY-DEADLINE]
# Examples 11 and 22
- day: 2026-03-19T14:00
- panel_administrator recordAttendance:
    present: [{ role: head_of_service, capacity: member }, { role: service_manager, capacity: member }]
- panel_chair recordDecision: { bookingId: $first, outcome: approved, rationale: The family cannot care for the child. }
