title: The review that endorses a plan needs a full record, and the plan on record follows a later review
steps:
- day: 2026-04-13
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: return_home } }
- day: 2026-04-20
- include: endorsed
  with: { on: 2026-04-20, option: return_home }
- day: 2026-06-01
- independent_reviewing_officer createCareEvent: { kind: review, startedOn: 2026-06-01 }
- independent_reviewing_officer submitForm: { form: review_record, content: { heldOn: 2026-06-01, discussedPlan: true } }
- team_manager listExceptions:
  finds: { ERY-RECORD-02: review_record_incomplete }
- independent_reviewing_officer submitForm:
    form: review_record
    content:
      heldOn: 2026-04-20
      endorsedOption: return_home
      attendees: [{ role: parent }]
      consultedNotPresent: []
      optionsConsidered: [{ option: return_home }]
      reasonsForOption: The mother has made the changes.
      weightGivenToViews: Wren's wish counted most.
      disagreements: []
- team_manager listExceptions:
  clears: [ERY-RECORD-02]

# A review that does not endorse the new plan needs no full record.
- day: 2026-09-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-09-01, details: { option: residential } }
- independent_reviewing_officer createCareEvent: { kind: review, startedOn: 2026-09-01 }
- independent_reviewing_officer submitForm:
    form: review_record
    content: { heldOn: 2026-09-01, discussedPlan: true, attendees: [{ role: parent }] }
- team_manager listExceptions:
  lacks: { items: [{ finding: { code: review_record_incomplete } }] }

- day: 2026-11-02
- include: endorsed
  with: { on: 2026-11-02, option: permanent_fostering }
- team_manager listExceptions:
  finds:
    ERY-RECORD-02: review_record_incomplete
    ERY-DECISION-01: { code: plan_change_not_endorsed, responsibleRole: social_worker }
- day: 2026-11-04
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-11-04, details: { option: permanent_fostering } }
- team_manager listExceptions:
  clears: [ERY-DECISION-01]
