# Plans for adoption.

# ERY-ROLE-01: the adoption team
- clause: ERY-ROLE-01
  as_of: 2025-05-20
  about: consulted after the plan, invited in time
  facts:
    option: adoption
    permanence_plan_on: 2025-05-12
    adoption_team_consulted_on: 2025-05-15
    adoption_representative_invited_on: 2025-05-01
    endorsing_review_on: 2025-05-20
  findings: [adoption_team_not_consulted]
  certainty: certain
- clause: ERY-ROLE-01
  as_of: 2025-05-20
  about: both on the day itself
  facts:
    option: adoption
    permanence_plan_on: 2025-05-12
    adoption_team_consulted_on: 2025-05-12
    adoption_representative_invited_on: 2025-05-20
    endorsing_review_on: 2025-05-20
  findings: []
- clause: ERY-ROLE-01
  as_of: 2025-05-21
  about: neither
  facts:
    option: adoption
    permanence_plan_on: 2025-05-12
    adoption_team_consulted_on: null
    adoption_representative_invited_on: 2025-05-21
    endorsing_review_on: 2025-05-20
  findings: [adoption_team_not_consulted, adoption_representative_not_invited]
- clause: ERY-ROLE-01
  as_of: 2025-05-11
  about: there is no plan yet
  facts: { option: adoption, permanence_plan_on: 2025-05-12, adoption_team_consulted_on: null }
  findings: []
- clause: ERY-ROLE-01
  as_of: 2025-05-20
  about: another plan
  facts: { option: permanent_fostering, permanence_plan_on: 2025-05-12, adoption_team_consulted_on: null }
  findings: []
- clause: ERY-ROLE-01
  as_of: 2025-05-12
  about: nothing known of a consultation
  facts: { option: adoption, permanence_plan_on: 2025-05-12 }
  findings: [adoption_team_not_consulted]
  certainty: cannot_be_known

# ERY-FORM-01: the referral form and the invitation
- clause: ERY-FORM-01
  as_of: 2025-04-20
  about: the form was sent, no one invited
  facts:
    adoption_being_considered: true
    adoption_referral_form_sent_on: 2025-04-10
    adoption_team_manager_invited_on: null
  findings: [adoption_team_manager_not_invited]
  certainty: certain
- clause: ERY-FORM-01
  as_of: 2025-04-20
  about: both
  facts:
    adoption_being_considered: true
    adoption_referral_form_sent_on: 2025-04-10
    adoption_team_manager_invited_on: 2025-04-20
  findings: []
- clause: ERY-FORM-01
  as_of: 2025-04-09
  about: neither yet
  facts:
    adoption_being_considered: true
    adoption_referral_form_sent_on: 2025-04-10
    adoption_team_manager_invited_on: 2025-04-20
  findings: [adoption_referral_form_missing, adoption_team_manager_not_invited]
- clause: ERY-FORM-01
  as_of: 2025-04-20
  about: adoption is not thought of
  facts: { adoption_being_considered: false, adoption_referral_form_sent_on: null, adoption_team_manager_invited_on: null }
  findings: []
- clause: ERY-FORM-01
  as_of: 2025-04-20
  about: a plan for adoption has been thought of
  facts: { option: adoption, adoption_referral_form_sent_on: null, adoption_team_manager_invited_on: 2025-04-11 }
  findings: [adoption_referral_form_missing]

# ERY-PAPERWORK-01: the adoption plan is attached
- clause: ERY-PAPERWORK-01
  as_of: 2025-05-21
  about: no core group known, from the day after the review
  facts: { option: adoption, endorsing_review_on: 2025-05-20, first_core_group_meeting_on: null, adoption_plan_on: null }
  findings: [adoption_plan_missing]
  certainty: certain
- clause: ERY-PAPERWORK-01
  as_of: 2025-05-20
  about: the day of the review
  facts: { option: adoption, endorsing_review_on: 2025-05-20, first_core_group_meeting_on: null, adoption_plan_on: null }
  findings: []
- clause: ERY-PAPERWORK-01
  as_of: 2025-06-17
  about: the core group has met, two weeks run
  facts: { option: adoption, endorsing_review_on: 2025-05-20, first_core_group_meeting_on: 2025-06-03, adoption_plan_on: null }
  findings: []
- clause: ERY-PAPERWORK-01
  as_of: 2025-06-18
  about: and are over
  facts: { option: adoption, endorsing_review_on: 2025-05-20, first_core_group_meeting_on: 2025-06-03, adoption_plan_on: null }
  findings: [adoption_plan_missing]
- clause: ERY-PAPERWORK-01
  as_of: 2025-06-20
  about: there is one
  facts: { option: adoption, endorsing_review_on: 2025-05-20, adoption_plan_on: 2025-06-20 }
  findings: []
- clause: ERY-PAPERWORK-01
  as_of: 2025-06-20
  about: there is one, and it is not attached
  facts: { option: adoption, endorsing_review_on: 2025-05-20, adoption_plan_on: 2025-06-10, adoption_plan_attached: false }
  findings: [adoption_plan_missing]
- clause: ERY-PAPERWORK-01
  as_of: 2025-06-20
  about: another plan
  facts: { option: residential, endorsing_review_on: 2025-05-20, adoption_plan_on: null }
  findings: []
- clause: ERY-PAPERWORK-01
  as_of: 2025-06-20
  about: among what is attached to the Care Plan
  facts: { option: adoption, endorsing_review_on: 2025-05-20, care_plan_addenda: [adoption_plan] }
  findings: []
- clause: ERY-PAPERWORK-01
  as_of: 2025-06-20
  about: not among it, although there is one
  facts: { option: adoption, endorsing_review_on: 2025-05-20, adoption_plan_on: 2025-06-10, care_plan_addenda: [] }
  findings: [adoption_plan_missing]
  certainty: certain

# ERY-DEADLINE-03: two weeks
- clause: ERY-DEADLINE-03
  as_of: 2025-06-17
  about: the last day
  facts: { first_core_group_meeting_on: 2025-06-03, adoption_plan_on: null }
  results: { due_date: 2025-06-17, status: open }
  findings: []
- clause: ERY-DEADLINE-03
  as_of: 2025-06-18
  about: the day after
  facts: { option: adoption, first_core_group_meeting_on: 2025-06-03, adoption_plan_on: null }
  results: { due_date: 2025-06-17, status: overdue }
  findings: [adoption_plan_overdue]
  certainty: certain
- clause: ERY-DEADLINE-03
  as_of: 2026-01-05
  about: Christmas does not move it
  facts: { option: adoption, first_core_group_meeting_on: 2025-12-11, adoption_plan_on: 2025-12-25 }
  results: { due_date: 2025-12-25, status: completed_on_time }
  findings: []
- clause: ERY-DEADLINE-03
  as_of: 2025-07-01
  about: written late is history
  facts: { option: adoption, first_core_group_meeting_on: 2025-06-03, adoption_plan_on: 2025-06-18 }
  results: { status: completed_late }
  findings: []
- clause: ERY-DEADLINE-03
  as_of: 2025-07-01
  about: another plan
  facts: { option: permanent_fostering, first_core_group_meeting_on: 2025-06-03, adoption_plan_on: null }
  results: { due_date: null, status: not_applicable }
  findings: []
- clause: ERY-DEADLINE-03
  as_of: 2025-07-01
  about: the core group has not met
  facts: { option: adoption }
  results: { due_date: null, status: not_known }
  findings: []
- clause: ERY-DEADLINE-03
  as_of: 2026-01-01
  about: New Year's Day is the last day, and no working day
  facts: { option: adoption, first_core_group_meeting_on: 2025-12-18, adoption_plan_on: null }
  results: { due_date: 2026-01-01, status: open, non_working_day: true }
  findings: []

# ERY-DISTRIBUTION-02: who has the adoption plan
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-20
  about: the core group and not the reviewing officer
  facts: { adoption_plan_on: 2025-06-17, sent_to: [adoption_core_group_members] }
  results: { missing_recipients: [independent_reviewing_officer] }
  findings: [adoption_plan_not_circulated]
  certainty: certain
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-20
  about: both
  facts: { adoption_plan_on: 2025-06-17, sent_to: [adoption_core_group_members, independent_reviewing_officer] }
  results: { missing_recipients: [] }
  findings: []
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-17
  about: no one, from the day of the plan
  facts: { adoption_plan_on: 2025-06-17, sent_to: [] }
  results: { missing_recipients: [adoption_core_group_members, independent_reviewing_officer] }
  findings: [adoption_plan_not_circulated]
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-16
  about: there is no plan yet
  facts: { adoption_plan_on: 2025-06-17, sent_to: [] }
  results: { missing_recipients: [] }
  findings: []
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-20
  about: the officer is sent it tomorrow
  facts:
    adoption_plan_on: 2025-06-17
    sent_to: [adoption_core_group_members, { role: independent_reviewing_officer, sent_on: 2025-06-21 }]
  results: { missing_recipients: [independent_reviewing_officer] }
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-20
  about: member by member
  facts:
    adoption_plan_on: 2025-06-17
    core_group_members: [social_worker, adoption_link_worker, family_finding_social_worker]
    sent_to: [social_worker, family_finding_social_worker, independent_reviewing_officer]
  results: { missing_recipients: [adoption_link_worker] }
  findings: [adoption_plan_not_circulated]
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-20
  about: an entry that says that nothing was sent yet
  facts:
    adoption_plan_on: 2025-06-17
    sent_to: [adoption_core_group_members, { role: independent_reviewing_officer, sent_on: null }]
  results: { missing_recipients: [independent_reviewing_officer] }
  findings: [adoption_plan_not_circulated]
- clause: ERY-DISTRIBUTION-02
  as_of: 2025-06-20
  about: the council's own word for the reviewing officer
  facts: { adoption_plan_on: 2025-06-17, sent_to: [CISRO, adoption_core_group_members] }
  results: { missing_recipients: [] }
  findings: []

# ERY-DEADLINE-04: two months
- clause: ERY-DEADLINE-04
  as_of: 2025-07-20
  about: the last day
  facts: { endorsing_review_on: 2025-05-20, option: adoption, presented_to_adoption_panel_or_adm_on: null }
  results: { due_date: 2025-07-20, status: open }
  findings: []
- clause: ERY-DEADLINE-04
  as_of: 2025-07-21
  about: the day after, a Monday
  facts: { endorsing_review_on: 2025-05-20, option: adoption, presented_to_adoption_panel_or_adm_on: null }
  results: { due_date: 2025-07-20, status: overdue }
  findings: [adoption_presentation_overdue]
  certainty: certain
- clause: ERY-DEADLINE-04
  as_of: 2025-03-01
  about: two months end in a short month
  facts: { endorsing_review_on: 2024-12-31, option: adoption, presented_to_adoption_panel_or_adm_on: null }
  results: { due_date: 2025-02-28, status: overdue }
  findings: [adoption_presentation_overdue]
- clause: ERY-DEADLINE-04
  as_of: 2024-03-01
  about: in a leap year
  facts: { endorsing_review_on: 2023-12-29, option: adoption, presented_to_adoption_panel_or_adm_on: 2024-02-29 }
  results: { due_date: 2024-02-29, status: completed_on_time }
  findings: []
- clause: ERY-DEADLINE-04
  as_of: 2025-07-21
  about: another plan
  facts: { endorsing_review_on: 2025-05-20, option: permanent_fostering }
  results: { due_date: null, status: not_applicable }
  findings: []
- clause: ERY-DEADLINE-04
  as_of: 2025-07-21
  about: which plan it is, and whether it was presented, is not known
  facts: { endorsing_review_on: 2025-05-20 }
  results: { due_date: 2025-07-20 }
  findings: [adoption_presentation_overdue]
  certainty: cannot_be_known
- clause: ERY-DEADLINE-04
  as_of: 2025-07-01
  about: a Sunday is the last day
  facts: { endorsing_review_on: 2025-05-20, option: adoption, presented_to_adoption_panel_or_adm_on: null }
  results: { due_date: 2025-07-20, status: open, non_working_day: true }
