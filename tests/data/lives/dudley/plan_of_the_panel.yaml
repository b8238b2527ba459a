title: The forgotten child is overdue, the panel's plan is entered once, and its tasks end with it
steps:
- day: 2026-07-01
- include: enters
  with: { on: 2026-01-05, status: C2, placement: U6 }
- team_manager listExceptions:
  finds:
    DUD-DEADLINE-01: { code: early_permanence_panel_overdue, certainty: certain }
    ENG-PLAN-01: statutory_permanence_plan_overdue
- panel_administrator createSitting: { panel: early_permanence_panel, heldOn: 2026-07-06 }
- social_worker createBooking: { requestType: early_permanence_consideration }
- day: 2026-07-06T16:00
- panel_chair recordDecision: { outcome: agreed, rationale: No relative can care., facts: { planDetermined: adoption } }
- team_manager listExceptions:
  clears: [ENG-PLAN-01]
- day: 2026-09-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-09-01, details: { option: permanent_fostering } }
- panel_administrator listTasks: { code: allocate_family_finder, status: [open, completed, cancelled] }
  has: { items: [{ followUp: { status: cancelled, details: { cancelledBecause: plan_ended } } }, { followUp: { status: open, clauses: [DUD-ACTION-01] } }] }
# A ratified match breaks down, and the work on a match begins again once the new carers are proposed.
- social_worker completeTask: { followUpId: $explore_sgo_with_carer }
- day: 2026-10-13T16:00
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-10-13 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- panel_chair recordRecommendation: { outcome: ratified, rationale: The child is settled there. }
- head_of_service recordDecision: { outcome: ratified, rationale: A good match., decidedBy: head_of_service }
- social_worker listTasks: { mine: true }
  omits: [explore_sgo_with_carer]
- day: 2027-02-01
- include: moves
  with: { on: 2027-02-01, status: C2, placement: U6, why: CREQB }
- social_worker listTasks: { mine: true }
  omits: [explore_sgo_with_carer]
- day: 2027-03-01
- social_worker submitForm: { form: matching_meeting_report, content: { metOn: 2027-03-01, chair: fostering_team_manager } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-05: { code: explore_sgo_with_carer } }
