# Booking a case: what must be heard before court, who is invited and when, and who must attend.

clauses:
- id: SOM-DEADLINE-01
  at: "3. The Purpose of the Permanence Panel, item 5"
  topic: deadline
  says: The panel ratifies a Special Guardianship assessment, support plan and financial assessment before the final court date.
  reading: >-
    A panel on the court date is too late. The latest suitable sitting is the last one planned before that date, if any.
    A hearing counts only if the panel ratified the request, and it covers the financial assessment too. A court date
    from before the present plan was chosen does not count.
  values: { request_types: special_guardianship_requests, anchor: final_court_date }
  about: booking
  when:
    all:
      - &may_be_special_guardianship
        any: [{ fact: request_type, recorded: false }, &special_guardianship { fact: request_type, is: special_guardianship_requests }]
      - { fact: final_court_date, none: false }
      - { fact: panel_date, none: false }
      - &of_this_plan { not: { fact: final_court_date, before: option_chosen_on } }
  requires: { fact: panel_date, before: final_court_date }
  since: final_court_date
  flag: after_final_court_date
  responsible: social_worker
  message: The panel would hear this on or after the final court date.
  long: { if_unknown: ignore, also: [booking], concerns: *special_guardianship }
  rules:
    - also: [booking]
      concerns: *special_guardianship
      when: *may_be_special_guardianship
      rule:
        target_sitting: { earliest: { last_before: final_court_date }, returns: { target: latest_panel_on } }

    # Without a booking, the child is on the weekly list.
    - also: [exceptions]
      when:
        all:
          - &awaits_the_court
            all:
              - { fact: option, is: special_guardianship }
              - { fact: final_court_date, known: true }
              - { fact: special_guardianship_panels, absent: false }
              - { fact: request_type, absent: true }
              - not: { fact: special_guardianship_order_on, yes: true }
              - not: { fact: final_court_date, before: became_looked_after_on }
              - *of_this_plan
          - not: &booked_too_late
              all: [{ fact: special_guardianship_panels, on_or_after: final_court_date }, { fact: final_court_date, after: as_of }]
      drift_ends_when: { fact: special_guardianship_panels, on_or_before: as_of }
      responsible: social_worker
      message: The plan is special guardianship, and it is neither ratified nor booked for a panel before the final court date.
      matter: special_guardianship
      next_step: Book the assessment and the support plan onto a panel before the final court date.
      book_as: [special_guardianship_support]
      rule: &in_time_for_court
        must_be_recorded:
          requires: { fact: special_guardianship_panels, before: final_court_date }
          flag: special_guardianship_not_booked

    # Waiting for a sitting that is too late would break the rule.
    - also: [exceptions]
      when: { all: [*awaits_the_court, *booked_too_late] }
      responsible: panel_administrator
      message: The plan is special guardianship, and it is booked for a panel on or after the final court date.
      matter: special_guardianship_sitting
      next_step: Move the booking to a sitting before the final court date.
      rule: *in_time_for_court

- id: SOM-BOOKING-01
  at: "7. Panel Administration, last para"
  topic: booking
  says: >-
    The Panel Administrator emails an invitation to the social worker and Team Manager of each booked case
    {invitation_notice} before the panel.
  reading: If a case is booked later than that, the email is due on the day of booking. No email is sent for routine tracking.
  values:
    deadline: { anchor: panel_date, offset: -invitation_notice.amount, unit: invitation_notice.unit }
    sent_by: panel_administrator
    sent_to: invited_staff
  rules:
    - when: &not_routine_tracking
        not:
          all:
            - { fact: request_type, is: permanence_plan_tracking }
            - any: [{ not: { fact: concerns_identified, is: true } }, { fact: concerns_open_since, on_or_after: panel_date }]
      otherwise: { sent_to: [] }
      states: { sent_by: panel_administrator, sent_to: invited_staff }
      responsible: panel_administrator
      creates: { kind: notice, code: booking_email, due: booking_email_on, to: sent_to }
      rule:
        due_date:
          from: [{ fact: panel_date, offset: -invitation_notice }]
          not_before: booked_on
          returns: { due: booking_email_on, non_working_day: non_working_day }
  examples:
    - as_of: 2025-08-01
      facts: { request_type: staying_put, panel_date: 2025-09-04 }
      expect: { results: { booking_email_on: 2025-08-26 } }

- id: SOM-ATTENDANCE-02
  at: "7. Panel Administration, last para, with 8. Core Membership"
  topic: attendance
  says: The social worker of a booked case is expected to attend, in person or by conference call.
  reading: >-
    The Team Manager is only invited, so their absence is not flagged. Attending in another way is accepted and noted.
  values: { required_roles: required_staff, invited_roles: invited_staff, modes: usual_ways_to_attend }
  rules:
    - when: *not_routine_tracking
      otherwise: { required_roles: [], invited_roles: [] }
      rule:
        lookup: { rows: [{ gives: { required_roles: required_staff, invited_roles: invited_staff } }] }

    - also: [quorum]
      concerns: &an_item { fact: request_type, known: true }
      when:
        all:
          - *not_routine_tracking
          - any: [{ fact: attended, absent: false }, { fact: present, absent: false }, { fact: social_worker, absent: false }]
      message: The social worker of a booked case is expected to attend, in person or by conference call.
      rule:
        checklist:
          given: [attended, present]
          required: required_staff
          flag: required_attendee_missing
          returns: { missing: missing_roles }

    - also: [quorum]
      concerns: *an_item
      when:
        all:
          - *not_routine_tracking
          - any:
              - { fact: attended, contains: social_worker }
              - { fact: present, contains: social_worker }
              - { fact: social_worker, yes: true }
              # A way of attending, given alone, means that the social worker attended.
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
                - all: [{ fact: attendance_mode, known: true }, { not: { fact: attendance_mode, one_of: usual_ways_to_attend } }]
          flag: attendance_mode_differs

- id: SOM-ATTENDANCE-03
  at: "8. Core Membership, last sentence"
  topic: attendance
  says: The social worker and the Team Manager are invited to the panel for their own cases.
  held_in:
  - posts: { panel: permanence_panel, roles: invited_staff }
  - entries: { clause: SOM-ATTENDANCE-02, entries: invited_staff }
  - operation: { operation: recordAttendance, member: /present }
  values: { invited_per_item: invited_staff }

recorded:
  - fact: special_guardianship_panels
    from: booking
    where: { request_type: special_guardianship_support, status: listed }
    take: all
    member: panel_date
  - fact: special_guardianship_panels
    from: decision
    where: { request_type: special_guardianship_support, favourable: true, outside_panel: false }
    take: all
    member: panel_date
