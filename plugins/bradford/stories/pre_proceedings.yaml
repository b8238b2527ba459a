title: A new letter starts pre-proceedings again, and an interim care order ends them
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2021-04-02 }
  name: wren
- social_worker putCaseFact: { fact: preProceedingsEndedOn, value: 2025-04-01 }
- social_worker putCaseFact: { fact: ploLetterSentOn, value: 2025-10-06 }
- social_worker putCaseFact: { fact: proceedingsIssuedOn, value: null }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-EXCEPTION-06: { code: plo_over_4_months, dueOn: 2026-02-06 } }
- team_manager getCaseOverview:
  gives: { BRA-TRACKER-03: { candidateSections: [G] } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C1, placement: U6 } }
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-EXCEPTION-06]
# A Placement Order that the plan seeks is not in force.
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: adoption, orders: [care_order, placement_order] } }
- team_manager getCaseOverview:
  gives:
    BRA-TRACKER-03: { candidateSections: [C] }
    BRA-OPTION-05: { earlyPermanenceConsiderationRequired: true }
