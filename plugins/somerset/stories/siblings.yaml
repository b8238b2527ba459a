title: One confirmation of the carers' approval serves the matches of two siblings
steps:
- day: 2026-02-24
- include: child_in_care
- { include: booked, with: { on: 2026-03-19, type: permanent_fostering_match } }
- social_worker submitForm: { form: carers_approval, content: { approvedForPermanence: true } }
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Example, dateOfBirth: 2017-06-05 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C1, placement: U6 } }
- social_worker createBooking: { requestType: permanent_fostering_match, withBookingId: $item, sameCarers: true }
  name: brother
- day: 2026-03-19
- include: all_present
- panel_chair recordDecision: { bookingId: $item, outcome: ratified, rationale: A good match., timescale: 2026-06-30 }
- panel_chair recordDecision: { bookingId: $brother, outcome: ratified, rationale: A good match., timescale: 2026-06-30 }
