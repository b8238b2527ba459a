# Tracking from the second looked-after review: the permanence plan, the tracking questions, and Legal Gateway decisions.

clauses:
- id: SOM-CHECKPOINT-01
  at: "Chapter purpose and 3. The Purpose of the Permanence Panel, item 1"
  topic: checkpoint
  says: Every looked-after child must have a permanence plan. The panel checks this from the second looked-after review.
  reading: >-
    The chapter sets no date for the plan. The flag starts on the day of the second review, when tracking starts, and
    ends once there is a plan. A child who now has a plan, or is on remand, is not listed as overdue. If imported
    records do not show the second review, the plan is due {plan_limit_without_review} after the child came into care.
  values: { review: second_statutory_review }
  when:
    all:
      - { fact: second_statutory_review_on, on_or_before: as_of }
      - not: &no_longer_looked_after { fact: looked_after, absent: false, yes: false }
  requires:
    any:
      - { fact: permanence_plan_on, on_or_before: as_of }
      - all: [{ fact: permanence_plan_on, absent: true }, { fact: has_permanence_plan, is: true }]
  since: second_statutory_review_on
  flag: permanence_plan_missing
  responsible: social_worker
  message: The child has had the second statutory review and has no permanence plan.
  matter: permanence_plan
  next_step: Agree a permanence plan.
  long:
    if_unknown: ignore
    settled_by: [permanence_plan_on]
    # It is certain that there is no plan if that is recorded, or if the records are not imported.
    certain_when: { fact: has_permanence_plan, absent: false }
    drift_ends_when: &no_plan_is_awaited
      any: [{ fact: permanence_plan_on, known: true }, { fact: has_permanence_plan, is: true }, { fact: legal_status, is: remand }]
  rules:
    # The records may not show which review was the second, as for a child who came into care before the first return.
    - also: [exceptions]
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
      message: The child has been in care for over {plan_limit_without_review} and has no permanence plan.
      matter: permanence_plan
      next_step: Agree a permanence plan.
      rule:
        threshold:
          { anchor: became_looked_after_on, limit: plan_limit_without_review, comparison: more_than, flag: permanence_plan_missing }
  examples:
    - as_of: 2025-05-08
      facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: null }
      expect: { findings: [permanence_plan_missing], certainty: certain }
    - about: Imported records do not show the second review.
      as_of: 2025-05-09
      facts: { became_looked_after_on: 2025-01-08, looked_after: true, has_permanence_plan: false, records_known_to: 2025-05-09 }
      expect: { findings: [permanence_plan_missing], certainty: certain }

- id: SOM-TRACKER-01
  at: "3. The Purpose of the Permanence Panel, item 1"
  topic: tracker
  says: From the second looked-after review, the panel tracks each child's permanence plan.
  reading: >-
    Tracking starts on the day of the review. The policy gives no end, so it ends when the child is no longer looked
    after. The software puts the child on the panel's tracker. If imported records do not show the second review, it
    does so {plan_limit_without_review} after the child came into care.
  values: { request_type: permanence_plan_tracking }
  rules:
    - when: { not: *no_longer_looked_after }
      otherwise: { tracked_from: null }
      rule:
        lookup: { rows: [], repeats: { tracked_from: second_statutory_review_on } }

- id: SOM-TRACKER-02
  at: "3. The Purpose of the Permanence Panel, item 1, question 1"
  topic: tracker
  says: The panel asks whether a permanence planning meeting has taken place.
  held_in: [form: { form: permanence_tracking, fields: [permanencePlanningMeetingHeld] }]
  values: { question: permanence_planning_meeting_held, answer: possible_answers, comment: true }

- id: SOM-TRACKER-03
  at: "3. The Purpose of the Permanence Panel, item 1, question 2"
  topic: tracker
  says: The panel asks whether the staff involved, such as family finders, know the plan and are acting on it.
  held_in: [form: { form: permanence_tracking, fields: [relevantPeopleAwareAndActing] }]
  values: { question: relevant_people_aware_and_acting, answer: possible_answers, comment: true }

- id: SOM-TRACKER-04
  at: "3. The Purpose of the Permanence Panel, item 1, question 3"
  topic: tracker
  says: The panel asks whether all assessments for a return home are under way, with clear dates.
  held_in: [form: { form: permanence_tracking, fields: [returnHomeAssessmentsUnderWay] }]
  values: { question: return_home_assessments_under_way, answer: possible_answers, comment: true }

- id: SOM-TRACKER-05
  at: "3. The Purpose of the Permanence Panel, item 1, question 4"
  topic: tracker
  says: The panel asks whether relatives or friends could care for the child, and their viability is being assessed.
  held_in: [form: { form: permanence_tracking, fields: [familyAndFriendsViabilityStarted] }]
  values: { question: family_and_friends_viability_started, answer: possible_answers, comment: true }

- id: SOM-TRACKER-06
  at: "3. The Purpose of the Permanence Panel, item 1, question 5"
  topic: tracker
  says: >-
    The panel asks whether adoption, a private-law order or permanent fostering is possible, and is being assessed with clear dates.
  held_in:
  - form: { form: permanence_tracking, fields: [orderOptionsAssessed] }
  - codes: { list: options, codes: options_to_assess }
  values: { question: order_options_assessed, answer: possible_answers, comment: true, options: options_to_assess }

- id: SOM-TRACKER-07
  at: "3. The Purpose of the Permanence Panel, item 1, question 6"
  topic: tracker
  says: The panel asks whether a sibling assessment is needed.
  held_in: [form: { form: permanence_tracking, fields: [siblingAssessmentNeeded] }]
  values: { question: sibling_assessment_needed, answer: possible_answers, comment: true }

- id: SOM-TRACKER-08
  at: "3. The Purpose of the Permanence Panel, item 1, question 7"
  topic: tracker
  says: The panel asks whether permanent carers outside the family have been identified.
  held_in: [form: { form: permanence_tracking, fields: [outsideCarersIdentified] }]
  values: { question: outside_carers_identified, answer: possible_answers, comment: true }

- id: SOM-TRACKER-09
  at: "3. The Purpose of the Permanence Panel, item 1, question 8"
  topic: tracker
  says: The panel asks whether the timescales meet the child's needs.
  held_in: [form: { form: permanence_tracking, fields: [timescalesMeetNeeds] }]
  values: { question: timescales_meet_needs, answer: possible_answers, comment: true }

- id: SOM-TRACKER-10
  at: "3. The Purpose of the Permanence Panel, item 1, questions"
  topic: tracker
  says: The panel answers every tracking question for each child that it tracks.
  reading: >-
    "No" and "not applicable" both count as answers. Each form is checked by itself, and its own check names what is
    missing. A hearing without a form is flagged on its decision and in the check of the plan, unless it was deferred.
  values: { questions: questions_to_answer }
  rules:
    - concerns:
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
      rule: &all_answered
        checklist:
          given: [tracking_answers]
          no_is_an_answer: true
          required: questions_to_answer
          flag: tracking_incomplete
          returns: { missing: unanswered_questions }

    # The form is checked when it is submitted, even if it has no answers.
    - also: [plan_check]
      concerns: &on_a_form { fact: tracking_form_on, known: true }
      when: *on_a_form
      rule: *all_answered

    - &without_a_form
      also: [plan_check]
      concerns: &heard { all: [{ fact: tracking_heard_on, known: true }, { fact: request_type, absent: true }] }
      when: *heard
      message: The tracking questions are not answered for this hearing. Fill in the tracking form.
      rule:
        must_be_recorded: { requires: { fact: tracking_form_for, on_or_after: tracking_heard_on }, flag: tracking_incomplete }
    - <<: *without_a_form
      also: [decision]
      concerns: &being_decided
        all:
          - { fact: has_social_worker, absent: false }
          - { fact: request_type, is: permanence_plan_tracking }
          - { fact: booked_on, known: true }
          - { fact: outcome, is_not: deferred }
      when: *being_decided
      rule:
        must_be_recorded: { requires: { fact: tracking_form_for, on_or_after: panel_date }, flag: tracking_incomplete }

- id: SOM-ATTENDANCE-01
  at: "3. The Purpose of the Permanence Panel, item 1"
  topic: attendance
  says: >-
    The social worker does not attend for routine tracking. If tracking raises a concern about permanence, the social
    worker and the Team Manager are both invited to the panel.
  reading: >-
    Section 7 expects the social worker at every booked case. Tracking counts as a booked case only if there are
    concerns. If none are recorded, it is assumed that there are none. Recorded concerns are flagged until the plan is
    booked for a later sitting. The sitting that finds them is still routine. Concerns on a form end when a later
    sitting finds the plan on track, ratifies, refuses or sets another course, and those on the tracker when staff clear
    them.
  values: { request_type: permanence_plan_tracking, with_concerns: invited_staff, without_concerns: [] }
  # Invitations are sent for a booking (SOM-BOOKING-01), so concerns need one.
  when:
    all:
      - { fact: concerns_identified, is: true }
      - { fact: concerns_raised_on, none: false }
      - { not: *no_longer_looked_after }
  requires:
    any:
      - { fact: tracking_panels, after: concerns_raised_on }
      - all: [{ fact: request_type, known: true }, { fact: request_type, is: permanence_plan_tracking }, { fact: panel_date, after: concerns_raised_on }]
  since: concerns_raised_on
  flag: concerns_not_booked
  responsible: panel_administrator
  message: Tracking found concerns about the plan, and the social worker and Team Manager have not been invited to the panel.
  matter: tracking_concerns
  next_step: Book the plan onto the next panel, so that both are invited.
  book_as: permanence_plan_tracking
  long: { if_unknown: ignore }
  rules:
    - concerns: { fact: request_type, is: permanence_plan_tracking }
      when: { not: { fact: request_type, is_not: permanence_plan_tracking } }
      rule:
        lookup:
          rows:
            - when: { all: [{ fact: concerns_identified, is: true }, { not: { fact: concerns_open_since, on_or_after: panel_date } }] }
              gives: { invited_roles: invited_staff }
            - { gives: { invited_roles: [] } }

- id: SOM-TRACKER-11
  at: "6. Review of Decisions"
  topic: tracker
  says: >-
    The Permanence Panel schedules updates from managers and social workers on each Legal Gateway decision, so that
    the decision is carried out by the agreed date.
  reading: >-
    The policy does not say how often. A decision with an agreed date needs an update at panel by that date. It is
    flagged while no update is scheduled, and again if the date passes before the decision is carried out. Each
    decision needs its own entry on the tracker. If several are open, the earliest agreed date counts, and one update
    covers them all. Once that date has passed, a later update is enough.
  values:
    request_type: legal_gateway_decision_review
    deadline: { anchor: agreed_timescale_on, offset: 0, unit: calendar_days }
    update_from: gateway_update_staff
  rules:
    # No update is needed before the decision is made, or after it is carried out.
    - also: [exceptions]
      concerns: &has_an_agreed_date { fact: agreed_timescale_on, known: true }
      when:
        all:
          - *has_an_agreed_date
          - { fact: progressed_on, known: false }
          - any: [{ fact: gateway_decision_on, absent: true }, { fact: gateway_decision_on, known: true }]
          - &may_be_an_update { not: { fact: request_type, is_not: legal_gateway_decision_review } }
      settled_by: [update_timetabled_on]
      certain_when: { fact: panel_date, absent: false }
      states: { update_from: gateway_update_staff }
      responsible: panel_administrator
      step: once
      message: No update on this Legal Gateway decision is scheduled for a panel by the agreed date.
      matter: legal_gateway_update
      next_step: Timetable an update at panel.
      book_as: [legal_gateway_decision_review]
      rule:
        must_be_recorded:
          requires:
            any:
              - { fact: update_timetabled_on, on_or_before: gateway_due_on }
              - { fact: update_timetabled_on, is: true }
              - all: [&stored { fact: has_social_worker, absent: false }, { fact: gateway_due_on, before: as_of }, { fact: update_timetabled_on, after: gateway_due_on }]
              # The next sitting of a stored child may be about something else.
              - all: [{ not: *stored }, { fact: panel_date, on_or_before: agreed_timescale_on }]
          flag: gateway_update_not_timetabled
          since: gateway_decision_on

    - also: [exceptions]
      concerns: *has_an_agreed_date
      when: *may_be_an_update
      settled_by: [progressed_on]
      certain_when: *stored
      step: once
      responsible: team_manager
      message: The Legal Gateway decision was not carried out by the agreed date.
      matter: legal_gateway_decision
      next_step: Carry out the decision, and note the day on which that was done.
      states: { recorded_in: { tracker_entry: legal_gateway_decisions } }
      rule:
        due_date:
          from: [{ fact: gateway_due_on, offset: 0 calendar_days }]
          met_by: [progressed_on]
          flag: gateway_timescale_missed
          returns: { due: due_date, status: status, non_working_day: non_working_day }

facts:
  first_gateway_timescale:
    means: The earliest agreed date on the tracker.
    first: date
    of: gateway_timescales
    planned: true
    if_unknown: ignore
  gateway_due_on:
    means: The day by which the most urgent Legal Gateway decision is to be carried out.
    first_of: [{ when: { fact: gateway_timescales, at_least: 2 }, fact: first_gateway_timescale }, agreed_timescale_on]
    planned: true
    if_unknown: ignore
