# Urgent decisions and urgent discussions. The panel itself decides nothing outside its sittings.

clauses:
  - id: BRA-URGENT-DECISION-01
    at: '7.1'
    topic: urgent_decision
    kind: rule
    says: The Legal Gateway Panel decides that the threshold is met; in an urgent case the Head of Service may decide. Only
      a decision by one of these starts the {first_meeting_limit}.
    reading: An urgent decision does not need ratification. A decision by a Head of Service counts unless it is recorded as
      not urgent. The period starts on the day of the first decision. If no other day is known, the day of the Legal Gateway
      Panel's decision is used.
  - id: BRA-URGENT-DECISION-02
    at: '6.3.4'
    topic: urgent_decision
    kind: rule
    says: When a foster carer asks to adopt the child in their care, three parties discuss the request urgently.
    reading: The policy sets no time limit, so the step is outstanding until all three have discussed it. The abbreviation
      next to the fostering team manager is read as the carer's supervising social worker, who may attend instead. The
      request ends when the child leaves that carer.
    when:
      all:
        - {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}
        - {fact: adoption_requested_on, recorded: true}
        - not: {fact: adoption_requested_on, before: placement_started_on}
    requires:
      all:
        # A discussion before the request was about an earlier request.
        - not: {fact: discussed_on, before: adoption_requested_on}
        - {fact: participants, has: [child_social_work_service, social_worker]}
        - {fact: participants, has: one_adoption_family_finding_team_manager}
        - {fact: participants, has: [fostering_team_manager, supervising_social_worker]}
    since: adoption_requested_on
    earlier: counted
    after_care: true
    flag: adoption_request_not_discussed
    responsible: social_worker
    message: The foster carer has asked to adopt the child, and the three services have not all discussed it.
    matter: carer_request_to_adopt
    next_step: Discuss the request at once with One Adoption's family finding manager and the fostering service.
    long: {if_unknown: ignore}

rules:
  - clauses: [BRA-URGENT-DECISION-01]
    concerns:
      any:
        - {fact: decision_source, absent: false}
        - {fact: decided_by, absent: false}
        - {fact: plo_threshold_decision_on, absent: false}
    also: [checkpoints]
    when:
      all:
        # A future decision, or one that is known not to have been made, does not start the period.
        - any: [{fact: plo_threshold_decision_on, absent: true}, {fact: plo_threshold_decision_on, known: true}]
        - any:
            - {fact: decision_source, one_of: [legal_gateway_panel, head_of_service_urgent]}
            - all:
                - {fact: decision_source, known: false}
                - any:
                    - {fact: decided_by, one_of: [legal_gateway_panel, head_of_service_urgent]}
                    - all: [{fact: decided_by, is: head_of_service}, {not: {fact: urgent, is: false}}]
    rule:
      due_date:
        from:
          - {fact: plo_threshold_decision_on, offset: first_meeting_limit}
          - {fact: decided_on, offset: first_meeting_limit}
          - {fact: gateway_decision_on, offset: first_meeting_limit}
        returns: {due: first_planning_meeting_due_on}
    states: {clock_started: true}
    otherwise: {clock_started: false}

  # The supervising social worker may attend instead of the fostering team manager.
  - clauses: [BRA-URGENT-DECISION-02]
    concerns: {fact: participants, absent: false}
    also: [checkpoints]
    responsible: social_worker
    # A future discussion has not been held yet.
    when: {any: [{fact: discussed_on, absent: true}, {fact: discussed_on, known: true}]}
    rule:
      checklist:
        given: [participants, attended, present]
        required:
          - {item: child_social_work_service, any_of: [child_social_work_service, social_worker]}
          - one_adoption_family_finding_team_manager
          - {any_of: [fostering_team_manager, supervising_social_worker]}
        returns: {complete: discussion_complete, missing: missing_participants}
    otherwise:
      discussion_complete: false
      missing_participants: [child_social_work_service, one_adoption_family_finding_team_manager, fostering_team_manager|supervising_social_worker]
