title: No one has to copy the day of the Care Plan, but a plan with another option is listed
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2021-04-02, since: 2026-01-05, status: C1, placement: U6 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-02-02, details: { option: return_home, contingency: [adoption] } }
  finds: { BRA-MEETING-10: { code: parents_not_informed, severity: information } }
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-03-02, mostLikelyOption: adoption }
- team_manager listExceptions:
  finds: { BRA-MEETING-11: { code: plans_not_updated, severity: warning } }
- day: 2026-03-09
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-09, details: { option: adoption } }
- team_manager listExceptions:
  finds: { BRA-MEETING-11: { code: plans_not_updated, severity: information } }
- team_manager listOverdueChildren: { list: overdue }
  omits: [plans_not_updated]
- social_worker submitForm: { form: permanence_plan, content: { option: adoption, carePlanUpdatedOn: 2026-02-02 } }
- team_manager listOverdueChildren: { list: overdue }
  says: [plans_not_updated]
