# Tracking from the second looked-after review on: the plan that must be there, the eight questions, Gateway decisions.

clauses:
- id: SOM-CHECKPOINT-01
  at: "Chapter purpose and 3. The Purpose of the Permanence Panel, item 1"
  topic: checkpoint
  kind: rule
  says: >-
    Every looked-after child must have a permanence plan. The panel checks this from the second looked-after review.
  reading: >-
    The chapter sets no date for the plan. The flag starts on the day of the second review, when tracking starts, and
    ends once there is a plan. A child who now has a plan, or is on remand, is not listed as overdue. If imported
    records do not show the second review, the plan is due 4 calendar months after the child came into care.
  values:
    review: second_statutory_review

- id: SOM-TRACKER-01
  at: "3. The Purpose of the Permanence Panel, item 1"
  topic: tracker
  kind: rule
  says: >-
    From the second looked-after review, the panel tracks each child's permanence plan.
  reading: >-
    Tracking starts on the day of the review. The policy gives no end, so it ends when the child is no longer looked
    after.
  values:
    request_type: permanence_plan_tracking

- id: SOM-TRACKER-02
  at: "3. The Purpose of the Permanence Panel, item 1, question 1"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether a permanence planning meeting has taken place.
  held_in:
  - form: { form: permanence_tracking, fields: [permanencePlanningMeetingHeld] }
  values:
    question: permanence_planning_meeting_held
    answer: ['yes', 'no', not_applicable]
    comment: true

- id: SOM-TRACKER-03
  at: "3. The Purpose of the Permanence Panel, item 1, question 2"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether the staff involved, such as family finders, know the plan and are acting on it.
  held_in:
  - form: { form: permanence_tracking, fields: [relevantPeopleAwareAndActing] }
  values:
    question: relevant_people_aware_and_acting
    answer: ['yes', 'no', not_applicable]
    comment: true

- id: SOM-TRACKER-04
  at: "3. The Purpose of the Permanence Panel, item 1, question 3"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether all assessments for a return home are under way, with clear dates.
  held_in:
  - form: { form: permanence_tracking, fields: [returnHomeAssessmentsUnderWay] }
  values:
    question: return_home_assessments_under_way
    answer: ['yes', 'no', not_applicable]
    comment: true

- id: SOM-TRACKER-05
  at: "3. The Purpose of the Permanence Panel, item 1, question 4"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether relatives or friends could care for the child, and their viability is being assessed.
  held_in:
  - form: { form: permanence_tracking, fields: [familyAndFriendsViabilityStarted] }
  values:
    question: family_and_friends_viability_started
    answer: ['yes', 'no', not_applicable]
    comment: true

- id: SOM-TRACKER-06
  at: "3. The Purpose of the Permanence Panel, item 1, question 5"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether adoption, a private-law order or permanent fostering is possible, and is being assessed with
    clear dates.
  held_in:
  - form: { form: permanence_tracking, fields: [orderOptionsAssessed] }
  - codes: { list: options, codes: [adoption, special_guardianship, child_arrangements, permanent_fostering] }
  values:
    question: order_options_assessed
    answer: ['yes', 'no', not_applicable]
    comment: true
    options: [adoption, special_guardianship, child_arrangements, permanent_fostering]

- id: SOM-TRACKER-07
  at: "3. The Purpose of the Permanence Panel, item 1, question 6"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether a sibling assessment is needed.
  held_in:
  - form: { form: permanence_tracking, fields: [siblingAssessmentNeeded] }
  values:
    question: sibling_assessment_needed
    answer: ['yes', 'no', not_applicable]
    comment: true

- id: SOM-TRACKER-08
  at: "3. The Purpose of the Permanence Panel, item 1, question 7"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether permanent carers outside the family have been identified.
  held_in:
  - form: { form: permanence_tracking, fields: [outsideCarersIdentified] }
  values:
    question: outside_carers_identified
    answer: ['yes', 'no', not_applicable]
    comment: true

- id: SOM-TRACKER-09
  at: "3. The Purpose of the Permanence Panel, item 1, question 8"
  topic: tracker
  kind: data
  says: >-
    The panel asks whether the timescales meet the child's needs.
  held_in:
  - form: { form: permanence_tracking, fields: [timescalesMeetNeeds] }
  values:
    question: timescales_meet_needs
    answer: ['yes', 'no', not_applicable]
    comment: true

- id: SOM-TRACKER-10
  at: "3. The Purpose of the Permanence Panel, item 1, questions"
  topic: tracker
  kind: rule
  says: >-
    The panel answers every tracking question for each child that it tracks.
  reading: >-
    "No" and "not applicable" both count as answers.
  values:
    questions:
      - permanence_planning_meeting_held
      - relevant_people_aware_and_acting
      - return_home_assessments_under_way
      - family_and_friends_viability_started
      - order_options_assessed
      - sibling_assessment_needed
      - outside_carers_identified
      - timescales_meet_needs

- id: SOM-ATTENDANCE-01
  at: "3. The Purpose of the Permanence Panel, item 1"
  topic: attendance
  kind: rule
  says: >-
    The social worker does not attend for routine tracking. If tracking raises a concern about permanence, the social
    worker and the Team Manager are both invited to the panel.
  reading: >-
    Section 7 expects the social worker at every booked case. Tracking counts as a booked case only if there are
    concerns. If none are recorded, it is assumed that there are none. Recorded concerns are flagged until the plan is
    booked for a later sitting.
  values:
    request_type: permanence_plan_tracking
    with_concerns: [social_worker, team_manager]
    without_concerns: []

- id: SOM-TRACKER-11
  at: "6. Review of Decisions"
  topic: tracker
  kind: rule
  says: >-
    The Permanence Panel schedules updates from managers and social workers on each Legal Gateway decision, so that the
    decision is carried out by the agreed date.
  reading: >-
    The policy does not say how often. A decision with an agreed date needs an update at panel by that date. It is
    flagged while no update is scheduled, and again if the date passes before the decision is carried out.
  values:
    request_type: legal_gateway_decision_review
    deadline: { anchor: agreed_timescale_on, offset: 0, unit: calendar_days }
    update_from: [operations_manager_other, team_manager, social_worker]

# What the panel writes down when it looks at a tracked child, and the list of those it tracks.
forms:
- code: permanence_tracking
  title: Tracking of a permanence plan
  about: case
  clauses: [SOM-TRACKER-10, SOM-ATTENDANCE-01]
  schema:
    type: object
    additionalProperties: false
    required: [panelDate]
    properties:
      panelDate: { type: string, format: date, description: Day of the panel that looked at the plan }
      permanencePlanningMeetingHeld:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether a permanence planning meeting has taken place
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      relevantPeopleAwareAndActing:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether the staff involved, such as family finders, know the plan and are acting on it
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      returnHomeAssessmentsUnderWay:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether all assessments for a return home are under way, with clear dates
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      familyAndFriendsViabilityStarted:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether relatives or friends could care for the child, and their viability is being assessed
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      orderOptionsAssessed:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether adoption, a private-law order or permanent fostering is possible, and is being assessed with clear dates
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      siblingAssessmentNeeded:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether a sibling assessment is needed
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      outsideCarersIdentified:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether permanent carers outside the family have been identified
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      timescalesMeetNeeds:
        type: object
        additionalProperties: false
        required: [answer]
        description: Whether the timescales meet the child's needs
        properties:
          answer: { enum: ['yes', 'no', not_applicable] }
          comment: { type: string, maxLength: 4000 }
      concernsIdentified: { type: boolean, description: Whether tracking raised a concern about permanence }
      nextStep: { type: string, maxLength: 4000, description: What is to happen next }

trackers:
- code: permanence_panel_tracker
  title: Children whose permanence plans the panel tracks
  clauses: [SOM-TRACKER-01]
  schema:
    type: object
    additionalProperties: false
    properties:
      trackedOn: { type: string, format: date, description: Day from which the child is tracked }
      lastLookedAtOn: { type: string, format: date, description: Day on which the panel last looked at the plan }
      concernsIdentified: { type: boolean, description: Whether tracking raised a concern about permanence }
      comment: { type: string, maxLength: 4000, description: The panel's notes }
- code: legal_gateway_decisions
  title: Decisions of the Legal Gateway panel and their progress
  clauses: [SOM-TRACKER-11]
  schema:
    type: object
    additionalProperties: false
    properties:
      gatewayDecisionOn: { type: string, format: date, description: Day of the decision }
      agreedTimescaleOn: { type: string, format: date, description: Day by which it is to be carried out }
      updateTimetabledOn: { type: string, format: date, description: Sitting for which an update is scheduled }
      updateFrom: { type: string, pattern: '^[a-z0-9_]{1,80}$', description: The role that gives the update }
      progressedOn: { type: string, format: date, description: Day on which the decision was carried out }
      comment: { type: string, maxLength: 4000, description: Progress so far }

rules:
  # A plan of the day itself, or a later one, ends the flag.
  - clauses: [SOM-CHECKPOINT-01]
    also: [exceptions]
    when:
      all:
        - { fact: second_statutory_review_on, on_or_before: as_of }
        - not: &no_longer_looked_after
            all: [{ fact: looked_after, absent: false }, { fact: looked_after, yes: false }]
        # Where no date is given, whether there is a plan may be known all the same: the rule below.
        - not: { all: [{ fact: permanence_plan_on, absent: true }, { fact: has_permanence_plan, absent: false }] }
    settled_by: [permanence_plan_on]
    # Where the history is kept here and not imported, a plan would be on record.
    certain_when: { all: [&stored { fact: has_social_worker, absent: false }, { fact: records_known_to, absent: true }] }
    drift_ends_when: &no_plan_is_awaited
      any:
        - { fact: permanence_plan_on, known: true }
        - { fact: has_permanence_plan, is: true }
        - { fact: legal_status, is: remand }
    responsible: social_worker
    message: The child has had the second statutory review and has no permanence plan.
    matter: permanence_plan
    next_step: Agree a permanence plan and record it.
    rule:
      must_be_recorded:
        requires: { fact: permanence_plan_on, on_or_before: as_of }
        flag: permanence_plan_missing
        since: second_statutory_review_on

  - clauses: [SOM-CHECKPOINT-01]
    also: [exceptions]
    when:
      all:
        - { fact: second_statutory_review_on, on_or_before: as_of }
        - not: *no_longer_looked_after
        - { fact: permanence_plan_on, absent: true }
        - { fact: has_permanence_plan, absent: false }
    drift_ends_when: *no_plan_is_awaited
    responsible: social_worker
    message: The child has had the second statutory review and has no permanence plan.
    matter: permanence_plan
    next_step: Agree a permanence plan and record it.
    rule:
      must_be_recorded:
        requires: { fact: has_permanence_plan, is: true }
        flag: permanence_plan_missing
        since: second_statutory_review_on

  # The records do not show which review was the second, as for a child who came into care before the first return.
  - clauses: [SOM-CHECKPOINT-01]
    also: [exceptions]
    concerns: &second_review_not_on_record
      all:
        - { fact: second_statutory_review_on, absent: true }
        - { fact: records_known_to, known: true }
        - { fact: looked_after, is: true }
        - not: *no_plan_is_awaited
    when: *second_review_not_on_record
    settled_by: [permanence_plan_on]
    certain_when: { fact: has_permanence_plan, is: false }
    responsible: social_worker
    message: The child has been in care for over 4 calendar months and has no permanence plan.
    matter: permanence_plan
    next_step: Agree a permanence plan and record it.
    rule:
      threshold:
        anchor: became_looked_after_on
        limit: 4 calendar_months
        comparison: more_than
        flag: permanence_plan_missing

  - clauses: [SOM-TRACKER-01]
    when: { not: *no_longer_looked_after }
    otherwise: { tracked_from: null }
    rule:
      lookup:
        rows: []
        repeats: { tracked_from: second_statutory_review_on }

  - clauses: [SOM-TRACKER-01]
    also: [exceptions]
    when:
      all:
        - { fact: second_statutory_review_on, on_or_before: as_of }
        - not: *no_longer_looked_after
    settled_by: [tracked]
    # A council that has only imported its return may keep the tracker elsewhere.
    certain_when:
      all:
        - *stored
        - any: [{ fact: records_known_to, absent: true }, { fact: steps_tracked_from, known: true }]
    responsible: panel_administrator
    step: once
    message: The child has had the second statutory review, and the panel does not track the plan.
    matter: panel_tracking
    next_step: Add the child to the panel's tracker.
    rule:
      must_be_recorded:
        requires: { fact: tracked, yes: true }
        flag: not_on_tracker
        since: second_statutory_review_on

  # No is an answer here.
  - &eight_questions
    clauses: [SOM-TRACKER-10]
    concerns:
      any:
        - { fact: tracking_answers, absent: false }
        - { fact: permanence_planning_meeting_held, absent: false }
        - { fact: relevant_people_aware_and_acting, absent: false }
        - { fact: return_home_assessments_under_way, absent: false }
        - { fact: family_and_friends_viability_started, absent: false }
        - { fact: order_options_assessed, absent: false }
        - { fact: sibling_assessment_needed, absent: false }
        - { fact: outside_carers_identified, absent: false }
        - { fact: timescales_meet_needs, absent: false }
    when: { fact: tracking_form_on, absent: true }
    rule:
      checklist:
        given: [tracking_answers]
        no_is_an_answer: true
        required:
          - permanence_planning_meeting_held
          - relevant_people_aware_and_acting
          - return_home_assessments_under_way
          - family_and_friends_viability_started
          - order_options_assessed
          - sibling_assessment_needed
          - outside_carers_identified
          - timescales_meet_needs
        flag: tracking_incomplete
        returns: { missing: unanswered_questions }

  # The form is checked when it is handed in, even if it has no answer at all.
  - <<: *eight_questions
    also: [plan_check]
    concerns: &on_a_form { fact: tracking_form_on, known: true }
    when: *on_a_form

  - clauses: [SOM-ATTENDANCE-01]
    concerns: { fact: request_type, is: permanence_plan_tracking }
    when: { not: { fact: request_type, is_not: permanence_plan_tracking } }
    rule:
      lookup:
        rows:
          - when: { fact: concerns_identified, is: true }
            gives: { invited_roles: [social_worker, team_manager] }
          - gives: { invited_roles: [] }

  # The invitation goes out with a booking (SOM-BOOKING-01), so concerns need one.
  - clauses: [SOM-ATTENDANCE-01]
    also: [exceptions]
    when:
      all:
        - { fact: concerns_identified, is: true }
        - { fact: concerns_raised_on, known: true }
        - not: *no_longer_looked_after
    responsible: panel_administrator
    message: Tracking found concerns about the plan, and the social worker and Team Manager have not been invited to the panel.
    matter: panel_tracking
    next_step: Book the plan onto the next panel, so that both are invited.
    book_as: [permanence_plan_tracking]
    rule:
      must_be_recorded:
        requires: { fact: tracking_panels, after: concerns_raised_on }
        flag: concerns_not_booked
        since: concerns_raised_on

  # A decision that is carried out needs no update any more; one that is not taken yet needs none either.
  - clauses: [SOM-TRACKER-11]
    also: [exceptions]
    concerns: { fact: agreed_timescale_on, known: true }
    when:
      all:
        - { fact: agreed_timescale_on, known: true }
        - { fact: progressed_on, known: false }
        - any:
            - { fact: gateway_decision_on, absent: true }
            - { fact: gateway_decision_on, known: true }
        - not: { fact: request_type, is_not: legal_gateway_decision_review }
        - any:
            - { fact: update_timetabled_on, absent: false }
            - { fact: panel_date, absent: false }
    states: { update_from: [operations_manager_other, team_manager, social_worker] }
    responsible: panel_administrator
    step: once
    message: No update on this Legal Gateway decision is scheduled for a panel by the agreed date.
    matter: legal_gateway_decision
    next_step: Timetable an update at panel.
    book_as: [legal_gateway_decision_review]
    rule:
      must_be_recorded:
        requires:
          any:
            - { fact: update_timetabled_on, on_or_before: agreed_timescale_on }
            - { fact: update_timetabled_on, is: true }
            # The next sitting of a stored child may be about something else.
            - all: [{ not: *stored }, { fact: panel_date, on_or_before: agreed_timescale_on }]
        flag: gateway_update_not_timetabled
        since: gateway_decision_on

  # Nothing is known of an update.
  - clauses: [SOM-TRACKER-11]
    also: [exceptions]
    concerns: { fact: agreed_timescale_on, known: true }
    when:
      all:
        - { fact: agreed_timescale_on, known: true }
        - { fact: progressed_on, known: false }
        - any:
            - { fact: gateway_decision_on, absent: true }
            - { fact: gateway_decision_on, known: true }
        - not: { fact: request_type, is_not: legal_gateway_decision_review }
        - { fact: update_timetabled_on, absent: true }
        - { fact: panel_date, absent: true }
    settled_by: [update_timetabled_on]
    states: { update_from: [operations_manager_other, team_manager, social_worker] }
    responsible: panel_administrator
    step: once
    message: No update on this Legal Gateway decision is scheduled for a panel by the agreed date.
    matter: legal_gateway_decision
    next_step: Timetable an update at panel.
    book_as: [legal_gateway_decision_review]
    rule:
      must_be_recorded:
        requires: { fact: update_timetabled_on, known: true }
        flag: gateway_update_not_timetabled
        since: gateway_decision_on

  - clauses: [SOM-TRACKER-11]
    also: [exceptions]
    concerns: { fact: agreed_timescale_on, known: true }
    when: { not: { fact: request_type, is_not: legal_gateway_decision_review } }
    settled_by: [progressed_on]
    certain_when: *stored
    step: once
    responsible: team_manager
    message: The Legal Gateway decision was not carried out by the agreed date.
    matter: legal_gateway_decision
    next_step: Carry out the decision and update the panel.
    book_as: [legal_gateway_decision_review]
    rule:
      due_date:
        from: [{ fact: agreed_timescale_on, offset: 0 calendar_days }]
        met_by: [progressed_on]
        flag: gateway_timescale_missed
        returns: { due: due_date, status: status, non_working_day: non_working_day }

recorded:
  - { fact: tracked, from: tracker_entry, where: &tracked { tracker: permanence_panel_tracker, left_on: null }, value: true }
  - { fact: tracking_form_on, from: form, where: { form: permanence_tracking }, since: became_looked_after_on, member: date }
  # The answers are the form's fields, so a question without one is known to be open.
  - { fact: tracking_answers, from: form, where: { form: permanence_tracking }, since: became_looked_after_on, value: [] }

  - { fact: concerns_identified, from: tracker_entry, where: *tracked }
  - { fact: concerns_identified, from: tracker_entry, where: *tracked, dated_by: last_looked_at_on }
  - { fact: concerns_identified, from: form, where: { form: permanence_tracking } }
  - { fact: concerns_raised_on, from: tracker_entry, where: &concerns { <<: *tracked, concerns_identified: true }, member: date }
  - { fact: concerns_raised_on, from: tracker_entry, where: *concerns, dated_by: last_looked_at_on, member: last_looked_at_on }
  - fact: concerns_raised_on
    from: form
    where: { form: permanence_tracking, concerns_identified: true }
    since: became_looked_after_on
    member: date
  - { fact: tracking_panels, from: booking, where: { request_type: permanence_plan_tracking }, take: all, member: panel_date }

  # A Gateway decision is followed until it is carried out.
  - fact: gateway_decision_on
    from: tracker_entry
    where: &open_decision { tracker: legal_gateway_decisions, left_on: null, progressed_on: null }
    take: first
  - { fact: agreed_timescale_on, from: tracker_entry, where: *open_decision, take: first }
  - { fact: update_timetabled_on, from: tracker_entry, where: *open_decision, take: all }
  - fact: update_timetabled_on
    from: booking
    where: { request_type: legal_gateway_decision_review }
    since: gateway_decision_on
    take: all
    member: panel_date
