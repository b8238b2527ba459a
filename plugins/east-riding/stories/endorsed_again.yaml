title: A Child Arrangements Order needs a review's endorsement, which a later review does not move
steps:
- day: 2026-04-20
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-13, details: { option: permanent_fostering } }
- include: endorsed
  with: { on: 2026-04-20, option: permanent_fostering }
- team_manager listExceptions:
  finds: { ERY-ORDER-01: cao_sgo_consideration_missing }

- day: 2026-06-01
- social_worker submitForm: { form: care_plan, content: { legalOrders: [child_arrangements_order] } }
- team_manager listExceptions:
  clears: [ERY-ORDER-01]
- panel_administrator createSitting: { heldOn: 2026-09-16, startTime: "13:00" }
- social_worker createBooking: { requestType: child_arrangements_application }
  finds: { ERY-CHECKPOINT-08: review_endorsement_missing }
- day: 2026-06-15
- include: endorsed
  with: { on: 2026-06-15, option: permanent_fostering }
- day: 2026-08-17
- include: endorsed
  with: { on: 2026-08-17, option: permanent_fostering }
- team_manager listExceptions:
  finds: { ERY-ROUTE-02: { code: permanence_panel_presentation_missing, since: 2026-06-15 } }

- day: 2026-09-16T15:00
- panel_administrator recordAttendance: { chair: chair, present: [{ role: chair, capacity: member }] }
- panel_chair recordRecommendation: { outcome: recommend_support, rationale: Wren is settled there. }
- day: 2026-10-19
- include: endorsed
  with: { on: 2026-10-19, option: permanent_fostering }
- social_worker getBooking:
  clears: [ERY-CHECKPOINT-08]
- team_manager listExceptions:
  clears: [ERY-ROUTE-02]
