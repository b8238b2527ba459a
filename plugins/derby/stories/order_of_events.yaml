title: A plan or a meeting counts according to what came before it
steps:
- day: 2026-01-05
- { include: fostered_child, with: { reference: CH-1 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-09-01, details: { option: return_home } }
- social_worker putCaseFact: { fact: gatewayDecisionOn, value: 2025-12-08 }
- social_worker putCaseFact: { fact: gatewayOutcome, value: agreed }
- social_worker putCaseFact: { fact: proceedingsDeadlineOn, value: 2026-06-08 }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-01-05 }
- team_manager updateCase: { service: children_in_care }
# The old plan to return home does not answer the decision.
- day: 2026-06-10
- social_worker putCaseFact: { fact: decisionCannotLiveWithFamilyOn, value: 2026-06-08 }
- team_manager listExceptions:
  finds: { DER-PRINCIPLE-03: { code: permanence_plan_missing, since: 2026-06-08 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-06-10, details: { option: permanent_fostering } }
# A second meeting does not make the first one late.
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-06-10 }
- team_manager listExceptions:
  clears: [DER-PRINCIPLE-03]
  lacks: { items: [{ finding: { code: permanence_planning_meeting_late } }] }
# The case had another plan when it was transferred.
- team_manager listTasks: { code: allocate_single_assessment }
  lacks: { items: [{ followUp: { status: open } }] }
