# Assessment and plan, the panel's record, and what follows from it.

- clause: DUD-ASSESSMENT-01
  about: one part is lacking
  as_of: 2025-02-05
  facts: {assessment_on: 2025-02-05, elements: [outcomes, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings]}
  results: {assessment_complete: false, missing_elements: [links_and_contact_wider_family]}

- clause: DUD-ASSESSMENT-01
  about: all of it
  as_of: 2025-02-05
  facts: {elements: [links_and_contact_wider_family, outcomes, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings]}
  results: {assessment_complete: true, missing_elements: []}

- clause: DUD-ASSESSMENT-01
  about: none of it
  as_of: 2025-02-05
  facts: {elements: []}
  results: {assessment_complete: false, missing_elements: [outcomes, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings, links_and_contact_wider_family]}

- clause: DUD-ASSESSMENT-01
  about: answered one by one
  as_of: 2025-02-05
  facts: {outcomes: true, long_term_support_needs_child_and_family: true, links_and_contact_parents: false, links_and_contact_siblings: true, links_and_contact_wider_family: true}
  results: {missing_elements: [links_and_contact_parents]}

- clause: DUD-ASSESSMENT-01
  about: an entry that says it is not covered
  as_of: 2025-02-05
  facts: {elements: [{element: outcomes, covered: false}, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings, links_and_contact_wider_family]}
  results: {assessment_complete: false, missing_elements: [outcomes]}

- clause: DUD-ASSESSMENT-01
  about: outcomes and stability given separately
  as_of: 2025-02-05
  facts: {elements: [outcomes], stability_elements: [long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings, links_and_contact_wider_family]}
  results: {assessment_complete: true, missing_elements: []}

- clause: DUD-ASSESSMENT-01
  about: an assessment of tomorrow covers nothing yet
  as_of: 2025-02-04
  facts: {assessment_on: 2025-02-05, elements: [outcomes]}
  results: {assessment_complete: false, missing_elements: [outcomes, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings, links_and_contact_wider_family]}

- clause: DUD-ASSESSMENT-02
  about: none is named
  as_of: 2025-03-20
  facts: {permanence_plan_on: 2025-03-19, linked_assessments: []}
  results: {plan_not_linked_to_assessment: true}
  findings: [plan_not_linked_to_assessment]
  certainty: certain

- clause: DUD-ASSESSMENT-02
  about: nothing is known of any
  as_of: 2025-03-20
  facts: {permanence_plan_on: 2025-03-19}
  results: {plan_not_linked_to_assessment: true}
  findings: [plan_not_linked_to_assessment]
  certainty: cannot_be_known

- clause: DUD-ASSESSMENT-02
  about: one before the plan
  as_of: 2025-03-20
  facts: {permanence_plan_on: 2025-03-19, linked_assessments: [2025-02-05]}
  results: {plan_not_linked_to_assessment: false}
  findings: []

- clause: DUD-ASSESSMENT-02
  about: one of the same day
  as_of: 2025-03-20
  facts: {permanence_plan_on: 2025-03-19, linked_assessments: [{dated_on: 2025-03-19}]}
  results: {plan_not_linked_to_assessment: false}
  findings: []

- clause: DUD-ASSESSMENT-02
  about: one of the day after
  as_of: 2025-03-25
  facts: {permanence_plan_on: 2025-03-19, linked_assessments: [2025-03-20]}
  results: {plan_not_linked_to_assessment: true}
  findings: [plan_not_linked_to_assessment]

- clause: DUD-ASSESSMENT-02
  about: a plan still to come
  as_of: 2025-03-18
  facts: {permanence_plan_on: 2025-03-19, linked_assessments: []}
  results: {plan_not_linked_to_assessment: false}
  findings: []

- clause: DUD-ASSESSMENT-02
  about: the later of two assessments is of the day of the plan
  as_of: 2025-03-25
  facts: {plan_agreed_on: 2025-03-19, linked_assessments: [{completed_on: 2025-03-20}, {assessed_on: 2025-03-19}]}
  results: {plan_not_linked_to_assessment: false}
  findings: []

- clause: DUD-ROUTE-01
  about: a financial package that was not considered
  as_of: 2025-04-03
  facts: {option: special_guardianship, permanence_plan_on: 2025-04-02, financial_package: true, arp_considered_on: null}
  results: {financial_package_not_considered_by_arp: true}
  findings: [financial_package_not_considered_by_arp]
  certainty: certain

- clause: DUD-ROUTE-01
  about: nothing is known of the panel
  as_of: 2025-04-03
  facts: {financial_package: true}
  results: {financial_package_not_considered_by_arp: true}
  certainty: cannot_be_known

- clause: DUD-ROUTE-01
  about: looked at
  as_of: 2025-04-20
  facts: {financial_package: true, arp_considered_on: 2025-04-15}
  results: {financial_package_not_considered_by_arp: false}
  findings: []

- clause: DUD-ROUTE-01
  about: to be looked at tomorrow
  as_of: 2025-04-14
  facts: {financial_package: true, arp_considered_on: 2025-04-15}
  results: {financial_package_not_considered_by_arp: true}

- clause: DUD-ROUTE-01
  about: no money
  as_of: 2025-04-20
  facts: {financial_package: false}
  results: {financial_package_not_considered_by_arp: false}
  findings: []

- clause: DUD-DECISION-01
  about: two of four
  as_of: 2025-05-12
  facts: {options_discussed: [adoption, permanent_fostering], plan_determined: adoption}
  results: {outcome_complete: false, missing_fields: [next_steps, first_planning_meeting_on]}

- clause: DUD-DECISION-01
  about: all four, the meeting still to come
  as_of: 2025-05-12
  facts: {options_discussed: true, plan_determined: adoption, next_steps: Find a family, first_planning_meeting_on: 2025-06-16}
  results: {outcome_complete: true, missing_fields: []}

- clause: DUD-DECISION-01
  about: another option may be the plan
  as_of: 2025-05-12
  facts: {options_discussed: true, plan_determined: return_home, next_steps: true, first_planning_meeting_on: null}
  results: {outcome_complete: false, missing_fields: [first_planning_meeting_on]}
  findings: []

- clause: DUD-DECISION-01
  about: nothing
  as_of: 2025-05-12
  facts: {options_discussed: []}
  results: {missing_fields: [options_discussed, plan_determined, next_steps, first_planning_meeting_on]}

- clause: DUD-DECISION-01
  about: next steps given as entries
  as_of: 2025-05-12
  facts: {options_discussed: [adoption], plan_determined: adoption, next_steps: [{action: allocate_family_finder, by: social_worker}], first_planning_meeting_on: 2025-06-16}
  results: {outcome_complete: true, missing_fields: []}

- clause: DUD-DECISION-01
  about: given as the record itself
  as_of: 2025-05-12
  facts: {record: {options_discussed: [adoption], plan_determined: adoption, next_steps: null}}
  results: {outcome_complete: false, missing_fields: [next_steps, first_planning_meeting_on]}

- clause: DUD-DEADLINE-03
  about: six weeks to the day
  as_of: 2025-07-08
  facts: {early_permanence_panel_on: 2025-07-07, first_planning_meeting_on: 2025-08-18}
  results: {first_planning_meeting_due_on: '2025-08-18', first_planning_meeting_within_limit: true, first_planning_meeting_date_missing: false}
  findings: []

- clause: DUD-DEADLINE-03
  about: a day more
  as_of: 2025-07-08
  facts: {early_permanence_panel_on: 2025-07-07, first_planning_meeting_on: 2025-08-19}
  results: {first_planning_meeting_within_limit: false, first_planning_meeting_date_missing: false}
  findings: []

- clause: DUD-DEADLINE-03
  about: the panel set no day
  as_of: 2025-07-07
  facts: {early_permanence_panel_on: 2025-07-07, first_planning_meeting_on: null}
  results: {first_planning_meeting_within_limit: null, first_planning_meeting_date_missing: true}
  findings: [first_planning_meeting_date_missing]
  certainty: certain

- clause: DUD-DEADLINE-03
  about: whether it did is not known
  as_of: 2025-07-08
  facts: {panel_date: 2025-07-07}
  results: {first_planning_meeting_due_on: '2025-08-18', first_planning_meeting_date_missing: true}
  certainty: cannot_be_known

- clause: DUD-DEADLINE-03
  about: the panel is still to come
  as_of: 2025-07-06
  facts: {early_permanence_panel_on: 2025-07-07}
  results: {first_planning_meeting_due_on: '2025-08-18', first_planning_meeting_date_missing: false}
  findings: []

- clause: DUD-DEADLINE-03
  about: no meeting after six weeks
  as_of: 2025-08-19
  facts: {early_permanence_panel_on: 2025-07-07, first_planning_meeting_on: null}
  findings: [first_planning_meeting_date_missing, first_planning_meeting_overdue]

- clause: DUD-DEADLINE-03
  about: over a leap day
  as_of: 2028-01-20
  facts: {early_permanence_panel_on: 2028-01-24}
  results: {first_planning_meeting_due_on: '2028-03-06'}

- clause: DUD-DEADLINE-03
  about: the panel's day is not known
  as_of: 2025-08-19
  facts: {first_planning_meeting_on: 2025-08-19}
  results: {first_planning_meeting_due_on: null, first_planning_meeting_within_limit: null, first_planning_meeting_date_missing: false}
  findings: []

- clause: DUD-DEADLINE-03
  about: given as the day of the meeting
  as_of: 2025-07-08
  facts: {early_permanence_panel_on: 2025-07-07, meeting_on: 2025-08-19}
  results: {first_planning_meeting_within_limit: false, first_planning_meeting_date_missing: false}
  findings: []

- clause: DUD-ACTION-01
  about: three things are set going
  as_of: 2025-05-12
  facts: {option: permanent_fostering, planning_meeting_on: 2025-06-16}
  results:
    family_finder_role: fostering_family_finder
    initial_sections_due_on: '2025-06-15'
    initial_sections_late: false
    open_actions: [allocate_family_finder, agree_planning_meeting, complete_initial_sections]
    actions:
      - {action: allocate_family_finder, responsible: team_manager, responsible_assumed: true, due_on: null, role: fostering_family_finder}
      - {action: agree_planning_meeting, responsible: null, responsible_assumed: false, due_on: null}
      - {action: complete_initial_sections, responsible: social_worker, responsible_assumed: false, due_on: '2025-06-15', document: fostering_permanency_assessment_report}
  findings: [allocate_family_finder, agree_planning_meeting, complete_initial_sections]

- clause: DUD-ACTION-01
  about: on the day of the meeting it is late
  as_of: 2025-06-17
  facts: {option: permanent_fostering, planning_meeting_on: 2025-06-16, initial_sections_completed_on: 2025-06-16}
  results: {initial_sections_late: true, open_actions: [allocate_family_finder, agree_planning_meeting]}

- clause: DUD-ACTION-01
  about: the day before is in time
  as_of: 2025-06-17
  facts: {plan_determined: permanent_fostering, first_planning_meeting_on: 2025-06-16, initial_sections_completed_on: 2025-06-15}
  results: {initial_sections_due_on: '2025-06-15', initial_sections_late: false}

- clause: DUD-ACTION-01
  about: not done when the meeting comes
  as_of: 2025-06-16
  facts: {option: permanent_fostering, planning_meeting_on: 2025-06-16, initial_sections_completed_on: null}
  results: {initial_sections_late: false}
  findings: [allocate_family_finder, agree_planning_meeting, complete_initial_sections, initial_sections_overdue]

- clause: DUD-ACTION-01
  about: the meeting is not known
  as_of: 2025-06-16
  facts: {option: permanent_fostering}
  results: {initial_sections_due_on: null, initial_sections_late: false}

- clause: DUD-ACTION-01
  about: the first of March
  as_of: 2028-02-01
  facts: {option: permanent_fostering, planning_meeting_on: 2028-03-01}
  results: {initial_sections_due_on: '2028-02-29'}

- clause: DUD-ACTION-01
  about: another plan
  as_of: 2025-06-16
  facts: {option: adoption, planning_meeting_on: 2025-06-16}
  results: {actions: [], open_actions: [], family_finder_role: null, initial_sections_due_on: null, initial_sections_late: false}
  findings: []

- clause: DUD-ACTION-01
  about: late, given with the list of what was done
  as_of: 2025-06-17
  facts: {option: permanent_fostering, planning_meeting_on: 2025-06-16, actions_done: [{action: complete_initial_sections, done_on: 2025-06-16}]}
  results: {initial_sections_due_on: '2025-06-15', initial_sections_late: true, open_actions: [allocate_family_finder, agree_planning_meeting]}
  findings: [allocate_family_finder, agree_planning_meeting, complete_initial_sections]

- clause: DUD-ACTION-01
  about: done, and the day is not given
  as_of: 2025-06-17
  facts: {option: permanent_fostering, planning_meeting_on: 2025-06-16, actions_done: [complete_initial_sections]}
  results: {initial_sections_late: false}
  findings: [allocate_family_finder, agree_planning_meeting, complete_initial_sections]

- clause: DUD-ACTION-01
  about: an entry without a day is not done
  as_of: 2025-06-17
  facts: {option: permanent_fostering, planning_meeting_on: 2025-06-16, actions_done: [{action: complete_initial_sections, done_on: null}]}
  results: {initial_sections_late: false, open_actions: [allocate_family_finder, agree_planning_meeting, complete_initial_sections]}
  findings: [allocate_family_finder, agree_planning_meeting, complete_initial_sections, initial_sections_overdue]

- clause: DUD-ACTION-01
  about: a plan of tomorrow sets nothing going
  as_of: 2025-05-11
  facts: {option: permanent_fostering, permanence_plan_on: 2025-05-12, planning_meeting_on: 2025-06-16}
  results: {actions: [], family_finder_role: null, initial_sections_due_on: null, initial_sections_late: false}
  findings: []

- clause: DUD-ACTION-02
  about: two things are set going
  as_of: 2025-05-19
  facts: {option: adoption}
  results:
    family_finder_role: adoption_family_finder
    open_actions: [allocate_family_finder, agree_planning_meeting]
    actions:
      - {action: allocate_family_finder, responsible: team_manager, responsible_assumed: true, due_on: null, role: adoption_family_finder}
      - {action: agree_planning_meeting, responsible: null, responsible_assumed: false, due_on: null}
  findings: [allocate_family_finder, agree_planning_meeting]

- clause: DUD-ACTION-02
  about: one is done
  as_of: 2025-05-26
  facts: {option: adoption, actions_done: [{action: allocate_family_finder, done_on: 2025-05-22}, {action: agree_planning_meeting, done_on: 2025-05-27}]}
  results: {open_actions: [agree_planning_meeting]}

- clause: DUD-ACTION-02
  about: both are done
  as_of: 2025-05-26
  facts: {option: adoption, actions_done: [agree_planning_meeting, allocate_family_finder]}
  results: {open_actions: []}

- clause: DUD-ACTION-02
  about: another plan
  as_of: 2025-05-26
  facts: {option: permanent_fostering}
  results: {actions: [], open_actions: []}
  findings: []

- clause: DUD-ACTION-02
  about: one has no day yet
  as_of: 2025-05-26
  facts: {option: adoption, actions_done: [{action: allocate_family_finder, done_on: null}, {action: agree_planning_meeting, done_on: 2025-05-20}]}
  results: {open_actions: [allocate_family_finder]}

- clause: DUD-ACTION-02
  about: the family finder was named
  as_of: 2025-05-26
  facts: {option: adoption, family_finder_allocated_on: 2025-05-20}
  results: {open_actions: [agree_planning_meeting]}

- clause: DUD-ACTION-03
  about: four things are set going
  as_of: 2025-05-27
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02}
  results:
    open_actions: [allocate_sgo_worker, recommend_at_second_review, send_sgo_referral_form, recommend_initial_assessments_and_support_plans]
    actions:
      - {action: allocate_sgo_worker, responsible: null, responsible_assumed: false, due_on: null, role: sgo_social_worker}
      - {action: recommend_at_second_review, responsible: null, responsible_assumed: false, due_on: '2025-07-02'}
      - {action: send_sgo_referral_form, responsible: social_worker, responsible_assumed: false, due_on: '2025-07-09', document: sgo_referral_form, sent_to: sgo_team_manager}
      - {action: recommend_initial_assessments_and_support_plans, responsible: null, responsible_assumed: false, due_on: null}
  findings: [allocate_sgo_worker, recommend_at_second_review, send_sgo_referral_form, recommend_initial_assessments_and_support_plans]

- clause: DUD-ACTION-03
  about: some are done
  as_of: 2025-07-10
  facts: {option: special_guardianship, actions_done: [allocate_sgo_worker], sgo_referral_sent_on: 2025-07-08}
  results: {open_actions: [recommend_at_second_review, recommend_initial_assessments_and_support_plans]}

- clause: DUD-ACTION-03
  about: no plan known
  as_of: 2025-07-10
  facts: {}
  results: {actions: [], open_actions: []}
  findings: []

- clause: DUD-DEADLINE-04
  about: over Easter
  as_of: 2025-04-17
  facts: {second_statutory_review_on: 2025-04-16}
  results: {referral_due_on: '2025-04-25', referral_late: false}
  findings: []

- clause: DUD-DEADLINE-04
  about: sent on the last day
  as_of: 2025-04-28
  facts: {second_statutory_review_on: 2025-04-16, sgo_referral_sent_on: 2025-04-25}
  results: {referral_late: false}
  findings: []

- clause: DUD-DEADLINE-04
  about: sent on the next working day
  as_of: 2025-04-28
  facts: {second_statutory_review_on: 2025-04-16, sgo_referral_sent_on: 2025-04-28}
  results: {referral_due_on: '2025-04-25', referral_late: true}
  findings: []

- clause: DUD-DEADLINE-04
  about: not sent
  as_of: 2025-04-26
  facts: {option: special_guardianship, second_statutory_review_on: 2025-04-16, sgo_referral_sent_on: null}
  results: {referral_late: false}
  findings: [sgo_referral_overdue]
  certainty: certain

- clause: DUD-DEADLINE-04
  about: from a Friday
  as_of: 2025-06-20
  facts: {second_statutory_review_on: 2025-06-20}
  results: {referral_due_on: '2025-06-27'}

- clause: DUD-DEADLINE-04
  about: over Christmas
  as_of: 2025-12-19
  facts: {second_statutory_review_on: 2025-12-22}
  results: {referral_due_on: '2025-12-31'}

- clause: DUD-DEADLINE-04
  about: from a Saturday
  as_of: 2025-06-20
  facts: {second_statutory_review_on: 2025-06-21}
  results: {referral_due_on: '2025-06-27'}

- clause: DUD-DEADLINE-04
  about: the review identified by its number
  as_of: 2025-06-20
  facts: {review_number: 2, review_on: 2025-06-20}
  results: {referral_due_on: '2025-06-27'}

- clause: DUD-DEADLINE-04
  about: a third review starts no clock
  as_of: 2025-06-20
  facts: {review_number: 3, review_on: 2025-06-20}
  results: {referral_due_on: null, referral_late: false}

- clause: DUD-DEADLINE-04
  about: another plan needs no referral
  as_of: 2025-07-20
  facts: {option: adoption, second_statutory_review_on: 2025-06-20}
  results: {referral_due_on: null}
  findings: []

- clause: DUD-DEADLINE-04
  about: late, given with the list of what was done
  as_of: 2025-04-28
  facts: {option: special_guardianship, second_statutory_review_on: 2025-04-16, actions_done: [{action: send_sgo_referral_form, done_on: 2025-04-28}]}
  results: {referral_due_on: '2025-04-25', referral_late: true}
  findings: []

- clause: DUD-DEADLINE-04
  about: in time, given with the form
  as_of: 2025-04-28
  facts: {option: special_guardianship, second_statutory_review_on: 2025-04-16, documents: [{document: sgo_referral_form, sent_on: 2025-04-25}]}
  results: {referral_late: false}
  findings: []

- clause: DUD-DEADLINE-04
  about: the second of the reviews that are listed
  as_of: 2025-04-28
  facts: {reviews: [{review_number: 1, review_on: 2025-02-03}, {review_number: 2, review_on: 2025-04-16}], sgo_referral_sent_on: 2025-04-28}
  results: {referral_due_on: '2025-04-25', referral_late: true}

- clause: DUD-DEADLINE-04
  about: over Christmas and New Year
  as_of: 2025-12-24
  facts: {second_statutory_review_on: 2025-12-24}
  results: {referral_due_on: '2026-01-05'}

- clause: DUD-CHECKPOINT-01
  about: nothing was recommended at the second
  as_of: 2025-07-02
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, sgo_recommendation_on: null}
  results: {flags: [sgo_recommendation_missing_at_second_review]}
  findings: [sgo_recommendation_missing_at_second_review]
  certainty: certain

- clause: DUD-CHECKPOINT-01
  about: whether it was is not known
  as_of: 2025-07-03
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02}
  results: {flags: [sgo_recommendation_missing_at_second_review]}
  certainty: cannot_be_known

- clause: DUD-CHECKPOINT-01
  about: the review is still to come
  as_of: 2025-07-01
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02}
  results: {flags: []}
  findings: []

- clause: DUD-CHECKPOINT-01
  about: made at the second
  as_of: 2025-07-03
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, sgo_recommendation_on: 2025-07-02}
  results: {flags: []}
  findings: []

- clause: DUD-CHECKPOINT-01
  about: made at the third
  as_of: 2025-12-03
  facts: {option: special_guardianship, reviews: [{review_number: 2, review_on: 2025-07-02, sgo_recommendation: false}, {review_number: 3, review_on: 2025-12-03, sgo_recommendation: true}]}
  results: {flags: [sgo_recommendation_not_at_second_review]}
  findings: [sgo_recommendation_not_at_second_review]

- clause: DUD-CHECKPOINT-01
  about: reviews of which only number and day are known
  as_of: 2025-07-03
  facts: {option: special_guardianship, reviews: [{review_number: 1, review_on: 2025-04-02}, {review_number: 2, review_on: 2025-07-02}]}
  results: {flags: [sgo_recommendation_missing_at_second_review]}
  findings: [sgo_recommendation_missing_at_second_review]
  certainty: cannot_be_known

- clause: DUD-CHECKPOINT-01
  about: two reviews in records that begin late; neither need be the second
  as_of: 2025-12-03
  facts: {option: special_guardianship, reviews: [{review_on: 2025-07-02}, {review_on: 2025-12-03}], reviews_known_from: 2025-04-01}
  results: {flags: []}
  findings: []

- clause: DUD-CHECKPOINT-01
  about: the third is still to come
  as_of: 2025-12-02
  facts: {option: special_guardianship, reviews: [{review_number: 2, review_on: 2025-07-02, sgo_recommendation: false}, {review_number: 3, review_on: 2025-12-03, sgo_recommendation: true}]}
  results: {flags: [sgo_recommendation_missing_at_second_review]}

- clause: DUD-CHECKPOINT-01
  about: identified by the day of the third
  as_of: 2025-12-03
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, sgo_recommendation_on: 2025-12-03}
  results: {flags: [sgo_recommendation_not_at_second_review]}

- clause: DUD-CHECKPOINT-01
  about: given as one review with its number
  as_of: 2025-12-03
  facts: {option: special_guardianship, review_number: 3, review_on: 2025-12-03, sgo_recommendation: true}
  results: {flags: [sgo_recommendation_not_at_second_review]}

- clause: DUD-CHECKPOINT-01
  about: the second given with its number
  as_of: 2025-07-02
  facts: {option: special_guardianship, review_number: 2, review_on: 2025-07-02, sgo_recommendation: false}
  results: {flags: [sgo_recommendation_missing_at_second_review]}

- clause: DUD-CHECKPOINT-01
  about: made at the first
  as_of: 2025-04-01
  facts: {option: special_guardianship, sgo_recommendation_review_number: 1, sgo_recommendation_on: 2025-03-31}
  results: {flags: [sgo_recommendation_not_at_second_review]}

- clause: DUD-CHECKPOINT-01
  about: another plan
  as_of: 2025-07-03
  facts: {option: adoption, second_statutory_review_on: 2025-07-02}
  results: {flags: []}
  findings: []

- clause: DUD-CHECKPOINT-01
  about: a bare day of a recommendation
  as_of: 2025-12-03
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, recommended_on: 2025-12-03}
  results: {flags: [sgo_recommendation_not_at_second_review]}
  findings: [sgo_recommendation_not_at_second_review]

- clause: DUD-CHECKPOINT-01
  about: known not to be recommended, whenever that was
  as_of: 2025-07-02
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, recommended_on: null}
  results: {flags: [sgo_recommendation_missing_at_second_review]}
  findings: [sgo_recommendation_missing_at_second_review]
  certainty: certain

- clause: DUD-CHECKPOINT-01
  about: the recommendation of a match is another one
  as_of: 2025-12-03
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, sgo_recommendation_on: 2025-07-02, recommended_on: 2025-12-03, ratified_on: null}
  results: {flags: []}
  findings: []

- clause: DUD-CHECKPOINT-01
  about: a list of recommendations
  as_of: 2025-12-03
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, recommendations: [{review_number: 3, on: 2025-12-03}]}
  results: {flags: [sgo_recommendation_not_at_second_review]}

- clause: DUD-CHECKPOINT-01
  about: given as the action of the plan
  as_of: 2025-08-01
  facts: {option: special_guardianship, second_statutory_review_on: 2025-07-02, actions_done: [recommend_at_second_review]}
  results: {flags: []}
  findings: []
