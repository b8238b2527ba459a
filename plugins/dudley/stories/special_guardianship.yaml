title: Special guardianship is recommended at the second review and referred within five working days
steps:
- include: at_the_early_panel
- panel_chair recordDecision:
    outcome: agreed
    rationale: An aunt offers a home.
    facts: { planDetermined: special_guardianship, firstPlanningMeetingOn: 2026-04-21 }
  finds: { DUD-DEADLINE-03: permanence_planning_meeting_late }
  gives:
    DUD-ACTION-03:
    - { code: allocate_sgo_worker }
    - { code: recommend_at_second_review }
    - { code: send_sgo_referral_form, responsibleRole: social_worker }
    - { code: recommend_initial_assessments_and_support_plans }
- day: 2026-05-21
- social_worker createCareEvent: { kind: review, startedOn: 2026-03-25 }
- social_worker createCareEvent: { kind: review, startedOn: 2026-05-20 }
- team_manager listExceptions: {}
  finds: { DUD-CHECKPOINT-01: { code: sgo_recommendation_missing_at_second_review, severity: information } }
- social_worker putCaseFact: { fact: sgoRecommendation, value: false }
- team_manager listExceptions: {}
  finds: { DUD-CHECKPOINT-01: { code: sgo_recommendation_missing_at_second_review, severity: warning } }
- social_worker completeTask: { followUpId: $recommend_at_second_review, completedOn: 2026-05-20 }
- team_manager listExceptions: {}
  clears: [DUD-CHECKPOINT-01]
# 25 May is a bank holiday.
- day: 2026-05-29
- team_manager listExceptions: {}
  finds: { DUD-DEADLINE-04: { code: sgo_referral_overdue, dueOn: 2026-05-28 } }
- social_worker completeTask: { followUpId: $send_sgo_referral_form }
- team_manager listExceptions: {}
  clears: [DUD-DEADLINE-04]
