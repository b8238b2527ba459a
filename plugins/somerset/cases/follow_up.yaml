# After the panel: referral, summary, notes, files. Each limit from both sides.

- clause: SOM-ACTION-01
  about: a plan, complex needs, other agencies
  as_of: 2025-09-18
  facts: { panel_date: 2025-09-18, has_permanence_plan: true, complex_needs: true, other_agency_support_needed: true }
  results:
    actions:
      - { action: refer_to_complex_cases_panel, responsible: social_worker, responsible_assumed: true, due_on: 2025-09-18 }
  findings: [refer_to_complex_cases_panel]

- clause: SOM-ACTION-01
  about: the plan is known by its day
  as_of: 2025-09-18
  facts: { panel_date: 2025-09-18, permanence_plan_on: 2025-05-01, complex_needs: true, other_agency_support_needed: true }
  findings: [refer_to_complex_cases_panel]

- clause: SOM-ACTION-01
  about: no plan
  as_of: 2025-09-18
  facts: { panel_date: 2025-09-18, has_permanence_plan: false, complex_needs: true, other_agency_support_needed: true }
  results: { actions: [] }
  findings: []

- clause: SOM-ACTION-01
  about: no help of others is needed
  as_of: 2025-09-18
  facts: { panel_date: 2025-09-18, has_permanence_plan: true, complex_needs: true, other_agency_support_needed: false }
  results: { actions: [] }
  findings: []

- clause: SOM-ACTION-01
  about: whether needs are complex is not known
  as_of: 2025-09-18
  facts: { panel_date: 2025-09-18, has_permanence_plan: true, other_agency_support_needed: true }
  results: { actions: [] }
  findings: []

- clause: SOM-MINUTES-01
  about: the day of the meeting
  as_of: 2025-09-18
  facts: { panel_date: 2025-09-18, written_summary_on: null }
  results: { minute_taker: panel_administrator }
  findings: []

- clause: SOM-MINUTES-01
  about: the day after
  as_of: 2025-09-19
  facts: { panel_date: 2025-09-18, written_summary_on: null }
  findings: [written_summary_missing]
  certainty: certain

- clause: SOM-MINUTES-01
  about: the meeting by another name, and nothing known of a summary
  as_of: 2025-09-19
  facts: { meeting_date: 2025-09-18 }
  findings: [written_summary_missing]
  certainty: cannot_be_known

- clause: SOM-MINUTES-01
  about: a summary by another author
  as_of: 2025-09-19
  facts: { panel_date: 2025-09-18, written_summary: true, summary_taken_by: team_manager }
  findings: []

- clause: SOM-MINUTES-01
  about: there will be one tomorrow
  as_of: 2025-09-22
  facts: { panel_date: 2025-09-18, written_summary_on: 2025-09-23 }
  findings: [written_summary_missing]

- clause: SOM-MINUTES-01
  about: a late summary ends the flag
  as_of: 2025-09-23
  facts: { panel_date: 2025-09-18, written_summary_on: 2025-09-23 }
  findings: []

- clause: SOM-MINUTES-01
  about: a meeting that did not take place has no summary
  as_of: 2025-09-19
  facts: { panel_date: 2025-09-18, meeting_held: false, written_summary: null }
  findings: []

- clause: SOM-MINUTES-01
  about: the turn of the year
  as_of: 2026-01-01
  facts: { meeting_held_on: 2025-12-31, written_summary: false }
  findings: [written_summary_missing]

- clause: SOM-MINUTES-03
  about: over the August bank holiday, the last day
  as_of: 2025-08-29
  facts: { panel_date: 2025-08-21, approved_by_chair_on: null }
  results: { minutes_due_on: 2025-08-29, status: open }
  findings: []

- clause: SOM-MINUTES-03
  about: the day after
  as_of: 2025-08-30
  facts: { panel_date: 2025-08-21, approved_by_chair_on: null }
  results: { status: overdue }
  findings: [minutes_overdue]
  certainty: certain

- clause: SOM-MINUTES-03
  about: agreed by the Chair on the last day
  as_of: 2025-09-10
  facts: { panel_date: 2025-08-21, approved_by_chair_on: 2025-08-29 }
  results: { status: completed_on_time }
  findings: []

- clause: SOM-MINUTES-03
  about: a late approval ends the flag
  as_of: 2025-09-10
  facts: { panel_date: 2025-08-21, approved_by_chair_on: 2025-09-01 }
  results: { status: completed_late }
  findings: []

- clause: SOM-MINUTES-03
  about: after a panel on Christmas Day
  as_of: 2026-01-05
  facts: { panel_date: 2025-12-25 }
  results: { minutes_due_on: 2026-01-05, status: open }
  findings: []

- clause: SOM-MINUTES-03
  about: over Easter
  as_of: 2026-04-01
  facts: { panel_date: 2026-04-02 }
  results: { minutes_due_on: 2026-04-13 }

- clause: SOM-MINUTES-03
  about: written in time and not agreed
  as_of: 2025-08-30
  facts: { panel_date: 2025-08-21, produced_on: 2025-08-27, approved_by_chair_on: null }
  results: { minutes_due_on: 2025-08-29, status: overdue }
  findings: [minutes_overdue]
  certainty: certain

- clause: SOM-MINUTES-03
  about: written on the last day but one and agreed on the last
  as_of: 2025-09-10
  facts: { panel_date: 2025-08-21, produced_on: 2025-08-28, approved_by_chair_on: 2025-08-29 }
  results: { minutes_due_on: 2025-08-29, status: completed_on_time }
  findings: []

- clause: SOM-MINUTES-03
  about: agreed in time and written out too late
  as_of: 2025-09-10
  facts: { panel_date: 2025-08-21, produced_on: 2025-09-01, approved_by_chair_on: 2025-08-29 }
  results: { minutes_due_on: 2025-08-29, status: completed_late }
  findings: []

- clause: SOM-MINUTES-03
  about: agreed, and known not to be written
  as_of: 2025-09-10
  facts: { panel_date: 2025-08-21, produced_on: null, approved_by_chair_on: 2025-08-29 }
  results: { minutes_due_on: 2025-08-29, status: overdue }
  findings: [minutes_overdue]

- clause: SOM-MINUTES-03
  about: not written on the last day
  as_of: 2025-08-29
  facts: { panel_date: 2025-08-21, produced: false, approved_by_chair: false }
  results: { minutes_due_on: 2025-08-29, status: open }
  findings: []

- clause: SOM-MINUTES-03
  about: both are done, without dates
  as_of: 2025-09-10
  facts: { meeting_on: 2025-08-21, produced: true, approved_by_chair: true }
  results: { minutes_due_on: 2025-08-29, status: completed_on_time }
  findings: []

- clause: SOM-MINUTES-03
  about: approved without a date, and written too late
  as_of: 2025-09-10
  facts: { panel_date: 2025-08-21, produced_on: 2025-09-01, approved_by_chair: true }
  results: { status: completed_late }
  findings: []

- clause: SOM-MINUTES-03
  about: over Christmas, Boxing Day's substitute and New Year's Day
  as_of: 2027-01-05
  facts: { panel_date: 2026-12-24, approved_by_chair_on: null }
  results: { minutes_due_on: 2027-01-05, status: open }
  findings: []

- clause: SOM-MINUTES-03
  about: no panel, no day
  as_of: 2025-09-10
  facts: { panel_date: null, approved_by_chair_on: null }
  results: { minutes_due_on: null, status: not_known }
  findings: []

- clause: SOM-RECORD-01
  about: two children
  as_of: 2025-09-25
  facts:
    approved_by_chair_on: 2025-09-25
    agenda:
      - { child: a, request_type: staying_put }
      - { child: b, request_type: permanence_plan_tracking }
  results:
    actions:
      - { action: add_minutes_to_child_file, responsible: panel_administrator, responsible_assumed: true, due_on: null, system: LCS, place: forms_tab/permanence_panel_meeting_form, child: a }
      - { action: add_minutes_to_child_file, responsible: panel_administrator, responsible_assumed: true, due_on: null, system: LCS, place: forms_tab/permanence_panel_meeting_form, child: b }
  findings: [add_minutes_to_child_file, add_minutes_to_child_file]

- clause: SOM-RECORD-01
  about: two items of one child
  as_of: 2025-09-25
  facts:
    approved_by_chair_on: 2025-09-25
    agenda:
      - { child: a, request_type: special_guardianship_support }
      - { child: a, request_type: sgo_financial_assessment }
  findings: [add_minutes_to_child_file]

- clause: SOM-RECORD-01
  about: how many children is enough
  as_of: 2025-09-25
  facts: { approved_by_chair_on: 2025-09-25, agenda: 2 }
  findings: [add_minutes_to_child_file, add_minutes_to_child_file]

- clause: SOM-RECORD-01
  about: the Chair agrees tomorrow
  as_of: 2025-09-25
  facts: { approved_by_chair_on: 2025-09-26, agenda: 2 }
  results: { actions: [] }
  findings: []

- clause: SOM-RECORD-01
  about: a question about one item
  as_of: 2025-09-26
  facts: { approved_by_chair_on: 2025-09-26, request_type: staying_put }
  findings: [add_minutes_to_child_file]

- clause: SOM-RECORD-01
  about: approved without a date
  as_of: 2025-09-26
  facts: { notes_ratified_by_chair: true, agenda: [{ child_id: a, item_type: staying_put }, { child_id: b, item_type: staying_put }] }
  findings: [add_minutes_to_child_file, add_minutes_to_child_file]

- clause: SOM-RECORD-01
  about: a meeting without items
  as_of: 2025-09-26
  facts: { approved_by_chair_on: 2025-09-25, agenda: [] }
  results: { actions: [] }
  findings: []

- clause: SOM-RECORD-02
  about: a match
  as_of: 2025-09-26
  facts: { approved_by_chair_on: 2025-09-25, request_type: permanent_fostering_match }
  results:
    actions:
      - { action: add_minutes_to_carer_file, responsible: panel_administrator, responsible_assumed: true, due_on: null }
  findings: [add_minutes_to_carer_file]

- clause: SOM-RECORD-02
  about: a child placed with parents has no carers' file
  as_of: 2025-09-26
  facts: { approved_by_chair_on: 2025-09-25, request_type: placed_with_parents_review }
  results: { actions: [] }
  findings: []

- clause: SOM-RECORD-02
  about: an item that names carers
  as_of: 2025-09-26
  facts: { approved_by_chair_on: 2025-09-25, request_type: placement_move, carer: true }
  findings: [add_minutes_to_carer_file]

- clause: SOM-RECORD-02
  about: of an agenda those that are about carers, each set of carers once
  as_of: 2025-09-26
  facts:
    approved_by_chair_on: 2025-09-25
    agenda:
      - { child: a, request_type: permanent_fostering_match, carer: x }
      - { child: b, request_type: permanent_fostering_match, carer: x }
      - { child: c, request_type: placement_move }
      - { child: d, request_type: connected_person_temporary_approval }
  findings: [add_minutes_to_carer_file, add_minutes_to_carer_file]

- clause: SOM-RECORD-02
  about: not agreed yet
  as_of: 2025-09-26
  facts: { approved_by_chair_on: null, request_type: permanent_fostering_match }
  results: { actions: [] }
  findings: []

- clause: SOM-RECORD-02
  about: the two carers of one home have one file
  as_of: 2025-09-26
  facts: { approved_by_chair_on: 2025-09-25, agenda: [{ child: a, item_type: placement_move, carers: [x, z] }, { child: b, item_type: staying_put, carers: [x, z] }] }
  results:
    actions:
      - { action: add_minutes_to_carer_file, responsible: panel_administrator, responsible_assumed: true, due_on: null, carer: 'x, z' }
  findings: [add_minutes_to_carer_file]

- clause: SOM-RECORD-02
  about: an item of which it is known that it names no carers
  as_of: 2025-09-26
  facts: { approved_by_chair_on: 2025-09-25, request_type: placement_move, carers: [] }
  results: { actions: [] }
  findings: []

- clause: SOM-MINUTES-01
  about: only the summary of an earlier sitting is finished
  as_of: 2025-09-26
  facts: { last_heard_on: 2025-09-18, sittings_summarised: [2025-09-04] }
  findings: [written_summary_missing]

- clause: SOM-MINUTES-03
  about: only the notes of an earlier sitting are ratified
  as_of: 2025-09-26
  facts: { last_heard_on: 2025-09-18, sittings_ratified: [2025-09-04] }
  findings: [minutes_overdue]
