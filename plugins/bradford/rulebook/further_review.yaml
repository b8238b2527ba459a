# Whether a further statutory review is needed (BRA-CHECKPOINT-04), for the rules in checkpoints.yaml.

derived:
  # Assessments that were unfinished at the second review: those of the list, and the one that the question has as its own facts.
  late_assessments:
    means: The listed assessments that were unfinished at the second review.
    entries: assessments
    where:
      - &reviewed {fact: second_statutory_review_on, on_or_before: as_of}
      - not: {member: completed, is: true}
      - not: {member: started_on, after: second_statutory_review_on}
      - not: {member: completed_on, on_or_before: second_statutory_review_on}
    if_unknown: ignore
  open_late_assessments:
    means: The number of those that are still unfinished.
    count: late_assessments
    where: [{member: completed_on, known: false}]
    if_unknown: ignore
  last_late_assessment_on: {means: The day on which the last of those was completed., last: completed_on, of: late_assessments, if_unknown: ignore}
  is_recorded_as_unfinished:
    means: Whether the question states that assessments were unfinished at the second review.
    holds:
      any:
        - {fact: assessments_incomplete_at_second_review, yes: true}
        - {fact: trigger, is: assessments_incomplete_at_second_review}
        - {fact: triggers, contains: assessments_incomplete_at_second_review}
    if_unknown: ignore
  own_assessment_is_late:
    means: Whether an assessment outside the list was unfinished at the second review.
    holds:
      any:
        - all:
            - {fact: is_recorded_as_unfinished, is: true}
            - {fact: late_assessments, known: false}
            - not: {fact: second_statutory_review_on, after: as_of}
        - all:
            - {fact: is_recorded_as_unfinished, is: false}
            - *reviewed
            - {fact: assessment_completed_on, absent: false}
            - not: {fact: assessment_completed_on, on_or_before: second_statutory_review_on}
    if_unknown: ignore
  last_assessment_on: {means: The later of the two days of completion., latest: [last_late_assessment_on, assessment_completed_on], if_unknown: ignore}
  review_outcome_known_on:
    means: The day on which the outcome was known, as recorded or else when the last of these assessments was completed.
    first_of:
      - outcome_known_on
      - when: {fact: open_late_assessments, at_least: 1}
      - {when: {fact: own_assessment_is_late, is: false}, fact: last_late_assessment_on}
      - {when: {fact: assessment_completed_on, on_or_before: as_of}, fact: last_assessment_on}
    if_unknown: ignore

  # A new option.
  day_of_new_option: {means: The day that is given as the answer on a new option., date: new_option_emerged}
  new_option_arose_on: {means: The day on which a new care option arose., first_of: [new_option_emerged_on, day_of_new_option], if_unknown: ignore}
  has_new_option:
    means: Whether a new care option arose after the second review.
    holds:
      all:
        - any:
            - {fact: new_option_arose_on, known: true}
            - {fact: new_option_emerged, yes: true}
            - {fact: trigger, is: new_option_emerged}
            - {fact: triggers, contains: new_option_emerged}
        - not: {fact: new_option_arose_on, on_or_before: second_statutory_review_on}
    if_unknown: ignore

  # The review.
  review_possible_from: {means: The later of the outcome and the new option., latest: [review_outcome_known_on, new_option_arose_on], if_unknown: ignore}
  further_review_due_from:
    means: The day from which the further review is outstanding.
    latest: [review_outcome_known_on, new_option_emerged_on]
    if_unknown: ignore
  further_review_is_needed:
    means: Whether a further review is needed and has not been held.
    holds:
      all:
        - any:
            - &has_late_assessment {any: [{fact: late_assessments, known: true}, {fact: own_assessment_is_late, is: true}]}
            - {fact: has_new_option, is: true}
        - not: {fact: further_review_held_on, on_or_after: review_outcome_known_on}
        # Any stored review after the second counts, once everything that it has to consider is known.
        - not:
            all:
              - {fact: last_review_on, on_or_after: review_possible_from}
              - not: {fact: last_review_on, on_or_before: second_statutory_review_on}
              - any: [{fact: review_outcome_known_on, known: true}, {not: *has_late_assessment}]
    if_unknown: ignore
