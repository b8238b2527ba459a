# Days that a child's facts imply: plan, exploration of Special Guardianship, its timetable, revocation.
# Rules that also answer for exceptions say that a child waits too long.

clauses:
- id: DER-PRINCIPLE-03
  at: "Policy Scope, para 1 (last sentence)"
  topic: checkpoint
  kind: rule
  says: >-
    Once it is decided that a child cannot live with parents or relatives in good time, the child must have a
    permanence plan.
  reading: >-
    The policy puts no number on "good time", so there is no grace: the flag is up from the day of the decision
    until a plan dated on or before the day asked about exists.

- id: DER-CHECKPOINT-01
  at: "Assessing and Planning for Permanence, para 4"
  topic: checkpoint
  kind: rule
  says: >-
    After more than two years with the same foster carers, Special Guardianship is explored with them and brought to
    the looked-after reviews.
  reading: >-
    Two years to the day is not more than two years; the flag is up from the day after. Once the exploration is
    recorded, a review on or after it has to have recorded the talk, whether or not it is known since when the child
    has been there. A child for whom an order was made, or who is with a connected person, is not meant.
  values:
    anchor: placement_started_on
    threshold: { offset: 24, unit: calendar_months, comparison: more_than }

- id: DER-TRACKER-01
  at: "Assessing and Planning for Permanence, para 4"
  topic: tracker
  kind: data
  says: Children for whom Special Guardianship is explored are kept in a tracker of their own.
  reading: The policy does not describe the tracker; its fields are those that other clauses need.
  held_in:
    - tracker: { tracker: sgo_tracker, fields: [child, carers, placementStartedOn, explorationOn, explorationOutcome,
        statutoryReviewsWhereDiscussed, formalRequestOn, assessmentDueOn, panelOn, delayReasons] }
  values:
    tracker: sgo_tracker
    fields:
      - child
      - carers
      - placement_started_on
      - exploration_on
      - exploration_outcome
      - statutory_reviews_where_discussed
      - formal_request_on
      - assessment_due_on
      - panel_on
      - delay_reasons

- id: DER-DEADLINE-01
  at: "Assessing and Planning for Permanence, para 7"
  topic: deadline
  kind: rule
  says: >-
    A child with a connected person should have the order, Special Guardianship or else Child Arrangements, within
    twelve months of moving in.
  reading: >-
    The policy speaks of the great majority: the flag is a warning and a good reason does not take it away. A child in
    long-term fostering with these carers has a permanent home and is not listed as overdue. The order has to be made;
    an application does not count. Of an order that was made on a day nobody noted, it is taken that it was made in
    time.
  values:
    deadline: { anchor: placement_started_on, offset: 12, unit: calendar_months }
    met_by: [special_guardianship_order, child_arrangements_order]

- id: DER-DEADLINE-02
  at: "Assessing and Planning for Permanence, para 8"
  topic: deadline
  kind: rule
  says: Carers who show interest in Special Guardianship get a visit and the information within fourteen days.
  values:
    deadline: { anchor: interest_expressed_on, offset: 14, unit: calendar_days }

- id: DER-ACTION-01
  at: "Assessing and Planning for Permanence, para 8"
  topic: action
  kind: rule
  says: A written declaration of interest that also asks for an assessment leads to the case being allocated.
  reading: >-
    Who allocates, and by when, is not said: the team manager, without a date. Interest voiced informally creates
    nothing.

- id: DER-DEADLINE-03
  at: "Assessing and Planning for Permanence, para 9"
  topic: deadline
  kind: rule
  says: The Special Guardianship assessment is finished within twelve weeks of the request.
  values:
    deadline: { anchor: formal_request_received_on, offset: 84, unit: calendar_days }

- id: DER-DEADLINE-04
  at: "Assessing and Planning for Permanence, para 9"
  topic: deadline
  kind: rule
  says: The case then goes to the first panel after those twelve weeks.
  reading: >-
    A panel on the last day of the twelve weeks does not count. Papers are due a week before panel, so they can fall
    due before the assessment does: the answer warns of that and keeps the panel. Going earlier is fine. A
    deferral counts as a hearing; a booking for another request does not.

- id: DER-RECORD-01
  at: "Assessing and Planning for Permanence, para 10"
  topic: record
  kind: data
  says: >-
    In supervision the team manager writes down when the request came, when the twelve weeks end and which panel it
    goes to, and comes back to these dates.
  held_in:
    - form: { form: supervision_record, fields: [formalRequestReceivedOn, assessmentDueOn, panelOn, reviewNotes] }
  values:
    recorded_by: team_manager
    where: supervision_record
    fields: [formal_request_received_on, assessment_due_on, panel_on, review_notes]

- id: DER-RECORD-02
  at: "Assessing and Planning for Permanence, para 10"
  topic: record
  kind: rule
  says: "If the Special Guardianship timetable slips, the reason is on record."
  reading: >-
    It has slipped when the assessment is unfinished or was finished after twelve weeks, or when the panel to reach
    was missed.

- id: DER-MEETING-01
  at: "Assessing and Planning for Permanence, para 11"
  topic: meeting
  kind: rule
  says: >-
    If the adoption plan is given up and revoking the Placement Order is decided, needs and plan are assessed again
    and a case management meeting talks about what comes next.
  reading: "No time limit: the flag stays until a meeting on or after the decision is recorded."

- id: DER-ROLE-01
  at: "Assessing and Planning for Permanence, para 12"
  topic: role
  kind: data
  says: The Child Permanence Team does the work of a revocation.
  held_in:
    - form: { form: revocation_work, fields: [carriedOutBy] }
    - codes: { list: services_and_teams, codes: [child_permanence_team] }
  values:
    team: child_permanence_team

- id: DER-ACTION-02
  at: "Assessing and Planning for Permanence, para 12"
  topic: action
  kind: data
  says: >-
    Part of it: the Single Assessment is brought up to date for the next steps and, where it helps, relatives are
    looked at once more.
  held_in:
    - form: { form: revocation_work, fields: [updateSingleAssessmentCompletedOn, nextCarePlanningSteps,
        revisitBirthFamilyViabilityNeeded, revisitBirthFamilyViabilityCompletedOn] }
    - codes: { list: actions, codes: [update_single_assessment, revisit_birth_family_viability] }
  values:
    actions:
      - { action: update_single_assessment, responsible: child_permanence_team }
      - { action: revisit_birth_family_viability, responsible: child_permanence_team, optional: true }

- id: DER-ACTION-03
  at: "Assessing and Planning for Permanence, para 13"
  topic: action
  kind: rule
  says: "From the application to revoke on, the child has a social worker of the Children in Care Service."
  reading: >-
    No period is given: flagged from the day of the application until that service holds the case and it has a social
    worker.

- id: DER-DEADLINE-05
  at: "Assessing and Planning for Permanence, para 13"
  topic: deadline
  kind: rule
  says: >-
    After a revocation, carers who offer to keep the child have their assessment at panel as soon as it is done, six
    months after the revocation at the latest, and sooner where the parents do not contest.
  reading: >-
    Whether the six months end with the assessment or with panel is unclear; the stricter reading is taken: the
    sitting lies within them. "Sooner" has no number, so the answer only says that it is expected.
  values:
    deadline: { anchor: placement_order_revoked_on, offset: 6, unit: calendar_months }

- id: DER-DEADLINE-06
  at: "Assessing and Planning for Permanence, para 14"
  topic: deadline
  kind: rule
  says: >-
    Where the carers do not offer, or cannot meet the needs, a matched placement is found, and its permanence plan
    is at panel within twelve months of the move.
  reading: >-
    The placement meant is the new one: unless another day is stated, the family with whom the child has lived since
    the earlier carers were ruled out. A Staying Put hearing does not count.
  values:
    deadline: { anchor: alternative_placement_started_on, offset: 12, unit: calendar_months }

forms:
  # What the team manager keeps an eye on.
  - code: supervision_record
    title: "Supervision: the Special Guardianship timetable"
    about: case
    clauses: [DER-RECORD-01, DER-RECORD-02]
    schema:
      type: object
      additionalProperties: false
      properties:
        supervisionOn: { type: string, format: date, description: The day of the supervision }
        formalRequestReceivedOn: { type: string, format: date, description: When the written request came }
        assessmentDueOn: { type: string, format: date, description: When the twelve weeks end }
        assessmentCompletedOn: { type: string, format: date, description: When the assessment was finished }
        panelOn: { type: string, format: date, description: The panel it goes to }
        presentedAtPanelOn: { type: string, format: date, description: When it was before the panel }
        delayReason: { type: string, maxLength: 4000, description: Why it takes longer }
        reviewNotes:
          type: string
          maxLength: 4000
          description: What was found when these dates were looked at again

  - code: sgo_interest
    title: The carers' interest in Special Guardianship
    about: case
    clauses: [DER-DEADLINE-02, DER-ACTION-01]
    schema:
      type: object
      additionalProperties: false
      properties:
        interestExpressedOn: { type: string, format: date, description: When the carers showed interest }
        visitedOn: { type: string, format: date, description: When they were visited and informed }
        formalRequestReceivedOn: { type: string, format: date, description: When the written request came }

  # The work of a revocation.
  - code: revocation_work
    title: Work of a revocation
    about: case
    clauses: [DER-MEETING-01, DER-ROLE-01, DER-ACTION-02, DER-ACTION-03]
    schema:
      type: object
      additionalProperties: false
      properties:
        placementOrderRevocationDecidedOn:
          type: string
          format: date
          description: When it was decided to ask for revocation
        revocationApplicationOn: { type: string, format: date, description: When the court was asked }
        placementOrderRevokedOn: { type: string, format: date, description: When the order was revoked }
        caseManagementMeetingOn: { type: string, format: date, description: When the case management meeting was held }
        carriedOutBy:
          type: string
          enum: [child_permanence_team, children_in_care, locality_fieldwork, idcs]
          description: The team that does the work
        updateSingleAssessmentCompletedOn:
          type: string
          format: date
          description: When the Single Assessment was brought up to date
        nextCarePlanningSteps: { type: string, maxLength: 4000, description: What it says about the next steps }
        revisitBirthFamilyViabilityNeeded:
          type: boolean
          description: Whether looking at relatives once more would help
        revisitBirthFamilyViabilityCompletedOn: { type: string, format: date, description: When that was done }

trackers:
  # What the other clauses need to know; the policy does not describe the tracking itself.
  - code: sgo_tracker
    title: Special Guardianship tracker
    clauses: [DER-TRACKER-01]
    schema:
      type: object
      additionalProperties: false
      properties:
        child: { type: string, maxLength: 200, description: "The child, by the council's own reference" }
        carers:
          type: array
          maxItems: 10
          items: { type: string, maxLength: 200 }
          description: "The carers, by reference"
        placementStartedOn: { type: string, format: date, description: When the child moved in with them }
        explorationOn: { type: string, format: date, description: When Special Guardianship was explored with them }
        explorationOutcome: { type: string, maxLength: 4000, description: What came of it }
        statutoryReviewsWhereDiscussed:
          type: array
          maxItems: 100
          items: { type: string, format: date }
          description: Looked-after reviews that talked about it
        formalRequestOn: { type: string, format: date, description: When the written request came }
        assessmentDueOn: { type: string, format: date, description: When the twelve weeks end }
        panelOn: { type: string, format: date, description: The panel it goes to }
        delayReasons:
          type: array
          maxItems: 100
          items: { type: string, maxLength: 4000 }
          description: Why it took longer

rules:
  - clauses: [DER-PRINCIPLE-03]
    also: [exceptions]
    when: { fact: decision_cannot_live_with_family_on, known: true }
    settled_by: [permanence_plan_on]
    certain_when:
      any:
        - { fact: has_permanence_plan, is: false }
        - all: [&stored { fact: has_social_worker, absent: false }, { fact: records_known_to, absent: true }]
    responsible: social_worker
    message: It was decided that the child cannot live with the family, and there is no permanence plan.
    matter: permanence_plan
    next_step: Agree a permanence plan and record it.
    rule:
      must_be_recorded:
        requires: { any: [{ fact: permanence_plan_on, known: true }, { fact: has_permanence_plan, is: true }] }
        flag: permanence_plan_missing
        since: decision_cannot_live_with_family_on

  # The day on which two years are full, whatever has been done since.
  - clauses: [DER-CHECKPOINT-01]
    rule:
      threshold:
        anchor: placement_started_on
        limit: 24 calendar_months
        comparison: more_than
        returns: { threshold_on: threshold_on }

  # "Over two years": from the day after.
  - clauses: [DER-CHECKPOINT-01]
    also: [exceptions]
    when:
      all:
        - { fact: special_guardianship_explored_on, yes: false }
        - not: { fact: placement_type, is_not: foster_placement }
        - { fact: special_guardianship_order_on, yes: false }
    settled_by: [placement_type, special_guardianship_explored_on]
    responsible: social_worker
    message: The child has lived with the same foster carers for over two years, and Special Guardianship has not been explored.
    matter: special_guardianship_exploration
    next_step: Explore Special Guardianship with the carers and record the day.
    rule:
      threshold:
        anchor: placement_started_on
        started_when: { fact: placement_type, is: foster_placement }
        limit: 24 calendar_months
        comparison: more_than
        flag: sgo_exploration_due

  # Explored, but no review on or after that day recorded the talk (src/rules/review_discussion.rs).
  - clauses: [DER-CHECKPOINT-01]
    also: [exceptions]
    when:
      all:
        - { fact: special_guardianship_explored_on, yes: true }
        # Two years are counted from the move: counted back from a 29 February they would end a day later.
        - any:
            - { fact: placement_started_on, absent: true }
            - { fact: as_of, after: { fact: placement_started_on, offset: 24 calendar_months } }
        - not: { fact: placement_type, is_not: foster_placement }
        - { fact: special_guardianship_order_on, yes: false }
    settled_by: [placement_started_on]
    step: once
    responsible: independent_reviewing_officer
    message: Special Guardianship was explored, but no review has discussed it since.
    matter: special_guardianship_exploration
    next_step: Discuss Special Guardianship at the next review and record it.
    rule:
      coded:
        name: review_discussion
        reads: [special_guardianship_explored_on, statutory_reviews_where_discussed, reviews]

  # Either order will do, once it is made.
  - clauses: [DER-DEADLINE-01]
    also: [exceptions]
    when:
      all:
        - &with_a_connected_person { not: { fact: placement_type, is_not: connected_person } }
        - not: &the_order_is_told
            all:
              - { fact: order_made_on, known: true }
              - any:
                  - { fact: order, absent: true }
                  - { fact: order, one_of: [special_guardianship_order, child_arrangements_order] }
    otherwise: &left_to_another_rule { due_date: null, status: null }
    settled_by: [placement_type, special_guardianship_order_on, child_arrangements_order_on]
    certain_when:
      all:
        - { fact: placement_type, absent: false }
        - any:
            - { fact: orders_made, absent: false }
            - { fact: order_made_on, absent: false }
    drift_ends_when: { fact: matched, is: true }
    responsible: social_worker
    message: The child has lived with a connected person for over twelve months without a Special Guardianship or Child Arrangements Order.
    matter: connected_person_order
    next_step: Agree with the carers which order they will apply for, and by when.
    rule:
      due_date:
        from: [{ fact: placement_started_on, offset: 12 calendar_months }]
        started_when: { fact: placement_type, is: connected_person }
        met_by: [special_guardianship_order_on, child_arrangements_order_on]
        met_in: [{ list: orders_made, any_of: [special_guardianship_order, child_arrangements_order] }]
        met_when:
          any:
            - { fact: special_guardianship_order_on, yes: true }
            - { fact: child_arrangements_order_on, yes: true }
            - { fact: orders_made, contains: special_guardianship_order }
            - { fact: orders_made, contains: child_arrangements_order }
        flag: connected_order_overdue
        returns: { due: due_date, status: status, non_working_day: non_working_day }

  # The same where the order is named, with the day on which it was made.
  - clauses: [DER-DEADLINE-01]
    concerns: &told_of_a_connected_person { all: [*with_a_connected_person, *the_order_is_told] }
    when: *told_of_a_connected_person
    otherwise: *left_to_another_rule
    rule:
      due_date:
        from: [{ fact: placement_started_on, offset: 12 calendar_months }]
        met_by: [order_made_on, special_guardianship_order_on, child_arrangements_order_on]
        returns: { due: due_date, status: status, non_working_day: non_working_day }

  # A child who lives with somebody else.
  - clauses: [DER-DEADLINE-01]
    concerns: &with_somebody_else { not: *with_a_connected_person }
    when: *with_somebody_else
    rule:
      lookup:
        rows: [{ gives: { due_date: null, status: not_applicable } }]

  - clauses: [DER-DEADLINE-02]
    also: [exceptions]
    settled_by: [information_visit_on]
    certain_when: *stored
    step: once
    responsible: social_worker
    message: The carers showed interest in Special Guardianship over two weeks ago and have not been visited.
    matter: special_guardianship_assessment
    next_step: Visit the carers and explain Special Guardianship.
    rule:
      due_date:
        from: [{ fact: interest_expressed_on, offset: 14 calendar_days }]
        met_by: [information_visit_on]
        flag: sgo_visit_overdue
        returns: { due: due_date, status: status, non_working_day: non_working_day }

  - clauses: [DER-ACTION-01]
    when: { fact: formal_request_received_on, known: true }
    message: Allocate the case for a Special Guardianship assessment.
    creates: { kind: action, occasion: formal_request_received_on }
    rule:
      create_actions:
        actions:
          - { action: allocate_sgo_assessment, responsible: team_manager }
        returns: actions

  - &twelve_weeks
    clauses: [DER-DEADLINE-03]
    also: [exceptions]
    concerns: { not: *stored }
    when: { not: *stored }
    otherwise: *left_to_another_rule
    settled_by: [assessment_completed_on]
    responsible: team_manager
    step: once
    message: The Special Guardianship assessment is not finished, over twelve weeks after the request.
    matter: special_guardianship_assessment
    next_step: Have the assessment finished, and record the reason for the delay.
    rule:
      due_date:
        from: [{ fact: formal_request_received_on, offset: 84 calendar_days }]
        met_by: [assessment_completed_on]
        flag: sgo_assessment_overdue
        returns: { due: due_date, status: status, non_working_day: non_working_day }

  # A stored child may have been assessed for an earlier request.
  - <<: *twelve_weeks
    concerns: *stored
    when: *stored
    settled_by: []
    rule:
      due_date:
        from: [{ fact: formal_request_received_on, offset: 84 calendar_days }]
        met_by: [assessment_completed_on, form_c_received_on]
        since_start: true
        flag: sgo_assessment_overdue
        returns: { due: due_date, status: status, non_working_day: non_working_day }

  # A sitting on the last day of the twelve weeks is not after them.
  - &first_panel
    clauses: [DER-DEADLINE-04]
    also: [exceptions]
    concerns: { not: &has_bookings { fact: last_booked_on, known: true } }
    when: { all: [{ fact: formal_request_received_on, known: true }, { not: *has_bookings }] }
    certain_when: *stored
    drift_ends_when: { fact: sgo_heard_on, known: true }
    otherwise: { paperwork_due_on: null, paperwork_before_assessment_due: null }
    settled_by: [presented_at_panel_on]
    responsible: team_manager
    step: once
    message: The case missed the first panel after the twelve weeks of its Special Guardianship assessment.
    matter: special_guardianship_assessment
    next_step: Book the case onto the next Permanence Panel.
    book_as: [special_guardianship_support]
    rule:
      target_sitting: &after_twelve_weeks
        earliest: { after_offset: { fact: formal_request_received_on, offset: 84 calendar_days } }
        booked: panel_date
        met_by: [presented_at_panel_on, sgo_heard_on]
        flag: sgo_panel_target_missed
        flag_after_target: true
        returns:
          target: target_panel_on
          papers_due: paperwork_due_on
          papers_before_anchor: paperwork_before_assessment_due
  - <<: *first_panel
    concerns: *has_bookings
    when: { all: [{ fact: formal_request_received_on, known: true }, *has_bookings] }
    settled_by: []
    rule:
      target_sitting: { <<: *after_twelve_weeks, booked: sgo_booked_for, met_by: [sgo_heard_on] }

  # Code, because it asks the two clauses before it (src/rules/delay_reason.rs).
  - &reason_for_delay
    clauses: [DER-RECORD-02]
    when: { not: *stored }
    settled_by: [delay_reason]
    responsible: team_manager
    message: The Special Guardianship timetable has slipped and no reason is on record.
    rule:
      coded: &slipped
        name: delay_reason
        reads: [formal_request_received_on, assessment_completed_on, presented_at_panel_on, panel_date, panel_dates, delay_reason,
          delay_reasons, delay_reason_noted_on, form_c_received_on, last_booked_on, sgo_booked_for, sgo_heard_on]
  - <<: *reason_for_delay
    also: [exceptions]
    concerns: &a_stored_request { all: [*stored, { fact: formal_request_received_on, known: true }] }
    when: *a_stored_request
    settled_by: []
    step: once
    matter: special_guardianship_assessment
    next_step: Record the reason for the delay in supervision.
    rule: { coded: { <<: *slipped, name: stored_delay_reason } }

  - clauses: [DER-MEETING-01]
    also: [exceptions]
    when: { fact: placement_order_revocation_decided_on, known: true }
    settled_by: [case_management_meeting_on]
    certain_when: *stored
    responsible: child_permanence_team
    step: once
    message: No case management meeting has followed the decision to revoke the Placement Order.
    matter: planning_after_revocation
    next_step: Hold a case management meeting on the future care plan.
    rule:
      must_be_recorded:
        requires: { fact: case_management_meeting_on, on_or_after: placement_order_revocation_decided_on }
        flag: case_management_meeting_missing
        since: placement_order_revocation_decided_on

  - clauses: [DER-ACTION-03]
    also: [exceptions]
    when: { fact: revocation_application_on, known: true }
    settled_by: [children_in_care_social_worker_allocated_on]
    certain_when: { all: [*stored, { fact: service, known: true }] }
    responsible: children_in_care
    message: Revocation was applied for, and nobody in the Children in Care Service is allocated to the child.
    matter: social_worker_allocation
    next_step: Allocate a social worker in the Children in Care Service.
    rule:
      must_be_recorded:
        requires:
          any:
            - { fact: children_in_care_social_worker_allocated_on, yes: true }
            - { fact: children_in_care_social_worker, yes: true }
            - { fact: allocated_roles, contains: children_in_care_social_worker }
            - all: [{ fact: service, is: children_in_care }, { fact: has_social_worker, is: true }]
        flag: children_in_care_social_worker_not_allocated
        since: revocation_application_on

  # The carers offer to keep the child: six months.
  - &six_months
    clauses: [DER-DEADLINE-05]
    also: [exceptions]
    concerns: { not: *has_bookings }
    when:
      all:
        - not: *has_bookings
        - &carers_offer
          all:
            - not: { fact: current_carer_offers_permanence, is: false }
            - not: { fact: current_carer_assessed_unable, is: true }
            - not: { fact: meets_long_term_needs, is: false }
    settled_by: [current_carer_offers_permanence, presented_at_panel_on]
    certain_when: { all: [*stored, { fact: current_carer_offers_permanence, is: true }] }
    step: once
    responsible: social_worker
    message: The panel has not had the carers' assessment, over six months after the Placement Order was revoked.
    matter: planning_after_revocation
    next_step: Present the carers' assessment to the Permanence Panel.
    book_as: [permanent_fostering_match, special_guardianship_support]
    rule:
      due_date: &after_revocation
        from: [{ fact: placement_order_revoked_on, offset: 6 calendar_months }]
        met_by: [presented_at_panel_on]
        since_start: true
        flag: revocation_panel_overdue
        returns: { due: due_date, latest_sitting: latest_panel_on, status: status, non_working_day: non_working_day }
  - <<: *six_months
    concerns: *has_bookings
    when: { all: [*has_bookings, *carers_offer] }
    otherwise: *left_to_another_rule
    settled_by: [current_carer_offers_permanence]
    rule:
      due_date: { <<: *after_revocation, met_by: [permanence_heard_on] }
  - clauses: [DER-DEADLINE-05]
    when: *carers_offer
    otherwise: { sooner_expected: null }
    rule:
      lookup:
        rows:
          - { when: { fact: plan_contested, is: false }, gives: { sooner_expected: true } }
          - { when: { fact: plan_contested, is: true }, gives: { sooner_expected: false } }
        otherwise: { sooner_expected: null }

  # They do not, or cannot: twelve months from the move to the matched placement.
  - &twelve_months
    clauses: [DER-DEADLINE-06]
    also: [exceptions]
    concerns:
      not: &move_on_record
        any:
          - all: [*has_bookings, { fact: alternative_placement_started_on, known: true }]
          # The episodes show the move: to a family, after the revocation and after the carers were ruled out.
          - all:
              - *stored
              - not: *carers_offer
              - { fact: alternative_placement_started_on, absent: true }
              - { fact: placement_type, one_of: [foster_placement, connected_person] }
              - { fact: placement_started_on, on_or_after: placement_order_revoked_on }
              - not: { fact: placement_started_on, before: long_term_needs_assessed_on }
    when:
      all:
        - not: *move_on_record
        - &carers_ruled_out
          any:
            - not: { fact: current_carer_offers_permanence, is: true }
            - { fact: current_carer_assessed_unable, is: true }
            - { fact: meets_long_term_needs, is: false }
    settled_by: [presented_at_panel_on]
    certain_when: *stored
    step: once
    responsible: social_worker
    message: The panel has not had the plan for the new placement, over twelve months after the move.
    matter: planning_after_revocation
    next_step: Present the permanence plan to the Permanence Panel.
    book_as: [permanent_fostering_match, special_guardianship_support]
    rule:
      due_date: &after_the_move
        from: [{ fact: alternative_placement_started_on, offset: 12 calendar_months }]
        met_by: [presented_at_panel_on]
        since_start: true
        flag: alternative_placement_panel_overdue
        returns: { due: due_date, latest_sitting: latest_panel_on, status: status, non_working_day: non_working_day }
  - <<: *twelve_months
    concerns: *move_on_record
    when: { all: [*move_on_record, *carers_ruled_out] }
    otherwise: *left_to_another_rule
    settled_by: []
    rule:
      due_date:
        <<: *after_the_move
        from:
          - { fact: alternative_placement_started_on, offset: 12 calendar_months }
          - { fact: placement_started_on, offset: 12 calendar_months }
        met_by: [permanence_heard_on]
