# Children who wait too long, on both sides of each limit.

- clause: BRA-EXCEPTION-01
  about: a day before
  as_of: 2025-07-06
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement}
  results: {code: placement_order_not_placed_over_26_weeks, due: false, due_from: '2025-07-08'}
  findings: []

- clause: BRA-EXCEPTION-01
  about: "26 weeks to the day"
  as_of: 2025-07-07
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-01
  about: the day after
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement}
  results: {due: true, due_from: '2025-07-08'}
  findings: [placement_order_not_placed_over_26_weeks]
  certainty: certain

- clause: BRA-EXCEPTION-01
  about: over a leap day
  as_of: 2024-05-17
  facts: {placement_order_on: 2023-11-16, option: adoption, placement_type: foster_placement}
  results: {due: true, due_from: '2024-05-17'}

- clause: BRA-EXCEPTION-01
  about: placed for adoption
  as_of: 2025-12-08
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: adoptive_placement}
  results: {due: false, due_from: null}
  findings: []

- clause: BRA-EXCEPTION-01
  about: adoption is no longer the plan
  as_of: 2025-12-08
  facts: {placement_order_on: 2025-01-06, option: permanent_fostering, placement_type: foster_placement}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-01
  about: the order was revoked
  as_of: 2025-12-08
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement, placement_order_revoked_on: 2025-06-01}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-01
  about: revoked only later
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement, placement_order_revoked_on: 2025-07-09}
  results: {due: true}

- clause: BRA-EXCEPTION-01
  about: a plan that nobody knows leaves it open
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, placement_type: foster_placement}
  findings: [placement_order_not_placed_over_26_weeks]
  certainty: cannot_be_known

- clause: BRA-EXCEPTION-01
  about: the order may be older
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement, lower_bounds: [placement_order_on]}
  findings: [placement_order_not_placed_over_26_weeks]
  certainty: at_least

- clause: BRA-EXCEPTION-01
  about: by the terms of reference not yet
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement, exception_threshold_source: terms_of_reference}
  results: {due: false, due_from: '2025-10-14'}
  findings: []

- clause: BRA-EXCEPTION-01
  about: by the terms of reference after 40 weeks
  as_of: 2025-10-14
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement, exception_threshold_source: terms_of_reference}
  results: {due: true}
  findings: [placement_order_not_placed_over_26_weeks]

- clause: BRA-EXCEPTION-02
  about: "40 weeks to the day"
  as_of: 2025-10-13
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement}
  results: {due: false, due_from: '2025-10-14'}
  findings: []

- clause: BRA-EXCEPTION-02
  about: the day after
  as_of: 2025-10-14
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement}
  results: {code: tor_placement_order_over_40_weeks, due: true, due_from: '2025-10-14'}
  findings: [tor_placement_order_over_40_weeks]

- clause: BRA-EXCEPTION-03
  about: the day before
  as_of: 2025-05-13
  facts: {placement_order_on: 2024-05-14, option: permanent_fostering}
  results: {due: false, due_from: '2025-05-15'}

- clause: BRA-EXCEPTION-03
  about: the anniversary
  as_of: 2025-05-14
  facts: {placement_order_on: 2024-05-14, option: permanent_fostering}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-03
  about: the day after it
  as_of: 2025-05-15
  facts: {placement_order_on: 2024-05-14, option: permanent_fostering}
  results: {code: placement_order_over_12_months, due: true, due_from: '2025-05-15'}
  findings: [placement_order_over_12_months]
  certainty: certain

- clause: BRA-EXCEPTION-03
  about: an order of a leap day
  as_of: 2025-03-01
  facts: {placement_order_on: 2024-02-29, option: special_guardianship}
  results: {due: true, due_from: '2025-03-01'}

- clause: BRA-EXCEPTION-03
  about: adoption is the plan
  as_of: 2026-05-15
  facts: {placement_order_on: 2024-05-14, option: adoption}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-04
  about: "26 weeks to the day"
  as_of: 2025-08-04
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: null}
  results: {due: false, due_from: '2025-08-05'}
  findings: []

- clause: BRA-EXCEPTION-04
  about: the day after
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: null}
  results: {due: true, due_from: '2025-08-05'}
  findings: [adoptive_placement_over_26_weeks]
  certainty: certain

- clause: BRA-EXCEPTION-04
  about: from a return alone it cannot be known
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03}
  results: {due: true}
  findings: [adoptive_placement_over_26_weeks]
  certainty: cannot_be_known

- clause: BRA-EXCEPTION-04
  about: lodged on that day
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: 2025-08-05}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-04
  about: lodged the day after
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: 2025-08-06}
  results: {due: true}

- clause: BRA-EXCEPTION-05
  about: "40 weeks to the day"
  as_of: 2025-11-10
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: null}
  results: {due: false, due_from: '2025-11-11'}
  findings: []

- clause: BRA-EXCEPTION-05
  about: the day after
  as_of: 2025-11-11
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: null}
  results: {code: tor_adoptive_placement_over_40_weeks, due: true}
  findings: [tor_adoptive_placement_over_40_weeks]

- clause: BRA-EXCEPTION-06
  about: four months to the day
  as_of: 2025-05-31
  facts: {plo_letter_sent_on: 2025-01-31, in_pre_proceedings: true, proceedings_issued_on: null}
  results: {due: false, due_from: '2025-06-01'}
  findings: []

- clause: BRA-EXCEPTION-06
  about: the day after
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31, in_pre_proceedings: true, proceedings_issued_on: null}
  results: {code: plo_over_4_months, due: true, due_from: '2025-06-01'}
  findings: [plo_over_4_months]
  certainty: certain

- clause: BRA-EXCEPTION-06
  about: into a short month
  as_of: 2026-03-01
  facts: {plo_letter_sent_on: 2025-10-31, in_pre_proceedings: true}
  results: {due: true, due_from: '2026-03-01'}

- clause: BRA-EXCEPTION-06
  about: proceedings were issued
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31, proceedings_issued_on: 2025-06-01}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-06
  about: pre-proceedings ended
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31, pre_proceedings_ended_on: 2025-05-01}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-06
  about: in pre-proceedings, and the day of the letter is missing
  as_of: 2025-06-01
  facts: {in_pre_proceedings: true}
  results: {due: null, due_from: null}
  findings: [plo_over_4_months]
  certainty: cannot_be_known

- clause: BRA-EXCEPTION-07
  about: the anniversary
  as_of: 2025-04-09
  facts: {placement_type: with_parents, legal_status: care_order, placement_started_on: 2024-04-09}
  results: {due: false, due_from: '2025-04-10'}
  findings: []

- clause: BRA-EXCEPTION-07
  about: the day after it
  as_of: 2025-04-10
  facts: {placement_type: with_parents, legal_status: care_order, placement_started_on: 2024-04-09}
  results: {code: placed_with_parents_over_12_months, due: true, due_from: '2025-04-10'}
  findings: [placed_with_parents_over_12_months]
  certainty: certain

- clause: BRA-EXCEPTION-07
  about: under an interim order
  as_of: 2025-04-10
  facts: {placement_type: with_parents, legal_status: interim_care_order, placement_started_on: 2024-04-09}
  results: {due: true}

- clause: BRA-EXCEPTION-07
  about: under section 20
  as_of: 2025-04-10
  facts: {placement_type: with_parents, legal_status: section_20, placement_started_on: 2024-04-09}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-07
  about: the order ended
  as_of: 2025-04-10
  facts: {placement_type: with_parents, legal_status: care_order, placement_started_on: 2024-04-09, care_order_discharged_on: 2025-04-01}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-08
  about: a quarter after the last
  as_of: 2025-05-28
  facts: {last_completed_on: 2025-02-28, trigger_holds: true}
  results: {next_report_due_on: '2025-05-28', report_overdue: false}

- clause: BRA-EXCEPTION-08
  about: overdue
  as_of: 2025-05-29
  facts: {last_completed_on: 2025-02-28, trigger_holds: true}
  results: {next_report_due_on: '2025-05-28', report_overdue: true}

- clause: BRA-EXCEPTION-08
  about: into a short month
  as_of: 2026-01-15
  facts: {last_completed_on: 2025-11-30, trigger_holds: true}
  results: {next_report_due_on: '2026-02-28', report_overdue: false}

- clause: BRA-EXCEPTION-08
  about: the first one
  as_of: 2025-07-09
  facts: {trigger_due_from: 2025-07-08, trigger_holds: true}
  results: {next_report_due_on: '2025-07-08', report_overdue: true}

- clause: BRA-EXCEPTION-08
  about: the trigger is over
  as_of: 2025-07-09
  facts: {last_completed_on: 2025-02-28, trigger_holds: false}
  results: {next_report_due_on: null, report_overdue: false}

- clause: BRA-EXCEPTION-09
  about: signed off in time
  as_of: 2026-11-22
  facts: {social_worker_signed_on: 2025-09-10, team_manager_signed_at: '2025-09-11T10:00:00+01:00'}
  results: {ready_for_panel: true, missing_signatures: [], target_panel_on: '2025-09-16'}

- clause: BRA-EXCEPTION-09
  about: signed off after one o'clock
  as_of: 2026-11-22
  facts: {social_worker_signed_on: 2025-09-10, team_manager_signed_at: '2025-09-11T15:00:00+01:00'}
  results: {ready_for_panel: true, target_panel_on: '2025-09-23'}

- clause: BRA-EXCEPTION-09
  about: one o'clock itself
  as_of: 2026-11-22
  facts: {social_worker_signed_on: 2025-09-11, team_manager_signed_at: '2025-09-11T13:00:00+01:00'}
  results: {target_panel_on: '2025-09-16'}

- clause: BRA-EXCEPTION-09
  about: not signed off
  as_of: 2026-11-22
  facts: {social_worker_signed_on: 2025-09-10}
  results: {ready_for_panel: false, missing_signatures: [team_manager], target_panel_on: null}

- clause: BRA-EXCEPTION-09
  about: not signed at all
  as_of: 2026-11-22
  results: {ready_for_panel: false, missing_signatures: [social_worker, team_manager], target_panel_on: null}

- clause: BRA-EXCEPTION-09
  about: signed off before it was signed
  as_of: 2026-11-22
  facts: {social_worker_signed_on: 2025-09-12, team_manager_signed_at: '2025-09-11T10:00:00+01:00'}
  results: {ready_for_panel: false, missing_signatures: [team_manager]}

- clause: BRA-EXCEPTION-09
  about: past a bank holiday Tuesday
  as_of: 2027-12-22
  facts: {social_worker_signed_on: 2027-12-20, team_manager_signed_at: '2027-12-22T10:00:00+00:00'}
  results: {target_panel_on: '2028-01-04'}

- clause: BRA-EXCEPTION-09
  about: the team manager signs only tomorrow
  as_of: 2025-09-10
  facts: {social_worker_signed_on: 2025-09-10, team_manager_signed_at: '2025-09-11T10:00:00+01:00'}
  results: {ready_for_panel: false, missing_signatures: [team_manager], target_panel_on: null}

- clause: BRA-EXCEPTION-09
  about: signed off an hour before it was signed
  as_of: 2025-09-11
  facts: {signatures: [{role: social_worker, signed_at: '2025-09-11T11:00:00+01:00'}, {role: team_manager, signed_at: '2025-09-11T10:00:00+01:00'}]}
  results: {ready_for_panel: false, missing_signatures: [team_manager], target_panel_on: null}

- clause: BRA-EXCEPTION-09
  about: signed off when the papers were due on Christmas Day
  as_of: 2025-12-25
  facts: {social_worker_signed_on: 2025-12-22, team_manager_signed_at: '2025-12-25T13:00:00+00:00'}
  results: {ready_for_panel: true, target_panel_on: '2025-12-30'}

- clause: BRA-EXCEPTION-01
  about: a plan known to be none is not adoption
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, option: null, placement_type: foster_placement}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-01
  about: a placement of unknown kind leaves it open
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, option: adoption}
  results: {due: true, due_from: '2025-07-08'}
  findings: [placement_order_not_placed_over_26_weeks]
  certainty: cannot_be_known

- clause: BRA-EXCEPTION-01
  about: an order made only tomorrow
  as_of: 2025-01-05
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-01
  about: revoked on the day asked about
  as_of: 2025-07-08
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement, placement_order_revoked_on: 2025-07-08}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-01
  about: adopted
  as_of: 2025-09-01
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: foster_placement, adoption_order_on: 2025-08-31}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-02
  about: over the turn of the year and a leap day
  as_of: 2024-04-30
  facts: {placement_order_on: 2023-07-25, option: adoption, placement_type: foster_placement}
  results: {due: false, due_from: '2024-05-01'}
  findings: []

- clause: BRA-EXCEPTION-02
  about: the day after
  as_of: 2024-05-01
  facts: {placement_order_on: 2023-07-25, option: adoption, placement_type: foster_placement}
  results: {due: true}
  findings: [tor_placement_order_over_40_weeks]

- clause: BRA-EXCEPTION-02
  about: it escalates whatever limit asks for the report
  as_of: 2025-10-14
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: residential, exception_threshold_source: terms_of_reference}
  results: {due: true, due_from: '2025-10-14'}
  findings: [tor_placement_order_over_40_weeks]

- clause: BRA-EXCEPTION-03
  about: an order of the last day of February in a leap year
  as_of: 2025-03-01
  facts: {placement_order_on: 2024-02-29, option: permanent_fostering}
  results: {due: true, due_from: '2025-03-01'}
  findings: [placement_order_over_12_months]

- clause: BRA-EXCEPTION-03
  about: the plan is missing
  as_of: 2025-06-01
  facts: {placement_order_on: 2024-01-06}
  results: {due: true}
  findings: [placement_order_over_12_months]
  certainty: cannot_be_known

- clause: BRA-EXCEPTION-03
  about: no plan any more
  as_of: 2025-06-01
  facts: {placement_order_on: 2024-01-06, option: null}
  results: {due: true, due_from: '2025-01-07'}
  findings: [placement_order_over_12_months]

- clause: BRA-EXCEPTION-04
  about: the placement ended
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, placement_ended_on: 2025-07-01, adoption_application_lodged_on: null}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-04
  about: the placement before it ended when this one began
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, placement_ended_on: 2025-02-03, adoption_application_lodged_on: null}
  results: {due: true, due_from: '2025-08-05'}
  findings: [adoptive_placement_over_26_weeks]

- clause: BRA-EXCEPTION-04
  about: by the terms of reference not yet
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: null, exception_threshold_source: terms_of_reference}
  results: {due: false, due_from: '2025-11-11'}
  findings: []

- clause: BRA-EXCEPTION-05
  about: lodged in the week between
  as_of: 2025-11-11
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged_on: 2025-11-10}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-06
  about: four months into February of a leap year
  as_of: 2024-02-29
  facts: {plo_letter_sent_on: 2023-10-31, in_pre_proceedings: true, proceedings_issued_on: null}
  results: {due: false, due_from: '2024-03-01'}
  findings: []

- clause: BRA-EXCEPTION-06
  about: issued only the day after
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31, in_pre_proceedings: true, proceedings_issued_on: 2025-06-02}
  results: {due: true, due_from: '2025-06-01'}
  findings: [plo_over_4_months]

- clause: BRA-EXCEPTION-06
  about: whether proceedings were issued is not known
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31}
  results: {due: true}
  findings: [plo_over_4_months]
  certainty: cannot_be_known

- clause: BRA-EXCEPTION-07
  about: went home on a leap day
  as_of: 2025-02-28
  facts: {placement_type: with_parents, placement_started_on: 2024-02-29, legal_status: care_order}
  results: {due: false, due_from: '2025-03-01'}
  findings: []

- clause: BRA-EXCEPTION-07
  about: a new spell starts the count again
  as_of: 2025-04-10
  facts: {placement_type: with_parents, placement_started_on: 2025-01-05, legal_status: care_order}
  results: {due: false, due_from: '2026-01-06'}
  findings: []

- clause: BRA-EXCEPTION-07
  about: the order ends only next week
  as_of: 2025-04-10
  facts: {placement_type: with_parents, placement_started_on: 2024-04-09, legal_orders: [care_order], care_order_discharged_on: 2025-04-17}
  results: {due: true, due_from: '2025-04-10'}
  findings: [placed_with_parents_over_12_months]

- clause: BRA-EXCEPTION-07
  about: the child moved on
  as_of: 2025-04-10
  facts: {placement_type: with_parents, placement_started_on: 2024-04-09, placement_ended_on: 2025-04-09, legal_status: care_order}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-08
  about: into February of a leap year
  as_of: 2024-02-29
  facts: {last_completed_on: 2023-11-30, trigger_due_from: 2023-08-01, trigger_holds: true}
  results: {next_report_due_on: '2024-02-29', report_overdue: false}

- clause: BRA-EXCEPTION-08
  about: a report written only tomorrow is none
  as_of: 2025-05-29
  facts: {last_completed_on: 2025-05-30, trigger_due_from: 2025-02-01, trigger_holds: true}
  results: {next_report_due_on: '2025-02-01', report_overdue: true}

- clause: BRA-EXCEPTION-08
  about: the first one is due on its first day
  as_of: 2025-07-08
  facts: {trigger_due_from: 2025-07-08, last_completed_on: null}
  results: {next_report_due_on: '2025-07-08', report_overdue: false}

- clause: BRA-EXCEPTION-07
  about: counted from the day on which the child went home
  as_of: 2025-04-10
  facts: {placement_type: with_parents, legal_status: care_order, placed_with_parents_on: 2024-04-09}
  results: {due: true, due_from: '2025-04-10'}
  findings: [placed_with_parents_over_12_months]

- clause: BRA-EXCEPTION-08
  about: who wrote the last one may be said
  as_of: 2025-05-29
  facts: {last_completed_on: 2025-02-28, trigger_due_from: 2024-12-01, trigger_holds: true, completed_by: social_worker}
  results: {next_report_due_on: '2025-05-28', report_overdue: true}

- clause: BRA-EXCEPTION-09
  about: a list of those who have signed, without days
  as_of: 2025-09-11
  facts: {signatures: [social_worker]}
  results: {ready_for_panel: false, missing_signatures: [team_manager], target_panel_on: null}

- clause: BRA-EXCEPTION-09
  about: signed off, nobody knows when
  as_of: 2025-09-11
  facts: {social_worker_signed: true, team_manager_signed_off: true}
  results: {ready_for_panel: true, missing_signatures: [], target_panel_on: null}

- clause: BRA-EXCEPTION-09
  about: a no is no signature
  as_of: 2025-09-12
  facts: {social_worker_signed: false, team_manager_signed_at: '2025-09-11T10:00:00+01:00'}
  results: {ready_for_panel: false, missing_signatures: [social_worker], target_panel_on: null}

- clause: BRA-EXCEPTION-01
  about: the adoptive placement has ended and the child is not placed
  as_of: 2025-10-12
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: adoptive_placement, placement_started_on: 2025-05-13, placement_ended_on: 2025-06-01}
  results: {due: true, due_from: '2025-07-08'}
  findings: [placement_order_not_placed_over_26_weeks]

- clause: BRA-EXCEPTION-02
  about: in an adoptive placement that goes on
  as_of: 2025-10-14
  facts: {placement_order_on: 2025-01-06, option: adoption, placement_type: adoptive_placement, placement_started_on: 2025-05-13, placement_ended_on: null}
  results: {due: false, due_from: null}
  findings: []

- clause: BRA-EXCEPTION-03
  about: the order no longer stands
  as_of: 2026-02-28
  facts: {placement_order_on: 2024-02-29, placement_order_in_force: false, option: return_home}
  results: {due: false, due_from: null}
  findings: []

- clause: BRA-EXCEPTION-06
  about: known to be in pre-proceedings still
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31, in_pre_proceedings: true}
  results: {due: true, due_from: '2025-06-01'}
  findings: [plo_over_4_months]
  certainty: certain

- clause: BRA-EXCEPTION-08
  about: due on a Saturday, and it stays there
  as_of: 2025-02-01
  facts: {last_completed_on: 2024-12-01, trigger_holds: true}
  results: {next_report_due_on: '2025-03-01', report_overdue: false, non_working_day: true}

- clause: BRA-EXCEPTION-04
  about: known that no application was lodged
  as_of: 2025-08-05
  facts: {placement_type: adoptive_placement, placement_started_on: 2025-02-03, adoption_application_lodged: false}
  results: {due: true, due_from: '2025-08-05'}
  findings: [adoptive_placement_over_26_weeks]
  certainty: certain

- clause: BRA-EXCEPTION-06
  about: answered by yes and no instead of days
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31, pre_proceedings_ended: false, proceedings_issued: false}
  results: {due: true, due_from: '2025-06-01'}
  findings: [plo_over_4_months]
  certainty: certain

- clause: BRA-EXCEPTION-06
  about: proceedings were issued, nobody knows the day
  as_of: 2025-06-01
  facts: {plo_letter_sent_on: 2025-01-31, proceedings_issued: true}
  results: {due: false}
  findings: []

- clause: BRA-EXCEPTION-08
  about: still at home a quarter after the last report
  as_of: 2025-05-29
  facts: {placement_type: with_parents, legal_status: care_order, placement_started_on: 2024-01-10, last_completed_on: 2025-02-28}
  results: {report_overdue: true}
  findings: [exception_report_due]

- clause: BRA-EXCEPTION-08
  about: still without adopters a quarter after the last report
  as_of: 2025-05-29
  facts: {placement_order_on: 2024-01-10, option: adoption, last_completed_on: 2025-02-28}
  results: {report_overdue: true}
  findings: [exception_report_due]

- clause: BRA-EXCEPTION-08
  about: still with an order and another plan a quarter after the last report
  as_of: 2025-05-29
  facts: {placement_order_on: 2024-01-10, option: long_term_fostering, last_completed_on: 2025-02-28}
  results: {report_overdue: true}
  findings: [exception_report_due]

- clause: BRA-EXCEPTION-08
  about: still with adopters a quarter after the last report
  as_of: 2025-05-29
  facts: {placement_type: adoptive_placement, placement_started_on: 2024-01-10, last_completed_on: 2025-02-28}
  results: {report_overdue: true}
  findings: [exception_report_due]

- clause: BRA-EXCEPTION-08
  about: still in pre-proceedings a quarter after the last report
  as_of: 2025-05-29
  facts: {plo_letter_sent_on: 2024-01-10, last_completed_on: 2025-02-28}
  results: {report_overdue: true}
  findings: [exception_report_due]

- clause: BRA-EXCEPTION-08
  about: still at home on the last day of the quarter
  as_of: 2025-05-28
  facts: {placement_type: with_parents, legal_status: care_order, placement_started_on: 2024-01-10, last_completed_on: 2025-02-28}
  results: {report_overdue: false}
  findings: []
