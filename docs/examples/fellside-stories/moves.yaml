title: A child who moved twice in a year is listed until the stability panel has heard the case
steps:
- day: 2026-02-05T14:00
- include: moved_twice
  with: { reference: CH-1 }
- include: heard
  with: { panel: gateway_panel, on: 2026-02-05, type: admission_to_care }
# Examples 14 and 16: another panel's hearing does not count.
- day: 2026-03-02
- team_manager listExceptions: { clause: FEL-MOVES-01 }
  finds: { FEL-MOVES-01: { code: not_heard_at_stability_panel, evidence: { recentMoves: 2 } } }
- include: heard
  with: { panel: stability_panel, on: 2026-03-02, type: placement_stability }
- team_manager listExceptions: { clause: FEL-MOVES-01 }
  clears: [FEL-MOVES-01]
# Example 15
- include: moved_twice
  with: { reference: CH-2 }
- team_manager listExceptions: { clause: FEL-MOVES-01 }
  finds: { FEL-MOVES-01: not_heard_at_stability_panel }
- day: 2026-06-15
- team_manager listExceptions: { clause: FEL-MOVES-01 }
  has: { items: [] }
