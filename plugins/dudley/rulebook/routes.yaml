# A single-track plan of long-term fostering: three routes, each with its steps in order.

clauses:
  - id: DUD-ROUTE-04
    at: Single track plan of long-term fostering
    topic: route
    says: >-
      Once a single-track plan of long-term fostering is agreed, the case follows one of three routes: a match with in-house
      carers, a match with agency carers, or family finding.
    reading: >-
      Family finding applies only if it is known that there is no carer. No route is given if nothing is known about carers,
      if the plan is different or not single-track, or before the date of the plan. For a stored child, the carers are those
      of the current placement, unless a family finding record is open. The steps start again after a decision on a match.
      After a move, and during care proceedings, the tasks of a match wait for a booking or a form, unless a search found the
      carers. A task that a person has dropped does not hold up the next, and does not count as done.
      A plan counts as single-track, even with a contingency plan, unless staff record that it is not.
    values:
      routes:
        - {route: internal_match, when: provider_type = in_house}
        - {route: ifa_match, when: provider_type = ifa}
        - {route: family_finding, when: no carer identified}
      request_type: permanent_fostering_match
      explore:
        internal_match: [special_guardianship]
        ifa_match: [special_guardianship, transfer_to_council]
        family_finding: []
    rules:
      - concerns:
          all:
            - any:
                - {fact: [provider_type, carer_identified], absent: false}
                - &search_recorded {fact: family_finding_began_on, none: false}
            - &about_a_match
              all:
                - not: {fact: request_type, is_not: permanent_fostering_match}
                # A stored child has carers under any plan.
                - any:
                    - not: &stored {fact: has_social_worker, absent: false}
                    - &booked {any: [{fact: request_type, is: permanent_fostering_match}, {fact: match_booked_on, none: false}]}
                    - all:
                        - not: {fact: match_final, is: true}
                        - any:
                            - {fact: current_plan, is: permanent_fostering}
                            - all:
                                - {fact: current_plan, absent: true}
                                - any: [{fact: option, is: permanent_fostering}, {fact: match_final, is: false}]
        when:
          not:
            any:
              - {fact: single_track, is: false}
              - {all: [{fact: option, is_not: permanent_fostering}, {not: {fact: current_plan, is: permanent_fostering}}]}
              - {fact: permanence_plan_on, absent: false, recorded: false}
        rule:
          lookup:
            rows:
              # During family finding, the child's current carers do not decide the route.
              - when: {all: [*search_recorded, {fact: route, has: internal_match}]}
                gives: {route: internal_match, explore: [special_guardianship]}
              - when: {all: [*search_recorded, {fact: route, has: ifa_match}]}
                gives: {route: ifa_match, explore: [special_guardianship, transfer_to_council]}
              - when: *search_recorded
                gives: {route: family_finding, explore: []}
              - when: &no_carer
                  any:
                    - {fact: carer_identified, is: false}
                    - {fact: [carer_identified, provider_type], absent: false, recorded: false}
                gives: {route: family_finding, explore: []}
              - when: {fact: provider_type, is: in_house}
                gives: {route: internal_match, explore: [special_guardianship]}
              - when: {fact: provider_type, is: ifa}
                gives: {route: ifa_match, explore: [special_guardianship, transfer_to_council]}
            otherwise: {route: null, explore: null}
        otherwise: {route: null, explore: null}

  - id: DUD-ROUTE-05
    at: Single track plan of long-term fostering, Matched to existing internal carers
    topic: route
    says: >-
      A match with in-house carers has seven steps. The answer gives the first outstanding step and who is responsible for
      it.
    reading: >-
      The guide does not say who books the fostering panel, so the permanency worker is assumed. The steps are in the
      guide's order, but the only order enforced is recommendation before ratification. A match that is booked without a
      matching meeting is flagged.
    values:
      steps:
        - explore_sgo_with_carer
        - arrange_matching_meeting
        - schedule_fostering_panel
        - assemble_permanence_bundle
        - attend_fostering_panel
        - match_recommended
        - match_ratified
    rules:
      - concerns:
          any:
            - {fact: route, has: internal_match}
            - {all: [{fact: route, recorded: false}, {fact: provider_type, is: in_house}, *about_a_match]}
        when: &on_route_1
          any:
            - {fact: route, has: internal_match}
            - all:
                - {fact: route, recorded: false}
                - {not: {fact: provider_type, is_not: in_house}}
                - {not: *no_carer}
        states: {route: internal_match}
        rule:
          steps:
            done: [steps_done]
            steps:
              - step: explore_sgo_with_carer
                by: [social_worker]
                responsible: social_worker
                or_when: &talked_of_guardianship
                  any:
                    - {fact: special_guardianship_explored_on, yes: true}
                    - &talk_recorded {all: [*stored, {fact: [explored_by, all_explored_by], has: social_worker}, {fact: [topics, all_topics], has: special_guardianship}]}
              - {step: arrange_matching_meeting, by: [fostering_permanency_worker], responsible: fostering_permanency_worker, or_when: &meeting_set_up {fact: matching_meeting_on, yes: true}}
              - step: schedule_fostering_panel
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: &panel_booked
                  any:
                    - {all: [{fact: fostering_panel_on, yes: true}, {not: {fact: fostering_panel_on, on_or_before: match_counts_from}}]}
                    - {all: [*stored, *booked]}
              - step: assemble_permanence_bundle
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: &bundle_there
                  any:
                    - {fact: bundle_assembled_on, yes: true}
                    - all:
                        - *stored
                        - {fact: [bundle_papers, documents], has: matching_meeting_report}
                        - {fact: [bundle_papers, documents], has: fostering_permanency_assessment_report}
                        - {fact: [bundle_papers, documents], has: foster_home_review}
                        - {fact: [bundle_papers, documents], has: form_f_assessment}
                        - {fact: [bundle_papers, documents], has: dbs_checks}
                        - {fact: [bundle_papers, documents], has: medicals}
                        - {fact: [bundle_papers, documents], has: risk_assessment}
                        - {fact: [bundle_papers, documents], has: references}
                        - {fact: [bundle_papers, documents], has: motivation_questionnaire}
              - step: attend_fostering_panel
                by: [social_worker, fostering_permanency_worker, foster_carer]
                or_when: &panel_attended
                  any:
                    - {fact: fostering_panel_attended_on, yes: true}
                    - &recommendation_recorded
                      all: [{fact: match_recommended_on, none: false}, {not: {fact: match_recommended_on, on_or_before: match_counts_from}}]
                    - all:
                        - *stored
                        - {fact: attended, has_all: [social_worker, fostering_permanency_worker, foster_carer]}
              - {step: match_recommended, by: [fostering_panel], or_when: &was_recommended {any: [{fact: recommended_on, yes: true}, *recommendation_recorded]}}
              - step: match_ratified
                by: [head_of_service]
                responsible: head_of_service
                or_when: &was_ratified {all: [{fact: ratified_on, yes: true}, {not: {fact: ratified_on, before: recommended_on}}]}
                needs: {step: match_recommended, error: recommendation_missing}
            next: next_step
            by: by
        otherwise: {route: null, by: []}

  - id: DUD-ROUTE-06
    at: Single track plan of long-term fostering, Match to IFA
    topic: route
    says: >-
      A match with agency carers has ten steps. Before the fostering panel is booked, a lower fee is requested, and the
      funding is referred to the Access to Resources Panel and signed off.
    values:
      steps:
        - explore_sgo_and_transfer_with_carer
        - arrange_matching_meeting
        - request_fee_reduction
        - complete_and_send_arp_referral
        - arp_sign_off
        - schedule_fostering_panel
        - assemble_permanence_bundle
        - attend_fostering_panel
        - match_recommended
        - match_ratified
    rules:
      - concerns:
          any:
            - {fact: route, has: ifa_match}
            - {all: [{fact: route, recorded: false}, {fact: provider_type, is: ifa}, *about_a_match]}
        when: &on_route_2
          any:
            - {fact: route, has: ifa_match}
            - all:
                - {fact: route, recorded: false}
                - {not: {fact: provider_type, is_not: ifa}}
                - {not: *no_carer}
        states: {route: ifa_match}
        rule:
          steps:
            done: [steps_done]
            steps:
              - step: explore_sgo_and_transfer_with_carer
                by: [fostering_permanency_worker, social_worker]
                or_when: &talked_of_both
                  all:
                    - *talk_recorded
                    - {fact: [explored_by, all_explored_by], has: fostering_permanency_worker}
                    - {fact: [topics, all_topics, topics_not_applicable], has: transfer_to_council}
              - {step: arrange_matching_meeting, by: [fostering_permanency_worker], responsible: fostering_permanency_worker, or_when: *meeting_set_up}
              - {step: request_fee_reduction, by: [social_worker], responsible: social_worker, or_when: &lower_fee_asked {fact: fee_reduction_requested_on, yes: true}}
              - step: complete_and_send_arp_referral
                by: [social_worker]
                responsible: social_worker
                or_when: &business_case_sent
                  any:
                    - {fact: [business_case_sent_on, sent_to_head_of_service_lac], yes: true}
                    - {fact: steps_done, has: sent_to_head_of_service_lac}
                    # Otherwise the signatures that follow would be out of order, and the match could not be booked.
                    - {fact: tasks_dropped, has: complete_and_send_arp_referral}
              - step: arp_sign_off
                by: [head_of_service_lac, chief_officer]
                needs: {step: complete_and_send_arp_referral, error: arp_referral_missing}
                or_when: &signed_off
                  all:
                    - any:
                        - {fact: [head_of_service_lac_signed_on, head_of_service_lac_sign_off], yes: true}
                        - {fact: signatures, has: head_of_service_lac}
                        - {fact: steps_done, has: head_of_service_lac_sign_off}
                    - any:
                        - {fact: [chief_officer_signed_on, chief_officer_sign_off], yes: true}
                        - {fact: signatures, has: chief_officer}
                        - {fact: steps_done, has: chief_officer_sign_off}
              - {step: schedule_fostering_panel, by: [fostering_permanency_worker], responsible: fostering_permanency_worker, or_when: *panel_booked}
              - {step: assemble_permanence_bundle, by: [fostering_permanency_worker], responsible: fostering_permanency_worker, or_when: *bundle_there}
              - {step: attend_fostering_panel, by: [social_worker, fostering_permanency_worker, foster_carer], or_when: *panel_attended}
              - {step: match_recommended, by: [fostering_panel], or_when: *was_recommended}
              - step: match_ratified
                by: [head_of_service]
                responsible: head_of_service
                or_when: *was_ratified
                needs: {step: match_recommended, error: recommendation_missing}
            next: next_step
            by: by
        otherwise: {route: null, by: []}

  - id: DUD-ROUTE-07
    at: Single track plan of long-term fostering, Family finding internal/external
    topic: route
    says: >-
      If there is no carer, a pen picture is sent to all in-house carers. If none is found, an external search is approved
      in writing and carried out, followed by the steps for agency carers.
    reading: >-
      The guide does not say what happens if an in-house carer is found. The case then follows the steps for in-house
      carers. If the search among them is marked as done without its result, this is flagged. A record with a later first
      day starts a new search. A search is over when the child leaves the carers whom it found.
    values:
      steps:
        - create_pen_picture
        - send_pen_picture_to_internal_carers
        - record_internal_search_result
        - obtain_external_search_permission
        - send_permission_to_placements_team
        - external_search_and_collate_responses
        - pass_responses_to_workers
        - continue_on_ifa_match
      results: [internal_carer_found, no_internal_resource]
    rules:
      # An in-house carer has been found, so the case follows the steps for in-house carers. Steps given by number belong to
      # the search, so only step names count here.
      - concerns: {fact: route, has: family_finding}
        when:
          all:
            - &on_route_3
              any:
                - {fact: route, has: family_finding}
                - {all: [{fact: route, recorded: false}, {fact: provider_type, recorded: false}]}
            - &carer_found
              all:
                - any:
                    - {fact: internal_search_result, is: internal_carer_found}
                    - {fact: steps_done, has: internal_carer_found}
                    - {fact: record_internal_search_result, is: internal_carer_found}
                    - {fact: internal_carer_found, yes: true}
                - {not: {fact: internal_search_result_on, after: as_of}}
        states: {route: internal_match}
        rule:
          steps:
            steps:
              - step: explore_sgo_with_carer
                by: [social_worker]
                responsible: social_worker
                or_when: {any: [{fact: steps_done, has: explore_sgo_with_carer}, *talked_of_guardianship]}
              - step: arrange_matching_meeting
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: {any: [{fact: steps_done, has: arrange_matching_meeting}, *meeting_set_up]}
              - step: schedule_fostering_panel
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: {any: [{fact: steps_done, has: schedule_fostering_panel}, *panel_booked]}
              - step: assemble_permanence_bundle
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: {any: [{fact: steps_done, has: assemble_permanence_bundle}, *bundle_there]}
              - step: attend_fostering_panel
                by: [social_worker, fostering_permanency_worker, foster_carer]
                or_when: {any: [{fact: steps_done, has: attend_fostering_panel}, *panel_attended]}
              - step: match_recommended
                by: [fostering_panel]
                or_when: {any: [{fact: steps_done, has: match_recommended}, *was_recommended]}
              - step: match_ratified
                by: [head_of_service]
                responsible: head_of_service
                needs: {step: match_recommended, error: recommendation_missing}
                or_when: {any: [{fact: steps_done, has: match_ratified}, *was_ratified]}
            next: next_step
            by: by
        otherwise: {route: null, by: []}

      - concerns:
          all:
            - any:
                - {fact: route, has: family_finding}
                - &without_carer {all: [*stored, *about_a_match, {fact: route, recorded: false}, *no_carer]}
            - not: &search_over
                all:
                  - any:
                      - &passed_on {all: [{fact: responses_passed_on, yes: true}, {not: {fact: responses_passed_on, after: as_of}}]}
                      - all:
                          - &passed_to_both
                            fact: responses_passed_to
                            has_all: [social_worker, fostering_permanency_worker]
                          - {not: {fact: responses_passed_on, after: as_of}}
                      - {fact: pass_responses_to_workers, yes: true}
                      - {fact: steps_done, has: [pass_responses_to_workers, continue_on_ifa_match]}
                      # The numbers are those of the search.
                      - all:
                          - {any: [{fact: route, has: family_finding}, {fact: route, absent: true}]}
                          - {any: [{fact: steps_done, numbered: 7}, {fact: steps_done, numbered: 8}]}
                  - any: [*search_recorded, {not: *no_carer}]
                  - not:
                      all:
                        - {fact: responses_passed_to, absent: false}
                        - {not: *passed_to_both}
        when: {all: [{any: [*on_route_3, *without_carer]}, {not: *carer_found}]}
        states: {route: family_finding}
        rule:
          steps:
            done: [steps_done]
            steps:
              - {step: create_pen_picture, by: [social_worker, fostering_permanency_worker], or_when: {fact: [pen_picture_created_on, pen_picture_sent_on], yes: true}}
              - {step: send_pen_picture_to_internal_carers, by: [social_worker, fostering_permanency_worker], or_when: {fact: pen_picture_sent_on, yes: true}}
              - step: record_internal_search_result
                by: []
                or_when:
                  all:
                    - {any: [{fact: internal_search_result, is: [no_internal_resource, internal_carer_found]}, {fact: no_internal_resource, yes: true}]}
                    - {not: {fact: internal_search_result_on, after: as_of}}
              - step: obtain_external_search_permission
                by: [social_worker]
                responsible: social_worker
                or_when: {any: [{fact: permission_on, yes: true}, {fact: tasks_dropped, has: obtain_external_search_permission}]}
              - {step: send_permission_to_placements_team, by: [social_worker], responsible: social_worker, or_when: {fact: permission_emailed_to_placements_on, yes: true}}
              - step: external_search_and_collate_responses
                by: [placements_team]
                responsible: placements_team
                or_when: {any: [{fact: responses_collated_on, yes: true}, *passed_on]}
                needs: {step: obtain_external_search_permission, error: permission_missing}
              - {step: pass_responses_to_workers, by: [placements_team], responsible: placements_team, or_when: *passed_on}
              - {step: continue_on_ifa_match}
            next: next_step
            by: by
        otherwise: {route: null, by: []}

  - id: DUD-ROUTE-08
    at: Single track plan of long-term fostering, Family finding internal/external
    topic: route
    says: After the external search, the case follows the steps for agency carers from the beginning.
    reading: >-
      The first step, discussing special guardianship, is always required. The responses must have been passed to both
      workers. A carer is assumed to have been chosen unless it is known that none was. With a record of family finding, the
      steps always begin once the responses are passed on.
    values:
      from: family_finding
      to: ifa_match
    rules:
      - concerns: {all: [{any: [{fact: route, has: family_finding}, *search_recorded]}, *search_over, {not: *carer_found}]}
        when: {all: [*search_over, {not: *carer_found}]}
        states: {route: ifa_match}
        otherwise: {route: family_finding, by: []}
        rule:
          steps:
            steps:
              - step: explore_sgo_and_transfer_with_carer
                by: [fostering_permanency_worker, social_worker]
                or_when: {any: [{fact: steps_done, has: explore_sgo_and_transfer_with_carer}, *talked_of_both]}
              - step: arrange_matching_meeting
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: {any: [{fact: steps_done, has: arrange_matching_meeting}, *meeting_set_up]}
              - step: request_fee_reduction
                by: [social_worker]
                responsible: social_worker
                or_when: {any: [{fact: steps_done, has: request_fee_reduction}, *lower_fee_asked]}
              - step: complete_and_send_arp_referral
                by: [social_worker]
                responsible: social_worker
                or_when: {any: [{fact: steps_done, has: complete_and_send_arp_referral}, *business_case_sent]}
              - step: arp_sign_off
                by: [head_of_service_lac, chief_officer]
                needs: {step: complete_and_send_arp_referral, error: arp_referral_missing}
                or_when: {any: [{fact: steps_done, has: arp_sign_off}, *signed_off]}
              - step: schedule_fostering_panel
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: {any: [{fact: steps_done, has: schedule_fostering_panel}, *panel_booked]}
              - step: assemble_permanence_bundle
                by: [fostering_permanency_worker]
                responsible: fostering_permanency_worker
                or_when: {any: [{fact: steps_done, has: assemble_permanence_bundle}, *bundle_there]}
              - step: attend_fostering_panel
                by: [social_worker, fostering_permanency_worker, foster_carer]
                or_when: {any: [{fact: steps_done, has: attend_fostering_panel}, *panel_attended]}
              - step: match_recommended
                by: [fostering_panel]
                or_when: {any: [{fact: steps_done, has: match_recommended}, *was_recommended]}
              - step: match_ratified
                by: [head_of_service]
                responsible: head_of_service
                needs: {step: match_recommended, error: recommendation_missing}
                or_when: {any: [{fact: steps_done, has: match_ratified}, *was_ratified]}
            next: next_step
            by: by
