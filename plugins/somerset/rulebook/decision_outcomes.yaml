# The panel's outcomes, and what must be recorded with each.

clauses:
- id: SOM-DECISION-01
  at: "4. Outcomes of the Permanence Panel"
  topic: decision
  says: The panel ratifies the request, sets another course of action, defers the case, asks to review it later, or refuses it.
  reading: >-
    The second outcome is worded "justify the request", which is not an outcome. It is read as changing the request or
    setting another course of action. These are the answers to a request. Routine tracking asks for nothing and has no
    action plan, so the panel may also find that the child's plan is on track.
  values: { outcomes: panel_outcomes }
  rules:
    - rule:
        closed_list:
          fact: outcome
          allowed: panel_outcomes
          allowed_by: { fact: request_type, lists: { permanence_plan_tracking: tracking_outcomes } }
          error: outcome_not_allowed
          returns: { accepted: accepted, error: error, allowed: outcomes }

- id: SOM-DECISION-02
  at: "4. Outcomes of the Permanence Panel, bullet 1"
  topic: decision
  says: When the panel ratifies a request, it sets a date for completing the action plan.
  reading: >-
    If there are no actions, it is enough to record that (action_plan none). The timescale is for the whole plan, so the
    due dates of single actions do not replace it. If the panel ratifies and also asks for a review, a missing timescale
    is flagged.
  values: { outcome: ratified, field: action_plan_timescale }
  about: decision
  when: { fact: outcome, is: ratified }
  requires: &has_a_timescale
    any:
      - { fact: action_plan_timescale, none: false }
      - { fact: action_plan, absent: false, recorded: false }
      - { fact: action_plan, is: [none, None] }
      - { fact: action_plan, has: none }
  otherwise: refuse
  flag: action_plan_timescale_missing
  message: A ratified request needs a timescale for the action plan, or a record that there is no action plan.
  long: &verdict { if_unknown: ignore, rule: { returns: { accepted: accepted, error: error } } }
  rules:
    - when:
        all:
          - { fact: outcome, is: return_for_review }
          - { fact: linked_outcome, contains: ratified }
          - { fact: has_social_worker, absent: false }
      message: The panel ratified the request, and the timescale for the action plan is not recorded. Correct the decision.
      rule:
        must_be_recorded: { requires: *has_a_timescale, flag: action_plan_timescale_missing }

- id: SOM-DECISION-03
  at: "4. Outcomes of the Permanence Panel, bullet 2"
  topic: decision
  says: When the panel sets another course of action than the one requested, that course is recorded.
  values: { outcome: alternative_course_set, field: alternative_course }
  about: decision
  when: { fact: outcome, is: alternative_course_set }
  requires: { fact: alternative_course, none: false }
  otherwise: refuse
  flag: alternative_course_missing
  message: The course of action that the panel set instead must be recorded.
  long: *verdict
  rules:
    - when:
        all:
          - { fact: outcome, is: return_for_review }
          - { fact: linked_outcome, contains: alternative_course_set }
          - { fact: has_social_worker, absent: false }
      message: The course of action that the panel set instead is not recorded. Correct the decision.
      rule:
        must_be_recorded: { requires: { fact: alternative_course, known: true }, flag: alternative_course_missing }

- id: SOM-DECISION-04
  at: "4. Outcomes of the Permanence Panel, bullet 3"
  topic: decision
  says: When the panel defers a case, it records which information it needs and by when.
  values: { outcome: deferred, fields: deferral_details }
  rules:
    - when: { fact: outcome, is: deferred }
      otherwise: { missing_fields: [] }
      rule:
        checklist:
          required: deferral_details
          flag: deferral_details_missing
          effect: block
          returns: { missing: missing_fields, accepted: accepted, error: error }

    # A stored deferral creates a task. The policy does not say who provides the information.
    - also: [follow_up]
      concerns: &stored_deferral { all: [{ fact: outcome, is: deferred }, { fact: has_social_worker, absent: false }] }
      when: *stored_deferral
      rule:
        create_actions:
          actions:
            - action: provide_deferred_information
              responsible: social_worker
              responsible_assumed: true
              due: { on: information_due_on }

- id: SOM-DECISION-05
  at: "4. Outcomes of the Permanence Panel, bullet 4"
  topic: decision
  says: The panel may ask to review a case once the ratified request, or the other course of action, has been carried out.
  reading: >-
    The policy refers to "(a) or (b)", but its list has no letters. They are read as the first two outcomes, and the
    one that applies is recorded with this outcome. A request that is ratified in this way counts as agreed.
  values: { outcome: return_for_review, linked_outcomes: [ratified, alternative_course_set] }
  about: decision
  when: { fact: outcome, is: return_for_review }
  requires: { fact: linked_outcome, has: [ratified, alternative_course_set] }
  otherwise: refuse
  flag: linked_outcome_missing
  message: A return for review must record whether the request was ratified or another course of action was set.
  long: *verdict

- id: SOM-DECISION-06
  at: "4. Outcomes of the Permanence Panel, bullet 5"
  topic: decision
  says: When the panel refuses a request, it explains clearly why.
  reading: The reasons that are recorded with the decision are that explanation.
  values: { outcome: refused, field: explanation }
  about: decision
  when: { fact: outcome, is: refused }
  requires: { fact: [rationale, explanation], none: false }
  otherwise: refuse
  flag: explanation_missing
  message: A refusal needs an explanation.
  long: *verdict
