# The three routes to a match, step by step.

- clause: DUD-ROUTE-04
  about: the council's own carers
  as_of: 2025-06-02
  facts: {provider_type: in_house}
  results: {route: internal_match, explore: [special_guardianship]}

- clause: DUD-ROUTE-04
  about: an agency's carers
  as_of: 2025-06-02
  facts: {provider_type: ifa}
  results: {route: ifa_match, explore: [special_guardianship, transfer_to_council]}

- clause: DUD-ROUTE-04
  about: known to have no carer
  as_of: 2025-06-02
  facts: {provider_type: null}
  results: {route: family_finding, explore: []}

- clause: DUD-ROUTE-04
  about: no carer was found
  as_of: 2025-06-02
  facts: {carer_identified: false}
  results: {route: family_finding, explore: []}

- clause: DUD-ROUTE-04
  about: nothing is said of carers
  as_of: 2025-06-02
  facts: {}
  results: {route: null}

- clause: DUD-ROUTE-04
  about: another plan takes none of the routes
  as_of: 2025-06-02
  facts: {option: adoption, provider_type: ifa}
  results: {route: null, explore: null}

- clause: DUD-ROUTE-04
  about: a plan beside another one
  as_of: 2025-06-02
  facts: {single_track: false, provider_type: ifa}
  results: {route: null}

- clause: DUD-ROUTE-04
  about: on the day of the plan
  as_of: 2025-06-02
  facts: {plan_agreed_on: 2025-06-02, provider_type: ifa}
  results: {route: ifa_match}

- clause: DUD-ROUTE-04
  about: the day before it
  as_of: 2025-06-01
  facts: {plan_agreed_on: 2025-06-02, provider_type: ifa}
  results: {route: null, explore: null}

- clause: DUD-ROUTE-05
  about: two steps are done
  as_of: 2025-06-20
  facts: {route: internal_match, steps_done: [explore_sgo_with_carer, arrange_matching_meeting]}
  results: {route: internal_match, next_step: schedule_fostering_panel, by: [fostering_permanency_worker]}
  findings: []

- clause: DUD-ROUTE-05
  about: nothing is done
  as_of: 2025-06-20
  facts: {route: internal_match, steps_done: []}
  results: {next_step: explore_sgo_with_carer, by: [social_worker]}

- clause: DUD-ROUTE-05
  about: a step that was left out comes first
  as_of: 2025-06-20
  facts: {route: internal_match, steps_done: [explore_sgo_with_carer, schedule_fostering_panel]}
  results: {next_step: arrange_matching_meeting}

- clause: DUD-ROUTE-05
  about: three go to the fostering panel
  as_of: 2025-06-20
  facts: {route: internal_match, steps_done: [explore_sgo_with_carer, arrange_matching_meeting, schedule_fostering_panel, assemble_permanence_bundle]}
  results: {next_step: attend_fostering_panel, by: [social_worker, fostering_permanency_worker, foster_carer]}

- clause: DUD-ROUTE-05
  about: all is done
  as_of: 2025-09-20
  facts: {route: internal_match, steps_done: [explore_sgo_with_carer, arrange_matching_meeting, schedule_fostering_panel, assemble_permanence_bundle, attend_fostering_panel, match_recommended, match_ratified]}
  results: {next_step: null, by: []}
  findings: []

- clause: DUD-ROUTE-05
  about: ratified without a recommendation does not count
  as_of: 2025-09-20
  facts: {route: internal_match, steps_done: [explore_sgo_with_carer, arrange_matching_meeting, schedule_fostering_panel, assemble_permanence_bundle, attend_fostering_panel, match_ratified]}
  results: {next_step: match_recommended, by: [fostering_panel]}
  findings: [recommendation_missing]

- clause: DUD-ROUTE-05
  about: a step of tomorrow is not done
  as_of: 2025-06-20
  facts: {route: internal_match, steps_done: [{step: explore_sgo_with_carer, done_on: 2025-06-21}]}
  results: {next_step: explore_sgo_with_carer}

- clause: DUD-ROUTE-05
  about: identified by days
  as_of: 2025-06-20
  facts: {provider_type: in_house, special_guardianship_explored_on: 2025-06-10, matching_meeting_on: 2025-06-25, fostering_panel_on: 2025-07-30}
  results: {next_step: assemble_permanence_bundle}

- clause: DUD-ROUTE-05
  about: the steps of the guide, each with whether it was taken
  as_of: 2025-06-20
  facts: {route: internal_match, steps: [{step: 1, code: explore_sgo_with_carer, done: true}, {step: 2, code: arrange_matching_meeting, done: false}]}
  results: {next_step: arrange_matching_meeting, by: [fostering_permanency_worker]}

- clause: DUD-ROUTE-05
  about: a numbered step has no day yet
  as_of: 2025-06-20
  facts: {route: internal_match, steps_done: [{step: 1, done_on: 2025-06-10}, {step: 2, done_on: null}]}
  results: {next_step: arrange_matching_meeting}

- clause: DUD-ROUTE-05
  about: ratified the day before the recommendation
  as_of: 2025-09-20
  facts: {route: internal_match, steps_done: [explore_sgo_with_carer, arrange_matching_meeting, schedule_fostering_panel, assemble_permanence_bundle, attend_fostering_panel], recommended_on: 2025-09-18, ratified_on: 2025-09-17}
  results: {next_step: match_ratified, by: [head_of_service]}

- clause: DUD-ROUTE-05
  about: another route
  as_of: 2025-06-20
  facts: {route: ifa_match, steps_done: [arrange_matching_meeting]}
  results: {route: null, next_step: null, by: []}

- clause: DUD-ROUTE-06
  about: three steps are done
  as_of: 2025-06-20
  facts: {route: ifa_match, steps_done: [explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction]}
  results: {route: ifa_match, next_step: complete_and_send_arp_referral, by: [social_worker]}

- clause: DUD-ROUTE-06
  about: nothing is done
  as_of: 2025-06-20
  facts: {route: ifa_match}
  results: {next_step: explore_sgo_and_transfer_with_carer, by: [fostering_permanency_worker, social_worker]}

- clause: DUD-ROUTE-06
  about: one of two signatures
  as_of: 2025-06-28
  facts: {route: ifa_match, steps_done: [explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction, complete_and_send_arp_referral], head_of_service_lac_signed_on: 2025-06-27}
  results: {next_step: arp_sign_off, by: [head_of_service_lac, chief_officer]}

- clause: DUD-ROUTE-06
  about: both signatures
  as_of: 2025-07-02
  facts: {route: ifa_match, steps_done: [explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction, complete_and_send_arp_referral], signatures: [head_of_service_lac, chief_officer]}
  results: {next_step: schedule_fostering_panel, by: [fostering_permanency_worker]}

- clause: DUD-ROUTE-06
  about: signed before it was sent does not count
  as_of: 2025-07-02
  facts: {route: ifa_match, steps_done: [explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction, arp_sign_off]}
  results: {next_step: complete_and_send_arp_referral}
  findings: [arp_referral_missing]

- clause: DUD-ROUTE-06
  about: all is done
  as_of: 2025-09-20
  facts: {provider_type: ifa, steps_done: [explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction, complete_and_send_arp_referral, arp_sign_off, schedule_fostering_panel, assemble_permanence_bundle, attend_fostering_panel, match_recommended, match_ratified]}
  results: {next_step: null, by: []}
- clause: DUD-ROUTE-06
  as_of: 2025-06-16
  about: steps identified by their number
  facts: {route: ifa_match, steps_done: [1, 2, 3]}
  results: {route: ifa_match, next_step: complete_and_send_arp_referral, by: [social_worker]}

- clause: DUD-ROUTE-06
  about: the business case was written and sent
  as_of: 2025-06-20
  facts: {route: ifa_match, steps_done: [explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction], business_case_completed: 2025-06-19, sent_to_head_of_service_lac: 2025-06-19}
  results: {next_step: arp_sign_off, by: [head_of_service_lac, chief_officer]}

- clause: DUD-ROUTE-07
  about: one of the council's own carers is found
  as_of: 2025-07-03
  facts: {route: family_finding, pen_picture_sent_on: 2025-06-23, internal_search_result: internal_carer_found, internal_search_result_on: 2025-07-03}
  results: {route: internal_match, next_step: explore_sgo_with_carer, by: [social_worker]}

- clause: DUD-ROUTE-07
  about: the day before it was not known
  as_of: 2025-07-02
  facts: {route: family_finding, pen_picture_sent_on: 2025-06-23, internal_search_result: internal_carer_found, internal_search_result_on: 2025-07-03}
  results: {route: family_finding, next_step: record_internal_search_result, by: []}

- clause: DUD-ROUTE-07
  about: nothing is done
  as_of: 2025-06-20
  facts: {route: family_finding}
  results: {route: family_finding, next_step: create_pen_picture, by: [social_worker, fostering_permanency_worker]}

- clause: DUD-ROUTE-07
  about: none is found
  as_of: 2025-07-10
  facts: {route: family_finding, steps_done: [create_pen_picture, send_pen_picture_to_internal_carers], internal_search_result: no_internal_resource}
  results: {route: family_finding, next_step: obtain_external_search_permission, by: [social_worker]}

- clause: DUD-ROUTE-07
  about: a search without permission does not count
  as_of: 2025-07-20
  facts: {route: family_finding, steps_done: [create_pen_picture, send_pen_picture_to_internal_carers, record_internal_search_result, external_search_and_collate_responses]}
  results: {next_step: obtain_external_search_permission}
  findings: [permission_missing]

- clause: DUD-ROUTE-07
  about: permission sent
  as_of: 2025-07-20
  facts: {route: family_finding, steps_done: [create_pen_picture, send_pen_picture_to_internal_carers], internal_search_result: no_internal_resource, permission_on: 2025-07-15, permission_emailed_to_placements_on: 2025-07-16}
  results: {next_step: external_search_and_collate_responses, by: [placements_team]}

- clause: DUD-ROUTE-07
  about: seven of eight
  as_of: 2025-08-10
  facts: {route: family_finding, steps_done: [create_pen_picture, send_pen_picture_to_internal_carers, record_internal_search_result, obtain_external_search_permission, send_permission_to_placements_team, external_search_and_collate_responses, pass_responses_to_workers]}
  results: {next_step: continue_on_ifa_match}

- clause: DUD-ROUTE-07
  about: the result is given with its step, and the numbers are those of the search
  as_of: 2025-07-03
  facts: {route: family_finding, steps_done: [1, 2, 3], record_internal_search_result: internal_carer_found}
  results: {route: internal_match, next_step: explore_sgo_with_carer, by: [social_worker]}

- clause: DUD-ROUTE-07
  about: the result is given with its step, and there is none
  as_of: 2025-07-03
  facts: {route: family_finding, steps_done: [1, 2], record_internal_search_result: no_internal_resource}
  results: {route: family_finding, next_step: obtain_external_search_permission}

- clause: DUD-ROUTE-07
  about: another route
  as_of: 2025-07-03
  facts: {route: internal_match}
  results: {route: null, next_step: null, by: []}

- clause: DUD-ROUTE-08
  about: the search is over
  as_of: 2025-08-06
  facts: {route: family_finding, responses_passed_on: 2025-08-06, carer_chosen: true}
  results: {route: ifa_match, next_step: explore_sgo_and_transfer_with_carer}

- clause: DUD-ROUTE-08
  about: the search is not over
  as_of: 2025-08-05
  facts: {route: family_finding, responses_passed_on: 2025-08-06, carer_chosen: true}
  results: {route: family_finding, next_step: null}

- clause: DUD-ROUTE-08
  about: no carer was chosen
  as_of: 2025-08-06
  facts: {route: family_finding, responses_passed_on: 2025-08-06, carer_chosen: false}
  results: {route: family_finding, next_step: null}

- clause: DUD-ROUTE-08
  about: the first step is not excused by the search
  as_of: 2025-08-20
  facts: {route: family_finding, steps_done: [pass_responses_to_workers, explore_sgo_and_transfer_with_carer]}
  results: {route: ifa_match, next_step: arrange_matching_meeting}

- clause: DUD-ROUTE-08
  about: the replies went to one of the two
  as_of: 2025-08-06
  facts: {route: family_finding, responses_passed_on: 2025-08-06, responses_passed_to: [social_worker], carer_chosen: true}
  results: {route: family_finding, next_step: null}

- clause: DUD-ROUTE-08
  about: the replies went to both
  as_of: 2025-08-06
  facts: {responses_passed_to: [social_worker, fostering_permanency_worker], carer_chosen: true}
  results: {route: ifa_match, next_step: explore_sgo_and_transfer_with_carer, by: [fostering_permanency_worker, social_worker]}

- clause: DUD-ACTION-04
  about: an agency's carer and half a talk
  as_of: 2025-07-02
  facts: {route: ifa_match, explored_on: 2025-07-01, explored_by: [social_worker], topics: [special_guardianship]}
  results: {exploration_complete: false, missing_roles: [fostering_permanency_worker], missing_topics: [transfer_to_council]}

- clause: DUD-ACTION-04
  about: the whole talk
  as_of: 2025-07-02
  facts: {route: ifa_match, explored_by: [social_worker, fostering_permanency_worker], topics: [special_guardianship, transfer_to_council]}
  results: {exploration_complete: true, missing_roles: [], missing_topics: []}

- clause: DUD-ACTION-04
  about: a move that does not apply
  as_of: 2025-07-02
  facts: {route: ifa_match, explored_by: [social_worker, fostering_permanency_worker], topics: [special_guardianship], topics_not_applicable: [transfer_to_council]}
  results: {exploration_complete: true, missing_topics: []}

- clause: DUD-ACTION-04
  about: the same as an entry of the list
  as_of: 2025-07-02
  facts: {route: ifa_match, explored_by: [social_worker, fostering_permanency_worker], topics: [special_guardianship, {topic: transfer_to_council, status: not_applicable}]}
  results: {exploration_complete: true}

- clause: DUD-ACTION-04
  about: the council's own carer
  as_of: 2025-07-02
  facts: {route: internal_match, explored_by: [social_worker], topics: [special_guardianship]}
  results: {exploration_complete: true, missing_roles: [], missing_topics: []}

- clause: DUD-ACTION-04
  about: another person talked with the council's own carer
  as_of: 2025-07-02
  facts: {route: internal_match, explored_by: [fostering_permanency_worker], topics: []}
  results: {exploration_complete: false, missing_roles: [social_worker], missing_topics: [special_guardianship]}

- clause: DUD-ACTION-04
  about: on the day of the match it is too late
  as_of: 2025-09-10
  facts: {route: internal_match, explored_on: 2025-09-03, recommended_on: 2025-09-03, explored_by: [social_worker], topics: [special_guardianship]}
  results: {exploration_complete: false}

- clause: DUD-ACTION-04
  about: the day before it is not
  as_of: 2025-09-10
  facts: {route: internal_match, explored_on: 2025-09-02, recommended_on: 2025-09-03, explored_by: [social_worker], topics: [special_guardianship]}
  results: {exploration_complete: true}

- clause: DUD-ACTION-04
  about: special guardianship cannot be left out
  as_of: 2025-07-02
  facts: {route: ifa_match, by: [social_worker, fostering_permanency_worker], topics: [{topic: special_guardianship, status: not_applicable}, {topic: transfer_to_council, discussed: true}]}
  results: {exploration_complete: false, missing_roles: [], missing_topics: [special_guardianship]}

- clause: DUD-ACTION-04
  about: a topic that is marked as not discussed
  as_of: 2025-07-02
  facts: {route: ifa_match, by: [social_worker, fostering_permanency_worker], topics: [{topic: special_guardianship, discussed: true}, {topic: transfer_to_council, discussed: false}]}
  results: {exploration_complete: false, missing_topics: [transfer_to_council]}

- clause: DUD-ACTION-04
  about: answered topic by topic
  as_of: 2025-07-02
  facts: {route: ifa_match, by: [social_worker, fostering_permanency_worker], topics: {special_guardianship: discussed, transfer_to_council: not_applicable}}
  results: {exploration_complete: true, missing_topics: []}

- clause: DUD-ACTION-04
  about: a talk of tomorrow
  as_of: 2025-07-02
  facts: {route: internal_match, explored_on: 2025-07-03, explored_by: [social_worker], topics: [special_guardianship]}
  results: {exploration_complete: false, missing_roles: [social_worker], missing_topics: [special_guardianship]}

- clause: DUD-ACTION-04
  about: no one to talk with yet
  as_of: 2025-07-02
  facts: {route: family_finding}
  results: {exploration_complete: null, missing_roles: [], missing_topics: []}

- clause: DUD-MEETING-01
  about: a complex case chaired by another
  as_of: 2025-07-09
  facts: {complex_case: true, chair: fostering_permanency_worker}
  results: {chair_ok: false, reasons: [complex_case_needs_fostering_team_manager]}
  findings: [complex_case_needs_fostering_team_manager]
  certainty: certain

- clause: DUD-MEETING-01
  about: by the fostering team manager
  as_of: 2025-07-09
  facts: {complex_case: true, chair: fostering_team_manager}
  results: {chair_ok: true, reasons: []}
  findings: []

- clause: DUD-MEETING-01
  about: any other case
  as_of: 2025-07-09
  facts: {complex_case: false, chair: fostering_permanency_worker}
  results: {chair_ok: true, reasons: []}
  findings: []

- clause: DUD-MEETING-01
  about: no one marked it
  as_of: 2025-07-09
  facts: {chair: social_worker}
  results: {chair_ok: true, reasons: []}

- clause: DUD-MEETING-01
  about: complex and the chair is not known
  as_of: 2025-07-09
  facts: {complex_case: true}
  results: {chair_ok: false}
  certainty: cannot_be_known

- clause: DUD-ACTION-05
  about: no one asked
  as_of: 2025-09-10
  facts: {route: ifa_match, fostering_panel_on: 2025-09-16, fee_reduction_requested_on: null}
  results: {fee_reduction_not_requested: true}
  findings: [fee_reduction_not_requested]
  certainty: certain

- clause: DUD-ACTION-05
  about: asked
  as_of: 2025-09-10
  facts: {route: ifa_match, fee_reduction_requested_on: 2025-09-10}
  results: {fee_reduction_not_requested: false}
  findings: []

- clause: DUD-ACTION-05
  about: to be asked tomorrow
  as_of: 2025-09-09
  facts: {route: ifa_match, fee_reduction_requested_on: 2025-09-10}
  results: {fee_reduction_not_requested: true}

- clause: DUD-ACTION-05
  about: the council's own carers
  as_of: 2025-09-10
  facts: {route: internal_match, fee_reduction_requested_on: null}
  results: {fee_reduction_not_requested: false}
  findings: []

- clause: DUD-ACTION-05
  about: given as the step of the route
  as_of: 2025-09-10
  facts: {route: ifa_match, steps_done: [request_fee_reduction]}
  results: {fee_reduction_not_requested: false}
  findings: []

- clause: DUD-DECISION-03
  about: one of two signatures
  as_of: 2025-06-28
  facts: {business_case_completed_on: 2025-06-25, business_case_sent_on: 2025-06-25, head_of_service_lac_signed_on: 2025-06-27}
  results: {arp_complete: false, missing_steps: [chief_officer_sign_off]}

- clause: DUD-DECISION-03
  about: the Chief Officer alone
  as_of: 2025-06-28
  facts: {arp_steps: [business_case_completed, sent_to_head_of_service_lac, chief_officer_sign_off]}
  results: {arp_complete: false, missing_steps: [head_of_service_lac_sign_off]}

- clause: DUD-DECISION-03
  about: all, the Chief Officer first
  as_of: 2025-06-28
  facts: {arp_steps: [business_case_completed, sent_to_head_of_service_lac], signatures: [{role: chief_officer, signed_on: 2025-06-26}, {role: head_of_service_lac, signed_on: 2025-06-27}]}
  results: {arp_complete: true, missing_steps: []}

- clause: DUD-DECISION-03
  about: nothing
  as_of: 2025-06-28
  facts: {}
  results: {arp_complete: false, missing_steps: [business_case_completed, sent_to_head_of_service_lac, head_of_service_lac_sign_off, chief_officer_sign_off]}

- clause: DUD-DECISION-03
  about: a signature of tomorrow
  as_of: 2025-06-26
  facts: {business_case_completed: 2025-06-25, sent_to_head_of_service_lac: 2025-06-25, head_of_service_lac_sign_off: 2025-06-26, chief_officer_sign_off: 2025-06-27}
  results: {missing_steps: [chief_officer_sign_off]}

- clause: DUD-DECISION-03
  about: given as the steps of the route
  as_of: 2025-06-28
  facts: {steps_done: [complete_and_send_arp_referral], signatures: [{role: head_of_service_lac, signed: true}, {role: chief_officer, signed: false}]}
  results: {arp_complete: false, missing_steps: [chief_officer_sign_off]}

- clause: DUD-DECISION-03
  about: identified by the paper and to whom it went
  as_of: 2025-06-28
  facts: {documents: [arp_business_case], sent_to: [head_of_service_lac], signed_by: [chief_officer, head_of_service]}
  results: {missing_steps: [head_of_service_lac_sign_off]}

- clause: DUD-PAPERWORK-02
  about: two papers are lacking
  as_of: 2025-08-05
  facts: {documents: [matching_meeting_report, foster_home_review, form_f_assessment, dbs_checks, risk_assessment, references, motivation_questionnaire]}
  results: {bundle_complete: false, missing_documents: [fostering_permanency_assessment_report, medicals], by: [social_worker, fostering_permanency_worker], missing_by_author: {social_worker: [fostering_permanency_assessment_report], fostering_permanency_worker: [medicals]}}

- clause: DUD-PAPERWORK-02
  about: the whole bundle
  as_of: 2025-08-05
  facts: {route: ifa_match, documents: [matching_meeting_report, fostering_permanency_assessment_report, foster_home_review, form_f_assessment, dbs_checks, medicals, risk_assessment, references, motivation_questionnaire]}
  results: {bundle_complete: true, missing_documents: [], by: []}

- clause: DUD-PAPERWORK-02
  about: a paper of tomorrow is lacking
  as_of: 2025-08-05
  facts: {route: internal_match, documents: [matching_meeting_report, fostering_permanency_assessment_report, foster_home_review, form_f_assessment, dbs_checks, {document: medicals, received_on: 2025-08-06}, risk_assessment, references, motivation_questionnaire]}
  results: {missing_documents: [medicals], by: [fostering_permanency_worker]}

- clause: DUD-PAPERWORK-02
  about: nothing
  as_of: 2025-08-05
  facts: {documents: []}
  results: {missing_documents: [matching_meeting_report, fostering_permanency_assessment_report, foster_home_review, form_f_assessment, dbs_checks, medicals, risk_assessment, references, motivation_questionnaire]}

- clause: DUD-PAPERWORK-02
  about: a paper known not to have come
  as_of: 2025-08-05
  facts: {route: internal_match, documents: [matching_meeting_report, fostering_permanency_assessment_report, foster_home_review, form_f_assessment, dbs_checks, medicals, risk_assessment, {document: references, received_on: null}, motivation_questionnaire]}
  results: {bundle_complete: false, missing_documents: [references], by: [fostering_permanency_worker]}

- clause: DUD-ATTENDANCE-02
  about: the permanency worker is not there
  as_of: 2025-09-03
  facts: {forum: fostering_panel, attended: [social_worker, foster_carer]}
  results: {attendance_complete: false, missing_roles: [fostering_permanency_worker]}

- clause: DUD-ATTENDANCE-02
  about: all three without the child
  as_of: 2025-09-03
  facts: {forum: fostering_panel, attended: [social_worker, foster_carer, fostering_permanency_worker]}
  results: {attendance_complete: true, missing_roles: []}

- clause: DUD-ATTENDANCE-02
  about: the child alone
  as_of: 2025-09-03
  facts: {attended: [child]}
  results: {missing_roles: [social_worker, fostering_permanency_worker, foster_carer]}

- clause: DUD-DECISION-04
  about: by a Service Manager
  as_of: 2025-09-05
  facts: {recommended_on: 2025-09-03, ratified_on: 2025-09-05, ratified_by: service_manager}
  results: {accepted: false, error: decision_maker_not_authorised, match_status: recommended}
  findings: [decision_maker_not_authorised]

- clause: DUD-DECISION-04
  about: by a Head of Service
  as_of: 2025-09-05
  facts: {recommended_on: 2025-09-03, ratified_on: 2025-09-05, ratified_by: head_of_service}
  results: {accepted: true, error: null, match_status: ratified}
  findings: []

- clause: DUD-DECISION-04
  about: by the Head of Service for looked-after children on the same day
  as_of: 2025-09-03
  facts: {recommended_on: 2025-09-03, recommended_by: fostering_panel, ratified_on: 2025-09-03, ratified_by: head_of_service_lac}
  results: {accepted: true, match_status: ratified}

- clause: DUD-DECISION-04
  about: the day before the recommendation
  as_of: 2025-09-05
  facts: {recommended_on: 2025-09-03, ratified_on: 2025-09-02, ratified_by: head_of_service}
  results: {accepted: false, error: recommendation_missing, match_status: recommended}
  findings: [recommendation_missing]

- clause: DUD-DECISION-04
  about: without a recommendation by the wrong role
  as_of: 2025-09-05
  facts: {recommended_on: null, ratified_on: 2025-09-05, ratified_by: service_manager}
  results: {accepted: false, error: recommendation_missing, match_status: proposed}
  findings: [recommendation_missing, decision_maker_not_authorised]

- clause: DUD-DECISION-04
  about: recommended by another panel
  as_of: 2025-09-05
  facts: {recommended_on: 2025-09-03, recommended_by: early_permanence_panel, ratified_on: 2025-09-05, ratified_by: head_of_service}
  results: {error: recommendation_missing, match_status: proposed}

- clause: DUD-DECISION-04
  about: recommended and not ratified
  as_of: 2025-09-04
  facts: {recommended_on: 2025-09-03}
  results: {accepted: true, error: null, match_status: recommended}
  findings: []

- clause: DUD-DECISION-04
  about: put forward
  as_of: 2025-09-02
  facts: {recommended_on: 2025-09-03}
  results: {match_status: proposed}
  findings: []

- clause: DUD-DECISION-04
  about: who ratified is not known
  as_of: 2025-09-05
  facts: {recommended_on: 2025-09-03, ratified_on: 2025-09-05}
  results: {accepted: false, match_status: recommended}
  certainty: cannot_be_known
- clause: DUD-DECISION-04
  as_of: 2025-09-05
  about: the Head of Service given as who decided, on the day of the recommendation
  facts: {recommended_on: 2025-09-03, ratified_on: 2025-09-03, decided_by: head_of_service_lac}
  results: {accepted: true, error: null, match_status: ratified}
  findings: []
- clause: DUD-DECISION-04
  as_of: 2025-09-05
  about: another role given as who decided
  facts: {recommended_on: 2025-09-03, ratified_on: 2025-09-05, decided_by: team_manager}
  results: {accepted: false, error: decision_maker_not_authorised, match_status: recommended}
  findings: [decision_maker_not_authorised]
  certainty: certain

- clause: DUD-DECISION-04
  about: whether it was recommended is not known
  as_of: 2025-09-05
  facts: {ratified_on: 2025-09-05, ratified_by: head_of_service}
  results: {accepted: false, error: recommendation_missing, match_status: proposed}
  certainty: cannot_be_known

- clause: DUD-DECISION-04
  about: identified by how far the match was
  as_of: 2025-09-05
  facts: {match_status: recommended, ratified_on: 2025-09-05, ratified_by: head_of_service}
  results: {accepted: true, error: null, match_status: ratified}
  findings: []

- clause: DUD-ACTION-06
  about: one carer was left out
  as_of: 2025-06-24
  facts: {pen_picture_by: [social_worker, fostering_permanency_worker], active_internal_carers: 4, pen_picture_sent_to: 3, pen_picture_sent_on: 2025-06-23}
  results: {pen_picture_complete: false, missing_parts: [1 carer not sent]}

- clause: DUD-ACTION-06
  about: all were sent it
  as_of: 2025-06-24
  facts: {pen_picture_by: [social_worker, fostering_permanency_worker], active_internal_carers: [a, b], pen_picture_sent_to: [b, a]}
  results: {pen_picture_complete: true, missing_parts: []}

- clause: DUD-ACTION-06
  about: one maker and two carers are lacking
  as_of: 2025-06-24
  facts: {pen_picture_by: [fostering_permanency_worker], active_internal_carers: [a, b, c], pen_picture_sent_to: [{carer: a, sent_on: 2025-06-23}, {carer: b, sent_on: 2025-06-25}]}
  results: {pen_picture_complete: false, missing_parts: [social_worker, 2 carers not sent]}

- clause: DUD-ACTION-06
  about: another person was sent it
  as_of: 2025-06-24
  facts: {by: [social_worker, fostering_permanency_worker], internal_carers: [a, b], sent_to: [a, z]}
  results: {pen_picture_complete: false, missing_parts: [1 carer not sent]}

- clause: DUD-ACTION-06
  about: a carer who came later does not count
  as_of: 2025-07-24
  facts: {pen_picture_by: [social_worker, fostering_permanency_worker], pen_picture_sent_on: 2025-06-23, active_internal_carers: [{carer: a}, {carer: b, active_from: 2025-06-24}], pen_picture_sent_to: [a]}
  results: {pen_picture_complete: true}

- clause: DUD-ACTION-06
  about: how many carers there are is not known
  as_of: 2025-06-24
  facts: {pen_picture_by: [social_worker, fostering_permanency_worker], pen_picture_sent_to: 3}
  results: {pen_picture_complete: null, missing_parts: []}

- clause: DUD-ACTION-06
  about: before the day of sending no one was sent it
  as_of: 2025-06-22
  facts: {pen_picture_by: [social_worker, fostering_permanency_worker], active_internal_carers: 4, pen_picture_sent_to: 4, pen_picture_sent_on: 2025-06-23}
  results: {pen_picture_complete: false, missing_parts: [4 carers not sent]}

- clause: DUD-ACTION-06
  about: each carer with the day
  as_of: 2025-06-24
  facts: {by: [social_worker, fostering_permanency_worker], internal_carers: [{id: a, sent_on: 2025-06-23}, {id: b, sent_on: null}]}
  results: {pen_picture_complete: false, missing_parts: [1 carer not sent]}

- clause: DUD-DECISION-05
  about: allowed by word of mouth
  as_of: 2025-07-14
  facts: {internal_search_result: no_internal_resource, permission_on: 2025-07-11, permission_form: oral, given_by: service_manager, search_start: 2025-07-14}
  results: {external_search_allowed: false, reasons: [permission_not_written]}
  findings: [permission_not_written]
  certainty: certain

- clause: DUD-DECISION-05
  about: in writing on the day of the start
  as_of: 2025-07-14
  facts: {internal_search_result: no_internal_resource, permission_on: 2025-07-14, permission_written: true, given_by: service_manager_fostering_adoption, search_start: 2025-07-14}
  results: {external_search_allowed: true, reasons: []}
  findings: []

- clause: DUD-DECISION-05
  about: the day after the start
  as_of: 2025-07-16
  facts: {internal_search_result: no_internal_resource, permission_on: 2025-07-15, permission_form: written, given_by: service_manager, search_start: 2025-07-14}
  results: {external_search_allowed: false, reasons: [permission_after_start]}

- clause: DUD-DECISION-05
  about: all that can be wrong
  as_of: 2025-07-16
  facts: {internal_search_result: internal_carer_found, permission_on: 2025-07-15, permission_form: oral, given_by: team_manager, search_start: 2025-07-14}
  results: {reasons: [internal_search_not_finished, permission_not_written, permission_not_by_service_manager, permission_after_start]}

- clause: DUD-DECISION-05
  about: no permission
  as_of: 2025-07-16
  facts: {internal_search_result: no_internal_resource, permission_on: null, search_start: 2025-07-14}
  results: {external_search_allowed: false, reasons: [permission_missing]}

- clause: DUD-DECISION-05
  about: nothing is known
  as_of: 2025-07-16
  facts: {}
  results: {external_search_allowed: false, reasons: [internal_search_not_finished, permission_missing]}

- clause: DUD-DECISION-05
  about: who allowed it is not known
  as_of: 2025-07-16
  facts: {internal_search_result: no_internal_resource, permission_on: 2025-07-11, permission_form: written}
  results: {external_search_allowed: false, reasons: [permission_not_by_service_manager]}
  certainty: cannot_be_known

- clause: DUD-DECISION-05
  about: asked before the search starts
  as_of: 2025-07-12
  facts: {internal_search_result: no_internal_resource, permission_on: 2025-07-11, permission_form: written, given_by: service_manager_children_in_care_care_leavers, search_start: 2025-07-20}
  results: {external_search_allowed: true}

- clause: DUD-DECISION-05
  about: a written permission identified by its day
  as_of: 2025-07-16
  facts: {internal_search_result: no_internal_resource, written_permission_on: 2025-07-15, given_by: service_manager, search_start: 2025-07-15}
  results: {external_search_allowed: true, reasons: []}
  findings: []

- clause: DUD-DECISION-05
  about: the same a day after the start
  as_of: 2025-07-16
  facts: {internal_search_result: no_internal_resource, written_permission_on: 2025-07-15, given_by: service_manager, search_start: 2025-07-14}
  results: {external_search_allowed: false, reasons: [permission_after_start]}

- clause: DUD-DECISION-05
  about: marked as given by word of mouth
  as_of: 2025-07-14
  facts: {internal_search_result: no_internal_resource, permission_on: 2025-07-11, given_orally: true, given_by: service_manager, search_start: 2025-07-14}
  results: {reasons: [permission_not_written]}

- clause: DUD-DECISION-05
  about: a permission of tomorrow is none
  as_of: 2025-07-14
  facts: {internal_search_result: no_internal_resource, permission_on: 2025-07-15, permission_written: true, given_by: service_manager, search_start: 2025-07-17}
  results: {reasons: [permission_missing]}

- clause: DUD-DECISION-05
  about: the search inside ends tomorrow
  as_of: 2025-07-14
  facts: {internal_search_result: no_internal_resource, internal_search_result_on: 2025-07-15, permission_on: 2025-07-11, permission_written: true, given_by: service_manager, search_start: 2025-07-14}
  results: {reasons: [internal_search_not_finished]}

- clause: DUD-DECISION-05
  about: in writing, and the date is unknown
  as_of: 2025-07-14
  facts: {internal_search_result: no_internal_resource, permission_written: true, given_by: service_manager, search_start: 2025-07-14}
  results: {external_search_allowed: false, reasons: [permission_missing]}
  certainty: cannot_be_known

- clause: DUD-ACTION-07
  about: nothing was sent
  as_of: 2025-07-18
  facts: {permission_on: 2025-07-15, search_start: 2025-07-17, permission_emailed_to_placements_on: null}
  results: {permission_not_sent_to_placements: true}
  findings: [permission_not_sent_to_placements]
  certainty: certain

- clause: DUD-ACTION-07
  about: sent on the day of the start
  as_of: 2025-07-18
  facts: {search_start: 2025-07-17, permission_emailed_to_placements_on: 2025-07-17}
  results: {permission_not_sent_to_placements: false}
  findings: []

- clause: DUD-ACTION-07
  about: sent the day after
  as_of: 2025-07-18
  facts: {search_start: 2025-07-17, permission_emailed_to_placements_on: 2025-07-18}
  results: {permission_not_sent_to_placements: true}

- clause: DUD-ACTION-07
  about: the search has not started
  as_of: 2025-07-16
  facts: {search_start: 2025-07-17, permission_emailed_to_placements_on: null}
  results: {permission_not_sent_to_placements: false}
  findings: []

- clause: DUD-ACTION-07
  about: given as the step of the route
  as_of: 2025-07-18
  facts: {search_start: 2025-07-17, send_permission_to_placements_team: 2025-07-18}
  results: {permission_not_sent_to_placements: true}

- clause: DUD-ACTION-08
  about: one of two
  as_of: 2025-08-04
  facts: {responses_passed_to: [social_worker]}
  results: {responses_passed_complete: false, missing_recipients: [fostering_permanency_worker]}

- clause: DUD-ACTION-08
  about: both
  as_of: 2025-08-04
  facts: {sent_to: [social_worker, fostering_permanency_worker]}
  results: {responses_passed_complete: true, missing_recipients: []}

- clause: DUD-ACTION-08
  about: neither
  as_of: 2025-08-04
  facts: {responses_passed_to: []}
  results: {missing_recipients: [fostering_permanency_worker, social_worker]}

- clause: DUD-ACTION-08
  about: the other one tomorrow
  as_of: 2025-08-04
  facts: {responses_passed_to: [social_worker, {role: fostering_permanency_worker, sent_on: 2025-08-05}]}
  results: {missing_recipients: [fostering_permanency_worker]}

- clause: DUD-ACTION-08
  about: the other one was not sent them
  as_of: 2025-08-04
  facts: {sent_to: [{role: social_worker, sent_on: 2025-08-04}, {role: fostering_permanency_worker, sent_on: null}]}
  results: {responses_passed_complete: false, missing_recipients: [fostering_permanency_worker]}

- clause: DUD-ACTION-08
  about: before the day of passing on no one has them
  as_of: 2025-08-03
  facts: {responses_passed_on: 2025-08-04, responses_passed_to: [social_worker, fostering_permanency_worker]}
  results: {responses_passed_complete: false, missing_recipients: [fostering_permanency_worker, social_worker]}

- clause: DUD-ATTENDANCE-02
  about: who sent apologies is missing, and who came may be identified by role
  as_of: 2025-09-03
  facts: {forum: fostering_panel, attended: {social_worker: true, foster_carer: true, fostering_permanency_worker: apologies}}
  results: {attendance_complete: false, missing_roles: [fostering_permanency_worker]}

- clause: DUD-ATTENDANCE-02
  about: apologies as the way of attending
  as_of: 2025-09-03
  facts: {forum: fostering_panel, attended: [social_worker, foster_carer, {role: fostering_permanency_worker, attendance_mode: apologies}]}
  results: {attendance_complete: false, missing_roles: [fostering_permanency_worker]}

- clause: DUD-ROUTE-08
  about: the steps of the search identified by their numbers
  as_of: 2025-08-20
  facts: {route: family_finding, steps_done: [1, 2, 3, 4, 5, 6, 7]}
  results: {route: ifa_match, next_step: explore_sgo_and_transfer_with_carer}

- clause: DUD-ROUTE-08
  about: the replies are not passed on yet
  as_of: 2025-08-20
  facts: {route: family_finding, steps_done: [1, 2, 3, 4, 5, 6]}
  results: {route: family_finding}

- clause: DUD-ACTION-05
  about: the third step of the agency's route, identified by its number
  as_of: 2025-09-16
  facts: {route: ifa_match, steps_done: [1, 2, 3]}
  results: {fee_reduction_not_requested: false}
  findings: []

- clause: DUD-ACTION-05
  about: two steps are taken
  as_of: 2025-09-16
  facts: {route: ifa_match, steps_done: [1, 2]}
  results: {fee_reduction_not_requested: true}
  findings: [fee_reduction_not_requested]

- clause: DUD-DECISION-05
  about: the permission as a record
  as_of: 2025-07-20
  facts: {internal_search_result: no_internal_resource, permission: {on: 2025-07-11, by: service_manager, form: oral}, search_start: 2025-07-14}
  results: {external_search_allowed: false, reasons: [permission_not_written]}
  findings: [permission_not_written]

- clause: DUD-DECISION-05
  about: in writing and in time, as a record
  as_of: 2025-07-20
  facts: {internal_search_result: no_internal_resource, permission: {given_on: 2025-07-14, given_by: service_manager_fostering_adoption, written: true}, search_start: 2025-07-14}
  results: {external_search_allowed: true, reasons: []}
  findings: []

- clause: DUD-DECISION-04
  about: who ratified it and when, as a record
  as_of: 2025-09-05
  facts: {recommended_on: 2025-09-03, ratified_by: {role: service_manager, name: Tom Field, on: 2025-09-05}}
  findings: [decision_maker_not_authorised]

- clause: DUD-DECISION-04
  about: a Head of Service as a record
  as_of: 2025-09-05
  facts: {recommended_on: 2025-09-03, ratified_by: {role: head_of_service, on: 2025-09-05}}
  results: {accepted: true, error: null, match_status: ratified}
  findings: []
