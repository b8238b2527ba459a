title: Two panels share a Thursday
steps:
- day: 2026-03-02
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
  name: wren
- social_worker createCase: { reference: SPI-2, givenName: Finch, familyName: Invented, dateOfBirth: 2018-02-01 }
  name: finch
# Example 3 (the agendas follow below)
- panel_administrator createSitting: { panel: permanency_panel, from: 2026-03-12, to: 2026-03-12 }
  name: morning
  has: { made: [{ panel: permanency_panel, heldOn: 2026-03-12 }] }
- panel_administrator createSitting: { panel: court_progression_panel, from: 2026-03-12, to: 2026-03-12 }
  name: afternoon
  has: { made: [{ panel: court_progression_panel, heldOn: 2026-03-12 }] }
# Example 4
- social_worker createBooking: { caseId: $wren, sittingId: $morning, requestType: permanence_plan_tracking, slotStartTime: "14:30" }
  status: 422
  has: { errors: [{ pointer: /slotStartTime, code: outside_the_sitting }] }
- social_worker createBooking: { caseId: $wren, sittingId: $morning, requestType: permanence_plan_tracking, slotStartTime: "10:30" }
# Example 5
- social_worker createBooking: { caseId: $finch, sittingId: $afternoon, requestType: court_progress, slotStartTime: "14:30" }
# Example 3: two agendas
- panel_administrator getAgenda: { sittingId: $morning }
  has: { sitting: { panel: permanency_panel }, entries: [{ reference: SPI-1 }] }
  lacks: { entries: [{ reference: SPI-2 }] }
- panel_administrator getAgenda: { sittingId: $afternoon }
  has: { sitting: { panel: court_progression_panel }, entries: [{ reference: SPI-2, slotStartTime: "14:30" }] }
  lacks: { entries: [{ reference: SPI-1 }] }
