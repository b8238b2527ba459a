title: Children who wait too long for adoption, proceedings or a discharge are listed
steps:
- day: 2026-01-05
- include: child_in_care
  with: { ref: CH-1, born: 2022-04-02, since: 2025-07-07, status: E1, placement: U6 }
- social_worker createCareEvent: { kind: placed_for_adoption, startedOn: 2025-07-07 }
# 26 weeks are over today, and more than 26 weeks tomorrow.
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: placement_order_not_placed_over_26_weeks } }] }
- day: 2026-04-14
- team_manager listExceptions:
  finds:
    BRA-EXCEPTION-01: { code: placement_order_not_placed_over_26_weeks, ranOutOn: 2026-01-06 }
    BRA-EXCEPTION-02: { code: tor_placement_order_over_40_weeks, ranOutOn: 2026-04-14 }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-04-14, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-04-14, details: { start: P, legalStatus: E1, placement: A6 } }
- social_worker putCaseFact: { fact: adoptionApplicationLodgedOn, value: false }
- team_manager listExceptions:
  clears: [BRA-EXCEPTION-01, BRA-EXCEPTION-02]
- day: 2027-01-20
- team_manager listExceptions:
  finds:
    BRA-EXCEPTION-04: { code: adoptive_placement_over_26_weeks, ranOutOn: 2026-10-14 }
    BRA-EXCEPTION-05: { code: tor_adoptive_placement_over_40_weeks, ranOutOn: 2027-01-20 }
- social_worker putCaseFact: { fact: adoptionApplicationLodgedOn, value: 2027-01-20 }
- team_manager listExceptions:
  clears: [BRA-EXCEPTION-04, BRA-EXCEPTION-05]

# The plan is no longer adoption, and the order is revoked.
- include: child_in_care
  with: { ref: CH-2, born: 2020-04-02, since: 2026-01-19, status: E1, placement: U6 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-11-02, details: { option: permanent_fostering } }
- team_manager listExceptions:
  finds: { BRA-EXCEPTION-03: { code: placement_order_over_12_months, ranOutOn: 2027-01-20 } }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2027-01-20, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2027-01-20, details: { start: L, legalStatus: C2, placement: U6 } }
- team_manager listExceptions:
  clears: [BRA-EXCEPTION-03]

# At home under a care order, until it ends.
- include: child_in_care
  with: { ref: CH-3, born: 2020-04-02, since: 2026-01-19, status: C2, placement: P1 }
- team_manager listExceptions:
  finds: { BRA-EXCEPTION-07: { code: placed_with_parents_over_12_months, ranOutOn: 2027-01-20 } }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2027-01-20, details: { end: E4A } }
- team_manager listExceptions:
  clears: [BRA-EXCEPTION-07]

# In pre-proceedings, until they are issued.
- social_worker createCase: { reference: CH-4, dateOfBirth: 2024-04-02 }
- social_worker putCaseFact: { fact: ploLetterSentOn, value: 2026-09-19 }
- social_worker putCaseFact: { fact: inPreProceedings, value: true }
- team_manager listExceptions:
  finds: { BRA-EXCEPTION-06: { code: plo_over_4_months, ranOutOn: 2027-01-20 } }
- social_worker putCaseFact: { fact: proceedingsIssuedOn, value: 2027-01-20 }
- team_manager listExceptions:
  clears: [BRA-EXCEPTION-06]
