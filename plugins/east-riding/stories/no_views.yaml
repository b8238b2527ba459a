title: A baby and a father who cannot be found are neither asked nor informed, and the same plan is sent only once
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-2, givenName: Ivy, familyName: Example, dateOfBirth: 2025-12-20 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: C1, placement: U6 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: return_home } }
- team_manager listExceptions:
  finds: { ERY-ACTION-02: child_views_missing, ERY-MEETING-01: consultation_incomplete }
- social_worker submitForm:
    form: plan_consultation
    content: { consultee: child, talkedOn: 2026-03-02, how: Seen at the carers' home., whyNoViews: Ivy is ten weeks old. }
- social_worker submitForm: { form: plan_consultation, content: { consultee: father, whyNoViews: He cannot be found. } }
- team_manager listExceptions:
  clears: [ERY-ACTION-02, ERY-MEETING-01]
  lacks: { items: [{ finding: { code: consultee_not_notified } }] }

# The mother gave no view, but she was consulted.
- day: 2026-03-09
- social_worker submitForm: { form: plan_consultation, content: { consultee: mother, talkedOn: 2026-03-09, whyNoViews: She would not say. } }
- team_manager listExceptions:
  finds: { ERY-DISTRIBUTION-01: consultee_not_notified }
- social_worker completeTask: { followUpId: $proposed_plan, sentTo: [mother] }
- day: 2026-04-20
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-20, details: { option: return_home } }
- team_manager listExceptions:
  clears: [ERY-DISTRIBUTION-01]
- day: 2026-06-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-06-01, details: { option: adoption } }
- team_manager listExceptions:
  finds: { ERY-DISTRIBUTION-01: consultee_not_notified }
