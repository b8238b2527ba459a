# What the panel decides, what must be decided there, and what may be decided outside it.

# DER-ROUTE-04: fostering is decided at panel since January 2025
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: decided at a review
  facts: { provider_type: ifa, option: permanent_fostering, decided_on: 2025-02-14, forum: statutory_review }
  findings: [must_be_heard_at_panel]
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: the first day
  facts: { provider_type: in_house, decided_on: 2025-01-01, forum: statutory_review }
  findings: [must_be_heard_at_panel]
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: the day before
  facts: { provider_type: in_house, decided_on: 2024-12-31, forum: statutory_review }
  findings: []
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: decided at panel
  facts: { provider_type: in_house, decided_on: 2025-02-26, forum: permanence_panel }
  findings: []
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: the rule does not apply to a relative's home
  facts: { provider_type: connected_person, decided_on: 2025-02-26, forum: statutory_review }
  findings: []
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: by who decided
  facts: { provider_type: ifa, decided_on: 2025-02-26, decided_by: team_manager }
  findings: [must_be_heard_at_panel]
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: the panel's chair decided at the panel
  facts:
    provider_type: ifa
    decided_on: 2025-02-26
    panel: permanence_panel
    decided_by: head_of_service_specialist_services
  findings: []
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: another panel
  facts: { provider_type: ifa, decided_on: 2025-02-26, panel: fostering_panel }
  findings: [must_be_heard_at_panel]
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: the urgent support plan that the policy allows
  facts:
    provider_type: ifa
    request_type: special_guardianship_support
    decided_on: 2025-02-26
    decided_by: head_of_service
    decided_outside_panel: true
  findings: []
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: the panel's own chair, and it was not outside panel
  facts:
    provider_type: ifa
    decided_on: 2025-02-14
    decided_outside_panel: false
    decided_by: head_of_service_specialist_services
  results: { required_forum: permanence_panel }
  findings: []
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: a match is a fostering case, even without a provider
  facts: { request_type: permanent_fostering_match, decided_on: 2025-02-14, decided_by: statutory_review }
  findings: [must_be_heard_at_panel]
  certainty: cannot_be_known
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: carers of neither kind
  facts: { provider_type: null, request_type: permanent_fostering_match, decided_on: 2025-02-14, decided_by: statutory_review }
  findings: []
- clause: DER-ROUTE-04
  as_of: 2025-06-01
  about: a Staying Put arrangement that a Head of Service settled alone
  facts:
    provider_type: in_house
    request_type: staying_put
    decided_on: 2025-02-14
    decided_by: head_of_service
    decided_outside_panel: true
  findings: [must_be_heard_at_panel]

# DER-DECISION-01: three outcomes
- clause: DER-DECISION-01
  as_of: 2025-06-01
  about: no conditions
  facts: { outcome: approved_with_conditions }
  results: { accepted: false, error: outcome_not_allowed }
  findings: [outcome_not_allowed]
- clause: DER-DECISION-01
  as_of: 2025-06-01
  about: another council's word
  facts: { outcome: ratified }
  results: { accepted: false }
  findings: [outcome_not_allowed]
- clause: DER-DECISION-01
  as_of: 2025-06-01
  about: approved
  facts: { outcome: approved }
  results: { accepted: true, error: null, outcomes: [approved, rejected, deferred] }
  findings: []
- clause: DER-DECISION-01
  as_of: 2025-06-01
  about: deferred
  facts: { outcome: deferred }
  results: { accepted: true }
  findings: []
- clause: DER-DECISION-01
  as_of: 2025-06-01
  about: an unknown outcome
  facts: { outcome: approved_in_part, request_type: staying_put }
  results: { accepted: false, error: outcome_not_allowed }
  findings: [outcome_not_allowed]

# DER-URGENT-01: only a support plan, only a Head of Service
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: Staying Put can wait
  facts: { request_type: staying_put, decided_by: head_of_service, reason: court_timescale }
  results: { accepted: false, error: urgent_decision_not_allowed }
  findings: [urgent_decision_not_allowed]
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: both wrong names the kind of case
  facts: { request_type: permanent_fostering_match, decided_by: team_manager }
  results: { accepted: false, error: urgent_decision_not_allowed }
  findings: [urgent_decision_not_allowed]
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: a deputy may not
  facts: { request_type: special_guardianship_support, decided_by: deputy_head_of_service_specialist_services }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: no one decided
  facts: { request_type: special_guardianship_support, decided_by: null, reason: court_timescale }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: it is missing who decided
  facts: { request_type: special_guardianship_support, reason: court_timescale }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
  certainty: cannot_be_known
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: it is missing what was decided on
  facts: { decided_by: head_of_service, reason: court_timescale }
  results: { accepted: false, error: urgent_decision_not_allowed }
  findings: [urgent_decision_not_allowed]
  certainty: cannot_be_known
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: a Head of Service may
  facts:
    request_type: special_guardianship_support
    decided_by: head_of_service_specialist_services
    reason: court_timescale
  results: { accepted: true, error: null }
  findings: []
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: taken at panel after all
  facts:
    request_type: staying_put
    decided_by: permanence_panel
    decided_outside_panel: false
  results: { accepted: true, error: null }
  findings: []
- clause: DER-URGENT-01
  as_of: 2025-06-01
  about: the panel's chair does not count as a Head of Service
  facts: { request_type: special_guardianship_support, decided_by: panel_chair, reason: court_timescale }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]

# DER-URGENT-02: with a reason, and counted
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: no reason
  facts: { request_type: special_guardianship_support, decided_by: head_of_service_specialist_services }
  results: { accepted: false, error: urgent_reason_missing }
  findings: [urgent_reason_missing]
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: an empty reason
  facts: { request_type: special_guardianship_support, decided_by: head_of_service, reason: '' }
  results: { accepted: false }
  findings: [urgent_reason_missing]
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: a reason
  facts: { request_type: special_guardianship_support, decided_by: head_of_service, reason: court_timescale }
  results: { accepted: true, error: null }
  findings: []
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: the reason comes last
  facts: { request_type: special_guardianship_support, decided_by: deputy_head_of_service_fieldwork }
  findings: []
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: the kind of case comes first
  facts: { request_type: staying_put, decided_by: head_of_service }
  findings: []
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: how many in a quarter
  facts:
    from: 2025-01-01
    to: 2025-03-31
    out_of_panel_decisions:
      - 2024-12-31
      - 2025-01-01
      - { decided_on: 2025-03-31, decided_by: head_of_service }
      - 2025-04-01
  results: { out_of_panel_decision_count: 2 }
  findings: []
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: none in a month
  facts: { month: 2025-05, out_of_panel_decisions: [2025-04-30] }
  results: { out_of_panel_decision_count: 0 }
  findings: []
- clause: DER-URGENT-02
  as_of: 2026-01-01
  about: those of a list that were taken outside panel
  facts:
    year: 2025
    panel_decisions:
      - { decided_on: 2025-01-01, decided_outside_panel: true, request_type: special_guardianship_support }
      - { decided_on: 2025-02-26, decided_outside_panel: false, request_type: staying_put }
      - { decided_on: 2024-12-31, decided_outside_panel: true, request_type: special_guardianship_support }
  results: { out_of_panel_decision_count: 1 }
  findings: []
- clause: DER-URGENT-02
  as_of: 2025-06-01
  about: a future decision does not count yet
  facts: { out_of_panel_decisions: [2025-03-31, 2025-06-02] }
  results: { out_of_panel_decision_count: 1 }
  findings: []
