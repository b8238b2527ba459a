title: A later record starts a new search, and a move alone does not
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- social_worker submitForm: { form: family_finding_record, content: { beganOn: 2026-04-01 } }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: create_pen_picture } }] }
- social_worker completeTask: { followUpId: $create_pen_picture }
- panel_administrator completeTask: { followUpId: $send_pen_picture_to_internal_carers }
- day: 2026-04-20
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-04-20, details: { end: X1, placementChange: CARPL } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-04-20, details: { start: P, legalStatus: C2, placement: U6, provider: PR1 } }
  name: episode
- day: 2026-05-11
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-05-11, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-05-11, details: { start: P, legalStatus: C2, placement: U6, provider: PR1 } }
  name: episode
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: record_internal_search_result } }] }
  lacks: { items: [{ followUp: { code: create_pen_picture } }, { followUp: { code: send_pen_picture_to_internal_carers } }] }
- social_worker updateFormSubmission: { content: { ownCarersResult: internal_carer_found } }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: explore_sgo_with_carer } }] }
- social_worker completeTask: { followUpId: $explore_sgo_with_carer }
# The carer withdraws.
- day: 2026-06-15
- social_worker submitForm: { form: family_finding_record, content: { beganOn: 2026-06-15 } }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: create_pen_picture } }] }
  lacks: { items: [{ followUp: { code: arrange_matching_meeting } }] }
- day: 2026-07-13
- social_worker updateFormSubmission: { content: { pictureSentOn: 2026-06-22, ownCarersResult: internal_carer_found } }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: explore_sgo_with_carer } }] }
