# Deadlines that run from the panel and from the second review.

values:
  first_meeting_limit: 6 weeks
  sgo_referral_limit: 5 working_days

facts:
  second_listed_review_on:
    means: The day of the listed review with the number 2.
    first: review_on
    of: reviews
    where: [{member: review_number, is: 2}]
    planned: true
    if_unknown: ignore
  second_review_held_on:
    means: The day of the second review, from the list of reviews or from the review that the question is about.
    first_of:
      - second_listed_review_on
      - when: {all: [{fact: review_on, none: false}, {any: [{fact: review_number, absent: true}, {fact: review_number, is: 2}]}]}
        fact: review_on
    if_unknown: ignore
  sgo_plan_is_later:
    means: Whether the plan was chosen more than a week after the second review, and since steps are tracked.
    holds:
      all:
        - {fact: option_chosen_on, after: {fact: second_statutory_review_on, offset: 1 weeks}}
        - not: {fact: option_chosen_on, before: steps_tracked_from}
    if_unknown: ignore
  sgo_later_review_on:
    means: The review that takes the place of the second, for a plan that was chosen later.
    first: review_on
    of: reviews
    where: [&later_plan {fact: sgo_plan_is_later, is: true}, {member: review_on, on_or_after: {fact: option_chosen_on, offset: -1 weeks}}]
    if_unknown: ignore
  sgo_review_on:
    means: The review that is to recommend special guardianship; none if it has no date yet.
    first_of: [sgo_later_review_on, {when: *later_plan}, second_statutory_review_on]
    planned: true
    if_unknown: ignore
  sgo_referral_listed_on:
    means: The day of the referral form among the papers.
    first: [completed_on, sent_on, received_on, received_at]
    of: documents
    where:
      - {member: document, is: sgo_referral_form}
      - {fact: sgo_referral_sent_on, yes: false}
      - {fact: send_sgo_referral_form, yes: false}
      - not: {fact: actions_done, has: send_sgo_referral_form}
      - {fact: documents, has: sgo_referral_form}
    if_unknown: ignore

clauses:
  - id: DUD-DEADLINE-03
    at: Achieving early permanence panel
    topic: deadline
    says: >-
      The first permanence planning meeting is held within {first_meeting_limit} of the early permanence panel. The panel
      sets the date.
    reading: >-
      The date in the panel's record is only a planned date. The meeting counts as held once it is recorded as a planning
      meeting, even if that was before the panel. A second hearing does not start the time again.
    values:
      limit: {amount: first_meeting_limit.amount, unit: first_meeting_limit.unit, days: first_meeting_limit.days}
      anchor: early_permanence_panel_on
    rules:
      # Only the early permanence panel starts this clock; a sitting of another panel does not.
      - &first_meeting
        also: [decision, exceptions]
        concerns: &after_the_panel
          all:
            - {any: [{fact: early_permanence_panel_on, absent: false}, {fact: panel, is: early_permanence_panel}]}
            - not: {fact: early_permanence_panel_on, on_or_before: last_left_care_on}
            - not: {all: [&stored {fact: has_social_worker, absent: false}, {fact: request_type, is: permanent_fostering_match}]}
        when: {fact: planning_meeting_set_for, absent: true}
        responsible: permanency_coordinator
        settled_by: [first_planning_meeting_on]
        certain_when: &meeting_told
          any:
            - {fact: [planning_meeting_on, meeting_date, meeting_on], absent: false}
            - {all: [*stored, {not: {fact: early_panel_is_history, is: true}}, {fact: [panel_hearings, outcome], none: false}]}
        step: once
        message: The first permanence planning meeting was not held within {first_meeting_limit} of the early permanence panel.
        matter: planning_meeting
        next_step: Hold the first permanence planning meeting.
        rule:
          due_date:
            from: &from_the_panel
              - {fact: early_panel_first_heard_on, offset: first_meeting_limit}
              - {fact: early_permanence_panel_on, offset: first_meeting_limit}
              - {fact: panel_date, offset: first_meeting_limit}
            met_by: [first_planning_meeting_on, planning_meeting_on, meeting_date, meeting_on]
            flag: first_planning_meeting_overdue
            returns: {due: first_planning_meeting_due_on, within: first_planning_meeting_within_limit}

      - also: [decision]
        concerns: &sets_the_day {all: [*stored, {fact: request_type, is: early_permanence_consideration}]}
        when: *sets_the_day
        responsible: permanency_coordinator
        message: The day set for the first planning meeting is more than {first_meeting_limit} after the panel.
        rule:
          must_be_recorded:
            requires: {not: {fact: first_planning_meeting_on, after: {fact: panel_date, offset: first_meeting_limit}}}
            flag: permanence_planning_meeting_late

      # The same for a day that is entered on the form.
      - also: [plan_check]
        concerns: &day_on_the_form
          all: [{fact: request_type, absent: true}, {fact: early_panel_first_heard_on, none: false}, {fact: last_planning_meeting_on, recorded: false}]
        when: *day_on_the_form
        responsible: permanency_coordinator
        message: The day set for the first planning meeting is more than {first_meeting_limit} after the panel.
        rule:
          must_be_recorded:
            requires: {not: {fact: planning_meeting_set_for, after: {fact: early_panel_first_heard_on, offset: first_meeting_limit}}}
            flag: permanence_planning_meeting_late

      # The date in the panel's record is only planned. A recorded meeting shows that it was held.
      - <<: *first_meeting
        concerns: {all: [*after_the_panel, &meeting_set {fact: planning_meeting_set_for, absent: false}]}
        when: *meeting_set
        settled_by: []
        next_step: Hold the first permanence planning meeting.
        rule:
          due_date:
            from: *from_the_panel
            met_by: [last_planning_meeting_on]
            flag: first_planning_meeting_overdue
            returns: {due: first_planning_meeting_due_on}

      - <<: *first_meeting
        when:
          any:
            - {fact: early_permanence_panel_on, on_or_before: as_of}
            - {all: [{fact: early_permanence_panel_on, recorded: false}, {fact: panel_date, on_or_before: as_of}]}
        step: once
        message: The early permanence panel has heard the child, and the first planning meeting has no date.
        matter: planning_meeting
        next_step: Set a date for the first permanence planning meeting.
        states: { recorded_in: { form: early_permanence_record } }
        rule:
          must_be_recorded:
            requires: {fact: [first_planning_meeting_on, planning_meeting_on, meeting_date, meeting_on], none: false}
            flag: first_planning_meeting_date_missing
            since: early_permanence_panel_on
            returns: {raised: first_planning_meeting_date_missing}

  - id: DUD-DEADLINE-04
    at: Outcomes from meeting, Special guardianship
    topic: deadline
    says: >-
      Within {sgo_referral_limit} of the second review, the child's social worker completes the special guardianship referral
      and sends it to the special guardianship team manager.
    reading: >-
      The day of the review is day 0, and any time on the last working day is in time. Weekends and bank holidays in
      England and Wales do not count. If the plan is chosen more than a week after the second review, the time runs from the
      next review, or from one in the week before the plan. The referral is due for as long as the plan is special guardianship.
    values:
      document: sgo_referral_form
      by: social_worker
      to: sgo_team_manager
      limit: {amount: sgo_referral_limit.amount, unit: sgo_referral_limit.unit}
      anchor: second_statutory_review_on
    rules:
      # Only the second review starts this clock, and only special guardianship needs a referral.
      - also: [follow_up, exceptions]
        concerns: {any: [{fact: [option, plan_determined], is: special_guardianship}, {fact: sgo_referral_sent_on, absent: false}]}
        responsible: social_worker
        settled_by: [sgo_referral_sent_on]
        certain_when: {any: [{fact: [send_sgo_referral_form, actions_done], absent: false},
          {fact: guardianship_chosen_on, on_or_before: second_statutory_review_on}, *later_plan,
          {all: [{fact: guardianship_chosen_on, none: false}, {fact: option_chosen_on, on_or_before: {fact: second_statutory_review_on, offset: 1 weeks}}]}]}
        drift_ends_when: {fact: sgo_referral_sent_on, yes: true}
        step: once
        message: The special guardianship referral has not gone to the team manager within {sgo_referral_limit} of the second review.
        matter: special_guardianship_referral
        next_step: Send the referral form to the team manager for special guardianship.
        when:
          any:
            - {fact: current_plan, is: special_guardianship}
            - {all: [{fact: current_plan, absent: true}, {not: {fact: option, is_not: special_guardianship}}]}
        rule:
          due_date:
            from:
              - {fact: sgo_later_review_on, offset: sgo_referral_limit}
              - {fact: second_statutory_review_on, offset: sgo_referral_limit}
              - {fact: second_review_held_on, offset: sgo_referral_limit}
            ends_when: {all: [*later_plan, {fact: sgo_later_review_on, recorded: false}]}
            met_by: [sgo_referral_sent_on, send_sgo_referral_form, sgo_referral_listed_on]
            met_in: [{list: actions_done, any_of: [send_sgo_referral_form]}]
            met_when:
              any:
                - {fact: [sgo_referral_sent_on, send_sgo_referral_form], yes: true}
                - {fact: actions_done, has: send_sgo_referral_form}
                - {fact: documents, has: sgo_referral_form}
            flag: sgo_referral_overdue
            returns: {due: referral_due_on, late: referral_late}
        otherwise: {referral_due_on: null, referral_late: false}

  - id: DUD-CHECKPOINT-01
    at: Outcomes from meeting, Special guardianship
    topic: checkpoint
    says: >-
      If the plan is special guardianship, the second statutory review recommends it. A missing recommendation is flagged,
      and so is one made at another review.
    reading: >-
      A missing recommendation is flagged from the day of the second review. If one is then made elsewhere, that is flagged
      instead. A plan that is chosen more than a week after the second review is not flagged: its task is due at a later review.
      The case system has the minutes, so a review of which nothing is recorded here is only shown as information, and a recorded no
      is flagged.
    values:
      at_review_number: 2
    rules:
      - also: [exceptions]
        concerns: &by_the_second_review
          all:
            - {fact: [option, plan_determined], absent: false}
            - {not: {fact: current_plan, is_not: special_guardianship}}
            - {not: *later_plan}
        when:
          not: &no_answer_here
            all:
              - *stored
              - not:
                  fact: [sgo_recommendation, sgo_recommendations, sgo_recommendation_on, sgo_recommendation_review_number,
                    recommend_at_second_review]
                  absent: false
        responsible: social_worker
        drift_ends_when: {any: [{fact: sgo_recommendation_on, yes: true}, {fact: sgo_recommendations, at_least: 1}]}
        step: once
        message: Special guardianship is the plan, but the second review did not recommend it.
        matter: special_guardianship_recommendation
        next_step: If the review recommended special guardianship, record that with the day of the review. Otherwise ask the next review to do so.
        states: { recorded_in: { tasks: [recommend_at_second_review] } }
        rule:
          coded:
            name: sgo_recommendation
            reads: [option, plan_determined, second_statutory_review_on, review_on, review_number, reviews, reviews_known_from, sgo_recommendations,
              sgo_recommendation_on, sgo_recommendation, sgo_recommendation_review_number, recommend_at_second_review, actions_done,
              recommended_on, recommended_by, matched_on, ratified_on, ratified_by, fostering_panel_on, guardianship_chosen_on]
            returns: [flags]

      - also: [exceptions]
        concerns: *by_the_second_review
        when:
          all:
            - *no_answer_here
            - {fact: [option, plan_determined], is: special_guardianship}
            - {fact: second_statutory_review_on, on_or_before: as_of}
        severity: information
        responsible: social_worker
        step: once
        message: No record here says whether the second review recommended special guardianship.
        matter: special_guardianship_recommendation
        next_step: Check the minutes of the review in the case system. If it did not recommend the plan, record that here.
        states: {recorded_in: {fact: sgo_recommendation}}
        rule:
          must_be_recorded:
            requires: {fact: actions_done, has: recommend_at_second_review}
            flag: sgo_recommendation_missing_at_second_review
            since: second_statutory_review_on
