title: Each way to sign for a post needs that post
steps:
- day: 2026-03-02
- panel_administrator appointMember: { role: through_care_service_manager, name: Kit Harrow, personRef: stranger }
- include: a_year_with_parents
- include: booked
  with: { type: care_order_discharge, on: 2026-03-10 }
- legal_adviser recordLegalAdvice: { givenBy: head_of_service, kind: advice_at_meeting, advice: The order can end. }
  status: 422
  has: { errors: [{ pointer: /givenBy, code: post_not_held }] }
- panel_chair recordUrgentDecision:
    requestType: placement_with_parents
    decidedBy: head_of_service
    outcome: approved
    rationale: The child is safe at home.
    reason: The court sits tomorrow.
  status: 422
  has: { errors: [{ pointer: /decidedBy, code: post_not_held }] }
- social_worker updateCase: { people: [{ role: team_manager, person: social_worker }] }
  status: 422
  has: { errors: [{ pointer: /people, code: post_not_held }] }
- social_worker submitForm:
    form: exception_report_form
    content:
      childName: Wren Example
      cassNumber: CH-1
      circumstances: [{ circumstance: plo_over_4_months }]
      reasonsForLackOfProgress: [{ reason: The assessment came late. }]
      socialWorkerSignature: { name: Sue Example, signedOn: 2026-03-02 }
- social_worker updateFormSubmission: &signed { content: { teamManagerSignature: { name: Kit Harrow, signedOn: 2026-03-02 } } }
  status: 422
  has: { errors: [{ pointer: /content/teamManagerSignature, code: post_not_held }] }
- team_manager updateFormSubmission: *signed
- social_worker updateFormSubmission: { content: { childName: Wren A. Example } }
- day: 2026-03-10T17:00
- panel_administrator recordAttendance:
    present:
    - { role: head_of_service, capacity: member, personRef: panel_chair }
    - { role: social_work_service_manager, capacity: member }
    - { role: court_consultant, capacity: member }
- panel_chair/stranger recordDecision: &decision { outcome: approved, rationale: The child is safe at home., onBehalfOf: Rowan Ashdown }
  status: 422
  has: { errors: [{ pointer: "", code: post_not_held }] }
- panel_administrator recordDecision: *decision
- panel_administrator listTasks: { kind: record, code: minutes }
  name: records
- panel_chair/stranger approveMinutes: &minutes { recordId: $records.items.0.id }
  status: 422
  has: { errors: [{ pointer: "", code: post_not_held }] }
- panel_chair approveMinutes: *minutes
