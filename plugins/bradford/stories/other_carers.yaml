title: What was recorded about one home ends when the child leaves it
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2021-04-02, since: 2026-01-05, status: C2, placement: U3 }
- social_worker submitForm: { form: permanence_plan, content: { option: family_and_friends, placementIntendedAsPermanent: true } }
  finds: { BRA-OPTION-02: carer_parental_responsibility_expected }
- social_worker putCaseFact: { fact: meetsLongTermNeeds, value: false }
- social_worker putCaseFact: { fact: adoptionRequestedOn, value: 2026-03-02 }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-URGENT-DECISION-02: adoption_request_not_discussed }
- day: 2026-06-01
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-01, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-06-01, details: { start: P, legalStatus: C2, placement: U3 } }
  name: episode
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-URGENT-DECISION-02]
- team_manager getCaseOverview:
  lacks: { plan: { findings: [{ code: carer_parental_responsibility_expected }] } }
  has: { route: { byClause: { BRA-ROUTE-05: { referralAvailable: false } } } }

# A placement with relatives that is coded as long-term is meant to last.
- include: child_in_care
  with: { ref: CH-2, born: 2021-04-02, since: 2026-01-05, status: C2, placement: U1 }
- team_manager getCaseOverview:
  finds: { BRA-OPTION-02: carer_parental_responsibility_expected }

- include: child_in_care
  with: { ref: CH-3, born: 2008-08-03, since: 2024-09-02, status: C2, placement: K3 }
- social_worker submitForm: { form: permanence_plan, content: { option: leaving_care_group_living, moveInOn: 2024-09-02 } }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-OPTION-14: stay_exceeded }
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-01, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-06-01, details: { start: P, legalStatus: C2, placement: P2 } }
  name: episode
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-OPTION-14]

# A match with the next carers does not make the present placement permanent.
- day: 2026-06-02T17:00
- include: child_in_care
  with: { ref: CH-4, born: 2015-04-02, since: 2026-01-05, status: C2, placement: U6 }
- panel_administrator createSitting: { heldOn: 2026-06-02, startTime: "13:00" }
- social_worker createBooking: { requestType: permanent_fostering_match, about: next_carers }
- include: quorate
- panel_chair recordDecision: { outcome: approved, rationale: The carers suit the child. }
- team_manager getCaseOverview:
  has: { route: { byClause: { BRA-ROUTE-03: { permanent: false } } } }
- day: 2026-06-15
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-15, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-06-15, details: { start: P, legalStatus: C2, placement: U4 } }
  name: episode
- team_manager getCaseOverview:
  gives: { BRA-ROUTE-03: { permanent: true, permanentFrom: 2026-06-02 } }
