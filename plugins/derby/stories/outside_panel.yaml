title: Only a Head of Service decides outside panel, and only a support plan
steps:
- day: 2026-03-02
- { include: fostered_child, with: { reference: CH-1 } }
- head_of_service recordUrgentDecision:
    { requestType: permanent_fostering_match, decidedBy: head_of_service, outcome: approved, rationale: It suits., reason: The court sits on Friday. }
  refused: { DER-URGENT-01: urgent_decision_not_allowed }
- head_of_service recordUrgentDecision:
    { requestType: special_guardianship_support, decidedBy: team_manager, outcome: approved, rationale: It suits., reason: The court sits on Friday. }
  refused: { DER-URGENT-01: decision_maker_not_authorised }
- head_of_service recordUrgentDecision:
    { requestType: special_guardianship_support, decidedBy: head_of_service, outcome: approved, rationale: It suits., reason: The court sits on Friday. }
  clears: [DER-URGENT-01]
