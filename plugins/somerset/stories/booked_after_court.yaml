title: A special guardianship that is booked for the day of the final hearing must be moved
steps:
- day: 2026-01-05
- include: child_in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: special_guardianship } }
- social_worker putCaseFact: { fact: finalCourtDate, value: 2026-02-19 }
- { include: booked, with: { on: 2026-02-19, type: special_guardianship_support } }
- team_manager listExceptions:
  finds: { SOM-DEADLINE-01: special_guardianship_not_booked }
  says: [Move the booking to a sitting before the final court date]
  omits: [Wait for the panel]
- panel_administrator createSitting: { heldOn: 2026-02-05 }
- panel_administrator moveBooking: { reason: The court sits on 19 February. }
- team_manager listExceptions:
  clears: [SOM-DEADLINE-01]
