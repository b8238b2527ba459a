title: A deferred request goes to the next Monday
steps:
- day: 2026-03-02
- panel_administrator createSitting: { panel: resource_panel, from: 2026-03-09, to: 2026-03-31 }
  name: march
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- social_worker createBooking: { sittingId: $march.made.0.id, requestType: therapy_funding }
  has: { heldOn: 2026-03-09 }
- day: 2026-03-09T14:30
# Example 8
- panel_chair deferBooking: { reason: The therapist's quote has not come. }
  has: { target: { on: 2026-03-16, sittingId: $march.made.1.id } }
