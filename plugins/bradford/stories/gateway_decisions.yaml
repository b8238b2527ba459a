title: The first decision on the threshold starts the ten days, and police protection outlasts its 72 hours
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2021-04-02 }
  name: wren
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-02-02, decidedBy: head_of_service_urgent, ploThresholdMet: true } }
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-02-10, decidedBy: legal_gateway_panel, ploThresholdMet: true } }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-MEETING-01: { code: permanence_planning_meeting_missing, dueOn: 2026-02-16 } }
- social_worker listCheckpoints:
  gives: { BRA-URGENT-DECISION-01: { firstPlanningMeetingDueOn: 2026-02-16 } }
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-02-09 }
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-MEETING-01]
# After a meeting has recorded permanence, a new decision starts the ten days again.
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-03-02, permanenceAchievedMeetingsNoLongerRequired: true }
- day: 2026-06-01
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-05-05, decidedBy: legal_gateway_panel, ploThresholdMet: true } }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-MEETING-01: { code: permanence_planning_meeting_missing, dueOn: 2026-05-19 } }

# The panel reverses its decision before the child comes into care.
- social_worker createCase: { reference: CH-2, dateOfBirth: 2021-04-02 }
  name: wren
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-05-05, decidedBy: legal_gateway_panel, becomesLookedAfter: true } }
- team_manager listTrackerEntries: { caseId: $wren }
  has: { items: [{ section: plo, noLongerFits: false }] }
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-05-12, decidedBy: legal_gateway_panel, becomesLookedAfter: false } }
- team_manager listTrackerEntries: { caseId: $wren }
  has: { items: [{ section: plo, noLongerFits: true }] }

- social_worker createCase: { reference: CH-3, dateOfBirth: 2021-04-02 }
  name: wren
- social_worker createCareEvent: { kind: episode, startedOn: 2026-05-22, endedOn: 2026-05-25, details: { start: S, legalStatus: L1, placement: U6, end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-05-25, details: { start: L, legalStatus: V2, placement: U6 } }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-ROUTE-01: gateway_panel_due }
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-06-01, decidedBy: legal_gateway_panel, becomesLookedAfter: true } }
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-ROUTE-01]
