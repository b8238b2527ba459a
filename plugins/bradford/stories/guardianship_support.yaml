title: One decision on support covers both parts, and a change of plan ends the request
steps:
- day: 2026-03-03T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2025-09-02, status: C2, placement: U3 }
- include: decided
  with: { type: special_guardianship_support, on: 2026-03-03, outcome: agreed }
- team_manager listExceptions: { caseId: $wren }
  lacks: { items: [{ finding: { code: sgo_part_undecided } }] }
- social_worker getBooking:
  lacks: { route: { findings: [{ code: adoption_possible_at_any_age }] } }
- team_manager getCaseOverview:
  gives: { BRA-ROUTE-08: { complete: true } }

- day: 2026-03-10T17:00
- include: child_in_care
  with: { ref: CH-2, born: 2015-04-02, since: 2025-09-02, status: C2, placement: U3 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: special_guardianship } }
- include: decided
  with: { type: sgo_financial_assessment, on: 2026-03-10, outcome: agreed }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-ROUTE-08: sgo_part_undecided }
- day: 2026-03-24
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-24, details: { option: permanent_fostering } }
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-ROUTE-08]
