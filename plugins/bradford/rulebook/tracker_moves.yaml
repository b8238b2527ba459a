# How a child joins, moves on and leaves the permanence tracker, for the rules in trackers.yaml.

codes:
  tracker_instructions:
    title: Other words for the outcomes archived and transferred
    codes:
      archive: {label: Archive}
      transfer: {label: Transfer}

derived:
  # Moves (BRA-TRACKER-05).
  section_left: {means: The section that the child leaves., first: text, of: [section, from], if_unknown: ignore}
  section_wanted: {means: 'The section that the child is to join, or archived.', first: text, of: [to_section, to], if_unknown: ignore}
  section_joined:
    means: The section that the child is to join.
    first_of: [{when: {fact: section_wanted, is_not: archived}, fact: section_wanted}]
    if_unknown: ignore
  move_stated: {means: 'The outcome of the tracker meeting, as it is given.', first_of: [outcome], if_unknown: ignore}
  move_wanted:
    means: Whether the child is to be transferred or archived, or stays in the section.
    first_of:
      - {when: {fact: move_stated, is: archive}, value: archived}
      - {when: {fact: move_stated, is: transfer}, value: transferred}
      - move_stated
      - {when: {fact: section_wanted, is: archived}, value: archived}
      - {when: {fact: section_wanted, among: section_left}, value: unchanged}
      - {when: {fact: section_wanted, known: true}, value: transferred}
      - {when: {fact: permanence_achieved, known: true}, value: archived}
      - {value: unchanged}
    if_unknown: ignore
  has_tracker_meeting:
    means: Whether the question names a tracker meeting that has been held.
    holds: {any: [{fact: tracker_meeting_id, known: true}, {fact: tracker_meeting, yes: true}]}
    if_unknown: ignore
  day_of_tracker_meeting: {means: The day that is given as the tracker meeting., date: tracker_meeting}
  day_in_meeting_reference: {means: The day that is given as the reference of the tracker meeting., date: tracker_meeting_id}
  move_decided_on:
    means: The day of the tracker meeting, or the day in question if only its reference is known.
    first_of:
      - when: {fact: has_tracker_meeting, is: false}
      - day_of_tracker_meeting
      - meeting_on
      - meeting_date
      - day_in_meeting_reference
      - as_of
    if_unknown: ignore
  accepted_move:
    means: The outcome of the move, unless it is refused.
    first_of:
      - when: {fact: has_tracker_meeting, is: false}
      - when: {all: [{fact: move_wanted, is: archived}, {fact: permanence_achieved, is: false}, {fact: may_leave_tracker, is: false}]}
      - move_wanted
    if_unknown: ignore
  accepted_move_on:
    means: The day of the move, unless it is refused.
    first_of: [{when: {fact: accepted_move, known: true}, fact: move_decided_on}]
    if_unknown: ignore

  # Leaving the tracker (BRA-TRACKER-08).
  is_to_be_archived:
    means: Whether the child is to leave the tracker. This is assumed if the question has neither an outcome nor a new section.
    holds: {any: [{fact: move_wanted, is: archived}, {all: [{fact: outcome, known: false}, {fact: section_wanted, known: false}]}]}
    if_unknown: ignore
  may_leave_tracker:
    means: Whether the child has permanence, or no longer needs the council to find it.
    holds:
      any:
        - {fact: permanence_achieved, is: true}
        - all:
            - {fact: facts_known_to, absent: false}
            - any:
                - {fact: [fostering_permanent_from, residential_match_approved_on], known: true}
                - {fact: date_of_birth, on_or_before: {fact: as_of, offset: -18 years}}
                - all:
                    - not: {fact: looked_after, is: true}
                    - any: [{fact: care_ended_on, known: true}, {fact: pre_proceedings_ended_on, yes: true}]
    if_unknown: ignore
  accepted_archive_on:
    means: The day on which the child leaves the tracker, unless this is refused.
    first_of: [{when: {all: [{fact: is_to_be_archived, is: true}, {fact: may_leave_tracker, is: true}]}, fact: move_decided_on}]
    if_unknown: ignore

  # Section E (BRA-TRACKER-07).
  panel_or_referral_on:
    means: The earlier of the panel and the referral for family finding.
    earliest: [permanence_panel_on, family_finding_referral_on]
    if_unknown: ignore
  joins_section_e_on:
    means: The day on which the child joins section E. The age on that day counts, and a match of any date.
    first_of:
      - fact: panel_or_referral_on
        when:
          all:
            - {fact: panel_or_referral_on, on_or_before: as_of}
            - {fact: option, is: permanent_fostering}
            - any:
                - {fact: date_of_birth, after: {fact: panel_or_referral_on, offset: -16 years}, on_or_before: panel_or_referral_on}
                - all: [{fact: date_of_birth, known: false}, {fact: age, at_most: 15}]
            - {fact: matched, yes: false}
            - {fact: matched_on, known: false}
            # The code of a stored placement may not show the match yet.
            - any:
                - {fact: match_approved_on, known: false}
                - all: [{fact: facts_known_to, absent: true}, {fact: matched, is: false}]
    if_unknown: ignore
