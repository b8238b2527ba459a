# The keys of the short format that the example councils in docs/examples do not use.
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
stories: stories

panels:
  permanence_panel:
    id: ANY-PANEL
    sits: { every: 2 weeks, counted_from: 2026-03-05 }
    hears: { permanent_fostering_match: care_plan }
    papers: { before: 5 working_days, if_late: remove_from_list }
    minutes: { within: 5 working_days, to: social_worker }
  advice_panel:
    id: ANY-ADVICE
    hears: placement_move
    recommends: { to: head_of_service }

clauses:
  - id: ANY-ADVICE-01
    says: The advice panel agrees the placement within {within}.
    due: { within: 4 weeks, of: became_looked_after_on, met_by: { agreed_at: advice_panel } }

  - id: ANY-MEETING-01
    says: A planning meeting is held before the child comes into care.
    due: { by: became_looked_after_on, met_by: planning_meetings }

  - id: ANY-REFERRAL-01
    says: The team manager refers the child within {within}.
    task: { do: refer_for_family_finding, within: 6 calendar_months, of: became_looked_after_on }
    responsible: team_manager

  - id: ANY-MATCH-01
    says: A match is agreed only with approved carers.
    about: decision
    panel: permanence_panel
    when: { fact: outcome, is: agreed }
    requires: { fact: carers_approved_long_term, is: true }
    otherwise: refuse

  - id: ANY-LETTER-01
    says: The social worker writes to the parents within {within}.
    about: decision
    task: { do: write_to_parents, within: 2 working_days }
    responsible: social_worker
