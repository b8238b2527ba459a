# Young people on their way to living on their own.

clauses:
  - id: BRA-OPTION-10
    at: '6.4.4'
    topic: option
    kind: rule
    says: A young person fostered until 18 and still on a course may stay as a lodger until it ends.
    reading: There is no upper age. The course must have begun before the 18th birthday.
  - id: BRA-OPTION-11
    at: '6.4.5'
    topic: option
    kind: rule
    says: After the course, or without one, Staying Put is possible until 21.
    reading: Somebody without a course at 18 may stay put from the 18th birthday.
  - id: BRA-OPTION-12
    at: '6.6.1'
    topic: option
    kind: rule
    says: Supported lodgings take young people of 16 to 21 with low needs; the host is matched and the living together agreed.
    reading: Until the day before the 22nd birthday.
  - id: BRA-OPTION-13
    at: '6.6.2'
    topic: option
    kind: rule
    says: Supported tenancies are for ages 16 to 21, with support for up to three months after the move.
    reading: The age counts on the day of moving in, where that is known.
  - id: BRA-OPTION-14
    at: '6.6.3'
    topic: option
    kind: rule
    says: Group living for care leavers takes ages 16 to 19 for up to 18 months.
    reading: The age counts on moving in; turning 20 does not end the stay.

rules:
  - clauses: [BRA-OPTION-10]
    rule:
      coded:
        name: lodgings_after_fostering
        reads: [date_of_birth, in_foster_placement_before_18, course, course_start_on, course_end_on, facts_known_to,
          placement_type, foster_care_ended_on]
        returns: [option, ends_on]

  - clauses: [BRA-OPTION-11]
    rule:
      coded:
        name: staying_put
        reads: [date_of_birth, in_foster_placement_before_18, course, course_start_on, course_end_on, facts_known_to,
          placement_type, foster_care_ended_on]
        returns: [option, ends_on, requires]

  - clauses: [BRA-OPTION-12]
    rule:
      age_band: {from: 16, to: 21, returns: {eligible: age_eligible}}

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
    unmet: [{result: missing_requirements, flag: requirement_missing, when: &stored {fact: facts_known_to, absent: false}}]

  - clauses: [BRA-OPTION-13]
    rule:
      age_band: {on: move_in_on, from: 16, to: 21, returns: {age: age, eligible: age_eligible}}

  - clauses: [BRA-OPTION-13]
    rule:
      due_date:
        from: [{fact: move_in_on, offset: 3 calendar_months}]
        returns: {due: support_ends_by}

  - clauses: [BRA-OPTION-14]
    rule:
      age_band: {on: move_in_on, from: 16, to: 19, returns: {age: age, eligible: age_eligible}}

  - clauses: [BRA-OPTION-14]
    rule:
      due_date:
        from: [{fact: move_in_on, offset: 18 calendar_months}]
        met_by: [moved_out_on]
        returns: {due: stay_ends_by, overdue: stay_exceeded}

  # What follows for stored records: see recorded.yaml. A plan may be made early, so the day of moving in counts.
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

  # It reads the date of birth, so that it goes on after the 18th birthday.
  - clauses: [BRA-OPTION-14]
    also: [exceptions]
    responsible: social_worker
    message: The young person has lived in group living for over 18 months.
    matter: group_living
    next_step: Agree the move to independence, and record the day of moving out.
    when: {all: [{all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}, {fact: option, is: leaving_care_group_living}, {not: {fact: date_of_birth, after: as_of}}]}
    rule:
      due_date:
        from: [{fact: move_in_on, offset: 18 calendar_months}]
        met_by: [moved_out_on]
        since_start: true
        flag: stay_exceeded
