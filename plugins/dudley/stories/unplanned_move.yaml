title: After a move, the tasks of a match wait until someone proposes the new carers
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: arrange_matching_meeting } }] }
- day: 2026-05-18
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-05-18, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-05-18, details: { start: P, legalStatus: C2, placement: U6, provider: PR4 } }
  name: episode
- day: 2026-05-25
- team_manager listTasks: { kind: action }
  lacks: { items: [{ followUp: { code: arrange_matching_meeting } }, { followUp: { code: explore_sgo_with_carer } }, { followUp: { code: explore_sgo_and_transfer_with_carer } }, { followUp: { code: request_fee_reduction } }] }
- day: 2026-09-01
- social_worker submitForm:
    form: carer_talk
    content: { talkedOn: 2026-09-01, workers: [social_worker, fostering_permanency_worker], talkedAbout: [special_guardianship, transfer_to_council] }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: arrange_matching_meeting } }, { followUp: { code: request_fee_reduction } }] }
