format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
stories: stories
panels:
  permanence_panel:
    chair: head_of_service
    hears: [permanent_fostering_match, permanence_plan_tracking, special_guardianship_support, placement_move]
facts:
  recent_moves: { means: Moves in a year., count: placement_moves, where: [{ member: moved_on, within_last: 12 calendar_months }] }
clauses:
  - id: ANY-PLAN
    says: Each plan is agreed.
    per: plan
    due: { within: 6 weeks, met_by: [{ agreed_at: permanence_panel, for: permanence_plan_tracking }, { agreed_at: permanence_panel, for: special_guardianship_support }] }
    flag: late
    examples:
      - as_of: 2026-05-05
        facts: { option_chosen_on: 2026-03-23, agreed_at_permanence_panel_for_permanence_plan_tracking: [2026-03-03], agreed_at_permanence_panel_for_special_guardianship_support: [] }
        expect: { status: overdue, due_on: 2026-05-04 }
  - id: ANY-MATCH
    says: A match is agreed.
    per: plan
    when: &fostering { fact: option, is: permanent_fostering }
    due: { within: 6 calendar_months, met_by: { agreed_at: permanence_panel, for: permanent_fostering_match } }
    flag: late
  - id: ANY-WAITING
    says: A child who waits is heard every {then_every}.
    per: plan
    when: *fostering
    until: { fact: match_approved_on, recorded: true }
    due: { within: 3 calendar_months, then_every: 3 calendar_months, met_by: { heard_at: permanence_panel } }
    flag: late
  - id: ANY-MOVES
    says: A child who has moved twice is heard.
    per: placement
    when: { fact: recent_moves, at_least: 2 }
    due: { within: 6 weeks, met_by: { heard_at: permanence_panel } }
    flag: late
  - id: ANY-HOME
    says: A move to a children's home is agreed before it is made.
    per: placement
    when: { fact: placement_type, is: residential }
    due: { met_by: { agreed_at: permanence_panel, for: placement_move } }
    flag: late
  - id: ANY-ROUNDS
    says: A child in a children's home is heard every {then_every}.
    per: placement
    when: { fact: placement_type, is: residential }
    due: { within: 4 weeks, then_every: 3 calendar_months, met_by: { heard_at: permanence_panel } }
    flag: late
  - id: ANY-YEAR
    says: A child who has lived at home for a year is heard.
    per: placement
    when: { fact: placement_type, is: with_parents }
    due: { after: 12 calendar_months, within: 4 weeks, met_by: { heard_at: permanence_panel } }
    flag: late
