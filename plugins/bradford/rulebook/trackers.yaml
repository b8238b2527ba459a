# The permanence tracker: its meetings, its sections A to J, who leads them, and how a child moves.

values:
  time_between_feedback: 2 calendar_months

clauses:
  - id: BRA-TRACKER-01
    at: App. 1 (opening); 4.12; 7.3.1
    topic: tracker
    kind: rule
    says: A tracker meeting is held every month. A calendar month without one is flagged.
  - id: BRA-TRACKER-02
    at: App. 1 (list A-J)
    topic: tracker
    kind: data
    says: The permanence tracker has ten sections, each with a lead.
    reading: The policy's three titles for the through-care manager are read as one role. The case manager for care
      proceedings and the Court Consultant are separate roles.
    held_in:
      - tracker:
          tracker: permanence_tracker
          sections: [pre_adoptive_placement, placement_order, pre_shobpa, placement_order_no_adoption_plan,
            fostering_plan_unmatched_under_16, section_20, plo, residential, connected_carer, placed_with_parents]
      - report: {report: senior_leadership_feedback, indicators: [analysis, concerns]}
      - values: {names: [sections]}
    values:
      sections:
        - section: A
          code: pre_adoptive_placement
          lead_roles: [social_work_service_manager]
          feedback_to_senior_leadership: false
        - section: B
          code: placement_order
          lead_roles: [social_work_service_manager]
          feedback_to_senior_leadership: false
        - section: C
          code: pre_shobpa
          lead_roles: [social_work_service_manager]
          feedback_to_senior_leadership: false
        - section: D
          code: placement_order_no_adoption_plan
          lead_roles: [social_work_service_manager]
          feedback_to_senior_leadership: true
        - section: E
          code: fostering_plan_unmatched_under_16
          lead_roles: [through_care_service_manager]
          feedback_to_senior_leadership: true
        - section: F
          code: section_20
          lead_roles: [social_work_service_manager, through_care_service_manager, resources_service_manager]
          feedback_to_senior_leadership: true
        - section: G
          code: plo
          lead_roles: [care_proceedings_case_manager]
          feedback_to_senior_leadership: true
        - section: H
          code: residential
          lead_roles: [through_care_service_manager]
          feedback_to_senior_leadership: true
        - section: I
          code: connected_carer
          lead_roles: [social_work_service_manager]
          feedback_to_senior_leadership: true
        - section: J
          code: placed_with_parents
          lead_roles: [social_work_service_manager]
          feedback_to_senior_leadership: true
  - id: BRA-TRACKER-03
    at: App. 1 (list A-J)
    topic: tracker
    kind: rule
    says: A child joins the first section that applies. The software proposes every section that applies, and the tracker
      meeting can choose another.
    reading: The sections overlap, and the policy does not rank them, so they are taken from A to J. A child who has
      permanence, or was in their long-term foster home before the council's first day here, joins only A, B, D or G. The
      legal status plo means pre-proceedings. A child with an approved match counts as matched. Section J no longer applies
      once the Care Order ends. Early permanence counts as an adoption plan (6.3.5). A Placement Order that the plan only
      seeks does not count.
  - id: BRA-TRACKER-04
    at: App. 1 (after list J)
    topic: tracker
    kind: rule
    says: The leads of sections D to J report to the Senior Leadership Group every {time_between_feedback}.
    reading: Bi-monthly is read as {time_between_feedback} after the last report on that section. The task counts from
      that report. A child's entry counts from the last feedback on that child.
  - id: BRA-TRACKER-05
    at: App. 1 (after list J); s2.3
    topic: tracker
    kind: rule
    says: A child may be moved to another section, or taken off the tracker, only at a tracker meeting.
    reading: A future meeting does not count. The move has the date of the meeting. If only the meeting's reference is
      known, the day in question is used. A change of lead within a section needs no meeting.
  - id: BRA-TRACKER-06
    at: App. 1 s2.1
    topic: tracker
    kind: rule
    says: When the Legal Gateway Panel decides that a child will become looked after, the child joins the tracker.
    reading: The software adds the child, to section G if no other applies yet. Only a lead of the section may add a child
      by hand. If no section is named, the lead of any section that applies may do so.
  - id: BRA-TRACKER-07
    at: App. 1 s2.2; list E
    topic: tracker
    kind: rule
    says: An unmatched child under 16 with a fostering plan joins section E after the panel or after the referral for family
      finding.
    reading: The earlier of the two days is used, with the child's age on that day. A child who has since been matched is no
      longer in the section. Any hearing in this time in care counts, even one before fostering became the plan. A child
      whose plan is older than the council's first day here joins at once, because their hearing is not on record.
  - id: BRA-TRACKER-08
    at: App. 1 s2.3
    topic: tracker
    kind: rule
    says: A child is taken off the tracker only when permanence has been achieved.
    reading: Permanence is achieved if the panel has approved the long-term match or the residential placement, or if a
      planning meeting or the tracker entry records it. A child may also be taken off once care has ended in any way, or
      once pre-proceedings have ended without care, because no section applies then.
  - id: BRA-TRACKER-09
    at: App. 1 s2.4
    topic: tracker
    kind: data
    says: The lists are checked against each other, and each check can be recorded.
    held_in:
      - form: {form: data_cross_check, fields: [doneOn, doneBy, sectionsCompared, discrepancies, correctedOn]}
    values:
      record: data_cross_check
      fields: [done_on, done_by, sections_compared, discrepancies, corrected_on]

forms:
  - code: data_cross_check
    title: Check of the lists against each other
    about: council
    clauses: [BRA-TRACKER-09]
    schema:
      type: object
      additionalProperties: false
      required: [doneOn]
      properties:
        doneOn: {type: string, format: date, description: Day of the check}
        doneBy: {type: string, minLength: 1, maxLength: 200, description: Who did it}
        sectionsCompared:
          type: array
          maxItems: 10
          uniqueItems: true
          description: 'The sections that were compared, by letter'
          items: {type: string, enum: [A, B, C, D, E, F, G, H, I, J]}
        discrepancies: {type: string, maxLength: 20000, description: The discrepancies found}
        correctedOn: {type: string, format: date, description: Day on which they were corrected}

trackers:
  - code: permanence_tracker
    title: Permanence tracker
    clauses: [BRA-TRACKER-01, BRA-TRACKER-02, BRA-TRACKER-03, BRA-TRACKER-05, BRA-TRACKER-08]
    sections:
      - code: pre_adoptive_placement
        title: 'A: in an adoptive placement, no order yet'
        called: [A]
        lead: [social_work_service_manager]
        clauses: [BRA-TRACKER-02]
        when:
          all:
            - &in_care {all: [{not: {fact: looked_after, is: false}}, {not: {fact: legal_status, is: short_breaks}}]}
            - &fits_a {all: [{fact: placement_type, is: adoptive_placement}, {not: {fact: adoption_order_on, known: true}}]}
      - code: placement_order
        title: 'B: on a Placement Order'
        called: [B]
        lead: [social_work_service_manager]
        clauses: [BRA-TRACKER-02]
        when:
          all:
            - *in_care
            - &fits_b
              all:
                # A placement order is in force until it is revoked or the child is adopted.
                - &placement_order
                  all:
                    - any: [{fact: placement_order_on, yes: true}, {fact: placement_order_in_force, yes: true}, {fact: legal_status, is: placement_order}, {fact: placement_order_is_listed, is: true}]
                    - {not: {fact: placement_order_revoked_on, known: true}}
                - {not: {fact: adoption_order_on, known: true}}
                - &adoption_plan {fact: option, one_of: [adoption, early_permanence, fostering_for_adoption]}
                - {not: {fact: placement_type, is: adoptive_placement}}
      - code: pre_shobpa
        title: 'C: before the decision to place for adoption'
        called: [C]
        lead: [social_work_service_manager]
        clauses: [BRA-TRACKER-02]
        when:
          all:
            - &awaits_permanence
              all:
                - *in_care
                - {fact: may_leave_tracker, is: false}
                # The approval of an earlier match is not on record.
                - not: {all: [{fact: matched, is: true}, {not: {fact: long_term_since, on_or_after: steps_tracked_from}}]}
            - &fits_c
              all:
                - *adoption_plan
                - {not: {fact: shobpa_decision, is: true}}
                - {not: {fact: shobpa_decision_on, known: true}}
                - not: *placement_order
      - code: placement_order_no_adoption_plan
        title: 'D: on a Placement Order without an adoption plan'
        called: [D]
        lead: [social_work_service_manager]
        clauses: [BRA-TRACKER-02, BRA-TRACKER-04]
        when:
          all:
            - *in_care
            - &fits_d
              all:
                - *placement_order
                - {not: {fact: adoption_order_on, known: true}}
                - {fact: option, absent: false}
                - {not: *adoption_plan}
      - code: fostering_plan_unmatched_under_16
        title: 'E: fostering plan, unmatched, under 16'
        called: [E]
        lead: [through_care_service_manager]
        clauses: [BRA-TRACKER-02, BRA-TRACKER-04, BRA-TRACKER-07]
        when:
          all:
            - *awaits_permanence
            - &fits_e
              all:
                - any:
                    - {fact: date_of_birth, after: {fact: as_of, offset: -16 years}}
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_most: 15}]
                - {fact: option, is: permanent_fostering}
                - {not: {fact: matched, is: true}}
                - {not: {fact: matched_on, known: true}}
                - {not: {all: [{fact: match_approved_on, known: true}, {not: {fact: matched, is: false}}]}}
                # The code of a stored placement may not show the match yet.
                - {not: {all: [{fact: match_approved_on, known: true}, &stored {fact: facts_known_to, absent: false}]}}
            - &was_heard
              any:
                - {fact: panel_or_referral_on, on_or_before: as_of}
                - all: [{fact: steps_tracked_from, known: true}, {not: {fact: permanence_plan_on, on_or_after: steps_tracked_from}}]
      - code: section_20
        title: 'F: under section 20'
        called: [F]
        lead: [social_work_service_manager, through_care_service_manager, resources_service_manager]
        clauses: [BRA-TRACKER-02, BRA-TRACKER-04]
        when:
          all: [*awaits_permanence, &fits_f {fact: legal_status, is: section_20}]
      - code: plo
        title: 'G: in the PLO'
        called: [G]
        lead: [care_proceedings_case_manager]
        clauses: [BRA-TRACKER-02, BRA-TRACKER-04]
        when:
          any:
            - &fits_g
              any:
                - {fact: in_pre_proceedings, is: true}
                - all: [{fact: legal_status, is: plo}, {not: {fact: in_pre_proceedings, is: false}}]
                - all:
                    - *stored
                    - any: [{fact: plo_threshold_decision_on, known: true}, {fact: plo_letter_sent_on, known: true}]
                    - {fact: in_pre_proceedings, absent: true}
                    - any: [{fact: pre_proceedings_ended_on, yes: false}, {fact: pre_proceedings_ended_on, before: plo_letter_sent_on}]
                    - any: [{fact: proceedings_issued_on, yes: false}, {fact: proceedings_issued_on, before: plo_letter_sent_on}]
                    - not: {fact: legal_status, one_of: [interim_care_order, care_order, placement_order]}
            # The Legal Gateway Panel has agreed to care, and no other section applies yet (BRA-TRACKER-06).
            - all:
                - {fact: gateway_agreed_care_on, known: true}
                - any:
                    - all: [{fact: looked_after, is: true}, *awaits_permanence]
                    - not:
                        any:
                          - {fact: looked_after, is: true}
                          - {fact: [gateway_refused_care_on, care_ended_on], after: gateway_agreed_care_on}
                - not:
                    all:
                      - {fact: looked_after, is: true}
                      - any:
                          - {fact: legal_status, one_of: [section_20, care_order, placement_order]}
                          - {fact: placement_type, one_of: [residential, connected_person, with_parents]}
                          - *adoption_plan
                          - all: [*fits_e, *was_heard]
      - code: residential
        title: 'H: in residential care'
        called: [H]
        lead: [through_care_service_manager]
        clauses: [BRA-TRACKER-02, BRA-TRACKER-04]
        when:
          all: [*awaits_permanence, &fits_h {fact: placement_type, is: residential}]
      - code: connected_carer
        title: 'I: with a connected carer'
        called: [I]
        lead: [social_work_service_manager]
        clauses: [BRA-TRACKER-02, BRA-TRACKER-04]
        when:
          all: [*awaits_permanence, &fits_i {fact: placement_type, is: connected_person}]
      - code: placed_with_parents
        title: 'J: at home under an order'
        called: [J]
        lead: [social_work_service_manager]
        clauses: [BRA-TRACKER-02, BRA-TRACKER-04]
        when:
          all:
            - *awaits_permanence
            - &fits_j
              all:
                - {fact: placement_type, is: with_parents}
                - any:
                    - {fact: legal_status, one_of: [care_order, interim_care_order]}
                    - {fact: legal_orders, contains: care_order}
                    - {fact: legal_orders, contains: interim_care_order}
                - {not: {fact: care_order_discharged_on, known: true}}
    schema:
      type: object
      additionalProperties: false
      properties:
        gatewayDecisionOn: {type: string, format: date, description: Day on which the Legal Gateway Panel decided that the child will become looked after}
        addedOn: {type: string, format: date, description: Day on which the child joined the section}
        addedBy: {type: string, enum: [social_work_service_manager, through_care_service_manager, resources_service_manager, care_proceedings_case_manager], description: The lead who added the child}
        informedBy: {type: string, pattern: '^[a-z0-9_]{1,80}$', examples: [social_worker, team_manager, service_manager], description: The role that informed the section's lead}
        permanencePanelOn: {type: string, format: date, description: Day on which the panel considered the child}
        familyFindingReferralOn: {type: string, format: date, description: Day of the referral for family finding}
        matchedOn: {type: string, format: date, description: Day on which a match was made}
        trackerMeetingOn: {type: string, format: date, x-meeting-day: true, description: The tracker meeting that looked at the child last}
        outcome: {type: string, enum: [transferred, archived, unchanged], description: What it decided}
        changeOfCircumstances: {type: string, maxLength: 4000, description: What has changed}
        permanenceAchieved: {type: boolean, description: Whether permanence is achieved}
        lastFeedbackOn: {type: string, format: date, description: Day of the last report to the Senior Leadership Group}
        analysis: {type: string, maxLength: 20000, description: What the case shows}
        concerns: {type: string, maxLength: 20000, description: The concerns of the lead}

rules:
  - clauses: [BRA-TRACKER-01]
    also: [reports]
    rule:
      every_month:
        events: tracker_meetings
        ended_only: true
        returns: months_without_meeting

  - clauses: [BRA-TRACKER-03]
    rule:
      candidates:
        returns: candidate_sections
        of:
          - {name: A, when: *fits_a}
          - {name: B, when: *fits_b}
          - {name: C, when: *fits_c}
          - {name: D, when: *fits_d}
          - {name: E, when: *fits_e}
          - {name: F, when: *fits_f}
          - {name: G, when: *fits_g}
          - {name: H, when: *fits_h}
          - {name: I, when: *fits_i}
          - {name: J, when: *fits_j}

  # Sections A to C are not reported.
  - clauses: [BRA-TRACKER-04]
    concerns: {fact: section, absent: false}
    when:
      not: {fact: section, one_of: [A, B, C, a, b, c, pre_adoptive_placement, placement_order, pre_shobpa]}
    rule:
      due_date:
        from: [{fact: last_feedback_on, offset: time_between_feedback}]
        returns: {due: next_feedback_due_on, overdue: feedback_overdue, non_working_day: non_working_day}
    otherwise: {next_feedback_due_on: not_applicable, feedback_overdue: false}

  # A move needs a tracker meeting: see tracker_moves.yaml.
  - clauses: [BRA-TRACKER-05]
    concerns:
      any:
        - {fact: to, absent: false}
        - {fact: to_section, absent: false}
        - {fact: outcome, absent: false}
        - {fact: tracker_meeting, absent: false}
        - {fact: tracker_meeting_id, absent: false}
    rule:
      lookup:
        rows:
          - when: {all: [{fact: has_tracker_meeting, is: false}, {not: {all: [*stored, {fact: section_wanted, among: section_left}]}}]}
            gives: {accepted: false, error: tracker_meeting_required}
            flag: tracker_meeting_required
            effect: block
          # BRA-TRACKER-08 raises the finding for this refusal.
          - when: {all: [{fact: has_tracker_meeting, is: true}, {fact: accepted_move, known: false}]}
            gives: {accepted: false, error: permanence_not_achieved}
        otherwise: {accepted: true, error: null}
        repeats: {outcome: accepted_move, from: section_left, to: section_joined, date: accepted_move_on}

  - clauses: [BRA-TRACKER-08]
    concerns:
      any:
        - {fact: to, is: archived}
        - {fact: to_section, is: archived}
        - {fact: outcome, absent: false}
        - {fact: tracker_meeting, absent: false}
        - {fact: tracker_meeting_id, absent: false}
    rule:
      lookup:
        rows:
          - when: {fact: is_to_be_archived, is: false}
            gives: {accepted: true, outcome: null, error: null}
          - when: {fact: may_leave_tracker, is: true}
            gives: {accepted: true, outcome: archived, error: null}
          - gives: {accepted: false, outcome: null, error: permanence_not_achieved}
            flag: permanence_not_achieved
            effect: block
        repeats: {date: accepted_archive_on}

  # One of the section's leads (BRA-TRACKER-02) adds the child.
  - clauses: [BRA-TRACKER-06]
    when:
      all:
        - {fact: added_by, known: true}
        - any:
            - {fact: section, known: true}
            - {fact: placement_type, one_of: [adoptive_placement, connected_person, with_parents, residential]}
            - {fact: placement_order_on, yes: true}
            - {fact: option, one_of: [adoption, early_permanence, fostering_for_adoption, permanent_fostering]}
            - {fact: legal_status, one_of: [section_20, plo]}
            - {fact: in_pre_proceedings, is: true}
    rule:
      must_be_recorded:
        requires:
          any:
            - all:
                - fact: section
                  one_of: [A, B, C, D, I, J, pre_adoptive_placement, placement_order, pre_shobpa, placement_order_no_adoption_plan,
                    connected_carer, placed_with_parents]
                - {fact: added_by, is: social_work_service_manager}
            - all:
                - {fact: section, one_of: [E, H, fostering_plan_unmatched_under_16, residential]}
                - {fact: added_by, is: through_care_service_manager}
            - all:
                - {fact: section, one_of: [F, section_20]}
                - {fact: added_by, one_of: [social_work_service_manager, through_care_service_manager, resources_service_manager]}
            - all:
                - {fact: section, one_of: [G, plo]}
                - {fact: added_by, is: care_proceedings_case_manager}
            # Where no section is named, the lead of one that fits the facts (BRA-TRACKER-03).
            - all:
                - {fact: section, known: false}
                - {fact: added_by, is: social_work_service_manager}
                - any:
                    - {fact: placement_type, one_of: [adoptive_placement, connected_person, with_parents]}
                    - {fact: placement_order_on, yes: true}
                    - *adoption_plan
                    - {fact: legal_status, is: section_20}
            - all:
                - {fact: section, known: false}
                - {fact: added_by, is: through_care_service_manager}
                - any:
                    - {fact: placement_type, is: residential}
                    - {fact: option, is: permanent_fostering}
                    - {fact: legal_status, is: section_20}
            - all:
                - {fact: section, known: false}
                - {fact: added_by, is: resources_service_manager}
                - {fact: legal_status, is: section_20}
            - all:
                - {fact: section, known: false}
                - {fact: added_by, is: care_proceedings_case_manager}
                - any: [{fact: in_pre_proceedings, is: true}, {fact: legal_status, is: plo}]
        flag: role_not_authorised
        effect: block
        returns: {accepted: accepted, error: error}

  - clauses: [BRA-TRACKER-07]
    rule:
      lookup:
        rows: [{when: {fact: joins_section_e_on, known: true}, gives: {section: E}}]
        otherwise: {section: null}
        repeats: {joins_on: joins_section_e_on}
