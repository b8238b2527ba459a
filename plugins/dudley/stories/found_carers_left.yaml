title: A search starts again when the child leaves the carers whom it found
steps:
- include: fostering_plan
  with: { placement: K2, provider: PR4 }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: create_pen_picture } }] }
- social_worker completeTask: { followUpId: $create_pen_picture }
- panel_administrator completeTask: { followUpId: $send_pen_picture_to_internal_carers }
# The first record is dated after the pen picture.
- day: 2026-04-15
- social_worker submitForm: { form: family_finding_record, content: { beganOn: 2026-04-15, ownCarersResult: no_internal_resource } }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: obtain_external_search_permission } }] }
  lacks: { items: [{ followUp: { code: create_pen_picture } }, { followUp: { code: send_pen_picture_to_internal_carers } }] }
- social_worker completeTask: { followUpId: $obtain_external_search_permission }
- social_worker completeTask: { followUpId: $send_permission_to_placements_team }
- day: 2026-05-06
- panel_administrator completeTask: { followUpId: $external_search_and_collate_responses }
- panel_administrator completeTask: { followUpId: $pass_responses_to_workers }
- day: 2026-06-01
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-01, details: { end: X1, placementChange: CARPL } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-06-01, details: { start: P, legalStatus: C2, placement: U6, provider: PR4 } }
  name: episode
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: explore_sgo_and_transfer_with_carer } }, { followUp: { code: arrange_matching_meeting } }] }
  lacks: { items: [{ followUp: { code: create_pen_picture } }] }
- day: 2026-07-06
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-07-06, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-07-06, details: { start: P, legalStatus: C2, placement: K2, provider: PR4 } }
  name: episode
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: create_pen_picture } }] }
  lacks: { items: [{ followUp: { code: explore_sgo_and_transfer_with_carer } }, { followUp: { code: arrange_matching_meeting } }] }
- day: 2026-07-13
- social_worker submitForm: { form: family_finding_record, content: { beganOn: 2026-07-06 } }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: create_pen_picture } }] }
  lacks: { items: [{ followUp: { code: explore_sgo_and_transfer_with_carer } }] }
- day: 2026-08-03
- social_worker updateFormSubmission: { content: { pictureSentOn: 2026-07-20, ownCarersResult: no_internal_resource, outsideSearchFrom: 2026-08-03 } }
- team_manager listExceptions: {}
  finds: { DUD-DECISION-05: permission_missing }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: obtain_external_search_permission } }] }
