# How a child comes to have a permanence plan: the purpose of the policy, and the three routes.

values:
  time_for_the_plan: 4 calendar_months

clauses:
- id: DER-PRINCIPLE-01
  at: "Policy Scope, para 1"
  topic: principle
  kind: text
  says: >-
    Every child should grow up in a safe and stable family. Another setting is only suitable if no family could meet the
    child's needs.

- id: DER-PRINCIPLE-02
  at: "Policy Scope, para 1"
  topic: principle
  kind: text
  says: If the birth family cannot provide a permanent home, Derby must find another one without delay.

- id: DER-ROUTE-01
  at: "Policy Scope, routes list, item 1"
  topic: route
  kind: data
  says: "Route 1: an expectant mother asks for her baby to be adopted. The case is opened before the birth."
  held_in:
    - fact: { fact: route, codes: [unborn_adoption_request] }
    - fact: { fact: option, codes: [adoption] }
    - values: { names: [applies_before_birth] }
  values:
    route: unborn_adoption_request
    applies_before_birth: true
    usual_option: adoption

- id: DER-ROUTE-02
  at: "Policy Scope, routes list, item 2"
  topic: route
  kind: rule
  says: >-
    Route 2: the Gateway Panel agrees to care proceedings. A permanence planning meeting is then held in line with their
    timetable.
  reading: >-
    The policy gives no period. The meeting counts as missing until a held or planned meeting has a date; one in the
    care history counts once it is held. The first meeting is late only if it is after a recorded deadline for the
    proceedings. The rule does not apply if the Gateway Panel refuses, or agrees to something other than proceedings.
  values:
    route: gateway_care_proceedings
  when:
    all:
      - any:
          - { fact: gateway_outcome, is: agreed }
          - all: [{ fact: gateway_outcome, absent: true }, { fact: gateway_decision_on, known: true }]
      - not: { fact: gateway_matter, is_not: care_proceedings }
      - not: { fact: gateway_decision_on, after: as_of }
  requires:
    all:
      - { fact: planning_meeting_on, known: true }
      # A stored child may have had meetings before Gateway.
      - not: { all: [&stored { fact: has_social_worker, absent: false }, { fact: planning_meeting_on, before: gateway_decision_on }] }
  since: gateway_decision_on
  after_care: true
  flag: permanence_planning_meeting_missing
  responsible: social_worker
  message: The Gateway Panel agreed to proceedings and no permanence planning meeting has a date yet.
  matter: planning_meeting
  next_step: Hold the permanence planning meeting.
  long:
    if_unknown: ignore
    settled_by: [gateway_outcome, planning_meeting_on]
    certain_when: { all: [*stored, { fact: gateway_outcome, is: agreed }] }
    step: once
  rules:
    # It is only late against a deadline that is on record.
    - also: [exceptions]
      when:
        all:
          - any: [{ fact: gateway_outcome, is: agreed }, { fact: gateway_outcome, absent: true }]
          - not: { fact: gateway_matter, is_not: care_proceedings }
          - not: { fact: gateway_decision_on, after: as_of }
          - { fact: planning_meeting_on, known: true }
          - { fact: proceedings_deadline_on, known: true }
          - not: { fact: meeting_after_gateway_on, on_or_before: proceedings_deadline_on }
      settled_by: [gateway_outcome]
      drift_ends_when: { fact: planning_meeting_on, before: as_of }
      step: once
      responsible: social_worker
      message: The permanence planning meeting comes after the deadline of the proceedings.
      matter: planning_meeting
      next_step: Bring the permanence planning meeting forward.
      states: { recorded_in: { fact: planning_meeting_on } }
      rule:
        must_be_recorded:
          requires: { fact: planning_meeting_on, on_or_before: proceedings_deadline_on }
          flag: permanence_planning_meeting_late

- id: DER-ROUTE-03
  at: "Policy Scope, routes list, item 3"
  topic: route
  kind: rule
  says: "Route 3: the permanence plan is made before the second looked-after review, so that the review can endorse it."
  reading: >-
    A plan made on the day of the review is late. Nothing is flagged before that day. A child who now has a plan, or is
    on remand, is not listed as overdue. If imported records do not show the second review, the plan is due
    {time_for_the_plan} after the child came into care.
  values:
    route: before_second_review
  when: { fact: second_statutory_review_on, on_or_before: as_of }
  requires: { fact: permanence_plan_on, before: second_statutory_review_on }
  since: second_statutory_review_on
  after_care: true
  flag: plan_not_before_second_review
  responsible: social_worker
  message: The child had no permanence plan before the second statutory review.
  matter: permanence_plan
  next_step: Agree a permanence plan.
  long:
    if_unknown: ignore
    settled_by: [permanence_plan_on]
    certain_when: { fact: has_permanence_plan, is: false }
    drift_ends_when: &no_plan_is_awaited
      any: [{ fact: permanence_plan_on, known: true }, { fact: has_permanence_plan, is: true }, { fact: legal_status, is: remand }]
  rules:
    # The records do not show which review was the second, as for a child who came into care before the first return.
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
      message: The child has been in care for over {time_for_the_plan} and has no permanence plan.
      matter: permanence_plan
      next_step: Agree a permanence plan.
      rule:
        threshold:
          anchor: became_looked_after_on
          limit: time_for_the_plan
          comparison: more_than
          flag: plan_not_before_second_review
