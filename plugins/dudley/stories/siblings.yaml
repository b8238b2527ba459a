title: One talk with the carers counts for two siblings
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: sister
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Example, dateOfBirth: 2015-06-05 }
  name: ash
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C2, placement: U6, provider: PR1 } }
- social_worker createBooking: { requestType: permanent_fostering_match, withBookingId: $sister, sameCarers: true }
  has: { findings: [{ code: carer_talk_incomplete }] }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: explore_sgo_with_carer } }] }
- day: 2026-04-07
- social_worker submitForm: { caseId: $ash, form: carer_talk, content: { talkedOn: 2026-04-07, workers: [social_worker], talkedAbout: [special_guardianship] } }
- social_worker listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: explore_sgo_with_carer } }] }
- social_worker getBooking: { bookingId: $sister }
  lacks: { findings: [{ code: carer_talk_incomplete }] }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { clauses: [DUD-ACTION-04] } }] }
