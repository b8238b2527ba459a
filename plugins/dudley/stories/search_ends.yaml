title: A search for carers needs its result, and ends with a carer or with the plan
steps:
- include: fostering_plan
  with: { placement: K2, provider: PR4 }
- social_worker completeTask: { followUpId: $create_pen_picture }
- day: 2026-04-08
- social_worker submitForm:
    form: family_finding_record
    content: { beganOn: 2026-04-01, pictureSentOn: 2026-04-08, ownCarers: 40, ownCarersReached: 38 }
- day: 2026-04-22
- panel_administrator completeTask: { followUpId: $record_internal_search_result }
- team_manager listExceptions: {}
  finds: { DUD-ROUTE-07: internal_search_result_missing, DUD-ACTION-06: pen_picture_incomplete }
- social_worker updateFormSubmission: { content: { ownCarersResult: internal_carer_found } }
- team_manager listExceptions: {}
  clears: [DUD-ROUTE-07, DUD-ACTION-06]
# The carer withdraws, and an external search begins without permission.
- day: 2026-05-06
- social_worker updateFormSubmission: { content: { ownCarersResult: no_internal_resource, outsideSearchFrom: 2026-05-06 } }
- team_manager listExceptions: {}
  finds: { DUD-DECISION-05: permission_missing, DUD-ACTION-07: permission_not_sent_to_placements }
  says: [Pause the external search, E-mail a copy of the permission]
- day: 2026-06-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-06-01, details: { option: return_home } }
- team_manager listExceptions: {}
  clears: [DUD-DECISION-05, DUD-ACTION-07]
