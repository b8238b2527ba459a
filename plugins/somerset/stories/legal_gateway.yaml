title: Each Legal Gateway decision gets an update at panel and is carried out in time
steps:
- day: 2026-01-05
- include: child_in_care
- panel_administrator recordTrackerEntry:
    tracker: legal_gateway_decisions
    content: { gatewayDecisionOn: 2026-01-05, agreedTimescaleOn: 2026-01-30 }
# A booking on another matter is not an update.
- include: booked
  with: { type: placement_move, on: 2026-01-22 }
- team_manager listExceptions:
  finds: { SOM-TRACKER-11: { code: gateway_update_not_timetabled, responsibleRole: panel_administrator } }
- panel_administrator createBooking: { requestType: legal_gateway_decision_review }
- team_manager listExceptions:
  clears: [SOM-TRACKER-11]
- day: 2026-01-31
- team_manager listExceptions:
  finds: { SOM-TRACKER-11: { code: gateway_timescale_missed, dueOn: 2026-01-30, responsibleRole: team_manager } }
  lacks: { items: [{ finding: { code: gateway_update_not_timetabled } }] }
- panel_administrator updateTrackerEntry: { content: { progressedOn: 2026-01-31 } }
- team_manager listExceptions:
  clears: [SOM-TRACKER-11]

# The update on the first decision does not serve the second.
- day: 2026-03-02
- panel_administrator recordTrackerEntry:
    tracker: legal_gateway_decisions
    content: { gatewayDecisionOn: 2026-03-02, agreedTimescaleOn: 2026-03-31 }
- team_manager listExceptions:
  finds: { SOM-TRACKER-11: { code: gateway_update_not_timetabled, since: 2026-03-02 } }
- panel_administrator updateTrackerEntry: { content: { updateTimetabledOn: 2026-03-19 } }
- team_manager listExceptions:
  clears: [SOM-TRACKER-11]
