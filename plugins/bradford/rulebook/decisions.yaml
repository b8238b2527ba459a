# The possible outcomes, who decides, and who may receive the minutes.

clauses:
  - id: BRA-DECISION-01
    at: Terms of Reference (App. 5), Decision Making
    topic: decision
    kind: rule
    says: The social work service decides a final care plan. The panel checks its quality, and cannot approve or reject it.
    reading: For every other request, the possible outcomes depend on the panel's function for that request
      (BRA-DECISION-04).
  - id: BRA-DECISION-02
    at: Terms of Reference (App. 5), Decision Making
    topic: decision
    kind: rule
    says: The panel decides on the basis of its members' views. If they do not agree, the chair decides after hearing them.
    reading: >-
      There is no vote: if one member disagrees, there is no consensus. A delegated chair decides in the same way. The
      decision cannot be recorded until both the members' views and the chair's decision are entered.
  - id: BRA-DECISION-03
    at: Terms of Reference (App. 5), Decision Making
    topic: decision
    kind: rule
    says: Panel decisions must be followed except in exceptional circumstances. Before a plan changes or a decision is not
      followed, the Service Manager discusses it with the Head of Service who chaired, and the panel administrator is
      informed.
    reading: If a delegated chair led the sitting, the discussion is with the Head of Service who normally chairs. A
      complete form replaces an incomplete one about the same day.
  - id: BRA-DECISION-04
    at: Terms of Reference (App. 5), Purpose; Decision Making (values not listed)
    topic: decision
    kind: data
    says: The record of each case shows the outcome, who decided, the reasons and the follow-up.
    reading: The policy does not list outcomes. The outcomes here follow from the panel's function for each type of request.
    held_in:
      - operation: {operation: recordDecision, member: /outcome}
      - operation: {operation: recordDecision, member: /decidedBy}
      - operation: {operation: recordDecision, member: /consensus}
      - operation: {operation: recordDecision, member: /memberViews}
      - operation: {operation: recordDecision, member: /rationale}
      - operation: {operation: recordDecision, member: /conditions}
      - operation: {operation: recordDecision, member: /actions}
      - entries:
          clause: BRA-DECISION-01
          entries: [approved, rejected, deferred, agreed, not_agreed, quality_assured, returned_for_further_work, noted,
            actions_set, escalated, advice_given, resolved]
      - codes:
          list: panel_functions
          codes: [approve, agree, quality_assure, consider, advise_and_recommend, resolve, escalate]
    values:
      outcomes_by_function:
        approve: [approved, rejected, deferred]
        agree: [agreed, not_agreed, deferred]
        quality_assure: [quality_assured, returned_for_further_work, deferred]
        consider: [noted, actions_set, escalated, deferred]
        advise_and_recommend: [advice_given, deferred]
        resolve: [resolved, actions_set, deferred]
        escalate: [escalated, deferred]
      fields: [outcome, decided_by, consensus, member_views, rationale, conditions, actions]
  - id: BRA-CONFIDENTIALITY-01
    at: Terms of Reference (App. 5), Confidentiality
    topic: confidentiality
    kind: rule
    says: The panel's minutes may be shared with a third party only after legal advice and with the chair's consent.
    reading: Panel members, support staff and the three people who receive the minutes are not third parties.
  - id: BRA-DECISION-05
    at: '6.3.8'
    topic: decision
    kind: rule
    says: Only the fostering agency's decision maker may endorse an early permanence placement.
    reading: If the record does not say who endorsed the placement, the person who decided is treated as having endorsed it.
      The endorsement is recorded as a decision outside panel on early_permanence_consideration.
    when:
      all:
        - &child {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}
        - {any: [{fact: records_known_to, absent: true}, {fact: steps_tracked_from, known: true}]}
        - {fact: fostering_for_adoption_from, recorded: true}
    requires: {any: [{fact: early_permanence_endorsed_on, recorded: true}, {fact: endorsed_by_role, is: fostering_agency_decision_maker}]}
    since: fostering_for_adoption_from
    after_care: true
    flag: early_permanence_not_endorsed
    responsible: social_worker
    message: The child lives with carers who may adopt, and the fostering agency's decision maker has not endorsed it.
    matter: early_permanence
    next_step: Ask the fostering agency's decision maker to endorse the placement.
    long: {if_unknown: ignore, step: once, states: {recorded_in: {decision: early_permanence_consideration}}}
  - id: BRA-DECISION-06
    at: '6.3.9'
    topic: decision
    kind: rule
    says: The fostering decision maker may allow approved adopters to foster one named child temporarily. This must be in
      the child's interests, and both the carers and the arrangement must have been assessed.
    reading: If a different decision maker is recorded, that is also listed as a missing requirement.

forms:
  - code: departure_from_decision
    title: Change of plan, or a decision of the panel that is not followed
    clauses: [BRA-DECISION-03]
    schema:
      type: object
      additionalProperties: false
      required: [departure, aroseOn]
      properties:
        departure: {type: string, enum: [change_of_plan, non_compliance], description: 'Whether the plan changes, or the decision is not followed'}
        aroseOn: {type: string, format: date, description: Day on which it arose}
        exceptionalCircumstances: {type: string, minLength: 1, maxLength: 4000, description: Why the decision is not followed}
        discussedWithChairOn: {type: string, format: date, description: Day on which the Service Manager talked to the Head of Service who chaired}
        administratorToldOn: {type: string, format: date, description: Day on which the panel administrator was informed}

derived:
  first_unsettled_departure_on:
    means: The day of the first departure that no form shows with every step.
    first: date
    of: open_departures
    where: [{not: {member: entry, among: settled_departures}}]
    if_unknown: ignore
  departure_open_from:
    means: The day from which a departure from a decision has lacked a step.
    first_of: [{when: {fact: open_departures, at_least: 1}, fact: first_unsettled_departure_on}, open_departure_on]
    if_unknown: ignore

rules:
  # The panel's function for a request (BRA-ROUTE-02) sets the outcomes (BRA-DECISION-04).
  - clauses: [BRA-DECISION-01]
    when:
      fact: request_type
      one_of: [permanent_fostering_match, residential_match, care_order_discharge, special_guardianship_support,
        sgo_financial_assessment, final_care_plan, exception_report, connected_person_placement_review,
        care_planning_advice, obstacle_resolution, drift_escalation]
    rule:
      closed_list:
        fact: outcome
        allowed_by:
          fact: request_type
          lists:
            final_care_plan: [quality_assured, returned_for_further_work, deferred]
            permanent_fostering_match: [approved, rejected, deferred]
            residential_match: [approved, rejected, deferred]
            care_order_discharge: [approved, rejected, deferred]
            special_guardianship_support: [agreed, not_agreed, deferred]
            sgo_financial_assessment: [agreed, not_agreed, deferred]
            exception_report: [noted, actions_set, escalated, deferred]
            connected_person_placement_review: [noted, actions_set, escalated, deferred]
            care_planning_advice: [advice_given, deferred]
            obstacle_resolution: [resolved, actions_set, deferred]
            drift_escalation: [escalated, deferred]
        error: outcome_not_allowed
        returns: {accepted: accepted, error: error, allowed: outcomes}

  # Consensus, or the chair after hearing the views: see src/rules/chair_decision.rs.
  - clauses: [BRA-DECISION-02]
    concerns:
      any:
        - {fact: consensus, absent: false}
        - {fact: member_views, absent: false}
        - {fact: dissenting_members, absent: false}
        - {fact: chair_decision, absent: false}
    responsible: panel_chair
    rule:
      coded:
        name: chair_decision
        reads: [consensus, member_views, dissenting_members, chair, present, chair_decision, outcome, request_type]
        returns: [accepted, decided_by, chair, outcome, consensus, error]

  - clauses: [BRA-DECISION-03]
    concerns:
      any:
        - {fact: variation, absent: false}
        - {fact: non_compliance, absent: false}
        - {fact: change_of_plan, absent: false}
        - {fact: discussed_by_service_manager_with_head_of_service, absent: false}
        - {fact: panel_administrator_notified, absent: false}
    responsible: service_manager
    rule:
      checklist:
        given: [steps, steps_done]
        required: &variation_steps
          - {item: exceptional_reason, when: {any: [{fact: variation, is: non_compliance}, {fact: trigger, is: non_compliance}, {fact: non_compliance, yes: true}]}}
          - discussed_by_service_manager_with_head_of_service
          - panel_administrator_notified
        returns: {complete: variation_complete, missing: missing_steps}
    unmet: [{result: variation_complete, flag: variation_incomplete}]

  - clauses: [BRA-DECISION-05]
    concerns: {fact: endorsed_by_role, absent: false}
    when: {fact: endorsed_by_role, known: true}
    rule:
      closed_list:
        fact: endorsed_by_role
        allowed: [fostering_agency_decision_maker]
        error: decision_maker_not_authorised
        returns: {accepted: accepted, in_list: endorsed, error: error}

  # In a question to this clause alone, the decision maker is treated as the endorser. Other decisions are not checked.
  - clauses: [BRA-DECISION-05]
    concerns:
      any:
        - {fact: endorsed_by_role, absent: false}
        - &endorses
          all:
            - {fact: facts_known_to, absent: false}
            - {fact: request_type, is: early_permanence_consideration}
            - {fact: outcome, one_of: [approved, ratified, agreed, supported]}
    when: {all: [{fact: endorsed_by_role, absent: true}, {fact: decided_by, known: true}]}
    rule:
      closed_list:
        fact: decided_by
        allowed: [fostering_agency_decision_maker]
        error: decision_maker_not_authorised
        returns: {accepted: accepted, in_list: endorsed, error: error}

  - clauses: [BRA-DECISION-05]
    concerns: {fact: endorsed_by_role, absent: false}
    when: {all: [{fact: endorsed_by_role, known: false}, {not: {all: [{fact: endorsed_by_role, absent: true}, {fact: decided_by, known: true}]}}]}
    rule:
      lookup:
        rows: [{gives: {accepted: null, endorsed: false, error: null}}]

  - clauses: [BRA-DECISION-06]
    concerns:
      any:
        - {fact: approved_prospective_adopter, absent: false}
        - {fact: named_child, absent: false}
        - {fact: in_childs_best_interests, absent: false}
        - {fact: suitability_assessed, absent: false}
        - {fact: arrangements_safeguard_and_meet_care_plan, absent: false}
        - all: [{fact: requirements_met, absent: false}, {any: [{fact: facts_known_to, absent: true}, *endorses]}]
        - all: [*endorses, {fact: early_permanence_carer_kind, is: foster_to_adopt_carers}]
    responsible: fostering_agency_decision_maker
    rule:
      checklist:
        given: [requirements_met]
        required:
          - approved_prospective_adopter
          - named_child
          - in_childs_best_interests
          - suitability_assessed
          - arrangements_safeguard_and_meet_care_plan
          # Missing only if a different decision maker is recorded.
          - item: fostering_agency_decision_maker
            when: {fact: decided_by, known: true}
            met_when: {fact: decided_by, is: fostering_agency_decision_maker}
        returns: {complete: approvable, missing: missing_requirements}
    unmet: [{result: approvable, flag: requirement_missing}]

  # The same for the last stored approval, so that the child stays on the list.
  - clauses: [BRA-DECISION-06]
    also: [exceptions]
    concerns: &approved_for_one_child
      all:
        - {fact: request_type, absent: true}
        - {fact: temporary_approval_on, known: true}
        - any: [{fact: temporary_approval_requirements, known: true}, {fact: early_permanence_carer_kind, is: foster_to_adopt_carers}]
    when: *approved_for_one_child
    responsible: fostering_agency_decision_maker
    matter: temporary_approval
    next_step: Give the approval again when the carers and the arrangement have been assessed.
    states: {recorded_in: {decision: early_permanence_consideration}}
    rule:
      checklist:
        given: [temporary_approval_requirements]
        required: [approved_prospective_adopter, named_child, in_childs_best_interests, suitability_assessed,
          arrangements_safeguard_and_meet_care_plan]
        flag: requirement_missing

  - clauses: [BRA-CONFIDENTIALITY-01]
    concerns: {any: [{fact: legal_advice_taken, absent: false}, {fact: chair_consent, absent: false}]}
    when:
      not:
        fact: requested_by
        one_of: [head_of_service, through_care_service_manager, iro_manager, social_work_service_manager, court_consultant,
          placement_finding_hub, connected_persons_team_manager, local_authority_lawyer, panel_administrator, social_worker,
          team_manager, service_manager, resources_service_manager, panel_chair, chair, minute_taker]
    rule:
      requirements:
        all:
          - {reason: no_legal_advice, requires: {fact: legal_advice_taken, yes: true}}
          - {reason: no_chair_consent, requires: {fact: chair_consent, yes: true}}
        returns: {met: disclosure_allowed, reasons: reasons}
    otherwise: {disclosure_allowed: true}

  # Rules for stored records: see recorded.yaml.
  - &departure
    clauses: [BRA-DECISION-03]
    also: [exceptions, plan_check]
    responsible: service_manager
    message: A plan changes or a decision of the panel is not followed, and a required step is missing.
    matter: departure_from_decision
    next_step: Talk to the Head of Service who chaired, inform the panel administrator, and record both and any exceptional reason.
    states: {recorded_in: {form: departure_from_decision}}
    when: {all: [*child, {fact: departure_open_from, known: true}]}
    rule:
      threshold: {anchor: departure_open_from, limit: 0 calendar_days, comparison: at_least, flag: variation_incomplete}

  # The same if the facts are entered directly.
  - <<: *departure
    also: [exceptions]
    when: {all: [*child, {any: [{fact: variation, known: true}, {fact: non_compliance, is: true}, {fact: change_of_plan, is: true}]}]}
    rule:
      checklist: {required: *variation_steps, flag: variation_incomplete}
