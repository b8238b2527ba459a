title: A plan for adoption involves the adoption team, has its own plan, and goes to its own forum
steps:
- day: 2026-04-13
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-13, details: { option: adoption } }
- team_manager listExceptions:
  finds:
    ERY-ROLE-01: adoption_team_not_consulted
    ERY-FORM-01: [adoption_referral_form_missing, adoption_team_manager_not_invited]
- social_worker submitForm:
    form: adoption_referral
    content: { teamConsultedOn: 2026-03-30, referredOn: 2026-04-13, managerInvitedOn: 2026-04-13 }
- team_manager listExceptions:
  clears: [ERY-ROLE-01, ERY-FORM-01]

- day: 2026-04-21
- include: endorsed
  with: { on: 2026-04-20, option: adoption }
- team_manager listExceptions:
  finds: { ERY-PAPERWORK-01: adoption_plan_missing }
- day: 2026-05-12
- social_worker submitForm: { form: adoption_core_group_meeting, content: { heldOn: 2026-04-27 } }
- social_worker submitForm: { form: adoption_core_group_meeting, content: { heldOn: 2026-05-11 } }
- team_manager listExceptions:
  finds: { ERY-DEADLINE-03: { code: adoption_plan_overdue, dueOn: 2026-05-11 } }
- social_worker submitForm: { form: adoption_plan, content: { writtenOn: 2026-05-12 } }
- team_manager listExceptions:
  clears: [ERY-PAPERWORK-01, ERY-DEADLINE-03]
  finds: { ERY-DISTRIBUTION-02: adoption_plan_not_circulated }
- social_worker completeTask: { followUpId: $adoption_plan, sentTo: [adoption_core_group_members] }
  has: { status: open }
- social_worker completeTask: { followUpId: $adoption_plan, sentTo: [independent_reviewing_officer] }
- team_manager listExceptions:
  clears: [ERY-DISTRIBUTION-02]

# Neither another review nor the Permanency Panel replaces the Adoption Panel.
- day: 2026-06-21
- include: endorsed
  with: { on: 2026-06-15, option: adoption }
- panel_administrator createSitting: { heldOn: 2026-07-15, startTime: "13:00" }
- social_worker createBooking: { requestType: special_guardianship_support }
  finds: { ERY-ROUTE-01: wrong_forum }
- social_worker withdrawBooking: { reason: It is the wrong panel. }
- social_worker createBooking: { requestType: permanence_option_advice }
  clears: [ERY-ROUTE-01]
- team_manager listExceptions:
  finds: { ERY-DEADLINE-04: { code: adoption_presentation_overdue, dueOn: 2026-06-20 }, ERY-CHECKPOINT-03: adoption_plan_not_reviewed }
- social_worker updateFormSubmission: { content: { discussedAdoptionPlan: true } }
- social_worker createCareEvent: { kind: placed_for_adoption, startedOn: 2026-06-21 }
- team_manager listExceptions:
  clears: [ERY-DEADLINE-04, ERY-CHECKPOINT-03]
