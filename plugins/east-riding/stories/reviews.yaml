title: Reviews follow the plan, hear of setbacks, and alone can change it
steps:
- day: 2026-04-20
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-13, details: { option: return_home } }
- social_worker createCareEvent: { kind: review, startedOn: 2026-04-20 }
- social_worker submitForm:
    form: review_record
    content:
      heldOn: 2026-04-20
      endorsedOption: return_home
      attendees: [{ role: parent }, { role: social_worker }]
      consultedNotPresent: []
      optionsConsidered: [{ option: return_home }, { option: permanent_fostering }]
      weightGivenToViews: Wren's wish to go home counted most.
  finds: { ERY-RECORD-02: { code: review_record_incomplete, evidence: { missing: [reasons_for_option, disagreements] } } }
- social_worker updateFormSubmission: { content: { reasonsForOption: The mother has made the changes., disagreements: [] } }
  clears: [ERY-RECORD-02]
- team_manager listCheckpoints:
  gives: { ERY-FREQUENCY-01: { nextReviewDueOn: 2026-10-20 } }
  lacks: { findings: [{ code: plan_not_endorsed_at_second_review }] }

- day: 2026-10-21
- team_manager listExceptions:
  finds: { ERY-FREQUENCY-01: { code: next_review_overdue, dueOn: 2026-10-20 } }
- social_worker createCareEvent: { kind: review, startedOn: 2026-10-21 }
- team_manager listExceptions:
  clears: [ERY-FREQUENCY-01]
  finds: { ERY-CHECKPOINT-03: permanence_plan_not_reviewed }
- social_worker submitForm: { form: review_record, content: { heldOn: 2026-10-21, discussedPlan: true } }
  has: { check: { findings: [] } }
- team_manager listExceptions:
  clears: [ERY-CHECKPOINT-03]

- day: 2026-11-02
- social_worker submitForm: { form: plan_event, content: { eventKind: setback, happenedOn: 2026-10-30 } }
- team_manager listExceptions:
  finds: { ERY-ACTION-04: { code: independent_reviewing_officer_not_informed, since: 2026-10-30 } }
- social_worker updateFormSubmission: { content: { officerToldOn: 2026-11-02 } }
- team_manager listExceptions:
  clears: [ERY-ACTION-04]

- day: 2026-11-09
- social_worker submitForm: { form: plan_event, content: { eventKind: plan_not_achievable, happenedOn: 2026-11-09 } }
- social_worker submitForm: { form: plan_event, content: { eventKind: parents_unlikely_to_change, happenedOn: 2026-11-09 } }
- team_manager listExceptions:
  finds:
    ERY-MEETING-02: { code: early_review_required, responsibleRole: independent_reviewing_officer }
    ERY-CHECKPOINT-04: contingency_plan_missing
    ERY-ACTION-04: { code: independent_reviewing_officer_not_informed, since: 2026-11-09 }
- social_worker createCareEvent:
    kind: permanence_plan
    startedOn: 2026-11-09
    details: { option: permanent_fostering, contingency: [residential] }
- team_manager listExceptions:
  clears: [ERY-CHECKPOINT-04]
  finds: { ERY-DECISION-01: { code: plan_change_not_endorsed, since: 2026-11-09 } }
- day: 2026-11-23
- social_worker createCareEvent: { kind: review, startedOn: 2026-11-23 }
- team_manager listExceptions:
  clears: [ERY-MEETING-02]
  finds: { ERY-CHECKPOINT-03: permanence_plan_not_reviewed, ERY-DECISION-01: plan_change_not_endorsed }
- social_worker submitForm: { form: review_record, content: { heldOn: 2026-11-23, endorsedOption: permanent_fostering } }
  finds: { ERY-RECORD-02: review_record_incomplete }
- team_manager listExceptions:
  clears: [ERY-CHECKPOINT-03, ERY-DECISION-01]

# The message is in a second record of the event.
- social_worker submitForm: { form: plan_event, content: { eventKind: setback, happenedOn: 2026-11-09, officerToldOn: 2026-11-23 } }
- team_manager listExceptions:
  finds: { ERY-ACTION-04: independent_reviewing_officer_not_informed }
- social_worker submitForm: { form: plan_event, content: { eventKind: plan_not_achievable, happenedOn: 2026-11-09, officerToldOn: 2026-11-23 } }
- team_manager listExceptions:
  clears: [ERY-ACTION-04]
