title: Special guardianship stays on the list until it is ratified or booked before the court date of this plan
steps:
- day: 2026-01-05
- include: child_in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-10-01, details: { option: permanent_fostering } }
- social_worker putCaseFact: { fact: finalCourtDate, value: 2025-12-10 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: special_guardianship } }
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: special_guardianship_not_booked } }] }
- panel_administrator createSitting: { heldOn: 2026-01-22 }
- social_worker createBooking: { requestType: special_guardianship_support }
  lacks: { findings: [{ code: after_final_court_date }] }
- social_worker putCaseFact: { fact: finalCourtDate, value: 2026-04-20 }
- day: 2026-01-22
- include: all_present
- panel_chair recordDecision:
    { outcome: deferred, rationale: A report is missing., facts: { informationRequired: [A health report], informationDueOn: 2026-02-02 } }
- team_manager listExceptions:
  finds: { SOM-DEADLINE-01: special_guardianship_not_booked }
- { include: booked, with: { on: 2026-02-19, type: special_guardianship_support } }
- team_manager listExceptions:
  clears: [SOM-DEADLINE-01]
- day: 2026-02-19
- include: all_present
- panel_chair recordDecision: { outcome: refused, rationale: The support plan is too thin. }
- team_manager listExceptions:
  finds: { SOM-DEADLINE-01: special_guardianship_not_booked }

# The panel ratifies, and wants to see the case again. The action plan still needs its timescale.
- { include: booked, with: { on: 2026-03-19, type: special_guardianship_support } }
- day: 2026-03-19
- include: all_present
- panel_chair recordDecision: { outcome: return_for_review, rationale: The plan is sound., facts: { linkedOutcome: [ratified] } }
  finds: { SOM-DECISION-02: action_plan_timescale_missing }
- team_manager listExceptions:
  clears: [SOM-DEADLINE-01]
