# Which Monday a child is offered, and when the papers are due.

values:
  early_panel_limit: 2 weeks

facts:
  early_panel_last_day:
    means: The last day on which the early permanence panel can hear the child in time.
    date: became_looked_after_on
    offset: early_panel_limit
    if_unknown: ignore
  early_panel_expected_on:
    means: The sitting that is expected to hear the child. Once a stored child is overdue, only a recorded decision counts.
    first_of:
      - when: {all: [{fact: has_social_worker, absent: false}, {fact: request_type, absent: true}, {fact: early_panel_last_day, before: as_of}]}
      - panel_date
    planned: true
    if_unknown: ignore

clauses:
  - id: DUD-DEADLINE-01
    at: Notification when a child becomes looked after
    topic: deadline
    says: >-
      The panel hears a child's case within {early_panel_limit} of the child becoming looked after, however the panel was notified.
    reading: >-
      The first hearing counts, unless the panel defers the case. An overdue child stays on the weekly list until the panel's
      decision is recorded.
    values:
      limit: {amount: early_panel_limit.amount, unit: early_panel_limit.unit, days: early_panel_limit.days}
      anchor: became_looked_after_on
    rules:
      - &in_time
        also: [booking, exceptions]
        concerns: &of_an_admission
          all:
            - {fact: became_looked_after_on, absent: false}
            - not: {all: [&stored {fact: has_social_worker, absent: false}, {fact: request_type, is: permanent_fostering_match}]}
        when: {not: &heard_in_earlier_care {fact: early_permanence_panel_on, on_or_before: last_left_care_on}}
        responsible: permanency_coordinator
        step: once
        message: The early permanence panel has not heard the child within {early_panel_limit} of becoming looked after.
        matter: early_permanence_panel
        next_step: Book the child onto the next early permanence panel.
        book_as: [early_permanence_consideration]
        settled_by: [early_permanence_panel_on]
        certain_when:
          any:
            - {fact: panel_date, absent: false}
            - {all: [*stored, {fact: [notified_at, gateway_panel_date], none: false}]}
        rule:
          due_date:
            from: [{fact: became_looked_after_on, offset: early_panel_limit}]
            started_when: {fact: looked_after, is: true}
            met_by: [early_permanence_panel_on, early_panel_first_heard_on, early_panel_expected_on]
            until_held: true
            flag: early_permanence_panel_overdue
            returns: {due: panel_due_on, within: within_limit}

      # The same for a question that gives the hearing of an earlier time in care.
      - <<: *in_time
        concerns: {all: [*of_an_admission, *heard_in_earlier_care]}
        when: *heard_in_earlier_care
        message: The early permanence panel has not heard the child within {early_panel_limit} of becoming looked after again.
        settled_by: []
        rule:
          due_date:
            from: [{fact: became_looked_after_on, offset: early_panel_limit}]
            met_by: [panel_date]
            until_held: true
            flag: early_permanence_panel_overdue
            returns: {due: panel_due_on, within: within_limit}

  - id: DUD-BOOKING-01
    at: Notification when a child becomes looked after; Achieving early permanence panel (derived)
    topic: booking
    says: >-
      A child is offered the first Monday within the {early_panel_limit} whose deadline for papers has not passed when notice is
      given. If there is none, this is flagged and each Monday is listed with the reason why it is ruled out.
    reading: >-
      The guide does not say what to do if no Monday fits, so none is offered; the coordinator may accept late papers or add
      a date. If the date of notice is unknown, the booking date is used, or otherwise the date of the question. A booking
      on an added date within the {early_panel_limit} is not flagged if its papers can arrive in time. Nor is a booking for a
      child who has already been before the panel.
    values:
      depends_on: [DUD-DEADLINE-01, DUD-SLOT-01, DUD-DEADLINE-02]
    rules:
      - concerns: {all: [*of_an_admission, {not: {all: [*stored, {fact: panel_hearings, has: early_permanence_consideration}]}}]}
        responsible: permanency_coordinator
        rule:
          coded:
            name: first_open_monday
            reads: [became_looked_after_on, early_panel_last_day, notified_at, has_social_worker, booked_on, panel_date]
            returns: [target_panel_on, panel_due_on, flag, ruled_out]

      # The overview of a new child shows the Monday before it is booked.
      - also: [routing]
        concerns: &to_be_booked
          all:
            - *stored
            - {fact: early_panel_last_day, on_or_after: as_of}
            - {fact: panel_date, absent: true}
            - {any: [{fact: early_permanence_panel_on, recorded: false}, *heard_in_earlier_care]}
        when: *to_be_booked
        responsible: permanency_coordinator
        rule:
          coded:
            name: monday_to_offer
            reads: [became_looked_after_on, early_panel_last_day, notified_at]
            returns: [target_panel_on, panel_due_on, flag, ruled_out]

  - id: DUD-DEADLINE-02
    at: Achieving early permanence panel
    topic: deadline
    says: Papers for a Monday panel are due by 17:00 on the previous Wednesday. Papers that arrive at 17:00 are in time.
    reading: >-
      The guide does not cover bank holidays or late papers. A deadline on a bank holiday does not move, but an earlier time
      is advised. Late papers are flagged and the child stays on the list. For a sitting on another day, papers are due on
      the Wednesday of the previous calendar week. If either of two papers is accepted, only one has to be in time.
    values:
      weekday: wednesday
      time: '17:00'
      offset_calendar_days: -5
    rules:
      - clauses: [DUD-PAPERWORK-01, DUD-DEADLINE-02]
        concerns: &awaits_referral
          all:
            - {fact: request_type, absent: true}
            - {fact: early_panel_booked_for, on_or_after: as_of}
            - {fact: referral_received_on, recorded: false}
        when: *awaits_referral
        responsible: social_worker
        creates: {kind: action, code: email_referral, due: email_by, occasion: early_panel_booked_on}
        rule:
          cut_off: {sitting: early_panel_booked_for, at: &wednesday {weekday: wednesday, time: "17:00:00"}, returns: {due_on: email_by}}

      - also: [paperwork, sittings]
        responsible: social_worker
        concerns: {all: [{fact: panel_date, absent: false}, {not: {fact: panel, is: fostering_panel}}]}
        when: {any: [{fact: panel_date, none: false}, {fact: early_permanence_panel_on, recorded: false}]}
        rule:
          cut_off:
            sitting: panel_date
            at: *wednesday
            submitted: [submitted_at]
            submitted_in: documents
            any_of: [legal_gateway_referral, placement_referral_form]
            flag_late: paperwork_late
            flag_non_working_day: non_working_day
            returns:
              due_at: paperwork_due_at
              weekday: weekday
              non_working_day: non_working_day
              advised_due_at: advised_due_at
              on_time: on_time
              late: paperwork_late

      # The same if the sitting is given as the date of the early permanence panel.
      - also: [paperwork]
        responsible: social_worker
        concerns: {all: [{fact: panel_date, recorded: false}, {fact: submitted_at, absent: false}, {fact: early_permanence_panel_on, none: false}]}
        when: {all: [{fact: panel_date, recorded: false}, {fact: early_permanence_panel_on, none: false}]}
        rule:
          cut_off:
            sitting: early_permanence_panel_on
            at: *wednesday
            submitted: [submitted_at]
            submitted_in: documents
            any_of: [legal_gateway_referral, placement_referral_form]
            flag_late: paperwork_late
            flag_non_working_day: non_working_day
            returns:
              due_at: paperwork_due_at
              weekday: weekday
              non_working_day: non_working_day
              advised_due_at: advised_due_at
              on_time: on_time
              late: paperwork_late

  - id: DUD-PAPERWORK-01
    at: Achieving early permanence panel
    topic: paperwork
    says: >-
      The social worker e-mails the Legal Gateway referral, the placement referral form or both to the panel's mailbox. At
      least one is required.
    reading: The guide's "and/or" is read as meaning that either is enough.
    values:
      documents_any_of: [legal_gateway_referral, placement_referral_form]
      by: social_worker
      channel: email
      to: Achieving.Permanency@dudley.gov.uk
    rules:
      # The list as a person reads it, and the same as one entry with its alternatives.
      - responsible: social_worker
        concerns: &early_papers
          not:
            any:
              - {fact: [forum, panel], is: fostering_panel}
              - {fact: request_type, is: permanent_fostering_match}
              - {all: [{not: *stored}, {fact: route, has: [internal_match, ifa_match]}]}
        rule:
          lookup:
            rows:
              - when:
                  any:
                    - {fact: documents, has: [legal_gateway_referral, placement_referral_form]}
                    - {fact: [legal_gateway_referral, placement_referral_form], yes: true}
                gives: {paperwork_complete: true, missing_any_of: []}
            otherwise: {paperwork_complete: false, missing_any_of: [legal_gateway_referral, placement_referral_form]}
        complete: [paperwork_complete]

      - responsible: social_worker
        concerns: *early_papers
        rule:
          checklist:
            given: [documents]
            required: [{any_of: [legal_gateway_referral, placement_referral_form], by: social_worker}]
            returns: {required: required_documents, missing: missing_documents}
        unmet:
          - result: missing_documents
            flag: paperwork_incomplete
            when: {all: [*stored, {fact: panel_date, before: {fact: as_of, offset: 5 calendar_days}}]}
