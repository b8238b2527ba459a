title: The Gateway Panel sits each Thursday, except on a bank holiday
steps:
- day: 2025-12-01
# Example 1
- panel_administrator createSitting: { panel: gateway_panel, from: 2026-03-01, to: 2026-03-31 }
  gives: { FEL-GATEWAY-SITS: [{ heldOn: 2026-03-05 }, { heldOn: 2026-03-12 }, { heldOn: 2026-03-19 }, { heldOn: 2026-03-26 }] }
# Example 2
- panel_administrator createSitting: { panel: gateway_panel, from: 2025-12-15, to: 2026-01-09 }
  has: { made: [{ heldOn: 2025-12-18 }, { heldOn: 2026-01-08 }] }
  lacks: { made: [{ heldOn: 2025-12-25 }, { heldOn: 2026-01-01 }] }
- panel_administrator createSitting: { panel: gateway_panel, heldOn: 2026-04-08 }
  finds: { FEL-GATEWAY-SITS: off_pattern_panel_date }
- panel_administrator updateSitting: { heldOn: 2026-04-09, reason: It sits on Thursdays. }
  clears: [FEL-GATEWAY-SITS]
