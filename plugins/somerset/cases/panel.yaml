# What the panel hears, when it sits, and who fills its seats.

- clause: SOM-ROLE-09
  about: a residential match is not the panel's business
  as_of: 2025-09-01
  facts: { request_type: residential_match }
  results: { accepted: false, error: request_type_not_panel_business }
  findings: [request_type_not_panel_business]

- clause: SOM-ROLE-09
  about: the finances of Special Guardianship alone
  as_of: 2025-09-01
  facts: { request_type: sgo_financial_assessment }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-ROLE-09
  about: a Child Arrangements Order is not a type of request
  as_of: 2025-09-01
  facts: { request_type: child_arrangements_application }
  findings: [request_type_not_panel_business]

- clause: SOM-ROLE-09
  about: an update on a Legal Gateway decision
  as_of: 2025-09-01
  facts: { request_type: legal_gateway_decision_review }
  results: { accepted: true }
  findings: []

- clause: SOM-FREQUENCY-01
  about: two months
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, from: 2025-09-01, to: 2025-10-31 }
  results:
    panel_dates: ['2025-09-04', '2025-09-18', '2025-10-02', '2025-10-16', '2025-10-30']
    non_working_day_dates: []
    accepted: true
    error: null
  findings: []

- clause: SOM-FREQUENCY-01
  about: backwards from the anchor, by its other name
  as_of: 2025-09-01
  facts: { anchor: 2025-09-04, from: 2025-08-01, to: 2025-09-03 }
  results: { panel_dates: ['2025-08-07', '2025-08-21'] }

- clause: SOM-FREQUENCY-01
  about: both ends count
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, from: 2025-09-18, to: 2025-10-02 }
  results: { panel_dates: ['2025-09-18', '2025-10-02'] }

- clause: SOM-FREQUENCY-01
  about: Christmas Day is kept and marked, and so is New Year's Day a fortnight earlier or later
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, from: 2025-12-01, to: 2026-01-31 }
  results:
    panel_dates: ['2025-12-11', '2025-12-25', '2026-01-08', '2026-01-22']
    non_working_day_dates: ['2025-12-25']

- clause: SOM-FREQUENCY-01
  about: New Year's Day on the other fortnight
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-11, from: 2025-12-18, to: 2026-01-15 }
  results:
    panel_dates: ['2025-12-18', '2026-01-01', '2026-01-15']
    non_working_day_dates: ['2026-01-01']

- clause: SOM-FREQUENCY-01
  about: over a leap day and the change of clocks
  as_of: 2028-01-01
  facts: { anchor_date: 2025-09-04, from: 2028-02-15, to: 2028-04-05 }
  results: { panel_dates: ['2028-02-17', '2028-03-02', '2028-03-16', '2028-03-30'] }

- clause: SOM-FREQUENCY-01
  about: an anchor that is not a Thursday
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-03, from: 2025-09-01, to: 2025-10-31 }
  results: { panel_dates: null, accepted: false, error: anchor_not_thursday }
  findings: [anchor_not_thursday]

- clause: SOM-FREQUENCY-01
  about: without an anchor no date can be calculated
  as_of: 2025-09-01
  facts: { from: 2025-09-01, to: 2025-10-31 }
  results: { panel_dates: null, non_working_day_dates: null }
  findings: []

- clause: SOM-FREQUENCY-01
  about: a Thursday of the other week
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, panel_date: 2025-09-11 }
  results: { non_working_day: false }
  findings: [off_pattern_panel_date]

- clause: SOM-FREQUENCY-01
  about: a Thursday of the pattern
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, panel_date: 2025-09-18 }
  findings: []

- clause: SOM-FREQUENCY-01
  about: without an anchor a Thursday may be right
  as_of: 2025-09-01
  facts: { panel_date: 2025-09-11 }
  findings: []

- clause: SOM-FREQUENCY-01
  about: without an anchor a Friday is wrong
  as_of: 2025-09-01
  facts: { panel_date: 2025-09-12 }
  findings: [off_pattern_panel_date]

- clause: SOM-FREQUENCY-01
  about: a period without a panel
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, period_start: 2025-09-05, period_end: 2025-09-17 }
  results: { panel_dates: [], non_working_day_dates: [] }
  findings: []

- clause: SOM-QUORUM-01
  about: one seat empty
  as_of: 2025-09-18
  facts:
    present: [operations_manager_cla, family_finding_social_worker, iro_manager, childrens_finance_manager,
      foster_carer_representative, operations_manager_leaving_care]
  results: { missing_core_roles: [virtual_school_head], quorum_number: null, decision_recordable: true }
  findings: [core_member_missing]

- clause: SOM-QUORUM-01
  about: a substitute of the same grade fills it
  as_of: 2025-09-18
  facts:
    present:
      - operations_manager_cla
      - family_finding_social_worker
      - iro_manager
      - childrens_finance_manager
      - foster_carer_representative
      - operations_manager_leaving_care
      - { role: operations_manager_other, substitute_for: virtual_school_head, grade: '15', member_grade: '15' }
  results: { missing_core_roles: [] }
  findings: []

- clause: SOM-QUORUM-01
  about: a substitute of another grade does not
  as_of: 2025-09-18
  facts:
    present:
      - operations_manager_cla
      - family_finding_social_worker
      - iro_manager
      - childrens_finance_manager
      - foster_carer_representative
      - operations_manager_leaving_care
      - { role: virtual_school_head, attendance_type: substitute, grade: '14' }
    members: [{ role: virtual_school_head, grade: '15' }]
  results: { missing_core_roles: [virtual_school_head] }
  findings: [core_member_missing]

- clause: SOM-QUORUM-01
  about: a member who is a substitute leaves their own seat empty
  as_of: 2025-09-18
  facts:
    attended:
      - { role: operations_manager_cla, substitute_for: operations_manager_leaving_care, grade: a, member_grade: A }
      - family_finding_social_worker
      - iro_manager
      - childrens_finance_manager
      - virtual_school_head
      - foster_carer_representative
  results: { missing_core_roles: [operations_manager_cla] }
  findings: [core_member_missing]

- clause: SOM-QUORUM-01
  about: no one attended, and optional members are not listed
  as_of: 2025-09-18
  facts: { present: [] }
  results:
    missing_core_roles: [operations_manager_cla, family_finding_social_worker, iro_manager, childrens_finance_manager,
      virtual_school_head, foster_carer_representative, operations_manager_leaving_care]
    decision_recordable: true
  findings: [core_member_missing]

- clause: SOM-QUORUM-01
  about: a presenter with a core role fills no seat
  as_of: 2025-09-18
  facts:
    present:
      - { role: operations_manager_cla, attendance_type: presenter }
      - family_finding_social_worker
      - iro_manager
      - childrens_finance_manager
      - virtual_school_head
      - foster_carer_representative
      - operations_manager_leaving_care
  results: { missing_core_roles: [operations_manager_cla] }

- clause: SOM-QUORUM-01
  about: nothing is known of who came
  as_of: 2025-09-18
  facts: {}
  findings: [core_member_missing]
  certainty: cannot_be_known

- clause: SOM-QUORUM-01
  about: the seats that substitutes fill, named alone
  as_of: 2025-09-18
  facts:
    core_members_present: [operations_manager_cla, family_finding_social_worker, iro_manager, childrens_finance_manager]
    substitutes: [virtual_school_head, foster_carer_representative]
  results: { missing_core_roles: [operations_manager_leaving_care] }
  findings: [core_member_missing]

- clause: SOM-QUORUM-01
  about: a single substitute, given outside a list
  as_of: 2025-09-18
  facts:
    attended: [operations_manager_cla, family_finding_social_worker, iro_manager, childrens_finance_manager,
      foster_carer_representative, operations_manager_leaving_care]
    member: { role: virtual_school_head, grade: '15' }
    substitute: { grade: '15' }
  results: { missing_core_roles: [] }
  findings: []

- clause: SOM-QUORUM-01
  about: a substitute of another grade fills no seat
  as_of: 2025-09-18
  facts:
    present:
      - operations_manager_cla
      - family_finding_social_worker
      - iro_manager
      - childrens_finance_manager
      - foster_carer_representative
      - operations_manager_leaving_care
      - { role: virtual_school_head, is_substitute: true, grade: '13', member_grade: '15' }
  results: { missing_core_roles: [virtual_school_head] }
  findings: [core_member_missing]

- clause: SOM-SUBSTITUTION-01
  about: grade 13 for grade 14
  as_of: 2025-09-18
  facts: { member: { role: iro_manager, grade: '14' }, substitute: { grade: '13' } }
  results: { accepted: false, error: substitute_grade_differs }
  findings: [substitute_grade_differs]
  certainty: certain

- clause: SOM-SUBSTITUTION-01
  about: the same, in other words
  as_of: 2025-09-18
  facts: { role: iro_manager, member_grade: 14, substitute_grade: 13 }
  results: { accepted: false, error: substitute_grade_differs }
  findings: [substitute_grade_differs]

- clause: SOM-SUBSTITUTION-01
  about: capitals and spaces do not matter
  as_of: 2025-09-18
  facts: { substitutes: [{ substitute_for: iro_manager, grade: ' Grade 14 ', member_grade: grade 14 }] }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-SUBSTITUTION-01
  about: an optional member's substitute is not checked
  as_of: 2025-09-18
  facts: { substitutes: [{ substitute_for: placements_team_manager, grade: '10', member_grade: '12' }] }
  results: { accepted: true }
  findings: []

- clause: SOM-SUBSTITUTION-01
  about: a grade that is not recorded cannot be compared
  as_of: 2025-09-18
  facts: { member: iro_manager, substitute: { grade: '13' } }
  results: { accepted: true }
  findings: [substitute_grade_differs]
  certainty: cannot_be_known

- clause: SOM-SUBSTITUTION-01
  about: a grade against none
  as_of: 2025-09-18
  facts: { role: foster_carer_representative, member_grade: null, substitute_grade: '9' }
  results: { accepted: false }
  findings: [substitute_grade_differs]

- clause: SOM-SUBSTITUTION-01
  about: neither has a grade
  as_of: 2025-09-18
  facts: { role: foster_carer_representative, member_grade: null, substitute_grade: null }
  results: { accepted: true }
  findings: []

- clause: SOM-SUBSTITUTION-01
  about: a substitute in the attendance is compared with the recorded members
  as_of: 2025-09-18
  facts:
    attended:
      - iro_manager
      - { role: childrens_finance_manager, attendance_type: substitute, grade: '12' }
    members: [{ role: childrens_finance_manager, grade: '13' }, { role: iro_manager, grade: '14' }]
  results: { accepted: false, error: substitute_grade_differs }
  findings: [substitute_grade_differs]

- clause: SOM-SUBSTITUTION-01
  about: two of three are refused, each by itself
  as_of: 2025-09-18
  facts:
    substitutions:
      - { member: { role: iro_manager, grade: '14' }, substitute: { grade: '13' } }
      - { member_role: virtual_school_head, member_grade: '15', substitute_grade: '15 ' }
      - { core_role: childrens_finance_manager, member_grade: '12', grade: '14' }
  results: { accepted: false, error: substitute_grade_differs }
  findings: [substitute_grade_differs, substitute_grade_differs]

- clause: SOM-SUBSTITUTION-01
  about: with a space between and without
  as_of: 2025-09-18
  facts: { role: iro_manager, member_grade: Grade 14, substitute_grade: GRADE14 }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-QUORUM-01
  about: a member who sent apologies fills no seat, however that is recorded
  as_of: 2025-06-12
  facts:
    present:
      - operations_manager_cla
      - family_finding_social_worker
      - foster_carer_representative
      - operations_manager_leaving_care
      - { role: iro_manager, attendance_type: apologies }
      - { role: virtual_school_head, attendance_mode: absent }
      - { role: childrens_finance_manager, status: apologies }
  results: { missing_core_roles: [iro_manager, childrens_finance_manager, virtual_school_head] }
  findings: [core_member_missing]

- clause: SOM-QUORUM-01
  about: attendance given by role
  as_of: 2025-06-12
  facts:
    present: { operations_manager_cla: true, family_finding_social_worker: remote, iro_manager: apologies,
      childrens_finance_manager: true, virtual_school_head: false, foster_carer_representative: true,
      operations_manager_leaving_care: { mode: in_person } }
  results: { missing_core_roles: [iro_manager, virtual_school_head] }
  findings: [core_member_missing]

- clause: SOM-SUBSTITUTION-01
  about: substitutes given by seat
  as_of: 2025-09-18
  facts:
    substitutes: { iro_manager: { name: Ada Brook, grade: '13', member_grade: '14' }, virtual_school_head: { grade: '15', member_grade: '15' } }
  results: { accepted: false, error: substitute_grade_differs }
  findings: [substitute_grade_differs]

- clause: SOM-FREQUENCY-01
  about: two months, given as months
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, range: { from: 2025-09, to: 2025-10 } }
  results:
    panel_dates: ['2025-09-04', '2025-09-18', '2025-10-02', '2025-10-16', '2025-10-30']

- clause: SOM-FREQUENCY-01
  about: a range that ends before it starts has no sitting
  as_of: 2025-09-01
  facts: { anchor_date: 2025-09-04, from: 2025-10-31, to: 2025-09-01 }
  results: { panel_dates: [], non_working_day_dates: [] }
