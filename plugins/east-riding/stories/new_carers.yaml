title: Support for a carer's order is considered for each set of carers, and the panel hears each application
steps:
- day: 2026-04-13
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-13, details: { option: permanent_fostering } }
- social_worker submitForm: { form: carers_order_consideration, content: { supportsApplication: false, why: The carers do not want it. } }
- day: 2026-06-01
- include: moved
  with: { from: $episode, on: 2026-06-01, to: U6 }
- team_manager listExceptions:
  finds: { ERY-ORDER-01: { code: cao_sgo_consideration_missing, since: 2026-06-01 } }

# The panel hears the aunt's application before Wren moves in with her.
- day: 2026-07-01
- social_worker createCareEvent:
    kind: permanence_plan
    startedOn: 2026-07-01
    details: { option: family_and_friends, orders: [special_guardianship_order] }
- include: endorsed
  with: { on: 2026-07-01, option: family_and_friends }
- team_manager listExceptions:
  clears: [ERY-ORDER-01]
  finds: { ERY-ROUTE-02: permanence_panel_presentation_missing }
- panel_administrator createSitting: { heldOn: 2026-07-15, startTime: "13:00" }
- social_worker createBooking: { requestType: special_guardianship_application }
- day: 2026-07-15T15:00
- panel_administrator recordAttendance: { chair: chair, present: [{ role: chair, capacity: member }] }
- panel_chair recordRecommendation: { outcome: recommend_support, rationale: The aunt knows Wren well. }
- day: 2026-08-17
- include: moved
  with: { from: $next, on: 2026-08-17, to: U3 }
- team_manager listExceptions:
  clears: [ERY-ROUTE-02]

# Wren moves on to the grandparents.
- day: 2026-11-02
- include: moved
  with: { from: $next, on: 2026-11-02, to: U3 }
- team_manager listExceptions:
  finds: { ERY-ROUTE-02: permanence_panel_presentation_missing }
