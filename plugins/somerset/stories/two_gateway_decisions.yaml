title: The earliest agreed date of two Legal Gateway decisions counts, and each step ends its finding
steps:
- day: 2026-03-02
- include: child_in_care
- panel_administrator recordTrackerEntry:
    { tracker: legal_gateway_decisions, content: { gatewayDecisionOn: 2026-03-02, agreedTimescaleOn: 2026-05-29 } }
- day: 2026-03-03
- panel_administrator recordTrackerEntry:
    { tracker: legal_gateway_decisions, content: { gatewayDecisionOn: 2026-03-03, agreedTimescaleOn: 2026-03-13 } }
- day: 2026-03-16
- team_manager listExceptions:
  finds: { SOM-TRACKER-11: [gateway_update_not_timetabled, { code: gateway_timescale_missed, dueOn: 2026-03-13 }] }
- { include: booked, with: { on: 2026-04-02, type: legal_gateway_decision_review } }
- team_manager listExceptions:
  has: { items: [{ finding: { code: gateway_timescale_missed }, step: { kind: update_tracker_entry, tracker: legal_gateway_decisions } }] }
  lacks: { items: [{ finding: { code: gateway_update_not_timetabled } }] }
- team_manager updateTrackerEntry: { content: { progressedOn: 2026-03-16 } }
- team_manager listExceptions:
  clears: [SOM-TRACKER-11]
