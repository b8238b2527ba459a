title: Carers are looked for on behalf of a child in a children's home
steps:
- include: fostering_plan
  with: { placement: K2, provider: PR4 }
- social_worker getCaseOverview: {}
  gives: { DUD-ROUTE-04: { route: family_finding }, DUD-ROUTE-07: { nextStep: create_pen_picture } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-07: { code: create_pen_picture } }
- social_worker completeTask: { followUpId: $create_pen_picture }
- day: 2026-04-08
- social_worker submitForm:
    form: family_finding_record
    content: { beganOn: 2026-04-01, pictureSentOn: 2026-04-08, ownCarers: 40, ownCarersReached: 38 }
  gives: { DUD-ACTION-06: { missingParts: [2 carers not sent] } }
- team_manager listExceptions: {}
  finds: { DUD-ACTION-06: pen_picture_incomplete }
- day: 2026-04-29
- social_worker updateFormSubmission:
    content:
      ownCarersReached: 40
      ownCarersResult: no_internal_resource
      allowedOn: 2026-04-27
      allowedBy: team_manager
      allowedInWriting: false
      outsideSearchFrom: 2026-04-29
- team_manager listExceptions: {}
  finds:
    DUD-DECISION-05: [permission_not_written, permission_not_by_service_manager]
    DUD-ACTION-07: permission_not_sent_to_placements
  clears: [DUD-ACTION-06]
- social_worker updateFormSubmission: { content: { allowedOn: 2026-04-29, allowedBy: service_manager, allowedInWriting: true } }
- social_worker completeTask: { followUpId: $send_permission_to_placements_team }
- team_manager listExceptions: {}
  clears: [DUD-DECISION-05, DUD-ACTION-07]
- day: 2026-05-20
- panel_administrator updateFormSubmission: { content: { repliesGatheredOn: 2026-05-19, repliesToSocialWorkerOn: 2026-05-20 } }
- team_manager listExceptions: {}
  finds: { DUD-ACTION-08: responses_not_passed_on }
- panel_administrator completeTask: { followUpId: $pass_responses_to_workers }
- team_manager listExceptions: {}
  clears: [DUD-ACTION-08]
- social_worker getCaseOverview: {}
  gives: { DUD-ROUTE-08: { route: ifa_match, nextStep: explore_sgo_and_transfer_with_carer } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-06: { code: request_fee_reduction } }
