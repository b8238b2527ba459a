# The Permanence Panel: when it sits, in which sessions, who belongs to it and who chairs.

values:
  papers_notice: 7 calendar_days

panels:
  permanence_panel:
    id: DER-PANEL
    stated_in: [DER-FREQUENCY-01, DER-FREQUENCY-02]
    sits: { monthly: last wednesday, on_bank_holiday: keep }
    members:
      - { role: deputy_head_of_service_fieldwork, clauses: [DER-MEMBERSHIP-01, DER-CHAIR-02] }
      - { role: head_of_service_specialist_services, clauses: [DER-MEMBERSHIP-01, DER-CHAIR-01] }
      - deputy_head_of_service_specialist_services
      - iro_representative
      - fostering_team_manager
      - { role: panel_administrator, part: support, clauses: [DER-MINUTES-01, DER-DISTRIBUTION-01] }
    hears: &requests [permanent_fostering_match, special_guardianship_support, staying_put]
    papers: { before: papers_notice }
    long:
      sessions:
        - code: permanent_fostering
          clauses: [DER-SLOT-01, DER-SLOT-03, DER-CHAIR-01]
          request_types: [permanent_fostering_match]
          chair: [head_of_service_specialist_services]
        - code: sgo_morning
          clauses: [DER-SLOT-01, DER-SLOT-02, DER-CHAIR-02]
          request_types: [special_guardianship_support]
          services: [locality_fieldwork]
          chair: [deputy_head_of_service_fieldwork]
          slot_minutes: &sgo_minutes 30
          starts_before: '12:00:00'
        - code: sgo_afternoon
          clauses: [DER-SLOT-01, DER-SLOT-02, DER-CHAIR-03]
          request_types: [special_guardianship_support]
          services: [children_in_care, idcs]
          chair: [head_of_service_specialist_services, deputy_head_of_service_specialist_services]
          chair_assumed: true
          slot_minutes: *sgo_minutes
          starts_from: '12:00:00'
        - code: staying_put
          clauses: [DER-SLOT-01, DER-SLOT-02, DER-SLOT-04, DER-CHAIR-03]
          request_types: [staying_put]
          chair: [head_of_service_specialist_services, deputy_head_of_service_specialist_services,
            deputy_head_of_service_fieldwork]
          chair_assumed: true
          slot_minutes: &staying_put_minutes 30

clauses:
- id: DER-ROLE-02
  at: Permanency Panel
  topic: role
  kind: text
  says: Permanency Panel and Permanence Panel are two names for the same panel.
  reading: The policy does not spell out IDCS, POF1 or BAAF, so these abbreviations are kept.
  values:
    abbreviations:
      HoS: "Head of Service"
      DHoS: "Deputy Head of Service"
      IRO: "Independent Reviewing Officer"
      DCC: "Derby City Council"
      IFA: "independent fostering agency"
      LAC: "looked-after child"
      CIC: "Children in Care"
      LCS: "the council's case recording system"
      SGO: "Special Guardianship Order"

- id: DER-MEMBERSHIP-01
  at: "Permanency Panel, opening para"
  topic: membership
  kind: data
  says: >-
    The panel has five members: the Head and the Deputy Head of Service for Specialist Services, the Deputy Head of
    Service for fieldwork, a representative of the independent reviewing officers, and the fostering team manager.
  reading: >-
    All five are members, but who attends depends on the session. Children's Fieldwork and Locality Fieldwork are read
    as the same post.
  held_in:
    - posts:
        panel: permanence_panel
        roles: [deputy_head_of_service_fieldwork, head_of_service_specialist_services,
          deputy_head_of_service_specialist_services, iro_representative, fostering_team_manager]
  values:
    roles:
      - deputy_head_of_service_fieldwork
      - head_of_service_specialist_services
      - deputy_head_of_service_specialist_services
      - iro_representative
      - fostering_team_manager

- id: DER-QUORUM-01
  at: "Appendix 3, items 1-4, with Permanency Panel, opening para"
  topic: quorum
  kind: rule
  says: >-
    The policy sets no quorum. Attendance at each session is compared with the people whom the policy names for it, and
    absent members are listed.
  reading: >-
    Appendix 3 differs from the general list of members. People named in Appendix 3 are required, and people who are
    only on the general list are expected. An absence is reported but never blocks a decision. If no session is given, a
    match or a Staying Put case is checked against the only session that can hear it. A substitute can represent the
    IRO Service, but cannot stand in for a named post.
  values:
    quorum_number: null
    sessions:
      permanent_fostering:
        required:
          - head_of_service_specialist_services
          - deputy_head_of_service_specialist_services
          - iro_representative
        expected: [fostering_team_manager]
      sgo_morning: { required: [deputy_head_of_service_fieldwork, iro_representative], expected: [] }
      sgo_afternoon:
        required: [iro_representative]
        required_one_of: [[head_of_service_specialist_services, deputy_head_of_service_specialist_services]]
        expected: []
      staying_put:
        required: []
        required_one_of:
          - [head_of_service_specialist_services, deputy_head_of_service_specialist_services, deputy_head_of_service_fieldwork]
        expected: []

- id: DER-FREQUENCY-01
  at: "Permanency Panel, opening para"
  topic: frequency
  kind: rule
  says: The panel meets in every calendar month.
  reading: If no sittings have been entered, the last Wednesday of each month is assumed, so no month is missed.
  values:
    every: 1
    unit: calendar_months

- id: DER-FREQUENCY-02
  at: "Appendix 3, item 1"
  topic: frequency
  kind: rule
  says: The panel meets on the last Wednesday of the month.
  reading: >-
    The policy does not mention bank holidays, so a sitting on one keeps its date and is marked. A sitting on another
    day is accepted and flagged.
  values:
    weekday: wednesday
    position: last
    period: calendar_month

- id: DER-ROLE-03
  at: "Permanency Panel, first list, item 1"
  topic: role
  kind: data
  says: The panel ratifies matches with permanent foster carers, whether they are agency carers or Derby's own.
  held_in:
    - requests: { panel: permanence_panel, types: [permanent_fostering_match] }
    - fact: { fact: provider_type, codes: [ifa, in_house] }
  values:
    request_type: permanent_fostering_match
    provider_types: [ifa, in_house]

- id: DER-ROLE-04
  at: "Permanency Panel, first list, item 2"
  topic: role
  kind: data
  says: The panel ratifies Staying Put arrangements.
  held_in:
    - requests: { panel: permanence_panel, types: [staying_put] }
  values:
    request_type: staying_put

- id: DER-ROLE-05
  at: "Permanency Panel, first list, item 3"
  topic: role
  kind: data
  says: The panel ratifies Special Guardianship assessments with their support plans.
  held_in:
    - requests: { panel: permanence_panel, types: [special_guardianship_support] }
    - entries: { clause: DER-PAPERWORK-13, entries: [baaf_form_c, sgo_support_plan] }
  values:
    request_type: special_guardianship_support

- id: DER-ROLE-06
  at: "Permanency Panel, first list, item 4"
  topic: role
  kind: data
  says: The panel takes account of the good practice guide in Appendix 1.
  held_in:
    - form: { form: good_practice_note, fields: [consideredPoints, comment] }
  values:
    guidance:
      - DER-GUIDANCE-01
      - DER-GUIDANCE-02
      - DER-GUIDANCE-03
      - DER-GUIDANCE-04
      - DER-GUIDANCE-05
      - DER-GUIDANCE-06
      - DER-GUIDANCE-07
      - DER-GUIDANCE-08

- id: DER-ROLE-07
  at: "Permanency Panel, first list"
  topic: role
  kind: rule
  says: The panel hears only permanent fostering matches, Staying Put arrangements and Special Guardianship cases.
  reading: >-
    Child Arrangements are a permanence option, but they are not among the panel's tasks. A case that follows a revoked
    Placement Order is booked as a permanent fostering match.
  values:
    request_types: [permanent_fostering_match, staying_put, special_guardianship_support]

- id: DER-SLOT-01
  at: "Appendix 3, items 1-4"
  topic: slot
  kind: rule
  says: >-
    A panel day has four sessions: permanent fostering, Special Guardianship for Locality (morning), Special
    Guardianship for Children in Care and IDCS (afternoon), and Staying Put.
  reading: >-
    The policy gives no times. A morning slot starts before noon, and an afternoon slot at noon or later. The other two
    sessions may be at any time.
  values:
    sessions:
      permanent_fostering: { request_type: permanent_fostering_match }
      sgo_morning: { request_type: special_guardianship_support, services: [locality_fieldwork] }
      sgo_afternoon: { request_type: special_guardianship_support, services: [children_in_care, idcs] }
      staying_put: { request_type: staying_put }

- id: DER-SLOT-02
  at: "Appendix 3, items 2-4"
  topic: slot
  kind: rule
  says: Each Special Guardianship or Staying Put case has a slot of 30 minutes.
  reading: >-
    A slot may start at the time when another ends. An item's slot is checked against the slots that are already booked.
  values:
    slot_minutes: &slot_minutes { special_guardianship_support: *sgo_minutes, staying_put: *staying_put_minutes }

- id: DER-SLOT-03
  at: "Appendix 3, item 1"
  topic: slot
  kind: data
  says: Every panel day has slots for permanent fostering cases.
  held_in:
    - operation: { operation: createBooking, member: /session }
    - fact: { fact: session, codes: [permanent_fostering] }
  values:
    session: permanent_fostering

- id: DER-SLOT-04
  at: "Appendix 3, item 4"
  topic: slot
  kind: data
  says: There are slots for Staying Put cases every month.
  held_in:
    - operation: { operation: createBooking, member: /session }
    - fact: { fact: session, codes: [staying_put] }
  values:
    session: staying_put
    per: calendar_month

- id: DER-SLOT-05
  at: "Appendix 3, item 1"
  topic: slot
  kind: data
  says: The policy does not say how long a permanent fostering slot is.
  reading: Thirty minutes are assumed, as for the other cases. This is a setting.
  held_in:
    - operation: { operation: createBooking, member: /slotStartTime }
    - operation: { operation: createBooking, member: /slotEndTime }
    - values: { names: [slot_minutes, default_minutes] }
  values:
    slot_minutes: null
    default_minutes: 30
    default_is_assumption: true

- id: DER-CHAIR-01
  at: "Appendix 3, item 1"
  topic: chair
  kind: rule
  says: The Head of Service for Specialist Services chairs the permanent fostering session.
  reading: The policy names no deputy. Another chair is accepted and flagged.
  values:
    session: permanent_fostering
    chair: [head_of_service_specialist_services]

- id: DER-CHAIR-02
  at: "Appendix 3, item 2"
  topic: chair
  kind: rule
  says: >-
    The Deputy Head of Service for Locality Fieldwork chairs the morning session, supported by a representative of the
    independent reviewing officers.
  values:
    session: sgo_morning
    chair: [deputy_head_of_service_fieldwork]
    supported_by: [iro_representative]

- id: DER-CHAIR-03
  at: "Appendix 3, items 3-4"
  topic: chair
  kind: data
  says: The policy does not say who chairs the afternoon session or the Staying Put session.
  reading: >-
    Specialist Services is assumed to chair them, because it includes Children in Care. The person who is recorded as
    chair is accepted.
  held_in:
    - operation: { operation: recordAttendance, member: /chair }
    - operation: { operation: recordAttendance, member: /sessionChairs }
    - fact: { fact: chair, codes: [head_of_service_specialist_services, deputy_head_of_service_specialist_services] }
    - values: { names: [sgo_afternoon, staying_put] }
  values:
    sgo_afternoon:
      default: head_of_service_specialist_services
      accepted: [head_of_service_specialist_services, deputy_head_of_service_specialist_services]
      assumed: true
    staying_put:
      default: head_of_service_specialist_services
      accepted:
        - head_of_service_specialist_services
        - deputy_head_of_service_specialist_services
        - deputy_head_of_service_fieldwork
      assumed: true

derived:
  substitutes_for_iro_service:
    means: Those who attend in place of the representative of the IRO Service.
    entries: [present, attended]
    where: [{ member: substitute_for, is: iro_representative }, { member: attendance_type, is: substitute }]
    if_unknown: ignore

rules:
  # Who must be there, by session. An absence does not block a decision.
  - clauses: [DER-QUORUM-01]
    concerns: &an_attendance
      any:
        - { fact: present, absent: false }
        - { fact: attended, absent: false }
    when: { fact: session, known: true }
    states: { quorum_number: null, decision_recordable: true }
    settled_by: [present]
    certain_when: { fact: attended, absent: false }
    rule:
      checklist:
        given: [present, attended, chair]
        required_by:
          fact: session
          lists:
            permanent_fostering: &fostering_required
              - head_of_service_specialist_services
              - deputy_head_of_service_specialist_services
              - &from_the_iro_service
                item: iro_representative
                when: { fact: substitutes_for_iro_service, known: false }
            sgo_morning: [deputy_head_of_service_fieldwork, *from_the_iro_service]
            sgo_afternoon:
              - *from_the_iro_service
              - any_of: [head_of_service_specialist_services, deputy_head_of_service_specialist_services]
            staying_put: &staying_put_required
              - any_of: [head_of_service_specialist_services, deputy_head_of_service_specialist_services,
                  deputy_head_of_service_fieldwork]
        flag: required_member_missing
        returns: { missing: missing_required }

  # People who are only on the general list of members are expected, not required.
  - clauses: [DER-QUORUM-01]
    concerns: *an_attendance
    when: { fact: session, known: true }
    severity: information
    settled_by: [present]
    certain_when: { fact: attended, absent: false }
    rule:
      checklist:
        given: [present, attended, chair]
        required_by:
          fact: session
          lists:
            permanent_fostering: &fostering_expected [fostering_team_manager]
        flag: expected_member_missing
        returns: { missing: missing_expected }

  # Where no session is named, these two kinds of case have only one.
  - clauses: [DER-QUORUM-01]
    concerns: *an_attendance
    when: &session_by_request
      all:
        - { fact: session, absent: true }
        - { fact: request_type, one_of: [permanent_fostering_match, staying_put] }
    states: { quorum_number: null, decision_recordable: true }
    settled_by: [present]
    certain_when: { fact: attended, absent: false }
    rule:
      checklist:
        given: [present, attended, chair]
        required_by:
          fact: request_type
          lists: { permanent_fostering_match: *fostering_required, staying_put: *staying_put_required }
        flag: required_member_missing
        returns: { missing: missing_required }
  - clauses: [DER-QUORUM-01]
    concerns: *an_attendance
    when: *session_by_request
    severity: information
    settled_by: [present]
    certain_when: { fact: attended, absent: false }
    rule:
      checklist:
        given: [present, attended, chair]
        required_by:
          fact: request_type
          lists: { permanent_fostering_match: *fostering_expected }
        flag: expected_member_missing
        returns: { missing: missing_expected }

  # The sittings that were entered, month by month.
  - clauses: [DER-FREQUENCY-01]
    when: { fact: panel_dates, absent: false }
    otherwise: { months_without_panel: [] }
    rule:
      every_month: { events: panel_dates, flag: no_panel_in_month, returns: months_without_panel }

  - clauses: [DER-FREQUENCY-02]
    rule:
      sitting_calendar:
        flag_date: off_pattern_panel_date
        returns: { dates: panel_dates, non_working: non_working_day_dates, non_working_day: non_working_day }

  - clauses: [DER-ROLE-07]
    also: [booking]
    rule:
      closed_list:
        fact: request_type
        allowed: *requests
        error: request_type_not_panel_business
        returns: { accepted: accepted, error: error }

  # The sessions are defined with the panel above.
  - clauses: [DER-SLOT-01]
    also: [booking]
    when: { not: &only_a_start { all: [{ fact: item_status, absent: true }, { fact: slot_starts_at, absent: true },
      { fact: starts_at, absent: false }] } }
    rule:
      session_of: { slot_starts_at: slot_starts_at, flag: wrong_session, returns: session }

  # Before an item is on the list and has a slot, the start of its session has to fit.
  - clauses: [DER-SLOT-01]
    also: [booking]
    when: *only_a_start
    rule:
      session_of: { slot_starts_at: starts_at, flag: wrong_session, returns: session }

  - clauses: [DER-SLOT-02]
    also: [booking]
    concerns: &some_slots
      any:
        - { fact: cases, absent: false }
        - { fact: taken_slots, absent: false }
    when: { not: &only_an_own_slot { all: [{ fact: starts_at, absent: true }, { fact: slot_starts_at, absent: false }] } }
    rule:
      slots:
        minutes: *slot_minutes
        start: starts_at
        cases: cases
        taken: taken_slots
        overlap: slot_overlap
        returns: slots

  # The slot of one item, if the start of its session is not given.
  - clauses: [DER-SLOT-02]
    also: [booking]
    concerns: *some_slots
    when: *only_an_own_slot
    rule:
      slots:
        minutes: *slot_minutes
        start: slot_starts_at
        cases: cases
        taken: taken_slots
        overlap: slot_overlap
        returns: slots

  # The server refuses a stored slot that overlaps another, and accepts one of any length (src/rules/slot_length.rs).
  - clauses: [DER-SLOT-02]
    also: [booking]
    concerns: &a_stored_slot
      all:
        - { fact: has_social_worker, absent: false }
        - { fact: request_type, one_of: [special_guardianship_support, staying_put] }
    when: *a_stored_slot
    responsible: panel_administrator
    rule:
      coded: { name: slot_length, reads: [request_type, slot_starts_at, slot_ends_at] }

  - clauses: [DER-CHAIR-01]
    when:
      any:
        - { fact: session, is: permanent_fostering }
        - all:
            - { fact: session, known: false }
            - { fact: request_type, is: permanent_fostering_match }
    rule:
      closed_list:
        fact: chair
        allowed: [head_of_service_specialist_services]
        error: chair_not_as_policy
        effect: flag

  - clauses: [DER-CHAIR-02]
    when:
      any:
        - { fact: session, is: sgo_morning }
        - all:
            - { fact: session, known: false }
            - { fact: request_type, is: special_guardianship_support }
            - { fact: service, is: locality_fieldwork }
    rule:
      closed_list:
        fact: chair
        allowed: [deputy_head_of_service_fieldwork]
        error: chair_not_as_policy
        effect: flag
