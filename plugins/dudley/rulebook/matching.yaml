# Matching a child with long-term foster carers: the discussion with the carer, the meeting, the bundle, the panel, the search.

facts:
  carer_talk_route:
    means: The route that decides what the discussion with the carer must cover; none if there is no carer.
    first_of:
      - when: {fact: route, has: family_finding}
      - {when: {fact: route, has: ifa_match}, value: ifa_match}
      - {when: {fact: route, has: internal_match}, value: internal_match}
      - {when: {fact: provider_type, is: ifa}, value: ifa_match}
      - when: {any: [{fact: provider_type, is: in_house}, {fact: [explored_by, by, topics], absent: false}]}
        value: internal_match
    if_unknown: ignore
  carer_talk_planned_on:
    means: The date of the discussion with the carer, even if it is in the future.
    latest: [explored_on, discussed_on]
    planned: true
    if_unknown: ignore
  carer_talk_held_on:
    means: The date on which the discussion with the carer was held.
    latest: [explored_on, discussed_on]
    if_unknown: ignore
  match_first_agreed_on:
    means: The earliest date on which the match was recommended, made or ratified.
    earliest: [recommended_on, matched_on, ratified_on]
    if_unknown: ignore
  carer_topics_covered:
    means: The listed topics that were discussed with the carer.
    all: topic
    of: topics
    where:
      - {member: not_applicable, yes: false}
      - &not_denied
        all:
          - any: [{member: discussed, absent: true}, {member: discussed, yes: true}]
          - any: [{member: discussed_on, absent: true}, {member: discussed_on, yes: true}]
      - not: {member: status, is: &not_yet [open, outstanding, not_done, not_discussed, planned, 'no']}
      - not: {member: status, is: not_applicable}
    if_unknown: ignore
  carer_topics_ruled_out:
    means: The listed topics that are marked as not applicable.
    all: topic
    of: topics
    where: [{any: [{member: not_applicable, yes: true}, {all: [*not_denied, {member: status, is: not_applicable}]}]}]
    if_unknown: ignore
  carer_talk_had_social_worker:
    means: Whether the social worker took part in the discussion.
    holds:
      all:
        - &not_in_future {not: {fact: carer_talk_planned_on, after: as_of}}
        - {fact: [explored_by, all_explored_by, by], has: social_worker}
    if_unknown: ignore
  carer_talk_had_permanency_worker:
    means: Whether the permanency worker took part in the discussion.
    holds:
      all:
        - *not_in_future
        - {fact: [explored_by, all_explored_by, by], has: fostering_permanency_worker}
    if_unknown: ignore
  carer_talk_covered_guardianship:
    means: Whether special guardianship was discussed.
    holds:
      all:
        - *not_in_future
        - any:
            - {fact: [carer_topics_covered, all_topics], has: special_guardianship}
            - all:
                - {fact: special_guardianship, yes: true}
                - not: {any: [{fact: special_guardianship, is: *not_yet}, {fact: special_guardianship, is: not_applicable}]}
    if_unknown: ignore
  carer_talk_covered_transfer:
    means: Whether a transfer to the council was discussed or marked as not applicable.
    holds:
      all:
        - *not_in_future
        - any:
            - {fact: [carer_topics_covered, all_topics, carer_topics_ruled_out, topics_not_applicable], has: transfer_to_council}
            - all: [{fact: transfer_to_council, yes: true}, {not: {fact: transfer_to_council, is: *not_yet}}]
    if_unknown: ignore
  carer_talk_as_required:
    means: Whether the discussion was held before the match, with the required workers and topics; none if there is no carer.
    first_of:
      - when: {fact: carer_talk_route, recorded: false}
      - when:
          all:
            - &social_worker_there {fact: carer_talk_had_social_worker, is: true}
            - &guardianship_covered {fact: carer_talk_covered_guardianship, is: true}
            - any:
                - not: &agency_carer {fact: carer_talk_route, is: ifa_match}
                - all:
                    - &permanency_worker_there {fact: carer_talk_had_permanency_worker, is: true}
                    - &transfer_covered {fact: carer_talk_covered_transfer, is: true}
            - not: {fact: carer_talk_held_on, on_or_after: match_first_agreed_on}
        value: true
      - value: false
    if_unknown: ignore

clauses:
  - id: DUD-ACTION-04
    at: Single track plan of long-term fostering, Matched to existing internal carers; Match to IFA
    topic: action
    says: >-
      Special guardianship is discussed with the carer before a match. For in-house carers, the social worker does this. For
      agency carers, the permanency worker and the social worker both do it, and also discuss a transfer to the council.
    reading: >-
      The strategy says when a transfer is possible, but it was not available, so the transfer must be marked as discussed
      or not applicable. Special guardianship must always be discussed. A discussion on or after the day of the match is too
      late, and a planned one does not count. Several discussions add up. The clause does not apply if there is no carer.
    values:
      internal_match:
        topics: [special_guardianship]
        by_all: [social_worker]
      ifa_match:
        topics: [special_guardianship, transfer_to_council]
        by_all: [fostering_permanency_worker, social_worker]
    rules:
      - also: [plan_check, routing, exceptions]
        responsible: social_worker
        message: Special guardianship, and for agency carers a transfer to the council, was not explored as required before the match.
        matter: carer_talk
        next_step: Talk with the carer, and record who took part and what was discussed.
        states: { recorded_in: { form: carer_talk } }
        drift_ends_when: &match_given_up {all: [{fact: current_plan, is_not: permanent_fostering}, {fact: match_booked_on, recorded: false}]}
        unmet: [{result: exploration_complete, flag: carer_talk_incomplete, when: &stored {fact: has_social_worker, absent: false}}]
        concerns: &about_the_talk
          any:
            - &match_booked {all: [*stored, {any: [{fact: match_booked_on, none: false}, {fact: request_type, is: permanent_fostering_match}]}]}
            - {fact: [explored_by, topics, explored_on], absent: false}
        repeats: {exploration_complete: carer_talk_as_required}
        rule:
          checklist:
            required:
              - {item: fostering_permanency_worker, when: *agency_carer, met_when: *permanency_worker_there}
              - {item: social_worker, when: &any_carer {fact: carer_talk_route, none: false}, met_when: *social_worker_there}
            returns: {missing: missing_roles}
        complete: [exploration_complete]
      - also: [plan_check, routing, exceptions]
        concerns: *about_the_talk
        rule:
          checklist:
            required:
              - {item: special_guardianship, when: *any_carer, met_when: *guardianship_covered}
              - {item: transfer_to_council, when: *agency_carer, met_when: *transfer_covered}
            returns: {missing: missing_topics}

  - id: DUD-MEETING-01
    at: Single track plan of long-term fostering, Matched to existing internal carers; Match to IFA
    topic: meeting
    says: >-
      The permanency worker arranges the matching meeting. If the case is complex, the fostering team manager chairs it.
    reading: >-
      The guide does not define a complex case, so a user marks the case as complex. In other cases anyone may chair.
    values:
      meeting: matching_meeting
      arranged_by: fostering_permanency_worker
      chair_when_complex: fostering_team_manager
    rules:
      - concerns:
          all:
            - {any: [{fact: complex_case, absent: false}, {fact: [forum, panel], is: matching_meeting}]}
            - {not: {all: [{fact: complex_case, yes: true}, {fact: matching_meeting_chair, none: false}]}}
        responsible: fostering_permanency_worker
        when: {fact: complex_case, yes: true}
        rule:
          requirements:
            all:
              - reason: complex_case_needs_fostering_team_manager
                requires: {fact: chair, is: fostering_team_manager}
                settled_by: [chair]
            returns: {met: chair_ok, reasons: reasons}
        otherwise: {chair_ok: true}

      - also: [plan_check, routing, exceptions]
        concerns: &complex_meeting {all: [{fact: complex_case, yes: true}, {fact: matching_meeting_chair, none: false}]}
        when: *complex_meeting
        drift_ends_when: *match_given_up
        responsible: fostering_permanency_worker
        message: The case is complex, and the fostering team manager did not chair the matching meeting.
        matter: matching_meeting
        next_step: Hold the matching meeting with the fostering team manager in the chair.
        rule:
          must_be_recorded:
            requires: {fact: matching_meeting_chair, is: fostering_team_manager}
            flag: complex_case_needs_fostering_team_manager
            returns: {met: chair_ok}

  - id: DUD-ACTION-05
    at: Single track plan of long-term fostering, Match to IFA
    topic: action
    says: >-
      For agency carers, the social worker asks the commissioning team to seek a lower fee, because the placement will be
      permanent.
    values:
      route: ifa_match
      by: social_worker
      to: commissioning_team
    when:
      any:
        - {fact: route, has: ifa_match}
        - {all: [{fact: route, recorded: false}, {fact: provider_type, is: ifa}]}
        # The question is about the fee, and the type of carer is unknown.
        - all:
            - {fact: route, absent: true}
            - {fact: provider_type, absent: true}
            - {fact: fee_reduction_requested_on, absent: false}
    requires:
      any:
        - {fact: [fee_reduction_requested_on, request_fee_reduction], yes: true}
        - {fact: steps_done, has: request_fee_reduction}
        - {all: [{not: {fact: route, has: family_finding}}, {fact: steps_done, numbered: 3}]}
        - {fact: actions_done, has: request_fee_reduction}
    after_care: true
    flag: fee_reduction_not_requested
    responsible: social_worker
    message: No lower fee has been requested for the permanent placement with an agency's carers.
    matter: fee_reduction
    next_step: Ask commissioning to request a lower fee.
    long:
      if_unknown: ignore
      # Recorded matches have their own rule, in steps.yaml.
      concerns:
        all:
          - {not: {any: [*match_booked, {fact: family_finding_began_on, none: false}]}}
          - any:
              - {fact: route, has: ifa_match}
              - {fact: fee_reduction_requested_on, absent: false}
              - {all: [{fact: provider_type, is: ifa}, {fact: request_type, is: permanent_fostering_match}]}
      settled_by: [route, fee_reduction_requested_on]
      certain_when:
        all:
          - {fact: [route, provider_type], absent: false}
          - {fact: [fee_reduction_requested_on, request_fee_reduction, steps_done], absent: false}
      rule:
        returns: {raised: fee_reduction_not_requested}

  - id: DUD-PAPERWORK-02
    at: Single track plan of long-term fostering, Matched to existing internal carers; Match to IFA
    topic: paperwork
    says: >-
      The bundle for the fostering panel has nine papers. The social worker provides one and the permanency worker the other
      eight. Missing papers are listed with the person responsible.
    reading: >-
      The guide lists criminal record checks and medicals on one line; they count as two papers. The bundle is the same for
      in-house and agency carers.
    values:
      bundle:
        - {number: 1, document: matching_meeting_report, by: fostering_permanency_worker}
        - {number: 2, document: fostering_permanency_assessment_report, by: social_worker}
        - {number: 3, document: foster_home_review, by: fostering_permanency_worker}
        - {number: 4, document: form_f_assessment, by: fostering_permanency_worker}
        - {number: 5, document: dbs_checks, by: fostering_permanency_worker}
        - {number: 6, document: medicals, by: fostering_permanency_worker}
        - {number: 7, document: risk_assessment, by: fostering_permanency_worker}
        - {number: 8, document: references, by: fostering_permanency_worker}
        - {number: 9, document: motivation_questionnaire, by: fostering_permanency_worker}
      coordinated_by: fostering_permanency_worker
      applies_to_routes: [internal_match, ifa_match]
    rules:
      - concerns: &at_the_fostering_panel
          any:
            - {fact: [forum, panel], is: fostering_panel}
            - {fact: request_type, is: permanent_fostering_match}
            - all:
                - {fact: route, has: [internal_match, ifa_match]}
                - {not: *stored}
        responsible: fostering_permanency_worker
        when: {any: [*match_booked, {not: {fact: route, has: family_finding}}]}
        unmet: [{result: missing_documents, flag: paperwork_incomplete, when: *stored}]
        rule:
          checklist:
            given: [documents]
            required:
              - {item: matching_meeting_report, by: fostering_permanency_worker}
              - {item: fostering_permanency_assessment_report, by: social_worker}
              - {item: foster_home_review, by: fostering_permanency_worker}
              - {item: form_f_assessment, by: fostering_permanency_worker}
              - {item: dbs_checks, by: fostering_permanency_worker}
              - {item: medicals, by: fostering_permanency_worker}
              - {item: risk_assessment, by: fostering_permanency_worker}
              - {item: references, by: fostering_permanency_worker}
              - {item: motivation_questionnaire, by: fostering_permanency_worker}
            returns: {complete: bundle_complete, required: required_documents, missing: missing_documents, by: by, missing_by: missing_by_author}
        otherwise: {bundle_complete: null, missing_documents: []}

  - id: DUD-ATTENDANCE-02
    at: Single track plan of long-term fostering, Matched to existing internal carers; Match to IFA
    topic: attendance
    says: >-
      The social worker, the permanency worker and the foster carers attend the fostering panel. The child attends if
      appropriate.
    values:
      forum: fostering_panel
      required_roles: [social_worker, fostering_permanency_worker, foster_carer]
      optional_roles: [child]
    rules:
      - concerns:
          all:
            - {fact: [attended, present], absent: false}
            - *at_the_fostering_panel
            - {not: {fact: [forum, panel], is: matching_meeting}}
        rule:
          checklist:
            given: [attended, present]
            required: [social_worker, fostering_permanency_worker, foster_carer]
            optional: [child]
            returns: {complete: attendance_complete, missing: missing_roles}
        unmet: [{result: attendance_complete, flag: required_attendee_missing}]

  - id: DUD-ACTION-06
    at: Single track plan of long-term fostering, Family finding internal/external
    topic: action
    says: >-
      The social worker and the permanency worker write the child's pen picture together, and it is sent to every in-house
      carer. The internal search is not complete until this is done.
    reading: >-
      The guide has no list of carers, so it means those who are active on the day of sending. The pen picture does not
      count as written or sent before the recorded dates. Once an in-house carer is found, the child leaves the weekly list.
    values:
      by_all: [social_worker, fostering_permanency_worker]
      to: all internal carers
    rules:
      - also: [plan_check, exceptions]
        message: The pen picture was not made by both workers, or not sent to each of the council's own carers.
        matter: pen_picture
        drift_ends_when: {fact: internal_search_result, is: internal_carer_found}
        next_step: Make the pen picture together, and send it to each of the council's own carers.
        states: { recorded_in: { form: family_finding_record } }
        unmet: [{result: pen_picture_complete, flag: pen_picture_incomplete, when: *stored}]
        concerns: {fact: [pen_picture_by, pen_picture_sent_to, active_internal_carers], absent: false}
        responsible: social_worker
        rule:
          coded:
            name: pen_picture
            reads: [pen_picture_by, by, active_internal_carers, carer_identified, pen_picture_sent_to, sent_to, carers_not_sent,
              pen_picture_created_on, pen_picture_sent_on]
            returns: [pen_picture_complete, missing_parts]
        complete: [pen_picture_complete]

  - id: DUD-ACTION-07
    at: Single track plan of long-term fostering, Family finding internal/external
    topic: action
    says: Before the external search starts, the social worker e-mails a copy of the permission to the placements team.
    reading: An e-mail on the day the search starts is in time. Nothing is flagged until the search has started.
      An e-mail from before this round of family finding began does not count.
    values:
      by: social_worker
      to: placements_team
      channel: email
      attachment: copy of written permission
    when: {fact: search_start, on_or_before: as_of}
    requires:
      any:
        - all:
            - {fact: [permission_emailed_to_placements_on, send_permission_to_placements_team], on_or_before: search_start}
            - &not_for_an_earlier_search {not: {fact: permission_emailed_to_placements_on, before: family_finding_began_on}}
        - {fact: send_permission_to_placements_team, is: true}
    after_care: true
    flag: permission_not_sent_to_placements
    responsible: social_worker
    message: The external search began before the placements team had a copy of the permission.
    matter: permission_copy
    next_step: E-mail a copy of the permission to the placements team.
    since: search_start
    long:
      if_unknown: ignore
      concerns: {fact: search_start, absent: false}
      settled_by: [permission_emailed_to_placements_on]
      certain_when: {any: [{fact: send_permission_to_placements_team, absent: false}, {fact: family_finding_began_on, none: false}]}
      drift_ends_when: {all: [{fact: [permission_emailed_to_placements_on, send_permission_to_placements_team], yes: true}, *not_for_an_earlier_search]}
      step: once
      rule:
        returns: {raised: permission_not_sent_to_placements}

  - id: DUD-ACTION-08
    at: Single track plan of long-term fostering, Family finding internal/external
    topic: action
    says: >-
      The placements team collects the responses and passes them to both the child's permanency worker and the social
      worker.
    reading: The responses do not count as received before the date on which they are passed on.
    values:
      by: placements_team
      to_all: [fostering_permanency_worker, social_worker]
    rules:
      - also: [plan_check, exceptions]
        message: The responses to the external search have not reached both the permanency worker and the social worker.
        matter: external_search
        next_step: Pass the responses to both workers.
        unmet: [{result: missing_recipients, flag: responses_not_passed_on, when: *stored}]
        concerns: {fact: [responses_passed_to, responses_passed_on], absent: false}
        responsible: placements_team
        when: {not: {fact: responses_passed_on, after: as_of}}
        rule:
          checklist:
            given: [responses_passed_to, sent_to]
            required: [fostering_permanency_worker, social_worker]
            returns: {complete: responses_passed_complete, missing: missing_recipients}
        otherwise: {responses_passed_complete: false, missing_recipients: [fostering_permanency_worker, social_worker]}
