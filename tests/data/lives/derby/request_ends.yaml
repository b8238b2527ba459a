title: The timetable for Special Guardianship ends when the carers withdraw, or the child leaves them
steps:
- day: 2026-01-05
- include: enters
  with: { on: 2025-06-02, status: C2, placement: U6 }
- social_worker submitForm: { form: sgo_interest, content: { interestExpressedOn: 2026-01-05, formalRequestReceivedOn: 2026-01-05 } }
- day: 2026-06-01
- team_manager listExceptions:
  finds: &late { DER-DEADLINE-02: sgo_visit_overdue, DER-DEADLINE-03: sgo_assessment_overdue, DER-DEADLINE-04: sgo_panel_target_missed }
- social_worker updateFormSubmission: { content: { sgoRequestWithdrawnOn: 2026-05-28 } }
- team_manager listExceptions:
  omits: [special_guardianship_assessment]
- social_worker submitForm: { form: sgo_interest, content: { interestExpressedOn: 2026-06-01, formalRequestReceivedOn: 2026-06-01 } }
- day: 2026-11-02
- team_manager listExceptions:
  finds: *late
- team_manager listTasks: { mine: true }
  says: [allocate_sgo_assessment]
- include: moves
  with: { on: 2026-11-02, status: C2, placement: K2, why: ALLEG }
- team_manager listExceptions:
  omits: [special_guardianship_assessment]
- panel_administrator listTasks: { kind: action, status: [open, completed, cancelled] }
  has: { items: [{ followUp: { code: allocate_sgo_assessment, status: cancelled, details: { cancelledBecause: placement_ended } } }] }
