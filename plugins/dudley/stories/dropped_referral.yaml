title: A match can be booked if its referral was dropped, and the funding is signed off
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR4 }
- team_manager listActions: { status: open }
  has: { items: [{ code: complete_and_send_arp_referral }] }
- head_of_service cancelFollowUp: { followUpId: $complete_and_send_arp_referral, reason: The business case was sent last year. }
- day: 2026-04-08
- team_manager listActions: { status: open }
  has: { items: [{ code: head_of_service_lac_sign_off }, { code: chief_officer_sign_off }] }
- panel_administrator completeAction: { actionId: $head_of_service_lac_sign_off }
- panel_administrator completeAction: { actionId: $chief_officer_sign_off }
- day: 2026-04-22
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- team_manager listActions: { status: open }
  has: { items: [{ code: assemble_permanence_bundle }] }
  lacks: { items: [{ code: complete_and_send_arp_referral }] }
