title: Legal advice and an urgent decision need their posts
steps:
- day: 2026-03-02
- include: a_year_with_parents
- include: booked
  with: { type: care_order_discharge, on: 2026-03-10 }
- legal_adviser recordLegalAdvice: &advice { givenBy: head_of_service, kind: advice_at_meeting, advice: The order can end. }
  if_strict: false
- legal_adviser recordLegalAdvice: *advice
  if_strict: true
  status: 422
  has: { errors: [{ pointer: /givenBy, code: post_not_held }] }
- panel_chair recordUrgentDecision: &urgent
    requestType: placement_with_parents
    decidedBy: head_of_service
    outcome: approved
    rationale: The child is safe at home.
    reason: The court sits tomorrow.
  if_strict: false
  has: { findings: [{ code: post_not_held }] }
- panel_chair recordUrgentDecision: *urgent
  if_strict: true
  status: 422
  has: { errors: [{ pointer: /decidedBy, code: post_not_held }] }
