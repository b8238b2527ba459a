# The five outcomes and what each has to say, and the emergency decision with its way back to panel.

clauses:
- id: SOM-DECISION-01
  at: "4. Outcomes of the Permanence Panel"
  topic: decision
  kind: rule
  says: "Five things may come of a case: yes, another course, not yet, back to us later, no."
  reading: >-
    The second of them says "justify the request", which is no outcome; it is read as modifying the request or setting
    another course.
  values:
    outcomes: [ratified, alternative_course_set, deferred, return_for_review, refused]

- id: SOM-DECISION-02
  at: "4. Outcomes of the Permanence Panel, bullet 1"
  topic: decision
  kind: rule
  says: "To a yes belongs a day by which what is planned is done."
  reading: Where nothing is to be done, saying so (action_plan none) is enough.
  values:
    outcome: ratified
    field: action_plan_timescale

- id: SOM-DECISION-03
  at: "4. Outcomes of the Permanence Panel, bullet 2"
  topic: decision
  kind: rule
  says: Where the panel wants something else than was asked, what it wants is written down.
  values:
    outcome: alternative_course_set
    field: alternative_course

- id: SOM-DECISION-04
  at: "4. Outcomes of the Permanence Panel, bullet 3"
  topic: decision
  kind: rule
  says: "To a deferral belong two things: what is still to be learned, and by which day."
  values:
    outcome: deferred
    fields: [information_required, information_due_on]

- id: SOM-DECISION-05
  at: "4. Outcomes of the Permanence Panel, bullet 4"
  topic: decision
  kind: rule
  says: The panel may want a case back once what it agreed to, or set instead, has been done.
  reading: >-
    "(a) or (b)" stands before a list without letters. They are taken for the first two outcomes, and the one meant is
    recorded beside this one.
  values:
    outcome: return_for_review
    linked_outcomes: [ratified, alternative_course_set]

- id: SOM-DECISION-06
  at: "4. Outcomes of the Permanence Panel, bullet 5"
  topic: decision
  kind: rule
  says: A no is explained, and clearly.
  values:
    outcome: refused
    field: explanation

- id: SOM-MINUTES-02
  at: "10. Panel Records, para 2"
  topic: minutes
  kind: rule
  capability: decision # it refuses a decision, not minutes
  says: What was decided stands beside why.
  reading: It goes for each outcome, and is looked at after what that outcome itself needs.
  values:
    fields: [outcome, rationale]

- id: SOM-URGENT-01
  at: "5. Emergency decisions made outside the Panel"
  topic: urgent_decision
  kind: rule
  says: >-
    In an emergency the Deputy Director for Children and Families alone decides outside panel. While that post's
    holder is away, and only then, the Strategic Manager Resources does.
  reading: >-
    The absence has to be on record. First it is checked who decides, then the absence. If either is missing from the facts,
    the decision is not accepted, and the answer says that this cannot be known.
  values:
    decision_makers: [deputy_director_children_and_families]
    in_absence_of_first: [strategic_manager_resources]

- id: SOM-RETROSPECTIVE-01
  at: "5. Emergency decisions made outside the Panel"
  topic: retrospective
  kind: rule
  says: An emergency decision goes to the panel that meets next.
  reading: >-
    The next panel is a later day: a decision of a panel day goes to the panel after. It is flagged once that panel is
    over and did not hear the item; an item heard late ends the flag.
  values:
    target: first sitting strictly after decided_on

- id: SOM-CHECKPOINT-03
  at: "7. Panel Administration, note"
  topic: checkpoint
  kind: rule
  capability: decision # it refuses a decision on the match
  says: >-
    Carers must be approved for a lasting placement before the panel hears the match. Where they are not, their
    supervising social worker first has the Fostering Panel change the approval.
  reading: >-
    The match can be booked. Whatever the outcome, no decision on it is taken while the approval is not confirmed, or
    was changed later than the day of the panel. A confirmation on the form holds for one match.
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
    message: Ratifying sets a timescale for the action plan, or says that there is none.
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
    message: The course set in place of the request is written down.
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
    message: A case comes back after it was ratified or another course was set; that outcome is recorded with it.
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
    message: A refusal is explained.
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
    message: The match cannot be heard before the carers' approval covers a lasting placement.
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
    message: The panel cannot decide on the match until the carers' approval for a lasting placement is confirmed.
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
    message: The Strategic Manager Resources decides only while the Deputy Director's absence is on record.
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
    message: An emergency decision goes to the next panel, and this sitting is a later one.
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
    message: The panel after this emergency decision is over and did not hear it.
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
    message: The panel after this emergency decision is over and did not hear it.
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
