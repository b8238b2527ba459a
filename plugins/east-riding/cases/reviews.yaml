# Statutory reviews.

# ERY-DEADLINE-01: four months
- clause: ERY-DEADLINE-01
  as_of: 2025-06-01
  about: none the day after
  facts: { became_looked_after_on: 2025-01-31, second_statutory_review_on: null }
  results: { due_date: 2025-05-31, status: overdue }
  findings: [second_review_overdue]
  certainty: certain
- clause: ERY-DEADLINE-01
  as_of: 2025-05-31
  about: the last day
  facts: { became_looked_after_on: 2025-01-31, second_statutory_review_on: null }
  results: { due_date: 2025-05-31, status: open }
  findings: []
- clause: ERY-DEADLINE-01
  as_of: 2025-03-01
  about: four months end in a short month
  facts: { became_looked_after_on: 2024-10-31, second_statutory_review_on: null }
  results: { due_date: 2025-02-28, status: overdue }
  findings: [second_review_overdue]
- clause: ERY-DEADLINE-01
  as_of: 2024-02-29
  about: four months end on a leap day
  facts: { became_looked_after_on: 2023-10-31 }
  results: { due_date: 2024-02-29, status: open }
- clause: ERY-DEADLINE-01
  as_of: 2025-06-05
  about: a review that is only planned
  facts: { became_looked_after_on: 2025-01-31, second_statutory_review_on: 2025-06-10 }
  results: { status: overdue }
  findings: [second_review_overdue]
- clause: ERY-DEADLINE-01
  as_of: 2025-06-10
  about: held late is history
  facts: { became_looked_after_on: 2025-01-31, second_statutory_review_on: 2025-06-10 }
  results: { status: completed_late }
  findings: []
- clause: ERY-DEADLINE-01
  as_of: 2025-06-01
  about: nothing known of a review
  facts: { became_looked_after_on: 2025-01-31 }
  findings: [second_review_overdue]
  certainty: cannot_be_known
- clause: ERY-DEADLINE-01
  as_of: 2025-05-01
  about: a last day that is a Saturday is not moved, and said to be one
  facts: { became_looked_after_on: 2025-01-31, second_statutory_review_on: null }
  results: { due_date: 2025-05-31, non_working_day: true }
- clause: ERY-DEADLINE-01
  as_of: 2025-05-01
  about: a last day that is a Friday
  facts: { became_looked_after_on: 2025-01-30, second_statutory_review_on: null }
  results: { due_date: 2025-05-30, non_working_day: false }
- clause: ERY-DEADLINE-01
  as_of: 2025-06-01
  about: the second review identified by its number
  facts: { became_looked_after_on: 2025-01-31, review_number: 2, review_on: 2025-05-31 }
  results: { due_date: 2025-05-31, status: completed_on_time }
  findings: []
- clause: ERY-DEADLINE-01
  as_of: 2025-06-01
  about: a list of reviews that has the first only
  facts: { became_looked_after_on: 2025-01-31, reviews: [{ review_number: 1, review_on: 2025-02-20 }] }
  results: { due_date: 2025-05-31, status: overdue }
  findings: [second_review_overdue]
  certainty: certain
- clause: ERY-DEADLINE-01
  as_of: 2025-06-01
  about: a list without numbers, its second review in time
  facts: { became_looked_after_on: 2025-01-31, reviews: [2025-05-20, 2025-02-20] }
  results: { due_date: 2025-05-31, status: completed_on_time }
  findings: []
- clause: ERY-DEADLINE-01
  as_of: 2025-06-01
  about: a list that ends before the day asked about
  facts: { became_looked_after_on: 2025-01-31, reviews: [2025-02-20], reviews_known_to: 2025-03-31 }
  findings: [second_review_overdue]
  certainty: cannot_be_known
- clause: ERY-DEADLINE-01
  as_of: 2026-03-31
  about: records that begin in a later year, with one review
  facts: { became_looked_after_on: 2022-01-06, reviews: [2025-09-12], reviews_known_from: 2025-04-01 }
  results: { due_date: 2022-05-06, status: overdue }
  findings: [second_review_overdue]
  certainty: cannot_be_known
- clause: ERY-DEADLINE-01
  as_of: 2026-03-31
  about: records that begin in a later year, with two reviews, so that there was a second on a day that is not on record
  facts: { became_looked_after_on: 2022-01-06, reviews: [2025-05-20, 2025-09-12], reviews_known_from: 2025-04-01 }
  results: { due_date: 2022-05-06, status: not_known }
  findings: []

# ERY-PAPERWORK-02: the amended Care Plan
- clause: ERY-PAPERWORK-02
  as_of: 2025-05-22
  about: amended after the review
  facts: { second_statutory_review_on: 2025-05-20, amended_on: 2025-05-22 }
  findings: [amended_care_plan_missing]
  certainty: certain
- clause: ERY-PAPERWORK-02
  as_of: 2025-05-20
  about: amended on the day
  facts: { second_statutory_review_on: 2025-05-20, amended_on: 2025-05-20 }
  findings: []
- clause: ERY-PAPERWORK-02
  as_of: 2025-05-20
  about: amended, and the permanence plan is not in it
  facts: { second_statutory_review_on: 2025-05-20, amended_on: 2025-05-19, care_plan_includes_permanence_plan: false }
  findings: [amended_care_plan_missing]
- clause: ERY-PAPERWORK-02
  as_of: 2025-05-19
  about: the review is tomorrow
  facts: { second_statutory_review_on: 2025-05-20, amended_on: null }
  findings: []
- clause: ERY-PAPERWORK-02
  as_of: 2025-05-20
  about: nothing known of an amendment
  facts: { second_statutory_review_on: 2025-05-20 }
  findings: [amended_care_plan_missing]
  certainty: cannot_be_known
- clause: ERY-PAPERWORK-02
  as_of: 2025-05-22
  about: the second review identified by its number
  facts: { review_number: 2, review_on: 2025-05-20, amended_on: 2025-05-22 }
  findings: [amended_care_plan_missing]

# ERY-CHECKPOINT-02: discussed and endorsed
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-20
  about: discussed and not endorsed
  facts: { second_statutory_review_on: 2025-05-20, plan_discussed: true, plan_endorsed: false }
  findings: [plan_not_endorsed_at_second_review]
  certainty: certain
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-20
  about: both
  facts: { second_statutory_review_on: 2025-05-20, plan_discussed: true, plan_endorsed: true }
  findings: []
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-20
  about: endorsed without a word about it
  facts: { second_statutory_review_on: 2025-05-20, plan_discussed: false, plan_endorsed: true }
  findings: [plan_not_endorsed_at_second_review]
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-19
  about: the review is tomorrow
  facts: { second_statutory_review_on: 2025-05-20, plan_discussed: false, plan_endorsed: false }
  findings: []
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-20
  about: nothing known
  facts: { second_statutory_review_on: 2025-05-20 }
  findings: [plan_not_endorsed_at_second_review]
  certainty: cannot_be_known
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-20
  about: not endorsed is certain although it is unknown whether it was discussed
  facts: { second_statutory_review_on: 2025-05-20, plan_endorsed: false }
  findings: [plan_not_endorsed_at_second_review]
  certainty: certain
- clause: ERY-CHECKPOINT-02
  as_of: 2025-06-30
  about: this was the review that endorsed it
  facts: { second_statutory_review_on: 2025-05-20, endorsing_review_on: 2025-05-20 }
  findings: []
- clause: ERY-CHECKPOINT-02
  as_of: 2025-06-30
  about: a later one endorsed it
  facts: { second_statutory_review_on: 2025-05-20, endorsing_review_on: 2025-06-20 }
  findings: [plan_not_endorsed_at_second_review]
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-25
  about: another plan was endorsed, and the Care Plan does not say so yet
  facts:
    second_statutory_review_on: 2025-05-20
    plan_discussed: true
    plan_endorsed: true
    different_plan_endorsed: true
    amended_on: 2025-05-12
  findings: [plan_not_endorsed_at_second_review]
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-25
  about: it does
  facts:
    second_statutory_review_on: 2025-05-20
    plan_discussed: true
    plan_endorsed: true
    different_plan_endorsed: true
    amended_on: 2025-05-22
  findings: []
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-20
  about: the second review identified by its number
  facts: { review_number: 2, review_on: 2025-05-20, plan_discussed: true, plan_endorsed: false }
  findings: [plan_not_endorsed_at_second_review]
  certainty: certain
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-20
  about: only what the review did is given
  facts: { plan_discussed: true, plan_endorsed: false }
  findings: [plan_not_endorsed_at_second_review]
- clause: ERY-CHECKPOINT-02
  as_of: 2025-11-20
  about: the third review is another matter
  facts: { review_number: 3, review_on: 2025-11-20, plan_discussed: true, plan_endorsed: false }
  findings: []

- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-25
  about: not this plan but another, and the Care Plan says so by now
  facts:
    second_statutory_review_on: 2025-05-20
    plan_discussed: true
    plan_endorsed: false
    different_plan_endorsed: true
    amended_on: 2025-05-22
  findings: []
- clause: ERY-CHECKPOINT-02
  as_of: 2025-05-25
  about: not this plan but another, and the Care Plan is as it was
  facts:
    second_statutory_review_on: 2025-05-20
    plan_discussed: true
    plan_endorsed: false
    different_plan_endorsed: true
    care_plan_amended_to_match: false
  findings: [plan_not_endorsed_at_second_review]

# ERY-RECORD-02: six entries
- clause: ERY-RECORD-02
  as_of: 2025-05-21
  about: two are missing
  facts:
    attendees: [social_worker, parent]
    consulted_not_present: [aunt]
    options_considered: [return_home, permanent_fostering]
    weight_given_to_views: Much.
  results: { missing_fields: [reasons_for_option, disagreements] }
  findings: [review_record_incomplete]
- clause: ERY-RECORD-02
  as_of: 2025-05-21
  about: none is an entry for two of the six
  facts:
    attendees: [social_worker, parent]
    consulted_not_present: none
    options_considered: [return_home, permanent_fostering]
    reasons_for_option: Home is not safe.
    weight_given_to_views: Much.
    disagreements: []
  results: { missing_fields: [] }
  findings: []
- clause: ERY-RECORD-02
  as_of: 2025-05-21
  about: an empty list is not an entry for the others, and left blank is left out
  facts:
    attendees: []
    consulted_not_present: [aunt]
    options_considered: []
    reasons_for_option: Home is not safe.
    weight_given_to_views: ""
    disagreements: null
  results: { missing_fields: [attendees, options_considered, weight_given_to_views, disagreements] }
  findings: [review_record_incomplete]
- clause: ERY-RECORD-02
  as_of: 2025-05-21
  about: the record as one
  facts:
    review_record:
      attendees: [{ role: social_worker, name: Ada Invented }]
      consulted_not_present: [{ role: aunt, summary: She would take the child. }]
      options_considered: [{ option: return_home, reason: Not safe. }]
      reasons_for_option: Home is not safe.
      weight_given_to_views: Much.
      disagreements: []
  results: { missing_fields: [] }
  findings: []
- clause: ERY-RECORD-02
  as_of: 2025-05-21
  about: the entries that are there, by name
  facts: { review_record: [attendees, consulted_not_present, options_considered, weight_given_to_views] }
  results: { missing_fields: [reasons_for_option, disagreements] }
  findings: [review_record_incomplete]
- clause: ERY-RECORD-02
  as_of: 2025-05-21
  about: people by name, with what they had said
  facts:
    attendees: [{ name: Ada Invented, role: social_worker }]
    consulted_not_present: [{ name: Bea Invented, summary: She would take the child. }]
    options_considered: [return_home, permanent_fostering]
    reasons_for_option: Home is not safe.
    weight_given_to_views: Much.
    disagreements: [{ person: father, view: He wants the child home. }]
  results: { missing_fields: [] }
  findings: []

# ERY-FREQUENCY-01: every six months
- clause: ERY-FREQUENCY-01
  as_of: 2025-11-20
  about: from the second review; the last day
  facts: { second_statutory_review_on: 2025-05-20 }
  results: { next_review_due_on: 2025-11-20, status: open }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2025-11-21
  about: the day after; nothing is known of a later review
  facts: { second_statutory_review_on: 2025-05-20 }
  results: { next_review_due_on: 2025-11-20, status: overdue }
  findings: [next_review_overdue]
  certainty: cannot_be_known
- clause: ERY-FREQUENCY-01
  as_of: 2025-11-21
  about: the day after; it is known that there was no later review
  facts: { second_statutory_review_on: 2025-05-20, review_on: null }
  results: { next_review_due_on: 2025-11-20, status: overdue }
  findings: [next_review_overdue]
  certainty: certain
- clause: ERY-FREQUENCY-01
  as_of: 2025-09-01
  about: an early review starts the count again
  facts: { second_statutory_review_on: 2025-05-20, previous_review_on: 2025-08-10 }
  results: { next_review_due_on: 2026-02-10, status: open }
- clause: ERY-FREQUENCY-01
  as_of: 2026-02-28
  about: six months end in a short month
  facts: { previous_review_on: 2025-08-31 }
  results: { next_review_due_on: 2026-02-28, status: open }
- clause: ERY-FREQUENCY-01
  as_of: 2026-01-10
  about: held on the last day
  facts: { previous_review_on: 2025-05-20, review_on: 2025-11-20 }
  results: { next_review_due_on: 2025-11-20, status: completed_on_time }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2026-01-10
  about: held late is history
  facts: { previous_review_on: 2025-05-20, review_on: 2025-11-21 }
  results: { status: completed_late }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2025-11-25
  about: a review that is only planned
  facts: { previous_review_on: 2025-05-20, review_on: 2025-11-28 }
  results: { status: overdue }
  findings: [next_review_overdue]
- clause: ERY-FREQUENCY-01
  as_of: 2025-09-01
  about: a list of reviews, the third the last
  facts: { reviews: [2025-02-20, 2025-05-20, 2025-08-10] }
  results: { next_review_due_on: 2026-02-10 }
- clause: ERY-FREQUENCY-01
  as_of: 2025-09-01
  about: the first review alone does not start the count
  facts: { reviews: [{ review_on: 2025-02-20, review_number: 1 }] }
  results: { next_review_due_on: null, status: not_known }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-01
  about: one review of a year's return, long after the child came into care
  facts: { became_looked_after_on: 2022-03-01, reviews: [2025-05-20] }
  results: { next_review_due_on: 2025-11-20, status: overdue }
  findings: [next_review_overdue]
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-01
  about: one review within the first four months is the first
  facts: { became_looked_after_on: 2025-02-01, reviews: [2025-05-20] }
  results: { next_review_due_on: null, status: not_known }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-01
  about: no longer looked after
  facts: { second_statutory_review_on: 2025-05-20, looked_after: false }
  results: { next_review_due_on: null, status: not_applicable }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2025-03-01
  about: the review asked about is the first
  facts: { review_number: 1, review_on: 2025-02-20 }
  results: { status: not_applicable }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-01
  about: the review asked about starts the count itself
  facts: { review_number: 3, review_on: 2025-05-20 }
  results: { next_review_due_on: 2025-11-20, status: overdue }
  findings: [next_review_overdue]
- clause: ERY-FREQUENCY-01
  as_of: 2025-09-01
  about: a review after the second, held early, starts the count again
  facts: { second_statutory_review_on: 2025-05-20, review_on: 2025-08-10 }
  results: { next_review_due_on: 2026-02-10, status: open }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2026-02-11
  about: and six months later the next is overdue
  facts: { second_statutory_review_on: 2025-05-20, early_review_on: 2025-08-10 }
  results: { next_review_due_on: 2026-02-10, status: overdue }
  findings: [next_review_overdue]
- clause: ERY-FREQUENCY-01
  as_of: 2025-09-01
  about: an early review that is only planned starts nothing
  facts: { second_statutory_review_on: 2025-05-20, early_review_on: 2025-09-10 }
  results: { next_review_due_on: 2025-11-20, status: open }
- clause: ERY-FREQUENCY-01
  as_of: 2026-05-21
  about: the review asked about was in time, and six months after it there was none
  facts: { previous_review_on: 2025-05-20, review_on: 2025-11-20 }
  results: { next_review_due_on: 2026-05-20, status: overdue }
  findings: [next_review_overdue]
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-01
  about: the last review, whichever it was
  facts: { last_review_on: 2025-05-20 }
  results: { next_review_due_on: 2025-11-20, status: overdue }
  findings: [next_review_overdue]
  certainty: certain
- clause: ERY-FREQUENCY-01
  as_of: 2025-09-01
  about: the review before was the first
  facts: { previous_review_on: 2025-02-20, review_number: 1 }
  results: { next_review_due_on: null, status: not_applicable }
  findings: []
- clause: ERY-FREQUENCY-01
  as_of: 2025-09-01
  about: the review before was the first, and the second starts the count
  facts: { previous_review_on: 2025-02-20, review_number: 2, review_on: 2025-05-20 }
  results: { next_review_due_on: 2025-11-20, status: open }
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-01
  about: the records end before today, so that there may have been one since
  facts: { reviews: [{ review_number: 2, review_on: 2025-05-20 }], reviews_known_to: 2025-06-30 }
  results: { next_review_due_on: 2025-11-20, status: not_known }
  findings: [next_review_overdue]
  certainty: cannot_be_known
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-01
  about: the last review is older than the records, so that there may have been one in between
  facts: { became_looked_after_on: 2022-01-06, reviews: [2022-04-20, 2023-02-01], reviews_known_from: 2025-04-01 }
  results: { next_review_due_on: 2023-08-01, status: overdue }
  findings: [next_review_overdue]
  certainty: cannot_be_known
- clause: ERY-FREQUENCY-01
  as_of: 2026-03-13
  about: records that begin in a later year and have every review since
  facts: { became_looked_after_on: 2022-01-06, reviews: [2025-09-12], reviews_known_from: 2025-04-01 }
  results: { next_review_due_on: 2026-03-12, status: overdue }
  findings: [next_review_overdue]
  certainty: certain
- clause: ERY-FREQUENCY-01
  as_of: 2025-12-26
  about: Christmas Day does not move it, and is said to be no working day
  facts: { previous_review_on: 2025-06-25 }
  results: { next_review_due_on: 2025-12-25, status: overdue, non_working_day: true }
  findings: [next_review_overdue]

# ERY-CHECKPOINT-03: later reviews
- clause: ERY-CHECKPOINT-03
  as_of: 2025-11-20
  about: a third review without the plan
  facts: { review_number: 3, review_on: 2025-11-20, permanence_plan_reviewed: false }
  findings: [permanence_plan_not_reviewed]
  certainty: certain
- clause: ERY-CHECKPOINT-03
  as_of: 2025-11-20
  about: both plans
  facts:
    review_number: 3
    review_on: 2025-11-20
    permanence_plan_reviewed: true
    adoption_plan_on: 2025-06-10
    adoption_plan_reviewed: true
  findings: []
- clause: ERY-CHECKPOINT-03
  as_of: 2025-11-20
  about: the adoption plan was skipped
  facts:
    review_number: 4
    review_on: 2025-11-20
    permanence_plan_reviewed: true
    adoption_plan_on: 2025-06-10
    adoption_plan_reviewed: false
  findings: [adoption_plan_not_reviewed]
- clause: ERY-CHECKPOINT-03
  as_of: 2025-12-01
  about: the adoption plan came after the review
  facts:
    review_number: 3
    review_on: 2025-11-20
    permanence_plan_reviewed: true
    adoption_plan_on: 2025-11-21
    adoption_plan_reviewed: false
  findings: []
- clause: ERY-CHECKPOINT-03
  as_of: 2025-11-20
  about: there is no adoption plan
  facts: { review_number: 3, permanence_plan_reviewed: true, adoption_plan_on: null }
  findings: []
- clause: ERY-CHECKPOINT-03
  as_of: 2025-05-20
  about: the second review has a rule of its own
  facts: { review_number: 2, review_on: 2025-05-20, permanence_plan_reviewed: false }
  findings: []
- clause: ERY-CHECKPOINT-03
  as_of: 2025-11-19
  about: the review is tomorrow
  facts: { review_number: 3, review_on: 2025-11-20, permanence_plan_reviewed: false }
  findings: []
- clause: ERY-CHECKPOINT-03
  as_of: 2025-11-20
  about: nothing known
  facts: { review_number: 3, review_on: 2025-11-20 }
  findings: [permanence_plan_not_reviewed]
  certainty: cannot_be_known
- clause: ERY-CHECKPOINT-03
  as_of: 2025-06-01
  about: a review without a number on the day of the second is the second
  facts: { second_statutory_review_on: 2025-05-20, review_on: 2025-05-20, permanence_plan_reviewed: false }
  findings: []
- clause: ERY-CHECKPOINT-03
  as_of: 2025-12-01
  about: a review without a number after the second is a later one
  facts: { second_statutory_review_on: 2025-05-20, review_on: 2025-11-20, permanence_plan_reviewed: false }
  findings: [permanence_plan_not_reviewed]

# ERY-MEETING-02: an early review
- clause: ERY-MEETING-02
  as_of: 2025-09-01
  about: the last review came before the finding
  facts: { plan_not_achievable_on: 2025-09-01, last_review_on: 2025-06-20 }
  results:
    actions:
      - { action: hold_early_review, responsible: independent_reviewing_officer, responsible_assumed: true, due_on: null }
  findings: [early_review_required, hold_early_review]
  certainty: certain
- clause: ERY-MEETING-02
  as_of: 2025-09-10
  about: the review itself finds that the plan has failed
  facts: { plan_not_achievable_on: 2025-09-01, previous_review_on: 2025-09-01 }
  findings: []
- clause: ERY-MEETING-02
  as_of: 2025-09-10
  about: a review of the day before
  facts: { plan_not_achievable_on: 2025-09-01, previous_review_on: 2025-08-31 }
  findings: [early_review_required, hold_early_review]
- clause: ERY-MEETING-02
  as_of: 2025-09-10
  about: held the day after
  facts: { plan_not_achievable_on: 2025-09-01, review_on: 2025-09-02 }
  results: { actions: [] }
  findings: []
- clause: ERY-MEETING-02
  as_of: 2025-09-10
  about: only planned
  facts: { plan_not_achievable_on: 2025-09-01, review_on: 2025-12-20 }
  findings: [early_review_required, hold_early_review]
- clause: ERY-MEETING-02
  as_of: 2025-09-10
  about: a list of reviews
  facts: { plan_not_achievable_on: 2025-09-01, reviews: [2025-06-20, 2025-09-05] }
  findings: []
- clause: ERY-MEETING-02
  as_of: 2025-08-31
  about: not found yet
  facts: { plan_not_achievable_on: 2025-09-01, last_review_on: 2025-06-20 }
  findings: []
- clause: ERY-MEETING-02
  as_of: 2025-09-10
  about: nothing known of reviews
  facts: { plan_not_achievable_on: 2025-09-01 }
  findings: [early_review_required, hold_early_review]
  certainty: cannot_be_known
- clause: ERY-MEETING-02
  as_of: 2025-12-19
  about: the next review is in the calendar, and clears nothing before it is held
  facts: { plan_not_achievable_on: 2025-09-01, last_review_on: 2025-06-20, next_review_on: 2025-12-20 }
  findings: [early_review_required, hold_early_review]
  certainty: certain
- clause: ERY-MEETING-02
  as_of: 2025-12-20
  about: and is held
  facts: { plan_not_achievable_on: 2025-09-01, last_review_on: 2025-06-20, next_review_on: 2025-12-20 }
  findings: []

# ERY-ACTION-04: the reviewing officer is informed
- clause: ERY-ACTION-04
  as_of: 2025-08-12
  about: a setback and nothing sent
  facts: { setback_on: 2025-08-12, independent_reviewing_officer_informed_on: null }
  results: { events: [{ event: setback, occurred_on: 2025-08-12 }] }
  findings: [independent_reviewing_officer_not_informed]
  certainty: certain
- clause: ERY-ACTION-04
  as_of: 2025-08-12
  about: a setback, and nothing known of anything sent
  facts: { setback_on: 2025-08-12 }
  results: { events: [{ event: setback, occurred_on: 2025-08-12 }] }
  findings: [independent_reviewing_officer_not_informed]
  certainty: cannot_be_known
- clause: ERY-ACTION-04
  as_of: 2025-08-12
  about: informed on the day
  facts: { setback_on: 2025-08-12, independent_reviewing_officer_informed_on: 2025-08-12 }
  results: { events: [] }
  findings: []
- clause: ERY-ACTION-04
  as_of: 2025-08-12
  about: a notification on the day before was about something else
  facts: { setback_on: 2025-08-12, independent_reviewing_officer_informed_on: 2025-08-11 }
  findings: [independent_reviewing_officer_not_informed]
- clause: ERY-ACTION-04
  as_of: 2025-08-11
  about: nothing has happened yet
  facts: { setback_on: 2025-08-12 }
  results: { events: [] }
  findings: []
- clause: ERY-ACTION-04
  as_of: 2025-08-20
  about: two events and one notification
  facts:
    events:
      - { event: setback, occurred_on: 2025-08-12, independent_reviewing_officer_informed_on: 2025-08-13 }
      - { event: significant_event, occurred_on: 2025-08-15 }
  results: { events: [{ event: significant_event, occurred_on: 2025-08-15 }] }
  findings: [independent_reviewing_officer_not_informed]
- clause: ERY-ACTION-04
  as_of: 2025-08-20
  about: to be informed tomorrow
  facts: { trigger: setback, event_on: 2025-08-12, independent_reviewing_officer_informed_on: 2025-08-21 }
  results: { events: [{ event: setback, occurred_on: 2025-08-12 }] }
  findings: [independent_reviewing_officer_not_informed]
- clause: ERY-ACTION-04
  as_of: 2025-08-12
  about: an event of which only the day is given
  facts: { event_on: 2025-08-12, independent_reviewing_officer_informed_on: null }
  results: { events: [{ event: significant_event, occurred_on: 2025-08-12 }] }
  findings: [independent_reviewing_officer_not_informed]
- clause: ERY-ACTION-04
  as_of: 2025-08-12
  about: a setback of which the day is not given
  facts: { setback: true, significant_event: false, independent_reviewing_officer_informed_on: null }
  results: { events: [{ event: setback, occurred_on: null }] }
  findings: [independent_reviewing_officer_not_informed]
- clause: ERY-ACTION-04
  as_of: 2025-08-12
  about: an event of another kind
  facts: { trigger: disrupted, event_on: 2025-08-12, independent_reviewing_officer_informed_on: null }
  results: { events: [] }
  findings: []
