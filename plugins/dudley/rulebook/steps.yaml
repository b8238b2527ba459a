# The steps of a match as tasks, and what must be done by the time that the fostering panel is booked. Only stored records have them.
# A task that a person has dropped is not created again and does not hold up the next, but it meets no requirement.

rules:
  - clauses: [DUD-ROUTE-05]
    concerns: &with_own_carers
      all:
        - &to_do
          all:
            - {fact: match_work_on, none: false}
            - {fact: request_type, absent: true}
            - not: {any: [{fact: match_final, is: true}, {all: [{fact: single_track, is: false}, {not: &booked {fact: match_booked_on, none: false}}]}]}
            - any:
                - *booked
                - {all: [{fact: current_plan, is: permanent_fostering}, {not: {fact: matched, is: true}}]}
                - {all: [{fact: match_final, is: false}, {not: {fact: current_plan, is_not: permanent_fostering}}]}
        # Neither a move nor a plan during proceedings shows that anyone has proposed these carers. A search that found them does, and
        # so does a booking or a form.
        - &proposed
          any:
            - *booked
            - {fact: route, has: [internal_match, ifa_match]}
            - all:
                - {not: {fact: placement_started_on, after: match_work_on}}
                - any:
                    - {not: {fact: legal_status, is: [interim_care_order, emergency_protection_order, police_protection]}}
                    - {fact: [explored_on, matching_meeting_on], yes: true}
        - &own_carers
          any:
            - {fact: route, has: internal_match}
            - all:
                - {fact: provider_type, is: in_house}
                - &by_placement
                  not:
                    any:
                      - {fact: route, has: [internal_match, ifa_match, family_finding]}
                      - {fact: carer_identified, is: false}
    when: *with_own_carers
    creates: &tasks {kind: action, occasion: match_tasks_on}
    rule:
      create_actions:
        actions:
          - action: explore_sgo_with_carer
            responsible: social_worker
            when:
              not: &past_talk
                any:
                  - &talked {all: [{fact: [explored_by, all_explored_by], has: social_worker}, {fact: [topics, all_topics], has: special_guardianship}]}
                  - {fact: tasks_dropped, has: explore_sgo_with_carer}
          - &meeting
            action: arrange_matching_meeting
            responsible: fostering_permanency_worker
            when: {not: &past_meeting {any: [&met {fact: matching_meeting_on, yes: true}, {fact: tasks_dropped, has: arrange_matching_meeting}]}}
          - action: schedule_fostering_panel
            responsible: fostering_permanency_worker
            responsible_assumed: true
            when: {all: [*past_talk, *past_meeting, &to_book {not: {any: [*booked, {fact: tasks_dropped, has: schedule_fostering_panel}]}}]}
          - &bundle
            action: assemble_permanence_bundle
            responsible: fostering_permanency_worker
            when:
              all:
                - *booked
                - {fact: bundle_assembled_on, yes: false}
                - {not: {fact: tasks_dropped, has: assemble_permanence_bundle}}
                - not:
                    fact: bundle_papers
                    has_all: [matching_meeting_report, fostering_permanency_assessment_report, foster_home_review,
                      form_f_assessment, dbs_checks, medicals, risk_assessment, references, motivation_questionnaire]

  - clauses: [DUD-ROUTE-06]
    concerns: &with_an_agency
      all:
        - *to_do
        - any:
            - all: [*proposed, &agency {any: [{fact: route, has: ifa_match}, {all: [{fact: provider_type, is: ifa}, *by_placement]}]}]
            - all:
                - &responses_dropped {fact: tasks_dropped, has: pass_responses_to_workers}
                - {not: {fact: route, has: internal_match}}
    when: *with_an_agency
    creates: *tasks
    rule:
      create_actions:
        actions:
          - action: explore_sgo_and_transfer_with_carer
            responsible: fostering_permanency_worker
            when:
              not: &past_joint_talk
                any:
                  - all:
                      - *talked
                      - {fact: [explored_by, all_explored_by], has: fostering_permanency_worker}
                      - {fact: [topics, all_topics, topics_not_applicable], has: transfer_to_council}
                  - {fact: tasks_dropped, has: explore_sgo_and_transfer_with_carer}
          - *meeting
          - action: request_fee_reduction
            responsible: social_worker
            with: {to: [commissioning_team]}
            when: {not: &past_fee {any: [&fee_asked {fact: fee_reduction_requested_on, yes: true}, {fact: tasks_dropped, has: request_fee_reduction}]}}
          - action: complete_and_send_arp_referral
            responsible: social_worker
            when: {not: &past_referral {any: [{fact: business_case_sent_on, yes: true}, {fact: tasks_dropped, has: complete_and_send_arp_referral}]}}
          - action: head_of_service_lac_sign_off
            responsible: head_of_service_lac
            when:
              all:
                - *past_referral
                - not: &past_head {any: [&head_signed {fact: head_of_service_lac_signed_on, yes: true}, {fact: tasks_dropped, has: head_of_service_lac_sign_off}]}
          - action: chief_officer_sign_off
            responsible: chief_officer
            when:
              all:
                - *past_referral
                - not: &past_chief {any: [&chief_signed {fact: chief_officer_signed_on, yes: true}, {fact: tasks_dropped, has: chief_officer_sign_off}]}
          - action: schedule_fostering_panel
            responsible: fostering_permanency_worker
            responsible_assumed: true
            when: {all: [*past_joint_talk, *past_meeting, *past_fee, *past_head, *past_chief, *to_book]}
          - *bundle

  - clauses: [DUD-ROUTE-07]
    concerns: &searching
      all:
        - *to_do
        - any:
            - {fact: route, has: family_finding}
            - all:
                - {fact: route, recorded: false}
                - any: [{fact: carer_identified, is: false}, {fact: provider_type, absent: false, recorded: false}]
    when: *searching
    creates: *tasks
    rule:
      create_actions:
        actions:
          - action: create_pen_picture
            responsible: social_worker
            when:
              not: &past_picture
                any:
                  - {fact: pen_picture_created_on, yes: true}
                  - &circulated {fact: pen_picture_sent_on, yes: true}
                  - all:
                      - &first_record {all: [{fact: searches_recorded, is: 1}, {fact: family_finding_began_on, none: false}]}
                      - {fact: picture_tasks_done, has: [create_pen_picture, send_pen_picture_to_internal_carers]}
                  - {fact: tasks_dropped, has: create_pen_picture}
          - action: send_pen_picture_to_internal_carers
            responsible: fostering_permanency_worker
            when:
              all:
                - *past_picture
                - not: &past_sending
                    any:
                      - *circulated
                      - {all: [*first_record, {fact: picture_tasks_done, has: send_pen_picture_to_internal_carers}]}
                      - {fact: tasks_dropped, has: send_pen_picture_to_internal_carers}
          - action: record_internal_search_result
            responsible: fostering_permanency_worker
            responsible_assumed: true
            with: {form: family_finding_record}
            when:
              all:
                - *past_sending
                - &no_result {fact: internal_search_result, recorded: false}
                - not: &result_dropped {fact: tasks_dropped, has: record_internal_search_result}
          - action: obtain_external_search_permission
            responsible: social_worker
            when:
              all:
                - any: [{fact: internal_search_result, is: no_internal_resource}, {all: [*no_result, *result_dropped]}]
                - not: &past_permission {any: [{fact: permission_on, yes: true}, {fact: tasks_dropped, has: obtain_external_search_permission}]}
          - action: send_permission_to_placements_team
            responsible: social_worker
            when:
              all:
                - *past_permission
                - not: &past_copy {any: [{fact: permission_emailed_to_placements_on, yes: true}, {fact: tasks_dropped, has: send_permission_to_placements_team}]}
          - action: external_search_and_collate_responses
            responsible: placements_team
            when:
              all:
                - *past_copy
                - not: &past_search {any: [{fact: responses_collated_on, yes: true}, {fact: tasks_dropped, has: external_search_and_collate_responses}]}
          - {action: pass_responses_to_workers, responsible: placements_team, when: {all: [*past_search, {not: *responses_dropped}]}}

  # The next task depends on the result, which a completed task does not give.
  - clauses: [DUD-ROUTE-07]
    also: [exceptions]
    concerns: &search_closed {all: [*searching, {fact: internal_search_closed_on, none: false}]}
    when: *search_closed
    responsible: fostering_permanency_worker
    step: once
    message: The search among the council's own carers is marked as done, but its result is not recorded.
    matter: internal_search
    next_step: Record whether one of the council's own carers was found.
    states: {recorded_in: {form: family_finding_record}}
    rule:
      must_be_recorded:
        requires: {fact: internal_search_result, none: false}
        flag: internal_search_result_missing
        since: internal_search_closed_on

  - clauses: [DUD-ACTION-05]
    also: [routing, exceptions]
    concerns: &agency_match_booked
      all:
        - &match_booked
          all:
            - {fact: has_social_worker, absent: false}
            - any: [{fact: request_type, is: permanent_fostering_match}, {all: [*booked, {fact: request_type, absent: true}]}]
        - *agency
    when: *agency_match_booked
    responsible: social_worker
    message: No lower fee has been requested for the permanent placement with an agency's carers.
    matter: fee_reduction
    next_step: Ask commissioning to request a lower fee.
    rule:
      must_be_recorded:
        requires: {any: [*fee_asked, {fact: steps_done, has: request_fee_reduction}]}
        flag: fee_reduction_not_requested

  # One rule for each stage, so that the row names an open task and a person who may complete it.
  - &sign_off
    clauses: [DUD-DECISION-03]
    also: [routing, exceptions]
    concerns: &not_sent {all: [*agency_match_booked, {not: *past_referral}]}
    when: *not_sent
    responsible: social_worker
    message: The business case for the agency's carers has not been sent for sign-off.
    matter: arp_business_case
    next_step: Send the referral with the business case to the Head of Service.
    states: {recorded_in: {tasks: [complete_and_send_arp_referral]}}
    rule:
      must_be_recorded:
        requires:
          all:
            - &by_the_head {any: [*head_signed, {fact: signatures, has: head_of_service_lac}]}
            - {any: [*chief_signed, {fact: signatures, has: chief_officer}]}
        flag: arp_sign_off_missing

  - <<: *sign_off
    concerns: &with_the_head {all: [*agency_match_booked, *past_referral, {not: *by_the_head}]}
    when: *with_the_head
    responsible: head_of_service
    message: The business case for the agency's carers lacks the signature of the Head of Service.
    next_step: Sign off the business case.
    states: {recorded_in: {tasks: [head_of_service_lac_sign_off]}}

  # A Chief Officer may have no access to the case, and the administrator may record the signature.
  - <<: *sign_off
    concerns: &with_the_chief {all: [*agency_match_booked, *past_referral, *by_the_head]}
    when: *with_the_chief
    responsible: panel_administrator
    message: The business case for the agency's carers lacks the signature of the Chief Officer.
    next_step: Ask the Chief Officer to sign off the business case, and record the signature.
    states: {recorded_in: {tasks: [chief_officer_sign_off]}}

  # The other steps that come before the booking have clauses, and so findings, of their own.
  - &meeting_first
    clauses: [DUD-ROUTE-06]
    also: [exceptions]
    concerns: *agency_match_booked
    when: *agency_match_booked
    responsible: fostering_permanency_worker
    message: The match is booked on the fostering panel, and no matching meeting is arranged.
    matter: matching_meeting
    next_step: Arrange the matching meeting.
    rule:
      must_be_recorded:
        requires: {any: [*met, {fact: steps_done, has: arrange_matching_meeting}]}
        flag: matching_meeting_missing

  - <<: *meeting_first
    clauses: [DUD-ROUTE-05]
    concerns: &own_match_booked {all: [*match_booked, *own_carers]}
    when: *own_match_booked
