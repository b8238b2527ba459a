# Statutory reviews: when they are due, what they do with the plan, and what their record holds.

clauses:
- id: ERY-DEADLINE-01
  at: "List B, item 1 and List D (procedure), step 8"
  topic: deadline
  kind: rule
  says: The second statutory review is held within four months of the child coming into care.
  values:
    deadline: { anchor: became_looked_after_on, offset: 4, unit: calendar_months }

- id: ERY-PAPERWORK-02
  at: "List D (procedure), step 8"
  topic: paperwork
  kind: rule
  says: To the second review the social worker brings the Care Plan as amended, with the permanence plan in it.
  values:
    document: care_plan
    responsible: social_worker

- id: ERY-CHECKPOINT-02
  at: "List C, item 1 and List D (procedure), step 8"
  topic: checkpoint
  kind: rule
  says: The second statutory review talks about the permanence plan and endorses it.
  reading: >-
    Where it endorses another plan than the one brought, that counts once the Care Plan is amended to say so: on the day
    of the review or later.

- id: ERY-RECORD-07
  at: "List C, item 1, bullet 1"
  topic: record
  kind: data
  says: "In the review's record: who was there and took part."
  values: { record: review_record, field: attendees }
  held_in:
    - form: { form: review_record, fields: [attendees] }

- id: ERY-RECORD-08
  at: "List C, item 1, bullet 2"
  topic: record
  kind: data
  says: "In the review's record: who was asked beforehand and stayed away, and in short what they had said."
  values: { record: review_record, field: consulted_not_present }
  held_in:
    - form: { form: review_record, fields: [consultedNotPresent] }

- id: ERY-RECORD-09
  at: "List C, item 1, bullet 3"
  topic: record
  kind: data
  says: "In the review's record: the options that were weighed."
  values: { record: review_record, field: options_considered }
  held_in:
    - form: { form: review_record, fields: [optionsConsidered] }

- id: ERY-RECORD-10
  at: "List C, item 1, bullet 4"
  topic: record
  kind: data
  says: "In the review's record: why it came to this option."
  values: { record: review_record, field: reasons_for_option }
  held_in:
    - form: { form: review_record, fields: [reasonsForOption] }

- id: ERY-RECORD-11
  at: "List C, item 1, bullet 5"
  topic: record
  kind: data
  says: "In the review's record: what the views of the child and of others counted for."
  values: { record: review_record, field: weight_given_to_views }
  held_in:
    - form: { form: review_record, fields: [weightGivenToViews] }

- id: ERY-RECORD-12
  at: "List C, item 1, bullet 6"
  topic: record
  kind: data
  says: "In the review's record: who disagreed, and with what."
  values: { record: review_record, field: disagreements }
  held_in:
    - form: { form: review_record, fields: [disagreements] }

- id: ERY-RECORD-02
  at: "List C, item 1 and List D (procedure), step 8"
  topic: record
  kind: rule
  says: The record of the review that endorses the plan has all six entries.
  reading: >-
    Step 8 points at a numbered point that the text no longer has; this list is taken for it. That nobody was consulted
    in absence, and that nobody disagreed, are entries too: "none", no, or an empty list.
  capability: plan_check
  values:
    record: review_record
    required_fields:
      [attendees, consulted_not_present, options_considered, reasons_for_option, weight_given_to_views, disagreements]

- id: ERY-FREQUENCY-01
  at: "List C, item 2"
  topic: frequency
  kind: rule
  says: From the second review on, statutory reviews usually come every six months.
  reading: >-
    The text says "interviews" and means intervals. Because of "usually" the flag is a warning. An early review starts
    the count again, so the last review known counts. Only where the review before is named (previous_review_on) is the
    one asked about (review_on) judged against it, and for as long as its own six months run.
  capability: checkpoints
  values:
    deadline: { anchor: previous_review_on, offset: 6, unit: calendar_months }

- id: ERY-CHECKPOINT-03
  at: "List C, item 2 and List D (procedure), step 11"
  topic: checkpoint
  kind: rule
  says: Every later statutory review looks at the permanence plan again, and at the adoption plan if there is one.
  reading: Later is any review from the third on. An adoption plan dated after the review was not there to be looked at.

- id: ERY-MEETING-02
  at: "List C, item 2"
  topic: meeting
  kind: rule
  says: Once it turns out that the plan cannot be reached and new aims are needed, a review is held early.
  reading: >-
    No number of days is given. The flag stays until a review is held on a later day than the finding; a review that is
    only planned does not clear it. Who calls it is not said; the reviewing officer is assumed.
  values:
    trigger: plan_not_achievable_on
    action: hold_early_review
    responsible: independent_reviewing_officer
    responsible_assumed: true

- id: ERY-ROLE-02
  at: "List D (procedure), step 11"
  topic: role
  kind: data
  says: The reviewing officer, here called CISRO, keeps an eye on how the child comes to permanence.
  reading: The text writes the name out in two ways; it is one role.
  values: { role: independent_reviewing_officer, called: CISRO }
  held_in:
    - codes: { list: roles, codes: [independent_reviewing_officer] }

- id: ERY-ACTION-04
  at: "List D (procedure), step 11"
  topic: action
  kind: rule
  says: >-
    The social worker lets the reviewing officer know of anything that matters much to the plan, or sets it back, so
    that an early review can be thought of.
  reading: >-
    No number of days is given. The flag is up from the day of the event until the reviewing officer is told. What was
    told before the event was about something else.
  values:
    events: [significant_event, setback]
    responsible: social_worker

rules:
  # The second review by its own day, by its number, or in a list: src/rules/second_review.rs.
  - clauses: [ERY-DEADLINE-01]
    also: [exceptions]
    settled_by: [second_statutory_review_on]
    # A list from the first day in care has no review left out.
    certain_when:
      all:
        - { fact: reviews, absent: false }
        - { fact: reviews_known_from, absent: true }
    responsible: independent_reviewing_officer
    message: The child has been in care for over four months without a second statutory review.
    matter: statutory_review
    next_step: Hold the second statutory review.
    rule:
      coded:
        name: second_review
        reads: [became_looked_after_on, looked_after, second_statutory_review_on, review_number, review_on, reviews,
          reviews_known_from]
        returns: [due_date, status, non_working_day]

  - clauses: [ERY-PAPERWORK-02]
    also: [checkpoints, exceptions]
    when: { fact: second_statutory_review_on, known: true }
    settled_by: [amended_on]
    certain_when:
      any:
        - &plan_on_record { fact: has_recorded_plan, is: true }
        - all: [ { fact: care_plan_includes_permanence_plan, absent: false }, { fact: care_plan_includes_permanence_plan, yes: false } ]
    step: once
    drift_ends_when: { any: [ &no_plan_on_record { not: *plan_on_record }, { fact: first_amended_on, known: true } ] }
    matter: care_plan
    next_step: Amend the Care Plan so that it holds the permanence plan.
    responsible: social_worker
    message: The Care Plan was not amended by the second review to hold the permanence plan.
    rule:
      must_be_recorded:
        requires:
          all:
            - any:
                - { fact: first_amended_on, on_or_before: second_statutory_review_on }
                - all: [ { fact: amended_on, on_or_before: second_statutory_review_on }, { not: { fact: care_plan_is_current, is: false } } ]
            - not: { all: [ { fact: care_plan_includes_permanence_plan, absent: false }, { fact: care_plan_includes_permanence_plan, yes: false } ] }
        flag: amended_care_plan_missing
        since: second_statutory_review_on

  # The same where the second review is told by its number.
  - clauses: [ERY-PAPERWORK-02]
    also: [checkpoints]
    when:
      all:
        - { fact: second_statutory_review_on, absent: true }
        - { fact: review_number, is: 2 }
        - { fact: review_on, known: true }
    settled_by: [amended_on]
    certain_when: { all: [ { fact: care_plan_includes_permanence_plan, absent: false }, { fact: care_plan_includes_permanence_plan, yes: false } ] }
    responsible: social_worker
    message: The Care Plan was not amended by the second review to hold the permanence plan.
    rule:
      must_be_recorded:
        requires:
          all:
            - { fact: amended_on, on_or_before: review_on }
            - not: { all: [ { fact: care_plan_includes_permanence_plan, absent: false }, { fact: care_plan_includes_permanence_plan, yes: false } ] }
        flag: amended_care_plan_missing
        since: review_on

  - clauses: [ERY-CHECKPOINT-02]
    also: [exceptions]
    when: { fact: second_statutory_review_on, known: true }
    step: once
    responsible: independent_reviewing_officer
    drift_ends_when: { any: [ *no_plan_on_record, { fact: first_endorsed_on, known: true } ] }
    matter: plan_endorsement
    next_step: Have a statutory review endorse the plan, and enter its record.
    settled_by: [plan_discussed, plan_endorsed]
    certain_when:
      any:
        - *plan_on_record
        - all: [ { fact: plan_discussed, absent: false }, { fact: plan_discussed, yes: false } ]
        - all: [ { fact: plan_endorsed, absent: false }, { fact: plan_endorsed, yes: false } ]
        - { fact: endorsing_review_on, after: second_statutory_review_on }
    message: The second statutory review did not both talk about the permanence plan and endorse it.
    rule:
      must_be_recorded:
        requires:
          all:
            - any:
                - all: [ { fact: plan_discussed, yes: true }, { fact: plan_endorsed, yes: true } ]
                - { fact: first_endorsed_on, on_or_before: second_statutory_review_on }
                # Endorsed at that review, and nobody says otherwise.
                - all:
                    - { fact: endorsing_review_on, on_or_before: second_statutory_review_on }
                    - { fact: endorsing_review_on, on_or_after: second_statutory_review_on }
                    - not: { fact: plan_discussed, is: false }
                    - not: { fact: plan_endorsed, is: false }
                # Not this plan, but another one.
                - all: [ { fact: plan_discussed, yes: true }, { fact: different_plan_endorsed, is: true } ]
            - any:
                - not: { fact: different_plan_endorsed, is: true }
                - { fact: amended_on, on_or_after: second_statutory_review_on }
                - { fact: care_plan_amended_to_match, yes: true }
        flag: plan_not_endorsed_at_second_review
        since: second_statutory_review_on

  # By its record, the second review endorsed another option than the recorded plan has.
  - clauses: [ERY-CHECKPOINT-02]
    also: [exceptions]
    when:
      all:
        - *plan_on_record
        - { fact: option_endorsed, known: true }
        - { fact: endorsing_review_on, on_or_after: second_statutory_review_on, on_or_before: second_statutory_review_on }
        - { fact: latest_plan_on, on_or_before: endorsing_review_on }
    responsible: social_worker
    message: The second statutory review endorsed another plan than the one on record.
    matter: plan_endorsement
    next_step: Record the plan that the review endorsed.
    rule:
      must_be_recorded:
        requires:
          any:
            - all: [ { fact: option_endorsed, is: return_home }, { fact: option, is: return_home } ]
            - all: [ { fact: option_endorsed, is: family_and_friends }, { fact: option, is: family_and_friends } ]
            - all: [ { fact: option_endorsed, is: permanent_fostering }, { fact: option, is: permanent_fostering } ]
            - all: [ { fact: option_endorsed, is: residential }, { fact: option, is: residential } ]
            - all: [ { fact: option_endorsed, one_of: &adopters [adoption, early_permanence] }, { fact: option, one_of: *adopters } ]
        flag: plan_not_endorsed_at_second_review
        since: endorsing_review_on

  # The same where the second review is told by its number, or where only what it did is told.
  - clauses: [ERY-CHECKPOINT-02]
    concerns: { fact: review_number, is: 2 }
    when:
      all:
        - { fact: second_statutory_review_on, absent: true }
        - any:
            - all: [ { fact: review_number, is: 2 }, { fact: review_on, known: true } ]
            - all: [ { fact: review_number, is: 2 }, { fact: review_on, absent: true } ]
            - all: [ { fact: review_number, absent: true }, { fact: review_on, absent: true } ]
        - any: [ { fact: plan_discussed, absent: false }, { fact: plan_endorsed, absent: false } ]
    settled_by: [plan_discussed, plan_endorsed]
    certain_when:
      any:
        - all: [ { fact: plan_discussed, absent: false }, { fact: plan_discussed, yes: false } ]
        - all: [ { fact: plan_endorsed, absent: false }, { fact: plan_endorsed, yes: false } ]
    message: The second statutory review did not both talk about the permanence plan and endorse it.
    rule:
      must_be_recorded:
        requires:
          all:
            - { fact: plan_discussed, yes: true }
            - any: [ { fact: plan_endorsed, yes: true }, { fact: different_plan_endorsed, is: true } ]
            - any:
                - not: { fact: different_plan_endorsed, is: true }
                - { fact: amended_on, on_or_after: review_on }
                - all: [ { fact: review_on, absent: true }, { fact: amended_on, known: true } ]
                - { fact: care_plan_amended_to_match, yes: true }
        flag: plan_not_endorsed_at_second_review
        since: review_on

  - clauses: [ERY-RECORD-02]
    also: [follow_up, exceptions]
    responsible: independent_reviewing_officer
    drift_ends_when: *no_plan_on_record
    matter: review_record
    next_step: Complete the record of the review that endorsed the plan.
    concerns:
      any:
        - { fact: review_record, absent: false }
        - { fact: attendees, absent: false }
        - { fact: consulted_not_present, absent: false }
        - { fact: options_considered, absent: false }
        - { fact: reasons_for_option, absent: false }
        - { fact: weight_given_to_views, absent: false }
        - { fact: disagreements, absent: false }
    rule:
      checklist:
        given: [review_record]
        required:
          - attendees
          - { item: consulted_not_present, none_will_do: true }
          - options_considered
          - reasons_for_option
          - weight_given_to_views
          - { item: disagreements, none_will_do: true }
        flag: review_record_incomplete
        returns: { missing: missing_fields }

  # From the last review that counts: src/rules/next_review.rs.
  - clauses: [ERY-FREQUENCY-01]
    also: [exceptions]
    when: { not: { fact: looked_after, is: false } }
    responsible: independent_reviewing_officer
    message: The last statutory review was over six months ago.
    matter: statutory_review
    next_step: Hold the statutory review.
    rule:
      coded:
        name: next_review
        reads:
          - previous_review_on
          - second_statutory_review_on
          - review_on
          - next_review_on
          - early_review_on
          - last_review_on
          - review_number
          - reviews
          - reviews_known_from
          - became_looked_after_on
        returns: [next_review_due_on, status, non_working_day]
    otherwise: { next_review_due_on: null, status: not_applicable }

  - clauses: [ERY-CHECKPOINT-03]
    also: [plan_check]
    when: &a_later_review
      all:
        - any:
            - { fact: review_number, at_least: 3 }
            - all:
                - { fact: review_number, absent: true }
                - any: [ { fact: permanence_plan_reviewed, absent: false }, { fact: adoption_plan_reviewed, absent: false } ]
                - not: { fact: review_on, on_or_before: second_statutory_review_on }
        - any: [ { fact: review_on, absent: true }, { fact: review_on, known: true } ]
    settled_by: [permanence_plan_reviewed]
    message: The review did not look at the permanence plan again.
    rule:
      must_be_recorded:
        requires: { fact: permanence_plan_reviewed, yes: true }
        flag: permanence_plan_not_reviewed
        since: review_on
  - clauses: [ERY-CHECKPOINT-03]
    also: [plan_check]
    when:
      all:
        - *a_later_review
        - any: [ { fact: adoption_plan_on, known: true }, { fact: adoption_plan, yes: true } ]
        - not: { fact: adoption_plan_on, after: review_on }
    settled_by: [adoption_plan_reviewed]
    message: The review did not look at the adoption plan again.
    rule:
      must_be_recorded:
        requires: { fact: adoption_plan_reviewed, yes: true }
        flag: adoption_plan_not_reviewed
        since: review_on

  # The same for the latest review among a child's records, once there is a plan to look at.
  - &latest_review
    clauses: [ERY-CHECKPOINT-03]
    also: [plan_check, exceptions]
    when: &a_later_review_on_record
      all:
        - *plan_on_record
        - { fact: latest_review_on, on_or_after: permanence_plan_on }
        - any: [ { fact: second_statutory_review_on, absent: true }, { fact: latest_review_on, after: second_statutory_review_on } ]
        - { fact: permanence_plan_reviewed, absent: true }
    step: once
    responsible: independent_reviewing_officer
    message: No record of the latest review says that it looked at the permanence plan again.
    matter: review_record
    next_step: Review the plan, and enter the record of the review.
    rule:
      must_be_recorded:
        requires: { fact: plan_reviewed_on, on_or_after: latest_review_on }
        flag: permanence_plan_not_reviewed
        since: latest_review_on
  - <<: *latest_review
    when: { all: [ *a_later_review_on_record, { fact: adoption_plan_on, on_or_before: latest_review_on } ] }
    message: No record of the latest review says that it looked at the adoption plan again.
    rule:
      must_be_recorded:
        requires: { fact: adoption_plan_reviewed_on, on_or_after: latest_review_on }
        flag: adoption_plan_not_reviewed
        since: latest_review_on

  - clauses: [ERY-MEETING-02]
    also: [exceptions]
    when: { fact: plan_not_achievable_on, known: true }
    settled_by: [review_on]
    certain_when:
      any:
        - { fact: last_review_on, absent: false }
        - { fact: previous_review_on, absent: false }
        - { fact: early_review_on, absent: false }
        - { fact: reviews, absent: false }
    responsible: independent_reviewing_officer
    message: The plan was found not to be achievable, and no review has been held since.
    matter: statutory_review
    next_step: Hold an early review to set new objectives.
    rule:
      must_be_recorded:
        requires: &held_since
          any:
            - { fact: review_on, after: plan_not_achievable_on }
            - { fact: next_review_on, after: plan_not_achievable_on }
            - { fact: early_review_on, after: plan_not_achievable_on }
            - { fact: last_review_on, after: plan_not_achievable_on }
            - { fact: previous_review_on, after: plan_not_achievable_on }
            - { fact: endorsing_review_on, after: plan_not_achievable_on }
            - { fact: second_statutory_review_on, after: plan_not_achievable_on }
            - { fact: reviews, after: plan_not_achievable_on }
        flag: early_review_required
        since: plan_not_achievable_on
  - clauses: [ERY-MEETING-02]
    also: [follow_up]
    when: { all: [ { fact: plan_not_achievable_on, known: true }, { not: *held_since } ] }
    message: Hold a statutory review early.
    rule:
      create_actions:
        actions:
          - { action: hold_early_review, responsible: independent_reviewing_officer, responsible_assumed: true }
        returns: actions

  # Event by event: src/rules/reviewing_officer_told.rs.
  - clauses: [ERY-ACTION-04]
    also: [exceptions]
    responsible: social_worker
    step: once
    message: The reviewing officer has not been told of something that matters to the plan.
    matter: reviewing_officer_informed
    next_step: Tell the reviewing officer what has happened.
    rule:
      coded:
        name: reviewing_officer_told
        reads: [events, trigger, event_on, significant_event_on, setback_on, independent_reviewing_officer_informed_on,
          has_social_worker]
        returns: [events]
