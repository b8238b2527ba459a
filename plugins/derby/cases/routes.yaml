# The three ways in.

# DER-ROUTE-02: Gateway agreed, so a planning meeting keeps pace with the proceedings
- clause: DER-ROUTE-02
  as_of: 2025-05-07
  about: no meeting on record
  facts: { gateway_outcome: agreed, gateway_decision_on: 2025-05-06 }
  findings: [permanence_planning_meeting_missing]
- clause: DER-ROUTE-02
  as_of: 2025-05-06
  about: missing from the day itself
  facts: { gateway_outcome: agreed, gateway_decision_on: 2025-05-06, planning_meeting_on: null }
  findings: [permanence_planning_meeting_missing]
- clause: DER-ROUTE-02
  as_of: 2025-05-05
  about: Gateway sits tomorrow
  facts: { gateway_outcome: agreed, gateway_decision_on: 2025-05-06 }
  findings: []
- clause: DER-ROUTE-02
  as_of: 2025-05-07
  about: a planned meeting is on record
  facts: { gateway_outcome: agreed, gateway_decision_on: 2025-05-06, planning_meeting_on: 2025-06-20 }
  findings: []
- clause: DER-ROUTE-02
  as_of: 2025-05-07
  about: planned after the court's deadline
  facts: { gateway_outcome: agreed, planning_meeting_on: 2025-06-20, proceedings_deadline_on: 2025-06-19 }
  findings: [permanence_planning_meeting_late]
- clause: DER-ROUTE-02
  as_of: 2025-05-07
  about: planned on the court's deadline
  facts: { gateway_outcome: agreed, planning_meeting_on: 2025-06-20, proceedings_deadline_on: 2025-06-20 }
  findings: []
- clause: DER-ROUTE-02
  as_of: 2025-05-07
  about: a refusal starts nothing
  facts: { gateway_outcome: not_agreed, gateway_decision_on: 2025-05-06, planning_meeting_on: null }
  findings: []
- clause: DER-ROUTE-02
  as_of: 2025-05-05
  about: Gateway agrees tomorrow, so nothing is late yet
  facts:
    gateway_outcome: agreed
    gateway_decision_on: 2025-05-06
    planning_meeting_on: 2025-07-02
    proceedings_deadline_on: 2025-07-01
  findings: []
- clause: DER-ROUTE-02
  as_of: 2025-05-07
  about: Gateway agreed to something else than proceedings
  facts: { gateway_outcome: agreed, gateway_matter: section_20_request, planning_meeting_on: null }
  findings: []

# DER-ROUTE-03: the plan comes before the second review
- clause: DER-ROUTE-03
  as_of: 2025-06-12
  about: the day before
  facts: { second_statutory_review_on: 2025-06-12, permanence_plan_on: 2025-06-11 }
  findings: []
- clause: DER-ROUTE-03
  as_of: 2025-06-12
  about: the day itself is too late
  facts: { second_statutory_review_on: 2025-06-12, permanence_plan_on: 2025-06-12 }
  findings: [plan_not_before_second_review]
- clause: DER-ROUTE-03
  as_of: 2025-06-12
  about: no plan on the day of the review
  facts: { second_statutory_review_on: 2025-06-12, permanence_plan_on: null }
  findings: [plan_not_before_second_review]
- clause: DER-ROUTE-03
  as_of: 2025-06-11
  about: the review is tomorrow
  facts: { second_statutory_review_on: 2025-06-12, permanence_plan_on: null }
  findings: []
- clause: DER-ROUTE-03
  as_of: 2025-08-01
  about: a later plan does not clear the flag
  facts: { second_statutory_review_on: 2025-06-12, permanence_plan_on: 2025-07-01 }
  findings: [plan_not_before_second_review]
- clause: DER-ROUTE-03
  as_of: 2024-02-29
  about: a review on a leap day, the plan of the day before
  facts: { second_statutory_review_on: 2024-02-29, permanence_plan_on: 2024-02-28 }
  findings: []

# DER-ROLE-07: three kinds of case and no others
- clause: DER-ROLE-07
  as_of: 2025-06-12
  about: a move is not panel business
  facts: { request_type: placement_move }
  results: { accepted: false, error: request_type_not_panel_business }
  findings: [request_type_not_panel_business]
- clause: DER-ROLE-07
  as_of: 2025-06-12
  about: Child Arrangements are not either
  facts: { request_type: child_arrangements_support }
  results: { accepted: false }
  findings: [request_type_not_panel_business]
- clause: DER-ROLE-07
  as_of: 2025-06-12
  about: Staying Put is
  facts: { request_type: staying_put }
  results: { accepted: true, error: null }
  findings: []
- clause: DER-ROLE-07
  as_of: 2025-06-12
  about: a match is
  facts: { request_type: permanent_fostering_match }
  results: { accepted: true }
  findings: []
