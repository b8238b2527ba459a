title: A later plan is not overdue for a meeting or a review that came before it
steps:
- include: at_the_early_panel
- panel_chair recordDecision: { outcome: agreed, rationale: No relative can care for the child., facts: { planDetermined: adoption } }
- day: 2026-06-15
- social_worker createCareEvent: { kind: review, startedOn: 2026-03-25 }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-04-01 }
- social_worker createCareEvent: { kind: review, startedOn: 2026-06-10 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-06-15, details: { option: permanent_fostering } }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: initial_sections_overdue } }] }
- day: 2026-08-04
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-07-01 }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-08-04 }
- team_manager listExceptions: {}
  finds: { DUD-ACTION-01: { code: initial_sections_overdue, dueOn: 2026-06-30, certainty: certain } }
- day: 2026-09-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-09-01, details: { option: special_guardianship } }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: sgo_referral_overdue } }, { finding: { code: sgo_recommendation_missing_at_second_review } }] }
- day: 2026-10-12
- social_worker createCareEvent: { kind: review, startedOn: 2026-10-01 }
- team_manager listExceptions: {}
  finds: { DUD-DEADLINE-04: { code: sgo_referral_overdue, dueOn: 2026-10-08, certainty: certain } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ACTION-03: { code: send_sgo_referral_form, dueOn: 2026-10-08 } }
