# The five outcomes and what each has to say, and the emergency decision with its way back to panel.

clauses:
- id: SOM-DECISION-01
  at: "4. Outcomes of the Permanence Panel"
  topic: decision
  kind: rule
  says: >-
    The panel ratifies the request, sets another course of action, defers the case, asks to review it later, or refuses
    it.
  reading: >-
    The second outcome is worded "justify the request", which is not an outcome. It is read as changing the request or
    setting another course of action.
  values:
    outcomes: [ratified, alternative_course_set, deferred, return_for_review, refused]

- id: SOM-DECISION-02
  at: "4. Outcomes of the Permanence Panel, bullet 1"
  topic: decision
  kind: rule
  says: >-
    When the panel ratifies a request, it sets a date for completing the action plan.
  reading: >-
    If there are no actions, it is enough to record that (action_plan none).
  values:
    outcome: ratified
    field: action_plan_timescale

- id: SOM-DECISION-03
  at: "4. Outcomes of the Permanence Panel, bullet 2"
  topic: decision
  kind: rule
  says: >-
    When the panel sets another course of action than the one requested, that course is recorded.
  values:
    outcome: alternative_course_set
    field: alternative_course

- id: SOM-DECISION-04
  at: "4. Outcomes of the Permanence Panel, bullet 3"
  topic: decision
  kind: rule
  says: >-
    When the panel defers a case, it records which information it needs and by when.
  values:
    outcome: deferred
    fields: [information_required, information_due_on]

- id: SOM-DECISION-05
  at: "4. Outcomes of the Permanence Panel, bullet 4"
  topic: decision
  kind: rule
  says: >-
    The panel may ask to review a case once the ratified request, or the other course of action, has been carried out.
  reading: >-
    The policy refers to "(a) or (b)", but its list has no letters. They are read as the first two outcomes, and the one
    that applies is recorded with this outcome.
  values:
    outcome: return_for_review
    linked_outcomes: [ratified, alternative_course_set]

- id: SOM-DECISION-06
  at: "4. Outcomes of the Permanence Panel, bullet 5"
  topic: decision
  kind: rule
  says: >-
    When the panel refuses a request, it explains clearly why.
  values:
    outcome: refused
    field: explanation

- id: SOM-MINUTES-02
  at: "10. Panel Records, para 2"
  topic: minutes
  kind: rule
  capability: decision # it refuses a decision, not minutes
  says: >-
    Each decision is recorded with its reasons.
  reading: >-
    This applies to every outcome. It is checked after the details that the outcome itself needs.
  values:
    fields: [outcome, rationale]

- id: SOM-URGENT-01
  at: "5. Emergency decisions made outside the Panel"
  topic: urgent_decision
  kind: rule
  says: >-
    Only the Deputy Director for Children and Families may make an emergency decision outside panel. The Strategic
    Manager Resources may do so only while the Deputy Director is absent.
  reading: >-
    The absence must be recorded. The decision maker is checked first, then the absence. If either fact is missing, the
    decision is refused, and the answer says that it cannot be known.
  values:
    decision_makers: [deputy_director_children_and_families]
    in_absence_of_first: [strategic_manager_resources]

- id: SOM-RETROSPECTIVE-01
  at: "5. Emergency decisions made outside the Panel"
  topic: retrospective
  kind: rule
  says: >-
    An emergency decision is presented to the next panel.
  reading: >-
    A decision made on a panel day goes to the following panel. It is flagged once that panel has passed without hearing
    it. A late hearing ends the flag.
  values:
    target: first sitting strictly after decided_on

- id: SOM-CHECKPOINT-03
  at: "7. Panel Administration, note"
  topic: checkpoint
  kind: rule
  capability: decision # it refuses a decision on the match
  says: >-
    Carers must be approved for permanent placements before the panel hears the match. If they are not, their
    supervising social worker first asks the Fostering Panel to change the approval.
  reading: >-
    The match can still be booked. No decision on it is accepted, with any outcome, if the approval is unconfirmed or
    was changed after the panel date. A confirmation on the form is valid for one match.
  values:
    request_type: permanent_fostering_match
    action: present_carers_to_fostering_panel
    responsible: supervising_social_worker

forms:
- code: carers_approval
  title: Confirmation of the carers' approval for a permanent match
  about: case
  clauses: [SOM-CHECKPOINT-03]
  schema:
    type: object
    additionalProperties: false
    required: [approvedForPermanence]
    properties:
      approvedForPermanence: { type: boolean, description: Whether the carers are approved for permanent placements }
      comment: { type: string, maxLength: 4000, description: When and how the Fostering Panel approved them }

rules:
  - clauses: [SOM-DECISION-01]
    rule:
      closed_list:
        fact: outcome
        allowed: [ratified, alternative_course_set, deferred, return_for_review, refused]
        error: outcome_not_allowed
        returns: { accepted: accepted, error: error, allowed: outcomes }

  # No actions at all is a plan, too, if somebody says so.
  - clauses: [SOM-DECISION-02]
    when: { fact: outcome, is: ratified }
    message: A ratified request needs a timescale for the action plan, or a record that there is no action plan.
    rule:
      must_be_recorded:
        requires:
          any:
            - { fact: action_plan_timescale, known: true }
            - all:
                - { fact: action_plan, absent: false }
                - { fact: action_plan, known: false }
            - { fact: action_plan, one_of: [none, None] }
            - { fact: action_plan, contains: none }
        flag: action_plan_timescale_missing
        effect: block
        returns: { accepted: accepted, error: error }

  - clauses: [SOM-DECISION-03]
    when: { fact: outcome, is: alternative_course_set }
    message: The course of action that the panel set instead must be recorded.
    rule:
      must_be_recorded:
        requires: { fact: alternative_course, known: true }
        flag: alternative_course_missing
        effect: block
        returns: { accepted: accepted, error: error }

  - clauses: [SOM-DECISION-04]
    when: { fact: outcome, is: deferred }
    otherwise: { missing_fields: [] }
    rule:
      checklist:
        required: [information_required, information_due_on]
        flag: deferral_details_missing
        effect: block
        returns: { missing: missing_fields, accepted: accepted, error: error }

  # The information is somebody's task; who provides it is not said.
  - clauses: [SOM-DECISION-04]
    also: [follow_up]
    concerns: &a_stored_deferral
      all:
        - { fact: outcome, is: deferred }
        - &stored { fact: has_social_worker, absent: false }
    when: *a_stored_deferral
    rule:
      create_actions:
        actions:
          - action: provide_deferred_information
            responsible: social_worker
            responsible_assumed: true
            due: { on: information_due_on }

  - clauses: [SOM-DECISION-05]
    when: { fact: outcome, is: return_for_review }
    message: A return for review must record whether the request was ratified or another course of action was set.
    rule:
      must_be_recorded:
        requires:
          any:
            - { fact: linked_outcome, contains: ratified }
            - { fact: linked_outcome, contains: alternative_course_set }
        flag: linked_outcome_missing
        effect: block
        returns: { accepted: accepted, error: error }

  - clauses: [SOM-DECISION-06]
    when: { fact: outcome, is: refused }
    message: A refusal needs an explanation.
    rule:
      must_be_recorded:
        requires: { fact: explanation, known: true }
        flag: explanation_missing
        effect: block
        returns: { accepted: accepted, error: error }

  # Unconfirmed is refused like not approved, and says what is not known.
  - clauses: [SOM-CHECKPOINT-03]
    concerns: { fact: request_type, is: permanent_fostering_match }
    when: { not: { fact: request_type, is_not: permanent_fostering_match } }
    settled_by: [carers_approved_long_term]
    certain_when: { fact: carers_approval_confirmed, known: true }
    responsible: supervising_social_worker
    message: The panel cannot hear the match until the carers are approved for permanent placements.
    rule:
      must_be_recorded:
        requires: &carers_approved
          all:
            - any:
                - { fact: carers_approved_long_term, is: true }
                - { fact: carers_approval_confirmed, is: true }
                - all:
                    - { fact: carers_approved_long_term, absent: true }
                    - { fact: carers_approved_long_term_on, on_or_before: as_of }
            - not: { fact: carers_approved_long_term_on, after: panel_date }
            - any:
                - { fact: panel_date, known: true }
                - not: { fact: carers_approved_long_term_on, after: as_of }
        flag: carers_not_approved_long_term
        effect: block
        returns: { accepted: accepted, error: error }

  # Told when the match is booked already, so that there is time for it.
  - clauses: [SOM-CHECKPOINT-03]
    also: [booking, checkpoints]
    concerns:
      all:
        - { fact: request_type, is: permanent_fostering_match }
        - any:
            - { fact: carers_approved_long_term, absent: false }
            - { fact: carers_approved_long_term_on, absent: false }
            - { fact: outcome, known: true }
    when:
      all:
        - not: { fact: request_type, is_not: permanent_fostering_match }
        - not: *carers_approved
    rule: &to_fostering_panel
      create_actions:
        returns: actions
        actions:
          - action: present_carers_to_fostering_panel
            responsible: supervising_social_worker

  # The form can say so before or after the booking.
  - clauses: [SOM-CHECKPOINT-03]
    also: [checkpoints]
    concerns: &found_unapproved
      all: [{ fact: carers_found_unapproved_on, known: true }, { fact: request_type, absent: true }, { not: *carers_approved }]
    when: *found_unapproved
    creates: { kind: action, occasion: carers_found_unapproved_on }
    rule: *to_fostering_panel

  # The refusal must not be the first that anybody hears of it.
  - clauses: [SOM-CHECKPOINT-03]
    also: [booking]
    when: { all: [*stored, { fact: request_type, is: permanent_fostering_match }, { fact: outcome, absent: true }] }
    responsible: supervising_social_worker
    message: The panel cannot decide on the match until the carers' approval for permanent placements is confirmed.
    rule:
      must_be_recorded:
        requires: *carers_approved
        flag: carers_approval_not_confirmed

  # Looked at last, after what the outcome itself needs.
  - clauses: [SOM-MINUTES-02]
    concerns: { fact: outcome, known: true }
    # Whoever asks for the reasons alone speaks of some decision.
    when:
      any:
        - { fact: outcome, known: true }
        - all: [{ fact: outcome, absent: true }, { fact: rationale, absent: false }]
    message: A decision needs its reasons.
    rule:
      must_be_recorded:
        requires: { fact: rationale, known: true }
        flag: rationale_missing
        effect: block
        returns: { accepted: accepted, error: error }

  # First who decides, which must be known of every decision outside panel ...
  - clauses: [SOM-URGENT-01]
    concerns:
      any:
        - { fact: decided_outside_panel, absent: false }
        - { fact: request_type, absent: false }
        - { fact: decided_by, absent: false }
        - { fact: decided_on, absent: false }
        - { fact: deputy_director_absent, absent: false }
    when: &outside_panel { not: { fact: decided_outside_panel, is: false } }
    otherwise: { accepted: true, error: null }
    message: Outside panel the Deputy Director decides, or in their absence the Strategic Manager Resources.
    rule:
      closed_list:
        fact: decided_by
        allowed: [deputy_director_children_and_families, strategic_manager_resources]
        needed_when: *outside_panel
        error: decision_maker_not_authorised
        returns: { accepted: accepted, error: error }
  # ... then whether the first of the two was away.
  - clauses: [SOM-URGENT-01]
    when: { all: [*outside_panel, { fact: decided_by, is: strategic_manager_resources }] }
    settled_by: [deputy_director_absent]
    message: The Strategic Manager Resources may decide only if the Deputy Director's absence is recorded.
    rule:
      must_be_recorded:
        requires: { fact: deputy_director_absent, is: true }
        flag: absence_not_recorded
        effect: block
        returns: { accepted: accepted, error: error }

  - clauses: [SOM-RETROSPECTIVE-01]
    also: [urgent_decision, booking]
    concerns: &an_emergency_decision
      any:
        - { fact: decided_outside_panel, is: true }
        - { fact: decided_by, one_of: [deputy_director_children_and_families, strategic_manager_resources] }
    when: { not: { fact: decided_outside_panel, is: false } }
    rule:
      target_sitting:
        earliest: { after: decided_on }
        returns: { target: target_panel_on }
    creates: { kind: action, code: ratify_urgent_decision, due: target_panel_on, responsible: panel_administrator }

  # A booking that brings a stored decision back. Until it is ratified, the action above is open.
  - clauses: [SOM-RETROSPECTIVE-01]
    also: [booking]
    concerns: &brings_it_back { fact: urgent_decision_on, known: true }
    when: *brings_it_back
    responsible: panel_administrator
    message: An emergency decision must go to the next panel, and this sitting is a later one.
    rule:
      target_sitting:
        earliest: { after: urgent_decision_on }
        booked: panel_date
        flag: retrospective_item_missing

  # Heard is an item with a day on record, or one that was on the list of a sitting that is over.
  - clauses: [SOM-RETROSPECTIVE-01]
    also: [checkpoints, exceptions]
    concerns: *an_emergency_decision
    when:
      all:
        - not: { fact: decided_outside_panel, is: false }
        - any:
            - { fact: presented_at_panel_on, absent: false }
            - { fact: panel_date, absent: false }
        - not: { fact: presented_at_panel_on, is: true }
        - not: { fact: presented_at_panel_on, after: decided_on }
        - not:
            all:
              - { fact: presented_at_panel_on, absent: true }
              - { fact: panel_date, after: decided_on }
              - { fact: panel_date, on_or_before: as_of }
    responsible: panel_administrator
    step: once
    message: The first panel after this emergency decision has passed without hearing it.
    matter: emergency_decision
    next_step: Put the emergency decision on the agenda of the next panel.
    rule: &brought_back
      target_sitting:
        earliest: { after: decided_on }
        flag: retrospective_item_missing
        flag_after_target: true

  # Nothing is known of an item.
  - clauses: [SOM-RETROSPECTIVE-01]
    also: [checkpoints, exceptions]
    concerns: *an_emergency_decision
    when:
      all:
        - not: { fact: decided_outside_panel, is: false }
        - { fact: presented_at_panel_on, absent: true }
        - { fact: panel_date, absent: true }
    settled_by: [presented_at_panel_on]
    responsible: panel_administrator
    step: once
    message: The first panel after this emergency decision has passed without hearing it.
    matter: emergency_decision
    next_step: Put the emergency decision on the agenda of the next panel.
    rule: *brought_back

recorded:
  - { fact: carers_approval_confirmed, from: form, where: { form: carers_approval }, member: approved_for_permanence }
  # The next match is with other carers.
  - fact: carers_approval_confirmed
    from: decision
    where: { request_type: permanent_fostering_match, postponed: false, outside_panel: false }
    value: false
  - { fact: carers_found_unapproved_on, from: form, where: { form: carers_approval, approved_for_permanence: false }, member: date }
  - { completes: [present_carers_to_fostering_panel], from: form, where: { form: carers_approval, approved_for_permanence: true } }
