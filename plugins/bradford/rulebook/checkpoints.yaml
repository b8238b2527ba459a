# The due dates that follow from a child's history: meetings, reviews, residential care.

values:
  first_meeting_limit: 10 working_days
  time_between_meetings: 6 weeks
  time_between_yearly_meetings: 12 calendar_months
  time_to_plan: 4 calendar_months
  time_in_residential_care: 6 calendar_months
  long_term_length: 12 calendar_months # in months, because a planned length is entered in months

clauses:
  - id: BRA-CHECKPOINT-01
    at: App. 1 s4a; 6.4.3
    topic: checkpoint
    kind: rule
    says: A child in long-term fostering has a permanence meeting every {time_between_yearly_meetings}, before the statutory
      review. Adoption, special guardianship and child arrangements are discussed with the carer and the child.
    reading: The period runs from the last of these meetings, or from the approval of the match. Only a later meeting counts
      as the next one.
  - id: BRA-CHECKPOINT-02
    at: '6.4.3'
    topic: checkpoint
    kind: rule
    says: Each statutory review of a child in long-term fostering considers five other routes to permanence.
    reading: The case system has the minutes of each review, so a review without a form here is only shown as information.
      A form that leaves out a route is flagged.
    when:
      all:
        - &fostered_for_good
          all:
            - &child {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}
            - {fact: placement_type, is: [foster_placement, connected_person]}
            - any:
                - {fact: match_approved_on, known: true}
                - all:
                    - {fact: matched, is: true}
                    - any:
                        - &tracked {any: [{fact: records_known_to, absent: true}, {fact: steps_tracked_from, known: true}]}
                        - {fact: last_match_approved_on, known: true}
        - &reviewed_since
          all:
            - {fact: last_review_on, on_or_after: placement_started_on}
            - not: {fact: last_review_on, before: match_approved_on}
        - &routes_recorded
          all:
            - {fact: ways_considered, absent: false}
            - not: {fact: ways_recorded_on, before: last_review_on}
    requires: {fact: ways_considered, has_all: [return_home, family_and_friends, child_arrangements, special_guardianship, adoption]}
    since: last_review_on
    after_care: true
    flag: review_record_incomplete
    responsible: independent_reviewing_officer
    message: The records do not show that the last review considered all five other routes to permanence.
    matter: review_of_permanence
    next_step: Record which routes to permanence the review considered, and follow up any that it left out.
    long: {if_unknown: ignore, step: once, also: [exceptions, plan_check]}
  - id: BRA-CHECKPOINT-03
    at: '7.2.1; 7.1.4'
    topic: checkpoint
    kind: rule
    says: A child should have a permanence plan at the first statutory review, and must have one at the second.
    reading: A plan dated after a review does not count for that review. A future review is not checked; until it is held,
      the previous review is. Review dates are entered, not calculated. A child who now has a plan, or is on remand, is not
      listed as overdue. If imported records do not show the second review, the plan is due {time_to_plan} after the child came
      into care.
    values: {plan_due_after_start_of_care: time_to_plan}
  - id: BRA-CHECKPOINT-04
    at: '7.2.2'
    topic: checkpoint
    kind: rule
    says: If assessments were unfinished at the second review, or a new option arises later, the Independent Reviewing
      Officer arranges a further review once the outcome is known.
    reading: The policy sets no time limit, so the review is outstanding from the trigger until it is held. An option is new
      if it arises after the second review.
    when: {all: [*child, {any: [{fact: last_review_on, known: true}, {fact: second_statutory_review_on, on_or_before: as_of}]}]}
    requires: {fact: further_review_is_needed, is: false}
    since: further_review_due_from
    after_care: true
    flag: further_review_required
    responsible: independent_reviewing_officer
    message: An assessment was unfinished at the second review, or a new option has come up since.
    matter: further_review
    next_step: Call a further review once the outcome is known, so that it can ratify the plan.
    long: {if_unknown: ignore, step: once, states: {recorded_in: {care_event: review}}}
  - id: BRA-CHECKPOINT-05
    at: App. 1 s4b
    topic: checkpoint
    kind: rule
    says: When a child has been in a residential placement for more than {time_in_residential_care}, making it permanent is
      discussed. The case then goes to the Challenge Panel and, if appropriate, to the Permanence Panel.
    reading: The Permanence Panel remains the last step unless it is recorded as not appropriate.
  - id: BRA-CHECKPOINT-06
    at: '6.5.1'
    topic: checkpoint
    kind: rule
    says: A residential placement is long-term if it has lasted, or is planned to last, {long_term_length.amount} months or more.
    reading: The discussion starts after {time_in_residential_care}, and the placement is long-term at exactly
      {long_term_length.amount} months. A placement that ended sooner, and was not planned for longer, was not long-term.
  - id: BRA-CHECKPOINT-07
    at: '7.3.2'
    topic: checkpoint
    kind: rule
    says: A disruption meeting must be held when a permanent placement breaks down.
    reading: The policy sets no time limit, and none is applied. In an episode of care, the reason for the change of
      placement shows whether it broke down.
  - id: BRA-CHECKPOINT-08
    at: '7 (four key points)'
    topic: checkpoint
    kind: data
    says: Permanence planning is reviewed at four points, using up-to-date assessments.
    held_in:
      - codes:
          list: panels_and_meetings
          codes: [permanence_planning_meeting, permanence_panel, second_statutory_review, permanence_tracker_meeting]
      - form: {form: permanence_planning_meeting_form, fields: [meetingDate]}
      - fact: {fact: permanence_panel_on}
      - fact: {fact: second_statutory_review_on}
      - tracker: {tracker: permanence_tracker, fields: [trackerMeetingOn]}
      - fact: {fact: assessments}
      - fact: {fact: specialist_assessments}
      - values: {names: [key_points, informed_by, feeds_into, lasts_until]}
    values:
      key_points:
        - {code: permanence_planning_meeting, lead: team_manager}
        - {code: permanence_panel}
        - {code: second_statutory_review}
        - {code: permanence_tracker_meeting}
      informed_by: [child_and_family_assessment, specialist_assessments]
      feeds_into: care_plan
      lasts_until: final placement and legal permanence
  - id: BRA-MEETING-01
    at: '7.1'
    topic: meeting
    kind: rule
    says: The first permanence planning meeting must be held within {first_meeting_limit} of the decision that the PLO
      threshold is met.
    reading: The period starts on the day of the decision, and only if an authorised decision maker made it
      (BRA-URGENT-DECISION-01). A later decision does not start it again, unless a planning meeting has recorded permanence
      in between.
  - id: BRA-MEETING-02
    at: '7.1'
    topic: meeting
    kind: rule
    says: Further planning meetings are held at least every {time_between_meetings}.
    reading: The period is {time_between_meetings.days} days, including bank holidays. It runs from the last meeting that was
      held, which may be the first meeting.
  - id: BRA-MEETING-03
    at: App. 3 (achieved question); 7
    topic: meeting
    kind: rule
    says: Planning meetings end when a meeting records that permanence has been achieved.
    reading: The end of pre-proceedings does not end the meetings. If the child stays at home, a meeting records that as
      permanence.

forms:
  - code: annual_permanence_meeting
    title: Yearly permanence meeting for a child in long-term fostering
    clauses: [BRA-CHECKPOINT-01]
    schema:
      type: object
      additionalProperties: false
      required: [heldOn, discussedWith]
      properties:
        heldOn: {type: string, format: date, description: Day of the meeting}
        statutoryReviewDueOn: {type: string, format: date, description: Day of the statutory review that it prepares}
        discussedWith:
          type: array
          uniqueItems: true
          description: 'With whom special guardianship, adoption and a child arrangements order were discussed'
          items: {type: string, enum: [foster_carer, child]}
        summary: {type: string, maxLength: 20000, description: The outcome}

  - code: review_of_permanence
    title: Routes to permanence that the last statutory review considered
    clauses: [BRA-CHECKPOINT-02]
    schema:
      type: object
      additionalProperties: false
      required: [waysConsidered]
      properties:
        waysConsidered:
          type: array
          uniqueItems: true
          description: The routes that it considered
          items: {type: string, enum: [return_home, family_and_friends, child_arrangements, special_guardianship, adoption]}
        summary: {type: string, maxLength: 20000, description: The outcome}

rules:
  - clauses: [BRA-CHECKPOINT-01]
    responsible: social_worker
    rule:
      due_date:
        from:
          - {fact: last_annual_meeting_on, offset: time_between_yearly_meetings}
          - {fact: match_approved_on, offset: time_between_yearly_meetings}
        met_when:
          any:
            - {fact: meeting_held_on, after: last_annual_meeting_on}
            - all:
                - {fact: last_annual_meeting_on, known: false}
                - {fact: meeting_held_on, known: true}
                - {not: {fact: meeting_held_on, before: match_approved_on}}
        returns: {due: annual_meeting_due_on, overdue: annual_meeting_overdue, non_working_day: non_working_day}

  - clauses: [BRA-CHECKPOINT-01]
    concerns: {fact: meeting_held_on, absent: false}
    rule:
      lookup:
        rows:
          - when: {all: [{fact: meeting_held_on, known: false}, {fact: meeting_held_on, absent: false}, {fact: review_on, on_or_before: as_of}]}
            gives: {held_before_review: false}
          - when: {all: [{fact: meeting_held_on, absent: true}, {fact: meeting_on, known: true}, {fact: review_on, known: true}, {fact: meeting_on, before: review_on}]}
            gives: {held_before_review: true}
          - when: {all: [{fact: meeting_held_on, absent: true}, {fact: meeting_on, known: true}, {fact: review_on, known: true}]}
            gives: {held_before_review: false}
          - when: {any: [{fact: meeting_held_on, known: false}, {fact: review_on, known: false}]}
            gives: {held_before_review: null}
          - when: {fact: meeting_held_on, before: review_on}
            gives: {held_before_review: true}
        otherwise: {held_before_review: false}

  - clauses: [BRA-CHECKPOINT-01]
    also: [plan_check]
    concerns: {any: [{fact: discussed_with, absent: false}, {fact: meeting_held_on, absent: false}]}
    responsible: social_worker
    rule:
      checklist:
        given: [discussed_with]
        required:
          - {item: foster_carer, any_of: [foster_carer, carer]}
          - child
        returns: {missing: missing_discussions}
    unmet: [{result: missing_discussions, flag: consultation_incomplete, when: {fact: facts_known_to, absent: false}}]

  - clauses: [BRA-CHECKPOINT-02]
    also: [exceptions, plan_check]
    concerns: &routes_not_recorded {all: [*fostered_for_good, *reviewed_since, {not: *routes_recorded}]}
    when: *routes_not_recorded
    step: once
    severity: information
    responsible: independent_reviewing_officer
    message: No form here says which routes to permanence the last review considered.
    matter: review_of_permanence
    next_step: Check the minutes of the review in the case system. If it left out a route, record that here.
    rule:
      must_be_recorded:
        requires: {fact: ways_recorded_on, on_or_after: last_review_on}
        flag: review_record_incomplete
        since: last_review_on

  - clauses: [BRA-CHECKPOINT-02]
    concerns:
      any:
        - {fact: ways, absent: false}
        - {fact: ways_considered, absent: false}
        - {fact: considered, absent: false}
    responsible: independent_reviewing_officer
    rule:
      checklist:
        given: [ways, ways_considered, considered]
        required: [return_home, family_and_friends, child_arrangements, special_guardianship, adoption]
        returns: {complete: all_considered, missing: ways_outstanding}

  # The first review warns, the second and later ones are a breach. A return does not hold the day of the plan.
  # A future review is not checked: until it is held, the previous one counts.
  - clauses: [BRA-CHECKPOINT-03]
    also: [exceptions]
    responsible: social_worker
    settled_by: [permanence_plan_on]
    certain_when: &no_plan_for_certain {fact: has_permanence_plan, is: false}
    when: &no_list_alone
      not: &a_list_alone
        all:
          - {fact: reviews, at_least: 1}
          - {fact: review_on, known: false}
          - {fact: second_statutory_review_on, known: false}
    drift_ends_when: &no_plan_is_awaited
      any:
        - {fact: permanence_plan_on, known: true}
        - {fact: has_permanence_plan, is: true}
        - {fact: legal_status, is: remand}
    message: The child had no permanence plan at the second statutory review.
    matter: permanence_plan
    next_step: Agree a permanence plan.
    states: {recorded_in: {care_event: permanence_plan}}
    rule:
      lookup:
        rows:
          - when: &plan_was_there
              any:
                - {fact: has_permanence_plan, is: true}
                - all: [{fact: review_on, on_or_before: as_of}, {fact: permanence_plan_on, on_or_before: review_on}]
                - all: [{fact: review_on, after: as_of}, {fact: permanence_plan_on, known: true}]
                - all:
                    - {fact: review_on, known: false}
                    - {fact: review_number, is: 1}
                    - {fact: permanence_plan_on, on_or_before: first_statutory_review_on}
                - all:
                    - {fact: review_on, known: false}
                    - not: {fact: review_number, is: 1}
                    - {fact: second_statutory_review_on, on_or_before: as_of}
                    - {fact: permanence_plan_on, on_or_before: second_statutory_review_on}
                # Where the day of the review is not known, any existing plan counts.
                - all:
                    - {fact: review_on, known: false}
                    - {fact: permanence_plan_on, known: true}
                    - not: {all: [{fact: review_number, is: 1}, {fact: first_statutory_review_on, on_or_before: as_of}]}
                    - not: {all: [{not: {fact: review_number, is: 1}}, {fact: second_statutory_review_on, on_or_before: as_of}]}
            gives: {plan_status: presented}
          - when: &plan_was_missing
              any:
                - all: [{fact: review_number, at_least: 3}]
                - all:
                    - {fact: review_number, is: 2}
                    - not: {fact: review_on, after: as_of}
                    - not: {all: [{fact: review_on, known: false}, {fact: second_statutory_review_on, after: as_of}]}
                - all:
                    - {fact: review_number, known: false}
                    - {fact: second_statutory_review_on, on_or_before: as_of}
                    - not: {fact: review_on, before: second_statutory_review_on}
                - all:
                    - {fact: review_number, known: false}
                    - {fact: second_statutory_review_on, known: false}
                    - {fact: reviews, at_least: 2}
            gives: {plan_status: plan_missing_at_second_review}
            flag: plan_missing_at_second_review
          - when: &plan_is_awaited
              any:
                - all: [{fact: review_number, is: 1}, {not: {fact: review_on, after: as_of}}]
                - {fact: review_number, is: 2}
                - all:
                    - {fact: review_number, known: false}
                    - any:
                        - {fact: reviews, at_least: 1}
                        - {fact: first_statutory_review_on, on_or_before: as_of}
                        - all: [{fact: review_on, on_or_before: as_of}, {fact: review_on, before: second_statutory_review_on}]
            gives: {plan_status: due_at_second_review}
        otherwise: {plan_status: null}
        since: second_statutory_review_on

  # Incomplete facts: a second review without its date, or a review without its number.
  - clauses: [BRA-CHECKPOINT-03]
    also: [exceptions]
    responsible: social_worker
    settled_by: [review_number, review_on, permanence_plan_on]
    when:
      all:
        - {fact: first_statutory_review_on, absent: true}
        - {fact: second_statutory_review_on, absent: true}
        - {fact: reviews, absent: true}
        - {not: {fact: has_permanence_plan, is: true}}
        - any:
            - all: [{fact: review_number, is: 2}, {fact: review_on, absent: true}, {fact: permanence_plan_on, known: true}]
            - all: [{fact: review_number, absent: true}, {fact: review_on, on_or_before: as_of}]
    drift_ends_when: *no_plan_is_awaited
    message: The child had no permanence plan at the second statutory review.
    matter: permanence_plan
    next_step: Agree a permanence plan.
    states: {recorded_in: {care_event: permanence_plan}}
    rule:
      must_be_recorded:
        requires: {fact: permanence_plan_on, on_or_before: review_on}
        flag: plan_missing_at_second_review

  # The warning at the first review is not a delay yet, so it is not listed among the exceptions.
  - clauses: [BRA-CHECKPOINT-03]
    responsible: social_worker
    severity: information
    settled_by: [permanence_plan_on]
    certain_when: *no_plan_for_certain
    when: *no_list_alone
    rule:
      lookup:
        rows:
          - {when: *plan_was_there, gives: {}}
          - {when: *plan_was_missing, gives: {}}
          - {when: *plan_is_awaited, gives: {}, flag: due_at_second_review}

  # Where only a list of reviews is known, its second review is checked: see src/rules/plan_at_review.rs.
  - clauses: [BRA-CHECKPOINT-03]
    concerns: *a_list_alone
    also: [exceptions]
    responsible: social_worker
    settled_by: [permanence_plan_on]
    certain_when: *no_plan_for_certain
    when: *a_list_alone
    drift_ends_when: *no_plan_is_awaited
    message: The child had no permanence plan at the second statutory review.
    matter: permanence_plan
    next_step: Agree a permanence plan.
    states: {recorded_in: {care_event: permanence_plan}}
    rule:
      coded:
        name: plan_at_review
        reads: [became_looked_after_on, review_number, reviews, reviews_known_from, permanence_plan_on, has_permanence_plan]
        returns: [plan_status]

  # The records do not show which review was the second, as for a child who came into care before the first return.
  - clauses: [BRA-CHECKPOINT-03]
    also: [exceptions]
    concerns: &second_review_not_on_record
      all:
        - {fact: second_statutory_review_on, absent: true}
        - {fact: records_known_to, known: true}
        - {fact: looked_after, is: true}
        - not: {fact: reviews, at_least: 2}
        - not: *no_plan_is_awaited
    when: *second_review_not_on_record
    settled_by: [permanence_plan_on]
    certain_when: *no_plan_for_certain
    responsible: social_worker
    message: The child has been in care for over {time_to_plan} and has no permanence plan.
    matter: permanence_plan
    next_step: Agree a permanence plan.
    states: {recorded_in: {care_event: permanence_plan}}
    rule:
      threshold:
        anchor: became_looked_after_on
        limit: time_to_plan
        comparison: more_than
        flag: plan_missing_at_second_review

  - clauses: [BRA-CHECKPOINT-03]
    concerns: *a_list_alone
    responsible: social_worker
    severity: information
    settled_by: [permanence_plan_on]
    certain_when: *no_plan_for_certain
    when: *a_list_alone
    rule:
      coded:
        name: plan_at_first_review
        reads: [review_number, reviews, reviews_known_from, permanence_plan_on, has_permanence_plan]
        returns: []

  # The review is outstanding from its trigger until it is held: see further_review.yaml.
  - clauses: [BRA-CHECKPOINT-04]
    concerns:
      any:
        - {fact: assessments_incomplete_at_second_review, absent: false}
        - {fact: assessments, absent: false}
        - {fact: assessment_completed_on, absent: false}
        - {fact: new_option_emerged, absent: false}
        - {fact: new_option_emerged_on, absent: false}
        - {fact: triggers, contains: assessments_incomplete_at_second_review}
        - {fact: triggers, contains: new_option_emerged}
        - {fact: trigger, one_of: [assessments_incomplete_at_second_review, new_option_emerged]}
    responsible: independent_reviewing_officer
    rule:
      lookup:
        rows: [{when: {fact: further_review_is_needed, is: true}, gives: {convened_by: independent_reviewing_officer}}]
        otherwise: {convened_by: null}
        repeats: {further_review_required: further_review_is_needed, outcome_known_on: review_outcome_known_on}

  # Discussion, Challenge Panel, Permanence Panel: see residential_steps.yaml.
  - clauses: [BRA-CHECKPOINT-05]
    concerns: {fact: placement_type, is: residential}
    also: [booking]
    responsible: social_worker
    rule:
      must_be_recorded:
        requires:
          any:
            - {fact: residential_steps_are_due, is: false}
            - not: {fact: request_type, is: residential_match}
            - {fact: residential_is_challenged, is: true}
        flag: challenge_panel_review_missing
        effect: reason
        returns: {reasons: reasons}
    repeats: {due: residential_steps_are_due, discussion_due_from: residential_steps_due_from, next_step: next_residential_step}

  - clauses: [BRA-CHECKPOINT-06]
    concerns: {fact: placement_type, is: residential}
    rule:
      lookup:
        rows:
          - when:
              all:
                - any: [{fact: placement_type, is: residential}, {fact: placement_type, known: false}]
                - any:
                    - {fact: planned_months, at_least: long_term_length.amount}
                    - {fact: planned_end_on, on_or_after: {fact: placement_started_on, offset: long_term_length}}
                    - all:
                        - {fact: as_of, on_or_after: {fact: placement_started_on, offset: long_term_length}}
                        - not:
                            all:
                              - {fact: placement_ended_on, after: placement_started_on}
                              - {fact: placement_ended_on, before: {fact: placement_started_on, offset: long_term_length}}
            gives: {long_term_residential: true}
          # Neither how long it lasts nor how long it is planned for is known.
          - when:
              all:
                - any: [{fact: placement_type, is: residential}, {fact: placement_type, known: false}]
                - {fact: placement_started_on, known: false}
                - {fact: planned_months, known: false}
                - {fact: planned_end_on, known: false}
            gives: {long_term_residential: null}
        otherwise: {long_term_residential: false}

  - clauses: [BRA-CHECKPOINT-07]
    also: [exceptions]
    responsible: social_worker
    settled_by: [placement_end_reason, disruption_meeting_on]
    # The reason may be given in other ways; then only the meeting can be missing.
    certain_when:
      all:
        - {fact: disruption_meeting_on, absent: false}
        - any:
            - {fact: disrupted_on, yes: true}
            - {fact: reason, known: true}
            - {fact: trigger, known: true}
            - {fact: triggers, known: true}
    when:
      all:
        - any:
            - {fact: disrupted_on, yes: true}
            - {fact: trigger, is: disrupted}
            - {fact: triggers, contains: disrupted}
            - all:
                - any:
                    - {fact: placement_end_reason, one_of: [disrupted, disruption]}
                    - all: [{fact: placement_end_reason, absent: true}, {fact: reason, one_of: [disrupted, disruption]}]
                - any: [{fact: placement_ended_on, known: true}, {fact: placement_ended_on, absent: true}]
            # A permanent placement ended, and nothing says why.
            - all:
                - {fact: placement_ended_on, known: true}
                - any: [{fact: permanent, is: true}, {fact: placement_intended_as_permanent, is: true}]
                - {fact: placement_end_reason, absent: true}
                - {fact: reason, absent: true}
                - {fact: disrupted_on, absent: true}
                - {fact: trigger, absent: true}
                - {fact: triggers, absent: true}
        - not: {fact: permanent, is: false}
        - not: {all: [{fact: permanent, known: false}, {fact: placement_intended_as_permanent, is: false}]}
    step: once
    message: A permanent placement broke down, and no disruption meeting has been held.
    matter: disruption_meeting
    next_step: Hold a disruption meeting.
    states: {recorded_in: {fact: disruption_meeting_on}}
    rule:
      must_be_recorded:
        requires:
          all:
            - {fact: disruption_meeting_on, yes: true}
            - not: {fact: disruption_meeting_on, before: placement_ended_on}
            - not: {fact: disruption_meeting_on, before: disrupted_on}
        flag: disruption_meeting_required
        since: placement_ended_on
        returns: {raised: disruption_meeting_required}

  # Only an authorised decision maker starts the period (BRA-URGENT-DECISION-01).
  - clauses: [BRA-MEETING-01]
    responsible: team_manager
    when: &may_start_the_clock
      any:
        - all: [{fact: decided_by, known: false}, {fact: decision_source, known: false}]
        - {fact: decision_source, one_of: [legal_gateway_panel, head_of_service_urgent]}
        - {fact: decided_by, one_of: [legal_gateway_panel, head_of_service_urgent]}
        - all: [{fact: decided_by, is: head_of_service}, {not: {fact: urgent, is: false}}]
    rule:
      due_date:
        from: [{fact: plo_threshold_decision_on, offset: first_meeting_limit}]
        met_by: [first_planning_meeting_on, initial_meeting_on]
        returns:
          due: first_planning_meeting_due_on
          overdue: first_planning_meeting_overdue
          late: first_planning_meeting_late
          non_working_day: non_working_day

  - clauses: [BRA-MEETING-02, BRA-MEETING-03]
    responsible: team_manager
    rule:
      due_date:
        from:
          - {fact: latest_meeting_on, offset: time_between_meetings}
          - {fact: last_planning_meeting_on, offset: time_between_meetings}
          - {fact: planning_meeting_on, offset: time_between_meetings}
          - {fact: meeting_on, offset: time_between_meetings}
          - {fact: meeting_date, offset: time_between_meetings}
          - {fact: first_planning_meeting_on, offset: time_between_meetings}
        # A meeting after the one that ended them begins them again.
        ends_when: &meetings_have_ended
          all:
            - any:
                - {fact: permanence_achieved_meetings_no_longer_required, yes: true}
                - {fact: permanence_achieved, yes: true}
            - not: {fact: meetings_ended_on, before: latest_meeting_on}
        returns: {due: next_planning_meeting_due_on, overdue: next_planning_meeting_overdue, non_working_day: non_working_day}

  # Rules for stored records: see recorded.yaml.
  - clauses: [BRA-MEETING-01]
    also: [exceptions]
    responsible: team_manager
    step: once
    message: No permanence planning meeting was held within {first_meeting_limit} of the decision on the threshold for the PLO.
    matter: planning_meeting
    next_step: Hold the first permanence planning meeting.
    when: {all: [*child, *may_start_the_clock]}
    rule:
      due_date:
        from: [{fact: plo_threshold_decision_on, offset: first_meeting_limit}]
        met_by: [initial_meeting_on, first_planning_meeting_on]
        since_start: true
        flag: permanence_planning_meeting_missing

  - clauses: [BRA-MEETING-02, BRA-MEETING-03]
    also: [exceptions]
    responsible: team_manager
    step: repeating
    message: The last permanence planning meeting was over {time_between_meetings} ago.
    matter: planning_meeting
    next_step: Hold the next permanence planning meeting, or record at it that permanence is achieved.
    when: *child
    rule:
      due_date:
        from:
          - {fact: latest_meeting_on, offset: time_between_meetings}
          - {fact: last_planning_meeting_on, offset: time_between_meetings}
          - {fact: first_planning_meeting_on, offset: time_between_meetings}
        latest: true
        ends_when: *meetings_have_ended
        flag: next_planning_meeting_overdue

  - clauses: [BRA-CHECKPOINT-01]
    also: [exceptions]
    responsible: social_worker
    step: repeating
    message: The child is in long-term fostering, and there has been no permanence meeting for over {time_between_yearly_meetings}.
    matter: annual_permanence_meeting
    next_step: Hold the permanence meeting before the next review, and talk to the carer and the child.
    when: *fostered_for_good
    rule:
      due_date:
        from:
          - {fact: last_annual_meeting_on, offset: time_between_yearly_meetings}
          - {fact: meeting_held_on, offset: time_between_yearly_meetings}
          - {fact: match_approved_on, offset: time_between_yearly_meetings}
          - {fact: match_needed_from, offset: time_between_yearly_meetings}
        latest: true
        flag: annual_meeting_overdue

  - clauses: [BRA-CHECKPOINT-01]
    also: [plan_check]
    responsible: social_worker
    when: {fact: review_after_annual_meeting_on, known: true}
    rule:
      must_be_recorded:
        requires: {fact: last_annual_meeting_on, before: review_after_annual_meeting_on}
        flag: annual_meeting_after_review

  # One step at a time.
  - &residential_step
    clauses: [BRA-CHECKPOINT-05]
    also: [exceptions]
    responsible: social_worker
    step: once
    message: The child has been in residential care for over {time_in_residential_care}, and permanence there has not been discussed.
    matter: residential_permanence
    next_step: Discuss whether the placement should be permanent, and note the day.
    states: {recorded_in: {fact: permanence_discussion}}
    when:
      all:
        - &in_residential_care
          all:
            - *child
            - *tracked
            - {fact: placement_type, is: residential}
            - {fact: residential_match_heard_on, known: false}
        - not: &discussed {fact: residential_is_discussed, is: true}
    rule:
      threshold: {anchor: placement_started_on, limit: time_in_residential_care, comparison: more_than, flag: residential_step_due}

  - <<: *residential_step
    message: The child has been in residential care for over {time_in_residential_care}, and the Challenge Panel has not reviewed it.
    next_step: Take the placement to the Challenge Panel, and note the day.
    states: {recorded_in: {fact: challenge_panel_review}}
    when: {all: [*in_residential_care, *discussed, {not: &challenged {fact: residential_is_challenged, is: true}}]}

  - <<: *residential_step
    message: The Challenge Panel has reviewed the residential placement, and the Permanence Panel has not.
    next_step: Book the placement on the Permanence Panel, or answer no under "Permanence panel appropriate" on the case.
    states: {recorded_in: {fact: permanence_panel_appropriate}}
    book_as: [residential_match]
    when: {all: [*in_residential_care, *discussed, *challenged, {not: {fact: permanence_panel_appropriate, is: false}}]}

  # The placement code shows that it was permanent.
  - &disruption
    clauses: [BRA-CHECKPOINT-07]
    also: [exceptions]
    responsible: social_worker
    step: once
    message: A permanent placement broke down, and no disruption meeting has been held.
    matter: disruption_meeting
    next_step: Hold a disruption meeting.
    states: {recorded_in: {fact: disruption_meeting_on}}
    when: {all: [*child, *tracked, {fact: permanent_placement_broke_on, known: true}, {not: {fact: disrupted_on, on_or_after: permanent_placement_broke_on}}]}
    rule:
      must_be_recorded:
        requires: {all: [{fact: disruption_meeting_on, yes: true}, {not: {fact: disruption_meeting_on, before: permanent_placement_broke_on}}]}
        flag: disruption_meeting_required
        since: permanent_placement_broke_on

  # The episode gives no reason for the move, so a person is asked.
  - <<: *disruption
    message: A permanent placement ended. If it broke down, a disruption meeting must be held.
    settled_by: [placement_end_reason]
    when:
      all:
        - *child
        - *tracked
        - {fact: placement_started_on, on_or_after: permanent_placement_left_on}
        - not: {fact: placement_type, is: adoptive_placement}
    rule:
      must_be_recorded:
        requires:
          any:
            - {fact: placement_end_reason, absent: false}
            - all: [{fact: disruption_meeting_on, yes: true}, {not: {fact: disruption_meeting_on, before: permanent_placement_left_on}}]
        flag: disruption_meeting_required
        since: permanent_placement_left_on

  # The panel approved the match, and the code of the placement was not changed.
  - <<: *disruption
    when:
      all:
        - *child
        - {fact: match_broke_on, known: true}
        - {fact: any_match_approved_on, known: true}
        - not: {fact: disrupted_on, on_or_after: match_broke_on}
        - not: {fact: permanent_placement_broke_on, on_or_after: any_match_approved_on}
    rule:
      must_be_recorded:
        requires: {all: [{fact: disruption_meeting_on, yes: true}, {not: {fact: disruption_meeting_on, before: match_broke_on}}]}
        flag: disruption_meeting_required
        since: match_broke_on
