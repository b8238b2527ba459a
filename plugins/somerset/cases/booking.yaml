# Who is asked to come and when, who came, and what has to be heard before court.

- clause: SOM-DEADLINE-01
  about: the last panel before the court, and a booking on the day of the court
  as_of: 2025-09-01
  facts: { request_type: special_guardianship_support, panel_dates: [2025-09-04, 2025-09-18, 2025-10-02], final_court_date: 2025-10-02, panel_date: 2025-10-02 }
  results: { latest_panel_on: 2025-09-18 }
  findings: [after_final_court_date]

- clause: SOM-DEADLINE-01
  about: a booking on the last panel that is in time
  as_of: 2025-09-01
  facts: { request_type: sgo_financial_assessment, panel_dates: [2025-09-04, 2025-09-18, 2025-10-02], final_court_date: 2025-10-02, panel_date: 2025-09-18 }
  results: { latest_panel_on: 2025-09-18 }
  findings: []

- clause: SOM-DEADLINE-01
  about: the court on the day after a panel
  as_of: 2025-09-01
  facts: { request_type: special_guardianship_support, anchor_date: 2025-09-04, final_court_date: 2025-10-03, panel_date: 2025-10-02 }
  results: { latest_panel_on: 2025-10-02 }
  findings: []

- clause: SOM-DEADLINE-01
  about: none is planned before
  as_of: 2025-09-01
  facts: { request_type: special_guardianship_support, panel_dates: [2025-10-02], final_court_date: 2025-10-02 }
  results: { latest_panel_on: null }
  findings: []

- clause: SOM-DEADLINE-01
  about: too late whatever the calendar
  as_of: 2025-09-01
  facts: { request_type: special_guardianship_support, final_court_date: 2025-10-02, panel_date: 2025-10-16 }
  results: { latest_panel_on: null }
  findings: [after_final_court_date]

- clause: SOM-DEADLINE-01
  about: another kind of case has no such limit
  as_of: 2025-09-01
  facts: { request_type: staying_put, panel_dates: [2025-09-18], final_court_date: 2025-10-02, panel_date: 2025-10-02 }
  results: { latest_panel_on: null }
  findings: []

- clause: SOM-BOOKING-01
  about: over the August bank holiday
  as_of: 2025-08-01
  facts: { request_type: staying_put, panel_date: 2025-09-04 }
  results: { booking_email_on: 2025-08-26, sent_by: panel_administrator, sent_to: [social_worker, team_manager] }
  findings: []

- clause: SOM-BOOKING-01
  about: over Christmas and New Year
  as_of: 2025-12-01
  facts: { panel_date: 2026-01-08 }
  results: { booking_email_on: 2025-12-29 }

- clause: SOM-BOOKING-01
  about: over Easter
  as_of: 2026-03-01
  facts: { panel_date: 2026-04-09 }
  results: { booking_email_on: 2026-03-27 }

- clause: SOM-BOOKING-01
  about: booked on the day of the email
  as_of: 2025-08-30
  facts: { panel_date: 2025-09-04, booked_on: 2025-08-26 }
  results: { booking_email_on: 2025-08-26 }

- clause: SOM-BOOKING-01
  about: booked after it
  as_of: 2025-08-30
  facts: { panel_date: 2025-09-04, booked_on: 2025-08-28 }
  results: { booking_email_on: 2025-08-28 }

- clause: SOM-BOOKING-01
  about: routine tracking has none
  as_of: 2025-08-01
  facts: { request_type: permanence_plan_tracking, panel_date: 2025-09-04 }
  results: { booking_email_on: null, sent_to: [] }

- clause: SOM-BOOKING-01
  about: tracking with concerns has one
  as_of: 2025-08-01
  facts: { request_type: permanence_plan_tracking, concerns_identified: true, panel_date: 2025-09-18 }
  results: { booking_email_on: 2025-09-09, sent_to: [social_worker, team_manager] }

- clause: SOM-BOOKING-01
  about: booked late on a Saturday, so the email is due that day
  as_of: 2025-08-30
  facts: { panel_date: 2025-09-04, booked_on: 2025-08-30 }
  results: { booking_email_on: 2025-08-30, non_working_day: true }

- clause: SOM-ATTENDANCE-02
  about: the manager without the social worker
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [team_manager] }
  results: { missing_roles: [social_worker], invited_roles: [social_worker, team_manager], required_roles: [social_worker] }
  findings: [required_attendee_missing]

- clause: SOM-ATTENDANCE-02
  about: the social worker without the manager
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [{ role: social_worker, mode: in_person }] }
  results: { missing_roles: [] }
  findings: []

- clause: SOM-ATTENDANCE-02
  about: on the telephone
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [{ role: social_worker, mode: conference_call }] }
  findings: []

- clause: SOM-ATTENDANCE-02
  about: another way is noted
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [{ role: social_worker, mode: remote }] }
  results: { missing_roles: [] }
  findings: [attendance_mode_differs]

- clause: SOM-ATTENDANCE-02
  about: the manager's way of attending is not checked
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [social_worker, { role: team_manager, mode: email }] }
  findings: []

- clause: SOM-ATTENDANCE-02
  about: the way of attending is a separate fact
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [social_worker], attendance_mode: email }
  findings: [attendance_mode_differs]

- clause: SOM-ATTENDANCE-02
  about: who came is not known yet
  as_of: 2025-09-01
  facts: { request_type: staying_put }
  results: { invited_roles: [social_worker, team_manager] }
  findings: []

- clause: SOM-ATTENDANCE-02
  about: routine tracking needs no attendance
  as_of: 2025-09-18
  facts: { request_type: permanence_plan_tracking, attended: [] }
  results: { required_roles: [], invited_roles: [] }
  findings: []

- clause: SOM-ATTENDANCE-02
  about: the way of attending under its older name
  as_of: 2025-09-18
  facts: { request_type: staying_put, present_roles: [{ role: social_worker, attendance_mode: email }] }
  findings: [attendance_mode_differs]

- clause: SOM-ATTENDANCE-02
  about: a social worker for family finding is not the child's
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [family_finding_social_worker, { role: social_worker, attended: false }] }
  results: { missing_roles: [social_worker] }
  findings: [required_attendee_missing]

- clause: SOM-ATTENDANCE-02
  about: only the way of attending is given
  as_of: 2025-09-18
  facts: { request_type: staying_put, attendance_mode: email }
  findings: [attendance_mode_differs]

- clause: SOM-ATTENDANCE-02
  about: the social worker sent apologies
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: [{ role: social_worker, attendance_mode: apologies }] }
  results: { missing_roles: [social_worker] }
  findings: [required_attendee_missing]

- clause: SOM-ATTENDANCE-02
  about: attendance given by role
  as_of: 2025-09-18
  facts: { request_type: staying_put, attended: { social_worker: conference_call } }
  results: { missing_roles: [] }
  findings: []

- clause: SOM-DEADLINE-01
  about: a final court date and no booking
  as_of: 2025-09-01
  facts: { option: special_guardianship, final_court_date: 2025-10-02, special_guardianship_panels: [] }
  findings: [special_guardianship_not_booked]

- clause: SOM-DEADLINE-01
  about: booked for a sitting before the court
  as_of: 2025-09-01
  facts: { option: special_guardianship, final_court_date: 2025-10-02, special_guardianship_panels: [2025-09-18] }
  findings: []
