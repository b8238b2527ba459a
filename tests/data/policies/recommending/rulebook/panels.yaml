# An invented council with a fostering panel that only recommends, a panel of five and a panel without a quorum.
council: { code: anytown, name: Anytown Council, gss: E06000099 }
edition: { id: "1", title: Panels of Anytown }

clauses:
- { id: ANY-PANEL-01, at: "1", topic: frequency, kind: text, says: The panels sit when they are called. }
- { id: ANY-QUORUM-01, at: "2", topic: quorum, kind: rule, says: The fostering panel has the quorum of the regulations. }
- { id: ANY-QUORUM-02, at: "3", topic: quorum, kind: rule, says: "The permanence panel needs five members, among them the chair." }
- { id: ANY-PAPERS-01, at: "4", topic: booking, kind: rule, says: Members have the papers five working days before the sitting. }
- { id: ANY-DECISION-01, at: "5", topic: decision, kind: rule, says: "The panel recommends, and a decision maker who is no member decides." }
- { id: ANY-DECISION-02, at: "6", topic: deadline, kind: rule, says: The decision follows within seven working days of the minutes. }
- { id: ANY-NOTICE-01, at: "7", topic: action, kind: rule, says: The decision is given orally and in writing. }

panels:
- code: permanence_panel
  clauses: [ANY-PANEL-01]
  sits: as_called
  on_bank_holiday: skip
  papers: not_said
  chair: [head_of_service]
  request_types: [permanence_plan_tracking]
- code: legal_gateway_panel
  clauses: [ANY-PANEL-01]
  sits: as_called
  on_bank_holiday: skip
  papers: not_said
  request_types: [final_care_plan]
- code: fostering_panel
  clauses: [ANY-PANEL-01]
  sits: as_called
  on_bank_holiday: skip
  papers: not_said
  chair: [chair, deputy_chair]
  request_types: [permanent_fostering_match, connected_person_placement_review]
  members:
  - { role: chair, clauses: [ANY-QUORUM-01] }
  - { role: deputy_chair, clauses: [ANY-QUORUM-01] }
  - { role: social_worker, clauses: [ANY-QUORUM-01] }
  - { role: independent_member, clauses: [ANY-QUORUM-01] }
  - { role: member, clauses: [ANY-QUORUM-01] }
  - { role: panel_administrator, part: support, clauses: [ANY-PANEL-01] }
  recommends: { to: [fostering_agency_decision_maker], within: 7 working_days, clauses: [ANY-DECISION-02] }

holders: { fostering_agency_decision_maker: [head_of_service] }

facts:
  decision_awaited_since: { type: date, means: When the decision maker received a recommendation that still has no decision. }

recorded:
- fact: decision_awaited_since
  from: recommendation
  where: { panel: fostering_panel, decision_on: null }
  take: first
  member: minutes_received_on
  or_none: true

rules:
- clauses: [ANY-QUORUM-01]
  when: &fostering { fact: panel, is: fostering_panel }
  rule:
    quorum:
      needs:
      - { at_least: 5, substitutes: none }
      - { of: [chair, deputy_chair], in_the_chair: true, substitutes: none }
      - { of: [social_worker], years_of_experience: 3, in_the_chair: false, substitutes: none }
      - { independent: true, unless_present: [chair], substitutes: none }

- clauses: [ANY-QUORUM-02]
  when: { fact: panel, is: permanence_panel }
  rule: { quorum: { needs: [{ at_least: 5 }, { of: [head_of_service], in_the_chair: true }] } }

- clauses: [ANY-PAPERS-01]
  when: { all: [*fostering, { fact: panel_date, known: true }] }
  creates: { kind: action }
  rule:
    create_actions:
      actions:
      - action: send_papers_to_members
        responsible: panel_administrator
        due: { after: { fact: panel_date, offset: -5 working_days } }

- clauses: [ANY-DECISION-01]
  when: &decides { all: [*fostering, { not: { fact: outcome, is: deferred } }] }
  rule:
    closed_list:
      fact: decided_by
      allowed: [fostering_agency_decision_maker]
      needed_when: { fact: outcome, known: true }
      error: decision_maker_not_authorised

- clauses: [ANY-DECISION-01]
  when: *decides
  rule:
    requirements:
      effect: block
      all:
      - { reason: recommendation_missing, requires: { fact: recommended_on, known: true } }
      - { reason: decided_by_panel_member, requires: { not: { fact: decided_by_member, is: true } } }

- clauses: [ANY-DECISION-02]
  also: [exceptions]
  when: { fact: decision_awaited_since, known: true }
  responsible: fostering_agency_decision_maker
  rule:
    due_date:
      from: [{ fact: decision_awaited_since, offset: 7 working_days }]
      flag: agency_decision_overdue
      returns: { due: agency_decision_due_on }

- clauses: [ANY-NOTICE-01]
  when: { all: [*fostering, { fact: decided_by, is: fostering_agency_decision_maker }] }
  creates: { kind: action }
  rule:
    create_actions:
      actions:
      - { action: give_decision_orally, responsible: social_worker, due: { after: { fact: decided_on, offset: 2 working_days } } }
      - { action: send_decision_letter, responsible: panel_administrator, due: { after: { fact: decided_on, offset: 5 working_days } } }
      - { action: visit_child, responsible: social_worker }

- clauses: [ANY-NOTICE-01]
  rule:
    due_date:
      from: [{ fact: decided_on, offset: 20 working_days }]
      returns: { due: actions_due_on }
