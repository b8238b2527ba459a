# Tracking from the second looked-after review: plan, tracker, questions, Gateway decisions. Each limit from both sides.

- clause: SOM-CHECKPOINT-01
  about: the day before the second review
  as_of: 2025-05-07
  facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: null }
  findings: []

- clause: SOM-CHECKPOINT-01
  about: the day of the second review
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: null }
  findings: [permanence_plan_missing]
  certainty: certain

- clause: SOM-CHECKPOINT-01
  about: nothing is known of a plan
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08 }
  findings: [permanence_plan_missing]
  certainty: cannot_be_known

- clause: SOM-CHECKPOINT-01
  about: it is known that there is none, without a date
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, has_permanence_plan: false }
  findings: [permanence_plan_missing]
  certainty: certain

- clause: SOM-CHECKPOINT-01
  about: it is known that there is one, without a date
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, has_permanence_plan: true }
  findings: []

- clause: SOM-CHECKPOINT-01
  about: a plan dated today
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: 2025-05-08 }
  findings: []

- clause: SOM-CHECKPOINT-01
  about: a plan dated tomorrow does not count yet
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: 2025-05-09 }
  findings: [permanence_plan_missing]

- clause: SOM-CHECKPOINT-01
  about: a later plan ends the flag
  as_of: 2025-05-09
  facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: 2025-05-09 }
  findings: []

- clause: SOM-CHECKPOINT-01
  about: no longer looked after
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: null, looked_after: false }
  findings: []

- clause: SOM-CHECKPOINT-01
  about: known not to be looked after
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, permanence_plan_on: null, looked_after: null }
  findings: []

- clause: SOM-TRACKER-01
  about: the day before the second review
  as_of: 2025-05-07
  facts: { second_statutory_review_on: 2025-05-08, tracked: false }
  results: { tracked_from: 2025-05-08 }
  findings: []

- clause: SOM-TRACKER-01
  about: the day of the second review
  as_of: 2025-05-08
  facts: { second_statutory_review_on: 2025-05-08, tracked: false, looked_after: true }
  results: { tracked_from: 2025-05-08 }
  findings: []

- clause: SOM-TRACKER-01
  about: no longer looked after
  as_of: 2025-06-01
  facts: { second_statutory_review_on: 2025-05-08, tracked: false, looked_after: false }
  results: { tracked_from: null }
  findings: []

- clause: SOM-TRACKER-01
  about: no second review yet
  as_of: 2025-06-01
  facts: { second_statutory_review_on: null, tracked: false }
  results: { tracked_from: null }
  findings: []

- clause: SOM-TRACKER-01
  about: an entry dated on a leap day
  as_of: 2028-02-29
  facts: { second_statutory_review_on: 2028-02-29, looked_after: true, entry_on_panel_tracker: 2028-02-29 }
  results: { tracked_from: 2028-02-29 }
  findings: []

- clause: SOM-TRACKER-01
  about: known not to be looked after
  as_of: 2025-06-01
  facts: { second_statutory_review_on: 2025-05-08, tracked: null, looked_after: null }
  results: { tracked_from: null }
  findings: []

- clause: SOM-TRACKER-10
  about: seven of eight
  as_of: 2025-09-18
  facts:
    permanence_planning_meeting_held: 'yes'
    relevant_people_aware_and_acting: 'yes'
    return_home_assessments_under_way: 'no'
    family_and_friends_viability_started: not_applicable
    order_options_assessed: 'yes'
    sibling_assessment_needed: false
    outside_carers_identified: true
  results: { unanswered_questions: [timescales_meet_needs] }
  findings: [tracking_incomplete]

- clause: SOM-TRACKER-10
  about: all eight, in one record
  as_of: 2025-09-18
  facts:
    tracking_answers:
      permanence_planning_meeting_held: 'yes'
      relevant_people_aware_and_acting: 'no'
      return_home_assessments_under_way: not_applicable
      family_and_friends_viability_started: 'yes'
      order_options_assessed: { answer: 'no', comment: 'The special guardianship assessment starts next week.' }
      sibling_assessment_needed: 'no'
      outside_carers_identified: 'no'
      timescales_meet_needs: 'yes'
  results: { unanswered_questions: [] }
  findings: []

- clause: SOM-TRACKER-10
  about: neither a comment nor null is an answer
  as_of: 2025-09-18
  facts:
    tracking_answers:
      permanence_planning_meeting_held: 'yes'
      relevant_people_aware_and_acting: { answer: null, comment: 'To be asked.' }
      return_home_assessments_under_way: 'yes'
      family_and_friends_viability_started: null
      order_options_assessed: 'yes'
      sibling_assessment_needed: 'yes'
      outside_carers_identified: 'yes'
      timescales_meet_needs: 'yes'
  results: { unanswered_questions: [relevant_people_aware_and_acting, family_and_friends_viability_started] }
  findings: [tracking_incomplete]

- clause: SOM-TRACKER-10
  about: a list of questions with their answers
  as_of: 2025-09-18
  facts:
    answers:
      - { question: sibling_assessment_needed, answer: 'no' }
      - { question: timescales_meet_needs, answer: null }
  results:
    unanswered_questions: [permanence_planning_meeting_held, relevant_people_aware_and_acting,
      return_home_assessments_under_way, family_and_friends_viability_started, order_options_assessed,
      outside_carers_identified, timescales_meet_needs]
  findings: [tracking_incomplete]

- clause: SOM-TRACKER-10
  about: a list of the questions that have an answer
  as_of: 2025-09-18
  facts:
    answered_questions: [permanence_planning_meeting_held, relevant_people_aware_and_acting,
      return_home_assessments_under_way, family_and_friends_viability_started, order_options_assessed,
      sibling_assessment_needed, outside_carers_identified, timescales_meet_needs]
  results: { unanswered_questions: [] }
  findings: []

- clause: SOM-ATTENDANCE-01
  about: tracking with concerns
  as_of: 2025-09-18
  facts: { request_type: permanence_plan_tracking, concerns_identified: true }
  results: { invited_roles: [social_worker, team_manager] }
  findings: []

- clause: SOM-ATTENDANCE-01
  about: routine tracking
  as_of: 2025-09-18
  facts: { request_type: permanence_plan_tracking, concerns_identified: false }
  results: { invited_roles: [] }
  findings: []

- clause: SOM-ATTENDANCE-01
  about: another kind of case is not this clause's business
  as_of: 2025-09-18
  facts: { request_type: staying_put, concerns_identified: true }
  without: [invited_roles]

- clause: SOM-TRACKER-11
  about: no update is scheduled
  as_of: 2025-10-01
  facts: { request_type: legal_gateway_decision_review, agreed_timescale_on: 2025-10-15, update_timetabled_on: null, progressed_on: null }
  results: { due_date: 2025-10-15, status: open }
  findings: [gateway_update_not_timetabled]
  certainty: certain

- clause: SOM-TRACKER-11
  about: nothing is known of an update
  as_of: 2025-10-01
  facts: { gateway_decision_on: 2025-09-01, agreed_timescale_on: 2025-10-15 }
  findings: [gateway_update_not_timetabled]
  certainty: cannot_be_known

- clause: SOM-TRACKER-11
  about: an update on the agreed day
  as_of: 2025-10-01
  facts: { agreed_timescale_on: 2025-10-16, update_timetabled_on: 2025-10-16 }
  results: { update_from: [operations_manager_other, team_manager, social_worker] }
  findings: []

- clause: SOM-TRACKER-11
  about: an update on the day after
  as_of: 2025-10-01
  facts: { agreed_timescale_on: 2025-10-15, update_timetabled_on: 2025-10-16 }
  findings: [gateway_update_not_timetabled]

- clause: SOM-TRACKER-11
  about: booked as an item of its own
  as_of: 2025-10-01
  facts: { request_type: legal_gateway_decision_review, agreed_timescale_on: 2025-10-16, panel_date: 2025-10-02 }
  findings: []

- clause: SOM-TRACKER-11
  about: one of several updates is early enough
  as_of: 2025-10-01
  facts: { agreed_timescale_on: 2025-10-15, update_timetabled_on: [2025-10-02, 2025-10-30] }
  findings: []

- clause: SOM-TRACKER-11
  about: the agreed day itself
  as_of: 2025-10-15
  facts: { agreed_timescale_on: 2025-10-15, update_timetabled_on: 2025-10-02, progressed_on: null }
  results: { status: open }
  findings: []

- clause: SOM-TRACKER-11
  about: the agreed day is over
  as_of: 2025-10-16
  facts: { agreed_timescale_on: 2025-10-15, update_timetabled_on: 2025-10-02, progressed_on: null }
  results: { status: overdue }
  findings: [gateway_timescale_missed]
  certainty: certain

- clause: SOM-TRACKER-11
  about: overdue, and no update was scheduled
  as_of: 2025-10-16
  facts: { agreed_timescale_on: 2025-10-15, update_timetabled_on: null, progressed_on: null }
  findings: [gateway_update_not_timetabled, gateway_timescale_missed]

- clause: SOM-TRACKER-11
  about: carried out on the last day, nothing is wanted any more
  as_of: 2025-10-16
  facts: { agreed_timescale_on: 2025-10-15, update_timetabled_on: null, progressed_on: 2025-10-15 }
  results: { status: completed_on_time }
  findings: []

- clause: SOM-TRACKER-11
  about: carrying it out late ends the flag
  as_of: 2025-10-20
  facts: { agreed_timescale_on: 2025-10-15, progressed_on: 2025-10-16 }
  results: { status: completed_late }
  findings: []

- clause: SOM-TRACKER-11
  about: known not to be scheduled, on the agreed day
  as_of: 2025-10-15
  facts: { agreed_timescale_on: 2025-10-15, update_scheduled: false, progressed_on: null }
  results: { status: open }
  findings: [gateway_update_not_timetabled]

- clause: SOM-TRACKER-11
  about: the update is scheduled, and the decision is carried out tomorrow
  as_of: 2025-10-16
  facts: { agreed_timescale_on: 2025-10-15, update_scheduled: true, progressed_on: 2025-10-17 }
  results: { status: overdue }
  findings: [gateway_timescale_missed]

- clause: SOM-ATTENDANCE-01
  about: concerns were recorded at the last sitting on which the plan was booked
  as_of: 2025-09-19
  facts: { concerns_identified: true, concerns_raised_on: 2025-09-18, tracking_panels: [2025-09-18] }
  findings: [concerns_not_booked]

- clause: SOM-ATTENDANCE-01
  about: the plan is booked again after the concerns
  as_of: 2025-09-19
  facts: { concerns_identified: true, concerns_raised_on: 2025-09-18, tracking_panels: [2025-09-18, 2025-10-02] }
  findings: []

- clause: SOM-TRACKER-10
  about: a stored form without any answer
  as_of: 2025-09-18
  facts: { tracking_form_on: 2025-09-18 }
  findings: [tracking_incomplete]
