# The facts that stored records give.

- clause: DER-DEADLINE-03
  about: an assessment for an earlier request
  as_of: 2026-04-01
  facts: { has_social_worker: true, formal_request_received_on: 2026-01-05, assessment_completed_on: 2025-06-01 }
  results: { due_date: 2026-03-30, status: overdue }
  findings: [sgo_assessment_overdue]
- clause: DER-DEADLINE-03
  about: the panel has received the assessment
  as_of: 2026-04-01
  facts: { has_social_worker: true, formal_request_received_on: 2026-01-05, form_c_received_on: 2026-03-18 }
  results: { status: completed_on_time }
  findings: []

- clause: DER-RECORD-02
  about: the reason was noted for an earlier request
  as_of: 2026-04-01
  facts: { has_social_worker: true, formal_request_received_on: 2026-01-05, delay_reason: Illness, delay_reason_noted_on: 2025-06-01 }
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  about: the reason is on the tracker
  as_of: 2026-04-01
  facts: { has_social_worker: true, formal_request_received_on: 2026-01-05, delay_reasons: [Illness] }
  findings: []

- clause: DER-DEADLINE-04
  about: the panel heard another matter
  as_of: 2026-04-30
  facts: { formal_request_received_on: 2026-01-05, last_booked_on: 2026-04-01, presented_at_panel_on: 2026-04-29 }
  results: { target_panel_on: 2026-04-29 }
  findings: [sgo_panel_target_missed]
- clause: DER-DEADLINE-04
  about: the panel heard this matter
  as_of: 2026-04-30
  facts: { formal_request_received_on: 2026-01-05, last_booked_on: 2026-04-01, sgo_heard_on: 2026-04-29 }
  findings: []

- clause: DER-DEADLINE-05
  about: the panel heard another matter
  as_of: 2026-07-06
  facts:
    { placement_order_revoked_on: 2026-01-05, current_carer_offers_permanence: true, last_booked_on: 2026-01-05, presented_at_panel_on: 2026-01-28 }
  findings: [revocation_panel_overdue]

- clause: DER-DEADLINE-06
  about: the episodes show the move
  as_of: 2026-02-18
  facts:
    has_social_worker: true
    placement_order_revoked_on: 2024-11-04
    current_carer_offers_permanence: false
    placement_type: foster_placement
    placement_started_on: 2025-02-17
  findings: [alternative_placement_panel_overdue]

- clause: DER-ACTION-03
  about: the service holds the case, and it has a social worker
  as_of: 2026-01-05
  facts: { revocation_application_on: 2025-12-01, service: children_in_care, has_social_worker: true }
  findings: []

- clause: DER-BOOKING-01
  about: the match is listed for the first panel
  as_of: 2026-01-06
  facts: { care_plan_agreed_on: 2026-01-05, option: permanent_fostering, last_booked_on: 2026-01-06, match_booked_for: 2026-01-28 }
  results: { target_panel_on: 2026-01-28 }
  findings: []

- clause: DER-ROUTE-04
  about: long-term fostering that the panel has not approved
  as_of: 2026-03-02
  facts: { long_term_fostering_from: 2025-01-01, matched: true }
  findings: [must_be_heard_at_panel]
- clause: DER-ROUTE-04
  about: long-term fostering from before the rule
  as_of: 2026-03-02
  facts: { long_term_fostering_from: 2024-12-31, matched: true }
  findings: []

- clause: DER-GUIDANCE-10
  about: a match with agency carers is booked
  as_of: 2026-03-02
  facts: { match_first_booked_on: 2026-03-02, provider_type: ifa }
  findings: [invite_transfer_to_council, offer_matching_allowance]

- clause: DER-MINUTES-02
  about: the minutes of the last hearing are not finished
  as_of: 2026-04-02
  facts: { minuted_panel_on: 2026-03-25 }
  findings: [minutes_overdue]

- clause: DER-SLOT-02
  about: a slot of 29 minutes
  as_of: 2026-03-02
  facts: { has_social_worker: true, request_type: staying_put, slot_starts_at: "11:00:00", slot_ends_at: "11:29:00" }
  findings: [slot_too_short]
- clause: DER-SLOT-02
  about: a slot of half an hour
  as_of: 2026-03-02
  facts: { has_social_worker: true, request_type: staying_put, slot_starts_at: "11:00:00", slot_ends_at: "11:30:00" }
  findings: []
