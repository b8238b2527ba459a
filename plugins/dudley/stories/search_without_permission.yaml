title: A search outside without permission, and a match that is refused
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- day: 2026-05-20
- social_worker submitForm:
    form: family_finding_record
    content: { beganOn: 2026-04-01, pictureSentOn: 2026-04-08, ownCarersResult: no_internal_resource, repliesGatheredOn: 2026-05-19 }
- social_worker getCaseOverview: {}
  finds: { DUD-ROUTE-07: permission_missing }
- social_worker completeTask: { followUpId: $obtain_external_search_permission, completedOn: 2026-05-20 }
- social_worker getCaseOverview: {}
  clears: [DUD-ROUTE-07]
- social_worker updateFormSubmission: { content: { ownCarersResult: internal_carer_found } }
- social_worker getCaseOverview: {}
  gives: { DUD-ROUTE-04: { route: internal_match }, DUD-ROUTE-05: { nextStep: explore_sgo_with_carer } }
- social_worker completeTask: { followUpId: $explore_sgo_with_carer }
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-06-09 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- day: 2026-06-09T16:00
- head_of_service recordDecision: { outcome: refused, rationale: The carers plan to move abroad., decidedBy: head_of_service }
- social_worker submitForm: { form: family_finding_record, content: { beganOn: 2026-06-09 } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-07: { code: create_pen_picture } }
