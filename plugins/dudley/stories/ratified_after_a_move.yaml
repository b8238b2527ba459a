title: A match that is ratified after the child has moved is not a match with the new carers
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- day: 2026-05-12T16:00
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- panel_chair recordRecommendation: { outcome: ratified, rationale: The child is settled there. }
- day: 2026-05-18
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-05-18, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-05-18, details: { start: P, legalStatus: C2, placement: U6, provider: PR1 } }
- day: 2026-05-22
- head_of_service recordDecision: { outcome: ratified, rationale: A good match. }
- social_worker listOverdueChildren: { list: tracker }
  says: [looking_for_family]
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-05: { code: explore_sgo_with_carer } }
