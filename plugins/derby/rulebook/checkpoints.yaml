# A child's deadlines: the permanence plan, Special Guardianship, and the revocation of a Placement Order.
# Rules that also answer for exceptions put a child on the list of overdue children.

values:
  time_before_exploration: 24 calendar_months
  time_for_the_order: 12 calendar_months
  time_for_the_visit: 14 calendar_days
  time_for_the_assessment: 12 weeks # in weeks or calendar_days: DER-DEADLINE-03 shows it in days
  time_after_revocation: 6 calendar_months
  time_after_the_move: 12 calendar_months

clauses:
- id: DER-PRINCIPLE-03
  at: "Policy Scope, para 1 (last sentence)"
  topic: checkpoint
  kind: rule
  says: >-
    A child must have a permanence plan once it is decided that they cannot live with parents or relatives within a
    suitable time.
  reading: >-
    The policy does not say how long that is, so there is no grace period. The flag is raised from the date of the
    decision until there is a plan dated on or before the day in question. A plan to return home does not count if it
    is older than the decision.
  when: { fact: decision_cannot_live_with_family_on, known: true }
  requires: { any: [{ fact: permanence_plan_on, known: true }, { fact: has_permanence_plan, is: true }] }
  since: decision_cannot_live_with_family_on
  after_care: true
  flag: permanence_plan_missing
  responsible: social_worker
  message: It was decided that the child cannot live with the family, and there is no permanence plan.
  matter: permanence_plan
  next_step: Agree a permanence plan.
  long:
    if_unknown: ignore
    settled_by: [permanence_plan_on]
    certain_when: { fact: has_permanence_plan, is: false }
  rules:
    - also: [exceptions]
      concerns: &still_going_home
        all:
          - { fact: option, is: return_home }
          - { fact: return_home_planned_on, known: true }
          - { fact: decision_cannot_live_with_family_on, known: true }
      when: *still_going_home
      responsible: social_worker
      message: It was decided that the child cannot live with the family, and the plan is still to return home.
      matter: permanence_plan
      next_step: Agree a new permanence plan.
      states: { recorded_in: { care_event: permanence_plan } }
      rule:
        must_be_recorded:
          requires: { fact: return_home_planned_on, on_or_after: decision_cannot_live_with_family_on }
          flag: permanence_plan_missing
          since: decision_cannot_live_with_family_on

- id: DER-CHECKPOINT-01
  at: "Assessing and Planning for Permanence, para 4"
  topic: checkpoint
  kind: rule
  says: >-
    When a child has lived with the same foster carers for more than {time_before_exploration}, Special Guardianship is
    explored with the carers and discussed at looked-after reviews.
  reading: >-
    The flag is raised from the day after that time ends. Once the exploration is recorded, a review on or after
    that date must record the discussion, even if the start of the placement is not known. The child is not listed as
    overdue until a later review has been held. The case system has its minutes, so a review of which nothing is recorded here is
    only shown as information, and a recorded no is flagged. A visit to carers who showed interest counts as exploring it. The rule
    does not apply once the order is made, or to a child who lives with a connected person, unless that person is their
    long-term foster carer.
  values:
    anchor: placement_started_on
    threshold: { offset: time_before_exploration.amount, unit: time_before_exploration.unit, comparison: more_than }
  rules:
    # The day on which the time ends, even if Special Guardianship has been explored.
    - rule:
        threshold:
          anchor: placement_started_on
          limit: time_before_exploration
          comparison: more_than
          returns: { threshold_on: threshold_on }

    # "More than": from the day after.
    - also: [exceptions]
      when:
        all:
          - { fact: special_guardianship_explored_on, yes: false }
          - &with_foster_carers
            any:
              - not: { fact: placement_type, is_not: foster_placement }
              - &with_long_term_relatives { all: [{ fact: placement_type, is: connected_person }, { fact: matched, is: true }] }
          - { fact: special_guardianship_order_on, yes: false }
      settled_by: [placement_type, special_guardianship_explored_on]
      step: once
      responsible: social_worker
      message: The child has lived with the same foster carers for over {time_before_exploration}, and Special Guardianship
        has not been explored.
      matter: special_guardianship_exploration
      next_step: Explore Special Guardianship with the carers, and note the day.
      states: { recorded_in: { fact: special_guardianship_explored_on } }
      rule:
        threshold:
          anchor: placement_started_on
          started_when: { any: [{ fact: placement_type, is: foster_placement }, *with_long_term_relatives] }
          limit: time_before_exploration
          comparison: more_than
          flag: sgo_exploration_due

    # Explored, but no review on or after that day recorded the discussion.
    - &not_in_review
      also: [exceptions]
      when:
        all:
          - &explored
            all:
              - { fact: special_guardianship_explored_on, yes: true }
              # The time is counted from the move: counted back from a 29 February it would end a day later.
              - any:
                  - { fact: placement_started_on, absent: true }
                  - { fact: as_of, after: { fact: placement_started_on, offset: time_before_exploration } }
              - *with_foster_carers
              - { fact: special_guardianship_order_on, yes: false }
          - not: &no_answer_here
              all:
                - &stored { fact: has_social_worker, absent: false }
                - not: { fact: statutory_reviews_where_discussed, absent: false, yes: false }
      settled_by: [placement_started_on, guardianship_discussions_if_needed, explorations_after_discussion]
      drift_ends_when:
        all:
          - *stored
          - { fact: special_guardianship_explored_on, on_or_before: as_of }
          - not: { fact: reviews, after: special_guardianship_explored_on }
      step: once
      responsible: independent_reviewing_officer
      message: Special Guardianship was explored, but no review has discussed it since.
      matter: special_guardianship_exploration
      next_step: Note the review that discussed Special Guardianship, or discuss it at the next one.
      states: { recorded_in: { fact: statutory_reviews_where_discussed } }
      rule:
        must_be_recorded:
          requires:
            any:
              - { fact: statutory_reviews_where_discussed, is: true }
              - { fact: guardianship_last_discussed_on, on_or_after: special_guardianship_explored_on }
          flag: sgo_exploration_not_in_review
          since: special_guardianship_explored_on
    - <<: *not_in_review
      when: { all: [*explored, *no_answer_here] }
      severity: information
      settled_by: []
      message: Special Guardianship was explored, and no record here says whether a review has discussed it since.
      next_step: Check the minutes of the review in the case system. If it left this out, record that here.

- id: DER-TRACKER-01
  at: "Assessing and Planning for Permanence, para 4"
  topic: tracker
  kind: data
  says: A separate tracker lists the children for whom Special Guardianship is explored.
  reading: The policy does not describe the tracker, so it has the fields that other clauses need.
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
    For a child who lives with a connected person, a Special Guardianship Order or a Child Arrangements Order should be
    made within {time_for_the_order} of the start of the placement.
  reading: >-
    The policy expects this in the great majority of cases, so the flag is a warning. A good reason does not remove it.
    A child in long-term fostering with these carers has a permanent home and is not listed as overdue; after
    {time_before_exploration}, DER-CHECKPOINT-01 asks about an order. The order must be made: an application does not count.
    An order without a recorded date is assumed to have been made on time.
  values:
    deadline: { anchor: placement_started_on, offset: time_for_the_order.amount, unit: time_for_the_order.unit }
    met_by: [special_guardianship_order, child_arrangements_order]
  rules:
    # Either order counts, once it is made.
    - also: [exceptions]
      when:
        all:
          - &with_a_connected_person { not: { fact: placement_type, is_not: connected_person } }
          - not: &the_order_is_named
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
      message: >-
        The child has lived with a connected person for over {time_for_the_order} without a Special Guardianship or Child
        Arrangements Order.
      matter: connected_person_order
      next_step: Agree with the carers which order they will apply for, and by when. Accept the delay until then.
      states: { recorded_in: accepted_delay }
      rule:
        due_date:
          from: [{ fact: placement_started_on, offset: time_for_the_order }]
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
    - concerns: &named_for_a_connected_person { all: [*with_a_connected_person, *the_order_is_named] }
      when: *named_for_a_connected_person
      otherwise: *left_to_another_rule
      rule:
        due_date:
          from: [{ fact: placement_started_on, offset: time_for_the_order }]
          met_by: [order_made_on, special_guardianship_order_on, child_arrangements_order_on]
          returns: { due: due_date, status: status, non_working_day: non_working_day }

    # A child who does not live with a connected person.
    - concerns: &in_another_placement { not: *with_a_connected_person }
      when: *in_another_placement
      rule:
        lookup:
          rows: [{ gives: { due_date: null, status: not_applicable } }]

- id: DER-DEADLINE-02
  at: "Assessing and Planning for Permanence, para 8"
  topic: deadline
  kind: rule
  says: Carers who express an interest in Special Guardianship are visited and given information within {time_for_the_visit}.
  reading: The time counts from the latest interest that is recorded. It ends if the carers withdraw or the child moves.
  values:
    deadline: { anchor: interest_expressed_on, offset: time_for_the_visit.amount, unit: time_for_the_visit.unit }
  due: { within: time_for_the_visit, of: interest_expressed_on, met_by: information_visit_on, earlier_counts: true }
  until: { fact: sgo_request_withdrawn_on, on_or_after: interest_expressed_on }
  after_care: true
  flag: sgo_visit_overdue
  responsible: social_worker
  message: The carers showed interest in Special Guardianship over {time_for_the_visit} ago and have not been visited.
  matter: special_guardianship_assessment
  next_step: Visit the carers and explain Special Guardianship.
  long:
    if_unknown: ignore
    settled_by: [information_visit_on]
    certain_when: *stored
    rule: { returns: { due: due_date, status: status, non_working_day: non_working_day } }

- id: DER-ACTION-01
  at: "Assessing and Planning for Permanence, para 8"
  topic: action
  kind: rule
  says: When carers declare their interest in writing and ask for an assessment, the case is allocated.
  reading: >-
    The policy does not say who allocates it or by when, so the team manager gets a task without a due date. Informal
    interest does not create a task.
  when: &requested
    all:
      - { fact: formal_request_received_on, known: true }
      - not: &withdrawn { fact: sgo_request_withdrawn_on, on_or_after: formal_request_received_on }
  task: { do: allocate_sgo_assessment, of: formal_request_received_on }
  after_care: true
  responsible: team_manager
  long:
    message: Allocate the case for a Special Guardianship assessment.
    rule: { returns: actions }

- id: DER-DEADLINE-03
  at: "Assessing and Planning for Permanence, para 9"
  topic: deadline
  kind: rule
  says: The Special Guardianship assessment is completed within {time_for_the_assessment} of the carers' request.
  reading: >-
    A request belongs to the placement in which it was made. Its timetable ends if the carers withdraw or the child
    moves, even to the relatives who made it.
  values:
    deadline: { anchor: formal_request_received_on, offset: time_for_the_assessment.days, unit: calendar_days }
  rules:
    - &assessment
      also: [exceptions]
      concerns: { not: *stored }
      when: { not: *stored }
      otherwise: *left_to_another_rule
      settled_by: [assessment_completed_on]
      responsible: team_manager
      step: once
      message: The Special Guardianship assessment is not finished, over {time_for_the_assessment} after the request.
      matter: special_guardianship_assessment
      next_step: Make sure that the assessment is completed, and note the day and the reason for the delay.
      states: { recorded_in: { form: supervision_record } }
      rule:
        due_date: &assessed
          ends_when: *withdrawn
          from: [{ fact: formal_request_received_on, offset: time_for_the_assessment }]
          met_by: [assessment_completed_on]
          flag: sgo_assessment_overdue
          returns: { due: due_date, status: status, non_working_day: non_working_day }

    # A stored child may have been assessed for an earlier request.
    - <<: *assessment
      concerns: *stored
      when: *stored
      settled_by: []
      rule:
        due_date: { <<: *assessed, met_by: [assessment_completed_on, form_c_received_on], since_start: true }

- id: DER-DEADLINE-04
  at: "Assessing and Planning for Permanence, para 9"
  topic: deadline
  kind: rule
  says: The Special Guardianship case goes to the first panel after the {time_for_the_assessment} for the assessment.
  reading: >-
    A panel on the last day of that time does not count. Papers are due {papers_notice} before panel, so they can be due
    before the assessment is. The answer then gives a warning and keeps the same panel. An earlier panel is allowed. A
    deferral counts as a hearing, but a booking for another request does not.
  rules:
    # A sitting on the last day for the assessment is not after it.
    - &first_panel
      also: [exceptions]
      concerns: { not: &has_bookings { fact: last_booked_on, known: true } }
      when: { all: [*requested, { not: *has_bookings }] }
      certain_when: *stored
      drift_ends_when: { fact: sgo_heard_on, known: true }
      otherwise: { paperwork_due_on: null, paperwork_before_assessment_due: null }
      settled_by: [presented_at_panel_on]
      responsible: team_manager
      step: once
      message: The case missed the first panel after the {time_for_the_assessment} allowed for its Special Guardianship assessment.
      matter: special_guardianship_assessment
      next_step: Book the case onto the next Permanence Panel.
      book_as: [special_guardianship_support]
      rule:
        target_sitting: &after_assessment
          earliest: { after_offset: { fact: formal_request_received_on, offset: time_for_the_assessment } }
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
      when: { all: [*requested, *has_bookings] }
      settled_by: []
      rule:
        target_sitting: { <<: *after_assessment, booked: sgo_booked_for, met_by: [sgo_heard_on] }

- id: DER-RECORD-01
  at: "Assessing and Planning for Permanence, para 10"
  topic: record
  kind: data
  says: >-
    In supervision, the team manager records the date of the request, the end of the {time_for_the_assessment} and the panel date,
    and keeps them under review.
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
  says: If the Special Guardianship timetable is delayed, the reason must be recorded.
  reading: >-
    It is delayed if the assessment was not completed within {time_for_the_assessment}, or if the case missed its target panel.
  rules:
    # Code, because it asks the two clauses before it (src/rules/delay_reason.rs).
    - &reason_for_delay
      when: { not: *stored }
      settled_by: [delay_reason]
      responsible: team_manager
      message: The Special Guardianship timetable is delayed, and no reason is recorded.
      rule:
        coded: &slipped
          name: delay_reason
          reads: [formal_request_received_on, assessment_completed_on, presented_at_panel_on, panel_date, panel_dates, delay_reason,
            delay_reasons, delay_reason_noted_on, form_c_received_on, last_booked_on, sgo_booked_for, sgo_heard_on]
    - <<: *reason_for_delay
      also: [exceptions]
      concerns: &a_stored_request { all: [*stored, *requested] }
      when: *a_stored_request
      settled_by: []
      step: once
      matter: special_guardianship_assessment
      next_step: Record the reason for the delay in supervision.
      states: { recorded_in: { form: supervision_record } }
      rule: { coded: { <<: *slipped, name: stored_delay_reason } }

- id: DER-MEETING-01
  at: "Assessing and Planning for Permanence, para 11"
  topic: meeting
  kind: rule
  says: >-
    When adoption is no longer the plan and it is decided to revoke the Placement Order, the child's needs and plan are
    reassessed. A case management meeting discusses the next steps.
  reading: >-
    The policy sets no deadline. The flag is raised until a meeting is recorded on or after the date of the decision.
  when: { fact: placement_order_revocation_decided_on, known: true }
  requires: { fact: case_management_meeting_on, on_or_after: placement_order_revocation_decided_on }
  since: placement_order_revocation_decided_on
  after_care: true
  flag: case_management_meeting_missing
  responsible: child_permanence_team
  message: No case management meeting has followed the decision to revoke the Placement Order.
  matter: planning_after_revocation
  next_step: Hold a case management meeting on the future care plan.
  long:
    if_unknown: ignore
    settled_by: [case_management_meeting_on]
    certain_when: *stored
    step: once

- id: DER-ROLE-01
  at: "Assessing and Planning for Permanence, para 12"
  topic: role
  kind: data
  says: The Child Permanence Team is responsible for the work on revoking a Placement Order.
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
    The work on a revocation includes updating the Single Assessment with the next steps. If needed, relatives are
    considered again as carers.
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
  says: >-
    Once the application to revoke the Placement Order is made, the child has a social worker in the Children in Care
    Service.
  reading: >-
    The policy gives no period. The flag is raised from the date of the application until that service holds the case
    and a social worker is allocated. A later transfer out of that service does not raise it again.
  when: { fact: revocation_application_on, known: true }
  requires:
    any:
      - { fact: children_in_care_social_worker_allocated_on, yes: true }
      - { fact: children_in_care_social_worker, yes: true }
      - { fact: allocated_roles, contains: children_in_care_social_worker }
      - all: [{ fact: service, is: children_in_care }, { fact: has_social_worker, is: true }]
      - all: [{ fact: transferred_from, is: children_in_care }, { fact: transferred_on, after: revocation_application_on }]
  since: revocation_application_on
  after_care: true
  flag: children_in_care_social_worker_not_allocated
  responsible: children_in_care
  message: The application to revoke has been made, and the child has no social worker in the Children in Care Service.
  matter: social_worker_allocation
  next_step: Allocate a social worker in the Children in Care Service.
  long:
    if_unknown: ignore
    settled_by: [children_in_care_social_worker_allocated_on]
    certain_when: { all: [*stored, { fact: service, known: true }] }

- id: DER-DEADLINE-05
  at: "Assessing and Planning for Permanence, para 13"
  topic: deadline
  kind: rule
  says: >-
    If the current carers offer permanence after a revocation, their assessment goes to panel as soon as it is complete,
    and within {time_after_revocation} of the revocation. It goes sooner if the parents do not contest the plan.
  reading: >-
    It is unclear whether the {time_after_revocation} apply to the assessment or to the panel. The stricter reading is used: the
    sitting must be within them. The policy gives no period for "sooner", so the answer only says that an earlier panel
    is expected. A hearing about these carers counts from the decision to ask for the revocation, but a deferral does
    not. If the child moves after the revocation, DER-DEADLINE-06 applies instead.
  values:
    deadline: { anchor: placement_order_revoked_on, offset: time_after_revocation.amount, unit: time_after_revocation.unit }
  rules:
    # The current carers offer permanence.
    - &same_carers
      also: [exceptions]
      concerns: { not: *has_bookings }
      when:
        all:
          - not: *has_bookings
          - not: &moved_since_revocation { all: [*stored, { fact: placement_started_on, after: placement_order_revoked_on }] }
          - &carers_offer
            all:
              - not: { fact: current_carer_offers_permanence, is: false }
              - not: { fact: current_carer_assessed_unable, is: true }
              - not: { fact: meets_long_term_needs, is: false }
      settled_by: [current_carer_offers_permanence, presented_at_panel_on]
      certain_when: { all: [*stored, { fact: current_carer_offers_permanence, is: true }] }
      step: once
      responsible: social_worker
      message: The carers' assessment has not been to panel within {time_after_revocation} of the revocation of the Placement Order.
      matter: planning_after_revocation
      next_step: Present the carers' assessment to the Permanence Panel.
      book_as: [permanent_fostering_match, special_guardianship_support]
      rule:
        due_date: &after_revocation
          from: [{ fact: placement_order_revoked_on, offset: time_after_revocation }]
          met_by: [presented_at_panel_on, permanence_heard_on]
          since_start: true
          flag: revocation_panel_overdue
          returns: { due: due_date, latest_sitting: latest_panel_on, status: status, non_working_day: non_working_day }
    - <<: *same_carers
      concerns: *has_bookings
      when: { all: [*has_bookings, { not: *moved_since_revocation }, *carers_offer] }
      otherwise: *left_to_another_rule
      settled_by: [current_carer_offers_permanence]
      rule:
        due_date:
          <<: *after_revocation
          met_by: [permanence_heard_on]
          met_when:
            all:
              - { fact: permanence_heard_on, on_or_after: placement_started_on }
              - { fact: [placement_order_revocation_decided_on, revocation_application_on], on_or_before: permanence_heard_on }
    - when: *carers_offer
      otherwise: { sooner_expected: null }
      rule:
        lookup:
          rows:
            - { when: { fact: plan_contested, is: false }, gives: { sooner_expected: true } }
            - { when: { fact: plan_contested, is: true }, gives: { sooner_expected: false } }
          otherwise: { sooner_expected: null }

- id: DER-DEADLINE-06
  at: "Assessing and Planning for Permanence, para 14"
  topic: deadline
  kind: rule
  says: >-
    If the current carers do not offer permanence or cannot meet the child's needs, a matched placement is found. Its
    permanence plan goes to panel within {time_after_the_move} of the move.
  reading: >-
    The {time_after_the_move} run from the start of the new placement. Unless another date is recorded, this is the family to
    whom the child last moved after the revocation, unless they have been ruled out too. It does not apply if the panel
    approved a match or guardianship between the revocation and that move. A Staying Put hearing does not count.
  values:
    deadline: { anchor: alternative_placement_started_on, offset: time_after_the_move.amount, unit: time_after_the_move.unit }
  rules:
    # The current carers are ruled out: the time counts from the move to the matched placement.
    - &new_carers
      also: [exceptions]
      concerns:
        not: &move_on_record
          any:
            - all: [*has_bookings, { fact: alternative_placement_started_on, known: true }]
            # The episodes show the move: to a family, after the revocation.
            - all:
                - *stored
                - { fact: alternative_placement_started_on, absent: true }
                - { fact: placement_type, one_of: [foster_placement, connected_person] }
                - { fact: placement_started_on, on_or_after: placement_order_revoked_on }
                - not: { fact: permanence_approved_on, on_or_after: placement_order_revoked_on, before: placement_started_on }
                - any:
                    # The answers are about the earlier carers, and were entered after the move.
                    - all: [{ not: *carers_offer }, { not: { fact: placement_started_on, before: long_term_needs_assessed_on } }]
                    # Answers from before the move ended with it. DER-ROUTE-04 covers a placement that is already long-term.
                    - &with_new_carers
                      all:
                        - *moved_since_revocation
                        - *carers_offer
                        - any: [{ not: { fact: matched, is: true } }, { fact: permanence_approved_on, on_or_after: placement_started_on }]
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
      message: The plan for the new placement has not been to panel within {time_after_the_move} of the move.
      matter: planning_after_revocation
      next_step: Present the permanence plan to the Permanence Panel.
      book_as: [permanent_fostering_match, special_guardianship_support]
      rule:
        due_date: &after_the_move
          from: [{ fact: alternative_placement_started_on, offset: time_after_the_move }]
          met_by: [presented_at_panel_on, permanence_heard_on]
          since_start: true
          flag: alternative_placement_panel_overdue
          returns: { due: due_date, latest_sitting: latest_panel_on, status: status, non_working_day: non_working_day }
    - <<: *new_carers
      concerns: *move_on_record
      when: { all: [*move_on_record, { any: [*carers_ruled_out, *with_new_carers] }] }
      otherwise: *left_to_another_rule
      settled_by: []
      rule:
        due_date:
          <<: *after_the_move
          from:
            - { fact: alternative_placement_started_on, offset: time_after_the_move }
            - { fact: placement_started_on, offset: time_after_the_move }
          met_by: [permanence_heard_on]

forms:
  # The dates that the team manager keeps under review.
  - code: supervision_record
    title: "Supervision: the Special Guardianship timetable"
    about: case
    clauses: [DER-RECORD-01, DER-RECORD-02]
    schema:
      type: object
      additionalProperties: false
      properties:
        supervisionOn: { type: string, format: date, description: The day of the supervision }
        formalRequestReceivedOn: { type: string, format: date, description: When the written request was received }
        assessmentDueOn: { type: string, format: date, description: When the assessment is due }
        assessmentCompletedOn: { type: string, format: date, description: When the assessment was finished }
        panelOn: { type: string, format: date, description: The date of the panel }
        presentedAtPanelOn: { type: string, format: date, description: When the panel heard the case }
        delayReason: { type: string, maxLength: 4000, description: The reason for the delay }
        reviewNotes:
          type: string
          maxLength: 4000
          description: Notes from the review of these dates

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
        formalRequestReceivedOn: { type: string, format: date, description: When the written request was received }
        sgoRequestWithdrawnOn: { type: string, format: date, description: When the carers withdrew; this ends the timetable }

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
        revocationApplicationOn: { type: string, format: date, description: When the application was made to the court }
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
        nextCarePlanningSteps: { type: string, maxLength: 4000, description: The next steps in the updated assessment }
        revisitBirthFamilyViabilityNeeded:
          type: boolean
          description: Whether relatives need to be considered again
        revisitBirthFamilyViabilityCompletedOn: { type: string, format: date, description: When relatives were considered again }

trackers:
  # The policy does not describe the tracker, so it has the fields that other clauses need.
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
        explorationOutcome: { type: string, maxLength: 4000, description: The outcome of the exploration }
        statutoryReviewsWhereDiscussed:
          type: array
          maxItems: 100
          items: { type: string, format: date }
          description: The looked-after reviews that discussed it
        formalRequestOn: { type: string, format: date, description: When the written request was received }
        assessmentDueOn: { type: string, format: date, description: When the assessment is due }
        panelOn: { type: string, format: date, description: The date of the panel }
        delayReasons:
          type: array
          maxItems: 100
          items: { type: string, maxLength: 4000 }
          description: The reasons for delay

derived:
  reviews_on_guardianship:
    means: The reviews whose record shows that they discussed Special Guardianship.
    entries: reviews
    where:
      - any:
          - { member: special_guardianship_discussed, is: true }
          - { member: discussed, contains: special_guardianship }
          - { member: discussed, contains: special_guardianship_order }
          - { member: discussed, contains: sgo }
    if_unknown: ignore
  guardianship_last_discussed_on:
    means: The last review that discussed Special Guardianship.
    last: review_on
    of: [statutory_reviews_where_discussed, reviews_on_guardianship]
    if_unknown: ignore

  # The rest decides whether the flag is certain. A statutory return has the dates of reviews, but not their subjects.
  reviews_with_subjects:
    means: The reviews whose record says what they discussed.
    entries: reviews
    where: [{ any: [{ member: special_guardianship_discussed, absent: false }, { member: discussed, absent: false }] }]
    planned: true
    if_unknown: ignore
  guardianship_discussions:
    means: The number of reviews that are noted as having discussed Special Guardianship; unknown if nothing is noted.
    count: statutory_reviews_where_discussed
    planned: true
  guardianship_discussions_if_needed:
    means: The same number, if there may have been reviews and none of their subjects are recorded.
    first_of:
      - when:
          all:
            - { fact: statutory_reviews_where_discussed, absent: true }
            - any: [{ fact: reviews, absent: true }, { fact: reviews, known: true }]
            - { fact: reviews_with_subjects, known: false }
        fact: guardianship_discussions
    if_unknown: ignore
  explorations_after_discussion:
    means: 1 if the exploration came after the last discussion; unknown if there was a discussion and the exploration has no date.
    count: special_guardianship_explored_on
    where:
      - { fact: guardianship_last_discussed_on, known: true }
      - { member: date, after: guardianship_last_discussed_on }
