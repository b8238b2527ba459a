# The calendar, who is there, word of a child, the Monday offered, and the papers.

- clause: DUD-SLOT-01
  about: a bank holiday Monday is left out
  as_of: 2025-05-01
  facts: {from: 2025-05-19, to: 2025-06-09}
  results: {panel_dates: ['2025-05-19', '2025-06-02', '2025-06-09'], skipped_dates: ['2025-05-26'], flags: []}
  findings: []

- clause: DUD-SLOT-01
  about: both ends of the range count
  as_of: 2025-05-01
  facts: {from: 2025-06-02, to: 2025-06-02}
  results: {panel_dates: ['2025-06-02'], skipped_dates: []}

- clause: DUD-SLOT-01
  about: a range without a Monday
  as_of: 2025-05-01
  facts: {from: 2025-06-03, to: 2025-06-08}
  results: {panel_dates: [], skipped_dates: []}

- clause: DUD-SLOT-01
  about: Easter Monday and the early May holiday
  as_of: 2025-04-01
  facts: {from: 2025-04-14, to: 2025-05-12}
  results: {panel_dates: ['2025-04-14', '2025-04-28', '2025-05-12'], skipped_dates: ['2025-04-21', '2025-05-05']}

- clause: DUD-SLOT-01
  about: the substitute for Boxing Day 2026 is a Monday
  as_of: 2026-12-01
  facts: {from: 2026-12-21, to: 2027-01-04}
  results: {panel_dates: ['2026-12-21', '2027-01-04'], skipped_dates: ['2026-12-28']}

- clause: DUD-SLOT-01
  about: Christmas on a Saturday gives a Monday off
  as_of: 2027-12-01
  facts: {from: 2027-12-20, to: 2028-01-10}
  results: {panel_dates: ['2027-12-20', '2028-01-10'], skipped_dates: ['2027-12-27', '2028-01-03']}

- clause: DUD-SLOT-01
  about: a leap day on a Monday
  as_of: 2028-02-01
  facts: {from: 2044-02-29, to: 2044-02-29}
  results: {panel_dates: ['2044-02-29']}

- clause: DUD-SLOT-01
  about: a Tuesday is off the pattern
  as_of: 2025-05-01
  facts: {panel_date: 2025-05-27}
  results: {flags: [off_pattern_panel_date]}
  without: [status]
  findings: [off_pattern_panel_date]

- clause: DUD-SLOT-01
  about: a Monday is on it
  as_of: 2025-05-01
  facts: {panel_date: 2025-06-02}
  results: {flags: []}
  without: [status]
  findings: []

- clause: DUD-SLOT-01
  about: a sitting on a day that is left out
  as_of: 2025-05-01
  facts: {panel_date: 2025-05-26}
  results: {flags: [off_pattern_panel_date], status: skipped_bank_holiday}
  findings: [off_pattern_panel_date]

- clause: DUD-QUORUM-01
  about: two of eight are absent
  as_of: 2025-04-14
  facts: {present: [service_manager_fostering_adoption, service_manager_children_in_care_care_leavers, panel_administrator, fostering_team_manager, court_progression_manager, permanency_coordinator]}
  results: {quorum_number: null, represented: 6, missing_roles: [sgo_team_manager, adoption_team_manager]}
  findings: []

- clause: DUD-QUORUM-01
  about: all eight
  as_of: 2025-04-14
  facts: {present: [permanency_coordinator, adoption_team_manager, court_progression_manager, sgo_team_manager, fostering_team_manager, panel_administrator, service_manager_children_in_care_care_leavers, service_manager_fostering_adoption]}
  results: {quorum_number: null, represented: 8, missing_roles: []}
  findings: []

- clause: DUD-QUORUM-01
  about: no one, and still nothing is refused
  as_of: 2025-04-14
  facts: {present: []}
  results: {represented: 0, missing_roles: [service_manager_fostering_adoption, service_manager_children_in_care_care_leavers, panel_administrator, fostering_team_manager, sgo_team_manager, court_progression_manager, adoption_team_manager, permanency_coordinator]}
  findings: []

- clause: DUD-QUORUM-01
  about: two of one role and a guest fill one place
  as_of: 2025-04-14
  facts: {present: [{role: sgo_team_manager, name: A}, {role: sgo_team_manager, name: B}, social_worker]}
  results: {represented: 1}

- clause: DUD-QUORUM-01
  about: a person on the list who did not come
  as_of: 2025-04-14
  facts: {attended: [{role: panel_administrator, attended: true}, {role: sgo_team_manager, attended: false}]}
  results: {represented: 1}

- clause: DUD-QUORUM-01
  about: answered role by role
  as_of: 2025-04-14
  facts: {present: {service_manager_fostering_adoption: true, panel_administrator: false}}
  results: {represented: 1}

- clause: DUD-ROUTE-02
  about: presented at the gateway
  as_of: 2025-02-12
  facts: {legal_gateway_panel_on: 2025-02-11}
  results: {route: legal_gateway_panel, notified_by: court_progression_manager, notified: [social_worker], channel: null}

- clause: DUD-ROUTE-02
  about: the route is given
  as_of: 2025-02-12
  facts: {route: legal_gateway_panel}
  results: {route: legal_gateway_panel, notified_by: court_progression_manager, notified: [social_worker]}

- clause: DUD-ROUTE-02
  about: both ways, and the gateway takes precedence
  as_of: 2025-02-16
  facts: {legal_gateway_panel_on: 2025-02-11, admissions_report_on: 2025-02-14}
  results: {route: legal_gateway_panel, notified: [social_worker]}

- clause: DUD-ROUTE-02
  about: a presentation still to come does not count yet
  as_of: 2025-02-10
  facts: {legal_gateway_panel_on: 2025-02-11, admissions_report_on: 2025-02-10}
  results: {route: null, notified_by: null, notified: []}

- clause: DUD-ROUTE-02
  about: of a child of the list alone it says nothing
  as_of: 2025-02-14
  facts: {route: weekly_admissions_report}
  results: {route: null, notified_by: null, notified: []}

- clause: DUD-ROUTE-02
  about: given as the panel to which the child was presented
  as_of: 2025-02-12
  facts: {forum: legal_gateway_panel}
  results: {notified_by: court_progression_manager, notified: [social_worker]}

- clause: DUD-ROUTE-02
  about: nothing known
  as_of: 2025-02-12
  facts: {}
  results: {route: null, notified_by: null, notified: []}

- clause: DUD-ROUTE-03
  about: found on the list
  as_of: 2025-02-14
  facts: {admissions_report_on: 2025-02-14, legal_gateway_panel_on: null}
  results: {route: weekly_admissions_report, notified_by: permanency_coordinator, notified: [social_worker, team_manager], channel: email}

- clause: DUD-ROUTE-03
  about: the route is given
  as_of: 2025-02-14
  facts: {route: weekly_admissions_report}
  results: {notified_by: permanency_coordinator, notified: [social_worker, team_manager], channel: email}

- clause: DUD-ROUTE-03
  about: known not to come from the gateway
  as_of: 2025-02-14
  facts: {known_at_gateway: false}
  results: {route: weekly_admissions_report}

- clause: DUD-ROUTE-03
  about: the list applies while the presentation is still to come
  as_of: 2025-02-10
  facts: {legal_gateway_panel_on: 2025-02-11, admissions_report_on: 2025-02-10}
  results: {notified_by: permanency_coordinator}

- clause: DUD-ROUTE-03
  about: of a child of the gateway it says nothing
  as_of: 2025-02-16
  facts: {legal_gateway_panel_on: 2025-02-11, admissions_report_on: 2025-02-14}
  results: {route: null, notified_by: null, notified: [], channel: null}

- clause: DUD-REPORT-01
  about: one of three has a date already
  as_of: 2025-03-24
  facts: {admissions: [P, Q, R], children_with_gateway_date: [Q], report_checked_on: [2025-03-12]}
  results: {children_to_invite: [P, R], weeks_unchecked: ['2025-03-17']}
  findings: [weeks_unchecked]

- clause: DUD-REPORT-01
  about: the date is in the child's entry
  as_of: 2025-03-14
  facts: {admissions: [{child: P}, {child: Q, gateway_date: 2025-03-24}, {child: R, route: legal_gateway_panel}], report_checked_on: [2025-03-12]}
  results: {children_to_invite: [P], weeks_unchecked: []}
  findings: []

- clause: DUD-REPORT-01
  about: on Sunday the week is not over
  as_of: 2025-03-23
  facts: {report_checked_on: [2025-03-12]}
  results: {children_to_invite: [], weeks_unchecked: []}
  findings: []

- clause: DUD-REPORT-01
  about: a check on Sunday is of that week
  as_of: 2025-04-07
  facts: {from: 2025-03-10, to: 2025-03-30, report_checked_on: [2025-03-16, 2025-03-24]}
  results: {weeks_unchecked: ['2025-03-17']}

- clause: DUD-REPORT-01
  about: a range without any check
  as_of: 2025-04-07
  facts: {from: 2025-03-12, to: 2025-03-24}
  results: {weeks_unchecked: ['2025-03-10', '2025-03-17', '2025-03-24']}

- clause: DUD-REPORT-01
  about: weeks that are named
  as_of: 2025-04-07
  facts: {weeks: [2025-03-10, 2025-03-17], checked_weeks: [2025-03-10]}
  results: {weeks_unchecked: ['2025-03-17']}

- clause: DUD-REPORT-01
  about: a check still to come does not count
  as_of: 2025-03-24
  facts: {from: 2025-03-17, to: 2025-03-23, report_checked_on: [2025-03-25]}
  results: {weeks_unchecked: ['2025-03-17']}

- clause: DUD-REPORT-01
  about: a child of the gateway who has no date yet is invited
  as_of: 2025-03-14
  facts: {admissions: [{child: P, route: legal_gateway_panel, early_permanence_panel_on: null}, {child: Q, routes: [legal_gateway_panel, weekly_admissions_report]}]}
  results: {children_to_invite: [P]}

- clause: DUD-REPORT-01
  about: two weekly lists, one of them unchecked
  as_of: 2025-03-24
  facts: {reports: [{week_starting: 2025-03-10, children: [P, Q, R], checked_on: 2025-03-12}, {week_starting: 2025-03-17, children: [], checked_on: null}], children_with_gateway_date: [Q]}
  results: {children_to_invite: [P, R], weeks_unchecked: ['2025-03-17']}
  findings: [weeks_unchecked]

- clause: DUD-REPORT-01
  about: the children are on the list itself
  as_of: 2025-03-14
  facts: {weekly_admissions_report: [P, Q, R], gateway_dates: [Q]}
  results: {children_to_invite: [P, R]}

- clause: DUD-REPORT-01
  about: weeks with and without a check
  as_of: 2025-03-24
  facts: {weeks: [{week_starting: 2025-03-10, checked: true}, {week_starting: 2025-03-17, checked: false}]}
  results: {weeks_unchecked: ['2025-03-17']}

- clause: DUD-REPORT-01
  about: a check in the week that ends with New Year
  as_of: 2026-01-12
  facts: {from: 2025-12-22, to: 2026-01-11, report_checked_on: [2026-01-04]}
  results: {weeks_unchecked: ['2025-12-22', '2026-01-05']}

- clause: DUD-REPORT-01
  about: known at the gateway is taken for a date
  as_of: 2025-03-14
  facts: {children: [{child: P, known_at_gateway: false}, {child: Q, known_at_gateway: true}]}
  results: {children_to_invite: [P]}

- clause: DUD-DEADLINE-01
  about: two weeks
  as_of: 2025-06-13
  facts: {became_looked_after_on: 2025-06-12}
  results: {panel_due_on: '2025-06-26', within_limit: null}
  findings: []

- clause: DUD-DEADLINE-01
  about: a panel within them
  as_of: 2025-06-13
  facts: {became_looked_after_on: 2025-06-12, panel_date: 2025-06-23}
  results: {panel_due_on: '2025-06-26', within_limit: true}

- clause: DUD-DEADLINE-01
  about: a panel after them
  as_of: 2025-07-01
  facts: {became_looked_after_on: 2025-06-12, panel_date: 2025-06-30}
  results: {within_limit: false}
  findings: []

- clause: DUD-DEADLINE-01
  about: the fourteenth day is in time
  as_of: 2025-06-13
  facts: {became_looked_after_on: 2025-06-09, early_permanence_panel_on: 2025-06-23}
  results: {panel_due_on: '2025-06-23', within_limit: true}

- clause: DUD-DEADLINE-01
  about: across the end of February in a leap year
  as_of: 2028-02-20
  facts: {became_looked_after_on: 2028-02-16}
  results: {panel_due_on: '2028-03-01'}

- clause: DUD-DEADLINE-01
  about: Christmas moves nothing
  as_of: 2025-12-12
  facts: {became_looked_after_on: 2025-12-11}
  results: {panel_due_on: '2025-12-25'}

- clause: DUD-DEADLINE-01
  about: no panel on the last day
  as_of: 2025-06-26
  facts: {became_looked_after_on: 2025-06-12, early_permanence_panel_on: null}
  findings: []
  results: {within_limit: null}

- clause: DUD-DEADLINE-01
  about: no panel the day after
  as_of: 2025-06-27
  facts: {became_looked_after_on: 2025-06-12, early_permanence_panel_on: null}
  findings: [early_permanence_panel_overdue]
  certainty: certain

- clause: DUD-DEADLINE-01
  about: whether there was one is not known
  as_of: 2025-06-27
  facts: {became_looked_after_on: 2025-06-12}
  findings: [early_permanence_panel_overdue]
  certainty: cannot_be_known

- clause: DUD-DEADLINE-01
  about: the day is not known
  as_of: 2025-06-27
  facts: {panel_date: 2025-06-23}
  results: {panel_due_on: null, within_limit: null}
  findings: []

- clause: DUD-DEADLINE-01
  about: known to have no sitting
  as_of: 2025-06-27
  facts: {became_looked_after_on: 2025-06-12, panel_date: null}
  results: {within_limit: null}
  findings: [early_permanence_panel_overdue]
  certainty: certain

- clause: DUD-BOOKING-01
  about: the first Monday's papers were due before notice
  as_of: 2025-09-12
  facts: {became_looked_after_on: 2025-09-11, notified_at: '2025-09-12T10:00'}
  results: {target_panel_on: '2025-09-22', panel_due_on: '2025-09-25', flag: null, ruled_out: [{date: '2025-09-15', reason: deadline_passed}]}
  findings: []

- clause: DUD-BOOKING-01
  about: notice in the last minute
  as_of: 2025-09-17
  facts: {became_looked_after_on: 2025-09-11, notified_at: '2025-09-17T17:00'}
  results: {target_panel_on: '2025-09-22', flag: null}

- clause: DUD-BOOKING-01
  about: a minute later nothing is left
  as_of: 2025-09-17
  facts: {became_looked_after_on: 2025-09-11, notified_at: '2025-09-17T17:01'}
  results: {target_panel_on: null, panel_due_on: '2025-09-25', flag: no_compliant_slot, ruled_out: [{date: '2025-09-15', reason: deadline_passed}, {date: '2025-09-22', reason: deadline_passed}]}
  findings: [no_compliant_slot]

- clause: DUD-BOOKING-01
  about: three Mondays
  as_of: 2025-09-08
  facts: {became_looked_after_on: 2025-09-08, notified_at: '2025-09-08T09:00'}
  results: {target_panel_on: '2025-09-15', ruled_out: [{date: '2025-09-08', reason: deadline_passed}]}

- clause: DUD-BOOKING-01
  about: the fourteenth day is offered
  as_of: 2025-09-11
  facts: {became_looked_after_on: 2025-09-08, notified_at: '2025-09-11T09:00'}
  results: {target_panel_on: '2025-09-22', panel_due_on: '2025-09-22'}

- clause: DUD-BOOKING-01
  about: notice before the child is looked after
  as_of: 2025-09-08
  facts: {became_looked_after_on: 2025-09-08, notified_at: '2025-09-03T17:00'}
  results: {target_panel_on: '2025-09-08', ruled_out: []}

- clause: DUD-BOOKING-01
  about: a bank holiday is named before its deadline
  as_of: 2025-05-22
  facts: {became_looked_after_on: 2025-05-22, notified_at: '2025-05-22T10:00'}
  results: {target_panel_on: '2025-06-02', ruled_out: [{date: '2025-05-26', reason: bank_holiday}]}

- clause: DUD-BOOKING-01
  about: two Mondays off over Christmas
  as_of: 2027-12-23
  facts: {became_looked_after_on: 2027-12-23, notified_at: '2027-12-23T10:00'}
  results: {target_panel_on: null, panel_due_on: '2028-01-06', flag: no_compliant_slot, ruled_out: [{date: '2027-12-27', reason: bank_holiday}, {date: '2028-01-03', reason: bank_holiday}]}
  findings: [no_compliant_slot]

- clause: DUD-BOOKING-01
  about: summer time, given in universal time
  as_of: 2025-09-17
  facts: {became_looked_after_on: 2025-09-11, notified_at: '2025-09-17T16:00:00Z'}
  results: {target_panel_on: '2025-09-22'}

- clause: DUD-BOOKING-01
  about: winter time, given in universal time
  as_of: 2025-11-12
  facts: {became_looked_after_on: 2025-11-06, notified_at: '2025-11-12T17:01:00Z'}
  results: {target_panel_on: null}

- clause: DUD-BOOKING-01
  about: without notice the date of the question is used
  as_of: 2025-09-17
  facts: {became_looked_after_on: 2025-09-11}
  results: {target_panel_on: '2025-09-22'}

- clause: DUD-BOOKING-01
  about: the day is not known
  as_of: 2025-09-17
  facts: {notified_at: '2025-09-12T10:00'}
  results: {target_panel_on: null, panel_due_on: null, flag: null, ruled_out: []}
  findings: []

- clause: DUD-BOOKING-01
  about: the last of three Mondays is a bank holiday
  as_of: 2025-05-12
  facts: {became_looked_after_on: 2025-05-12, notified_at: '2025-05-12T09:00'}
  results: {target_panel_on: '2025-05-19', panel_due_on: '2025-05-26', flag: null, ruled_out: [{date: '2025-05-12', reason: deadline_passed}, {date: '2025-05-26', reason: bank_holiday}]}

- clause: DUD-BOOKING-01
  about: over Easter nothing is left
  as_of: 2025-04-10
  facts: {became_looked_after_on: 2025-04-10, notified_at: '2025-04-10T09:00'}
  results: {target_panel_on: null, flag: no_compliant_slot, ruled_out: [{date: '2025-04-14', reason: deadline_passed}, {date: '2025-04-21', reason: bank_holiday}]}
  findings: [no_compliant_slot]

- clause: DUD-BOOKING-01
  about: half past four in universal time is after five before the clocks go back
  as_of: 2025-10-22
  facts: {became_looked_after_on: 2025-10-20, notified_at: '2025-10-22T16:30:00Z'}
  results: {target_panel_on: '2025-11-03', ruled_out: [{date: '2025-10-20', reason: deadline_passed}, {date: '2025-10-27', reason: deadline_passed}]}

- clause: DUD-DEADLINE-02
  about: in the last minute
  as_of: 2025-04-14
  facts: {panel_date: 2025-04-14, submitted_at: '2025-04-09T17:00'}
  results: {paperwork_due_at: '2025-04-09T17:00:00+01:00', weekday: wednesday, non_working_day: false, on_time: true, paperwork_late: false}
  without: [advised_due_at]
  findings: []

- clause: DUD-DEADLINE-02
  about: a minute late
  as_of: 2025-04-14
  facts: {panel_date: 2025-04-14, submitted_at: '2025-04-09T17:01'}
  results: {on_time: false, paperwork_late: true}
  findings: [paperwork_late]

- clause: DUD-DEADLINE-02
  about: still open on the day
  as_of: 2025-04-09
  facts: {panel_date: 2025-04-14}
  results: {on_time: null, paperwork_late: false}
  findings: []

- clause: DUD-DEADLINE-02
  about: missing the day after
  as_of: 2025-04-10
  facts: {panel_date: 2025-04-14}
  results: {on_time: false, paperwork_late: true}
  findings: [paperwork_late]

- clause: DUD-DEADLINE-02
  about: Christmas Eve is a working day
  as_of: 2025-12-01
  facts: {panel_date: 2025-12-29}
  results: {paperwork_due_at: '2025-12-24T17:00:00+00:00', non_working_day: false}
  without: [advised_due_at]

- clause: DUD-DEADLINE-02
  about: a Wednesday that is New Year's Day
  as_of: 2024-12-01
  facts: {panel_date: 2025-01-06}
  results: {paperwork_due_at: '2025-01-01T17:00:00+00:00', non_working_day: true, advised_due_at: '2024-12-31T17:00:00+00:00'}
  findings: [non_working_day]

- clause: DUD-DEADLINE-02
  about: Christmas Day and Boxing Day 2024
  as_of: 2024-12-01
  facts: {panel_date: 2024-12-30}
  results: {paperwork_due_at: '2024-12-25T17:00:00+00:00', non_working_day: true, advised_due_at: '2024-12-24T17:00:00+00:00'}

- clause: DUD-DEADLINE-02
  about: the first Monday after the clocks go forward
  as_of: 2025-03-01
  facts: {panel_date: 2025-03-31}
  results: {paperwork_due_at: '2025-03-26T17:00:00+00:00'}

- clause: DUD-DEADLINE-02
  about: one of two papers in time is enough
  as_of: 2025-04-14
  facts: {panel_date: 2025-04-14, documents: [{document: legal_gateway_referral, received_at: '2025-04-08T12:00'}, {document: placement_referral_form, received_at: '2025-04-11T12:00'}]}
  results: {on_time: true, paperwork_late: false}
  findings: []

- clause: DUD-DEADLINE-02
  about: the time given is that of the second paper
  as_of: 2025-04-14
  facts: {panel_date: 2025-04-14, submitted_at: '2025-04-11T12:00', documents: [{document: legal_gateway_referral, received_at: '2025-04-08T12:00'}, {document: placement_referral_form, received_at: '2025-04-11T12:00'}]}
  results: {on_time: true, paperwork_late: false}
  findings: []

- clause: DUD-DEADLINE-02
  about: another paper is neither of the two
  as_of: 2025-04-14
  facts: {panel_date: 2025-04-14, documents: [{document: care_plan, received_at: '2025-04-08T12:00'}]}
  results: {on_time: false, paperwork_late: true}
  findings: [paperwork_late]

- clause: DUD-DEADLINE-02
  about: given as the day of the early permanence panel
  as_of: 2025-04-14
  facts: {early_permanence_panel_on: 2025-04-14, submitted_at: '2025-04-09T17:01'}
  results: {paperwork_due_at: '2025-04-09T17:00:00+01:00', paperwork_late: true}
  findings: [paperwork_late]

- clause: DUD-DEADLINE-02
  about: papers that come tomorrow are neither in time nor late
  as_of: 2025-04-08
  facts: {panel_date: 2025-04-14, submitted_at: '2025-04-09T17:01'}
  results: {on_time: null, paperwork_late: false}
  findings: []

- clause: DUD-DEADLINE-02
  about: known not to have come, on the day itself
  as_of: 2025-04-09
  facts: {panel_date: 2025-04-14, submitted_at: null}
  results: {on_time: null, paperwork_late: false}
  findings: []

- clause: DUD-DEADLINE-02
  about: late for a day that is a bank holiday
  as_of: 2024-12-30
  facts: {panel_date: 2024-12-30, submitted_at: '2024-12-25T17:01'}
  results: {on_time: false, paperwork_late: true, advised_due_at: '2024-12-24T17:00:00+00:00'}
  findings: [non_working_day, paperwork_late]

- clause: DUD-DEADLINE-02
  about: a paper that comes after the day asked about is not late yet
  as_of: 2025-04-08
  facts: {panel_date: 2025-04-14, documents: [{document: placement_referral_form, received_on: 2025-04-11}]}
  results: {on_time: null, paperwork_late: false}
  findings: []

- clause: DUD-PAPERWORK-01
  about: one of two
  as_of: 2025-04-09
  facts: {documents: [{document: placement_referral_form, received_on: 2025-04-08}]}
  results: {paperwork_complete: true, missing_any_of: []}

- clause: DUD-PAPERWORK-01
  about: the other one
  as_of: 2025-04-09
  facts: {documents: [legal_gateway_referral]}
  results: {paperwork_complete: true, missing_any_of: []}

- clause: DUD-PAPERWORK-01
  about: both
  as_of: 2025-04-09
  facts: {documents: [legal_gateway_referral, placement_referral_form]}
  results: {paperwork_complete: true}

- clause: DUD-PAPERWORK-01
  about: neither
  as_of: 2025-04-09
  facts: {documents: []}
  results: {paperwork_complete: false, missing_any_of: [legal_gateway_referral, placement_referral_form], missing_documents: ['legal_gateway_referral|placement_referral_form']}

- clause: DUD-PAPERWORK-01
  about: another paper does not count
  as_of: 2025-04-09
  facts: {documents: [care_plan]}
  results: {paperwork_complete: false}

- clause: DUD-PAPERWORK-01
  about: a paper that comes tomorrow is not there
  as_of: 2025-04-07
  facts: {documents: [{document: placement_referral_form, received_on: 2025-04-08}]}
  results: {paperwork_complete: false}

- clause: DUD-PAPERWORK-01
  about: answered paper by paper
  as_of: 2025-04-08
  facts: {documents: {placement_referral_form: 2025-04-08, legal_gateway_referral: null}}
  results: {paperwork_complete: true, missing_any_of: []}

- clause: DUD-PAPERWORK-01
  about: known not to have come
  as_of: 2025-04-08
  facts: {documents: [{document: placement_referral_form, received_on: null}]}
  results: {paperwork_complete: false, missing_any_of: [legal_gateway_referral, placement_referral_form]}

- clause: DUD-ATTENDANCE-01
  about: after the list the team manager comes as well
  as_of: 2025-04-28
  facts: {route: weekly_admissions_report, attended: [social_worker]}
  results: {attendance_complete: false, missing_roles: [team_manager]}
  findings: [required_attendee_missing]

- clause: DUD-ATTENDANCE-01
  about: both
  as_of: 2025-04-28
  facts: {admissions_report_on: 2025-04-18, attended: [team_manager, social_worker]}
  results: {attendance_complete: true, missing_roles: []}
  findings: []

- clause: DUD-ATTENDANCE-01
  about: from the gateway the social worker is enough
  as_of: 2025-04-28
  facts: {route: legal_gateway_panel, attended: [social_worker]}
  results: {attendance_complete: true, missing_roles: []}
  findings: []

- clause: DUD-ATTENDANCE-01
  about: from the gateway the team manager alone is not
  as_of: 2025-04-28
  facts: {route: legal_gateway_panel, attended: [team_manager]}
  results: {attendance_complete: false, missing_roles: [social_worker]}
  findings: [required_attendee_missing]

- clause: DUD-ATTENDANCE-01
  about: both ways, and the gateway takes precedence
  as_of: 2025-04-28
  facts: {legal_gateway_panel_on: 2025-04-15, admissions_report_on: 2025-04-18, attended: [social_worker]}
  results: {attendance_complete: true}

- clause: DUD-ATTENDANCE-01
  about: no one
  as_of: 2025-04-28
  facts: {route: weekly_admissions_report, attended: []}
  results: {missing_roles: [social_worker, team_manager]}

- clause: DUD-ATTENDANCE-01
  about: answered role by role
  as_of: 2025-04-28
  facts: {route: weekly_admissions_report, attended: {social_worker: true, team_manager: false}}
  results: {attendance_complete: false, missing_roles: [team_manager]}
  findings: [required_attendee_missing]

- clause: DUD-DEADLINE-02
  about: the day after, and nothing is known of the papers
  as_of: 2025-06-19
  facts: {panel_date: 2025-06-23}
  results: {paperwork_late: true}
  findings: [paperwork_late]
  certainty: cannot_be_known

- clause: DUD-DEADLINE-02
  about: the day after, and no paper is there
  as_of: 2025-06-19
  facts: {panel_date: 2025-06-23, documents: []}
  results: {paperwork_late: true}
  findings: [paperwork_late]
  certainty: certain

- clause: DUD-REPORT-01
  about: the list of a week to come invites no one yet
  as_of: 2025-03-14
  facts: {reports: [{week_starting: 2025-03-10, children: [P], checked_on: 2025-03-12}, {week_starting: 2025-03-17, children: [R], checked_on: null}]}
  results: {children_to_invite: [P], weeks_unchecked: []}
  findings: []

- clause: DUD-REPORT-01
  about: the weeks of a range that is given as a record
  as_of: 2025-03-24
  facts: {range: {from: 2025-03-10, to: 2025-03-23}, report_checked_on: [2025-03-12]}
  results: {weeks_unchecked: ['2025-03-17']}
  findings: [weeks_unchecked]
