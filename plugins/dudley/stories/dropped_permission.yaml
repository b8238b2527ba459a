title: A match can be booked after a search whose permission was dropped
steps:
- include: fostering_plan
  with: { placement: K2, provider: PR4 }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: create_pen_picture } }] }
- head_of_service cancelFollowUp: { followUpId: $create_pen_picture, reason: No carer of the council has room. }
- team_manager listTasks: { kind: action }
- head_of_service cancelFollowUp: { followUpId: $send_pen_picture_to_internal_carers, reason: No carer of the council has room. }
- team_manager listTasks: { kind: action }
- head_of_service cancelFollowUp: { followUpId: $record_internal_search_result, reason: No carer of the council has room. }
- day: 2026-04-08
- team_manager listTasks: { kind: action }
- head_of_service cancelFollowUp: { followUpId: $obtain_external_search_permission, reason: The court has ordered the search. }
- team_manager listTasks: { kind: action }
- head_of_service cancelFollowUp: { followUpId: $send_permission_to_placements_team, reason: The court has ordered the search. }
- day: 2026-04-15
- team_manager listTasks: { kind: action }
- panel_administrator completeTask: { followUpId: $external_search_and_collate_responses }
- day: 2026-04-22
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
