# What the panel decides and records, who signs off funding, who ratifies a match, and who permits an external search.

# Answers follow the order of the rules, so these are not under their clauses.
rules:
  - clauses: [DUD-DECISION-01]
    when: {fact: request_type, is: early_permanence_consideration}
    rule:
      closed_list: {fact: outcome, allowed: &of_the_panel [agreed, not_agreed, actions_set, deferred],
        error: outcome_not_allowed, effect: flag}

  - clauses: [DUD-DECISION-04]
    when: {fact: request_type, is: permanent_fostering_match}
    rule:
      closed_list: {fact: outcome, allowed: &of_a_match [ratified, refused, deferred],
        error: outcome_not_allowed, effect: flag}

clauses:
  - id: DUD-DECISION-01
    at: Achieving early permanence panel
    topic: decision
    says: >-
      The panel's record must contain four items: the options discussed, the chosen plan, the next steps and the date of the
      first planning meeting.
    reading: >-
      The guide gives outcomes for three plans. Any other option may be recorded as the plan, but only those three create
      actions. The guide does not name the panel's decisions, so this rulebook uses agreed, not agreed, actions set and
      deferred. Any other outcome is recorded and flagged. If the panel agrees no plan, the record needs none. The records of
      several hearings in one time in care are read together.
    values:
      outcomes: *of_the_panel
      required_fields: [options_discussed, plan_determined, next_steps, first_planning_meeting_on]
      options: [permanent_fostering, adoption, special_guardianship]
    when: &heard
      all:
        - &stored {fact: has_social_worker, absent: false}
        - any:
            - {all: [{fact: request_type, is: early_permanence_consideration}, {fact: outcome, is_not: deferred}]}
            - all:
                - {fact: request_type, absent: true}
                - {fact: panel_hearings, has: early_permanence_consideration}
                - {fact: early_permanence_panel_on, none: false}
                - not: {fact: early_panel_is_history, is: true}
    # A missing day for the meeting has its own finding: DUD-DEADLINE-03.
    requires:
      all:
        - {fact: options_discussed, yes: true}
        - any:
            - {fact: plan_determined, yes: true}
            - {fact: outcome, is: not_agreed}
            - {all: [{fact: outcome, recorded: false}, {fact: plan_not_agreed, yes: true}]}
        - {fact: next_steps, none: false}
    since: early_permanence_panel_on
    after_care: true
    flag: panel_record_incomplete
    responsible: panel_administrator
    message: The record of the early permanence panel lacks the options discussed, the plan or the next steps.
    matter: early_permanence_record
    next_step: Complete the record of the early permanence panel.
    long: {if_unknown: ignore, concerns: *heard, step: once}
    rules:
      - also: [plan_check]
        concerns:
          all:
            - not: {all: [*stored, {fact: request_type, is: permanent_fostering_match}]}
            - any:
                - {fact: [record_fields, options_discussed, plan_determined, next_steps], absent: false}
                - {fact: panel, is: early_permanence_panel}
                - {fact: request_type, is: early_permanence_consideration}
        rule:
          checklist:
            given: [record_fields]
            required: [options_discussed, plan_determined, next_steps, first_planning_meeting_on]
            returns: {complete: outcome_complete, missing: missing_fields}

  - id: DUD-DECISION-02
    at: Outcomes from meeting, Special guardianship
    topic: decision
    says: The recommendations on the initial special guardianship assessments and on the support plans are recorded.
    held_in:
      - form: {form: early_permanence_record, fields: [initialSgoAssessmentRecommendation, sgoSupportPlanRecommendation]}
    values:
      fields: [initial_sgo_assessment_recommendation, sgo_support_plan_recommendation]

  - id: DUD-DECISION-03
    at: Single track plan of long-term fostering, Match to IFA
    topic: decision
    says: >-
      The referral to the Access to Resources Panel is a business case, which the social worker writes and sends to the Head
      of Service for looked-after children. It is complete when that Head of Service and the Chief Officer have both signed
      it.
    reading: >-
      The guide could mean that the Head of Service only receives it. Here both signatures are required and recorded, in
      either order. A missing signature is on the weekly list while the match is booked. After that, the decision on the
      match keeps the finding.
    values:
      document: arp_business_case
      by: social_worker
      sequence: [business_case_completed, sent_to_head_of_service_lac, head_of_service_lac_sign_off, chief_officer_sign_off]
    rules:
      - concerns:
          any:
            - {fact: route, has: ifa_match}
            - fact: [arp_steps, signatures, business_case_completed, business_case_completed_on,
                sent_to_head_of_service_lac, head_of_service_lac_sign_off, chief_officer_sign_off, business_case_sent_on]
              absent: false
        rule:
          steps:
            done: [arp_steps, steps_done]
            steps:
              - step: business_case_completed
                by: [social_worker]
                or_when:
                  any:
                    - {fact: business_case_completed_on, yes: true}
                    - {fact: documents, has: arp_business_case}
                    - {fact: steps_done, has: complete_and_send_arp_referral}
              - step: sent_to_head_of_service_lac
                by: [social_worker]
                or_when:
                  any:
                    - {fact: business_case_sent_on, yes: true}
                    - {fact: sent_to, has: head_of_service_lac}
                    - {fact: steps_done, has: complete_and_send_arp_referral}
              - step: head_of_service_lac_sign_off
                by: [head_of_service_lac]
                or_when:
                  any:
                    - {fact: head_of_service_lac_signed_on, yes: true}
                    - {fact: signatures, has: head_of_service_lac}
                    - {fact: steps_done, has: arp_sign_off}
              - step: chief_officer_sign_off
                by: [chief_officer]
                or_when:
                  any:
                    - {fact: chief_officer_signed_on, yes: true}
                    - {fact: signatures, has: chief_officer}
                    - {fact: steps_done, has: arp_sign_off}
            missing: missing_steps
            complete: arp_complete

  - id: DUD-DECISION-04
    at: Single track plan of long-term fostering, Matched to existing internal carers; Match to IFA
    topic: decision
    says: >-
      The fostering panel recommends a match, and it becomes final when a Head of Service ratifies it. No one else can
      ratify it, and it cannot be ratified before the recommendation.
    reading: >-
      Any Head of Service may ratify, including on the day of the recommendation. If it is unknown who ratified the match,
      it does not count as ratified. A match can be refused or deferred without a recommendation. Any other outcome is
      recorded and flagged, and counts as a ratification if it is favourable. A placement that is recorded as long-term needs a
      ratified match.
    values:
      outcomes: *of_a_match
      recommended_by: fostering_panel
      ratified_by: &ratifiers [head_of_service, head_of_service_lac]
    long_term_home_needs: permanent_fostering_match
    responsible: social_worker
    message: The placement is recorded as long-term fostering, and no Head of Service has ratified the match.
    matter: fostering_match
    next_step: Book the match onto the Fostering Panel.
    rules:
      # A recommendation does not count if another body made it, or if it came after the ratification.
      - certain_when: {any: [{fact: decided_by, absent: false}, {fact: outcome, none: false}]}
        concerns: &about_the_match
          any:
            - {fact: [recommended_on, ratified_on, ratified_by, match_recommended], absent: false}
            - &says_yes
              all:
                - {fact: request_type, is: permanent_fostering_match}
                - {fact: outcome, is: [ratified, approved, agreed, supported]}
        responsible: head_of_service
        when: &ratifying
          any:
            - {fact: [ratified_on, match_ratified], yes: true}
            - *says_yes
            - {all: [{fact: ratified_on, absent: true}, {fact: ratified_by, none: false}]}
        rule:
          requirements:
            effect: block
            all:
              - reason: recommendation_missing
                settled_by: [recommended_on]
                requires:
                  any:
                    - &recommended_first
                      all:
                        - &recommended
                          all:
                            - any:
                                - {fact: [recommended_on, match_recommended], yes: true}
                                - {all: [{fact: recommended_on, absent: true}, {fact: match_status, is: recommended}]}
                            - {any: [{fact: recommended_by, recorded: false}, {fact: recommended_by, is: fostering_panel}]}
                        - not: {fact: ratified_on, before: recommended_on}
                    # The next rule refuses this, and says why.
                    - &advised_against {all: [*says_yes, {fact: match_not_recommended_on, none: false}]}
              - reason: decision_maker_not_authorised
                requires: &by_a_head
                  any:
                    - {fact: ratified_by, is: *ratifiers}
                    - {all: [{fact: ratified_by, absent: true}, {fact: decided_by, is: *ratifiers}]}
                settled_by: [ratified_by]
            returns: {accepted: accepted, error: error}
        otherwise: {accepted: true}

      - concerns: *advised_against
        when: *advised_against
        responsible: head_of_service
        message: The fostering panel's recommendation is not in favour of this match, so the match cannot be ratified.
        rule:
          must_be_recorded: {requires: *recommended_first, flag: recommendation_missing, effect: block}

      - concerns: *about_the_match
        rule:
          lookup:
            rows:
              - when: {all: [*ratifying, *recommended_first, *by_a_head]}
                gives: {match_status: ratified}
              - when: *recommended
                gives: {match_status: recommended}
            otherwise: {match_status: proposed}

  - id: DUD-DECISION-05
    at: Single track plan of long-term fostering, Family finding internal/external
    topic: decision
    says: >-
      An external search may start only if no in-house carer was found and a Service Manager has given written permission on
      or before the start date.
    reading: >-
      The guide does not say which Service Manager, so either of the two on the panel is accepted. The search may not start
      while it is unknown who gave permission, when, or whether it was in writing. A permission lasts until the plan changes
      or a match is decided.
    values:
      permission_roles: &permitters
        - service_manager
        - service_manager_fostering_adoption
        - service_manager_children_in_care_care_leavers
    rules:
      # Permission is recorded when its day is known. Without a date it cannot be shown to precede the search. Oral
      # permission is reported as not written, with or without a date.
      - also: [routing]
        concerns:
          fact: [search_start, permission_on, written_permission_on, permission_form, permission_oral]
          absent: false
        responsible: social_worker
        rule:
          requirements:
            all: &before_a_search
              - reason: internal_search_not_finished
                settled_by: [internal_search_result]
                requires:
                  all:
                    - any:
                        - {fact: internal_search_result, is: no_internal_resource}
                        - all:
                            - {fact: internal_search_result, absent: true}
                            - any:
                                - {fact: no_internal_resource, yes: true}
                                - {fact: record_internal_search_result, is: no_internal_resource}
                    - {not: {fact: internal_search_result_on, after: as_of}}
              - reason: permission_missing
                settled_by: [permission_on]
                requires: &permission
                  any:
                    - {fact: [permission_on, written_permission_on], none: false}
                    - all:
                        - {fact: permission_on, absent: true}
                        - {fact: written_permission_on, absent: true}
                        - {any: [{fact: permission_form, is: [oral, verbal]}, {fact: permission_oral, is: true}]}
              - reason: permission_not_written
                settled_by: [permission_form]
                requires:
                  any:
                    - {not: *permission}
                    - {fact: written_permission_on, none: false}
                    - all:
                        - {not: {fact: permission_oral, is: true}}
                        - any:
                            - {fact: permission_form, is: true}
                            - {fact: permission_form, is: [written, in_writing, email, letter]}
                            - {fact: permission_oral, is: false}
              - reason: permission_not_by_service_manager
                settled_by: [given_by]
                requires: {any: [{not: *permission}, {fact: given_by, is: *permitters}]}
              - reason: permission_after_start
                requires: {not: {fact: [permission_on, written_permission_on], after: search_start}}
            returns: {met: external_search_allowed, reasons: reasons}

      # Once a recorded search has a first day, each reason is a finding.
      - also: [plan_check, exceptions]
        concerns: &search_recorded {all: [*stored, {fact: search_start, none: false}, {fact: request_type, absent: true}]}
        when: *search_recorded
        certain_when: {fact: family_finding_began_on, none: false}
        drift_ends_when: {any: [{fact: responses_passed_on, yes: true}, {fact: match_final, is: true}]}
        responsible: social_worker
        matter: external_search
        next_step: >-
          Pause the external search until no in-house carer is available and a Service Manager has given written permission.
          Then record both, and give the day on which the search starts again as its first day.
        states: { recorded_in: { form: family_finding_record } }
        rule:
          requirements: {effect: flag, all: *before_a_search}

recorded:
  - fact: recommended_on
    from: recommendation
    where: {request_type: permanent_fostering_match, favourable: true, this_booking: true}
    member: date
  - fact: match_not_recommended_on
    from: recommendation
    where: {request_type: permanent_fostering_match, favourable: false, this_booking: true}
    member: date
