title: What a planning meeting records counts for the other rules
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2025-04-02, since: 2026-01-05, status: V2, placement: U6 }
- social_worker submitForm: { form: permanence_plan, content: { option: adoption } }
  finds: { BRA-OPTION-05: early_permanence_not_considered }
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content:
      childName: Wren Example
      meetingKind: initial
      meetingDate: 2026-03-02
      present:
      - { name: Rowan Ashdown, role: social_worker }
      - { name: Kit Harrow, role: team_manager }
      - { name: Ellis Marlow, role: supervising_social_worker }
      potentialCarers: [{ name: Jo Sample, contactedDirectly: true, viabilityCompletedOn: 2026-02-23, viabilityOutcome: positive }]
      options: [{ option: adoption, considered: true }, { option: early_permanence, considered: true }]
  lacks: { check: { findings: [{ code: core_member_missing }] } }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: parenting_assessment } }] }
  lacks: { items: [{ followUp: { code: connected_carer_viability } }] }
- day: 2026-04-07
- team_manager submitForm:
    form: permanence_planning_meeting_form
    content: { childName: Wren Example, meetingKind: review, meetingDate: 2026-04-07, options: [{ option: adoption, considered: true }] }
  lacks: { check: { findings: [{ code: early_permanence_not_considered }] } }
- day: 2026-05-11
- social_worker createCareEvent: { kind: planning_meeting, startedOn: 2026-05-11, details: { attended: [social_worker, team_manager] } }
  finds: { BRA-MEETING-05: core_member_missing }
# The parents' consent gives the council authority to place the child.
- social_worker putCaseFact: { fact: adoptionConsentOn, value: 2026-05-11 }
- team_manager getCaseOverview:
  has: { plan: { byClause: { BRA-OPTION-05: { earlyPermanenceConsiderationRequired: false } } } }
