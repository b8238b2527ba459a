# Delayed adoption plans, and children at home with their parents. Each limit from both sides.

- clause: SOM-EXCEPTION-01
  about: the last day, a month end
  as_of: 2025-07-31
  facts: { placement_order_on: 2025-01-31, matched_on: null }
  results: { due_date: 2025-07-31, status: open, target_panel_on: null }
  without: [creates_request_type]
  findings: []

- clause: SOM-EXCEPTION-01
  about: the day after
  as_of: 2025-08-01
  facts: { placement_order_on: 2025-01-31, matched_on: null, anchor_date: 2025-09-04 }
  results: { due_date: 2025-07-31, status: overdue, creates_request_type: adoption_review, target_panel_on: 2025-08-07 }
  findings: [no_match_within_six_months]
  certainty: certain

- clause: SOM-EXCEPTION-01
  about: whether there is a match is not known
  as_of: 2025-08-01
  facts: { placement_order_on: 2025-01-31 }
  findings: [no_match_within_six_months]
  certainty: cannot_be_known

- clause: SOM-EXCEPTION-01
  about: the end of August leads to the end of February
  as_of: 2025-03-01
  facts: { placement_order_on: 2024-08-31, matched_on: null }
  results: { due_date: 2025-02-28, status: overdue }
  findings: [no_match_within_six_months]

- clause: SOM-EXCEPTION-01
  about: in a leap year to the 29th, which is in time
  as_of: 2028-02-29
  facts: { placement_order_on: 2027-08-31, matched_on: null }
  results: { due_date: 2028-02-29, status: open }
  findings: []

- clause: SOM-EXCEPTION-01
  about: matched on the last day
  as_of: 2025-12-01
  facts: { placement_order_on: 2025-01-31, matched_on: 2025-07-31 }
  results: { status: completed_on_time }
  findings: []

- clause: SOM-EXCEPTION-01
  about: a late match ends the flag
  as_of: 2025-12-01
  facts: { placement_order_on: 2025-01-31, matched_on: 2025-08-01 }
  results: { status: completed_late }
  without: [creates_request_type]
  findings: []

- clause: SOM-EXCEPTION-01
  about: a match dated tomorrow does not count yet
  as_of: 2025-08-01
  facts: { placement_order_on: 2025-01-31, matched_on: 2025-08-02 }
  results: { status: overdue }
  findings: [no_match_within_six_months]

- clause: SOM-EXCEPTION-01
  about: an order that was revoked is not in force
  as_of: 2025-12-01
  facts: { placement_order_on: 2025-01-31, matched_on: null, placement_order_revoked_on: 2025-06-01 }
  results: { due_date: null, status: not_applicable }
  findings: []

- clause: SOM-EXCEPTION-01
  about: no order on record
  as_of: 2025-12-01
  facts: { placement_order_on: null, matched_on: null }
  results: { due_date: null, status: not_known }
  findings: []

- clause: SOM-EXCEPTION-01
  about: the last day is Christmas Day, and is not moved
  as_of: 2025-12-26
  facts: { placement_order_on: 2025-06-25, matched_on: null }
  results: { due_date: 2025-12-25, status: overdue, non_working_day: true }
  findings: [no_match_within_six_months]

- clause: SOM-EXCEPTION-02
  about: the last day
  as_of: 2025-09-14
  facts: { placed_for_adoption_on: 2025-03-14, adoption_application_lodged_on: null }
  results: { due_date: 2025-09-14, status: open }
  findings: []

- clause: SOM-EXCEPTION-02
  about: the day after
  as_of: 2025-09-15
  facts: { placed_for_adoption_on: 2025-03-14, adoption_application_lodged_on: null, panel_dates: [2025-09-15, 2025-09-18] }
  results: { due_date: 2025-09-14, status: overdue, creates_request_type: adoption_review, target_panel_on: 2025-09-18 }
  findings: [no_adoption_application_within_six_months]
  certainty: certain

- clause: SOM-EXCEPTION-02
  about: whether there is an application is not known
  as_of: 2025-09-15
  facts: { placed_for_adoption_on: 2025-03-14 }
  findings: [no_adoption_application_within_six_months]
  certainty: cannot_be_known

- clause: SOM-EXCEPTION-02
  about: applied on the last day
  as_of: 2025-09-15
  facts: { placed_for_adoption_on: 2025-03-14, adoption_application_lodged_on: 2025-09-14 }
  results: { status: completed_on_time }
  findings: []

- clause: SOM-EXCEPTION-02
  about: adopted
  as_of: 2026-01-15
  facts: { placed_for_adoption_on: 2025-03-14, adoption_order_on: 2025-12-01 }
  results: { status: not_applicable }
  findings: []

- clause: SOM-CHECKPOINT-02
  about: never monitored, the last day
  as_of: 2025-04-15
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: null }
  results: { next_due_on: 2025-04-15, status: open }
  findings: []

- clause: SOM-CHECKPOINT-02
  about: never monitored, the day after
  as_of: 2025-04-16
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: null }
  results: { next_due_on: 2025-04-15, status: overdue }
  findings: [quarterly_monitoring_overdue]
  certainty: certain

- clause: SOM-CHECKPOINT-02
  about: whether the panel monitored it is not known
  as_of: 2025-04-16
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15 }
  findings: [quarterly_monitoring_overdue]
  certainty: cannot_be_known

- clause: SOM-CHECKPOINT-02
  about: three months from the last monitoring, to the end of a short month
  as_of: 2026-02-28
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: 2025-11-30 }
  results: { next_due_on: 2026-02-28, status: open }
  findings: []

- clause: SOM-CHECKPOINT-02
  about: the same, overdue
  as_of: 2026-03-01
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: 2025-11-30 }
  results: { status: overdue }
  findings: [quarterly_monitoring_overdue]

- clause: SOM-CHECKPOINT-02
  about: monitoring of an earlier placement does not count
  as_of: 2025-04-12
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: 2025-01-10 }
  results: { next_due_on: 2025-04-15, status: open }
  findings: []

- clause: SOM-CHECKPOINT-02
  about: with foster carers there is nothing to monitor
  as_of: 2025-12-01
  facts: { placement_type: foster_placement, placement_started_on: 2025-01-15, last_monitored_on: null }
  results: { next_due_on: null, status: not_applicable }
  findings: []

- clause: SOM-CHECKPOINT-02
  about: no longer looked after
  as_of: 2025-12-01
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: null, looked_after: false }
  results: { status: not_applicable }
  findings: []

- clause: SOM-CHECKPOINT-02
  about: from the end of November to a leap day
  as_of: 2024-03-01
  facts: { placement_type: with_parents, placement_started_on: 2023-11-30, last_monitored_on: null }
  results: { next_due_on: 2024-02-29, status: overdue }
  findings: [quarterly_monitoring_overdue]

- clause: SOM-CHECKPOINT-02
  about: monitoring dated tomorrow does not count yet
  as_of: 2025-04-16
  facts: { placement_type: with_parents, placement_started_on: 2025-01-15, last_monitored_on: 2025-04-17 }
  results: { next_due_on: 2025-04-15, status: overdue }
  findings: [quarterly_monitoring_overdue]
- clause: SOM-CHECKPOINT-02
  as_of: 2025-09-01
  about: a hearing on record starts the three months again
  facts: { placement_type: with_parents, placement_started_on: 2025-01-10, presented_at_panel_on: 2025-07-03 }
  results: { next_due_on: 2025-10-03, status: open }
  findings: []
- clause: SOM-EXCEPTION-01
  as_of: 2025-09-01
  about: adoption is no longer the plan, so there is no match
  facts: { legal_status: placement_order, placement_order_on: 2025-01-31, shobpa_decision: false, option: permanent_fostering }
  findings: [no_match_within_six_months]
  certainty: certain

- clause: SOM-CHECKPOINT-02
  about: a stored child whose placement the panel monitored
  as_of: 2025-09-01
  facts: { has_social_worker: true, placement_type: with_parents, placement_started_on: 2025-01-06, last_monitored_on: 2025-07-10 }
  results: { next_due_on: 2025-10-10, status: open }
  findings: []
