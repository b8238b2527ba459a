title: The conditions of long-term fostering are shown with a decision, and then on the list
steps:
- day: 2026-03-02
- { include: child, with: { born: 2015-04-02, on: 2025-01-06, status: C2, placement: U6 } }
- social_worker putCaseFact:
    { fact: longTermFosteringConditions, value: [placement_plan_prepared, childs_wishes_considered, welfare_safeguarded, carer_committed] }
- head_of_service recordUrgentDecision:
    { requestType: permanent_fostering_match, decidedBy: head_of_service, outcome: approved, rationale: The carers need an answer. }
  finds: { ENG-FOSTERING-01: long_term_fostering_conditions_not_met }
  says: [reviewing officer consulted]
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: long_term_fostering_conditions_not_met } }] }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-03-02, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: T, legalStatus: C2, placement: U4 } }
- day: 2026-03-09
- team_manager listExceptions:
  finds: { ENG-FOSTERING-01: long_term_fostering_conditions_not_met }
- social_worker putCaseFact:
    fact: longTermFosteringConditions
    value: [placement_plan_prepared, childs_wishes_considered, welfare_safeguarded, carer_committed, reviewing_officer_consulted, relatives_consulted]
- team_manager listExceptions:
  clears: [ENG-FOSTERING-01]
