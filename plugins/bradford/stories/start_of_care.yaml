title: Each start of care asks once for the Legal Gateway Panel's decision, which starts the planning meetings
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2021-04-02, since: 2026-03-02, status: C1, placement: U6 }
- social_worker listTasks: { mine: true }
  gives: { BRA-ROUTE-01: { code: record_gateway_decision, responsibleRole: social_worker } }
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: gateway_panel_due } }] }
- day: 2026-03-18
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-02-24, decidedBy: legal_gateway_panel, ploThresholdMet: true } }
- social_worker listTasks: { code: record_gateway_decision }
  has: { items: [] }
- team_manager listExceptions:
  finds: { BRA-MEETING-01: { code: permanence_planning_meeting_missing, dueOn: 2026-03-10 } }

# No one is asked about a decision that is on record, a remand, or care that began long ago.
- social_worker createCase: { reference: CH-2, dateOfBirth: 2021-04-02 }
- social_worker submitForm: { form: legal_gateway_decision, content: { decidedOn: 2026-03-17, decidedBy: head_of_service_urgent } }
- day: 2026-03-20
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-20, details: { start: S, legalStatus: V2, placement: U6 } }
- include: child_in_care
  with: { ref: CH-3, born: 2010-04-02, since: 2026-03-20, status: J1, placement: K2 }
- include: child_in_care
  with: { ref: CH-4, born: 2021-04-02, since: 2025-03-20, status: C2, placement: U6 }
- team_manager listTasks: { code: record_gateway_decision }
  has: { items: [] }
