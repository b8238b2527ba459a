# An invented council that uses every key of the officer's reference. That page shows the first use of each.
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
edition: { id: "2026", title: Permanence procedure }
stories: stories
practice: { placement_order: 9 calendar_months, moves: off }

values:
  look_back: 12 calendar_months

codes:
  documents: { referral_form: Referral form }
  actions: { write_to_parents: Write to the parents }
  request_types:
    carer_approval: { label: Approval of a carer, group: carers }

panels:
  permanence_panel:
    id: ANY-PANEL
    name: Permanence Panel
    at: section 3
    venue: Town Hall
    sits: { monthly: [first tuesday, third tuesday], from: "09:30", to: "16:00", on_bank_holiday: skip }
    sessions:
      plans: { hears: permanence_plan_tracking, from: "09:30", to: "12:30", slot_minutes: 20 }
      matches: { hears: permanent_fostering_match, from: "13:30", chair: service_manager }
    chair: head_of_service
    members: [iro_manager, team_manager]
    quorum: { at_least: 2, substitutes: same_grade }
    should_attend: { each_of: [iro_manager, team_manager] }
    hears:
      permanence_plan_tracking:
        - { document: [care_plan, permanence_plan], approved_by: team_manager }
        - { document: latest_pathway_plan, when: { fact: age, at_least: 16 } }
        - { document: child_chronology, optional: true }
      permanent_fostering_match:
        - { document: matching_meeting_report, approved_by_all: [social_worker, team_manager] }
        - { document: medicals, max_age: 6 calendar_months }
    papers: { before: 5 working_days, if_late: flag }
    outcomes: [agreed, not_agreed, deferred]
    urgent: { decided_by: head_of_service, ratified: next_sitting }
    minutes: { within: 5 working_days, to: social_worker }
    clauses:
      outcomes:
        id: ANY-OUTCOME-01
        at: section 3.4
        says: The panel agrees or defers or refuses.
        reading: Advice alone is not an outcome.
        examples: [{ about: Advice is refused., as_of: 2026-03-03, facts: { outcome: advice_given }, expect: { flagged: true, findings: [outcome_not_allowed] } }]

  carers_panel:
    sits: { weekly: thursday }
    hears: { carer_approval: referral_form }
    papers: { by: tuesday 12:00, to_members: 1 calendar_days }

  fostering_panel:
    extends: england.fostering_panel
    effective_from: 2026-01-01
    effective_to: 2030-12-31
    sits: { every: 2 weeks, counted_from: 2026-01-08 }
    independent_chair: true
    quorum:
      - { of: [social_worker], years_of_experience: 5, in_the_chair: false }
      - { independent: true, unless_present: [chair] }
    hears: connected_person_placement_review
    recommends: { to: fostering_agency_decision_maker, within: 5 working_days, notice_orally: 2 working_days, notice_in_writing: 5 working_days }

clauses:
  - id: ANY-PLAN-01
    at: section 2.1
    says: The panel hears each plan within {within}.
    reading: A deferral is not a hearing.
    per: time_in_care
    due: { within: 6 calendar_months, met_by: { heard_at: permanence_panel, for: permanence_plan_tracking } }
    responsible: social_worker
    examples:
      - as_of: 2026-03-02
        facts: { became_looked_after_on: 2025-09-01, heard_at_permanence_panel_for_permanence_plan_tracking: [] }
        expect: { status: overdue, due_on: 2026-03-01, certainty: certain, results: { non_working_day: true } }
      - { as_of: 2026-03-02, facts: { looked_after: true }, expect: { missing: [became_looked_after_on] } }

  - id: ANY-MATCH-01
    says: The panel hears a match within {within} of the plan.
    when: { fact: option, is: [permanent_fostering, residential] }
    per: plan
    due: { within: 3 calendar_months, met_by: { heard_at: permanence_panel, for: permanent_fostering_match } }
    responsible: team_manager

  - id: ANY-PLAN-02
    says: The panel agrees the plan by the second review.
    effective_from: 2026-01-01
    clocks: new
    effective_to: 2030-12-31
    per: time_in_care
    due: { by: second_statutory_review_on, met_by: { agreed_at: permanence_panel } }
    flag: plan_not_agreed
    message: The plan is not agreed.
    next_step: Book the child.
    book_as: permanence_plan_tracking
    matter: permanence_plan
    severity: escalated

  - id: ANY-MEETING-01
    says: An unsettled child has a planning meeting every {then_every}.
    when: { all: [{ fact: age, at_most: 15 }, { fact: is_unsettled, is: true }] }
    until: { fact: permanence_achieved, is: true }
    after_care: false
    per: time_in_care
    due: { within: 2 weeks, of: last_change_on, then_every: 6 weeks, met_by: planning_meetings }

  - id: ANY-STORY-01
    says: Life story work begins {before} before the final hearing.
    per: child
    due:
      before: 4 weeks
      of: final_hearing_on
      met_by: life_story_on
      beforehand: 2 years
      if_not_recorded: overdue
      started_when: { fact: legal_status, is: interim_care_order }

  - id: ANY-PLAN-03
    says: A plan has an option in reserve.
    when: { fact: option, recorded: true }
    requires: { any: [{ fact: fallback_options, none: false }, { fact: option_chosen_on, before: 2026-01-01 }] }
    since: option_chosen_on
    earlier: counted

  - id: ANY-MATCH-02
    says: The panel agrees a match only with its papers and the child's social worker.
    about: decision
    panel: permanence_panel
    when: { all: [{ fact: request_type, is: permanent_fostering_match }, { not: { fact: outcome, is: [deferred, not_agreed] } }] }
    requires: { all: [{ fact: documents, has_all: [matching_meeting_report, medicals] }, { fact: present, has: social_worker }] }
    otherwise: refuse

  - id: ANY-MATCH-03
    says: The panel agrees each long-term foster home.
    long_term_home_needs: permanent_fostering_match
    responsible: social_worker

  - id: ANY-BOOKING-01
    says: A plan is booked in good time and after a review.
    about: booking
    when: { fact: request_type, is: permanence_plan_tracking }
    requires:
      all:
        - { fact: booked_on, on_or_before: { fact: panel_date, offset: -2 weeks } }
        - { fact: last_review_on, on_or_after: placement_started_on }

  - id: ANY-LETTER-01
    says: The social worker writes to the parents within {within} of the first agreement or order.
    when: { fact: settled_on, after: 2025-12-31 }
    task: { do: write_to_parents, within: 5 working_days, of: settled_on }
    responsible: social_worker

  - id: ANY-VISIT-01
    says: The social worker visits the child {before} before the sitting.
    about: booking
    panel: permanence_panel
    task: { do: visit_child, before: 1 weeks }
    responsible: social_worker

  - id: ANY-LEAVING-01
    says: The panel hears each young person {after} after the seventeenth birthday, within {within}.
    due: { after: 1 weeks, within: 3 calendar_months, of: seventeen_on, met_by: { heard_at: permanence_panel } }

facts:
  life_story_on: { type: date, per: child, means: When life story work began. }
  final_hearing_on: { type: date, per: time_in_care, planned: true, means: The final hearing of the court. }
  recent_moves: { means: Recent moves., count: placement_moves, where: [{ member: moved_on, within_last: look_back }] }
  is_unsettled: { means: The child has moved often., holds: { fact: recent_moves, at_least: 2 } }
  last_review_on: { means: The last review., last: review_on, of: reviews }
  first_agreed_on: { means: The panel's first agreement., first: date, of: agreed_at_permanence_panel }
  settled_on: { means: The first agreement or order., earliest: [first_agreed_on, placement_order_on] }
  last_change_on: { means: The last move or review., latest: [placement_started_on, last_review_on] }
  seventeen_on: { means: The seventeenth birthday., date: date_of_birth, offset: 17 years }
