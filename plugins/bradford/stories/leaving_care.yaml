title: Homes for young people who leave care have their ages and their limits
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2008-02-10, since: 2024-01-08, status: C2, placement: U6 }
- social_worker updateCareEvent: { endedOn: 2026-02-10, details: { end: E8 } }
- social_worker putCaseFact: { fact: course, value: { startsOn: 2025-09-01, endsOn: 2026-06-26 } }
- social_worker getCaseOverview:
  gives: { BRA-OPTION-10: { option: post_fostering_lodgings, endsOn: 2026-06-26 } }
- day: 2026-06-27
- social_worker getCaseOverview:
  gives: { BRA-OPTION-11: { option: staying_put, endsOn: 2029-02-10 } }

- include: child_in_care
  with: { ref: CH-2, born: 2010-08-03, since: 2026-01-05, status: C2, placement: U6 }
- social_worker submitForm: { form: permanence_plan, content: { option: supported_lodgings, moveInOn: 2026-08-02 } }
  finds: { BRA-OPTION-12: [outside_age_range, requirement_missing] }
- social_worker putCaseFact: { fact: hostMatchAssessment, value: 2026-06-22 }
- social_worker putCaseFact: { fact: livingTogetherAgreement, value: 2026-06-26 }
- social_worker updateFormSubmission: { content: { moveInOn: 2026-08-03 } }
  clears: [BRA-OPTION-12]
  lacks: { check: { findings: [{ code: outside_age_range }, { code: requirement_missing }] } }
- social_worker updateFormSubmission: { content: { option: supported_tenancy, moveInOn: 2026-08-02 } }
  finds: { BRA-OPTION-13: outside_age_range }
- social_worker updateFormSubmission: { content: { moveInOn: 2026-08-03 } }
  clears: [BRA-OPTION-13]
  gives: { BRA-OPTION-13: { ageEligible: true, supportEndsBy: 2026-11-03 } }
- social_worker updateFormSubmission: { content: { option: leaving_care_group_living } }
  gives: { BRA-OPTION-14: { stayEndsBy: 2028-02-03 } }
- day: 2028-09-01
- team_manager listExceptions:
  finds: { BRA-OPTION-14: { code: stay_exceeded, dueOn: 2028-02-03 } }
- social_worker putCaseFact: { fact: movedOutOn, value: 2028-09-01 }
- team_manager listExceptions:
  clears: [BRA-OPTION-14]
