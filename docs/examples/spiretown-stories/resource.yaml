title: Money for therapy is for the Resource Panel alone
steps:
- day: 2026-03-02
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- panel_administrator createSitting: { panel: resource_panel, from: 2026-03-01, to: 2026-04-30 }
- panel_administrator createSitting: { panel: permanency_panel, from: 2026-04-02, to: 2026-04-02 }
- day: 2026-03-31
# Example 6
- social_worker createBooking: { requestType: therapy_funding }
  refused: { SPI-REMIT-01: request_type_not_panel_business }
# Example 7
- social_worker getNextFreeSitting: { requestType: therapy_funding }
  name: free
  has: { sitting: { panel: resource_panel, heldOn: 2026-04-13 } }
- social_worker createBooking: { sittingId: $free.sitting.id, requestType: therapy_funding }
