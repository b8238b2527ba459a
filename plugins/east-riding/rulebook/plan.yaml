# The permanence plan: when it is due, what it contains, and who endorses it.

values:
  assessment_limit: 35 working_days

facts:
  plan_to_endorse_on:
    means: The day of the latest recorded plan, or else of the first plan.
    first_of: [latest_plan_on, permanence_plan_on]
    if_unknown: ignore

clauses:
- id: ERY-DEADLINE-02
  at: "List D (procedure), step 1"
  topic: deadline
  says: The social worker completes or updates the Single Assessment within {assessment_limit} of the child coming into care.
  reading: >-
    The case system has the assessments. If the child's records come from it without them, a missing one is only shown as
    information.
  values:
    deadline: { anchor: became_looked_after_on, offset: assessment_limit.amount, unit: assessment_limit.unit }
    responsible: social_worker
  when:
    not: &assessments_not_sent
      all:
        # Only files and a sync have a last day.
        - { fact: facts_known_to, at_least: 1 }
        - { fact: single_assessment_completed_on, absent: true }
  due:
    within: assessment_limit
    of: became_looked_after_on
    met_by: single_assessment_completed_on
    earlier_counts: true
  after_care: true
  flag: single_assessment_overdue
  <<: &single_assessment
    responsible: social_worker
    message: The Single Assessment has not been completed or updated, over {assessment_limit} after the child came into care.
    matter: single_assessment
    next_step: Complete or update the Single Assessment.
  long:
    if_unknown: ignore
    concerns: { not: *assessments_not_sent }
    settled_by: [single_assessment_completed_on]
    rule:
      returns: { due: due_date, status: status, non_working_day: non_working_day }
  rules:
    # An assessment on record from before the child came into care has to be brought up to date.
    - <<: *single_assessment
      also: [exceptions]
      settled_by: [single_assessment_completed_on]
      step: once
      when:
        all: [ &stored { fact: has_social_worker, absent: false }, { fact: looked_after, is: true }, { fact: single_assessment_completed_on, before: became_looked_after_on } ]
      rule:
        due_date:
          from: [{ fact: became_looked_after_on, offset: assessment_limit }]
          flag: single_assessment_overdue
    - <<: *single_assessment
      also: [exceptions]
      concerns: *assessments_not_sent
      when: { all: [ *assessments_not_sent, { fact: looked_after, is: true } ] }
      severity: information
      step: once
      message: No source has sent the child's assessments, so the Single Assessment is not checked.
      next_step: Check the Single Assessment in the case system.
      states: { recorded_in: { care_event: assessment } }
      rule:
        due_date:
          from: [{ fact: became_looked_after_on, offset: assessment_limit }]
          flag: single_assessment_overdue
          returns: { due: due_date, non_working_day: non_working_day }

- id: ERY-CHECKPOINT-01
  at: "List B, item 1"
  says: The child has a clear permanence plan by the second statutory review.
  reading: >-
    A plan dated on the day of the review is in time; a later plan misses the checkpoint. A child who now has a plan, or is
    on remand, is not listed as overdue. If imported records do not show the second review, the plan is due
    {second_review_limit} after the child came into care.
  values:
    trigger: second_statutory_review_on
  when: { fact: second_statutory_review_on, none: false }
  requires: { fact: permanence_plan_on, on_or_before: second_statutory_review_on }
  after_care: true
  flag: plan_missing_at_second_review
  responsible: social_worker
  message: The child had no permanence plan at the second statutory review.
  matter: permanence_plan
  next_step: Agree a permanence plan.
  since: second_statutory_review_on
  long:
    if_unknown: ignore
    settled_by: [permanence_plan_on]
    certain_when: { fact: has_permanence_plan, is: false }
    drift_ends_when: &no_plan_is_awaited
      any:
        - { fact: permanence_plan_on, none: false }
        - { fact: has_permanence_plan, is: true }
        - { fact: legal_status, is: remand }
  rules:
    # The same if the second review is identified by its number.
    - also: [exceptions]
      when:
        all:
          - { fact: second_statutory_review_on, absent: true }
          - { fact: review_number, is: 2 }
          - { fact: review_on, none: false }
      settled_by: [permanence_plan_on]
      certain_when: { fact: has_permanence_plan, is: false }
      drift_ends_when: *no_plan_is_awaited
      responsible: social_worker
      message: The child had no permanence plan at the second statutory review.
      matter: permanence_plan
      next_step: Agree a permanence plan.
      rule:
        must_be_recorded:
          requires: { fact: permanence_plan_on, on_or_before: review_on }
          flag: plan_missing_at_second_review
          since: review_on

    # The facts are incomplete: a second review without its date, or a review without its number.
    - also: [exceptions]
      when:
        all:
          - { fact: second_statutory_review_on, absent: true }
          - { fact: reviews, absent: true }
          - any:
              - all: [{ fact: review_number, is: 2 }, { fact: review_on, absent: true }]
              - all: [{ fact: review_number, absent: true }, { fact: review_on, on_or_before: as_of }]
      settled_by: [review_number, review_on, permanence_plan_on]
      drift_ends_when: *no_plan_is_awaited
      responsible: social_worker
      message: The child had no permanence plan at the second statutory review.
      matter: permanence_plan
      next_step: Agree a permanence plan.
      rule:
        must_be_recorded:
          requires: { fact: permanence_plan_on, on_or_before: review_on }
          flag: plan_missing_at_second_review

    # The records do not show which review was the second, as for a child who came into care before the first return.
    - also: [exceptions]
      concerns: &second_review_not_on_record
        all:
          - { fact: second_statutory_review_on, absent: true }
          - { fact: records_known_to, none: false }
          - { fact: looked_after, is: true }
          - not: *no_plan_is_awaited
      when: *second_review_not_on_record
      settled_by: [permanence_plan_on]
      certain_when: { fact: has_permanence_plan, is: false }
      responsible: social_worker
      message: The child has been in care for over {second_review_limit} and has no permanence plan.
      matter: permanence_plan
      next_step: Agree a permanence plan.
      rule:
        threshold:
          anchor: became_looked_after_on
          limit: second_review_limit
          comparison: more_than
          flag: plan_missing_at_second_review

- id: ERY-RECORD-03
  at: "List B, item 1, bullet 1"
  says: The Care Plan states how permanence will be achieved.
  values: { record: care_plan, field: how_achieved }
  held_in:
    - form: { form: care_plan, fields: [howAchieved] }

- id: ERY-RECORD-04
  at: "List B, item 1, bullet 2"
  says: The Care Plan names the legal orders that are needed, or states that none is needed.
  values: { record: care_plan, field: legal_orders }
  held_in:
    - form: { form: care_plan, fields: [legalOrders] }

- id: ERY-RECORD-05
  at: "List B, item 1, bullet 3"
  says: The Care Plan gives the timescale for achieving permanence.
  values: { record: care_plan, field: timescale }
  held_in:
    - form: { form: care_plan, fields: [timescale] }

- id: ERY-RECORD-06
  at: "List B, item 1, bullet 4"
  says: The Care Plan names the people responsible for carrying out the plan, and their roles.
  values: { record: care_plan, field: responsible_people_and_roles }
  held_in:
    - form: { form: care_plan, fields: [responsiblePeopleAndRoles] }

- id: ERY-RECORD-01
  at: "List B, item 1"
  topic: record
  says: >-
    The permanence plan is part of the Care Plan. It is complete only if it states how permanence will be achieved, the
    legal orders, the timescale and the people responsible.
  reading: >-
    If no order is needed, record no_order. An empty list counts as missing. A plan with another option needs its own
    account of how permanence will be achieved, its own orders and its own timescale. The case system has the Care Plan, so
    only a form for the present plan is flagged.
  capability: plan_check
  values:
    record: care_plan
    required_fields: [how_achieved, legal_orders, timescale, responsible_people_and_roles]
  rules:
    - &care_plan
      also: [follow_up, exceptions]
      when:
        not: &form_of_former_plan
          all:
            - { fact: care_plan_is_current, is: true }
            - { fact: care_plan_is_for_plan, recorded: false }
            - { fact: [how_achieved, timescale], absent: true }
      responsible: social_worker
      drift_ends_when: &no_plan_on_record { not: &plan_on_record { fact: has_recorded_plan, is: true } }
      matter: care_plan
      next_step: Complete the plan for permanence in the Care Plan.
      states: { recorded_in: { form: care_plan } }
      concerns: &care_plan_is_asked_about
        any:
          - { fact: [how_achieved, timescale, responsible_people_and_roles, care_plan], absent: false }
          - { fact: care_plan_is_current, is: true }
      rule:
        checklist:
          given: [care_plan, planning_forms]
          required:
            - how_achieved
            - { item: legal_orders, any_of: [legal_orders, plan_orders] }
            - { item: timescale, any_of: [timescale, plan_timescale] }
            - responsible_people_and_roles
          flag: plan_incomplete
          returns: { missing: missing_fields }
    - <<: [&former_plan { when: *form_of_former_plan, concerns: *form_of_former_plan, severity: information,
          message: The Care Plan that was filled in here is for an earlier plan.,
          next_step: Check the Care Plan in the case system. }, *care_plan]

- id: ERY-CHECKPOINT-06
  at: "List D (procedure), step 6"
  topic: checkpoint
  says: >-
    The social worker's detailed plan covers the contingency plan and any parallel options. If the child will not live with
    the parents, it also covers contact with important people and the legal orders needed.
  reading: >-
    "None" or "not needed" is accepted if a reason is given. Contact and orders are required for every option except a
    return home.
  capability: plan_check
  values:
    required_fields: [contingency_plan, parallel_options]
    required_if_alternative_placement: [contact_arrangements, legal_orders]
    responsible: social_worker
  rules:
    - &detailed_plan
      also: [checkpoints, exceptions]
      when: { not: *form_of_former_plan }
      drift_ends_when: *no_plan_on_record
      matter: care_plan
      next_step: Complete the plan for permanence in the Care Plan.
      states: { recorded_in: { form: care_plan } }
      concerns:
        any:
          - { fact: [contingency_plan, parallel_options, contact_arrangements, detailed_plan], absent: false }
          - { fact: care_plan_is_current, is: true }
      responsible: social_worker
      rule:
        checklist:
          given: [detailed_plan, planning_forms]
          required:
            - { item: contingency_plan, any_of: [contingency_plan, contingency_plan_on] }
            - parallel_options
            - item: contact_arrangements
              when: &lives_elsewhere
                any:
                  - { fact: alternative_placement, is: true }
                  - all: [ { fact: alternative_placement, absent: true }, { fact: option, is_not: return_home } ]
            - item: legal_orders
              any_of: [legal_orders, plan_orders]
              when: *lives_elsewhere
          flag: detailed_plan_incomplete
          returns: { missing: missing_fields }
    - <<: [*former_plan, *detailed_plan]

- id: ERY-CHECKPOINT-07
  at: "List D (procedure), step 6"
  says: The Team Manager discusses and endorses the plan.
  reading: >-
    The endorsement is needed before the plan goes to the second review, so the flag is raised as soon as there is a plan.
    Each new record of the plan is endorsed again. The Team Manager gets a task, and the child is not put on the weekly list.
  values: { endorsed_by_role: team_manager }
  when:
    any:
      - { fact: permanence_plan_on, none: false }
      - { fact: has_permanence_plan, is: true }
      # Who endorsed the plan is only asked where there is one.
      - all:
          - { fact: permanence_plan_on, absent: true }
          - { fact: has_permanence_plan, absent: true }
          - { fact: endorsed_by_role, absent: false }
  requires: { fact: endorsed_by_role, has: team_manager }
  after_care: true
  flag: plan_not_endorsed_by_team_manager
  responsible: team_manager
  message: The Team Manager has not endorsed the permanence plan.
  since: plan_to_endorse_on
  earlier: counted
  long:
    if_unknown: ignore
    also: [plan_check]
    certain_when: &dated_plan { fact: latest_plan_on, none: false }
    creates: { kind: action, code: endorse_permanence_plan, occasion: latest_plan_on, when: { all: [ *dated_plan, { not: { fact: endorsed_by_role, has: team_manager } } ] } }
    settled_by: [endorsed_by_role]

- id: ERY-CHECKPOINT-04
  at: "Paragraph on parallel planning"
  says: >-
    If it becomes clear, during or after the assessment, that the parents are unlikely to make and sustain the necessary
    changes, a contingency plan is made so that permanence is not delayed.
  reading: >-
    The procedure sets no time limit. The flag is raised from the day of that finding until there is a contingency plan.
    One that was made for an earlier plan of this time in care counts, and so does the alternative in a parallel plan.
  values: { trigger: parents_unlikely_to_change_on }
  when: { fact: parents_unlikely_to_change_on, none: false }
  requires:
    any:
      - { fact: contingency_plan_on, none: false }
      - { fact: contingency_named, is: true }
      - all: [ { fact: contingency_plan, yes: true }, { not: { fact: care_plan_is_current, is: false } } ]
  after_care: true
  flag: contingency_plan_missing
  responsible: social_worker
  message: The parents were found unlikely to make and sustain the changes needed, and there is no contingency plan.
  matter: contingency_plan
  next_step: Make a contingency plan.
  since: parents_unlikely_to_change_on
  long:
    states: { recorded_in: { form: care_plan } }
    if_unknown: ignore
    settled_by: [contingency_plan_on]
    certain_when: { any: [ { fact: contingency_plan, is: false }, *stored ] }

- id: ERY-CHECKPOINT-05
  at: "Paragraph on parallel planning"
  topic: checkpoint
  says: >-
    Parallel planning needs a plan with timescales for the child's return home and the first elements of the alternative
    plan. The birth parents must be informed of both plans.
  reading: >-
    Whether to use parallel planning is a professional judgement, so only cases marked as twin track are checked. It goes on
    after a change of plan, until the form says that one of the two plans was given up.
  values:
    elements: [rehabilitation_plan_with_timescales, alternative_plan_elements, parents_informed_of_parallel_plans_on]
  rules:
    - also: [plan_check, exceptions]
      drift_ends_when: { any: [ { not: *stored }, { fact: has_recorded_plan, is: false } ] }
      matter: parallel_plan
      next_step: Complete both plans and inform the birth parents, or note the day on which one plan was given up.
      states: { recorded_in: { form: parallel_plan } }
      when: { fact: twin_track, is: true }
      responsible: social_worker
      rule:
        checklist:
          required:
            - rehabilitation_plan_with_timescales
            - alternative_plan_elements
            - parents_informed_of_parallel_plans_on
          flag: twin_track_incomplete
          returns: { missing: missing_elements }
      otherwise: { missing_elements: [] }
