title: A child gets a plan, and a plan of permanent fostering goes to the next panel
steps:
- day: 2026-01-05
- { include: fostered_child, with: { reference: CH-1 } }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2025-06-10 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-06-23 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-09-15 }
- social_worker putCaseFact: { fact: decisionCannotLiveWithFamilyOn, value: 2025-12-01 }
- social_worker putCaseFact: { fact: gatewayDecisionOn, value: 2025-12-08 }
- social_worker putCaseFact: { fact: gatewayOutcome, value: agreed }
- team_manager listExceptions:
  finds:
    DER-PRINCIPLE-03: { code: permanence_plan_missing, since: 2025-12-01 }
    DER-ROUTE-02: { code: permanence_planning_meeting_missing, since: 2025-12-08 }
    DER-ROUTE-03: { code: plan_not_before_second_review, since: 2025-09-15 }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-01-05 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: residential_care } }
  finds: { DER-OPTION-09: option_not_in_policy }
- social_worker updateCareEvent: { details: { option: permanent_fostering } }
  clears: [DER-OPTION-09]
- team_manager listExceptions:
  clears: [DER-PRINCIPLE-03, DER-ROUTE-02, DER-ROUTE-03]
  finds: { DER-BOOKING-01: { code: permanent_fostering_not_booked, dueOn: 2026-01-28 } }
- panel_administrator createSitting: { heldOn: 2026-01-28 }
# A booking about something else changes nothing.
- include: booked_staying_put
- team_manager listExceptions:
  finds: { DER-BOOKING-01: permanent_fostering_not_booked }
- include: booked_match
- team_manager listExceptions:
  clears: [DER-BOOKING-01]
- day: 2026-01-28
- panel_chair recordDecision: { outcome: rejected, rationale: The carers are about to retire. }
- day: 2026-03-02
- team_manager listExceptions:
  clears: [DER-BOOKING-01]
# The plan is agreed again, and the match is recorded without the panel.
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: permanent_fostering } }
- team_manager listExceptions:
  finds: { DER-BOOKING-01: { code: permanent_fostering_not_booked, dueOn: 2026-03-25 } }
- social_worker updateCareEvent: { careEventId: $home, endedOn: 2026-03-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: P, legalStatus: C2, placement: U4, provider: PR1 } }
- team_manager listExceptions:
  finds: { DER-ROUTE-04: { code: must_be_heard_at_panel, since: 2026-03-02 } }
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- include: booked_match
- day: 2026-03-25
- panel_chair recordDecision: { outcome: approved, rationale: The new carers meet the child's needs. }
- team_manager listExceptions:
  clears: [DER-ROUTE-04, DER-BOOKING-01]
