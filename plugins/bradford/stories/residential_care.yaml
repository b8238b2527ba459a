title: Residential care is discussed after six months, and needs the panel's approval once it is long-term
steps:
- day: 2026-03-03T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2012-04-02, since: 2025-09-02, status: C2, placement: K2 }
- social_worker submitForm: { form: permanence_plan, content: { option: residential } }
  finds: { BRA-PRINCIPLE-08: [need_not_in_care_plan, family_care_not_ruled_out] }
- social_worker updateFormSubmission: { content: { needIdentifiedInCarePlan: true, substituteFamilyCareAppropriate: false } }
  clears: [BRA-PRINCIPLE-08]
- team_manager listExceptions:
  finds: { BRA-CHECKPOINT-05: { code: residential_step_due, ranOutOn: 2026-03-03 } }
  says: [has not been discussed]
  lacks: { items: [{ finding: { code: match_not_approved } }] }
- social_worker putCaseFact: { fact: permanenceDiscussion, value: 2026-03-03 }
- team_manager listExceptions:
  says: [the Challenge Panel has not reviewed it]
- social_worker putCaseFact: { fact: challengePanelReview, value: 2026-03-03 }
# A hearing on something else is not the third step.
- include: decided
  with: { type: care_planning_advice, on: 2026-03-03, outcome: advice_given }
- day: 2026-09-08T17:00
- social_worker listCheckpoints:
  gives: { BRA-CHECKPOINT-05: { nextStep: permanence_panel }, BRA-CHECKPOINT-06: { longTermResidential: true } }
- team_manager listExceptions:
  finds: { BRA-CHECKPOINT-05: residential_step_due, BRA-ROUTE-04: { code: match_not_approved, ranOutOn: 2026-09-02 } }
- include: decided
  with: { type: residential_match, on: 2026-09-08, outcome: approved }
- team_manager listExceptions:
  clears: [BRA-CHECKPOINT-05, BRA-ROUTE-04]
- panel_chair withdrawDecision: { reason: It was recorded for the wrong child. }
- team_manager listExceptions:
  finds: { BRA-ROUTE-04: match_not_approved }
