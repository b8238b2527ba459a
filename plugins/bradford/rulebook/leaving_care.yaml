# Options for young people who are moving towards independence.

values:
  support_after_move: 3 calendar_months
  longest_group_stay: 18 calendar_months

clauses:
  - id: BRA-OPTION-10
    at: '6.4.4'
    topic: option
    kind: rule
    says: A young person who was fostered until 18 and is still on a course may stay as a lodger until the course ends.
    reading: There is no upper age limit. The course must have started before the 18th birthday.
  - id: BRA-OPTION-11
    at: '6.4.5'
    topic: option
    kind: rule
    says: Staying Put is available until the age of 21, after the course has ended or if there is no course.
    reading: A young person who is not on a course at 18 may stay put from the 18th birthday.
  - id: BRA-OPTION-12
    at: '6.6.1'
    topic: option
    kind: rule
    says: Supported lodgings are for young people aged 16 to 21 with low needs. The match with the host is assessed, and a
      living-together agreement is made.
    reading: A young person is eligible until the day before the 22nd birthday. The age on the day of moving in is used, if
      that day is known.
  - id: BRA-OPTION-13
    at: '6.6.2'
    topic: option
    kind: rule
    says: Supported tenancies are for young people aged 16 to 21. Support continues for up to {support_after_move} after the move.
    reading: The age on the day of moving in is used, if that day is known. Without that day, no plan is flagged for the age,
      because it may be made early.
  - id: BRA-OPTION-14
    at: '6.6.3'
    topic: option
    kind: rule
    says: Group living is for care leavers aged 16 to 19, who may stay for up to {longest_group_stay}.
    reading: The age on the day of moving in is used. The stay does not end when the young person turns 20. It ends on
      the day of moving out, or with a later move to a family, to independent living or into custody.
    when:
      all:
        - {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}
        - {fact: option, is: leaving_care_group_living}
        # It reads the date of birth, so that it goes on after the 18th birthday.
        - not: {fact: date_of_birth, after: as_of}
        - not:
            all:
              - {fact: placement_started_on, after: move_in_on}
              - {fact: placement_type, is: [foster_placement, connected_person, with_parents, independent_living, custody]}
    due: {within: longest_group_stay, of: move_in_on, met_by: moved_out_on, earlier_counts: false}
    after_care: true
    flag: stay_exceeded
    responsible: social_worker
    message: The young person has lived in group living for over {longest_group_stay}.
    matter: group_living
    next_step: Agree the move to independence, and record the day of moving out.
    long: {if_unknown: ignore, step: null, settled_by: null, rule: {returns: null}}

derived:
  day_after_foster_care: {means: The day after the last foster placement ended., date: foster_care_ended_on, offset: 1 calendar_days, planned: true}
  is_fostered_adult:
    means: Whether the young person is 18 or over and was fostered until then, as recorded or as the episodes show.
    holds:
      all:
        - {fact: date_of_birth, on_or_before: {fact: as_of, offset: &adulthood -18 years}}
        - any:
            - {fact: in_foster_placement_before_18, yes: true}
            - all:
                - &stored {fact: facts_known_to, absent: false}
                - {fact: in_foster_placement_before_18, absent: true}
                - any:
                    - {fact: date_of_birth, on_or_before: {fact: day_after_foster_care, offset: *adulthood}}
                    - {fact: placement_type, one_of: [foster_placement, connected_person]}
    if_unknown: ignore
  start_in_course: {means: The first day that is given under course., first: [starts_on, date], of: course, if_unknown: ignore}
  end_in_course: {means: The last day that is given under course., last: [ends_on, date], of: course, if_unknown: ignore}
  course_first_day: {means: The first day of the course., first_of: [start_in_course, course_start_on], if_unknown: ignore}
  course_last_day: {means: The last day of the course., first_of: [end_in_course, course_end_on], if_unknown: ignore}
  lodger_until:
    means: The last day of a course that a fostered young person began before 18 and has not finished.
    first_of:
      - fact: course_last_day
        when:
          all:
            - {fact: is_fostered_adult, is: true}
            - not: {fact: date_of_birth, on_or_before: {fact: course_first_day, offset: *adulthood}}
            - {fact: course_last_day, on_or_after: as_of}
    if_unknown: ignore
  years_of_staying_put_end: {means: The date of birth plus the age limit for Staying Put., date: date_of_birth, offset: 21 years}
  day_after_those_years: {means: The day after that., date: years_of_staying_put_end, offset: 1 calendar_days}
  staying_put_ends_on:
    means: The birthday on which Staying Put ends, if it is possible now.
    first_of:
      - when:
          any:
            - {fact: is_fostered_adult, is: false}
            - {fact: lodger_until, known: true}
            - {fact: date_of_birth, on_or_before: {fact: as_of, offset: &age_limit -21 years}}
      # A birthday on 29 February is on 1 March in other years.
      - {when: {fact: date_of_birth, after: {fact: years_of_staying_put_end, offset: *age_limit}}, fact: day_after_those_years}
      - years_of_staying_put_end
    if_unknown: ignore

rules:
  - clauses: [BRA-OPTION-10]
    rule:
      lookup:
        rows: [{when: {fact: lodger_until, known: true}, gives: {option: post_fostering_lodgings}}]
        otherwise: {option: null}
        repeats: {ends_on: lodger_until}

  - clauses: [BRA-OPTION-11]
    rule:
      lookup:
        rows: [{when: {fact: staying_put_ends_on, known: true}, gives: {option: staying_put, requires: living_together_agreement}}]
        otherwise: {option: null, requires: null}
        repeats: {ends_on: staying_put_ends_on}

  - clauses: [BRA-OPTION-12]
    rule:
      age_band: {on: move_in_on, from: 16, to: 21, returns: {eligible: age_eligible}}

  - clauses: [BRA-OPTION-12]
    concerns:
      any:
        - {fact: option, is: supported_lodgings}
        - {fact: host_match_assessment, absent: false}
        - {fact: living_together_agreement, absent: false}
    responsible: social_worker
    rule:
      checklist:
        given: [documents, requirements_met]
        required: [host_match_assessment, living_together_agreement]
        returns: {missing: missing_requirements}
    unmet: [{result: missing_requirements, flag: requirement_missing, when: *stored}]

  - clauses: [BRA-OPTION-13]
    rule:
      age_band: {on: move_in_on, from: 16, to: 21, returns: {age: age, eligible: age_eligible}}

  - clauses: [BRA-OPTION-13]
    rule:
      due_date:
        from: [{fact: move_in_on, offset: support_after_move}]
        returns: {due: support_ends_by}

  - clauses: [BRA-OPTION-14]
    rule:
      age_band: {on: move_in_on, from: 16, to: 19, returns: {age: age, eligible: age_eligible}}

  - clauses: [BRA-OPTION-14]
    rule:
      due_date:
        from: [{fact: move_in_on, offset: longest_group_stay}]
        met_by: [moved_out_on]
        returns: {due: stay_ends_by, overdue: stay_exceeded}

  # Rules for stored records: see recorded.yaml. A plan may be made early, so the day of moving in counts.
  - clauses: [BRA-OPTION-12]
    responsible: social_worker
    when: {all: [*stored, {fact: option, is: supported_lodgings}]}
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - {fact: move_in_on, before: {fact: date_of_birth, offset: 16 years}}
              - {fact: move_in_on, on_or_after: {fact: date_of_birth, offset: 22 years}}
        flag: outside_age_range

  - clauses: [BRA-OPTION-13]
    responsible: social_worker
    when: {all: [*stored, {fact: option, is: supported_tenancy}]}
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - {fact: move_in_on, before: {fact: date_of_birth, offset: 16 years}}
              - {fact: move_in_on, on_or_after: {fact: date_of_birth, offset: 22 years}}
        flag: outside_age_range

  - clauses: [BRA-OPTION-14]
    responsible: social_worker
    when: {all: [*stored, {fact: option, is: leaving_care_group_living}]}
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - {fact: move_in_on, before: {fact: date_of_birth, offset: 16 years}}
              - {fact: move_in_on, on_or_after: {fact: date_of_birth, offset: 20 years}}
        flag: outside_age_range
