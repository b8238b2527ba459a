title: Staff count under either name of their post, and all who attend get the minutes
steps:
- day: 2026-03-02
- { include: revoked_order, with: { reference: CH-1 } }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- panel_administrator createBooking:
    { requestType: special_guardianship_support, requestedBy: children_in_care_social_worker, papers: [baaf_form_c, sgo_support_plan] }
  lacks: { findings: [{ code: booked_by_other_role }] }
- day: 2026-03-25
- panel_administrator recordAttendance:
    present:
    - { role: head_of_service_specialist_services, capacity: member }
    - { role: independent_reviewing_officer, capacity: substitute, substituteFor: iro_representative }
    - { role: supervising_social_worker, capacity: presenter }
    - { role: adoption_social_worker, capacity: presenter }
    - { role: children_in_care_social_worker, capacity: presenter, mode: remote }
  lacks: { quorum: [{ findings: [{ code: required_member_missing }] }] }
- panel_chair getBooking:
  lacks: { findings: [{ code: required_attendee_missing }] }
- panel_administrator recordAttendance:
    reason: Two posts were entered wrongly.
    present:
    - { role: head_of_service_specialist_services, capacity: member }
    - { role: iro_representative, capacity: member }
    - { role: deputy_head_of_service_specialist_services, capacity: member }
    - { role: supervising_social_worker, capacity: presenter }
    - { role: adoption_social_worker, capacity: presenter }
    - { role: social_worker, capacity: presenter, mode: remote }
- panel_chair getBooking:
  lacks: { findings: [{ code: required_attendee_missing }] }
- panel_chair recordDecision: { outcome: approved, rationale: The support plan meets the child's needs. }
- panel_administrator draftMinutes: {}
- panel_chair approveSittingMinutes: {}
- panel_administrator distributeMinutes: { sentTo: [panel_chair, social_worker, team_manager] }
  has: { missingRecipients: [{ role: iro_representative }] }
