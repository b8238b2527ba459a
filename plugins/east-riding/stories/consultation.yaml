title: The child, each parent and the wider circle are consulted and informed of the plan
steps:
- day: 2026-03-02
- include: in_care
- social_worker createCareEvent: { kind: connected_person, details: { person: P-2, relationship: father } }
- social_worker submitForm: { form: plan_consultation, content: { consultee: mother, talkedOn: 2026-03-02, theirViews: Wants Wren home. } }
  finds: { ERY-ACTION-01: { code: parent_view_missing, severity: warning } }
  says: ["Missing: mother."]
- social_worker updateFormSubmission: { content: { explainedOptions: true } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-03-02, details: { option: permanent_fostering } }
- team_manager listExceptions:
  finds:
    ERY-MEETING-01:
      code: consultation_incomplete
      evidence: { missing: [child, extended_family_member, current_carer, other_significant_person] }
    ERY-ACTION-01: { code: parent_view_missing, severity: information, evidence: { missing: [father] } }
    ERY-ACTION-02: { code: child_views_missing, severity: information }

- day: 2026-03-09
- social_worker submitForm: { form: plan_consultation, content: { consultee: father, whyNoViews: He cannot be found. } }
- social_worker submitForm:
    form: plan_consultation
    content: { consultee: child, talkedOn: 2026-03-09, how: With drawings., theirViews: Wants to stay. }
- social_worker submitForm: { form: plan_consultation, content: { consultee: current_carer, talkedOn: 2026-03-09 } }
- social_worker submitForm: { form: plan_consultation, content: { consultee: extended_family_member, nobody: true } }
- social_worker submitForm: { form: plan_consultation, content: { consultee: other_significant_person, nobody: true } }
- team_manager listExceptions:
  clears: [ERY-MEETING-01, ERY-ACTION-01, ERY-ACTION-02]
  finds: { ERY-DISTRIBUTION-01: consultee_not_notified }
- social_worker completeTask: { followUpId: $proposed_plan, sentTo: [child, mother] }
  has: { status: open }
- social_worker completeTask: { followUpId: $proposed_plan, sentTo: [father, current_carer] }
- team_manager listExceptions:
  clears: [ERY-DISTRIBUTION-01]

# A person who is consulted later is informed too.
- day: 2026-03-16
- social_worker submitForm: { form: plan_consultation, content: { consultee: previous_carer, talkedOn: 2026-03-16 } }
- team_manager listExceptions:
  finds: { ERY-DISTRIBUTION-01: consultee_not_notified }
- social_worker completeTask: { followUpId: $proposed_plan, sentTo: [previous_carer] }
- team_manager listExceptions:
  clears: [ERY-DISTRIBUTION-01]

# Everyone is informed again if a review endorses another option.
- day: 2026-03-23
- include: endorsed
  with: { on: 2026-03-23, option: return_home }
- team_manager listExceptions:
  finds: { ERY-DISTRIBUTION-01: consultee_not_notified }
- social_worker completeTask: { followUpId: $proposed_plan, sentTo: [child, mother, father, current_carer, previous_carer] }
- team_manager listExceptions:
  clears: [ERY-DISTRIBUTION-01]
