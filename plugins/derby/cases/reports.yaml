# The four regular reports.

# DER-REPORT-02: what the panel agreed in a year, and what held
- clause: DER-REPORT-02
  as_of: 2025-04-10
  about: April 2024 to March 2025
  facts:
    from: 2024-04-01
    to: 2025-03-31
    panel_decisions:
      - { request_type: special_guardianship_support, outcome: approved, decided_on: 2024-04-24, ended_on: 2025-02-01 }
      - { request_type: special_guardianship_support, outcome: approved, decided_on: 2024-06-24 }
      - { request_type: special_guardianship_support, outcome: approved, decided_on: 2024-08-24 }
      - { request_type: staying_put, outcome: approved, decided_on: 2024-04-24 }
      - { request_type: staying_put, outcome: approved, decided_on: 2024-06-24 }
      - { request_type: permanent_fostering_match, outcome: approved, decided_on: 2024-04-24 }
      - { request_type: permanent_fostering_match, outcome: approved, decided_on: 2024-06-24 }
      - { request_type: permanent_fostering_match, outcome: approved, decided_on: 2024-08-24 }
      - { request_type: permanent_fostering_match, outcome: approved, decided_on: 2024-10-24 }
  results:
    agreed: { special_guardianship_support: 3, staying_put: 2, permanent_fostering_match: 4 }
    stability: { continuing: 8, ended: 1 }
  findings: []
- clause: DER-REPORT-02
  as_of: 2025-03-31
  about: the year that ends today
  facts:
    panel_decisions:
      - { request_type: staying_put, outcome: approved, decided_on: 2024-04-01 }
      - { request_type: staying_put, outcome: approved, decided_on: 2024-03-31 }
      - { request_type: staying_put, outcome: rejected, decided_on: 2024-05-29 }
  results:
    period: { from: 2024-04-01, to: 2025-03-31 }
    agreed: { special_guardianship_support: 0, staying_put: 1, permanent_fostering_match: 0 }
    stability: { continuing: 1, ended: 0 }
  findings: []
- clause: DER-REPORT-02
  as_of: 2025-03-30
  about: a year that is not over
  facts: { panel_decisions: [] }
  results: { period: { from: 2023-04-01, to: 2024-03-31 } }
  findings: []
- clause: DER-REPORT-02
  as_of: 2025-06-01
  about: outside panel does not count and a later end has held
  facts:
    from: 2024-04-01
    to: 2025-03-31
    panel_decisions:
      - { request_type: special_guardianship_support, outcome: approved, decided_on: 2024-06-01, decided_outside_panel: true }
      - { request_type: staying_put, outcome: approved, decided_on: 2024-06-26, ended_on: 2025-04-01 }
      - { request_type: staying_put, outcome: approved, decided_on: 2024-06-26, ended_on: 2025-03-31 }
  results:
    agreed: { special_guardianship_support: 0, staying_put: 2, permanent_fostering_match: 0 }
    stability: { continuing: 1, ended: 1 }
  findings: []

- clause: DER-REPORT-02
  as_of: 2025-01-31
  about: what comes after the day asked about is not there yet
  facts:
    from: 2024-04-01
    to: 2025-03-31
    panel_decisions:
      - { request_type: staying_put, outcome: approved, decided_on: 2024-05-29, ended_on: 2025-02-10 }
      - { request_type: staying_put, outcome: approved, decided_on: 2025-02-26 }
  results:
    agreed: { special_guardianship_support: 0, staying_put: 1, permanent_fostering_match: 0 }
    stability: { continuing: 1, ended: 0 }
  findings: []
- clause: DER-REPORT-02
  as_of: 2025-04-30
  about: the year to a day, by the day of the panel
  facts:
    to: 2024-02-29
    panel_decisions:
      - { request_type: permanent_fostering_match, outcome: approved, panel_date: 2023-03-01, continuing: false }
      - { request_type: permanent_fostering_match, outcome: approved, panel_date: 2024-02-28, continuing: true }
      - { request_type: permanent_fostering_match, outcome: approved, panel_date: 2024-03-27 }
  results:
    period: { from: 2023-03-01, to: 2024-02-29 }
    agreed: { special_guardianship_support: 0, staying_put: 0, permanent_fostering_match: 2 }
    stability: { continuing: 1, ended: 1 }
  findings: []
- clause: DER-REPORT-02
  as_of: 2025-04-30
  about: what was decided is not given
  facts: { from: 2024-04-01, to: 2025-03-31 }
  results: { agreed: null, stability: null }
  findings: []

# DER-REPORT-03: still without a decision, and why
- clause: DER-REPORT-03
  as_of: 2025-09-30
  about: two of five, one without a reason
  facts:
    children:
      - { child: C1, in_long_term_care: true, permanence_decision_on: 2025-07-30 }
      - { child: C2, in_long_term_care: true, permanence_decision_on: 2025-08-30 }
      - { child: C3, in_long_term_care: true, permanence_decision_on: 2025-09-30 }
      - { child: C4, in_long_term_care: true, reason: Waiting for the viability assessment }
      - { child: C5, in_long_term_care: true }
  results:
    snapshot_on: 2025-09-30
    count: 2
    children: [{ child: C4, reason: Waiting for the viability assessment }, { child: C5, reason: null }]
  findings: [rationale_missing]
- clause: DER-REPORT-03
  as_of: 2025-09-29
  about: the half-year before
  facts:
    children:
      - { child: C1, in_long_term_care: true, permanence_decision_on: 2025-04-01, reason: Court }
      - { child: C2, in_long_term_care: true, permanence_decision_on: 2025-03-31 }
  results: { snapshot_on: 2025-03-31, count: 1 }
  findings: []
- clause: DER-REPORT-03
  as_of: 2025-10-15
  about: two without a reason
  facts:
    to: 2025-09-30
    children:
      - { child: C1, in_long_term_care: true }
      - { child: C2, in_long_term_care: true, reason: '' }
      - { child: C3, in_long_term_care: false }
  results: { count: 2 }
  findings: [rationale_missing, rationale_missing]

- clause: DER-REPORT-03
  as_of: 2025-09-15
  about: a decision after the day asked about is not there yet
  facts:
    to: 2025-09-30
    children: [{ child_id: C1, in_long_term_care: true, permanence_decision_on: 2025-09-20, delay_reason: Court }]
  results: { snapshot_on: 2025-09-30, count: 1, children: [{ child: C1, reason: Court }] }
  findings: []
- clause: DER-REPORT-03
  as_of: 2026-03-31
  about: yes and no instead of a day
  facts:
    children:
      - { reference: C1, in_long_term_care: true, permanence_decision: true }
      - { reference: C2, in_long_term_care: true, permanence_decision: false, reason: ' ' }
  results: { snapshot_on: 2026-03-31, count: 1 }
  findings: [rationale_missing]

# DER-KPI-01: with and without
- clause: DER-KPI-01
  as_of: 2025-06-15
  about: May 2025
  facts:
    month: 2025-05
    children:
      - { child: C0, in_long_term_care: true, permanence_decision_on: 2025-05-31 }
      - { child: C1, in_long_term_care: true, permanence_decision_on: 2024-11-01 }
      - { child: C2, in_long_term_care: true, permanence_decision_on: 2024-11-01 }
      - { child: C3, in_long_term_care: true, permanence_decision_on: 2024-11-01 }
      - { child: C4, in_long_term_care: true, permanence_decision_on: 2024-11-01 }
      - { child: C5, in_long_term_care: true, permanence_decision_on: 2024-11-01 }
      - { child: C6, in_long_term_care: true, permanence_decision_on: 2024-11-01 }
      - { child: C7, in_long_term_care: true, permanence_decision_on: 2025-06-01 }
      - { child: C8, in_long_term_care: true }
      - { child: C9, in_long_term_care: true, permanence_decision_on: null }
      - { child: C10, in_long_term_care: false }
  results:
    snapshot_on: 2025-05-31
    with_decision: 7
    without_decision: 3
    total: 10
    recipients: [social_care_managers]
  findings: []
- clause: DER-KPI-01
  as_of: 2025-05-31
  about: the month that ends today
  facts: { children: [{ child: C1, in_long_term_care: true, permanence_decision_on: 2025-05-31 }] }
  results: { snapshot_on: 2025-05-31, with_decision: 1, without_decision: 0, total: 1 }
  findings: []
- clause: DER-KPI-01
  as_of: 2025-05-31
  about: the children are not given
  facts: { month: 2025-05 }
  results: { with_decision: null, without_decision: null, total: null }
  findings: []
- clause: DER-KPI-01
  as_of: 2024-02-29
  about: no children, at the end of a leap February
  facts: { children: [] }
  results: { snapshot_on: 2024-02-29, with_decision: 0, without_decision: 0, total: 0 }
  findings: []

# DER-KPI-02: moves, and how long
- clause: DER-KPI-02
  as_of: 2025-04-10
  about: March 2025
  facts:
    month: 2025-03
    placements: [{ started_on: 2024-10-01, ended_on: 2025-03-12 }, { started_on: 2025-03-12 }]
  results: { moves_in_month: 1, moves_total: 1, days_in_current_arrangement: 19 }
  findings: []
- clause: DER-KPI-02
  as_of: 2025-04-10
  about: the first placement is not a move
  facts: { month: 2025-03, placements: [2025-03-12] }
  results: { moves_in_month: 0, moves_total: 0, days_in_current_arrangement: 19 }
  findings: []
- clause: DER-KPI-02
  as_of: 2025-04-10
  about: a move of the next month is not there yet
  facts: { month: 2025-02, placements: [2024-10-01, 2025-02-28, 2025-03-12] }
  results: { moves_in_month: 1, moves_total: 1, days_in_current_arrangement: 0 }
  findings: []
- clause: DER-KPI-02
  as_of: 2025-03-31
  about: the month that ends today
  facts: { placements: [2025-01-31, 2024-10-01, 2025-03-01] }
  results: { snapshot_on: 2025-03-31, moves_in_month: 1, moves_total: 2, days_in_current_arrangement: 30 }
  findings: []
- clause: DER-KPI-02
  as_of: 2025-04-30
  about: the last placement ended and no other began
  facts: { month: 2025-03, placements: [{ started_on: 2024-10-01, ended_on: 2025-03-10 }] }
  results: { moves_in_month: 0, moves_total: 0, days_in_current_arrangement: null }
  findings: []
- clause: DER-KPI-02
  as_of: 2025-04-30
  about: an end after the month does not count yet
  facts: { month: 2025-03, placements: [{ started_on: 2024-10-01, ended_on: 2025-04-10 }] }
  results: { days_in_current_arrangement: 181 }
  findings: []
- clause: DER-KPI-02
  as_of: 2025-03-31
  about: an earlier time in care does not count
  facts:
    became_looked_after_on: 2024-10-01
    placements: [{ start_date: 2022-01-01, end_date: 2022-06-30 }, { start_date: 2024-10-01 }, { start_date: 2025-03-12 }]
  results: { moves_in_month: 1, moves_total: 1, days_in_current_arrangement: 19 }
  findings: []
- clause: DER-KPI-02
  as_of: 2024-02-29
  about: only the present placement is given
  facts: { placement_started_on: 2024-02-01 }
  results: { moves_in_month: null, moves_total: null, days_in_current_arrangement: 28 }
  findings: []
