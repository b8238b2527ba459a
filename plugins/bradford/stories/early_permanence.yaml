title: Early permanence is considered, endorsed by the right person, and a carer's wish to adopt is discussed
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2026-01-02, since: 2026-01-05, status: V2, placement: U5 }
- social_worker submitForm:
    form: permanence_plan
    content: { option: early_permanence, reasonableLikelihoodOfReturn: true, earlyPermanenceCarerKind: foster_to_adopt_carers }
  finds: { BRA-OPTION-08: early_permanence_not_permitted }
- social_worker updateFormSubmission: { content: { reasonableLikelihoodOfReturn: false } }
  clears: [BRA-OPTION-08]
- team_manager listExceptions:
  finds: { BRA-DECISION-05: early_permanence_not_endorsed }
- panel_administrator createPerson: { reference: head_of_service, name: Morgan Example, kind: staff, roles: [fostering_agency_decision_maker] }
- head_of_service recordUrgentDecision: &endorsement
    requestType: early_permanence_consideration
    decidedBy: head_of_service
    outcome: approved
    rationale: No relative can care for the child.
  refused: { BRA-DECISION-05: decision_maker_not_authorised }
- head_of_service recordUrgentDecision:
    <<: *endorsement
    decidedBy: fostering_agency_decision_maker
    facts: { requirementsMet: [approved_prospective_adopter, named_child] }
  clears: [BRA-DECISION-05]
  finds: { BRA-DECISION-06: requirement_missing }
- team_manager listExceptions:
  has: { items: [{ finding: { code: requirement_missing } }] }
- head_of_service recordUrgentDecision:
    <<: *endorsement
    decidedBy: fostering_agency_decision_maker
    facts:
      requirementsMet: [approved_prospective_adopter, named_child, in_childs_best_interests, suitability_assessed, arrangements_safeguard_and_meet_care_plan]
  clears: [BRA-DECISION-06]
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: early_permanence_not_endorsed } }, { finding: { code: requirement_missing } }] }

- include: child_in_care
  with: { ref: CH-2, born: 2025-01-02, since: 2026-01-05, status: C1, placement: U6 }
- social_worker submitForm: { form: permanence_plan, content: { option: adoption } }
  finds: { BRA-OPTION-05: early_permanence_not_considered }
- social_worker updateFormSubmission: { content: { contingencyOptions: [early_permanence] } }
  clears: [BRA-OPTION-05]
- social_worker putCaseFact: { fact: adoptionRequestedOn, value: 2026-02-27 }
- social_worker putCaseFact: { fact: participants, value: [social_worker, supervising_social_worker] }
- team_manager listExceptions:
  finds: { BRA-URGENT-DECISION-02: { code: adoption_request_not_discussed, since: 2026-02-27 } }
- social_worker putCaseFact: { fact: participants, value: [social_worker, supervising_social_worker, one_adoption_family_finding_team_manager] }
- team_manager listExceptions:
  clears: [BRA-URGENT-DECISION-02]
