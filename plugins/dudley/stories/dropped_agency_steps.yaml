title: Dropped tasks do not hold up a match with an agency's carers, and end no finding
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR4 }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: request_fee_reduction } }] }
- head_of_service cancelFollowUp: { followUpId: $request_fee_reduction, reason: A contract fixes the fee. }
- head_of_service cancelFollowUp: { followUpId: $complete_and_send_arp_referral, reason: The business case was agreed last year. }
- day: 2026-04-08
- social_worker submitForm:
    form: carer_talk
    content: { talkedOn: 2026-04-08, workers: [social_worker, fostering_permanency_worker], talkedAbout: [special_guardianship, transfer_to_council] }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: head_of_service_lac_sign_off } }, { followUp: { code: chief_officer_sign_off } }] }
  lacks: { items: [{ followUp: { code: request_fee_reduction } }, { followUp: { code: complete_and_send_arp_referral } }, { followUp: { code: schedule_fostering_panel } }] }
- day: 2026-04-15
- head_of_service cancelFollowUp: { followUpId: $arrange_matching_meeting, reason: The carers have met everyone. }
- head_of_service cancelFollowUp: { followUpId: $head_of_service_lac_sign_off, reason: The Chief Officer signs alone. }
- team_manager listTasks: { kind: action }
  lacks: { items: [{ followUp: { code: schedule_fostering_panel } }] }
- panel_administrator completeTask: { followUpId: $chief_officer_sign_off }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: schedule_fostering_panel } }] }
- day: 2026-04-22
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- team_manager listExceptions: {}
  finds:
    DUD-ACTION-05: fee_reduction_not_requested
    DUD-DECISION-03: arp_sign_off_missing
    DUD-ROUTE-06: matching_meeting_missing
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: assemble_permanence_bundle } }] }
  lacks: { items: [{ followUp: { code: request_fee_reduction } }, { followUp: { code: arrange_matching_meeting } }, { followUp: { code: head_of_service_lac_sign_off } }] }
