# How and when a case is booked onto a panel, and who attends.

values:
  reminder_notice: 14 calendar_days

clauses:
- id: DER-BOOKING-01
  at: "Assessing and Planning for Permanence, para 5"
  topic: booking
  kind: rule
  says: Once permanent fostering is agreed as the care plan, the case goes to the first possible panel.
  reading: >-
    The policy gives no period, so the target is the first sitting whose papers are due on or after the date of the
    agreement. A missing or later booking is flagged. A plan that repeats the option is not a new agreement. The rule
    does not apply to a child who is already matched with the current carers.

- id: DER-BOOKING-02
  at: "Assessing and Planning for Permanence, para 6"
  topic: booking
  kind: text
  says: Social workers book cases onto the panel as Appendix 3 describes.

- id: DER-BOOKING-03
  at: "Permanency Panel, post-deferment lists"
  topic: booking
  kind: rule
  says: A deferred case returns to the next panel that has a free slot.
  reading: >-
    The policy does not limit the number of cases, so a sitting is only full if a capacity is set and reached. If only
    the date of the decision is given, it counts as the date of the sitting that deferred the case.

- id: DER-BOOKING-04
  at: "Appendix 3, booking process, step 1"
  topic: booking
  kind: rule
  says: The allocated social worker makes the booking by email to the panel's mailbox.
  reading: The allocated social worker may be in Children in Care or Locality. A booking by anyone else is accepted and flagged.
  values:
    requested_by: [social_worker]
    channel: email
    address: panelandminuting.support@derby.gov.uk

- id: DER-BOOKING-05
  at: "Appendix 3, booking process, step 2"
  topic: booking
  kind: rule
  says: Panel Support reminds the social worker {reminder_notice} before panel, and asks for the papers for that type of case.
  reading: If the case is booked later than that, the reminder is sent on the day of the booking.
  values:
    deadline: { anchor: panel_date, offset: -reminder_notice.amount, unit: reminder_notice.unit }
    sent_by: panel_administrator
    sent_to: [social_worker]

- id: DER-ATTENDANCE-01
  at: "Assessing and Planning for Permanence, para 15"
  topic: attendance
  kind: rule
  says: >-
    After a Placement Order is revoked, three people attend panel: the supervising social worker, the adoption social
    worker, and the social worker from Children in Care or Locality.
  reading: >-
    The third is the social worker who holds the case. If a question about this clause does not mention a revocation, it
    is assumed that there was one. The other two are invited when the social worker is reminded.
  values:
    required_roles: [supervising_social_worker, adoption_social_worker]
    required_one_of: [[children_in_care_social_worker, locality_social_worker]]

- id: DER-ATTENDANCE-02
  at: "Appendix 3, items 2-3"
  topic: attendance
  kind: rule
  says: For a Special Guardianship case, the social worker attends remotely to discuss it.
  reading: >-
    Attendance in person is allowed, and is only noted. If attendance is not recorded, the flag is raised as uncertain.
  values:
    request_type: special_guardianship_support
    required_roles: [social_worker]
    mode: remote

- id: DER-ATTENDANCE-03
  at: "Appendix 3, item 4"
  topic: attendance
  kind: rule
  says: No one is required to attend for a Staying Put case.
  values:
    request_type: staying_put
    required_roles: []

- id: DER-ATTENDANCE-04
  at: "Appendix 3, item 1"
  topic: attendance
  kind: data
  says: The policy does not say whether the social worker attends for an ordinary permanent fostering match.
  reading: Attendance can be recorded. It is only required after a revocation.
  held_in:
    - operation: { operation: recordAttendance, member: /present }
    - fact: { fact: attended, codes: [social_worker] }
    - values: { names: [required_roles] }
  values:
    request_type: permanent_fostering_match
    required_roles: []

rules:
  # The target is the first sitting whose papers are due on or after the agreement. A missing or later booking is flagged.
  - &next_panel
    clauses: [DER-BOOKING-01]
    also: [exceptions]
    concerns:
      not: &by_the_bookings
        all: [{ any: [{ fact: last_booked_on, known: true }, { fact: last_match_decided_on, known: true }] }, { fact: request_type, absent: true }]
    when:
      all:
        - not: *by_the_bookings
        - &a_match_is_awaited
          all:
            - { fact: match_awaited_from, known: true }
            - not: { fact: option, is_not: permanent_fostering }
            - { fact: match_approved_on, known: false }
            - not:
                all:
                  - &stored { fact: has_social_worker, absent: false }
                  - any:
                      - { fact: request_type, is_not: permanent_fostering_match }
                      - { fact: matched, is: true }
    settled_by: [option, panel_date]
    certain_when: { all: [*stored, { fact: option, known: true }] }
    drift_ends_when: { fact: match_heard_on, known: true }
    responsible: social_worker
    step: once
    message: Permanent fostering is the agreed plan, and the match is not on the agenda of the first panel that could hear it.
    matter: permanent_fostering_panel
    next_step: Book the case onto the next Permanence Panel.
    book_as: [permanent_fostering_match]
    rule:
      target_sitting: &first_in_reach
        earliest: { papers_due_from: care_plan_agreed_on }
        booked: panel_date
        met_by: [presented_at_panel_on, match_heard_on]
        flag: permanent_fostering_not_booked
        returns: { target: target_panel_on }
  - <<: *next_panel
    concerns: *by_the_bookings
    when: { all: [*by_the_bookings, *a_match_is_awaited] }
    settled_by: [option]
    rule:
      target_sitting: { <<: *first_in_reach, earliest: { papers_due_from: match_awaited_from }, booked: match_booked_for, met_by: [match_heard_on] }

  # Code, because free slots are counted by session (src/rules/next_available_panel.rs).
  - &next_with_room
    clauses: [DER-BOOKING-03]
    concerns:
      any:
        - { fact: outcome, is: deferred }
        - { fact: deferred_on, known: true }
    when:
      any:
        - { fact: outcome, is: deferred }
        - { fact: outcome, absent: true }
    otherwise: { target_panel_on: null }
    rule:
      coded: &with_room
        name: next_available_panel
        reads: [deferred_on, panel_date, presented_at_panel_on, decided_on, session, request_type, service, panel_dates,
          full_sittings, free_slots, slot_capacity, bookings]
        returns: [target_panel_on]
  # A stored decision names that sitting too.
  - <<: *next_with_room
    also: [decision]
    concerns: &stored_deferral { all: [*stored, { fact: outcome, is: deferred }] }
    when: *stored_deferral
    rule: { coded: { <<: *with_room, name: stored_next_available_panel } }

  - clauses: [DER-BOOKING-04]
    message: The booking was not made by the allocated social worker.
    rule:
      closed_list:
        fact: requested_by
        allowed: [social_worker, children_in_care_social_worker, locality_social_worker]
        error: booked_by_other_role
        effect: flag
        returns: { accepted: accepted }

  # The reminder is never due before the booking itself.
  - clauses: [DER-BOOKING-05]
    responsible: panel_administrator
    states: { sent_by: panel_administrator, sent_to: [social_worker] }
    creates: { kind: notice, code: reminder, due: reminder_on, to: sent_to }
    rule:
      due_date:
        from: [{ fact: panel_date, offset: -reminder_notice }]
        not_before: booked_on
        returns: { due: reminder_on, non_working_day: non_working_day }
  - clauses: [DER-BOOKING-05]
    when: { fact: request_type, known: true }
    rule:
      checklist:
        required_by:
          fact: request_type
          lists:
            permanent_fostering_match: [updated_single_assessment, child_chronology, last_statutory_review_minutes,
              agency_ssw_report]
            special_guardianship_support:
              - baaf_form_c
              - sgo_support_plan
              - item: sgo_financial_form_hos_approved
                when: { all: [{ fact: provider_type, is: ifa }, { not: { fact: hearing_about, is: next_carers } }] }
            staying_put: [living_together_agreement, staying_put_proposal, latest_pathway_plan]
        returns: { required: documents_requested }

  # After a revocation, three people must attend.
  - clauses: [DER-ATTENDANCE-01]
    concerns: &after_revocation
      any:
        - { fact: follows_placement_order_revocation, is: true }
        - all:
            - not: { fact: follows_placement_order_revocation, is: false }
            - not: { all: [*stored, { fact: request_type, is: staying_put }] }
            - any:
                - { fact: placement_order_revoked_on, known: true }
                - { fact: placement_order_revocation_decided_on, known: true }
    # If the question does not mention a revocation, one is assumed.
    when:
      any:
        - *after_revocation
        - all:
            - { fact: follows_placement_order_revocation, absent: true }
            - { fact: placement_order_revoked_on, absent: true }
            - { fact: placement_order_revocation_decided_on, absent: true }
    otherwise: { missing_roles: [] }
    settled_by: [attended]
    certain_when: { fact: present, absent: false }
    rule:
      checklist:
        given: [attended, present]
        required:
          - supervising_social_worker
          - adoption_social_worker
          - any_of: [children_in_care_social_worker, locality_social_worker]
            when: { not: { all: [*stored, { fact: [attended, present], contains: social_worker }] } }
        flag: required_attendee_missing
        returns: { missing: missing_roles }

  # The reminder invites only the social worker who holds the case.
  - clauses: [DER-ATTENDANCE-01]
    also: [booking, follow_up]
    concerns: &to_invite { all: [*stored, *after_revocation, { fact: booked_on, known: true }] }
    when: *to_invite
    responsible: panel_administrator
    states: { invited_roles: [supervising_social_worker, adoption_social_worker] }
    creates: { kind: notice, code: booking_email, due: invitation_on, to: invited_roles }
    rule:
      due_date:
        from: [{ fact: panel_date, offset: -reminder_notice }]
        not_before: booked_on
        returns: { due: invitation_on }

  - clauses: [DER-ATTENDANCE-02]
    concerns: &an_sgo_item
      any:
        - { fact: request_type, is: special_guardianship_support }
        - { fact: session, one_of: [sgo_morning, sgo_afternoon] }
    when: { not: { fact: request_type, is_not: special_guardianship_support } }
    otherwise: { missing_roles: [] }
    settled_by: [attended]
    certain_when:
      any:
        - { fact: attended, absent: false }
        - { fact: present, absent: false }
        - { fact: social_worker, absent: false }
    rule:
      checklist:
        given: [attended, present]
        required:
          - item: social_worker
            when: { not: { fact: [attended, present], has: [children_in_care_social_worker, locality_social_worker] } }
        flag: required_attendee_missing
        returns: { missing: missing_roles }

  # Attendance in person is allowed, and noted.
  - clauses: [DER-ATTENDANCE-02]
    concerns: *an_sgo_item
    when:
      all:
        - not: { fact: request_type, is_not: special_guardianship_support }
        - any:
            - { fact: attended, contains: social_worker }
            - { fact: present, contains: social_worker }
            - { fact: social_worker, yes: true }
    severity: information
    message: The social worker attended, but not remotely.
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - { fact: attended, has_entry: [social_worker, in_person] }
              - { fact: attended, has_entry: [social_worker, email] }
              - { fact: present, has_entry: [social_worker, in_person] }
              - { fact: present, has_entry: [social_worker, email] }
              - all: [{ fact: attendance_mode, is_not: remote }, { fact: attendance_mode, is_not: conference_call }]
        flag: attendance_mode_differs

  - clauses: [DER-ATTENDANCE-03]
    when:
      any:
        - { fact: request_type, is: staying_put }
        - all:
            - { fact: request_type, known: false }
            - { fact: session, is: staying_put }
    rule:
      lookup:
        rows: [{ gives: { required_roles: [], missing_roles: [], social_worker_attendance: not_required } }]
