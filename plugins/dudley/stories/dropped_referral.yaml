title: A match can be booked if its referral was dropped, and the funding is signed off
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR4 }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: complete_and_send_arp_referral } }] }
- head_of_service cancelFollowUp: { followUpId: $complete_and_send_arp_referral, reason: The business case was sent last year. }
- day: 2026-04-08
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: head_of_service_lac_sign_off } }, { followUp: { code: chief_officer_sign_off } }] }
- panel_administrator completeTask: { followUpId: $head_of_service_lac_sign_off }
- panel_administrator completeTask: { followUpId: $chief_officer_sign_off }
- day: 2026-04-22
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: assemble_permanence_bundle } }] }
  lacks: { items: [{ followUp: { code: complete_and_send_arp_referral } }] }
