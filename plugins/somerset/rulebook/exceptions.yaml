# Children at risk of drift: adoption plans without a match or an application, and placements with parents.

clauses:
- id: SOM-EXCEPTION-01
  at: "3. The Purpose of the Permanence Panel, item 7, bullet 1"
  topic: exception
  says: The panel reviews the adoption plan if a child has no match {match_limit} after the Placement Order.
  reading: >-
    The last day of the {match_limit} is still in time, and the child is flagged from the next day. If the last month is
    too short, the period ends on its last day. The recorded date of the match is used; a child who lives with adopters
    counts as matched without it. An order that was revoked, or ended by adoption, no longer counts. An item is proposed
    for the next sitting. After the panel's review the child stays on the weekly list until there is a match or the
    order ends.
  values:
    deadline: { anchor: placement_order_on, offset: match_limit.amount, unit: match_limit.unit }
    met_by: matched_on
    creates_request_type: adoption_review
  rules:
    - &no_match
      also: [checkpoints]
      concerns:
        not: &match_reviewed { fact: adoption_reviewed_on, after: &match_due { fact: placement_order_on, offset: match_limit } }
      settled_by: [matched_on]
      # It is certain that there is no match if the plan is no longer adoption.
      certain_when: { all: [{ fact: shobpa_decision, is: false }, { fact: option, is_not: adoption }] }
      responsible: social_worker
      message: The child has not been matched with adopters, over {match_limit} after the Placement Order.
      matter: adoption_match
      next_step: Bring the adoption plan to the next panel for review.
      book_as: [adoption_review]
      rule:
        due_date:
          from: [*match_due]
          started_when: { fact: legal_status, is: placement_order }
          met_by: [matched_on]
          ends_when:
            any:
              - { fact: placement_order_revoked_on, yes: true }
              - { fact: adoption_order_on, yes: true }
              - all:
                  - { fact: matched_on, known: false }
                  - &with_adopters
                    any:
                      - { fact: placement_type, is: adoptive_placement }
                      - all: [{ fact: placement_type, absent: true }, { fact: placed_for_adoption_on, yes: true }]
          flag: no_match_within_six_months
          returns: &due_and_status { due: due_date, status: status, non_working_day: non_working_day }

    # After the panel's review, the same rule has another next step.
    - <<: *no_match
      concerns: &still_for_adoption
        all:
          - *match_reviewed
          - not: &other_plan
              all:
                - { fact: shobpa_decision, known: true }
                - { fact: shobpa_decision, is: false }
                - { fact: option, known: true }
                - { fact: option, is_not: adoption }
      when: *still_for_adoption
      otherwise: { status: null }
      message: The panel has reviewed the delay, and the child has still not been matched with adopters.
      next_step: Take the further steps that the panel set. Unless the placement order ends, note the day of the match.
      book_as: []

    - <<: *no_match
      concerns: &no_longer_for_adoption { all: [*match_reviewed, *other_plan] }
      when: *no_longer_for_adoption
      otherwise: { status: null }
      message: The panel has reviewed the delay. The plan is no longer adoption, but the Placement Order stands.
      next_step: Have the court revoke the placement order, and note the child's new legal status.
      states: { recorded_in: { care_event: episode } }
      book_as: []

    # The proposed item and its sitting.
    - when:
        all:
          - { fact: as_of, after: *match_due }
          - { fact: matched_on, known: false }
          - not: *with_adopters
          - not: { fact: placement_order_revoked_on, yes: true }
          - not: { fact: adoption_order_on, yes: true }
      states: { creates_request_type: adoption_review }
      rule: &next_sitting
        target_sitting: { earliest: { after: as_of }, returns: { target: target_panel_on } }
  examples:
    - as_of: 2025-07-31
      facts: { placement_order_on: 2025-01-31, matched_on: null }
      expect: { status: open, due_on: 2025-07-31 }

- id: SOM-EXCEPTION-02
  at: "3. The Purpose of the Permanence Panel, item 7, bullet 2"
  topic: exception
  says: >-
    The panel reviews the adoption plan if no adoption application is made within {application_limit} of placement with adopters.
  reading: >-
    The period is counted as in SOM-EXCEPTION-01. The clause ends when the child is adopted. An item is proposed for the
    next sitting.
  values:
    deadline: { anchor: placed_for_adoption_on, offset: application_limit.amount, unit: application_limit.unit }
    met_by: adoption_application_lodged_on
    creates_request_type: adoption_review
  rules:
    - &no_application
      also: [checkpoints]
      concerns:
        not: &application_reviewed
          { fact: adoption_reviewed_on, after: &application_due { fact: placed_for_adoption_on, offset: application_limit } }
      settled_by: [adoption_application_lodged_on]
      responsible: social_worker
      message: The child has been with the adopters for more than {application_limit} and no application has been made.
      matter: adoption_application
      next_step: Bring the case to the next panel, with the reasons why the adopters have not applied. If they have, record "Adoption application lodged on" on the case.
      states: { recorded_in: { fact: adoption_application_lodged_on } }
      book_as: [adoption_review]
      rule:
        due_date:
          from: [*application_due]
          started_when: { fact: placement_type, is: adoptive_placement }
          met_by: [adoption_application_lodged_on]
          ends_when: { fact: adoption_order_on, yes: true }
          flag: no_adoption_application_within_six_months
          returns: *due_and_status

    - <<: *no_application
      concerns: *application_reviewed
      when: *application_reviewed
      otherwise: { status: null }
      message: The panel has reviewed the delay, and the adopters have still made no application.
      next_step: Take the further steps that the panel set, and note the day of the application.
      book_as: []

    - when:
        all:
          - { fact: as_of, after: *application_due }
          - { fact: adoption_application_lodged_on, known: false }
          - not: { fact: adoption_order_on, yes: true }
      states: { creates_request_type: adoption_review }
      rule: *next_sitting
  examples:
    - as_of: 2025-09-14
      facts: { placed_for_adoption_on: 2025-03-14, adoption_application_lodged_on: null }
      expect: { status: open, due_on: 2025-09-14 }

- id: SOM-CHECKPOINT-02
  at: "3. The Purpose of the Permanence Panel, item 8"
  topic: checkpoint
  says: Every {monitoring_interval} the panel monitors each child who is placed with parents under the 2010 Regulations.
  reading: >-
    The period is not a calendar quarter. It runs from the panel's last monitoring of this placement, or from the start
    of the placement if there was none. A stored hearing counts if it was about the placement with parents or about
    ending the Care Order, and was not deferred.
  values:
    applies_to: with_parents
    deadline:
      anchor: last_monitored_on or placement_started_on
      offset: monitoring_interval.amount
      unit: monitoring_interval.unit
    request_type: placed_with_parents_review
  rules:
    - &monitoring
      also: [exceptions]
      concerns: { all: [&with_parents { fact: placement_type, is: with_parents }, { not: &stored { fact: has_social_worker, absent: false } }] }
      when:
        all:
          - not: { fact: placement_type, is_not: with_parents }
          - any: [{ fact: placement_type, absent: true }, { fact: placement_type, known: true }]
      settled_by: [placement_type, last_monitored_on]
      certain_when:
        all:
          - { fact: placement_type, known: true }
          - { fact: presented_at_panel_on, on_or_after: placement_started_on }
      step: repeating
      responsible: social_worker
      message: The child lives with parents, and the panel has not monitored this for over {monitoring_interval}.
      matter: placement_with_parents
      next_step: Book the placement onto the next panel for monitoring.
      book_as: [placed_with_parents_review]
      rule:
        due_date: &next_monitoring
          from:
            - &after_monitoring { fact: last_monitored_on, offset: monitoring_interval }
            - { fact: presented_at_panel_on, offset: monitoring_interval }
            - &after_placement { fact: placement_started_on, offset: monitoring_interval }
          started_when: *with_parents
          latest: true
          ends_when: { fact: looked_after, absent: false, yes: false }
          flag: quarterly_monitoring_overdue
          returns: { due: next_due_on, status: status, non_working_day: non_working_day }

    # Stored decisions show what a hearing was about, so one on another matter does not count.
    - <<: *monitoring
      concerns: &stored_with_parents { all: [*with_parents, *stored] }
      when: *stored_with_parents
      otherwise: { status: null }
      rule:
        due_date: { <<: *next_monitoring, from: [*after_monitoring, *after_placement] }
  examples:
    - as_of: 2025-04-15
      facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: null }
      expect: { status: open, results: { next_due_on: 2025-04-15 } }

recorded:
  - fact: adoption_reviewed_on
    from: decision
    where: { request_type: adoption_review, outside_panel: false }
    unless: { outcome: deferred }
    member: panel_date
  - fact: last_monitored_on
    from: decision
    where: { request_type: [placed_with_parents_review, care_order_discharge], outside_panel: false }
    unless: { outcome: deferred }
    member: panel_date
