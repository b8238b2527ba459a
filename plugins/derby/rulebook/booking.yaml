# How a case gets onto a panel, when it should, and who comes with it.

clauses:
- id: DER-BOOKING-01
  at: "Assessing and Planning for Permanence, para 5"
  topic: booking
  kind: rule
  says: "As soon as permanent fostering is the agreed care plan, the case goes to the next panel it can reach."
  reading: >-
    No number is given: the sitting to reach is the first whose papers are due on or after the day of the agreement.
    No booking, or a later one, is flagged. A plan that repeats the option is no new agreement, and a child who is
    already matched with the present carers is not meant.

- id: DER-BOOKING-02
  at: "Assessing and Planning for Permanence, para 6"
  topic: booking
  kind: text
  says: Social workers book panel the way Appendix 3 describes.

- id: DER-BOOKING-03
  at: "Permanency Panel, post-deferment lists"
  topic: booking
  kind: rule
  says: A deferred case comes back to the next panel with room for it.
  reading: >-
    How many cases fit is not said: a sitting has room unless a capacity is set and used up. Where only the day of the
    decision is told, it counts as the day of the sitting that deferred the case.

- id: DER-BOOKING-04
  at: "Appendix 3, booking process, step 1"
  topic: booking
  kind: rule
  says: "The allocated social worker books, by e-mail to the panel mailbox."
  reading: A booking by somebody else is taken and flagged.
  values:
    requested_by: [social_worker]
    channel: email
    address: panelandminuting.support@derby.gov.uk

- id: DER-BOOKING-05
  at: "Appendix 3, booking process, step 2"
  topic: booking
  kind: rule
  says: >-
    Two weeks before panel, Panel Support reminds the social worker and asks for the papers of that kind of case.
  reading: "Booked later than that, the reminder goes out on the day of the booking."
  values:
    deadline: { anchor: panel_date, offset: -14, unit: calendar_days }
    sent_by: panel_administrator
    sent_to: [social_worker]

- id: DER-ATTENDANCE-01
  at: "Assessing and Planning for Permanence, para 15"
  topic: attendance
  kind: rule
  says: >-
    After a revocation the supervising social worker, the adoption social worker and the social worker of Children
    in Care or Locality come to panel.
  reading: >-
    Of the last two, the one who holds the case. Where nothing is said about a revocation, the question itself is
    taken to say that there was one.
  values:
    required_roles: [supervising_social_worker, adoption_social_worker]
    required_one_of: [[children_in_care_social_worker, locality_social_worker]]

- id: DER-ATTENDANCE-02
  at: "Appendix 3, items 2-3"
  topic: attendance
  kind: rule
  says: In Special Guardianship cases the social worker joins from afar to talk the case through.
  reading: >-
    Coming in person is not forbidden: it is noted, no more. Where it was not told who came, the flag stands and is not
    certain.
  values:
    request_type: special_guardianship_support
    required_roles: [social_worker]
    mode: remote

- id: DER-ATTENDANCE-03
  at: "Appendix 3, item 4"
  topic: attendance
  kind: rule
  says: Nobody has to come for Staying Put.
  values:
    request_type: staying_put
    required_roles: []

- id: DER-ATTENDANCE-04
  at: "Appendix 3, item 1"
  topic: attendance
  kind: data
  says: Whether the social worker comes for an ordinary match is left open.
  reading: It may be recorded; only after a revocation is anybody required.
  held_in:
    - operation: { operation: recordAttendance, member: /present }
    - fact: { fact: attended, codes: [social_worker] }
    - values: { names: [required_roles] }
  values:
    request_type: permanent_fostering_match
    required_roles: []

rules:
  # The first sitting whose papers are due on or after the agreement; none or a later one booked is flagged.
  - &next_panel
    clauses: [DER-BOOKING-01]
    also: [exceptions]
    concerns:
      not: &by_the_bookings { all: [{ fact: last_booked_on, known: true }, { fact: request_type, absent: true }] }
    when:
      all:
        - not: *by_the_bookings
        - &a_match_is_awaited
          all:
            - { fact: care_plan_agreed_on, known: true }
            - not: { fact: option, is_not: permanent_fostering }
            - { fact: match_approved_on, known: false }
            - not:
                all:
                  - &stored { fact: has_social_worker, absent: false }
                  - any:
                      - { fact: request_type, is_not: permanent_fostering_match }
                      - { fact: matched, is: true }
                      - { fact: looked_after, is: false }
    settled_by: [option, panel_date]
    certain_when: { all: [*stored, { fact: option, known: true }] }
    drift_ends_when: { fact: match_heard_on, known: true }
    responsible: social_worker
    step: once
    message: Permanent fostering is the agreed plan, and the case is not booked onto the first panel it can reach.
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
      target_sitting: { <<: *first_in_reach, booked: match_booked_for, met_by: [match_heard_on] }

  # Code, because room is counted by session (src/rules/next_available_panel.rs).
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
    message: The booking was made by somebody other than the allocated social worker.
    rule:
      closed_list:
        fact: requested_by
        allowed: [social_worker]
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
        from: [{ fact: panel_date, offset: -14 calendar_days }]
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
              - { item: sgo_financial_form_hos_approved, when: { fact: provider_type, is: ifa } }
            staying_put: [living_together_agreement, staying_put_proposal, latest_pathway_plan]
        returns: { required: documents_requested }

  # After a revocation three people come.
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
    # Asked without a word about a revocation, the question itself says that there was one.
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
        flag: required_attendee_missing
        returns: { missing: missing_roles }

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
        required: [social_worker]
        flag: required_attendee_missing
        returns: { missing: missing_roles }

  # In person is fine, and noted.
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
    message: The social worker came in another way than remotely.
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - { fact: attended, has_entry: [social_worker, in_person] }
              - { fact: attended, has_entry: [social_worker, conference_call] }
              - { fact: attended, has_entry: [social_worker, email] }
              - { fact: present, has_entry: [social_worker, in_person] }
              - { fact: present, has_entry: [social_worker, conference_call] }
              - { fact: present, has_entry: [social_worker, email] }
              - { fact: attendance_mode, is_not: remote }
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
