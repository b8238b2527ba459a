title: A task that was dropped for one match is needed for the next
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: explore_sgo_with_carer } }] }
- head_of_service cancelFollowUp: { followUpId: $explore_sgo_with_carer, reason: The carers have ruled it out in writing. }
- day: 2026-04-08
- panel_administrator completeTask: { followUpId: $arrange_matching_meeting }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: schedule_fostering_panel } }] }
  lacks: { items: [{ followUp: { code: explore_sgo_with_carer } }] }
- day: 2026-05-18
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-05-18, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-05-18, details: { start: P, legalStatus: C2, placement: U6, provider: PR1 } }
  name: episode
# No one has proposed the new carers yet.
- day: 2026-05-25
- team_manager listTasks: { kind: action }
  lacks: { items: [{ followUp: { code: explore_sgo_with_carer } }, { followUp: { code: arrange_matching_meeting } }, { followUp: { code: schedule_fostering_panel } }] }
- day: 2026-09-01
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-10-13 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: explore_sgo_with_carer } }, { followUp: { code: arrange_matching_meeting } }] }
