title: A plan or a choice that is only repeated needs no further step
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2021-04-02, since: 2026-01-05, status: V2, placement: U6 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-12, details: { option: return_home } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-19, details: { option: return_home } }
- team_manager listExceptions: { caseId: $wren }
  lacks: { items: [{ finding: { code: plan_change_not_endorsed } }] }
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-02-02, selectedPlan: permanent_fostering }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-02-04, details: { option: permanent_fostering } }
- team_manager listExceptions: { caseId: $wren }
  lacks: { items: [{ finding: { code: plan_change_not_endorsed } }] }
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-02-09, mostLikelyOption: permanent_fostering }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-MEETING-11: plans_not_updated }
- social_worker submitForm: { form: permanence_plan, content: { option: permanent_fostering, contingencyOptions: [return_home], carePlanUpdatedOn: 2026-03-02, parentsInformedOfParallelPlansOn: 2026-03-02 } }
  gives: { BRA-MEETING-08: { container: care_plan } }
- day: 2026-04-07
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-04-07, mostLikelyOption: permanent_fostering }
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-MEETING-11]
- social_worker submitForm: { form: permanence_plan, content: { option: permanent_fostering, contingencyOptions: [return_home] } }
  lacks: { check: { findings: [{ code: parents_not_informed }] } }
# Another option needs its own update and its own contingency.
- day: 2026-05-18
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-05-18, mostLikelyOption: special_guardianship }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-MEETING-11: { code: plans_not_updated, since: 2026-05-18 } }
- social_worker submitForm: { form: permanence_plan, content: { option: special_guardianship } }
- team_manager getCaseOverview:
  finds: { BRA-MEETING-09: contingency_plan_missing }
