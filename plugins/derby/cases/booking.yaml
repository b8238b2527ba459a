# How a case is booked onto a panel, and who attends.

# DER-BOOKING-01: the first panel whose papers are not yet due
- clause: DER-BOOKING-01
  as_of: 2025-05-20
  about: agreed in time for May
  facts: { option: permanent_fostering, care_plan_agreed_on: 2025-05-19 }
  results: { target_panel_on: 2025-05-28 }
  findings: [permanent_fostering_not_booked]
- clause: DER-BOOKING-01
  as_of: 2025-05-23
  about: agreed a day too late for May
  facts: { option: permanent_fostering, care_plan_agreed_on: 2025-05-22, panel_date: null }
  results: { target_panel_on: 2025-06-25 }
  findings: [permanent_fostering_not_booked]
  certainty: certain
- clause: DER-BOOKING-01
  as_of: 2025-05-23
  about: agreed on the day papers are due
  facts: { option: permanent_fostering, care_plan_agreed_on: 2025-05-21, panel_date: 2025-05-28 }
  results: { target_panel_on: 2025-05-28 }
  findings: []
- clause: DER-BOOKING-01
  as_of: 2025-05-23
  about: booked a month later
  facts: { option: permanent_fostering, care_plan_agreed_on: 2025-05-19, panel_date: 2025-06-25 }
  results: { target_panel_on: 2025-05-28 }
  findings: [permanent_fostering_not_booked]
- clause: DER-BOOKING-01
  as_of: 2025-05-23
  about: another plan
  facts: { option: adoption, care_plan_agreed_on: 2025-05-19 }
  results: { target_panel_on: null }
  findings: []
- clause: DER-BOOKING-01
  as_of: 2025-05-23
  about: not agreed yet
  facts: { option: permanent_fostering, care_plan_agreed_on: null }
  findings: []
- clause: DER-BOOKING-01
  as_of: 2025-12-23
  about: over the turn of the year
  facts: { option: permanent_fostering, care_plan_agreed_on: 2025-12-25 }
  findings: []
- clause: DER-BOOKING-01
  as_of: 2025-12-27
  about: agreed on Christmas Day
  facts: { option: permanent_fostering, care_plan_agreed_on: 2025-12-25 }
  results: { target_panel_on: 2026-01-28 }
  findings: [permanent_fostering_not_booked]

# DER-BOOKING-03: deferred, so the next panel with room
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: the month after
  facts: { deferred_on: 2025-10-29 }
  results: { target_panel_on: 2025-11-26 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: by the sitting that deferred it
  facts: { outcome: deferred, panel_date: 2025-12-31 }
  results: { target_panel_on: 2026-01-28 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: November is full
  facts: { deferred_on: 2025-10-29, full_sittings: [2025-11-26] }
  results: { target_panel_on: 2025-12-31 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: the session's room is used up
  facts:
    deferred_on: 2025-10-29
    session: staying_put
    slot_capacity: 2
    bookings: [{ panel_date: 2025-11-26, session: staying_put }, { panel_date: 2025-11-26, session: staying_put }]
  results: { target_panel_on: 2025-12-31 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: another session's room is not
  facts:
    deferred_on: 2025-10-29
    request_type: staying_put
    slot_capacity: 2
    bookings: [{ panel_date: 2025-11-26, session: staying_put }, { panel_date: 2025-11-26, session: sgo_morning }]
  results: { target_panel_on: 2025-11-26 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: by the schedule as it is
  facts: { deferred_on: 2025-10-29, panel_dates: [2025-10-29, 2025-12-10] }
  results: { target_panel_on: 2025-12-10 }
  findings: []

- clause: DER-BOOKING-03
  as_of: 2024-11-28
  about: Christmas Day is kept
  facts: { outcome: deferred, panel_date: 2024-11-27 }
  results: { target_panel_on: 2024-12-25 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: only the day of the decision is given
  facts: { outcome: deferred, decided_on: 2025-10-29, request_type: permanent_fostering_match }
  results: { target_panel_on: 2025-11-26 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: approved, so nothing comes back
  facts: { outcome: approved, panel_date: 2025-10-29 }
  results: { target_panel_on: null }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: no outcome, so nothing comes back
  facts: { outcome: null, panel_date: 2025-10-29 }
  results: { target_panel_on: null }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: room set for one session
  facts:
    outcome: deferred
    panel_date: 2025-10-29
    request_type: staying_put
    slot_capacity: { staying_put: 1, sgo_morning: 4 }
    bookings: [{ panel_date: 2025-11-26, session: staying_put }]
  results: { target_panel_on: 2025-12-31 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: bookings given by kind of case
  facts:
    outcome: deferred
    panel_date: 2025-10-29
    request_type: special_guardianship_support
    service: idcs
    slot_capacity: 1
    bookings:
      - { panel_date: 2025-11-26, request_type: special_guardianship_support, service: locality_fieldwork }
      - { panel_date: 2025-12-31, request_type: special_guardianship_support, service: children_in_care }
  results: { target_panel_on: 2025-11-26 }
  findings: []
- clause: DER-BOOKING-03
  as_of: 2025-10-30
  about: no slot of its session is free
  facts:
    outcome: deferred
    panel_date: 2025-10-29
    request_type: staying_put
    free_slots:
      - { panel_date: 2025-11-26, session: staying_put, free: 0 }
      - { panel_date: 2025-11-26, session: sgo_morning, free: 2 }
  results: { target_panel_on: 2025-12-31 }
  findings: []

# DER-BOOKING-04: the social worker books
- clause: DER-BOOKING-04
  as_of: 2025-10-30
  about: the team manager did
  facts: { requested_by: team_manager }
  results: { accepted: true }
  findings: [booked_by_other_role]
- clause: DER-BOOKING-04
  as_of: 2025-10-30
  about: the social worker did
  facts: { requested_by: social_worker }
  results: { accepted: true }
  findings: []

- clause: DER-BOOKING-04
  as_of: 2025-10-30
  about: the supervising social worker did, by telephone
  facts: { requested_by: supervising_social_worker, channel: phone }
  results: { accepted: true }
  findings: [booked_by_other_role]

# DER-BOOKING-05: a reminder two weeks before
- clause: DER-BOOKING-05
  as_of: 2025-10-30
  about: booked early
  facts: { panel_date: 2025-11-26, booked_on: 2025-10-30, request_type: staying_put }
  results:
    reminder_on: 2025-11-12
    documents_requested: [living_together_agreement, staying_put_proposal, latest_pathway_plan]
  findings: []
- clause: DER-BOOKING-05
  as_of: 2025-11-14
  about: booked late
  facts: { panel_date: 2025-11-26, booked_on: 2025-11-14 }
  results: { reminder_on: 2025-11-14 }
  findings: []
- clause: DER-BOOKING-05
  as_of: 2025-11-14
  about: booked on the day of the reminder
  facts: { panel_date: 2025-11-26, booked_on: 2025-11-12 }
  results: { reminder_on: 2025-11-12 }
  findings: []
- clause: DER-BOOKING-05
  as_of: 2025-11-14
  about: papers of a match
  facts: { panel_date: 2025-11-26, request_type: permanent_fostering_match }
  results:
    documents_requested:
      - updated_single_assessment
      - child_chronology
      - last_statutory_review_minutes
      - agency_ssw_report
  findings: []
- clause: DER-BOOKING-05
  as_of: 2025-11-14
  about: papers for agency carers who want Special Guardianship
  facts: { panel_date: 2025-11-26, request_type: special_guardianship_support, provider_type: ifa }
  results: { documents_requested: [baaf_form_c, sgo_support_plan, sgo_financial_form_hos_approved] }
  findings: []

- clause: DER-BOOKING-05
  as_of: 2024-11-14
  about: a reminder due on Christmas Day stays and is marked
  facts: { panel_date: 2025-01-08, booked_on: 2024-11-10 }
  results: { reminder_on: 2024-12-25, non_working_day: true }
  findings: []
- clause: DER-BOOKING-05
  as_of: 2024-01-14
  about: over the end of a leap February
  facts: { panel_date: 2024-03-13, booked_on: 2024-01-10 }
  results: { reminder_on: 2024-02-28, non_working_day: false }
  findings: []
- clause: DER-BOOKING-05
  as_of: 2025-11-26
  about: booked on the day of the panel
  facts: { panel_date: 2025-11-26, booked_on: 2025-11-26, request_type: special_guardianship_support }
  results: { reminder_on: 2025-11-26, documents_requested: [baaf_form_c, sgo_support_plan] }
  findings: []

# DER-ATTENDANCE-01: three roles after a revocation
- clause: DER-ATTENDANCE-01
  as_of: 2025-11-26
  about: neither service's social worker
  facts: { follows_placement_order_revocation: true, attended: [supervising_social_worker, adoption_social_worker] }
  results: { missing_roles: [children_in_care_social_worker|locality_social_worker] }
  findings: [required_attendee_missing]
- clause: DER-ATTENDANCE-01
  as_of: 2025-11-26
  about: Locality's will do
  facts:
    placement_order_revoked_on: 2025-05-01
    attended: [supervising_social_worker, adoption_social_worker, { role: locality_social_worker, mode: remote }]
  results: { missing_roles: [] }
  findings: []
- clause: DER-ATTENDANCE-01
  as_of: 2025-11-26
  about: no one
  facts: { placement_order_revoked_on: 2025-05-01, attended: [] }
  results:
    missing_roles:
      - supervising_social_worker
      - adoption_social_worker
      - children_in_care_social_worker|locality_social_worker
  findings: [required_attendee_missing]
- clause: DER-ATTENDANCE-01
  as_of: 2025-11-26
  about: an ordinary item
  facts: { follows_placement_order_revocation: false, attended: [] }
  findings: []
- clause: DER-ATTENDANCE-01
  as_of: 2025-07-30
  about: known not to follow a revocation
  facts: { placement_order_revoked_on: null, attended: [] }
  results: { missing_roles: [] }
  findings: []
- clause: DER-ATTENDANCE-01
  as_of: 2025-07-30
  about: revoked only tomorrow
  facts: { placement_order_revoked_on: 2025-07-31, attended: [] }
  results: { missing_roles: [] }
  findings: []
- clause: DER-ATTENDANCE-01
  as_of: 2025-07-30
  about: attendance is not recorded
  facts: { follows_placement_order_revocation: true }
  findings: [required_attendee_missing]
  certainty: cannot_be_known

# DER-ATTENDANCE-02: the social worker joins remotely
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: no social worker
  facts: { request_type: special_guardianship_support, attended: [iro_representative] }
  results: { missing_roles: [social_worker] }
  findings: [required_attendee_missing]
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: remotely
  facts: { request_type: special_guardianship_support, attended: [{ role: social_worker, mode: remote }] }
  results: { missing_roles: [] }
  findings: []
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: in person
  facts: { request_type: special_guardianship_support, attended: [{ role: social_worker, mode: in_person }] }
  findings: [attendance_mode_differs]
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: another attendee in person
  facts:
    request_type: special_guardianship_support
    attended: [{ role: social_worker, mode: remote }, { role: iro_representative, mode: in_person }]
  findings: []
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: the mode of attendance is not given
  facts: { request_type: special_guardianship_support, attended: [social_worker] }
  findings: []
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: the mode of attendance is a fact of its own
  facts: { request_type: special_guardianship_support, attended: [social_worker], attendance_mode: in_person }
  findings: [attendance_mode_differs]
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: the rule does not apply to Staying Put
  facts: { request_type: staying_put, attended: [] }
  findings: []

- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: known that no one came
  facts: { request_type: special_guardianship_support, attended: null }
  results: { missing_roles: [social_worker] }
  findings: [required_attendee_missing]
  certainty: certain
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: who came is not given
  facts: { request_type: special_guardianship_support }
  findings: [required_attendee_missing]
  certainty: cannot_be_known
- clause: DER-ATTENDANCE-02
  as_of: 2025-11-26
  about: a match needs no one
  facts: { request_type: permanent_fostering_match, attended: [] }
  results: { missing_roles: [] }
  findings: []

# DER-ATTENDANCE-03: no one has to come for Staying Put
- clause: DER-ATTENDANCE-03
  as_of: 2025-11-26
  about: no one but the chair
  facts: { request_type: staying_put, attended: [head_of_service_specialist_services] }
  results: { required_roles: [], missing_roles: [] }
  findings: []
- clause: DER-ATTENDANCE-01
  as_of: 2025-11-26
  about: apologies are not attendance, and attendees may be given by role
  facts:
    placement_order_revoked_on: 2025-05-01
    attended: { supervising_social_worker: true, adoption_social_worker: apologies, locality_social_worker: remote }
  results: { missing_roles: [adoption_social_worker] }
  findings: [required_attendee_missing]
- clause: DER-BOOKING-03
  as_of: 2025-10-28
  about: a decision of tomorrow defers nothing yet
  facts: { outcome: deferred, decided_on: 2025-10-29 }
  results: { target_panel_on: null }
