title: The permanence plan is there by the second review, has a contingency, and changes only through a meeting
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2018-06-02, since: 2025-10-06, status: C2, placement: U3 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-10-27 }
- social_worker createCareEvent: { kind: review, startedOn: 2026-01-19 }
- social_worker createCareEvent: { kind: assessment, startedOn: 2025-12-01, endedOn: 2026-02-16, details: { assessment: parenting } }
- team_manager listExceptions:
  finds:
    BRA-CHECKPOINT-03: { code: plan_missing_at_second_review, since: 2026-01-19 }
    BRA-CHECKPOINT-04: { code: further_review_required, since: 2026-02-16, responsibleRole: independent_reviewing_officer }
- social_worker submitForm:
    form: permanence_plan
    content: { option: family_and_friends, lookedAfter: true, placementType: connected_person, placementIntendedAsPermanent: true }
  finds: { BRA-MEETING-09: contingency_plan_missing, BRA-OPTION-02: carer_parental_responsibility_expected }
  gives: { BRA-MEETING-08: { container: care_plan } }
- social_worker updateFormSubmission: { content: { contingencyOptions: [permanent_fostering] } }
  clears: [BRA-MEETING-09]
  finds: { BRA-MEETING-10: parents_not_informed }
- social_worker updateFormSubmission: { content: { parentsInformedOfParallelPlansOn: 2026-03-02 } }
  clears: [BRA-MEETING-10]
- social_worker createCareEvent: { kind: review, startedOn: 2026-03-02 }
- team_manager listExceptions:
  clears: [BRA-CHECKPOINT-03, BRA-CHECKPOINT-04]

# The child is seven, which neither band of the scenarios names.
- social_worker putCaseFact: { fact: meetsLongTermNeeds, value: false }
- team_manager getCaseOverview:
  finds:
    BRA-ROUTE-11: age_band_gap
    BRA-ROUTE-12: age_band_gap
    BRA-ROUTE-13: adoption_possible_at_any_age
    BRA-OPTION-02: carer_parental_responsibility_expected
  gives:
    BRA-ROUTE-11: { scenario: 2, outcomesInOrder: [special_guardianship, child_arrangements, care_order_with_move_to_sgo_or_cao] }
    BRA-ROUTE-05: { referralAvailable: true, requestType: connected_person_placement_review }
- social_worker putCaseFact: { fact: connectedPeopleAvailable, value: false }
- team_manager getCaseOverview:
  clears: [BRA-ROUTE-13]
  gives: { BRA-ROUTE-13: { adoptionInOutcomesInOrder: true } }

- day: 2026-06-02
- social_worker updateFormSubmission: { content: { option: special_guardianship, changeOn: 2026-06-01 } }
- team_manager listExceptions:
  finds: { BRA-MEETING-12: { code: plan_change_not_endorsed, since: 2026-06-01 } }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-06-02 }
- team_manager listExceptions:
  clears: [BRA-MEETING-12]
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-02, details: { end: E45 } }
- team_manager getCaseOverview:
  clears: [BRA-ROUTE-11, BRA-ROUTE-12, BRA-OPTION-02]
  gives: { BRA-ROUTE-12: { scenario: 3 } }
