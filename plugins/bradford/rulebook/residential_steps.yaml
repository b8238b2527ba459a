# The steps towards permanence in residential care (BRA-CHECKPOINT-05), for the rule in checkpoints.yaml.

derived:
  residential_limit_on:
    means: The last day of a current residential placement on which no step is due.
    first_of:
      - when: {any: [{fact: placement_type, is_not: residential}, {fact: placement_ended_on, after: placement_started_on}]}
      - placement_started_on
    offset: time_in_residential_care
    if_unknown: ignore
  residential_steps_due_from: {means: The first day on which the steps are due., date: residential_limit_on, offset: 1 calendar_days}
  residential_steps_are_due:
    means: Whether the steps are due.
    holds: {fact: residential_steps_due_from, on_or_before: as_of}
    if_unknown: ignore
  steps_marked_done: {means: The steps that are recorded as done., all: step, of: steps_done, where: [{not: {member: done, is: false}}], if_unknown: ignore}
  steps_listed: {means: The steps in either list., entries: [steps, steps_marked_done], if_unknown: ignore}

  residential_is_discussed:
    means: Whether permanence in the residential placement has been discussed.
    holds:
      any:
        - {fact: steps_listed, contains: permanence_discussion}
        - {fact: permanence_discussion, yes: true}
    if_unknown: ignore
  residential_is_challenged:
    means: Whether the Challenge Panel has reviewed the residential placement.
    holds:
      any:
        - {fact: steps_listed, contains: challenge_panel_review}
        - {fact: challenge_panel_review, yes: true}
    if_unknown: ignore
  residential_is_heard:
    means: Whether the Permanence Panel has considered the residential placement.
    holds:
      any:
        - {fact: steps_listed, contains: permanence_panel}
        - {fact: permanence_panel, yes: true}
        - all: [&stored {fact: facts_known_to, absent: false}, {fact: residential_match_heard_on, known: true}]
        - all: [{not: *stored}, {fact: permanence_panel_on, on_or_before: as_of}]
    if_unknown: ignore
  next_residential_step:
    means: The first step that is due and has not been taken.
    first_of:
      - when: {fact: residential_steps_are_due, is: false}
      - {when: {fact: residential_is_discussed, is: false}, value: permanence_discussion}
      - {when: {fact: residential_is_challenged, is: false}, value: challenge_panel_review}
      - when: {fact: permanence_panel_appropriate, is: false}
      - {when: {fact: residential_is_heard, is: false}, value: permanence_panel}
    if_unknown: ignore
