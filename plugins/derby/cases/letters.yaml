# Letters and minutes.

# DER-LETTER-01: only for permanent fostering
- clause: DER-LETTER-01
  as_of: 2025-06-01
  about: none for Staying Put
  facts: { request_type: staying_put, outcome: approved }
  results: { accepted: false, error: letter_not_applicable }
  findings: [letter_not_applicable]
- clause: DER-LETTER-01
  as_of: 2025-06-01
  about: none for Special Guardianship
  facts: { request_type: special_guardianship_support, outcome: rejected }
  results: { accepted: false, error: letter_not_applicable }
  findings: [letter_not_applicable]
- clause: DER-LETTER-01
  as_of: 2025-06-01
  about: a match approved
  facts: { request_type: permanent_fostering_match, outcome: approved }
  results: { accepted: true, error: null, wording: Approve }
  findings: []
- clause: DER-LETTER-01
  as_of: 2025-06-01
  about: a match deferred
  facts: { request_type: permanent_fostering_match, outcome: deferred }
  results: { accepted: true, wording: Defer }
  findings: []
- clause: DER-LETTER-01
  as_of: 2025-06-01
  about: an outcome that does not exist
  facts: { request_type: permanent_fostering_match, outcome: noted }
  results: { accepted: false }
  findings: [letter_not_applicable]

# DER-LETTER-02: six things in it
- clause: DER-LETTER-02
  as_of: 2025-06-01
  about: no reasons
  facts:
    request_type: permanent_fostering_match
    addressee_names: Ann and Bob Example
    child_name: Cy Example
    decision_date: 2025-02-26
    outcome: approved
    panel_chair_name: Di Example
  results: { missing_fields: [rationale], accepted: false, error: letter_field_missing }
  findings: [letter_field_missing]
- clause: DER-LETTER-02
  as_of: 2025-06-01
  about: whole
  facts:
    request_type: permanent_fostering_match
    addressee_names: [Ann Example, Bob Example]
    child_name: Cy Example
    decision_date: 2025-02-26
    outcome: approved
    rationale: The match meets long-term needs.
    panel_chair_name: Di Example
  results: { missing_fields: [], accepted: true, error: null }
  findings: []
- clause: DER-LETTER-02
  as_of: 2025-01-01
  about: the day asked about does not matter
  facts:
    addressee_names: Ann Example
    child_name: Cy Example
    decision_date: 2025-02-26
    outcome: approved
    rationale: Because.
    panel_chair_name: Di Example
  results: { missing_fields: [] }
  findings: []
- clause: DER-LETTER-02
  as_of: 2025-06-01
  about: in the order of the clause
  facts: { outcome: rejected, rationale: ' ', addressee_names: Ann Example }
  results: { missing_fields: [child_name, decision_date, rationale, panel_chair_name] }
  findings: [letter_field_missing]

- clause: DER-LETTER-02
  as_of: 2025-06-01
  about: a deferral is an outcome too
  facts:
    request_type: permanent_fostering_match
    addressee_names: []
    child_name: Cy Example
    decision_date: 2025-05-28
    outcome: deferred
    rationale: More is to be known.
    panel_chair_name: null
  results: { missing_fields: [addressee_names, panel_chair_name] }
  findings: [letter_field_missing]
- clause: DER-LETTER-02
  as_of: 2025-06-01
  about: the letter as a whole
  facts:
    request_type: permanent_fostering_match
    letter:
      addressee_names: [Ann Example]
      child_name: Cy Example
      decision_date: 2025-05-28
      outcome: deferred
      panel_chair_name: Di Example
  results: { missing_fields: [rationale], accepted: false, error: letter_field_missing }
  findings: [letter_field_missing]

# DER-LETTER-03: who receives it
- clause: DER-LETTER-03
  as_of: 2025-06-01
  about: any letter
  facts: { request_type: permanent_fostering_match, outcome: rejected }
  results: { to: [foster_carer], cc: [social_worker, supervising_social_worker, independent_reviewing_officer] }
  findings: []

- clause: DER-LETTER-03
  as_of: 2025-06-01
  about: no letter, no copies
  facts: { request_type: staying_put, outcome: approved }
  results: { to: [], cc: [] }
  findings: []

# DER-MINUTES-01: which cases are minuted
- clause: DER-MINUTES-01
  as_of: 2025-06-01
  about: Staying Put is not
  facts: { request_type: staying_put }
  results: { minutes_required: false, minute_taker: null }
  findings: []
- clause: DER-MINUTES-01
  as_of: 2025-06-01
  about: Special Guardianship is
  facts: { request_type: special_guardianship_support }
  results: { minutes_required: true, minute_taker: panel_administrator }
  findings: []
- clause: DER-MINUTES-01
  as_of: 2025-06-01
  about: a match is, on its form
  facts: { request_type: permanent_fostering_match }
  results: { minutes_required: true, minute_taker: panel_administrator, pro_forma: agreed_pro_forma }
  findings: []
- clause: DER-MINUTES-01
  as_of: 2025-06-01
  about: the session implies the request type
  facts: { session: sgo_afternoon }
  results: { minutes_required: true, minute_taker: panel_administrator, pro_forma: null }
  findings: []

# DER-MINUTES-02: with the Chair within five working days
- clause: DER-MINUTES-02
  as_of: 2025-05-08
  about: over the May bank holiday
  facts: { request_type: permanent_fostering_match, panel_date: 2025-04-30 }
  results: { minutes_due_on: 2025-05-08, status: open }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2025-05-09
  about: not sent the day after
  facts: { request_type: permanent_fostering_match, panel_date: 2025-04-30, minutes_sent_to_chair_on: null }
  results: { status: overdue }
  findings: [minutes_overdue]
- clause: DER-MINUTES-02
  as_of: 2025-06-01
  about: sent on the last day
  facts: { request_type: special_guardianship_support, panel_date: 2025-04-30, minutes_sent_to_chair_on: 2025-05-08 }
  results: { status: completed_on_time }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2025-06-01
  about: sent late
  facts: { request_type: special_guardianship_support, panel_date: 2025-04-30, minutes_sent_to_chair_on: 2025-05-09 }
  results: { status: completed_late }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2026-01-10
  about: written is not sent
  facts: { request_type: special_guardianship_support, panel_date: 2025-12-31, minutes_completed_on: 2026-01-05 }
  results: { minutes_due_on: 2026-01-08, status: overdue }
  findings: [minutes_overdue]
- clause: DER-MINUTES-02
  as_of: 2024-12-31
  about: a panel on Christmas Day
  facts: { request_type: special_guardianship_support, panel_date: 2024-12-25 }
  results: { minutes_due_on: 2025-01-03, status: open }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2025-06-01
  about: Staying Put has none
  facts: { request_type: staying_put, panel_date: 2025-04-30 }
  results: { minutes_due_on: null, status: not_applicable }
  findings: []

- clause: DER-MINUTES-02
  as_of: 2024-04-05
  about: over Easter
  facts: { request_type: permanent_fostering_match, panel_date: 2024-03-27, minutes_sent_to_chair_on: null }
  results: { minutes_due_on: 2024-04-05, status: open }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2025-05-30
  about: the Chair's approval has no limit
  facts:
    request_type: special_guardianship_support
    panel_date: 2025-04-30
    minutes_sent_to_chair_on: 2025-05-08
    approved_by_chair_on: 2025-05-29
  results: { status: completed_on_time }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2025-05-30
  about: written, and not sent
  facts: { request_type: special_guardianship_support, panel_date: 2025-04-30, completed: true, sent_to_chair: false }
  results: { status: overdue }
  findings: [minutes_overdue]
- clause: DER-MINUTES-02
  as_of: 2025-05-30
  about: sent to the Chair, without a day
  facts: { request_type: special_guardianship_support, panel_date: 2025-04-30, sent_to: [panel_chair] }
  results: { status: completed_on_time }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2025-05-09
  about: sent tomorrow
  facts: { request_type: special_guardianship_support, panel_date: 2025-04-30, minutes_sent_to_chair_on: 2025-05-10 }
  results: { status: overdue }
  findings: [minutes_overdue]
- clause: DER-MINUTES-02
  as_of: 2025-05-09
  about: by the day at panel, where the sitting is not given
  facts: { request_type: special_guardianship_support, presented_at_panel_on: 2025-04-30 }
  results: { minutes_due_on: 2025-05-08, status: overdue }
  findings: [minutes_overdue]
- clause: DER-MINUTES-02
  as_of: 2025-05-09
  about: whether they were sent is not given
  facts: { request_type: permanent_fostering_match, panel_date: 2025-04-30 }
  results: { status: overdue }
  findings: [minutes_overdue]
  certainty: cannot_be_known
- clause: DER-MINUTES-02
  as_of: 2025-05-09
  about: known not to be sent
  facts: { request_type: permanent_fostering_match, panel_date: 2025-04-30, minutes_sent_to_chair_on: null }
  findings: [minutes_overdue]
  certainty: certain
- clause: DER-MINUTES-02
  as_of: 2028-01-07
  about: over Christmas, with a substitute for New Year's Day
  facts: { request_type: special_guardianship_support, panel_date: 2027-12-29, minutes_sent_to_chair_on: 2028-01-06 }
  results: { minutes_due_on: 2028-01-06, status: completed_on_time }
  findings: []

# DER-DISTRIBUTION-01: one copy each, after approval
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: attendees and those named
  facts:
    approved_by_chair_on: 2025-05-12
    attended: [panel_chair, deputy_head_of_service_specialist_services, iro_representative, social_worker]
  results:
    recipients:
      - panel_chair
      - social_worker
      - team_manager
      - deputy_head_of_service_specialist_services
      - iro_representative
    accepted: true
    error: null
  findings: []
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: not approved
  facts: { approved_by_chair_on: null, attended: [panel_chair] }
  results: { accepted: false, error: distribution_before_approval }
  findings: [distribution_before_approval]
- clause: DER-DISTRIBUTION-01
  as_of: 2025-05-11
  about: approved tomorrow
  facts: { approved_by_chair_on: 2025-05-12, attended: [] }
  results: { accepted: false }
  findings: [distribution_before_approval]
- clause: DER-DISTRIBUTION-01
  as_of: 2025-05-12
  about: approved today
  facts: { approved_by_chair_on: 2025-05-12, attended: [] }
  results: { recipients: [panel_chair, social_worker, team_manager], accepted: true }
  findings: []
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: the chair by post is the Chair
  facts:
    approved_by_chair_on: 2025-05-12
    chair: head_of_service_specialist_services
    attended: [head_of_service_specialist_services, iro_representative]
  results: { recipients: [panel_chair, social_worker, team_manager, iro_representative] }
  findings: []
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: sent the day before the approval
  facts: { approved_by_chair_on: 2025-05-12, distributed_on: 2025-05-11, attended: [] }
  results: { accepted: false }
  findings: [distribution_before_approval]
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: whether the Chair approved is not given
  facts: { request_type: special_guardianship_support, attended: [panel_chair] }
  results: { recipients: [panel_chair, social_worker, team_manager], accepted: false }
  findings: [distribution_before_approval]
  certainty: cannot_be_known
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: those present at the panel
  facts: { approved_by_chair_on: 2025-05-30, present: [panel_chair, iro_representative, iro_representative] }
  results: { recipients: [panel_chair, social_worker, team_manager, iro_representative], accepted: true }
  findings: []
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: approved, without a day
  facts: { approved_by_chair: true, attended: [] }
  results: { accepted: true, error: null }
  findings: []
- clause: DER-DISTRIBUTION-01
  as_of: 2025-06-01
  about: known not to be approved
  facts: { approved_by_chair: false, attended: [] }
  results: { accepted: false, error: distribution_before_approval }
  findings: [distribution_before_approval]
  certainty: certain
