# Which record shows a step of a match. A completed task says that the step was taken as the guide describes it; a form says how.

facts:
  match_tasks_on: {means: "The last work on a match, or a later move, after which a search for carers begins again.", latest: [match_work_on, placement_started_on], if_unknown: ignore}

recorded:
  - {fact: match_counts_from, from: decision, where: &decided {request_type: permanent_fostering_match, postponed: false}, member: date}
  - {fact: carers_count_from, from: decision, where: *decided, member: date}
  - {fact: carers_count_from, from: form, dated_by: began_on, member: began_on}

  # A search is over once the child has moved in with the carers whom it found, and that episode has ended.
  - {fact: found_carers_from, from: care_event, where: {kind: episode, ended_on: null}, take: first, member: date}
  - {fact: found_carers_from, from: form, where: &found_inside {own_carers_result: internal_carer_found}, dated_by: began_on, since: carers_count_from, take: first, member: date}
  - {fact: found_carers_from, from: form, dated_by: began_on, since: carers_count_from, take: first, member: replies_to_social_worker_on}
  - {fact: found_carers_from, from: form, dated_by: began_on, since: carers_count_from, take: first, member: replies_to_permanency_worker_on}
  - {fact: found_carers_from, from: follow_up, where: {code: pass_responses_to_workers, dropped: [false, true]}, since: carers_count_from, take: first, member: date}
  - {fact: search_counts_from, from: decision, where: *decided, member: date}
  - {fact: search_counts_from, from: form, dated_by: began_on, member: began_on}
  - {fact: search_counts_from, from: care_event, where: {kind: episode, start: [P, B], placement: [U1, U2, U3, U4, U5, U6]}, since: found_carers_from, member: ended_on}

  - fact: match_booked_on
    completes: [schedule_fostering_panel]
    from: booking
    where: &booked {request_type: permanent_fostering_match, status: listed}
    member: date
  - {fact: match_recommended_on, from: recommendation, where: {request_type: permanent_fostering_match, favourable: true}, since: match_counts_from, member: date}
  - {fact: bundle_papers, from: paper, where: {request_type: permanent_fostering_match}, since: match_counts_from, take: all, member: document}
  - {fact: bundle_papers, from: form, dated_by: met_on, since: match_counts_from, take: all, member: form}
  - {fact: bundle_assembled_on, from: follow_up, where: {code: assemble_permanence_bundle}, since: match_counts_from, member: date}

  # On one day the last entry wins, so a ratification ends the work of that day.
  - {fact: match_final, from: booking, where: *booked, value: false}
  - {fact: match_final, from: form, dated_by: talked_on, value: false}
  - {fact: match_final, from: form, dated_by: met_on, value: false}
  - {fact: match_final, from: form, dated_by: began_on, value: false}
  - {fact: match_final, from: decision, where: *decided, member: favourable}
  - {fact: match_work_on, from: care_event, where: {kind: permanence_plan, option: permanent_fostering}, member: date}
  - {fact: match_work_on, from: decision, where: {plan_determined: permanent_fostering}, member: date}
  - {fact: match_work_on, from: decision, where: *decided, member: date}
  - {fact: match_work_on, from: booking, where: *booked, member: date}
  - {fact: match_work_on, from: form, where: {form: [early_permanence_record, carer_talk, matching_meeting_report, family_finding_record]}, member: date}

  # The talk with the carer, and the matching meeting.
  - {from: form, dated_by: talked_on, since: carers_count_from,
     facts: {explored_on: talked_on, explored_by: workers, topics: talked_about}}
  - {fact: topics_not_applicable, from: form, where: {transfer_ruled_out: true}, dated_by: talked_on, since: carers_count_from, value: [transfer_to_council]}
  - {fact: explored_on, from: follow_up, where: {code: [explore_sgo_with_carer, explore_sgo_and_transfer_with_carer]}, since: carers_count_from, member: date}
  - {from: follow_up, where: {code: explore_sgo_with_carer}, since: carers_count_from,
     facts: {explored_by: {value: [social_worker]}, topics: {value: [special_guardianship]}}}
  - {from: follow_up, where: {code: explore_sgo_and_transfer_with_carer}, since: carers_count_from,
     facts: {explored_by: {value: [social_worker, fostering_permanency_worker]}, topics: {value: [special_guardianship, transfer_to_council]}}}
  - {from: form, dated_by: talked_on, since: carers_count_from,
     facts: {all_explored_by: {member: workers, take: all}, all_topics: {member: talked_about, take: all}}}
  - {from: follow_up, where: {code: explore_sgo_with_carer}, since: carers_count_from,
     facts: {all_explored_by: {value: [social_worker], take: all}, all_topics: {value: [special_guardianship], take: all}}}
  - {from: follow_up, where: {code: explore_sgo_and_transfer_with_carer}, since: carers_count_from,
     facts: {all_explored_by: {value: [social_worker, fostering_permanency_worker], take: all},
       all_topics: {value: [special_guardianship, transfer_to_council], take: all}}}
  - {fact: matching_meeting_on, from: follow_up, where: {code: arrange_matching_meeting}, since: carers_count_from, member: date}
  - {from: form, dated_by: met_on, since: carers_count_from,
     facts: {matching_meeting_on: met_on, matching_meeting_chair: chair, complex_case: marked_complex}}
  - {fact: matching_meeting_on, from: paper, where: {document: matching_meeting_report}, since: carers_count_from, value: true}

  # The funding for agency carers.
  - {fact: fee_reduction_requested_on, from: follow_up, where: {code: request_fee_reduction}, since: carers_count_from, member: date}
  - {from: follow_up, where: {code: complete_and_send_arp_referral}, since: carers_count_from,
     facts: {business_case_completed_on: date, business_case_sent_on: date}}
  - {fact: head_of_service_lac_signed_on, from: follow_up, where: {code: head_of_service_lac_sign_off}, since: carers_count_from, member: date}
  - {fact: chief_officer_signed_on, from: follow_up, where: {code: chief_officer_sign_off}, since: carers_count_from, member: date}
  - {fact: business_case_completed_on, from: paper, where: {document: arp_business_case}, since: carers_count_from, member: date}
  - {from: paper, where: {document: arp_business_case, approved_by: [head_of_service_lac, head_of_service]}, since: carers_count_from,
     facts: {business_case_sent_on: date, head_of_service_lac_signed_on: date}}
  - {fact: chief_officer_signed_on, from: paper, where: {document: arp_business_case, approved_by: chief_officer}, since: carers_count_from, member: date}

  # Family finding. Its result leads to one of the other two routes.
  - {from: form, dated_by: began_on, since: search_counts_from,
     facts: {family_finding_began_on: began_on, route: {value: [family_finding]},
       pen_picture_created_on: picture_made_on, pen_picture_by: picture_made_by, pen_picture_sent_on: picture_sent_on,
       active_internal_carers: own_carers, pen_picture_sent_to: own_carers_reached, internal_search_result: own_carers_result,
       permission_on: allowed_on, given_by: allowed_by, permission_form: allowed_in_writing,
       permission_emailed_to_placements_on: copy_to_placements_on,
       search_start: outside_search_from, responses_collated_on: replies_gathered_on}}
  - {fact: route, from: form, unless: &not_to_both {replies_to_social_worker_on: null, replies_to_permanency_worker_on: null}, dated_by: began_on, since: search_counts_from, value: [ifa_match]}
  - {fact: route, from: form, where: *found_inside, dated_by: began_on, since: search_counts_from, value: [internal_match]}
  - {fact: responses_passed_to, from: form, unless: {replies_to_social_worker_on: null}, dated_by: began_on, since: search_counts_from, value: [social_worker]}
  - {fact: responses_passed_to, from: form, unless: {replies_to_permanency_worker_on: null}, dated_by: began_on, since: search_counts_from, value: [fostering_permanency_worker]}
  - {from: form, unless: *not_to_both, dated_by: began_on, since: search_counts_from,
     facts: {responses_passed_to: {value: &both [social_worker, fostering_permanency_worker]}, responses_passed_on: replies_to_social_worker_on}}
  - {from: follow_up, where: {code: create_pen_picture}, since: search_counts_from,
     facts: {pen_picture_created_on: date, pen_picture_by: {value: *both}}}
  - {from: follow_up, where: {code: send_pen_picture_to_internal_carers}, since: search_counts_from,
     facts: {pen_picture_sent_on: date, pen_picture_sent_to: {value: all}}}
  - {fact: internal_search_closed_on, from: follow_up, where: {code: record_internal_search_result}, since: search_counts_from, member: date}
  - {from: follow_up, where: {code: obtain_external_search_permission}, since: search_counts_from,
     facts: {permission_on: date, permission_form: {value: written}, given_by: {value: service_manager}}}
  - {fact: permission_emailed_to_placements_on, from: follow_up, where: {code: send_permission_to_placements_team}, since: search_counts_from, member: date}
  - {fact: responses_collated_on, from: follow_up, where: {code: external_search_and_collate_responses}, since: search_counts_from, member: date}
  - {from: follow_up, where: {code: pass_responses_to_workers}, since: search_counts_from,
     facts: {responses_passed_on: date, responses_passed_to: {value: *both}, route: {value: [ifa_match]}}}

  # The first record of a search may be dated after its pen picture, which is then not asked for again.
  - {fact: searches_recorded, from: form, dated_by: began_on, since: match_counts_from, take: count}
  - {fact: picture_tasks_done, from: follow_up, where: {code: [create_pen_picture, send_pen_picture_to_internal_carers]},
     since: match_counts_from, take: all, member: code}

  # A dropped task gives none of the facts above. It only lets the next task begin.
  - fact: tasks_dropped
    from: follow_up
    where:
      dropped: true
      code: [explore_sgo_with_carer, explore_sgo_and_transfer_with_carer, arrange_matching_meeting, request_fee_reduction,
        complete_and_send_arp_referral, head_of_service_lac_sign_off, chief_officer_sign_off, schedule_fostering_panel, assemble_permanence_bundle]
    since: carers_count_from
    take: all
    member: code
  - fact: tasks_dropped
    from: follow_up
    where:
      dropped: true
      code: [create_pen_picture, send_pen_picture_to_internal_carers, record_internal_search_result, obtain_external_search_permission,
        send_permission_to_placements_team, external_search_and_collate_responses, pass_responses_to_workers]
    since: search_counts_from
    take: all
    member: code
