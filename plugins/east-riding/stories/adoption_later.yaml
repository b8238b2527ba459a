title: The adoption team is invited to the first review that endorses adoption
steps:
- day: 2026-04-13
- include: in_care
- social_worker submitForm: { form: adoption_referral, content: { teamConsultedOn: 2026-03-30, managerInvitedOn: 2026-03-30 } }
- day: 2026-04-20
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-20, details: { option: return_home } }
- include: endorsed
  with: { on: 2026-04-20, option: return_home }

- day: 2026-09-01
- include: endorsed
  with: { on: 2026-09-01, option: adoption }
- team_manager listExceptions:
  finds: { ERY-FORM-01: adoption_referral_form_missing }
- team_manager listCheckpoints:
  finds: { ERY-ROLE-01: adoption_representative_not_invited }

- day: 2026-09-07
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-09-07, details: { option: adoption } }
- social_worker submitForm: { form: adoption_referral, content: { referredOn: 2026-09-07, managerInvitedOn: 2026-09-07 } }
- day: 2026-10-19
- include: endorsed
  with: { on: 2026-10-19, option: adoption }
- team_manager listExceptions:
  clears: [ERY-FORM-01]
- team_manager listCheckpoints:
  finds: { ERY-ROLE-01: { code: adoption_representative_not_invited, since: 2026-09-01 } }
