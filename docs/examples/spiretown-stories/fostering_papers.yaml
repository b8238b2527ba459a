title: Members of the fostering panel have the papers five working days ahead
steps:
- day: 2026-03-16
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-04-08, startTime: "10:00" }
- social_worker createBooking: { requestType: permanent_fostering_match }
# Example 15
- panel_administrator listTasks:
  gives: { SPI-FOSTERING-DISTRIBUTION: { code: send_papers_to_members, dueOn: 2026-03-30 } }
