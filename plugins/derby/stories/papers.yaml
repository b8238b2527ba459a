title: A match with agency carers loses its place for late papers, and gets it back
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- social_worker createCase: { reference: CH-1, dateOfBirth: 2017-05-04, service: children_in_care }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-06-02, details: { start: S, legalStatus: C2, placement: U6, provider: PR4 } }
- social_worker createBooking: { requestType: placement_move }
  refused: { DER-ROLE-07: request_type_not_panel_business }
- team_manager createBooking: { requestType: permanent_fostering_match }
  finds: { DER-BOOKING-04: booked_by_other_role }
- team_manager withdrawBooking: { reason: The social worker books. }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: match
  clears: [DER-ROLE-07, DER-BOOKING-04]
  finds: { DER-PAPERWORK-13: paperwork_incomplete }
  gives:
    DER-BOOKING-05: { reminderOn: 2026-03-11 }
    DER-PAPERWORK-01: { paperworkDueOn: 2026-03-18 }
- social_worker listTasks: { mine: true }
  gives: { DER-GUIDANCE-10: [{ code: invite_transfer_to_council }, { code: offer_matching_allowance }] }
- social_worker submitPaperwork: { document: updated_single_assessment, contents: [long_term_placement_suitability, voice_of_child] }
  finds: { DER-PAPERWORK-16: assessment_content_incomplete }
- social_worker submitPaperwork:
    document: updated_single_assessment
    contents: [long_term_placement_suitability, voice_of_child, childs_wishes_and_feelings, carers_views, iro_views, other_significant_persons_views]
  clears: [DER-PAPERWORK-16]
- social_worker submitPaperwork: { document: last_statutory_review_minutes }
- social_worker submitPaperwork: { document: agency_ssw_report }
- day: 2026-03-18
- panel_administrator listTasks: { mine: true }
  gives:
    DER-BOOKING-05: { code: reminder, dueOn: 2026-03-11 }
    DER-PAPERWORK-18: { code: papers_to_chair, dueOn: 2026-03-18 }
- day: 2026-03-19
- team_manager getBooking:
  has: { booking: { status: removed_from_list } }
  finds: { DER-PAPERWORK-01: paperwork_late }
  gives: { DER-REMOVAL-01: { code: removed_from_list, responsibleRole: team_manager } }
- panel_chair overridePaperworkRemoval: { requestedBy: social_worker, decidedBy: head_of_service_specialist_services, reason: It comes today. }
  refused: { DER-REMOVAL-02: role_not_authorised }
- panel_chair overridePaperworkRemoval: { requestedBy: team_manager, decidedBy: head_of_service_specialist_services, reason: It comes today. }
  has: { booking: { status: listed } }
  clears: [DER-REMOVAL-02]
# The chronology had come in time, but had not been entered.
- panel_administrator submitPaperwork: { document: child_chronology, receivedAt: "2026-03-17T09:00:00Z" }
  clears: [DER-PAPERWORK-01, DER-PAPERWORK-13]
  gives: { DER-PAPERWORK-14: { paperworkComplete: true, optionalMissing: [life_story_work] } }
# The same carers as special guardians.
- panel_administrator createSitting: { heldOn: 2026-04-29 }
- include: booked_guardianship
- team_manager submitPaperwork: { document: sgo_financial_form_hos_approved, approvals: [team_manager] }
  finds: { DER-PAPERWORK-15: paperwork_incomplete }
- head_of_service submitPaperwork: { document: sgo_financial_form_hos_approved, approvals: [head_of_service] }
  clears: [DER-PAPERWORK-15]
# A new version of the form needs the approval again.
- social_worker submitPaperwork: { document: sgo_financial_form_hos_approved, reference: DOC-2 }
  finds: { DER-PAPERWORK-15: paperwork_incomplete }
- head_of_service submitPaperwork: { document: sgo_financial_form_hos_approved, approvals: [head_of_service] }
  clears: [DER-PAPERWORK-15]
