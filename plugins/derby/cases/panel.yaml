# The panel: sittings, sessions, members and chairs.

# DER-QUORUM-01: who is missing, by session
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: two of three for permanent fostering
  facts:
    session: permanent_fostering
    present: [head_of_service_specialist_services, deputy_head_of_service_specialist_services]
  results:
    missing_required: [iro_representative]
    missing_expected: [fostering_team_manager]
    decision_recordable: true
    quorum_number: null
  findings: [required_member_missing, expected_member_missing]
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: everybody
  facts:
    session: permanent_fostering
    present:
      - head_of_service_specialist_services
      - deputy_head_of_service_specialist_services
      - iro_representative
      - fostering_team_manager
  results: { missing_required: [], missing_expected: [] }
  findings: []
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: only the expected one is away
  facts:
    session: permanent_fostering
    present: [head_of_service_specialist_services, deputy_head_of_service_specialist_services, iro_representative]
  results: { missing_required: [], missing_expected: [fostering_team_manager] }
  findings: [expected_member_missing]
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: the morning
  facts: { session: sgo_morning, present: [{ role: head_of_service_specialist_services }] }
  results: { missing_required: [deputy_head_of_service_fieldwork, iro_representative], missing_expected: [] }
  findings: [required_member_missing]
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: the afternoon without either head
  facts: { session: sgo_afternoon, present: [iro_representative] }
  results: { missing_required: [head_of_service_specialist_services|deputy_head_of_service_specialist_services] }
  findings: [required_member_missing]
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: the afternoon with the deputy
  facts: { session: sgo_afternoon, present: [deputy_head_of_service_specialist_services, iro_representative] }
  results: { missing_required: [] }
  findings: []
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: Staying Put with one of three
  facts: { session: staying_put, attended: [deputy_head_of_service_fieldwork] }
  results: { missing_required: [] }
  findings: []
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: Staying Put with no one
  facts: { session: staying_put, present: [] }
  results:
    missing_required:
      - head_of_service_specialist_services|deputy_head_of_service_specialist_services|deputy_head_of_service_fieldwork
    decision_recordable: true
  findings: [required_member_missing]
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: the chair is there too
  facts: { session: staying_put, present: [], chair: head_of_service_specialist_services }
  results: { missing_required: [] }
  findings: []
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: a Staying Put case has only one session
  facts: { request_type: staying_put, present: [iro_representative, fostering_team_manager] }
  results:
    missing_required:
      - head_of_service_specialist_services|deputy_head_of_service_specialist_services|deputy_head_of_service_fieldwork
    missing_expected: []
    decision_recordable: true
  findings: [required_member_missing]
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: a match has only one session
  facts:
    request_type: permanent_fostering_match
    present: [head_of_service_specialist_services, deputy_head_of_service_specialist_services, iro_representative]
  results: { missing_required: [], missing_expected: [fostering_team_manager] }
  findings: [expected_member_missing]
- clause: DER-QUORUM-01
  as_of: 2025-06-25
  about: attendance is not recorded
  facts: { session: sgo_morning }
  results: { missing_required: [deputy_head_of_service_fieldwork, iro_representative] }
  findings: [required_member_missing]
  certainty: cannot_be_known

# DER-FREQUENCY-01: every month
- clause: DER-FREQUENCY-01
  as_of: 2025-06-25
  about: February is without
  facts: { from: 2025-01-01, to: 2025-03-31, panel_dates: [2025-01-29, 2025-03-26] }
  results: { months_without_panel: [2025-02] }
  findings: [no_panel_in_month]
- clause: DER-FREQUENCY-01
  as_of: 2025-06-25
  about: off the pattern is still a panel
  facts: { from: 2025-01-01, to: 2025-03-31, panel_dates: [2025-01-02, 2025-02-28, 2025-03-26] }
  results: { months_without_panel: [] }
  findings: []
- clause: DER-FREQUENCY-01
  as_of: 2025-06-25
  about: two in a month do not make up for the next
  facts: { from: 2024-11-01, to: 2025-01-31, panel_dates: [2024-11-06, 2024-11-27] }
  results: { months_without_panel: [2024-12, 2025-01] }
  findings: [no_panel_in_month]
- clause: DER-FREQUENCY-01
  as_of: 2025-04-01
  about: the pattern alone has a panel in every month
  facts: { from: 2025-01-01, to: 2025-03-31 }
  results: { months_without_panel: [] }
  findings: []
- clause: DER-FREQUENCY-01
  as_of: 2025-04-01
  about: known that none was entered
  facts: { from: 2024-12-31, to: 2025-01-01, panel_dates: [] }
  results: { months_without_panel: [2024-12, 2025-01] }
  findings: [no_panel_in_month]

# DER-FREQUENCY-02: the last Wednesday
- clause: DER-FREQUENCY-02
  as_of: 2025-06-25
  about: the year 2025
  facts: { year: 2025 }
  results:
    panel_dates:
      - 2025-01-29
      - 2025-02-26
      - 2025-03-26
      - 2025-04-30
      - 2025-05-28
      - 2025-06-25
      - 2025-07-30
      - 2025-08-27
      - 2025-09-24
      - 2025-10-29
      - 2025-11-26
      - 2025-12-31
    non_working_day_dates: []
  findings: []
- clause: DER-FREQUENCY-02
  as_of: 2025-06-25
  about: Christmas Day is kept and marked
  facts: { from: 2024-12-01, to: 2024-12-31 }
  results: { panel_dates: [2024-12-25], non_working_day_dates: [2024-12-25] }
  findings: []
- clause: DER-FREQUENCY-02
  as_of: 2025-06-25
  about: a sitting off the pattern
  facts: { panel_date: 2025-12-17 }
  results: { non_working_day: false }
  findings: [off_pattern_panel_date]
- clause: DER-FREQUENCY-02
  as_of: 2025-06-25
  about: a sitting on it
  facts: { panel_date: 2025-12-31 }
  findings: []
- clause: DER-FREQUENCY-02
  as_of: 2025-06-25
  about: a leap February
  facts: { month: 2028-02 }
  results: { panel_dates: [2028-02-23] }
  findings: []

# DER-SLOT-01: which session
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: IDCS in the afternoon
  facts: { request_type: special_guardianship_support, service: idcs }
  results: { session: sgo_afternoon }
  findings: []
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: IDCS put into the morning
  facts: { request_type: special_guardianship_support, service: idcs, session: sgo_morning }
  results: { session: sgo_afternoon }
  findings: [wrong_session]
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: Children in Care in the afternoon
  facts: { request_type: special_guardianship_support, service: children_in_care, session: sgo_afternoon }
  results: { session: sgo_afternoon }
  findings: []
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: Locality in the morning
  facts: { request_type: special_guardianship_support, service: locality_fieldwork, slot_starts_at: '11:30' }
  results: { session: sgo_morning }
  findings: []
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: noon is not in the morning
  facts: { request_type: special_guardianship_support, service: locality_fieldwork, slot_starts_at: '12:00' }
  results: { session: sgo_morning }
  findings: [wrong_session]
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: a match
  facts: { request_type: permanent_fostering_match, service: locality_fieldwork }
  results: { session: permanent_fostering }
  findings: []
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: Staying Put at any time
  facts: { request_type: staying_put, slot_starts_at: '15:30' }
  results: { session: staying_put }
  findings: []
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: a match put with Staying Put
  facts: { request_type: permanent_fostering_match, session: staying_put }
  results: { session: permanent_fostering }
  findings: [wrong_session]

- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: a minute before noon is not in the afternoon
  facts: { request_type: special_guardianship_support, service: children_in_care, slot_starts_at: '11:59' }
  results: { session: sgo_afternoon }
  findings: [wrong_session]
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: noon in Derby, given in another zone in summer
  facts:
    request_type: special_guardianship_support
    service: locality_fieldwork
    slot_starts_at: '2025-06-25T11:00:00Z'
  results: { session: sgo_morning }
  findings: [wrong_session]
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: the service is not given, and the session is one of neither
  facts: { request_type: special_guardianship_support, session: permanent_fostering }
  results: { session: null }
  findings: [wrong_session]
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: a session that starts in the morning is not in the afternoon
  facts: { request_type: special_guardianship_support, service: idcs, starts_at: '11:30' }
  results: { session: sgo_afternoon }
  findings: [wrong_session]
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: when the panel starts does not matter
  facts: { request_type: special_guardianship_support, service: idcs, panel_time: '09:00', slot_starts_at: '13:15' }
  results: { session: sgo_afternoon }
  findings: []
- clause: DER-SLOT-01
  as_of: 2025-06-25
  about: on the list and without a slot, whenever the panel starts
  facts: { request_type: special_guardianship_support, service: idcs, item_status: listed, starts_at: '09:30' }
  results: { session: sgo_afternoon }
  findings: []

# DER-SLOT-02: half an hour each
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: two cases from one o'clock
  facts: { request_type: special_guardianship_support, session: sgo_afternoon, starts_at: '13:00', cases: 2 }
  results: { slots: [{ starts_at: '13:00', ends_at: '13:30' }, { starts_at: '13:30', ends_at: '14:00' }] }
  findings: []
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: one Staying Put case
  facts: { request_type: staying_put, starts_at: '09:45', cases: 1 }
  results: { slots: [{ starts_at: '09:45', ends_at: '10:15' }] }
  findings: []
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: two that overlap by a minute
  facts: { request_type: staying_put, taken_slots: [{ starts_at: '10:00' }, { starts_at: '10:29' }] }
  findings: [slot_overlap]
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: two that touch
  facts: { request_type: staying_put, taken_slots: [{ starts_at: '10:30' }, { starts_at: '10:00' }] }
  findings: []

- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: a new slot runs into one that is taken
  facts: { request_type: staying_put, slot_starts_at: '12:31', taken_slots: [{ starts_at: '13:00', ends_at: '13:30' }] }
  findings: [slot_overlap]
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: a new slot follows one that is taken
  facts: { request_type: staying_put, slot_starts_at: '13:30', taken_slots: ['13:00'] }
  findings: []
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: the cases themselves are given
  facts: { request_type: staying_put, starts_at: '15:45', cases: [C1, C2] }
  results: { slots: [{ starts_at: '15:45', ends_at: '16:15' }, { starts_at: '16:15', ends_at: '16:45' }] }
  findings: []
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: two cases a quarter of an hour apart
  facts:
    slots: [{ case: C1, starts_at: '13:00', ends_at: '13:30' }, { case: C2, starts_at: '13:15', ends_at: '13:45' }]
  findings: [slot_overlap]
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: the slot of one item
  facts: { request_type: special_guardianship_support, slot_starts_at: '09:30', taken_slots: ['09:00', '10:00'] }
  results: { slots: [{ starts_at: '09:30', ends_at: '10:00' }] }
  findings: []
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: an item on the list is itself among the booked slots
  facts:
    request_type: staying_put
    item_status: listed
    slot_starts_at: '13:00'
    taken_slots: [{ starts_at: '13:00', ends_at: '13:30' }]
  findings: []
- clause: DER-SLOT-02
  as_of: 2025-06-25
  about: two items on the list at the same time
  facts:
    request_type: staying_put
    item_status: listed
    slot_starts_at: '13:00'
    taken_slots: [{ starts_at: '13:00', ends_at: '13:30' }, { starts_at: '13:00', ends_at: '13:30' }]
  findings: [slot_overlap]

# DER-CHAIR-01 and 02
- clause: DER-CHAIR-01
  as_of: 2025-06-25
  about: another chair
  facts: { session: permanent_fostering, chair: deputy_head_of_service_fieldwork, panel_date: 2025-06-25 }
  findings: [chair_not_as_policy]
- clause: DER-CHAIR-01
  as_of: 2025-06-25
  about: even the deputy of the same service
  facts: { session: permanent_fostering, chair: deputy_head_of_service_specialist_services }
  findings: [chair_not_as_policy]
- clause: DER-CHAIR-01
  as_of: 2025-06-25
  about: as the policy has it
  facts: { session: permanent_fostering, chair: head_of_service_specialist_services }
  findings: []
- clause: DER-CHAIR-01
  as_of: 2025-06-25
  about: the rule does not apply to another session
  facts: { session: sgo_afternoon, chair: deputy_head_of_service_fieldwork }
  findings: []
- clause: DER-CHAIR-02
  as_of: 2025-06-25
  about: another chair
  facts: { session: sgo_morning, chair: head_of_service_specialist_services }
  findings: [chair_not_as_policy]
- clause: DER-CHAIR-02
  as_of: 2025-06-25
  about: as the policy has it
  facts: { session: sgo_morning, chair: deputy_head_of_service_fieldwork }
  findings: []
- clause: DER-CHAIR-01
  as_of: 2025-06-25
  about: the request type implies the session
  facts: { request_type: permanent_fostering_match, chair: deputy_head_of_service_specialist_services }
  findings: [chair_not_as_policy]
- clause: DER-CHAIR-01
  as_of: 2025-06-25
  about: no one in the chair yet
  facts: { session: permanent_fostering, chair: null }
  findings: []
- clause: DER-CHAIR-02
  as_of: 2025-06-25
  about: request type and service imply the session
  facts:
    request_type: special_guardianship_support
    service: locality_fieldwork
    chair: head_of_service_specialist_services
  findings: [chair_not_as_policy]
- clause: DER-CHAIR-02
  as_of: 2025-06-25
  about: another service is heard in the afternoon
  facts:
    request_type: special_guardianship_support
    service: children_in_care
    chair: head_of_service_specialist_services
  findings: []
- clause: DER-FREQUENCY-01
  as_of: 2025-06-25
  about: the period in months, as a record
  facts: { period: { from: 2025-01, to: 2025-03 }, panel_dates: [2025-01-29, 2025-03-26] }
  results: { months_without_panel: [2025-02] }
  findings: [no_panel_in_month]
- clause: DER-FREQUENCY-01
  as_of: 2025-06-25
  about: a period that ends before it starts has no month
  facts: { from: 2025-03-31, to: 2025-03-01, panel_dates: [2025-01-29] }
  results: { months_without_panel: [] }
  findings: []
