# The second statutory review: when it is due, what it does with the plan, and what its record contains.

values:
  second_review_limit: 4 calendar_months

facts:
  second_review_last_day:
    means: The last day for the second statutory review.
    date: became_looked_after_on
    offset: second_review_limit
    if_unknown: ignore
  first_listed_review_on:
    means: The date of the earliest review in the list.
    first: review_on
    of: reviews
    if_unknown: ignore
  second_listed_review_on:
    means: The date of the second review in the list, counted by position.
    nth: review_on
    position: 2
    of: reviews
    if_unknown: ignore
  last_listed_review_on:
    means: The date of the latest review in the list.
    last: review_on
    of: reviews
    if_unknown: ignore
  last_numbered_review_on:
    means: The date of the latest review in the list that has a number.
    last: review_on
    of: reviews
    where: [ { member: review_number, none: false } ]
    if_unknown: ignore
  review_numbered_two_on:
    means: The date of the review in the list that has the number 2.
    first: review_on
    of: reviews
    where: [ { member: review_number, is: 2 } ]
    if_unknown: ignore
  second_review_held_on:
    means: The date of the second review, from its own fact, from the review in the question, or from the list.
    first_of:
      - { when: { fact: second_statutory_review_on, absent: false }, fact: second_statutory_review_on }
      - { when: { all: [ { fact: review_number, is: 2 }, { fact: review_on, none: false } ] }, fact: review_on }
      - { when: { fact: last_numbered_review_on, none: false }, fact: review_numbered_two_on }
      # Records that begin after the second review was due do not show which review was the first.
      - when: { any: [ { fact: reviews_known_from, absent: true }, { fact: first_listed_review_on, on_or_before: second_review_last_day } ] }
        fact: second_listed_review_on
    if_unknown: ignore
  second_review_undated:
    means: Whether the list of reviews has a gap, so that the second review was held on an unknown date.
    holds:
      all:
        - { fact: second_statutory_review_on, absent: true }
        - { fact: second_review_held_on, recorded: false }
        - any:
            - { fact: last_listed_review_on, after: last_numbered_review_on }
            - all: [ { fact: last_numbered_review_on, recorded: false }, { fact: second_listed_review_on, none: false } ]
    if_unknown: ignore

clauses:
- id: ERY-DEADLINE-01
  at: "List B, item 1 and List D (procedure), step 8"
  topic: deadline
  says: The second statutory review is held within {second_review_limit} of the child coming into care.
  values:
    deadline: { anchor: became_looked_after_on, offset: second_review_limit.amount, unit: second_review_limit.unit }
  when: { fact: second_review_undated, is: false }
  due:
    within: second_review_limit
    of: became_looked_after_on
    started_when: { all: [ { fact: looked_after, is: true }, { fact: became_looked_after_on, absent: true } ] }
    met_by: second_review_held_on
  after_care: true
  flag: second_review_overdue
  responsible: independent_reviewing_officer
  message: The child has been in care for over {second_review_limit} without a second statutory review.
  matter: statutory_review
  next_step: Hold the second statutory review.
  long:
    if_unknown: ignore
    settled_by: [second_statutory_review_on]
    # A list that starts on the first day in care is complete.
    certain_when:
      all:
        - { fact: reviews, absent: false }
        - { fact: reviews_known_from, absent: true }
    otherwise: { status: not_known }
    step: null
    rule:
      returns: { due: due_date, status: status, non_working_day: non_working_day }
  rules:
    # If the date of the second review is unknown, the due date is still returned.
    - also: [exceptions]
      concerns: &undated { fact: second_review_undated, is: true }
      when: *undated
      rule:
        due_date:
          from: [{ fact: became_looked_after_on, offset: second_review_limit }]
          returns: { due: due_date, non_working_day: non_working_day }

- id: ERY-PAPERWORK-02
  at: "List D (procedure), step 8"
  topic: paperwork
  says: The social worker brings the amended Care Plan, which includes the permanence plan, to the second review.
  reading: >-
    The case system has the Care Plan, so a child without one here is only shown as information. A Care Plan that was amended
    too late, or without the permanence plan, is flagged.
  values:
    document: care_plan
    responsible: social_worker
  when:
    all:
      - &second_review { fact: second_statutory_review_on, none: false }
      - not: &no_care_plan_here
          all:
            - &stored { fact: has_social_worker, absent: false }
            - not: { fact: [first_amended_on, amended_on, care_plan_includes_permanence_plan], absent: false }
  requires: &amended_in_time
    all:
      - any:
          - { fact: first_amended_on, on_or_before: second_statutory_review_on }
          - all: [ { fact: amended_on, on_or_before: second_statutory_review_on }, { not: { fact: care_plan_is_current, is: false } } ]
      - not: { fact: care_plan_includes_permanence_plan, absent: false, yes: false }
  flag: amended_care_plan_missing
  responsible: social_worker
  message: The Care Plan was not amended by the second review to include the permanence plan.
  matter: care_plan
  next_step: Amend the Care Plan so that it includes the permanence plan.
  since: second_statutory_review_on
  long:
    if_unknown: ignore
    also: [checkpoints, exceptions]
    settled_by: [amended_on]
    certain_when:
      any:
        - &plan_on_record { fact: has_recorded_plan, is: true }
        - { fact: care_plan_includes_permanence_plan, absent: false, yes: false }
    step: once
    drift_ends_when: { any: [ &no_plan_on_record { not: *plan_on_record }, { fact: first_amended_on, none: false } ] }
  rules:
    - also: [checkpoints, exceptions]
      when: { all: [ *second_review, *no_care_plan_here, *plan_on_record ] }
      severity: information
      step: once
      responsible: social_worker
      message: No Care Plan here shows whether it included the permanence plan at the second review.
      matter: care_plan
      next_step: Check the Care Plan in the case system.
      states: { recorded_in: { form: care_plan } }
      rule:
        must_be_recorded: { requires: *amended_in_time, flag: amended_care_plan_missing, since: second_statutory_review_on }

    # The same if the second review is identified by its number.
    - also: [checkpoints]
      when:
        all:
          - { fact: second_statutory_review_on, absent: true }
          - { fact: review_number, is: 2 }
          - { fact: review_on, none: false }
      settled_by: [amended_on]
      certain_when: { fact: care_plan_includes_permanence_plan, absent: false, yes: false }
      responsible: social_worker
      message: The Care Plan was not amended by the second review to include the permanence plan.
      rule:
        must_be_recorded:
          requires:
            all:
              - { fact: amended_on, on_or_before: review_on }
              - not: { fact: care_plan_includes_permanence_plan, absent: false, yes: false }
          flag: amended_care_plan_missing
          since: review_on

- id: ERY-CHECKPOINT-02
  at: "List C, item 1 and List D (procedure), step 8"
  says: The second statutory review discusses and endorses the permanence plan.
  reading: >-
    If the review endorses a different plan, this counts once the Care Plan is amended to match, on or after the day of the
    review. The case system has the minutes, so a second review without a record here is only shown as information. A record
    that endorses no plan is flagged.
  when:
    all:
      - *second_review
      - not: &no_record_here
          all:
            - *stored
            - not: { fact: first_record_on, on_or_before: second_statutory_review_on }
            - not: { fact: [plan_discussed, plan_endorsed], absent: false, yes: false }
            - not: { fact: different_plan_endorsed, is: true }
  requires: &endorsed
    all:
      - any:
          - all: [ { fact: plan_discussed, yes: true }, { fact: plan_endorsed, yes: true } ]
          - { fact: first_endorsed_on, on_or_before: second_statutory_review_on }
          # It was endorsed at that review, and no fact contradicts this.
          - all:
              - { fact: endorsing_review_on, on_or_before: second_statutory_review_on, on_or_after: second_statutory_review_on }
              - not: { fact: plan_discussed, is: false }
              - not: { fact: plan_endorsed, is: false }
          # The review endorsed a different plan.
          - all: [ { fact: plan_discussed, yes: true }, { fact: different_plan_endorsed, is: true } ]
      - any:
          - not: { fact: different_plan_endorsed, is: true }
          - { fact: amended_on, on_or_after: second_statutory_review_on }
          - { fact: care_plan_amended_to_match, yes: true }
  after_care: true
  flag: plan_not_endorsed_at_second_review
  responsible: independent_reviewing_officer
  message: The second statutory review did not both discuss and endorse the permanence plan.
  matter: plan_endorsement
  next_step: Have a statutory review endorse the plan, and enter its record.
  since: second_statutory_review_on
  long:
    if_unknown: ignore
    step: once
    states: { recorded_in: { form: review_record } }
    drift_ends_when: &endorsed_since { any: [ *no_plan_on_record, { fact: first_endorsed_on, none: false } ] }
    settled_by: [plan_discussed, plan_endorsed]
    certain_when:
      any:
        - *plan_on_record
        - { fact: [plan_discussed, plan_endorsed], absent: false, yes: false }
        - { fact: endorsing_review_on, after: second_statutory_review_on }
  rules:
    - also: [exceptions]
      when: { all: [ *second_review, *no_record_here, *plan_on_record ] }
      severity: information
      step: once
      drift_ends_when: *endorsed_since
      responsible: independent_reviewing_officer
      message: No record here says whether the second review endorsed the permanence plan.
      matter: plan_endorsement
      next_step: Check the minutes of the review in the case system. If it did not endorse the plan, record that here.
      states: { recorded_in: { form: review_record } }
      rule:
        must_be_recorded: { requires: *endorsed, flag: plan_not_endorsed_at_second_review, since: second_statutory_review_on }

    # The record of the second review endorses an option that differs from the recorded plan.
    - also: [exceptions]
      when:
        all:
          - *plan_on_record
          - { fact: option_endorsed, none: false }
          - { fact: endorsing_review_on, on_or_after: second_statutory_review_on, on_or_before: second_statutory_review_on }
          - { fact: latest_plan_on, on_or_before: endorsing_review_on }
      responsible: social_worker
      message: The second statutory review endorsed a plan that differs from the one on record.
      matter: plan_endorsement
      next_step: Change the plan to the one that the review endorsed.
      states: { recorded_in: { care_event: permanence_plan } }
      rule:
        must_be_recorded:
          requires:
            any:
              - { fact: option_endorsed, among: option_written }
              - all: [ { fact: option_endorsed, is: &adopters [adoption, early_permanence, fostering_for_adoption] }, { fact: option_written, is: *adopters } ]
          flag: plan_not_endorsed_at_second_review
          since: endorsing_review_on

    # The same if the second review is identified by its number, or only its outcome is given.
    - concerns: { fact: review_number, is: 2 }
      when:
        all:
          - { fact: second_statutory_review_on, absent: true }
          - any:
              - all: [ { fact: review_number, is: 2 }, { fact: review_on, none: false } ]
              - all: [ { fact: review_number, is: 2 }, { fact: review_on, absent: true } ]
              - all: [ { fact: review_number, absent: true }, { fact: review_on, absent: true } ]
          - { fact: [plan_discussed, plan_endorsed], absent: false }
      settled_by: [plan_discussed, plan_endorsed]
      certain_when: { fact: [plan_discussed, plan_endorsed], absent: false, yes: false }
      message: The second statutory review did not both discuss and endorse the permanence plan.
      rule:
        must_be_recorded:
          requires:
            all:
              - { fact: plan_discussed, yes: true }
              - any: [ { fact: plan_endorsed, yes: true }, { fact: different_plan_endorsed, is: true } ]
              - any:
                  - not: { fact: different_plan_endorsed, is: true }
                  - { fact: amended_on, on_or_after: review_on }
                  - all: [ { fact: review_on, absent: true }, { fact: amended_on, none: false } ]
                  - { fact: care_plan_amended_to_match, yes: true }
          flag: plan_not_endorsed_at_second_review
          since: review_on

- id: ERY-RECORD-07
  at: "List C, item 1, bullet 1"
  says: The review record lists who attended and took part.
  values: { record: review_record, field: attendees }
  held_in:
    - form: { form: review_record, fields: [attendees] }

- id: ERY-RECORD-08
  at: "List C, item 1, bullet 2"
  says: The review record lists who was consulted but did not attend, with a summary of their views.
  values: { record: review_record, field: consulted_not_present }
  held_in:
    - form: { form: review_record, fields: [consultedNotPresent] }

- id: ERY-RECORD-09
  at: "List C, item 1, bullet 3"
  says: The review record lists the options that were considered.
  values: { record: review_record, field: options_considered }
  held_in:
    - form: { form: review_record, fields: [optionsConsidered] }

- id: ERY-RECORD-10
  at: "List C, item 1, bullet 4"
  says: The review record gives the reasons for the chosen option.
  values: { record: review_record, field: reasons_for_option }
  held_in:
    - form: { form: review_record, fields: [reasonsForOption] }

- id: ERY-RECORD-11
  at: "List C, item 1, bullet 5"
  says: The review record states what weight was given to the views of the child and of others.
  values: { record: review_record, field: weight_given_to_views }
  held_in:
    - form: { form: review_record, fields: [weightGivenToViews] }

- id: ERY-RECORD-12
  at: "List C, item 1, bullet 6"
  says: The review record states who disagreed, and with what.
  values: { record: review_record, field: disagreements }
  held_in:
    - form: { form: review_record, fields: [disagreements] }

- id: ERY-RECORD-02
  at: "List C, item 1 and List D (procedure), step 8"
  topic: record
  says: The record of the review that endorses the plan must contain all six entries.
  reading: >-
    Step 8 refers to a numbered point that is no longer in the procedure, so this list is used. For absent consultees and
    for disagreements, "none", no or an empty list counts as an entry. A plan with another option needs all six again. If a
    later review only endorses the same plan again, the entries of the earlier record keep the child off the weekly list.
  capability: plan_check
  values:
    record: review_record
    required_fields:
      [attendees, consulted_not_present, options_considered, reasons_for_option, weight_given_to_views, disagreements]
  rules:
    - also: [follow_up, exceptions]
      responsible: independent_reviewing_officer
      drift_ends_when:
        any:
          - *no_plan_on_record
          # No review has endorsed the present plan yet.
          - all: [ { fact: latest_record_on, none: false }, { fact: endorsement_on_record, recorded: false } ]
      matter: review_record
      next_step: Complete the record of the review that endorsed the plan.
      concerns:
        any:
          - fact: [review_record, attendees, consulted_not_present, options_considered, reasons_for_option,
              weight_given_to_views, disagreements]
            absent: false
          - all: [ { fact: endorsement_on_record, is: true }, { fact: attendees_on_record, recorded: false } ]
      rule:
        checklist:
          given: [review_record, planning_forms]
          required:
            - attendees
            - { item: consulted_not_present, none_will_do: true }
            - options_considered
            - reasons_for_option
            - weight_given_to_views
            - { item: disagreements, none_will_do: true }
          flag: review_record_incomplete
          returns: { missing: missing_fields }
