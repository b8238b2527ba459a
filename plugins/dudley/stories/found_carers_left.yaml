title: A search starts again when the child leaves the carers whom it found
steps:
- include: fostering_plan
  with: { placement: K2, provider: PR4 }
- team_manager listActions: { status: open }
  has: { items: [{ code: create_pen_picture }] }
- social_worker completeAction: { actionId: $create_pen_picture }
- panel_administrator completeAction: { actionId: $send_pen_picture_to_internal_carers }
# The first record is dated after the pen picture.
- day: 2026-04-15
- social_worker submitForm: { form: family_finding_record, content: { beganOn: 2026-04-15, ownCarersResult: no_internal_resource } }
- team_manager listActions: { status: open }
  has: { items: [{ code: obtain_external_search_permission }] }
  lacks: { items: [{ code: create_pen_picture }, { code: send_pen_picture_to_internal_carers }] }
- social_worker completeAction: { actionId: $obtain_external_search_permission }
- social_worker completeAction: { actionId: $send_permission_to_placements_team }
- day: 2026-05-06
- panel_administrator completeAction: { actionId: $external_search_and_collate_responses }
- panel_administrator completeAction: { actionId: $pass_responses_to_workers }
- day: 2026-06-01
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-01, details: { end: X1, placementChange: CARPL } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-06-01, details: { start: P, legalStatus: C2, placement: U6, provider: PR4 } }
  name: episode
- team_manager listActions: { status: open }
  has: { items: [{ code: explore_sgo_and_transfer_with_carer }, { code: arrange_matching_meeting }] }
  lacks: { items: [{ code: create_pen_picture }] }
- day: 2026-07-06
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-07-06, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-07-06, details: { start: P, legalStatus: C2, placement: K2, provider: PR4 } }
  name: episode
- team_manager listActions: { status: open }
  has: { items: [{ code: create_pen_picture }] }
  lacks: { items: [{ code: explore_sgo_and_transfer_with_carer }, { code: arrange_matching_meeting }] }
- day: 2026-07-13
- social_worker submitForm: { form: family_finding_record, content: { beganOn: 2026-07-06 } }
- team_manager listActions: { status: open }
  has: { items: [{ code: create_pen_picture }] }
  lacks: { items: [{ code: explore_sgo_and_transfer_with_carer }] }
- day: 2026-08-03
- social_worker updateFormSubmission: { content: { pictureSentOn: 2026-07-20, ownCarersResult: no_internal_resource, outsideSearchFrom: 2026-08-03 } }
- team_manager listExceptions: {}
  finds: { DUD-DECISION-05: permission_missing }
- team_manager listActions: { status: open }
  has: { items: [{ code: obtain_external_search_permission }] }
