# Which panel a matter goes to, what the panel does with it, and what must come before it.

clauses:
  - id: BRA-ROUTE-01
    at: '4.10'
    topic: route
    kind: rule
    says: The Legal Gateway Panel, not the Permanence Panel, deals with starting the PLO, starting care proceedings,
      requests for section 20 accommodation and every child under police protection.
    reading: A child under police protection is listed until a decision of the Legal Gateway Panel is recorded. That
      also holds after the protection has ended, for as long as the child stays in care. For any other start of care but a
      remand, the social worker gets one task to record the decision, because it starts the planning meetings.
    per: time_in_care
    when:
      all:
        - &child {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}
        - &tracked {any: [{fact: records_known_to, absent: true}, {fact: steps_tracked_from, known: true}]}
        - &protected
          any:
            - {fact: legal_status, is: police_protection}
            - all: [{fact: police_protection_on, recorded: true}, {fact: looked_after, is: true}]
    requires: {all: [{fact: gateway_decision_on, recorded: true}, {not: {fact: gateway_decision_on, before: became_looked_after_on}}]}
    after_care: true
    flag: gateway_panel_due
    responsible: social_worker
    message: The child was taken into police protection and has not been to the Legal Gateway Panel.
    matter: legal_gateway
    next_step: Present the child to the Legal Gateway Panel and record its decision.
    long: {if_unknown: ignore, step: once}
  - id: BRA-ROUTE-02
    at: '4.11; Terms of Reference (App. 5), Purpose'
    topic: route
    kind: rule
    says: The panel hears a fixed list of request types and has one function for each. Any other case may be brought for
      advice on care planning.
    reading: The policy and the terms of reference have different lists, and both apply. The panel's function for the
      discharge of a Care Order is to approve, not to agree.
  - id: BRA-ROUTE-03
    at: '6.4.2; 4.11; Terms of Reference (App. 5), Purpose'
    topic: route
    kind: rule
    says: A foster placement is permanent only from the day on which the Permanence Panel approved the match.
    reading: The fostering panel approves carers, but only the Permanence Panel approves a long-term match. A decision that
      does not name a panel is treated as the Permanence Panel's. The first approval counts. For a stored child, it applies
      to the current placement, or to a long-term placement that starts within three months. A match with the next carers
      does not make the present placement permanent.
    long_term_home_needs: permanent_fostering_match
    responsible: social_worker
    message: The foster placement is recorded as long-term, and the panel has not approved the match.
    matter: fostering_match
    next_step: Book the match on the Permanence Panel.
  - id: BRA-ROUTE-04
    at: '6.5.2; 4.11'
    topic: route
    kind: rule
    says: The Permanence Panel must approve a long-term residential placement.
    reading: Any approval up to the day in question counts. For a stored child, it counts only if it was given no earlier
      than three months before the current placement started.
  - id: BRA-ROUTE-05
    at: '6.2.4'
    topic: route
    kind: rule
    says: If a placement with a connected person cannot give the child a permanent home, the case may be referred to the
      panel.
    reading: >-
      The referral is optional: it is offered, but never required. The offer ends when the child moves.
  - id: BRA-ROUTE-06
    at: Terms of Reference (App. 5), Decision Making
    topic: route
    kind: rule
    says: The panel must hear a case before an application to discharge the Care Order goes to court.
    reading: A hearing on the day of issue is in time, even if the decision was deferred. Other types of request are not
      checked.
    # A late hearing clears this finding. The booking keeps the finding that the application came first.
    when: {all: [*child, {fact: discharge_application_issued_on, on_or_before: as_of}]}
    requires: {fact: discharge_heard_on, recorded: true}
    since: discharge_application_issued_on
    earlier: counted
    after_care: true
    flag: discharge_without_panel
    responsible: social_worker
    message: The application to end the Care Order was issued, and the panel has not heard the case.
    matter: care_order_discharge
    next_step: Book the discharge of the Care Order on the Permanence Panel.
    book_as: [care_order_discharge]
    long: {if_unknown: ignore}
  - id: BRA-ROUTE-07
    at: Terms of Reference (App. 5), Purpose
    topic: route
    kind: rule
    says: A final care plan must come to the panel before the review that decides on it.
    reading: >-
      The panel must sit on an earlier day: a sitting on the day of the review is too late. Other types of request are not
      checked. From the day of the review, a plan that was not heard, or only deferred, is flagged on the child's case.
  - id: BRA-ROUTE-08
    at: Terms of Reference (App. 5), Purpose; Documentation
    topic: route
    kind: rule
    says: >-
      A special guardianship request has two parts: the support plan and the financial package. It is complete when the
      panel has decided both.
    reading: A deferred part counts as undecided, and a part that was not agreed counts as decided. Other requests do not
      have parts. Unless it lists its parts, a stored decision on support covers both, and one on the financial
      assessment covers the package. The other part is no longer needed once the plan changes to another kind of home. A
      move does not end the request, because it may be the move to the guardians.
  - id: BRA-ROUTE-09
    at: Terms of Reference (App. 5), Purpose
    topic: route
    kind: rule
    says: The child's record must show each route to permanence as considered or as not applicable.
    reading: Only the six routes on the panel's list are checked. Residential care and independent living may also be
      recorded.
  - id: BRA-ROUTE-10
    at: Terms of Reference (App. 5), Purpose
    topic: route
    kind: data
    says: The panel resolves obstacles, consults senior managers where needed and escalates drift. Each of these steps can
      be recorded.
    held_in:
      - form: {form: obstacle, fields: [description, resolution, seniorViewSought, seniorView]}
      - form: {form: escalation, fields: [concern, escalatedTo, escalatedOn, response]}
    values:
      records:
        - code: obstacle
          fields: [description, resolution, senior_view_sought, senior_view]
        - code: escalation
          fields: [concern, escalated_to, escalated_on, response]
          concerns: [drift, difficulty]

forms:
  - code: legal_gateway_decision
    title: Decision of the Legal Gateway Panel, or of the Head of Service in an urgent case
    clauses: [BRA-ROUTE-01, BRA-URGENT-DECISION-01, BRA-TRACKER-06]
    schema:
      type: object
      additionalProperties: false
      required: [decidedOn, decidedBy]
      properties:
        decidedOn: {type: string, format: date, description: Day of the decision}
        decidedBy: {type: string, enum: [legal_gateway_panel, head_of_service_urgent], description: Who decided}
        ploThresholdMet: {type: boolean, description: Whether the threshold for the PLO is met}
        becomesLookedAfter: {type: boolean, description: Whether the child will become looked after}
        summary: {type: string, maxLength: 20000, description: What was decided}

  - code: obstacle
    title: Obstacle brought to the panel
    clauses: [BRA-ROUTE-10]
    schema:
      type: object
      additionalProperties: false
      required: [description]
      properties:
        description: {type: string, minLength: 1, maxLength: 20000, description: The obstacles}
        resolution: {type: string, maxLength: 20000, description: How it was resolved}
        seniorViewSought: {type: boolean, description: Whether a senior manager was asked}
        seniorView: {type: string, maxLength: 20000, description: What the senior manager thinks}

  - code: escalation
    title: Case of drift or difficulty that was escalated
    clauses: [BRA-ROUTE-10]
    schema:
      type: object
      additionalProperties: false
      required: [concern]
      properties:
        concern: {type: string, enum: [drift, difficulty], description: 'Drift, or difficulty in carrying out what was agreed'}
        escalatedTo: {type: string, minLength: 1, maxLength: 200, description: To whom}
        escalatedOn: {type: string, format: date, description: On which day}
        response: {type: string, maxLength: 20000, description: The response}

derived:
  match_needed_from:
    means: The day from which the placement is long-term, or else its first day.
    first_of: [long_term_since, placement_started_on]
    if_unknown: ignore

rules:
  # The agenda that is asked about is the Permanence Panel's unless the question names the other panel.
  - clauses: [BRA-ROUTE-01]
    rule:
      lookup:
        rows:
          - when:
              all:
                - any:
                    - {fact: matter, one_of: [plo_process, care_proceedings, section_20_request, police_protection]}
                    - {fact: request_type, one_of: [plo_process, care_proceedings, section_20_request, police_protection]}
                - {fact: panel, is: legal_gateway_panel}
            gives: {forum: legal_gateway_panel, mandatory: true, accepted: true}
          - when:
              any:
                - {fact: matter, one_of: [plo_process, care_proceedings, section_20_request, police_protection]}
                - {fact: request_type, one_of: [plo_process, care_proceedings, section_20_request, police_protection]}
            gives: {forum: legal_gateway_panel, mandatory: true, accepted: false}
          - when: {any: [{fact: matter, known: true}, {fact: request_type, known: true}]}
            gives: {forum: permanence_panel, mandatory: false, accepted: true}
          # The child itself is under police protection, and the question names no other matter.
          - when: {all: [{fact: legal_status, is: police_protection}, {fact: panel, is: legal_gateway_panel}]}
            gives: {forum: legal_gateway_panel, mandatory: true, accepted: true}
          - when: {fact: legal_status, is: police_protection}
            gives: {forum: legal_gateway_panel, mandatory: true, accepted: false}
        otherwise: {forum: null, mandatory: null, accepted: null}

  - clauses: [BRA-ROUTE-02]
    when: {fact: request_type, known: true}
    rule:
      lookup:
        rows:
          - when: {fact: request_type, one_of: [permanent_fostering_match, residential_match, care_order_discharge]}
            gives: {in_remit: true, function: approve, suggest_request_type: null}
          - when: {fact: request_type, one_of: [special_guardianship_support, sgo_financial_assessment]}
            gives: {in_remit: true, function: agree, suggest_request_type: null}
          - when: {fact: request_type, is: final_care_plan}
            gives: {in_remit: true, function: quality_assure, suggest_request_type: null}
          - when: {fact: request_type, one_of: [exception_report, connected_person_placement_review]}
            gives: {in_remit: true, function: consider, suggest_request_type: null}
          - when: {fact: request_type, is: care_planning_advice}
            gives: {in_remit: true, function: advise_and_recommend, suggest_request_type: null}
          - when: {fact: request_type, is: obstacle_resolution}
            gives: {in_remit: true, function: resolve, suggest_request_type: null}
          - when: {fact: request_type, is: drift_escalation}
            gives: {in_remit: true, function: escalate, suggest_request_type: null}
        otherwise: {in_remit: false, function: null, suggest_request_type: care_planning_advice}
    otherwise: {in_remit: null, function: null, suggest_request_type: null}

  - clauses: [BRA-ROUTE-03]
    rule:
      lookup:
        rows: [{when: {fact: fostering_permanent_from, known: true}, gives: {permanent: true}}]
        otherwise: {permanent: false}
        repeats: {permanent_from: fostering_permanent_from}

  - clauses: [BRA-ROUTE-04]
    rule:
      lookup: {rows: [], repeats: {panel_approval_required: residential_is_long_term, panel_approved: residential_is_approved}}

  - clauses: [BRA-ROUTE-05]
    when: {all: [{fact: placement_type, is: connected_person}, {fact: meets_long_term_needs, is: false}]}
    rule:
      lookup:
        rows: [{gives: {referral_available: true, request_type: connected_person_placement_review}}]
    otherwise: {referral_available: false, request_type: null}

  - clauses: [BRA-ROUTE-06]
    concerns:
      any:
        - all:
            - {fact: discharge_application_issued_on, absent: false}
            - any: [{fact: facts_known_to, absent: true}, {fact: request_type, is: care_order_discharge}]
        # Proceedings of another kind need no hearing. Those of a stored child are its care proceedings.
        - all:
            - {fact: facts_known_to, absent: true}
            - {fact: proceedings_issued_on, absent: false}
            - any: [{fact: request_type, is: care_order_discharge}, {fact: panel_hearings, absent: false}]
    responsible: social_worker
    rule:
      must_be_recorded:
        requires: {any: [{not: {fact: discharge_issued_on, on_or_before: as_of}}, {fact: discharge_heard_in_time, is: true}]}
        flag: discharge_without_panel
        since: discharge_issued_on
        returns: {raised: discharge_without_panel}

  - clauses: [BRA-ROUTE-07]
    concerns: {not: *child}
    responsible: social_worker
    when: {any: [{fact: request_type, is: final_care_plan}, {fact: request_type, known: false}]}
    rule:
      target_sitting:
        earliest: {last_before: decision_making_review_date}
        booked: panel_date
        flag_non_working_day: non_working_day
        returns:
          target: latest_panel_on
          papers_due: paperwork_due_at
          non_working_day: non_working_day
          advised_papers_due: advised_due_at
          in_time: in_time
    otherwise: {latest_panel_on: null, paperwork_due_at: null, non_working_day: null, in_time: null}

  - clauses: [BRA-ROUTE-08]
    concerns:
      any:
        - {fact: request_type, is: special_guardianship_support}
        - {fact: parts, absent: false}
        - {fact: decided_parts, absent: false}
        - {fact: decisions, has_member: [part]}
        - {fact: panel_decisions, has_member: [part]}
        - {fact: sgo_support_plan, absent: false}
        - {fact: sgo_financial_package, absent: false}
        - {fact: sgo_part_decided_on, known: true}
    when: {any: [{fact: request_type, is: special_guardianship_support}, {fact: request_type, known: false}]}
    rule:
      checklist:
        given: &parts [parts, decided_parts, decisions, panel_decisions, sgo_parts_decided]
        required: [sgo_support_plan, sgo_financial_package]
        returns: {complete: complete, missing: missing_parts}
    otherwise: {complete: null, missing_parts: []}

  - clauses: [BRA-ROUTE-09]
    concerns:
      any:
        - {fact: routes, absent: false}
        - {fact: routes_considered, absent: false}
        - {fact: routes_not_applicable, absent: false}
        - {fact: return_home, absent: false}
        - {fact: adoption, absent: false}
        - {fact: special_guardianship, absent: false}
        - {fact: family_and_friends, absent: false}
        - {fact: child_arrangements, absent: false}
        - {fact: permanent_fostering, absent: false}
        - {fact: meeting_options, absent: false}
    also: [plan_check]
    responsible: social_worker
    rule:
      checklist:
        given: [routes, routes_considered, routes_not_applicable, considered, meeting_options]
        # One row of the planning meeting form covers three routes.
        required:
          - return_home
          - adoption
          - {item: special_guardianship, any_of: [special_guardianship, family_and_friends_cao_or_sgo]}
          - {item: family_and_friends, any_of: [family_and_friends, family_and_friends_cao_or_sgo]}
          - {item: child_arrangements, any_of: [child_arrangements, family_and_friends_cao_or_sgo]}
          - permanent_fostering
        returns: {complete: all_considered, missing: routes_outstanding}
    unmet: [{result: all_considered, flag: routes_not_considered, when: &stored {fact: facts_known_to, absent: false}}]

  # Rules for stored records: see recorded.yaml.
  - clauses: [BRA-ROUTE-01]
    concerns: &start_of_care
      all:
        - *child
        - *tracked
        - {fact: looked_after, is: true}
        - not: {any: [*protected, {fact: legal_status, is: remand}]}
        - not: {fact: [gateway_form_on, gateway_decision_on, plo_threshold_decision_on], recorded: true}
    when: *start_of_care
    creates: {kind: action, occasion: became_looked_after_on}
    rule:
      create_actions:
        actions: [{action: record_gateway_decision, responsible: social_worker, with: {form: legal_gateway_decision}}]

  - clauses: [BRA-ROUTE-01]
    responsible: social_worker
    message: This matter is for the Legal Gateway Panel.
    when: {all: [*stored, {fact: panel, is: permanence_panel}]}
    rule:
      must_be_recorded:
        requires: {not: {fact: matter, one_of: [plo_process, care_proceedings, section_20_request, police_protection]}}
        flag: wrong_forum

  - &residential_approval
    clauses: [BRA-ROUTE-04]
    also: [exceptions]
    responsible: social_worker
    step: once
    message: The residential placement is long-term, and the panel has not approved it.
    matter: residential_permanence
    next_step: Book the residential placement on the Permanence Panel.
    book_as: [residential_match]
    when:
      all:
        - &not_approved
          all:
            - *child
            - {fact: placement_type, is: residential}
            - {fact: residential_match_approved_on, known: false}
        - *tracked
        - not: &planned_for_long
            any:
              - {fact: long_term_residential, is: true}
              - {fact: planned_months, at_least: long_term_length.amount}
              - {fact: planned_end_on, on_or_after: {fact: placement_started_on, offset: long_term_length}}
    rule:
      threshold: {anchor: placement_started_on, limit: long_term_length, comparison: at_least, flag: match_not_approved}

  - <<: *residential_approval
    when: {all: [*not_approved, *planned_for_long]}
    rule:
      threshold: {anchor: placement_started_on, limit: 0 calendar_days, comparison: at_least, flag: match_not_approved}

  - clauses: [BRA-ROUTE-07]
    responsible: social_worker
    when: {all: [*stored, {fact: request_type, is: final_care_plan}]}
    rule:
      must_be_recorded:
        requires: {not: {fact: panel_date, on_or_after: decision_making_review_date}}
        flag: too_late_for_review

  # A hearing more than three months earlier was about another final care plan.
  - clauses: [BRA-ROUTE-07]
    responsible: social_worker
    concerns: &review_is_set {all: [*child, {fact: decision_making_review_date, known: true}]}
    when:
      all:
        - *review_is_set
        - not: {fact: final_care_plan_panel_on, on_or_after: {fact: decision_making_review_date, offset: -3 calendar_months}}
    creates: {kind: action, code: book_final_care_plan, due: last_sitting_before_review_on, occasion: decision_making_review_date}
    rule:
      target_sitting:
        earliest: {last_before: decision_making_review_date}
        returns: {target: last_sitting_before_review_on}

  - clauses: [BRA-ROUTE-07]
    responsible: social_worker
    message: The review that decides on the final care plan has come, and the panel has not checked the plan.
    step: once
    concerns: *review_is_set
    when: {all: [*review_is_set, {fact: decision_making_review_date, on_or_before: as_of}]}
    rule:
      must_be_recorded:
        requires: {fact: final_care_plan_heard_on, on_or_after: {fact: decision_making_review_date, offset: -3 calendar_months}}
        flag: too_late_for_review
        since: decision_making_review_date

  - &undecided_part
    clauses: [BRA-ROUTE-08]
    also: [exceptions]
    responsible: social_worker
    message: The panel has decided only one part of the special guardianship request.
    matter: special_guardianship_support
    next_step: Bring the support plan to the Permanence Panel.
    book_as: [special_guardianship_support]
    step: once
    repeats: {since: sgo_part_decided_on}
    when:
      all:
        - *child
        - {fact: sgo_part_decided_on, known: true}
        - not: {fact: looked_after, is: false}
        - not:
            all:
              - {fact: plan_written_on, after: sgo_part_decided_on}
              - {fact: option, known: true}
              - not: {fact: option, one_of: [special_guardianship, family_and_friends, care_order_with_move_to_sgo_or_cao]}
    rule:
      checklist: {given: *parts, required: [sgo_support_plan], flag: sgo_part_undecided}

  - <<: *undecided_part
    matter: sgo_financial_assessment
    next_step: Bring the financial package to the Permanence Panel.
    book_as: [sgo_financial_assessment]
    rule:
      checklist: {given: *parts, required: [sgo_financial_package], flag: sgo_part_undecided}
