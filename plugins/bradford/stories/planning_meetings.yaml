title: The Legal Gateway Panel starts the planning meetings, which go on until permanence is achieved
steps:
- day: 2026-01-05
- include: child_in_care
  with: { ref: CH-1, born: 2021-04-02, since: 2026-01-03, status: L1, placement: U6 }
- team_manager listExceptions:
  finds: { BRA-ROUTE-01: gateway_panel_due }
- social_worker submitForm:
    form: legal_gateway_decision
    content: { decidedOn: 2026-01-05, decidedBy: legal_gateway_panel, ploThresholdMet: true }
- social_worker listCheckpoints:
  gives: { BRA-URGENT-DECISION-01: { clockStarted: true, firstPlanningMeetingDueOn: 2026-01-19 } }
- social_worker listTasks: { mine: true }
  gives:
    BRA-ASSESSMENT-04: [family_group_conference_referral, parenting_assessment, sibling_assessment, connected_carer_viability]
  lacks: { items: [{ followUp: { code: risk_assessment } }] }
- social_worker submitForm: { form: family_group_conference, content: { referredOn: 2026-01-05 } }
- social_worker createCareEvent: { kind: assessment, endedOn: 2026-01-05, details: { assessment: parenting } }
- social_worker completeTask: { followUpId: $sibling_assessment }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: connected_carer_viability } }] }
  lacks: { items: [{ followUp: { code: family_group_conference_referral } }, { followUp: { code: parenting_assessment } }, { followUp: { code: sibling_assessment } }] }
- day: 2026-03-02
- team_manager listExceptions:
  clears: [BRA-ROUTE-01]
  finds: { BRA-MEETING-01: { code: permanence_planning_meeting_missing, dueOn: 2026-01-19, responsibleRole: team_manager } }
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-03-02, details: { attended: [social_worker, team_manager] } }
  finds: { BRA-MEETING-05: core_member_missing }
- team_manager listExceptions:
  clears: [BRA-MEETING-01]
- day: 2026-04-14
- team_manager listExceptions:
  finds: { BRA-MEETING-02: { code: next_planning_meeting_overdue, dueOn: 2026-04-13 } }
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content:
      childName: Wren Example
      meetingKind: review
      meetingDate: 2026-04-14
      present: [&worker { name: Rowan Ashdown, role: social_worker }, &manager { name: Kit Harrow, role: team_manager }]
      potentialCarers: [{ name: Jo Sample, viabilityOutcome: negative, opposesDecision: false, advisedInWriting: true }]
      siblingsPlacedApart: 1
      options: &options
      - { option: return_home, considered: true }
      - { option: family_and_friends_cao_or_sgo, considered: true }
      - { option: permanent_fostering, considered: true }
      mostLikelyOption: return_home
      recommendations: [{ action: Find a nursery, completedOrUpdated: true }, { action: Begin life-story work }]
  name: second
  finds:
    BRA-MEETING-05: core_member_missing
    BRA-FORM-06: carer_not_contacted
    BRA-FORM-07: carer_not_told
    BRA-GUIDANCE-08: siblings_apart_without_reason
    BRA-ROUTE-09: routes_not_considered
  gives:
    BRA-FORM-07: { missingSteps: [assessment_copy_sent] }
    BRA-FORM-12: { carriedActions: [Begin life-story work] }
    BRA-ROUTE-09: { routesOutstanding: [adoption] }
- team_manager updateFormSubmission:
    content:
      present: [*worker, *manager, { name: Ellis Marlow, role: fostering_team_representative }]
      potentialCarers:
      - { name: Jo Sample, contactedDirectly: true, viabilityOutcome: negative, opposesDecision: false, advisedInWriting: true, assessmentCopySent: true }
      exceptionalReason: The elder brother lives with his father.
      routesNotApplicable: [adoption]
  clears: [BRA-MEETING-05, BRA-FORM-06, BRA-FORM-07, BRA-GUIDANCE-08, BRA-ROUTE-09]
- team_manager getCaseOverview:
  lacks: { plan: { findings: [{ code: siblings_apart_without_reason }, { code: core_member_missing }] } }
- team_manager listExceptions:
  clears: [BRA-MEETING-02]
  finds: { BRA-MEETING-11: { code: plans_not_updated, since: 2026-04-14 } }
- social_worker submitForm: { form: permanence_plan, content: { option: return_home, carePlanUpdatedOn: 2026-04-14 } }
- day: 2026-05-27
- team_manager listExceptions:
  clears: [BRA-MEETING-11]
  finds: { BRA-MEETING-03: { code: next_planning_meeting_overdue, dueOn: 2026-05-26 } }
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-05-27, permanenceAchievedMeetingsNoLongerRequired: true }
# Correcting an earlier record does not make it the last meeting.
- day: 2026-09-01
- team_manager updateFormSubmission: { submissionId: $second, content: { iroName: Sam Sample } }
- team_manager listExceptions:
  clears: [BRA-MEETING-03]

# In an urgent case the Head of Service starts the count.
- social_worker createCase: { reference: CH-2, dateOfBirth: 2025-04-02 }
- social_worker submitForm:
    form: legal_gateway_decision
    content: { decidedOn: 2026-09-01, decidedBy: head_of_service_urgent, ploThresholdMet: true }
- social_worker listCheckpoints:
  gives: { BRA-URGENT-DECISION-01: { clockStarted: true, firstPlanningMeetingDueOn: 2026-09-15 } }
