# Which papers, by when, and what is missing. Each limit from both sides.

- clause: SOM-PAPERWORK-01
  about: received on the last day
  as_of: 2025-10-10
  facts: { panel_date: 2025-10-16, document_received_on: 2025-10-02 }
  results: { paperwork_due_on: 2025-10-02, non_working_day: false, sent_to: [panel_administrator] }
  findings: []

- clause: SOM-PAPERWORK-01
  about: received on the day after
  as_of: 2025-10-10
  facts: { panel_date: 2025-10-16, document_received_on: 2025-10-03 }
  results: { paperwork_due_on: 2025-10-02 }
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-01
  about: nothing came, the last day
  as_of: 2025-10-02
  facts: { panel_date: 2025-10-16, document_received_on: null }
  findings: []

- clause: SOM-PAPERWORK-01
  about: nothing came, the day after
  as_of: 2025-10-03
  facts: { panel_date: 2025-10-16, document_received_on: null }
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-01
  about: papers that the question does not mention are not missing
  as_of: 2025-10-03
  facts: { panel_date: 2025-10-16 }
  findings: []

- clause: SOM-PAPERWORK-01
  about: one paper of several came late
  as_of: 2025-10-10
  facts:
    panel_date: 2025-10-16
    request_type: placed_with_parents_review
    documents:
      - { document: child_and_family_assessment, received_on: 2025-10-01 }
      - { document: care_plan, received_on: 2025-10-03 }
      - { document: statutory_review_outcomes, received_on: 2025-10-01 }
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-01
  about: one required paper is still missing
  as_of: 2025-10-03
  facts:
    panel_date: 2025-10-16
    request_type: staying_put
    documents: [child_and_family_assessment, care_plan, statutory_review_outcomes]
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-01
  about: all there in time
  as_of: 2025-10-03
  facts:
    panel_date: 2025-10-16
    request_type: staying_put
    documents: [child_and_family_assessment, care_plan, statutory_review_outcomes, staying_put_request_form_l1001]
  findings: []

- clause: SOM-PAPERWORK-01
  about: due on Christmas Day, which stays and is marked
  as_of: 2025-12-01
  facts: { panel_date: 2026-01-08 }
  results: { paperwork_due_on: 2025-12-25, non_working_day: true }
  findings: []

- clause: SOM-PAPERWORK-01
  about: over a leap day
  as_of: 2028-02-01
  facts: { panel_date: 2028-03-02 }
  results: { paperwork_due_on: 2028-02-17 }

- clause: SOM-PAPERWORK-01
  about: no limit when an emergency decision is presented
  as_of: 2025-10-10
  facts: { panel_date: 2025-10-16, document_received_on: 2025-10-08, decided_outside_panel: true }
  results: { paperwork_due_on: null }
  findings: []

- clause: SOM-PAPERWORK-01
  about: routine tracking has no papers
  as_of: 2025-10-10
  facts: { panel_date: 2025-10-16, request_type: permanence_plan_tracking, document_received_on: null }
  results: { paperwork_due_on: null }
  findings: []

- clause: SOM-PAPERWORK-01
  about: a paper without a day of receipt has not come
  as_of: 2025-10-03
  facts:
    panel_date: 2025-10-16
    request_type: adoption_review
    documents:
      - { document: child_and_family_assessment, received_on: 2025-10-01 }
      - { document: care_plan, received_on: null }
      - { document: statutory_review_outcomes, received: true }
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-01
  about: the last of several days of receipt is too late
  as_of: 2025-10-10
  facts: { panel_date: 2025-10-16, document_received_on: [2025-10-01, 2025-10-03] }
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-01
  about: the last minute of the last day, in London
  as_of: 2025-10-10
  facts: { panel_date: 2025-10-16, received_at: '2025-10-02T22:59:00Z' }
  findings: []

- clause: SOM-PAPERWORK-01
  about: half past midnight in London is the day after
  as_of: 2025-10-10
  facts: { panel_date: 2025-10-16, received_at: '2025-10-02T23:30:00Z' }
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-01
  about: the papers one by one, with the day on which each came
  as_of: 2025-10-10
  facts:
    panel_date: 2025-10-16
    request_type: adoption_review
    documents: { child_and_family_assessment: 2025-10-02, care_plan: 2025-10-02, statutory_review_outcomes: 2025-10-03 }
  findings: [paperwork_late]

- clause: SOM-PAPERWORK-13
  about: Staying Put with two papers
  as_of: 2025-10-01
  facts: { request_type: staying_put, documents: [child_and_family_assessment, care_plan] }
  results:
    missing_documents: [statutory_review_outcomes, staying_put_request_form_l1001]
    required_documents: [child_and_family_assessment, care_plan, statutory_review_outcomes, staying_put_request_form_l1001]
    optional_missing: []
  findings: [paperwork_incomplete]
  certainty: certain

- clause: SOM-PAPERWORK-13
  about: a match with a recent Form F needs seven
  as_of: 2025-10-01
  facts: { request_type: permanent_fostering_match, panel_date: 2025-10-16, form_f_completed_on: 2024-05-01, documents: [] }
  results:
    missing_documents: [child_and_family_assessment, care_plan, statutory_review_outcomes,
      long_term_fostering_matching_report, carer_annual_review, form_f_assessment, carer_capacity_to_offer_permanence]
  findings: [paperwork_incomplete]

- clause: SOM-PAPERWORK-13
  about: a match with an old one needs six
  as_of: 2025-10-01
  facts: { request_type: permanent_fostering_match, panel_date: 2025-10-16, form_f_completed_on: 2023-10-15, documents: [care_plan] }
  results:
    missing_documents: [child_and_family_assessment, statutory_review_outcomes, long_term_fostering_matching_report,
      carer_annual_review, carer_capacity_to_offer_permanence]
  findings: [paperwork_incomplete]

- clause: SOM-PAPERWORK-13
  about: Special Guardianship without the finances is complete
  as_of: 2025-10-01
  facts:
    request_type: special_guardianship_support
    documents: [child_and_family_assessment, care_plan, statutory_review_outcomes, sgo_assessment, sgo_support_plan]
  results: { missing_documents: [], optional_missing: [sgo_financial_assessment] }
  findings: []

- clause: SOM-PAPERWORK-13
  about: a move
  as_of: 2025-10-01
  facts:
    request_type: placement_move
    documents: [child_and_family_assessment, care_plan, statutory_review_outcomes, { document: placement_support_meeting_minutes, received_on: 2025-10-02 }]
  results: { missing_documents: [placement_support_meeting_minutes] }
  findings: [paperwork_incomplete]

- clause: SOM-PAPERWORK-13
  about: kinds without papers of their own
  as_of: 2025-10-01
  facts: { request_type: connected_person_temporary_approval, documents: [child_and_family_assessment, care_plan, statutory_review_outcomes] }
  results: { missing_documents: [] }
  findings: []

- clause: SOM-PAPERWORK-13
  about: nothing is known of papers
  as_of: 2025-10-01
  facts: { request_type: adoption_review }
  results: { missing_documents: [child_and_family_assessment, care_plan, statutory_review_outcomes] }
  findings: [paperwork_incomplete]
  certainty: cannot_be_known

- clause: SOM-PAPERWORK-13
  about: routine tracking needs none
  as_of: 2025-10-01
  facts: { request_type: permanence_plan_tracking, documents: [] }
  results: { missing_documents: [] }
  findings: []

- clause: SOM-PAPERWORK-13
  about: tracking with concerns is a booked case
  as_of: 2025-10-01
  facts: { request_type: permanence_plan_tracking, concerns_identified: true, documents: [] }
  results: { missing_documents: [child_and_family_assessment, care_plan, statutory_review_outcomes] }
  findings: [paperwork_incomplete]

- clause: SOM-PAPERWORK-13
  about: papers that are known not to have come
  as_of: 2025-10-01
  facts:
    request_type: placement_move
    documents:
      - { document: child_and_family_assessment, received_on: 2025-09-30 }
      - { document: care_plan, received_on: null }
      - { document: statutory_review_outcomes, received: false }
      - placement_support_meeting_minutes
  results: { missing_documents: [care_plan, statutory_review_outcomes] }
  findings: [paperwork_incomplete]

- clause: SOM-PAPERWORK-13
  about: whether each of them came
  as_of: 2025-10-01
  facts:
    request_type: staying_put
    documents: { child_and_family_assessment: true, care_plan: false, staying_put_request_form_l1001: 2025-09-30 }
  results: { missing_documents: [care_plan, statutory_review_outcomes] }
  findings: [paperwork_incomplete]

- clause: SOM-PAPERWORK-13
  about: a match without a day of the Form F needs six
  as_of: 2025-10-01
  facts: { request_type: permanent_fostering_match, panel_date: 2025-10-16, form_f_completed_on: null, documents: null }
  results:
    missing_documents: [child_and_family_assessment, care_plan, statutory_review_outcomes,
      long_term_fostering_matching_report, carer_annual_review, carer_capacity_to_offer_permanence]
  findings: [paperwork_incomplete]
  certainty: certain

- clause: SOM-PAPERWORK-14
  about: two years to the day
  as_of: 2025-10-01
  facts: { request_type: permanent_fostering_match, panel_date: 2025-10-16, form_f_completed_on: 2023-10-16 }
  results: { window_starts_on: 2023-10-16, form_f_required: true }
  findings: []

- clause: SOM-PAPERWORK-14
  about: a day more
  as_of: 2025-10-01
  facts: { request_type: permanent_fostering_match, panel_date: 2025-10-16, form_f_completed_on: 2023-10-15, documents: [] }
  results: { window_starts_on: 2023-10-16, form_f_required: false }
  findings: []

- clause: SOM-PAPERWORK-14
  about: required and not there
  as_of: 2025-10-01
  facts: { panel_date: 2025-10-16, form_f_completed_on: 2023-10-16, documents: [carer_annual_review] }
  results: { form_f_required: true }
  findings: [paperwork_incomplete]

- clause: SOM-PAPERWORK-14
  about: required and there
  as_of: 2025-10-01
  facts: { panel_date: 2025-10-16, form_f_completed_on: 2023-10-16, documents: [form_f_assessment] }
  results: { form_f_required: true }
  findings: []

- clause: SOM-PAPERWORK-14
  about: no day recorded
  as_of: 2025-10-01
  facts: { panel_date: 2025-10-16, form_f_completed_on: null, documents: [] }
  results: { form_f_required: false, window_starts_on: 2023-10-16 }
  findings: []

- clause: SOM-PAPERWORK-14
  about: back from a leap day
  as_of: 2028-02-01
  facts: { panel_date: 2028-02-29, form_f_completed_on: 2026-02-28 }
  results: { window_starts_on: 2026-02-28, form_f_required: true }

- clause: SOM-PAPERWORK-14
  about: the day of the panel is not known
  as_of: 2025-10-01
  facts: { form_f_completed_on: 2023-10-16 }
  results: { window_starts_on: null, form_f_required: null }

- clause: SOM-PAPERWORK-14
  about: not a match
  as_of: 2025-10-01
  facts: { request_type: staying_put, panel_date: 2025-10-16, form_f_completed_on: 2024-10-16 }
  results: { form_f_required: false }
  findings: []

- clause: SOM-RETROSPECTIVE-02
  about: a move with two papers
  as_of: 2025-10-10
  facts: { retrospective: true, request_type: placement_move, panel_date: 2025-10-16, documents: [child_and_family_assessment, care_plan] }
  results: { missing_documents: [statutory_review_outcomes, placement_support_meeting_minutes] }
  findings: [paperwork_incomplete]

- clause: SOM-RETROSPECTIVE-02
  about: all there, however late
  as_of: 2025-10-16
  facts:
    decided_outside_panel: true
    request_type: placement_move
    panel_date: 2025-10-16
    documents:
      - { document: child_and_family_assessment, received_on: 2025-10-15 }
      - { document: care_plan, received_on: 2025-10-15 }
      - { document: statutory_review_outcomes, received_on: 2025-10-15 }
      - { document: placement_support_meeting_minutes, received_on: 2025-10-15 }
  results: { missing_documents: [] }
  findings: []

- clause: SOM-RETROSPECTIVE-02
  about: an item that brings nothing back is not this clause's business
  as_of: 2025-10-10
  facts: { decided_outside_panel: false, request_type: placement_move, documents: [] }
  results: { missing_documents: [] }
  findings: []
