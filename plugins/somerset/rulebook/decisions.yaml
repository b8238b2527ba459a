# The checks that follow those of the outcome: the carers' approval, the reasons, and emergency decisions.

# A refused decision reports its first error. These rules of SOM-CHECKPOINT-03, the last clause below, are written here
# so that the carers' approval is checked before the reasons.
rules:
  # An unconfirmed approval is refused too, and the finding names the missing fact.
  - clauses: [SOM-CHECKPOINT-03]
    concerns: &a_match { fact: request_type, is: permanent_fostering_match }
    when: &may_be_a_match { not: { fact: request_type, is_not: permanent_fostering_match } }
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
            - any: [{ fact: panel_date, known: true }, { not: { fact: carers_approved_long_term_on, after: as_of } }]
        flag: carers_not_approved_long_term
        effect: block
        returns: &verdict { accepted: accepted, error: error }

  # The task starts when the match is booked, to leave time for it.
  - clauses: [SOM-CHECKPOINT-03]
    also: [booking, checkpoints]
    concerns:
      all:
        - *a_match
        - any:
            - { fact: carers_approved_long_term, absent: false }
            - { fact: carers_approved_long_term_on, absent: false }
            - { fact: outcome, known: true }
    when: { all: [*may_be_a_match, { not: *carers_approved }] }
    rule: &to_fostering_panel
      create_actions:
        returns: actions
        actions: [{ action: present_carers_to_fostering_panel, responsible: supervising_social_worker }]

  # The form also starts the task, before or after the booking.
  - clauses: [SOM-CHECKPOINT-03]
    also: [checkpoints]
    concerns: &found_unapproved
      all: [{ fact: carers_found_unapproved_on, known: true }, { fact: request_type, absent: true }, { not: *carers_approved }]
    when: *found_unapproved
    creates: { kind: action, occasion: carers_found_unapproved_on }
    rule: *to_fostering_panel

  # A stored booking is flagged, as a warning that the decision would be refused.
  - clauses: [SOM-CHECKPOINT-03]
    also: [booking]
    when: { all: [{ fact: has_social_worker, absent: false }, *a_match, { fact: outcome, absent: true }] }
    responsible: supervising_social_worker
    message: The panel cannot decide on the match until the carers' approval for permanent placements is confirmed.
    rule:
      must_be_recorded: { requires: *carers_approved, flag: carers_approval_not_confirmed }

  # The day of an approval does not say whose approval it is.
  - clauses: [SOM-CHECKPOINT-03]
    also: [booking]
    concerns: &after_another_match
      all: [*a_match, { fact: carers_approved_long_term_on, on_or_before: last_match_decided_on }]
    when: *after_another_match
    responsible: supervising_social_worker
    message: The recorded approval is from before an earlier match. Confirm that these carers are approved for permanent placements.
    rule:
      must_be_recorded:
        requires: { fact: [carers_approval_confirmed, carers_approved_long_term], is: true }
        flag: carers_approval_not_confirmed

clauses:
- id: SOM-MINUTES-02
  at: "10. Panel Records, para 2"
  topic: minutes
  capability: decision # it refuses a decision, not minutes
  says: Each decision is recorded with its reasons.
  reading: This applies to every outcome. It is checked after the details that the outcome itself needs.
  values: { fields: [outcome, rationale] }
  about: decision
  # A question that gives only the reasons is also about a decision.
  when:
    any:
      - { fact: outcome, none: false }
      - { all: [{ fact: outcome, absent: true }, { fact: rationale, absent: false }] }
  requires: { fact: rationale, none: false }
  otherwise: refuse
  flag: rationale_missing
  message: A decision needs its reasons.
  long: { if_unknown: ignore, concerns: { fact: outcome, none: false }, rule: { returns: *verdict } }

- id: SOM-URGENT-01
  at: "5. Emergency decisions made outside the Panel"
  topic: urgent_decision
  says: >-
    Only the Deputy Director for Children and Families may make an emergency decision outside panel. The Strategic
    Manager Resources may do so only while the Deputy Director is absent.
  reading: >-
    The absence must be recorded. The decision maker is checked first, then the absence. If either fact is missing,
    the decision is refused, and the answer says that it cannot be known.
  values: { decision_makers: [deputy_director_children_and_families], in_absence_of_first: [strategic_manager_resources] }
  rules:
    - concerns:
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
          allowed: emergency_decision_makers
          needed_when: *outside_panel
          error: decision_maker_not_authorised
          returns: *verdict

    - when: { all: [*outside_panel, { fact: decided_by, is: strategic_manager_resources }] }
      settled_by: [deputy_director_absent]
      message: The Strategic Manager Resources may decide only if the Deputy Director's absence is recorded.
      rule:
        must_be_recorded:
          { requires: { fact: deputy_director_absent, is: true }, flag: absence_not_recorded, effect: block, returns: *verdict }

- id: SOM-RETROSPECTIVE-01
  at: "5. Emergency decisions made outside the Panel"
  topic: retrospective
  says: An emergency decision is presented to the next panel.
  reading: >-
    A decision made on a panel day goes to the following panel. It is flagged once that panel has passed without
    hearing it. A late hearing ends the flag. A second emergency decision does not give the first more time.
  values: { target: first sitting strictly after decided_on }
  rules:
    - also: [urgent_decision, booking]
      concerns: &an_emergency_decision
        any: [{ fact: decided_outside_panel, is: true }, { fact: decided_by, one_of: emergency_decision_makers }]
      when: *outside_panel
      creates: { kind: action, code: ratify_urgent_decision, due: target_panel_on, responsible: panel_administrator }
      rule:
        target_sitting: { earliest: { after: decided_on }, returns: { target: target_panel_on } }

    # The booking that presents a stored decision. The task above stays open until the decision is ratified.
    - also: [booking]
      concerns: &presents_it { fact: urgent_decision_on, known: true }
      when: *presents_it
      responsible: panel_administrator
      message: An emergency decision must go to the next panel, and this sitting is a later one.
      rule:
        target_sitting: { earliest: { after: urgent_decision_on }, booked: panel_date, flag: retrospective_item_missing }

    # It counts as heard if the hearing is recorded, or if it was booked for a sitting that has taken place.
    - also: [checkpoints, exceptions]
      concerns: *an_emergency_decision
      when:
        all:
          - *outside_panel
          - not: { fact: presented_at_panel_on, is: true }
          - not: { fact: presented_at_panel_on, after: decided_on }
          - not:
              all:
                - { fact: presented_at_panel_on, absent: true }
                - { fact: panel_date, after: decided_on }
                - { fact: panel_date, on_or_before: as_of }
      settled_by: [presented_at_panel_on]
      certain_when: { fact: panel_date, absent: false }
      responsible: panel_administrator
      step: once
      message: The first panel after this emergency decision has passed without hearing it.
      matter: emergency_decision
      next_step: Put the emergency decision on the agenda of the next panel.
      states: { recorded_in: { tasks: [ratify_urgent_decision] } }
      rule:
        target_sitting: { earliest: { after: decided_on }, flag: retrospective_item_missing, flag_after_target: true }

    # The same for a stored decision. Neither a hearing of something else nor ticking off the task is enough.
    - &not_presented
      also: [checkpoints, exceptions]
      concerns: &of_the_child { all: [{ fact: emergency_decided_on, known: true }, { fact: request_type, absent: true }] }
      when:
        all:
          - *of_the_child
          - not: { all: [{ fact: emergency_heard_on, known: true }, { fact: emergency_settled_on, known: true }] }
      responsible: panel_administrator
      step: once
      message: The first panel after this emergency decision has passed without hearing it.
      matter: emergency_decision
      next_step: Put the emergency decision on the agenda of the next panel.
      states: { recorded_in: { tasks: [ratify_urgent_decision] } }
      rule:
        target_sitting: { earliest: { after: emergency_decided_on }, flag: retrospective_item_missing, flag_after_target: true }

    # The same for an earlier decision that the panel has still not heard.
    - <<: *not_presented
      concerns: &an_earlier_one { all: [*of_the_child, { fact: unheard_emergency_on, before: emergency_decided_on }] }
      when: *an_earlier_one
      rule:
        target_sitting: { earliest: { after: unheard_emergency_on }, flag: retrospective_item_missing, flag_after_target: true }

- id: SOM-CHECKPOINT-03
  at: "7. Panel Administration, note"
  topic: checkpoint
  kind: rule # its rules are at the top of this file
  capability: decision # it refuses a decision on the match
  says: >-
    Carers must be approved for permanent placements before the panel hears the match. If they are not, their
    supervising social worker first asks the Fostering Panel to change the approval.
  reading: >-
    The match can still be booked. No decision on it is accepted, with any outcome, if the approval is unconfirmed or
    was changed after the panel date. A confirmation on the form is valid for one match. If only the day of an approval
    is recorded, and it is from before an earlier match, the booking is flagged.
  values:
    request_type: permanent_fostering_match
    action: present_carers_to_fostering_panel
    responsible: supervising_social_worker

facts:
  last_decisions: { means: The last decision on each type of request., entries: requests_decided, one_per: request_type, if_unknown: ignore }
  first_unheard_request_on:
    means: The earliest emergency decision on a type of request that the panel has not heard since.
    first: decided_on
    of: last_decisions
    where: [&for_the_panel { all: [{ member: outside_panel, is: true }, { member: request_type, one_of: panel_business }] }]
    if_unknown: ignore
  last_panel_decision_on:
    means: Day of the panel's last decision on the child.
    last: decided_on
    of: requests_decided
    where: [{ member: outside_panel, is: false }]
    if_unknown: ignore
  first_emergency_since_panel_on:
    means: The earliest emergency decision since the panel last heard the child.
    first: decided_on
    of: requests_decided
    where: [*for_the_panel, { not: { member: decided_on, on_or_before: last_panel_decision_on } }]
    if_unknown: ignore
  unheard_emergency_on:
    means: Day of the earliest emergency decision that the panel has not heard.
    earliest: [first_unheard_request_on, first_emergency_since_panel_on]
    if_unknown: ignore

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
      formFFinishedOn: { type: string, format: date, description: Day on which these carers' Form F was finished }
      comment: { type: string, maxLength: 4000, description: When and how the Fostering Panel approved them }

recorded:
  - { fact: emergency_decided_on, from: decision, where: { outside_panel: true, history: false }, member: date }
  - { fact: emergency_heard_on, from: decision, where: { outside_panel: false }, since: emergency_decided_on, member: date }
  - { fact: emergency_settled_on, from: follow_up, where: { code: ratify_urgent_decision }, since: emergency_decided_on, member: date }
  - { fact: emergency_settled_on, from: decision, where: { outside_panel: false, postponed: true }, since: emergency_decided_on, member: date }
  - fact: requests_decided
    from: decision
    where: { history: false }
    take: all
    members: { decided_on: date, request_type: request_type, outside_panel: outside_panel }
  - { fact: carers_approval_confirmed, from: form, where: { form: carers_approval }, member: approved_for_permanence }
  # The next match is with other carers.
  - fact: carers_approval_confirmed
    from: decision
    where: { request_type: permanent_fostering_match, postponed: false, outside_panel: false }
    value: false
  - { fact: carers_found_unapproved_on, from: form, where: { form: carers_approval, approved_for_permanence: false }, member: date }
  - { completes: [provide_deferred_information], from: decision, where: { outside_panel: false } }
  - { completes: [present_carers_to_fostering_panel], from: form, where: { form: carers_approval, approved_for_permanence: true } }
