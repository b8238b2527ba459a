# Children whose way to permanence has stopped: adoption plans without a match or an application, and homes with parents.

clauses:
- id: SOM-EXCEPTION-01
  at: "3. The Purpose of the Permanence Panel, item 7, bullet 1"
  topic: exception
  kind: rule
  says: Half a year under a Placement Order and still no match brings the adoption plan back to panel.
  reading: >-
    Six calendar months, month ends taken as they are; the last of those days is still in time, so the case is one from
    the day after. The match is the day recorded for it; a child who lives with adopters is matched, even without that
    day. An order that was revoked, or ended by adoption, is no longer in force. An item for the next sitting is
    proposed. After the panel's review the child stays on the weekly list until there is a match.
  values:
    deadline: { anchor: placement_order_on, offset: 6, unit: calendar_months }
    met_by: matched_on
    creates_request_type: adoption_review

- id: SOM-EXCEPTION-02
  at: "3. The Purpose of the Permanence Panel, item 7, bullet 2"
  topic: exception
  kind: rule
  says: So does half a year with the adopters in which nobody applied to the court.
  reading: >-
    Counted like SOM-EXCEPTION-01. A child who was adopted needs no application any more. An item for the next sitting
    is proposed.
  values:
    deadline: { anchor: placed_for_adoption_on, offset: 6, unit: calendar_months }
    met_by: adoption_application_lodged_on
    creates_request_type: adoption_review

- id: SOM-CHECKPOINT-02
  at: "3. The Purpose of the Permanence Panel, item 8"
  topic: checkpoint
  kind: rule
  says: Every three months the panel looks at each child who lives with its parents under the regulations of 2010.
  reading: >-
    Not the quarters of the calendar: three calendar months since the panel last looked, or since the child moved in
    where it has not looked yet. A look at an earlier placement does not count for this one. Of stored hearings,
    those on the placement with parents or on ending the Care Order count, unless the item was deferred.
  values:
    applies_to: with_parents
    deadline: { anchor: last_monitored_on or placement_started_on, offset: 3, unit: calendar_months }
    request_type: placed_with_parents_review

rules:
  - &no_match
    clauses: [SOM-EXCEPTION-01]
    also: [checkpoints]
    concerns:
      not: &match_reviewed { fact: adoption_reviewed_on, after: { fact: placement_order_on, offset: 6 calendar_months } }
    settled_by: [matched_on]
    # A child whose plan is no longer adoption has no match.
    certain_when:
      any:
        - all: [{ fact: shobpa_decision, is: false }, { fact: option, is_not: adoption }]
        - &kept_here { all: [&stored { fact: has_social_worker, absent: false }, { fact: records_known_to, absent: true }] }
    responsible: social_worker
    message: The child has not been matched with adopters, over six months after the Placement Order.
    matter: adoption_match
    next_step: Bring the adoption plan to the next panel for review.
    book_as: [adoption_review]
    rule:
      due_date:
        from: [{ fact: placement_order_on, offset: 6 calendar_months }]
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
        returns: { due: due_date, status: status, non_working_day: non_working_day }

  # The panel has reviewed the plan, and the child still waits.
  - <<: *no_match
    concerns: *match_reviewed
    when: *match_reviewed
    otherwise: &leaves_it_to_the_other { status: null }
    next_step: Take the further steps that the panel set, and record the match.
    book_as: []

  # What is proposed, and for which sitting.
  - clauses: [SOM-EXCEPTION-01]
    when:
      all:
        - { fact: as_of, after: { fact: placement_order_on, offset: 6 calendar_months } }
        - { fact: matched_on, known: false }
        - not: *with_adopters
        - not: { fact: placement_order_revoked_on, yes: true }
        - not: { fact: adoption_order_on, yes: true }
    states: { creates_request_type: adoption_review }
    rule:
      target_sitting:
        earliest: { after: as_of }
        returns: { target: target_panel_on }

  - &no_application
    clauses: [SOM-EXCEPTION-02]
    also: [checkpoints]
    concerns:
      not: &application_reviewed
        { fact: adoption_reviewed_on, after: { fact: placed_for_adoption_on, offset: 6 calendar_months } }
    settled_by: [adoption_application_lodged_on]
    certain_when: *kept_here
    responsible: social_worker
    message: The child has been with the adopters for more than six months and no application was made.
    matter: adoption_application
    next_step: Bring the case to the next panel, with the reasons why the adopters have not applied.
    book_as: [adoption_review]
    rule:
      due_date:
        from: [{ fact: placed_for_adoption_on, offset: 6 calendar_months }]
        started_when: { fact: placement_type, is: adoptive_placement }
        met_by: [adoption_application_lodged_on]
        ends_when: { fact: adoption_order_on, yes: true }
        flag: no_adoption_application_within_six_months
        returns: { due: due_date, status: status, non_working_day: non_working_day }

  - <<: *no_application
    concerns: *application_reviewed
    when: *application_reviewed
    otherwise: *leaves_it_to_the_other
    next_step: Take the further steps that the panel set, and record the application.
    book_as: []

  - clauses: [SOM-EXCEPTION-02]
    when:
      all:
        - { fact: as_of, after: { fact: placed_for_adoption_on, offset: 6 calendar_months } }
        - { fact: adoption_application_lodged_on, known: false }
        - not: { fact: adoption_order_on, yes: true }
    states: { creates_request_type: adoption_review }
    rule:
      target_sitting:
        earliest: { after: as_of }
        returns: { target: target_panel_on }

  # The latest of these days starts the clock.
  - &quarterly
    clauses: [SOM-CHECKPOINT-02]
    also: [exceptions]
    concerns: { all: [&with_parents { fact: placement_type, is: with_parents }, { not: *stored }] }
    when:
      all:
        - not: { fact: placement_type, is_not: with_parents }
        - any:
            - { fact: placement_type, absent: true }
            - { fact: placement_type, known: true }
    settled_by: [placement_type, last_monitored_on]
    certain_when:
      all:
        - { fact: placement_type, known: true }
        - { fact: presented_at_panel_on, on_or_after: placement_started_on }
    step: repeating
    responsible: social_worker
    message: The child lives with parents, and the panel has not monitored this for over three months.
    matter: placement_with_parents
    next_step: Book the placement onto the next panel for monitoring.
    book_as: [placed_with_parents_review]
    rule:
      due_date: &three_months
        from:
          - { fact: last_monitored_on, offset: 3 calendar_months }
          - { fact: presented_at_panel_on, offset: 3 calendar_months }
          - { fact: placement_started_on, offset: 3 calendar_months }
        started_when: { fact: placement_type, is: with_parents }
        latest: true
        ends_when: { all: [{ fact: looked_after, absent: false }, { fact: looked_after, yes: false }] }
        flag: quarterly_monitoring_overdue
        returns: { due: next_due_on, status: status, non_working_day: non_working_day }

  # Stored decisions show what a hearing was about, so one on another matter does not count.
  - <<: *quarterly
    concerns: &stored_with_parents { all: [*with_parents, *stored] }
    when: *stored_with_parents
    otherwise: *leaves_it_to_the_other
    certain_when: { any: [*kept_here, { fact: presented_at_panel_on, on_or_after: placement_started_on }] }
    rule:
      due_date:
        <<: *three_months
        from:
          - { fact: last_monitored_on, offset: 3 calendar_months }
          - { fact: placement_started_on, offset: 3 calendar_months }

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
