# Records that only the case system holds. `has_social_worker` makes a question one about a stored child.

- clause: ERY-DEADLINE-04
  about: no Review record, on the last day
  as_of: 2026-03-09
  facts: &planned { option: adoption, adoption_chosen_on: 2026-01-09, presented_to_adoption_panel_or_adm_on: null }
  results: { due_date: 2026-03-09, status: open }
  findings: []
- clause: ERY-DEADLINE-04
  about: the record of the review replaces the day of the plan
  as_of: 2026-03-10
  facts: { <<: *planned, adoption_endorsed_on: 2026-01-19 }
  results: { due_date: 2026-03-19, status: open }
  findings: []
- clause: ERY-DEADLINE-04
  about: no Review record, a day late
  as_of: 2026-03-10
  facts: *planned
  findings: [adoption_presentation_overdue]
  certainty: certain
- clause: ERY-PAPERWORK-01
  about: without a Review record the adoption plan is not due at once
  as_of: 2026-03-09
  facts: { option: adoption, adoption_chosen_on: 2026-01-09, adoption_plan_on: null }
  findings: []
- clause: ERY-ROUTE-02
  about: a plan that names a carer's order, without a Review record
  as_of: 2026-01-09
  facts: { option: special_guardianship, option_chosen_on: 2026-01-09 }
  findings: [permanence_panel_presentation_missing]
  certainty: certain
- clause: ERY-MEETING-01
  about: a record says that the child was left out, beside the note on the others
  as_of: 2026-01-09
  facts: { has_social_worker: true, has_recorded_plan: true, consulted: [], consultees_left_out: [child] }
  findings: [consultation_incomplete, consultation_incomplete]
- clause: ERY-ACTION-01
  about: the mother has a record and the father has none
  as_of: 2026-01-09
  facts: { has_social_worker: true, has_recorded_plan: true, consultation_roles: [mother] }
  findings: [parent_view_missing]
- clause: ERY-ACTION-01
  about: both have one
  as_of: 2026-01-09
  facts: { has_social_worker: true, has_recorded_plan: true, consultation_roles: [mother, father] }
  findings: []
- clause: ERY-DEADLINE-02
  about: the files have assessments, and this child has none
  as_of: 2026-03-02
  facts:
    became_looked_after_on: 2026-01-05
    single_assessment_completed_on: null
    facts_known_to: &files [{ known_to: 2026-03-02, facts: [became_looked_after_on] }]
  results: { status: overdue }
  findings: [single_assessment_overdue]
- clause: ERY-DEADLINE-02
  about: the files have no assessments, so it is not called overdue
  as_of: 2026-03-02
  facts: { became_looked_after_on: 2026-01-05, looked_after: true, facts_known_to: *files }
  results: { due_date: 2026-02-23 }
