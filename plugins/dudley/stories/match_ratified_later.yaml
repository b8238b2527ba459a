title: The Head of Service is asked to decide on a recommended match, and does so days later
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- day: 2026-05-12T16:00
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- panel_chair recordRecommendation: { outcome: ratified, rationale: The child is settled there. }
- day: 2026-05-18
- head_of_service listTasks: { mine: true }
  has: { items: [{ nextOperation: recordDecision, followUp: { code: obtain_decision } }] }
- social_worker listOverdueChildren: { list: tracker }
  says: [Wait for the decision on the panel's recommendation of 12 May 2026]
- day: 2026-05-20
- panel_administrator listOverdueChildren: { list: tracker }
  says: [Obtain the decision on the panel's recommendation of 12 May 2026]
  has: { items: [{ reason: { step: { kind: record_decision, responsibleRole: panel_administrator } } }] }
- head_of_service recordDecision: { outcome: ratified, rationale: A good match. }
  has: { decidedOn: 2026-05-20 }
- head_of_service listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: obtain_decision } }] }
