title: After a Placement Order is revoked, the child's carers come to panel
steps:
- day: 2026-01-05
- social_worker createCase: { reference: CH-1, dateOfBirth: 2010-04-02, service: child_permanence_team }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-03-03, details: { start: S, legalStatus: E1, placement: U6, provider: PR1 } }
  name: order
- social_worker submitForm: { form: revocation_work, content: { placementOrderRevocationDecidedOn: 2025-11-03, revocationApplicationOn: 2025-12-01 } }
- team_manager listExceptions:
  finds:
    DER-MEETING-01: { code: case_management_meeting_missing, since: 2025-11-03 }
    DER-ACTION-03: { code: children_in_care_social_worker_not_allocated, since: 2025-12-01 }
- social_worker updateFormSubmission:
    content: { placementOrderRevocationDecidedOn: 2025-11-03, revocationApplicationOn: 2025-12-01, caseManagementMeetingOn: 2026-01-05 }
- team_manager updateCase: { service: children_in_care, socialWorker: null }
- team_manager listExceptions:
  clears: [DER-MEETING-01]
  finds: { DER-ACTION-03: children_in_care_social_worker_not_allocated }
- team_manager updateCase: { socialWorker: social_worker }
- team_manager listExceptions:
  clears: [DER-ACTION-03]
- social_worker updateCareEvent: { careEventId: $order, endedOn: 2026-01-05 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: L, legalStatus: C2, placement: U6, provider: PR1 } }
- social_worker submitForm: { form: long_term_needs_assessment, content: { currentCarerOffersPermanence: true, meetsLongTermNeeds: true } }
# A Staying Put hearing is not the carers' assessment.
- panel_administrator createSitting: { heldOn: 2026-01-28 }
- include: booked_staying_put
- panel_administrator listTasks: { kind: notice, status: [open, completed, cancelled] }
  lacks: { items: [{ followUp: { code: booking_email } }] }
- day: 2026-01-28
- panel_chair recordDecision: { outcome: approved, rationale: Everybody agrees. }
- day: 2026-07-06
- team_manager listExceptions:
  finds: { DER-DEADLINE-05: { code: revocation_panel_overdue, dueOn: 2026-07-05 } }
- panel_administrator createSitting: { heldOn: 2026-07-29 }
- include: booked_match
- day: 2026-07-15
- panel_administrator listTasks: { kind: notice }
  gives:
    DER-ATTENDANCE-01:
    - { code: booking_email, dueOn: 2026-07-15, responsibleRole: supervising_social_worker }
    - { code: booking_email, dueOn: 2026-07-15, responsibleRole: adoption_social_worker }
- day: 2026-07-29
- panel_administrator recordAttendance: { present: [{ role: supervising_social_worker, capacity: presenter }] }
- panel_chair getBooking:
  finds: { DER-ATTENDANCE-01: required_attendee_missing }
- panel_administrator recordAttendance:
    reason: Two more joined.
    present:
    - { role: supervising_social_worker, capacity: presenter }
    - { role: adoption_social_worker, capacity: presenter }
    - { role: children_in_care_social_worker, capacity: presenter }
- panel_chair getBooking:
  clears: [DER-ATTENDANCE-01]
- panel_chair recordDecision: { outcome: approved, rationale: The carers meet the child's needs. }
- team_manager listExceptions:
  clears: [DER-DEADLINE-05]
- panel_chair withdrawDecision: { reason: It was entered for the wrong child. }
- team_manager listExceptions:
  finds: { DER-DEADLINE-05: revocation_panel_overdue }
