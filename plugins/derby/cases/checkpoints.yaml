# A child's deadlines: the permanence plan, Special Guardianship, and the revocation of a Placement Order.

# DER-PRINCIPLE-03: from the day of the decision until a plan exists
- clause: DER-PRINCIPLE-03
  as_of: 2025-03-04
  about: no plan the day after
  facts: { decision_cannot_live_with_family_on: 2025-03-03, permanence_plan_on: null }
  findings: [permanence_plan_missing]
  certainty: certain
- clause: DER-PRINCIPLE-03
  as_of: 2025-03-03
  about: no grace on the day itself
  facts: { decision_cannot_live_with_family_on: 2025-03-03 }
  findings: [permanence_plan_missing]
  certainty: cannot_be_known
- clause: DER-PRINCIPLE-03
  as_of: 2025-03-02
  about: a future decision does not count yet
  facts: { decision_cannot_live_with_family_on: 2025-03-03, permanence_plan_on: null }
  findings: []
- clause: DER-PRINCIPLE-03
  as_of: 2025-03-10
  about: a plan of the day
  facts: { decision_cannot_live_with_family_on: 2025-03-03, permanence_plan_on: 2025-03-10 }
  findings: []
- clause: DER-PRINCIPLE-03
  as_of: 2025-03-09
  about: a plan of tomorrow does not exist
  facts: { decision_cannot_live_with_family_on: 2025-03-03, permanence_plan_on: 2025-03-10 }
  findings: [permanence_plan_missing]
- clause: DER-PRINCIPLE-03
  as_of: 2025-03-10
  about: an older plan will do
  facts: { decision_cannot_live_with_family_on: 2025-03-03, permanence_plan_on: 2025-01-10 }
  findings: []
- clause: DER-PRINCIPLE-03
  as_of: 2025-03-10
  about: no decision
  facts: { permanence_plan_on: null }
  findings: []

# DER-CHECKPOINT-01: over two years with the same carers
- clause: DER-CHECKPOINT-01
  as_of: 2025-02-10
  about: two years to the day
  facts: { placement_started_on: 2023-02-10 }
  results: { threshold_on: 2025-02-10 }
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-02-11
  about: the day after
  facts: { placement_started_on: 2023-02-10, special_guardianship_explored_on: null }
  results: { threshold_on: 2025-02-10 }
  findings: [sgo_exploration_due]
- clause: DER-CHECKPOINT-01
  as_of: 2026-03-01
  about: begun on a leap day
  facts: { placement_started_on: 2024-02-29, special_guardianship_explored_on: null }
  results: { threshold_on: 2026-02-28 }
  findings: [sgo_exploration_due]
- clause: DER-CHECKPOINT-01
  as_of: 2026-02-28
  about: begun on a leap day, its last day
  facts: { placement_started_on: 2024-02-29, special_guardianship_explored_on: null }
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: explored and not in a review
  facts:
    placement_started_on: 2023-02-10
    special_guardianship_explored_on: 2025-03-01
    statutory_reviews_where_discussed: [2025-02-15]
  results: { threshold_on: 2025-02-10 }
  findings: [sgo_exploration_not_in_review]
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: a review on the day of the exploration
  facts:
    placement_started_on: 2023-02-10
    special_guardianship_explored_on: 2025-03-01
    statutory_reviews_where_discussed: [2025-02-15, 2025-03-01]
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: a review to come
  facts:
    placement_started_on: 2023-02-10
    special_guardianship_explored_on: 2025-03-01
    statutory_reviews_where_discussed: [2025-03-21]
  findings: [sgo_exploration_not_in_review]
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: one review by its day
  facts:
    placement_started_on: 2023-02-10
    special_guardianship_explored_on: 2025-03-01
    statutory_reviews_where_discussed: 2025-03-10
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: the register's own name for the fact
  facts:
    placement_started_on: 2023-02-10
    exploration_on: 2025-03-01
    reviews: [{ review_on: 2025-03-10, discussed: [special_guardianship] }]
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: reviews that discussed something else
  facts:
    placement_started_on: 2023-02-10
    special_guardianship_explored_on: 2025-03-01
    reviews: [{ review_on: 2025-03-10, discussed: [education] }]
  findings: [sgo_exploration_not_in_review]
  certainty: certain
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: reviews of which only the days are known
  facts:
    placement_started_on: 2023-02-10
    special_guardianship_explored_on: 2025-03-01
    reviews: [{ review_on: 2025-03-10 }]
  findings: [sgo_exploration_not_in_review]
  certainty: cannot_be_known
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: the records of reviews end before today, and it is known as of their last day
  facts:
    placement_type: foster_placement
    placement_started_on: 2023-02-10
    special_guardianship_explored_on: 2025-03-01
    reviews: [{ review_on: 2025-03-10, discussed: [education] }]
    reviews_known_to: 2025-03-19
  findings: [sgo_exploration_not_in_review]
  certainty: certain
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: explored and nothing known of reviews
  facts: { placement_started_on: 2023-02-10, special_guardianship_explored_on: 2025-03-01 }
  findings: [sgo_exploration_not_in_review]
  certainty: cannot_be_known
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: with parents
  facts: { placement_started_on: 2023-02-10, placement_type: with_parents, special_guardianship_explored_on: null }
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: a return cannot tell whether it was explored
  facts: { placement_started_on: 2023-02-10, placement_type: foster_placement }
  findings: [sgo_exploration_due]
  certainty: cannot_be_known
- clause: DER-CHECKPOINT-01
  as_of: 2024-02-29
  about: the day after two years, on a leap day
  facts:
    placement_started_on: 2022-02-28
    special_guardianship_explored_on: 2024-02-29
    statutory_reviews_where_discussed: []
  results: { threshold_on: 2024-02-28 }
  findings: [sgo_exploration_not_in_review]
- clause: DER-CHECKPOINT-01
  as_of: 2024-02-28
  about: explored within the two years
  facts:
    placement_started_on: 2022-02-28
    special_guardianship_explored_on: 2024-02-20
    statutory_reviews_where_discussed: []
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: explored, without a day
  facts: { placement_started_on: 2023-02-10, special_guardianship_explored: true, statutory_reviews_where_discussed: [] }
  findings: [sgo_exploration_not_in_review]
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: known not to be explored
  facts: { placement_started_on: 2023-02-10, placement_type: foster_placement, special_guardianship_explored: false }
  findings: [sgo_exploration_due]
  certainty: certain
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: explored and discussed, each given as a yes
  facts: { placement_started_on: 2023-02-10, special_guardianship_explored: true, sgo_discussed_at_review: true }
  findings: []
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: explored, and the start of the placement is not known
  facts: { special_guardianship_explored_on: 2025-03-01, statutory_reviews_where_discussed: [2025-02-15] }
  results: { threshold_on: null }
  findings: [sgo_exploration_not_in_review]
  certainty: cannot_be_known
- clause: DER-CHECKPOINT-01
  as_of: 2025-03-20
  about: reviews that each say whether they discussed it
  facts:
    placement_started_on: 2023-02-10
    exploration_on: 2025-03-01
    lac_reviews: [{ review_on: 2025-02-15, sgo_discussed: true }, { review_on: 2025-03-10, sgo_discussed: false }]
  findings: [sgo_exploration_not_in_review]

# DER-DEADLINE-01: the order within twelve months of the move to a connected person
- clause: DER-DEADLINE-01
  as_of: 2025-09-01
  about: month end, overdue
  facts: { placement_started_on: 2024-08-31 }
  results: { due_date: 2025-08-31, status: overdue }
  findings: [connected_order_overdue]
- clause: DER-DEADLINE-01
  as_of: 2025-08-31
  about: the last day
  facts: { placement_type: connected_person, placement_started_on: 2024-08-31 }
  results: { due_date: 2025-08-31, status: open }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-03-01
  about: leap day
  facts:
    placement_type: connected_person
    placement_started_on: 2024-02-29
    special_guardianship_order_on: null
    child_arrangements_order_on: null
  results: { due_date: 2025-02-28, status: overdue }
  findings: [connected_order_overdue]
  certainty: certain
- clause: DER-DEADLINE-01
  as_of: 2025-10-01
  about: Special Guardianship on the last day
  facts:
    placement_type: connected_person
    placement_started_on: 2024-08-31
    special_guardianship_order_on: 2025-08-31
  results: { status: completed_on_time }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-10-01
  about: Child Arrangements too late
  facts:
    placement_type: connected_person
    placement_started_on: 2024-08-31
    child_arrangements_order_on: 2025-09-01
  results: { status: completed_late }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-10-01
  about: a reason does not take the flag away
  facts: { placement_type: connected_person, placement_started_on: 2024-08-31, delay_reason: court delay }
  results: { status: overdue }
  findings: [connected_order_overdue]
- clause: DER-DEADLINE-01
  as_of: 2025-10-01
  about: foster carers
  facts: { placement_type: foster_placement, placement_started_on: 2024-08-31 }
  results: { due_date: null, status: not_applicable }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-10-01
  about: the first day of the placement is missing
  facts: { placement_type: connected_person }
  results: { due_date: null, status: not_known }
  findings: [connected_order_overdue]
  certainty: cannot_be_known
- clause: DER-DEADLINE-01
  as_of: 2025-12-25
  about: the last day is a bank holiday and stays
  facts: { placement_type: connected_person, placement_started_on: 2024-12-25 }
  results: { due_date: 2025-12-25, status: open, non_working_day: true }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-12-30
  about: another order does not meet it
  facts: { placement_type: connected_person, placement_started_on: 2024-12-25, order: care_order, order_made_on: 2025-12-01 }
  results: { status: overdue }
  findings: [connected_order_overdue]
- clause: DER-DEADLINE-01
  as_of: 2025-12-30
  about: the order asked about, in time
  facts:
    placement_type: connected_person
    placement_started_on: 2024-12-25
    order: child_arrangements_order
    order_made_on: 2025-12-24
  results: { status: completed_on_time }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-12-30
  about: the order asked about, too late
  facts:
    placement_type: connected_person
    placement_started_on: 2024-12-25
    order: special_guardianship_order
    order_made_on: 2025-12-29
  results: { due_date: 2025-12-25, status: completed_late, non_working_day: true }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-12-28
  about: an order of tomorrow is not made
  facts:
    placement_type: connected_person
    placement_started_on: 2024-12-25
    order: special_guardianship_order
    order_made_on: 2025-12-29
  results: { status: overdue }
  findings: [connected_order_overdue]
  certainty: certain
- clause: DER-DEADLINE-01
  as_of: 2025-12-28
  about: among the orders made
  facts:
    placement_type: connected_person
    placement_started_on: 2024-12-25
    orders_made: [care_order, child_arrangements_order]
  results: { status: completed_on_time }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-12-28
  about: known that only another order was made
  facts: { placement_type: connected_person, placement_started_on: 2024-12-25, orders_made: [care_order] }
  results: { status: overdue }
  findings: [connected_order_overdue]
  certainty: certain

# DER-DEADLINE-02: a visit within two weeks
- clause: DER-DEADLINE-02
  as_of: 2025-02-18
  about: overdue
  facts: { interest_expressed_on: 2025-02-03, information_visit_on: null }
  results: { due_date: 2025-02-17, status: overdue }
  findings: [sgo_visit_overdue]
- clause: DER-DEADLINE-02
  as_of: 2025-02-17
  about: the last day
  facts: { interest_expressed_on: 2025-02-03 }
  results: { due_date: 2025-02-17, status: open }
  findings: []
- clause: DER-DEADLINE-02
  as_of: 2025-03-01
  about: visited on the last day
  facts: { interest_expressed_on: 2025-02-03, information_visit_on: 2025-02-17 }
  results: { status: completed_on_time }
  findings: []
- clause: DER-DEADLINE-02
  as_of: 2025-03-01
  about: visited late
  facts: { interest_expressed_on: 2025-02-03, information_visit_on: 2025-02-18 }
  results: { status: completed_late }
  findings: []
- clause: DER-DEADLINE-02
  as_of: 2024-12-28
  about: a bank holiday does not move it
  facts: { interest_expressed_on: 2024-12-12 }
  results: { due_date: 2024-12-26, status: overdue }
  findings: [sgo_visit_overdue]
- clause: DER-DEADLINE-02
  as_of: 2026-01-02
  about: over the New Year, and marked
  facts: { interest_expressed_on: 2025-12-18, information_visit_on: null }
  results: { due_date: 2026-01-01, status: overdue, non_working_day: true }
  findings: [sgo_visit_overdue]

# DER-ACTION-01: a formal request is allocated
- clause: DER-ACTION-01
  as_of: 2025-03-10
  about: requested
  facts: { formal_request_received_on: 2025-03-10 }
  results:
    actions:
      - { action: allocate_sgo_assessment, responsible: team_manager, responsible_assumed: false, due_on: null }
  findings: [allocate_sgo_assessment]
- clause: DER-ACTION-01
  as_of: 2025-03-10
  about: informal interest creates nothing
  facts: { interest_expressed_on: 2025-03-01 }
  results: { actions: [] }
  findings: []

# DER-DEADLINE-03: twelve weeks for the assessment
- clause: DER-DEADLINE-03
  as_of: 2025-04-01
  about: overdue
  facts: { formal_request_received_on: 2025-01-06 }
  results: { due_date: 2025-03-31, status: overdue }
  findings: [sgo_assessment_overdue]
- clause: DER-DEADLINE-03
  as_of: 2025-03-31
  about: the last day
  facts: { formal_request_received_on: 2025-01-06 }
  results: { due_date: 2025-03-31, status: open }
  findings: []
- clause: DER-DEADLINE-03
  as_of: 2024-05-01
  about: over a leap day
  facts: { formal_request_received_on: 2024-02-05, assessment_completed_on: 2024-04-29 }
  results: { due_date: 2024-04-29, status: completed_on_time }
  findings: []
- clause: DER-DEADLINE-03
  as_of: 2025-12-25
  about: the last day is Christmas Day
  facts: { formal_request_received_on: 2025-10-02, assessment_completed_on: null }
  results: { due_date: 2025-12-25, status: open, non_working_day: true }
  findings: []

# DER-DEADLINE-04: the first panel strictly after the twelve weeks
- clause: DER-DEADLINE-04
  as_of: 2025-04-01
  about: target and papers
  facts: { formal_request_received_on: 2025-01-06 }
  results: { target_panel_on: 2025-04-30, paperwork_due_on: 2025-04-23, paperwork_before_assessment_due: false }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2025-04-01
  about: a panel on the last day of the twelve weeks does not count
  facts: { formal_request_received_on: 2025-02-05 }
  results: { target_panel_on: 2025-05-28, paperwork_due_on: 2025-05-21, paperwork_before_assessment_due: false }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2025-04-01
  about: papers due before the assessment
  facts: { formal_request_received_on: 2025-02-04 }
  results: { target_panel_on: 2025-04-30, paperwork_due_on: 2025-04-23, paperwork_before_assessment_due: true }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2025-04-01
  about: papers due on the assessment's own last day
  facts: { formal_request_received_on: 2025-01-29 }
  results: { target_panel_on: 2025-04-30, paperwork_due_on: 2025-04-23, paperwork_before_assessment_due: false }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2025-04-30
  about: not heard yet on the day of the panel
  facts: { formal_request_received_on: 2025-01-06, presented_at_panel_on: null }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2025-05-01
  about: not heard the day after
  facts: { formal_request_received_on: 2025-01-06, presented_at_panel_on: null }
  findings: [sgo_panel_target_missed]
  certainty: certain
- clause: DER-DEADLINE-04
  as_of: 2025-06-01
  about: heard at the target
  facts: { formal_request_received_on: 2025-01-06, presented_at_panel_on: 2025-04-30 }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2025-06-01
  about: heard earlier
  facts: { formal_request_received_on: 2025-01-06, presented_at_panel_on: 2025-03-26 }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2025-06-01
  about: heard a month later
  facts: { formal_request_received_on: 2025-01-06, presented_at_panel_on: 2025-05-28 }
  findings: [sgo_panel_target_missed]
- clause: DER-DEADLINE-04
  as_of: 2025-04-01
  about: booked a month later
  facts: { formal_request_received_on: 2025-01-06, panel_date: 2025-05-28 }
  findings: [sgo_panel_target_missed]
- clause: DER-DEADLINE-04
  as_of: 2025-01-05
  about: the request comes tomorrow
  facts: { formal_request_received_on: 2025-01-06 }
  results: { target_panel_on: null, paperwork_due_on: null, paperwork_before_assessment_due: null }
  findings: []
- clause: DER-DEADLINE-04
  as_of: 2024-10-02
  about: a panel on Christmas Day stays the target
  facts: { formal_request_received_on: 2024-10-01 }
  results: { target_panel_on: 2024-12-25, paperwork_due_on: 2024-12-18, paperwork_before_assessment_due: true }
  findings: []

# DER-RECORD-02: a delay needs a recorded reason
- clause: DER-RECORD-02
  as_of: 2025-04-03
  about: unfinished without a reason
  facts: { formal_request_received_on: 2025-01-06, delay_reason: null }
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-04-01
  about: the first day of the delay
  facts: { formal_request_received_on: 2025-01-06 }
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-03-31
  about: still in time
  facts: { formal_request_received_on: 2025-01-06 }
  findings: []
- clause: DER-RECORD-02
  as_of: 2025-04-03
  about: a reason
  facts: { formal_request_received_on: 2025-01-06, delay_reason: Medical reports came late. }
  findings: []
- clause: DER-RECORD-02
  as_of: 2025-04-03
  about: an empty reason is none
  facts: { formal_request_received_on: 2025-01-06, delay_reason: '  ' }
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-05-01
  about: finished late is a delay too
  facts:
    formal_request_received_on: 2025-01-06
    assessment_completed_on: 2025-04-01
    presented_at_panel_on: 2025-04-30
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-05-01
  about: finished and heard in time
  facts:
    formal_request_received_on: 2025-01-06
    assessment_completed_on: 2025-03-31
    presented_at_panel_on: 2025-04-30
  findings: []
- clause: DER-RECORD-02
  as_of: 2025-06-01
  about: finished in time and heard too late
  facts:
    formal_request_received_on: 2025-01-06
    assessment_completed_on: 2025-03-31
    presented_at_panel_on: 2025-05-28
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-05-01
  about: finished in time and not heard by the day after
  facts: { formal_request_received_on: 2025-01-06, assessment_completed_on: 2025-03-31 }
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-04-30
  about: finished in time and the panel is today
  facts: { formal_request_received_on: 2025-01-06, assessment_completed_on: 2025-03-31 }
  findings: []
- clause: DER-RECORD-02
  as_of: 2025-05-01
  about: booked in time, and the booking came to nothing
  facts:
    formal_request_received_on: 2025-01-06
    assessment_completed_on: 2025-03-31
    panel_date: 2025-04-30
    presented_at_panel_on: null
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-04-01
  about: finished in time and booked too late
  facts: { formal_request_received_on: 2025-01-06, assessment_completed_on: 2025-03-31, panel_date: 2025-05-28 }
  findings: [delay_reason_missing]
- clause: DER-RECORD-02
  as_of: 2025-04-03
  about: whether the assessment is finished is not known
  facts: { formal_request_received_on: 2025-01-06, delay_reason: null }
  findings: [delay_reason_missing]
  certainty: cannot_be_known
- clause: DER-RECORD-02
  as_of: 2025-04-03
  about: known to be unfinished, known to be without a reason
  facts: { formal_request_received_on: 2025-01-06, assessment_completed_on: null, delay_reason: null }
  findings: [delay_reason_missing]
  certainty: certain

# DER-MEETING-01: a case management meeting on or after the decision to revoke
- clause: DER-MEETING-01
  as_of: 2025-04-10
  about: the last meeting came before
  facts: { placement_order_revocation_decided_on: 2025-04-01, case_management_meeting_on: 2025-03-20 }
  findings: [case_management_meeting_missing]
- clause: DER-MEETING-01
  as_of: 2025-04-10
  about: a meeting on the day
  facts: { placement_order_revocation_decided_on: 2025-04-01, case_management_meeting_on: 2025-04-01 }
  findings: []
- clause: DER-MEETING-01
  as_of: 2025-04-10
  about: a meeting to come
  facts: { placement_order_revocation_decided_on: 2025-04-01, case_management_meeting_on: 2025-04-11 }
  findings: [case_management_meeting_missing]
- clause: DER-MEETING-01
  as_of: 2025-04-10
  about: nothing decided
  facts: { case_management_meeting_on: null }
  findings: []
- clause: DER-MEETING-01
  as_of: 2025-04-10
  about: several meetings, one of them after the decision
  facts: { placement_order_revocation_decided_on: 2025-04-01, case_management_meeting_on: [2025-03-20, 2025-04-03] }
  findings: []

# DER-ACTION-03: a Children in Care social worker from the application on
- clause: DER-ACTION-03
  as_of: 2025-05-12
  about: no social worker on the day of the application
  facts: { revocation_application_on: 2025-05-12 }
  findings: [children_in_care_social_worker_not_allocated]
- clause: DER-ACTION-03
  as_of: 2025-05-11
  about: not applied for yet
  facts: { revocation_application_on: 2025-05-12 }
  findings: []
- clause: DER-ACTION-03
  as_of: 2025-05-20
  about: allocated
  facts: { revocation_application_on: 2025-05-12, children_in_care_social_worker_allocated_on: 2025-05-20 }
  findings: []
- clause: DER-ACTION-03
  as_of: 2025-05-19
  about: allocated from tomorrow
  facts: { revocation_application_on: 2025-05-12, children_in_care_social_worker_allocated_on: 2025-05-20 }
  findings: [children_in_care_social_worker_not_allocated]
- clause: DER-ACTION-03
  as_of: 2025-05-19
  about: a plain no
  facts: { revocation_application_on: 2025-05-12, children_in_care_social_worker_allocated: false }
  findings: [children_in_care_social_worker_not_allocated]
- clause: DER-ACTION-03
  as_of: 2025-05-12
  about: by the roles allocated
  facts: { revocation_application_on: 2025-05-12, allocated_roles: [children_in_care_social_worker] }
  findings: []
- clause: DER-ACTION-03
  as_of: 2025-05-12
  about: only a social worker of Locality is allocated
  facts: { revocation_application_on: 2025-05-12, allocated_social_worker: locality_social_worker }
  findings: [children_in_care_social_worker_not_allocated]

# DER-DEADLINE-05: six months after the revocation
- clause: DER-DEADLINE-05
  as_of: 2025-06-01
  about: month end, uncontested
  facts: { placement_order_revoked_on: 2025-01-31, plan_contested: false }
  results: { due_date: 2025-07-31, latest_panel_on: 2025-07-30, sooner_expected: true, status: open }
  findings: []
- clause: DER-DEADLINE-05
  as_of: 2025-08-01
  about: overdue
  facts: { placement_order_revoked_on: 2025-01-31, current_carer_offers_permanence: true, plan_contested: true }
  results: { due_date: 2025-07-31, sooner_expected: false, status: overdue }
  findings: [revocation_panel_overdue]
- clause: DER-DEADLINE-05
  as_of: 2025-03-01
  about: into a short month
  facts:
    placement_order_revoked_on: 2024-08-31
    current_carer_offers_permanence: true
    presented_at_panel_on: null
  results: { due_date: 2025-02-28, latest_panel_on: 2025-02-26, sooner_expected: null, status: overdue }
  findings: [revocation_panel_overdue]
  certainty: certain
- clause: DER-DEADLINE-05
  as_of: 2025-12-01
  about: a panel on the last day
  facts:
    placement_order_revoked_on: 2025-03-24
    current_carer_offers_permanence: true
    presented_at_panel_on: 2025-09-24
  results: { due_date: 2025-09-24, latest_panel_on: 2025-09-24, status: completed_on_time }
  findings: []
- clause: DER-DEADLINE-05
  as_of: 2025-12-01
  about: carers who do not offer
  facts: { placement_order_revoked_on: 2025-01-31, current_carer_offers_permanence: false }
  results: { due_date: null, status: not_applicable }
  findings: []
- clause: DER-DEADLINE-05
  as_of: 2025-06-01
  about: no panel scheduled within the limit
  facts: { placement_order_revoked_on: 2025-01-31, panel_dates: [2025-01-29, 2025-08-27] }
  results: { latest_panel_on: null }
- clause: DER-DEADLINE-05
  as_of: 2024-12-01
  about: the last day, and the last panel, is Christmas Day
  facts: { current_carer_offers_permanence: true, placement_order_revoked_on: 2024-06-25, plan_contested: true }
  results:
    due_date: 2024-12-25
    latest_panel_on: 2024-12-25
    sooner_expected: false
    status: open
    non_working_day: true
  findings: []
- clause: DER-DEADLINE-05
  as_of: 2025-02-01
  about: not for carers who do not offer
  facts: { current_carer_offers_permanence: false, placement_order_revoked_on: 2025-01-31, plan_contested: false }
  results: { due_date: null, latest_panel_on: null, sooner_expected: null, status: not_applicable }
  findings: []
- clause: DER-DEADLINE-05
  as_of: 2025-02-01
  about: no sitting is scheduled in time
  facts: { current_carer_offers_permanence: true, placement_order_revoked_on: 2025-01-31, panel_dates: [2025-08-27] }
  results: { due_date: 2025-07-31, latest_panel_on: null }
  findings: []

# DER-DEADLINE-06: twelve months after the new placement
- clause: DER-DEADLINE-06
  as_of: 2025-06-01
  about: due date and last panel
  facts: { alternative_placement_started_on: 2024-07-15 }
  results: { due_date: 2025-07-15, latest_panel_on: 2025-06-25, status: open }
  findings: []
- clause: DER-DEADLINE-06
  as_of: 2025-07-16
  about: overdue
  facts:
    alternative_placement_started_on: 2024-07-15
    current_carer_offers_permanence: false
    presented_at_panel_on: null
  results: { status: overdue }
  findings: [alternative_placement_panel_overdue]
- clause: DER-DEADLINE-06
  as_of: 2025-07-16
  about: heard on the last panel
  facts: { alternative_placement_started_on: 2024-07-15, presented_at_panel_on: 2025-06-25 }
  results: { status: completed_on_time }
  findings: []
- clause: DER-DEADLINE-06
  as_of: 2025-07-16
  about: the carers offer
  facts: { alternative_placement_started_on: 2024-07-15, current_carer_offers_permanence: true }
  results: { status: not_applicable }
  findings: []
- clause: DER-DEADLINE-06
  as_of: 2025-07-16
  about: they offer and cannot
  facts:
    alternative_placement_started_on: 2024-07-15
    current_carer_offers_permanence: true
    current_carer_assessed_unable: true
  results: { status: overdue }
  findings: [alternative_placement_panel_overdue]
- clause: DER-DEADLINE-04
  as_of: 2025-01-01
  about: the twelve weeks end on a panel day, so the next month's panel is meant
  facts: { formal_request_received_on: 2024-12-04 }
  results: { target_panel_on: 2025-03-26, paperwork_due_on: 2025-03-19, paperwork_before_assessment_due: false }
- clause: DER-DEADLINE-04
  as_of: 2025-03-01
  about: papers due on the last day of the twelve weeks are not due before it
  facts: { formal_request_received_on: 2025-01-29 }
  results: { target_panel_on: 2025-04-30, paperwork_before_assessment_due: false }
- clause: DER-DEADLINE-04
  as_of: 2024-12-01
  about: the panel of Christmas Day stays
  facts: { formal_request_received_on: 2024-09-10 }
  results: { target_panel_on: 2024-12-25, paperwork_due_on: 2024-12-18 }
- clause: DER-DEADLINE-03
  as_of: 2025-04-01
  about: finished tomorrow is not finished
  facts: { formal_request_received_on: 2025-01-06, assessment_completed_on: 2025-04-02 }
  results: { status: overdue }
  findings: [sgo_assessment_overdue]
- clause: DER-DEADLINE-06
  as_of: 2024-12-01
  about: twelve months from 29 February
  facts: { alternative_placement_started_on: 2024-02-29, current_carer_offers_permanence: false }
  results: { due_date: 2025-02-28, latest_panel_on: 2025-02-26, status: open }
- clause: DER-DEADLINE-06
  as_of: 2025-06-26
  about: the last day is a panel day, and over
  facts: { alternative_placement_started_on: 2024-06-25, presented_at_panel_on: null }
  results: { due_date: 2025-06-25, latest_panel_on: 2025-06-25, status: overdue }
  findings: [alternative_placement_panel_overdue]
  certainty: certain
- clause: DER-DEADLINE-01
  as_of: 2025-12-30
  about: the orders with their days, the Special Guardianship a day late
  facts:
    placement_type: connected_person
    placement_started_on: 2024-08-31
    orders_made: [{ order: care_order, made_on: 2024-09-02 }, { order: special_guardianship_order, made_on: 2025-09-01 }]
  results: { due_date: 2025-08-31, status: completed_late }
  findings: []
- clause: DER-DEADLINE-01
  as_of: 2025-09-01
  about: an order that is made tomorrow is not made
  facts:
    placement_type: connected_person
    placement_started_on: 2024-08-31
    orders_made: [{ order: special_guardianship_order, made_on: 2025-09-02 }]
  results: { status: overdue }
  findings: [connected_order_overdue]
