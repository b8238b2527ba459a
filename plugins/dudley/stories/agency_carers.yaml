title: A match with an agency's carers is booked before the talk, the lower fee and the signatures
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR4 }
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  gives: { DUD-ROUTE-04: { route: ifa_match }, DUD-ROUTE-06: { nextStep: explore_sgo_and_transfer_with_carer } }
  finds: { DUD-ACTION-05: fee_reduction_not_requested }
- day: 2026-04-08
- social_worker submitForm: { form: carer_talk, content: { talkedOn: 2026-04-08, workers: [social_worker], talkedAbout: [special_guardianship] } }
  gives: { DUD-ACTION-04: { missingRoles: [fostering_permanency_worker], missingTopics: [transfer_to_council] } }
- team_manager listExceptions: {}
  finds:
    DUD-ACTION-04: carer_talk_incomplete
    DUD-ACTION-05: fee_reduction_not_requested
    DUD-DECISION-03: arp_sign_off_missing
    DUD-ROUTE-06: matching_meeting_missing
  has: { items: [{ step: { responsibleRole: social_worker, taskCodes: [complete_and_send_arp_referral] } }] }
- day: 2026-04-15
- social_worker submitForm:
    form: carer_talk
    content: { talkedOn: 2026-04-15, workers: [social_worker, fostering_permanency_worker], talkedAbout: [special_guardianship], transferRuledOut: true }
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-06: [{ code: request_fee_reduction }, { code: complete_and_send_arp_referral }] }
- panel_administrator completeTask: { followUpId: $arrange_matching_meeting }
- social_worker completeTask: { followUpId: $request_fee_reduction }
- social_worker completeTask: { followUpId: $complete_and_send_arp_referral }
- team_manager listExceptions: {}
  has: { items: [{ step: { responsibleRole: head_of_service, taskCodes: [head_of_service_lac_sign_off] } }] }
- head_of_service listTasks: { mine: true }
  gives: { DUD-ROUTE-06: { code: head_of_service_lac_sign_off } }
- social_worker completeTask: { followUpId: $head_of_service_lac_sign_off }
  status: 422
  has: { errors: [{ code: post_not_held }] }
- head_of_service completeTask: { followUpId: $head_of_service_lac_sign_off }
- team_manager listExceptions: {}
  finds: { DUD-DECISION-03: arp_sign_off_missing }
  clears: [DUD-ACTION-04, DUD-ACTION-05, DUD-ROUTE-06]
  has: { items: [{ step: { responsibleRole: panel_administrator, taskCodes: [chief_officer_sign_off] } }] }
- panel_administrator completeTask: { followUpId: $chief_officer_sign_off }
- team_manager listExceptions: {}
  clears: [DUD-DECISION-03]
- social_worker getBooking: {}
  gives: { DUD-ROUTE-06: { nextStep: assemble_permanence_bundle } }
