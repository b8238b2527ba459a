# An invented council with a panel that decides, one that only recommends, and letters in the default wording.
format: 2
council: { code: anytown, name: Anytown Council, gss: E06000099 }

codes:
  request_types:
    adoption_match: { label: Match with adopters }
  roles:
    adopter: { label: Adopter, group: carers }

scopes:
  requests: { adoptive_placement: [adoption_match] }

facts:
  terms_of_approval: { type: text, means: The terms on which the carers are approved. }
  introductions_began_on: { type: date, means: When the child began to visit the carers. }

holders: { fostering_agency_decision_maker: [head_of_service] }

panels:
  permanence_panel:
    id: ANY-PANEL
    at: section 1
    hears: [permanent_fostering_match, adoption_match, permanence_plan_tracking]
    outcomes: [agreed, not_agreed, deferred]
    members: [iro_manager]
    urgent: { decided_by: head_of_service, ratified: next_sitting }
  fostering_panel:
    extends: england.fostering_panel
    hears: [connected_person_placement_review]
    minutes: { within: 5 working_days }

clauses:
  - id: ANY-REPORT-01
    says: Carers are approved only if the panel has their assessment.
    about: decision
    panel: fostering_panel
    when: { fact: outcome, is: approved }
    requires: { fact: documents, has: form_f_assessment }
    otherwise: refuse

  - id: ANY-VISIT-01
    says: The social worker visits the child within {within} of the first introduction.
    about: decision
    panel: permanence_panel
    when: { fact: introductions_began_on, recorded: true }
    task: { do: visit_child, within: 7 calendar_days, of: introductions_began_on }
    responsible: social_worker

  - id: ANY-PLAN-01
    says: The social worker updates the care plan within {within} of a decision.
    about: decision
    panel: permanence_panel
    task: { do: update_care_plan, within: 2 weeks }
    responsible: social_worker

  - { id: ANY-LETTER-01, at: section 2, topic: action, kind: rule, says: The foster carers get the decision on a match in writing. }
  - { id: ANY-LETTER-02, at: section 2, topic: action, kind: rule, says: So do the adopters. }
  - { id: ANY-LETTER-03, at: section 2, topic: action, kind: rule, says: The parents get every decision in writing. }

rules:
  - clauses: [ANY-LETTER-01]
    responsible: panel_administrator
    creates: { kind: letter, code: letter_to_carers, when: { fact: request_type, is: [permanent_fostering_match, connected_person_placement_review] } }
    rule: { lookup: { rows: [{ gives: { to: [foster_carer], cc: [social_worker] } }] } }
  - clauses: [ANY-LETTER-02]
    responsible: panel_administrator
    creates: { kind: letter, code: letter_to_adopters, when: { fact: request_type, is: adoption_match } }
    rule: { lookup: { rows: [{ gives: { to: [adopter], cc: [social_worker] } }] } }
  - clauses: [ANY-LETTER-03]
    responsible: panel_administrator
    creates: { kind: letter, code: letter_to_parents, when: { fact: outcome, known: true } }
    rule: { lookup: { rows: [{ gives: { to: [parent] } }] } }
