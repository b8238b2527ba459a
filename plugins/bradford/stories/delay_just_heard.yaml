title: A delay that the panel has just considered is not escalated, and needs no second report
steps:
- day: 2026-01-07
- include: child_in_care
  with: { ref: CH-1, born: 2022-04-02, since: 2025-07-07, status: E1, placement: U6 }
- social_worker createCareEvent: { kind: placed_for_adoption, startedOn: 2025-07-07 }
- day: 2026-03-23
- social_worker createExceptionReport: { code: placement_order_not_placed_over_26_weeks, reasons: No adopters yet., plan: Search more widely. }
- social_worker signOffExceptionReport: { role: social_worker }
- team_manager signOffExceptionReport: { role: team_manager }
# The fortieth week.
- day: 2026-04-07T17:00
- include: decided
  with: { type: exception_report, on: 2026-04-07, outcome: noted }
- day: 2026-04-14
- team_manager listExceptions:
  finds: { BRA-EXCEPTION-01: placement_order_not_placed_over_26_weeks }
  lacks: { items: [{ finding: { code: tor_placement_order_over_40_weeks } }] }
- day: 2026-07-07
- team_manager listExceptions:
  finds: { BRA-EXCEPTION-02: tor_placement_order_over_40_weeks }
