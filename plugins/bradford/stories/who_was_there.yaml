title: The agenda and the minutes show who approved, who was there and who was not in the chair
steps:
- day: 2026-03-02
- include: a_year_with_parents
- include: booked
  with: { type: care_order_discharge, on: 2026-03-10 }
- social_worker submitPaperwork: { document: discharge_care_order_referral_form, approvals: [team_manager, service_manager] }
  status: 422
  has: { errors: [{ pointer: /approvals, code: post_not_held }] }
- team_manager submitPaperwork: { document: discharge_care_order_referral_form, approvals: [team_manager] }
  has: { findings: [{ code: approval_missing }] }
- panel_administrator createPerson: { reference: senior, name: Morgan Example, kind: staff, roles: [service_manager] }
- team_manager/senior submitPaperwork: { document: discharge_care_order_referral_form, approvals: [team_manager, service_manager] }
  lacks: { findings: [{ code: approval_missing }, { code: post_not_held }] }
- legal_adviser recordLegalAdvice: { givenBy: local_authority_lawyer, kind: advice_at_meeting, advice: The order can end. }
- panel_administrator appointMember: { role: iro_manager, name: Kit Harrow, personRef: panel_member }
- panel_member listLegalAdvice:
- day: 2026-03-10T17:00
- panel_administrator recordAttendance:
    present:
    - { role: head_of_service, capacity: member, personRef: panel_chair }
    - { role: social_work_service_manager, capacity: member }
    - { role: court_consultant, capacity: member }
    - { role: foster_carer, capacity: observer }
    - role: iro_manager
      capacity: member
      personRef: panel_member
      interests: [{ bookingId: $item.booking.id, interest: Knows the family., standsDown: true }]
- panel_member listLegalAdvice:
  status: 404
- panel_chair/stranger recordDecision: { outcome: approved, rationale: The child is safe at home. }
  status: 404
- panel_chair recordDecision: { outcome: approved, rationale: The child is safe at home. }
- panel_administrator draftMinutes:
- head_of_service approveSittingMinutes:
  status: 422
  has: { errors: [{ pointer: "", code: post_not_held }] }
- panel_administrator approveSittingMinutes: { onBehalfOf: Rowan Ashdown }
- panel_chair getMinutesPage:
  says: ["Kit Harrow, ", (observer)]
- panel_chair getMinutesPage: { part: restricted }
  says: [The order can end.]
- panel_member getMinutesPage: { part: restricted }
  omits: [The order can end.]
