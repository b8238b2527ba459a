format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
stories: stories
clauses:
  - id: ANY-MEETING-01
    says: A child who is not to return home has a meeting within {within}.
    when: { not: { fact: option, is: return_home } }
    due: { within: 2 weeks, of: became_looked_after_on, met_by: planning_meetings }
  - id: ANY-MEETING-02
    says: A plan for fostering is followed by a meeting within {within}.
    when: { fact: option, is: permanent_fostering }
    due: { within: 2 weeks, of: option_chosen_on, met_by: planning_meetings }
