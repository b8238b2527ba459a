title: Special Guardianship is explored, assessed and heard in time
steps:
- day: 2026-01-05
- social_worker createCase: { reference: CH-1, dateOfBirth: 2009-05-04, service: locality_fieldwork }
- social_worker createCareEvent: { kind: episode, startedOn: 2023-11-01, details: { start: S, legalStatus: C2, placement: U6, provider: PR1 } }
- team_manager recordTrackerEntry: { tracker: sgo_tracker }
- team_manager listExceptions:
  finds: { DER-CHECKPOINT-01: { code: sgo_exploration_due, ranOutOn: 2025-11-02 } }
- team_manager updateTrackerEntry: { content: { explorationOn: 2025-12-01 } }
# No review has had the chance to discuss it.
- team_manager listExceptions:
  clears: [DER-CHECKPOINT-01]
- social_worker createCareEvent: { kind: review, startedOn: 2025-12-15 }
- team_manager listExceptions:
  finds: { DER-CHECKPOINT-01: sgo_exploration_not_in_review }
- team_manager updateTrackerEntry: { content: { explorationOn: 2025-12-01, statutoryReviewsWhereDiscussed: [2025-12-15] } }
- social_worker submitForm: { form: sgo_interest, content: { interestExpressedOn: 2025-12-15 } }
- team_manager listExceptions:
  clears: [DER-CHECKPOINT-01]
  finds: { DER-DEADLINE-02: { code: sgo_visit_overdue, dueOn: 2025-12-29 } }
- social_worker updateFormSubmission:
    content: { interestExpressedOn: 2025-12-15, visitedOn: 2026-01-05, formalRequestReceivedOn: 2026-01-05 }
- team_manager listExceptions:
  clears: [DER-DEADLINE-02]
- team_manager listTasks: { mine: true }
  gives: { DER-ACTION-01: { code: allocate_sgo_assessment, responsibleRole: team_manager } }
- team_manager completeTask: { followUpId: $allocate_sgo_assessment }
- day: 2026-03-31
- team_manager listExceptions:
  finds:
    DER-DEADLINE-03: { code: sgo_assessment_overdue, dueOn: 2026-03-30 }
    DER-RECORD-02: delay_reason_missing
- team_manager submitForm: { form: supervision_record, content: { delayReason: One carer was in hospital. } }
- team_manager listExceptions:
  clears: [DER-RECORD-02]
- social_worker createCareEvent: { kind: assessment, endedOn: 2026-03-31, details: { assessment: special_guardianship } }
- team_manager listExceptions:
  clears: [DER-DEADLINE-03]
# The panel hears the child on another matter.
- panel_administrator createSitting: { heldOn: 2026-04-29 }
- include: booked_staying_put
- day: 2026-04-29
- panel_chair recordDecision: { outcome: approved, rationale: Everybody agrees. }
- day: 2026-04-30
- panel_administrator createSitting: { heldOn: 2026-05-27 }
- team_manager listExceptions:
  finds: { DER-DEADLINE-04: { code: sgo_panel_target_missed, dueOn: 2026-04-29 } }
- include: booked_guardianship
- day: 2026-05-27
- panel_chair recordDecision: { outcome: rejected, rationale: The carers are not ready. }
- team_manager listExceptions:
  clears: [DER-DEADLINE-04]
# Nothing that was done for the first request counts for the second.
- day: 2026-06-01
- social_worker submitForm: { form: sgo_interest, content: { interestExpressedOn: 2026-06-01, formalRequestReceivedOn: 2026-06-01 } }
- team_manager listTasks: { mine: true }
  gives: { DER-ACTION-01: { code: allocate_sgo_assessment, status: open } }
- day: 2026-08-27
- team_manager listExceptions:
  finds:
    DER-DEADLINE-02: { code: sgo_visit_overdue, dueOn: 2026-06-15 }
    DER-DEADLINE-03: { code: sgo_assessment_overdue, dueOn: 2026-08-24 }
    DER-DEADLINE-04: { code: sgo_panel_target_missed, dueOn: 2026-08-26 }
    DER-RECORD-02: delay_reason_missing
- team_manager updateTrackerEntry: { content: { delayReasons: [The medical is outstanding.] } }
- team_manager listExceptions:
  clears: [DER-RECORD-02]
