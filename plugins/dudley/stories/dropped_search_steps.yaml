title: A search for carers passes over each dropped task
steps:
- include: fostering_plan
  with: { placement: K2, provider: PR4 }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: create_pen_picture } }] }
- day: 2026-04-02
- head_of_service cancelFollowUp: { followUpId: $create_pen_picture, reason: A neighbouring council does this. }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: send_pen_picture_to_internal_carers } }] }
  lacks: { items: [{ followUp: { code: create_pen_picture } }] }
- day: 2026-04-03
- head_of_service cancelFollowUp: { followUpId: $send_pen_picture_to_internal_carers, reason: A neighbouring council does this. }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: record_internal_search_result } }] }
  lacks: { items: [{ followUp: { code: send_pen_picture_to_internal_carers } }] }
- day: 2026-04-04
- head_of_service cancelFollowUp: { followUpId: $record_internal_search_result, reason: A neighbouring council does this. }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: obtain_external_search_permission } }] }
  lacks: { items: [{ followUp: { code: record_internal_search_result } }] }
- day: 2026-04-05
- head_of_service cancelFollowUp: { followUpId: $obtain_external_search_permission, reason: A neighbouring council does this. }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: send_permission_to_placements_team } }] }
  lacks: { items: [{ followUp: { code: obtain_external_search_permission } }] }
- day: 2026-04-06
- head_of_service cancelFollowUp: { followUpId: $send_permission_to_placements_team, reason: A neighbouring council does this. }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: external_search_and_collate_responses } }] }
  lacks: { items: [{ followUp: { code: send_permission_to_placements_team } }] }
- day: 2026-04-07
- head_of_service cancelFollowUp: { followUpId: $external_search_and_collate_responses, reason: A neighbouring council does this. }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: pass_responses_to_workers } }] }
  lacks: { items: [{ followUp: { code: external_search_and_collate_responses } }] }
- day: 2026-04-08
- head_of_service cancelFollowUp: { followUpId: $pass_responses_to_workers, reason: A neighbouring council does this. }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: explore_sgo_and_transfer_with_carer } }] }
  lacks: { items: [{ followUp: { code: pass_responses_to_workers } }] }
