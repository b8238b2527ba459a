# Statutory reviews after the second, and the events that can bring one forward.

values:
  review_interval: 6 calendar_months

facts:
  # The interval applies from the second review on. review_number is the number of the review under review_on or, if there
  # is none, of the previous review. Without a number, both reviews count.
  previous_review_counts:
    means: Whether the previous review is the second or a later one.
    holds:
      any:
        - { fact: review_number, recorded: false }
        - { fact: review_number, at_least: 3 }
        - all: [ { fact: review_number, is: 2 }, { fact: review_on, absent: true } ]
    if_unknown: ignore
  counted_previous_review_on:
    means: The date of the previous review, if it is the second or a later one.
    first_of: [ { when: { fact: previous_review_counts, is: true }, fact: previous_review_on } ]
    if_unknown: ignore
  counted_review_on:
    means: The date of the review in the question, if it is the second or a later one.
    first_of: [ { when: { not: { fact: review_number, at_most: 1 } }, fact: review_on } ]
    if_unknown: ignore
  last_numbered_later_review_on:
    means: The date of the latest review in the list with a number of 2 or more.
    last: review_on
    of: reviews
    where: [ { member: review_number, at_least: 2 } ]
    if_unknown: ignore
  counted_listed_review_on:
    means: The date of the latest review in the list, if it is the second or a later one.
    first_of:
      - when:
          any:
            # Another source may add a later review without its number.
            - { fact: last_listed_review_on, after: last_numbered_review_on }
            - all:
                - { fact: last_numbered_review_on, recorded: false }
                - any: [ { fact: second_listed_review_on, none: false }, { fact: last_listed_review_on, after: second_review_last_day } ]
        fact: last_listed_review_on
      - last_numbered_later_review_on
    if_unknown: ignore
  earlier_review_on:
    means: The date of the latest review that counts, apart from the one in the question.
    latest: [counted_previous_review_on, second_statutory_review_on, early_review_on, last_review_on, counted_listed_review_on]
    if_unknown: ignore
  review_in_question_on:
    means: The date of the review in the question, or of the next one if that has been held.
    latest: [counted_review_on, next_review_on]
    if_unknown: ignore
  review_meeting_due_date_on:
    means: The date of the review in the question, while it is checked against the previous review.
    first_of:
      - when:
          all:
            - { fact: counted_previous_review_on, none: false }
            - { fact: review_in_question_on, after: earlier_review_on }
            - { fact: as_of, on_or_before: { fact: review_in_question_on, offset: review_interval } }
        fact: review_in_question_on
    if_unknown: ignore
  review_interval_starts_on:
    means: The date of the review from which the next one is counted.
    first_of:
      - { when: { fact: review_meeting_due_date_on, none: false }, fact: earlier_review_on }
      - { when: { fact: review_in_question_on, after: earlier_review_on }, fact: review_in_question_on }
      - earlier_review_on
      - review_in_question_on
    if_unknown: ignore
  review_list_starts_on:
    means: The date from which the list of reviews is complete, even if it is after the date of the question.
    date: reviews_known_from
    planned: true
    if_unknown: ignore

clauses:
- id: ERY-FREQUENCY-01
  at: "List C, item 2"
  topic: frequency
  says: After the second review, statutory reviews are usually held every {review_interval}.
  reading: >-
    The procedure says "interviews" but means intervals. The flag is a warning because it says "usually". The {review_interval} run
    from the latest known review, including an early one. A review (review_on) is checked against the previous one only if
    that date is given (previous_review_on), and only for {review_interval} after the review.
  capability: checkpoints
  values:
    deadline: { anchor: previous_review_on, offset: review_interval.amount, unit: review_interval.unit }
  rules:
    - also: [exceptions]
      when: { not: { fact: looked_after, is: false } }
      responsible: independent_reviewing_officer
      message: The last statutory review was over {review_interval} ago.
      matter: statutory_review
      next_step: Hold the statutory review.
      states: { recorded_in: { care_event: review } }
      settled_by: [review_on]
      # It is certain if the question covers later reviews, without a gap after the last one that counts.
      certain_when:
        all:
          - any: [ { fact: review_list_starts_on, recorded: false }, { fact: review_interval_starts_on, on_or_after: review_list_starts_on } ]
          - { fact: [next_review_on, previous_review_on, last_review_on, reviews], absent: false }
      rule:
        due_date:
          # The latest of these is review_interval_starts_on. The others are listed so that the evidence names them.
          from:
            - { fact: review_interval_starts_on, offset: review_interval }
            - { fact: previous_review_on, offset: review_interval }
            - { fact: second_statutory_review_on, offset: review_interval }
            - { fact: early_review_on, offset: review_interval }
            - { fact: last_review_on, offset: review_interval }
          latest: true
          met_by: [review_meeting_due_date_on]
          # Only the first review has been held.
          ends_when: { all: [ { fact: review_interval_starts_on, recorded: false }, { fact: previous_review_counts, is: false } ] }
          flag: next_review_overdue
          returns: { due: next_review_due_on, status: status, non_working_day: non_working_day }
      otherwise: { next_review_due_on: null, status: not_applicable }

- id: ERY-CHECKPOINT-03
  at: "List C, item 2 and List D (procedure), step 11"
  says: Each later statutory review reconsiders the permanence plan, and the adoption plan if there is one.
  reading: >-
    This applies from the third review. An adoption plan dated after the review is ignored. The case system has the minutes of
    each review, so a review without a record here is only shown as information. A record that does not say that the review
    looked at the plan is flagged.
  when: &a_later_review
    all:
      - any:
          - { fact: review_number, at_least: 3 }
          - all:
              - { fact: review_number, absent: true }
              - { fact: [permanence_plan_reviewed, adoption_plan_reviewed], absent: false }
              - not: { fact: review_on, on_or_before: second_statutory_review_on }
      - any: [ { fact: review_on, absent: true }, { fact: review_on, none: false } ]
  requires: { fact: permanence_plan_reviewed, yes: true }
  after_care: true
  flag: permanence_plan_not_reviewed
  message: The review did not look at the permanence plan again.
  since: review_on
  long:
    if_unknown: ignore
    also: [plan_check]
    settled_by: [permanence_plan_reviewed]
  rules:
    - also: [plan_check]
      when:
        all:
          - *a_later_review
          - any: [ { fact: adoption_plan_on, none: false }, { fact: adoption_plan, yes: true } ]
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
      also: [plan_check, exceptions]
      when:
        all:
          - &a_later_review_on_record
            all:
              - any:
                  - all: [ { fact: has_recorded_plan, is: true }, { fact: latest_review_on, on_or_after: permanence_plan_on } ]
                  # A plan from files can lack its day.
                  - all: [ { fact: has_permanence_plan, is: true }, { fact: permanence_plan_on, absent: true }, { fact: latest_review_on, known: true } ]
              - any: [ { fact: second_statutory_review_on, absent: true }, { fact: latest_review_on, after: second_statutory_review_on } ]
              - { fact: permanence_plan_reviewed, absent: true }
          - &with_its_record { fact: latest_record_on, on_or_after: latest_review_on }
      step: once
      responsible: independent_reviewing_officer
      message: The record of the latest review does not say that it looked at the permanence plan again.
      matter: review_record
      next_step: Review the plan, and enter the record of the review.
      rule: &plan_reviewed
        must_be_recorded:
          requires: { fact: plan_reviewed_on, on_or_after: latest_review_on }
          flag: permanence_plan_not_reviewed
          since: latest_review_on
    - <<: *latest_review
      when: { all: [ *a_later_review_on_record, *with_its_record, &an_adoption_plan { fact: adoption_plan_on, on_or_before: latest_review_on } ] }
      message: The record of the latest review does not say that it looked at the adoption plan again.
      rule: &adoption_plan_reviewed
        must_be_recorded:
          requires: { fact: adoption_plan_reviewed_on, on_or_after: latest_review_on }
          flag: adoption_plan_not_reviewed
          since: latest_review_on
    - &without_record
      <<: *latest_review
      when: { all: [ *a_later_review_on_record, { not: *with_its_record } ] }
      severity: information
      message: No record here says whether the latest review looked at the permanence plan again.
      next_step: Check the minutes of the review in the case system. If it left out the plan, record that here.
      rule: *plan_reviewed
    - <<: *without_record
      when: { all: [ *a_later_review_on_record, { not: *with_its_record }, *an_adoption_plan ] }
      message: No record here says whether the latest review looked at the adoption plan again.
      rule: *adoption_plan_reviewed

- id: ERY-MEETING-02
  at: "List C, item 2"
  topic: meeting
  says: If the plan turns out not to be achievable and new objectives are needed, a review is held early.
  reading: >-
    The procedure sets no time limit. The flag stays until a review is held on or after the day of that finding, because a
    review can itself find that the plan has failed. A planned review does not clear it.
    The procedure does not say who calls the review, so the reviewing officer is assumed.
  values:
    trigger: plan_not_achievable_on
    action: hold_early_review
    responsible: independent_reviewing_officer
    responsible_assumed: true
  when: { fact: plan_not_achievable_on, none: false }
  requires: &held_since
    fact: [review_on, next_review_on, early_review_on, last_review_on, previous_review_on, endorsing_review_on,
      second_statutory_review_on, reviews]
    on_or_after: plan_not_achievable_on
  after_care: true
  flag: early_review_required
  responsible: independent_reviewing_officer
  message: The plan was found not to be achievable, and no review has been held since.
  matter: statutory_review
  next_step: Hold an early review to set new objectives.
  since: plan_not_achievable_on
  long:
    states: { recorded_in: { care_event: review } }
    if_unknown: ignore
    settled_by: [review_on]
    certain_when: { fact: [last_review_on, previous_review_on, early_review_on, reviews], absent: false }
  rules:
    - also: [follow_up]
      when: { all: [ { fact: plan_not_achievable_on, none: false }, { not: *held_since } ] }
      message: Hold a statutory review early.
      rule:
        create_actions:
          actions:
            - { action: hold_early_review, responsible: independent_reviewing_officer, responsible_assumed: true }
          returns: actions

- id: ERY-ROLE-02
  at: "List D (procedure), step 11"
  topic: role
  says: The reviewing officer (CISRO) monitors the child's progress towards permanence.
  reading: The procedure spells out the title in two ways. Both mean the same role.
  values: { role: independent_reviewing_officer, called: CISRO }
  held_in:
    - codes: { list: roles, codes: [independent_reviewing_officer] }

- id: ERY-ACTION-04
  at: "List D (procedure), step 11"
  topic: action
  says: >-
    The social worker informs the reviewing officer of any significant event or setback affecting the plan, so that an early
    review can be considered.
  reading: >-
    The procedure sets no time limit. The flag is raised from the day of the event until the reviewing officer is informed.
    A notification dated before the event does not count. Records with the same kind of event and the same day are about one event.
  values:
    events: [significant_event, setback]
    responsible: social_worker
  rules:
    # Event by event: src/rules/reviewing_officer_told.rs.
    - also: [exceptions]
      responsible: social_worker
      step: once
      message: The reviewing officer has not been informed of a significant event or setback.
      matter: reviewing_officer_informed
      next_step: Inform the reviewing officer, and add the day to the existing record of the event.
      states: { recorded_in: { form: plan_event } }
      rule:
        coded:
          name: reviewing_officer_told
          reads: [events, trigger, event_on, significant_event_on, setback_on, independent_reviewing_officer_informed_on,
            has_social_worker]
          returns: [events]
