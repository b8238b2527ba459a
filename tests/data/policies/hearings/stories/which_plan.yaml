title: A hearing is about the plan in force, unless it names the next
steps:
- { include: child, with: { placement: U6, option: return_home } }
- day: 2026-03-03
- { include: heard, with: { day: 2026-03-03, request: permanence_plan_tracking, about: null, outcome: approved } }
- day: 2026-05-05
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-23, details: { option: adoption } }
- team_manager listExceptions:
  finds: { ANY-PLAN: { code: late, dueOn: 2026-05-04 } }
- panel_administrator createSitting: { heldOn: 2026-05-07 }
- social_worker createBooking: { requestType: permanence_plan_tracking, about: the_aunt }
  status: 422
  has: { errors: [{ pointer: /about }] }
- day: 2026-05-12
- { include: heard, with: { day: 2026-05-12, request: permanence_plan_tracking, about: family_and_friends, outcome: approved } }
- panel_administrator getAgendaPage:
  says: ["About: Family and friends"]
- panel_administrator draftMinutes:
- panel_administrator getMinutesPage:
  says: ["About: Family and friends"]
- team_manager listExceptions:
  finds: { ANY-PLAN: late }
- day: 2026-09-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-06-16, details: { option: family_and_friends } }
- team_manager listExceptions:
  clears: [ANY-PLAN]

# The request itself names this plan.
- day: 2026-09-08
- { include: heard, with: { day: 2026-09-08, request: special_guardianship_support, about: null, outcome: approved } }
- day: 2027-01-05
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-10-20, details: { option: special_guardianship } }
- team_manager listExceptions:
  lacks: { items: [{ finding: { clauses: [ANY-PLAN] } }] }
