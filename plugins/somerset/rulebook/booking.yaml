# Bringing a case to panel: who is asked to come and when, who came, and what has to be heard before court.

clauses:
- id: SOM-DEADLINE-01
  at: "3. The Purpose of the Permanence Panel, item 5"
  topic: deadline
  kind: rule
  says: >-
    The panel ratifies a Special Guardianship assessment, support plan and financial assessment before the final court
    date.
  reading: >-
    A panel on the court date is too late. The latest suitable sitting is the last one planned before that date, if any.
  values:
    request_types: [special_guardianship_support, sgo_financial_assessment]
    anchor: final_court_date

- id: SOM-BOOKING-01
  at: "7. Panel Administration, last para"
  topic: booking
  kind: rule
  says: >-
    The Panel Administrator emails an invitation to the social worker and Team Manager of each booked case 7 working
    days before the panel.
  reading: >-
    If a case is booked later than that, the email is due on the day of booking. No email is sent for routine tracking.
  values:
    deadline: { anchor: panel_date, offset: -7, unit: working_days }
    sent_by: panel_administrator
    sent_to: [social_worker, team_manager]

- id: SOM-ATTENDANCE-02
  at: "7. Panel Administration, last para, with 8. Core Membership"
  topic: attendance
  kind: rule
  says: >-
    The social worker of a booked case is expected to attend, in person or by conference call.
  reading: >-
    The Team Manager is only invited, so their absence is not flagged. Attending in another way is accepted and noted.
  values:
    required_roles: [social_worker]
    invited_roles: [social_worker, team_manager]
    modes: [in_person, conference_call]

- id: SOM-ATTENDANCE-03
  at: "8. Core Membership, last sentence"
  topic: attendance
  kind: data
  says: >-
    The social worker and the Team Manager are invited to the panel for their own cases.
  held_in:
  - posts: { panel: permanence_panel, roles: [social_worker, team_manager] }
  - entries: { clause: SOM-ATTENDANCE-02, entries: [social_worker, team_manager] }
  - operation: { operation: recordAttendance, member: /present }
  values:
    invited_per_item: [social_worker, team_manager]

rules:
  - clauses: [SOM-DEADLINE-01]
    also: [booking]
    concerns: &special_guardianship
      { fact: request_type, one_of: [special_guardianship_support, sgo_financial_assessment] }
    when: &may_be_special_guardianship
      any:
        - { fact: request_type, known: false }
        - *special_guardianship
    rule:
      target_sitting:
        earliest: { last_before: final_court_date }
        returns: { target: latest_panel_on }

  # Whatever the calendar: a booking on the day of the court, or after it, is too late.
  - clauses: [SOM-DEADLINE-01]
    also: [booking]
    concerns: *special_guardianship
    when:
      all:
        - *may_be_special_guardianship
        - { fact: final_court_date, known: true }
        - { fact: panel_date, known: true }
    responsible: social_worker
    message: The panel would hear this on or after the final court date.
    rule:
      must_be_recorded:
        requires: { fact: panel_date, before: final_court_date }
        flag: after_final_court_date
        since: final_court_date

  # Somebody has to notice while there is no booking to carry the flag.
  - clauses: [SOM-DEADLINE-01]
    also: [exceptions]
    when:
      all:
        - { fact: option, is: special_guardianship }
        - { fact: final_court_date, known: true }
        - { fact: special_guardianship_panels, absent: false }
        - { fact: request_type, absent: true }
        - not: { fact: special_guardianship_order_on, yes: true }
        - not: { fact: final_court_date, before: became_looked_after_on }
    drift_ends_when: { fact: special_guardianship_panels, on_or_before: as_of }
    responsible: social_worker
    message: The plan is special guardianship, and it is not booked for a panel before the final court date.
    matter: special_guardianship
    next_step: Book the assessment and the support plan onto a panel before the final court date.
    book_as: [special_guardianship_support]
    rule:
      must_be_recorded:
        requires: { fact: special_guardianship_panels, before: final_court_date }
        flag: special_guardianship_not_booked

  # Never before the booking itself.
  - clauses: [SOM-BOOKING-01]
    when: &is_booked
      not:
        all:
          - { fact: request_type, is: permanence_plan_tracking }
          - not: { fact: concerns_identified, is: true }
    otherwise: { sent_to: [] }
    states: { sent_by: panel_administrator, sent_to: [social_worker, team_manager] }
    responsible: panel_administrator
    creates: { kind: notice, code: booking_email, due: booking_email_on, to: sent_to }
    rule:
      due_date:
        from: [{ fact: panel_date, offset: -7 working_days }]
        not_before: booked_on
        returns: { due: booking_email_on, non_working_day: non_working_day }

  - clauses: [SOM-ATTENDANCE-02]
    when: *is_booked
    otherwise: { required_roles: [], invited_roles: [] }
    rule:
      lookup:
        rows:
          - gives: { required_roles: [social_worker], invited_roles: [social_worker, team_manager] }

  - clauses: [SOM-ATTENDANCE-02]
    also: [quorum]
    concerns: &an_item { fact: request_type, known: true }
    when:
      all:
        - *is_booked
        - any:
            - { fact: attended, absent: false }
            - { fact: present, absent: false }
            - { fact: social_worker, absent: false }
    message: The social worker of a booked case is expected to attend, in person or by conference call.
    rule:
      checklist:
        given: [attended, present]
        required: [social_worker]
        flag: required_attendee_missing
        returns: { missing: missing_roles }

  # Accepted, and noted.
  - clauses: [SOM-ATTENDANCE-02]
    also: [quorum]
    concerns: *an_item
    when:
      all:
        - *is_booked
        - any:
            - { fact: attended, contains: social_worker }
            - { fact: present, contains: social_worker }
            - { fact: social_worker, yes: true }
            # Whoever tells the way and no more says that the social worker took part.
            - all:
                - { fact: attended, absent: true }
                - { fact: present, absent: true }
                - { fact: social_worker, absent: true }
                - { fact: attendance_mode, known: true }
    severity: information
    message: The social worker took part, but not in person or by conference call.
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - { fact: attended, has_entry: [social_worker, remote] }
              - { fact: attended, has_entry: [social_worker, email] }
              - { fact: present, has_entry: [social_worker, remote] }
              - { fact: present, has_entry: [social_worker, email] }
              - all:
                  - { fact: attendance_mode, known: true }
                  - not: { fact: attendance_mode, one_of: [in_person, conference_call] }
        flag: attendance_mode_differs

recorded:
  - fact: special_guardianship_panels
    from: booking
    where: { request_type: special_guardianship_support }
    since: became_looked_after_on
    take: all
    member: panel_date
