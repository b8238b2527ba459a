title: A hearing before the first plan is about that plan, and a later one is about the plan in force
steps:
- include: child
- day: 2025-04-01
- { include: heard, with: { day: 2025-04-01, request: permanence_plan_tracking, about: null, outcome: approved } }
- day: 2025-04-14
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-04-14, details: { option: return_home } }
- day: 2025-06-02
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: late } }] }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-06-02, details: { option: adoption } }
- day: 2025-07-01
- team_manager listExceptions:
  finds: { ANY-PLAN: late }
- social_worker listTasks:
  lacks: { items: [{ followUp: { code: tell_adoption_team } }] }
- { include: heard, with: { day: 2025-07-01, request: permanence_plan_tracking, about: null, outcome: approved } }
- team_manager listExceptions:
  clears: [ANY-PLAN]
- social_worker listTasks:
  gives: { ANY-ADOPTION: { code: tell_adoption_team } }
  lacks: { items: [{ followUp: { code: tell_carers } }] }
