title: A final care plan that was only deferred is flagged at its review, and a waived paper needs no approval
steps:
- day: 2026-03-03T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2021-04-02, since: 2025-09-02, status: C1, placement: U6 }
- social_worker putCaseFact: { fact: decisionMakingReviewDate, value: 2026-03-18 }
- include: decided
  with: { type: final_care_plan, on: 2026-03-03, outcome: deferred }
- day: 2026-03-24T17:00
- team_manager getCaseOverview:
  finds: { BRA-ROUTE-07: too_late_for_review }
- panel_administrator createSitting: { heldOn: 2026-03-24, startTime: "13:00" }
- social_worker createBooking:
    requestType: final_care_plan
    facts: { waivedDocuments: [{ document: final_care_plan, reason: The panel has the copy that was filed at court. }] }
  lacks: { findings: [{ code: approval_missing }] }
- include: quorate
- panel_chair recordDecision: { outcome: quality_assured, rationale: The plan is sound. }
- team_manager getCaseOverview:
  clears: [BRA-ROUTE-07]
