format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
edition: { id: 2026, title: Permanence procedure }

values:
  section_20_limit: { initially: 6 calendar_months, 2026-09-01: 4 calendar_months }
  managers: [head_of_service, service_manager]

codes:
  request_types: { admission_to_care: Admission to care }
  documents: { referral_form: Panel referral form }

panels:
  permanence_panel:
    id: ANY-PANEL
    at: 3.10
    sits: { monthly: [first tuesday, third tuesday], from: "09:30", to: "13:00" }
    chair: managers
    members: [managers, iro_manager, fostering_team_manager]
    quorum:
      - { at_least: 3 }
      - { of: managers }
    hears:
      permanent_fostering_match:
        - care_plan
        - { document: long_term_fostering_matching_report, approved_by: team_manager }
    papers: { before: 5 working_days, if_late: remove_from_list }
    outcomes: [agreed, not_agreed, deferred]
    urgent: { decided_by: deputy_director, ratified: next_sitting }
    minutes: { within: 5 working_days, to: [social_worker] }
  legal_gateway_panel:
    id: ANY-GATEWAY
    sits: { every: 2 weeks, counted_from: 2026-01-08 }
    chair: [head_of_childrens_social_care]
    hears: { admission_to_care: referral_form }
    papers: { by: tuesday 12:00 }
    clauses:
      deadline: { id: ANY-DEADLINE-01, says: Papers come by lunchtime on Tuesday. }
  fostering_panel:
    extends: england.fostering_panel
    quorum: { at_least: 6 }
  adoption_panel:
    extends: england.adoption_panel
    effective_from: 2026-04-01

facts:
  life_story_started_on: { type: date, per: time_in_care, means: When life story work began. }
  match_agreed_on:
    means: When the panel agreed the match.
    first: decided_on
    of: panel_decisions
    where: [{ member: request_type, is: permanent_fostering_match }, { member: outcome, is: agreed }]

clauses:
  - id: ANY-MEETING-01
    says: A planning meeting is held within {within} of coming into care, then every {then_every}.
    when: { fact: age, at_most: 15 }
    due: { within: 10 working_days, of: became_looked_after_on, then_every: 6 weeks, met_by: planning_meetings }
    until: { fact: permanence_achieved, is: true }
    responsible: iro_manager
    examples:
      - as_of: 2026-03-17
        facts: { date_of_birth: 2020-01-01, became_looked_after_on: 2026-03-02, planning_meetings: [] }
        expect: { status: overdue, due_on: 2026-03-16, certainty: certain }
      - as_of: 2026-03-17
        facts: { date_of_birth: 2020-01-01, became_looked_after_on: 2026-03-02, planning_meetings: [2026-03-10] }
        expect: { status: open, due_on: 2026-04-21 }
      - about: the age is unknown
        as_of: 2026-03-17
        facts: { became_looked_after_on: 2026-03-02, planning_meetings: [] }
        expect: { certainty: cannot_be_known, missing: [date_of_birth] }
      - about: nothing is known of meetings
        as_of: 2026-03-17
        facts: { date_of_birth: 2020-01-01, became_looked_after_on: 2026-03-02 }
        expect: { status: not_known, missing: [planning_meetings] }
      - about: an import cannot show meetings
        as_of: 2026-03-17
        facts: &imported { date_of_birth: 2020-01-01, became_looked_after_on: 2026-03-02, planning_meetings: [], records_known_to: 2026-03-17 }
        expect: { certainty: cannot_be_known, missing: [steps_tracked_from] }
      - { as_of: 2026-03-17, facts: { <<: *imported, steps_tracked_from: 2026-01-01 }, expect: { certainty: certain } }
      - about: the child has left care
        as_of: 2026-03-17
        facts: { date_of_birth: 2020-01-01, became_looked_after_on: 2026-03-02, planning_meetings: [], looked_after: false }
        expect: { flagged: false }

  - id: ANY-DRIFT-01
    says: A child under section 20 goes to the Legal Gateway within {section_20_limit}.
    when: { fact: legal_status, is: section_20 }
    due: { within: section_20_limit, of: became_looked_after_on, met_by: { heard_at: legal_gateway_panel } }
    examples:
      - as_of: 2026-08-31
        facts: &since_april { legal_status: section_20, became_looked_after_on: 2026-04-01, heard_at_legal_gateway_panel: [] }
        expect: { status: open, due_on: 2026-10-01 }
      - { as_of: 2026-09-01, facts: *since_april, expect: { status: overdue, due_on: 2026-08-01 } }

  - id: ANY-ACTION-01
    says: Life story work begins within {within} of the match.
    when: { fact: option, is: permanent_fostering }
    due: { within: 20 working_days, of: match_agreed_on, met_by: life_story_started_on }
    examples:
      - about: work that began before the match counts
        as_of: 2026-06-01
        facts: &matched
          option: permanent_fostering
          became_looked_after_on: 2026-01-05
          panel_decisions: [{ request_type: permanent_fostering_match, outcome: agreed, decided_on: 2026-03-03 }]
          life_story_started_on: 2026-02-02
        expect: { status: completed_on_time }
      - about: work in an earlier period of care does not
        as_of: 2026-06-01
        facts: { <<: *matched, life_story_started_on: 2024-02-02 }
        expect: { status: overdue, certainty: certain }

  - id: ANY-PLAN-01
    says: Each child has a contingency plan.
    when: { fact: became_looked_after_on, on_or_after: 2020-01-01 }
    requires: { fact: contingency_plan_on, known: true }
    earlier: listed
    until: { fact: permanence_achieved, is: true }
    examples:
      - { as_of: 2026-03-17, facts: { became_looked_after_on: 2026-03-02, contingency_plan_on: null }, expect: { certainty: certain } }
      - { as_of: 2026-03-17, facts: { became_looked_after_on: 2026-03-02 }, expect: { certainty: cannot_be_known } }
      - { as_of: 2026-03-17, facts: { became_looked_after_on: 2026-03-02, permanence_achieved: true }, expect: { flagged: false } }

  - id: ANY-LETTER-01
    says: The parents hear of a decision within {within}.
    about: decision
    panel: permanence_panel
    task: { do: write_to_parents, within: 2 weeks }
    responsible: social_worker
    examples:
      - { as_of: 2026-03-03, facts: { outcome: agreed, decided_on: 2026-03-03 }, expect: { due_on: 2026-03-17 } }

  - id: ANY-PRINCIPLE-01
    says: Brothers and sisters stay together unless an assessment advises against it.
