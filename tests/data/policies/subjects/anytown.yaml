format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
stories: stories
panels:
  permanence_panel:
    chair: head_of_service
    hears: [permanent_fostering_match, permanence_plan_tracking]
facts:
  breakdowns: { means: Placements that broke down., count: placement_moves, where: [{ member: follows_breakdown, is: true }] }
clauses:
  - id: ANY-PLAN
    says: Each plan is agreed.
    per: plan
    due: { within: 4 weeks, met_by: { agreed_at: permanence_panel, for: permanence_plan_tracking } }
    flag: late
  - id: ANY-ADOPTION
    says: The adoption team is told of a hearing on adoption.
    about: decision
    when: { fact: hearing_about, is: adoption }
    task: { do: tell_adoption_team, within: 5 working_days }
    responsible: social_worker
  - id: ANY-CARERS
    says: The present carers are told of a hearing on their match.
    about: decision
    when: { fact: hearing_about, is: present_carers }
    task: { do: tell_carers, within: 5 working_days }
    responsible: social_worker
  - id: ANY-BREAKDOWN
    says: A child is heard after a breakdown.
    per: placement
    when: { fact: breakdowns, at_least: 1 }
    due: { within: 2 weeks, met_by: { heard_at: permanence_panel } }
    flag: not_heard
