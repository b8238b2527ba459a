title: A final care plan comes before its review, and special guardianship support has two parts
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2016-04-02, since: 2025-09-02, status: C1, placement: U3 }
- social_worker putCaseFact: { fact: decisionMakingReviewDate, value: 2026-03-24 }
- social_worker listTasks: { mine: true }
  gives: { BRA-ROUTE-07: { code: book_final_care_plan, dueOn: 2026-03-17 } }
- include: booked
  with: { type: final_care_plan, on: 2026-03-24 }
- social_worker getBooking:
  finds: { BRA-ROUTE-07: too_late_for_review }
- panel_administrator createSitting: { heldOn: 2026-03-17, startTime: "13:00" }
- panel_administrator moveBooking: { reason: It has to come before the review. }
  clears: [BRA-ROUTE-07]
- social_worker listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: book_final_care_plan } }] }
- social_worker createBooking: { requestType: care_planning_advice, requestedBy: social_worker, facts: { matter: care_proceedings } }
  finds: { BRA-ROUTE-01: wrong_forum }

- day: 2026-04-14T17:00
- include: decided
  with: { type: sgo_financial_assessment, on: 2026-04-14, outcome: not_agreed }
- team_manager listExceptions:
  finds: { BRA-ROUTE-08: { code: sgo_part_undecided, evidence: { missing: [sgo_support_plan] } } }
- day: 2026-04-21T17:00
- include: decided
  with: { type: special_guardianship_support, on: 2026-04-21, outcome: agreed }
- team_manager listExceptions:
  clears: [BRA-ROUTE-08]
- team_manager getCaseOverview:
  gives: { BRA-ROUTE-08: { complete: true } }
