format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
panels:
  permanence_panel:
    chair: head_of_service
    hears: [permanent_fostering_match, residential_match, connected_person_temporary_approval, permanence_plan_tracking]
facts:
  carers_visited_on: { type: date, per: placement, means: When the carers were visited. }
  home_checked_on: { type: date, means: When the home was last checked. }
  interest_shown_on: { type: date, means: When a carer asked about an order. }
  leaflet_sent_on: { type: date, means: When the carer was sent the leaflet. }
  adoption_plan_written_on: { type: date, per: plan, means: When the adoption plan was written. }
forms:
  - code: review_record
    title: Review record
    clauses: [ANY-ADOPTION-02]
    schema: { type: object, additionalProperties: false, properties: { endorsingReviewOn: { type: string, format: date } } }
clauses:
  - id: ANY-ADOPTION-01
    says: A planning meeting is held within two weeks of a plan for adoption.
    per: plan
    when: { fact: option, is: adoption, recorded: true }
    due: { within: 2 weeks, met_by: planning_meetings }
    flag: no_meeting
  - id: ANY-ADOPTION-02
    says: The adoption plan is written within two weeks of the review that endorses adoption.
    when: { fact: option, is: adoption, recorded: true }
    due: { within: 2 weeks, of: endorsing_review_on, met_by: adoption_plan_written_on }
    flag: no_adoption_plan
  - id: ANY-ORDER-01
    says: A carer who asks about an order is sent the leaflet within a week.
    when: { fact: placement_type, is_not: with_parents, recorded: true }
    due: { within: 1 weeks, of: interest_shown_on, met_by: leaflet_sent_on }
    flag: no_leaflet
  - id: ANY-HOME-01
    says: A children's home is visited before the child moves in, or within a week.
    per: placement
    when: { fact: placement_type, is: residential, recorded: true }
    due: { within: 1 weeks, beforehand: 6 calendar_months, met_by: carers_visited_on }
    flag: not_visited
  - id: ANY-HOME-02
    says: A children's home is checked within a week of the move.
    per: placement
    when: { fact: placement_type, is: residential, recorded: true }
    due: { within: 1 weeks, beforehand: none, met_by: home_checked_on }
    flag: home_not_checked
