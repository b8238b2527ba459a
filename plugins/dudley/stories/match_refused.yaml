title: A Head of Service refuses a recommended match, and cannot ratify one against the panel
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- day: 2026-05-12T16:00
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: &match { requestType: permanent_fostering_match }
- panel_chair recordRecommendation: &support { outcome: ratified, rationale: The child is settled there. }
- head_of_service getBooking: {}
  has: { outcomes: [{ code: refused, decidedBy: [panel, head_of_service] }] }
- head_of_service recordDecision: { outcome: refused, rationale: The carers are moving abroad. }
  has: { decidedBy: head_of_service, onBehalf: [] }
  lacks: { findings: [{ code: post_not_held }] }
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Example }
- social_worker createBooking: *match
- panel_chair recordRecommendation: { outcome: refused, rationale: The house is too small. }
- head_of_service recordDecision: { outcome: ratified, rationale: A good match., decidedBy: head_of_service }
  refused:
    DUD-DECISION-04:
      code: recommendation_missing
      message: The fostering panel's recommendation is not in favour of this match, so the match cannot be ratified.
# The child's social worker cannot have ratified.
- social_worker createCase: { reference: CH-3, givenName: Linden, familyName: Example }
- social_worker createBooking: *match
- panel_chair recordRecommendation: *support
- panel_administrator createPerson: { reference: social_worker, name: Sue Example, kind: staff }
- panel_administrator getBooking: {}
  has: { outcomes: [{ code: ratified, schema: { required: [onBehalfOf] } }] }
- panel_administrator recordDecision: { outcome: ratified, rationale: A good match., decidedBy: head_of_service, onBehalfOf: sue example }
  status: 422
  has: { errors: [{ pointer: /onBehalfOf, code: post_not_held }] }
- panel_administrator draftMinutes: {}
