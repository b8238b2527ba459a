# What the panel may decide, what must be decided there, and the one thing that may be decided outside it.

clauses:
- id: DER-ROUTE-04
  at: "Policy Scope, para 2"
  topic: decision
  kind: rule
  says: >-
    From January 2025, only the Permanence Panel decides on permanence for a child with foster carers. This applies to
    Derby's own carers and to agency carers.
  reading: >-
    The policy gives only the month, so the rule applies to decisions from 1 January 2025. The policy makes one
    exception: a Special Guardianship support plan that a Head of Service decides outside panel. A permanent fostering
    match or plan is covered even if the provider is not recorded. A placement that is recorded as long-term needs the
    panel's approval of the match.
  values:
    effective_from: &effective_from "2025-01-01"
    provider_types: [in_house, ifa]
    required_forum: permanence_panel
  long_term_home_needs: permanent_fostering_match
  when: { fact: made_long_term_on, on_or_after: *effective_from }
  since: made_long_term_on
  flag: must_be_heard_at_panel
  responsible: team_manager
  message: The placement is recorded as long-term fostering, and the Permanence Panel has not approved the match.
  matter: permanent_fostering_panel
  next_step: Book the match onto the next Permanence Panel.

- id: DER-URGENT-01
  at: "Permanency Panel, para after first list"
  topic: urgent_decision
  kind: rule
  says: >-
    A Head of Service may decide a Special Guardianship support plan that cannot wait for panel, for example because of
    a court timetable. Nothing else may be decided outside panel.
  reading: >-
    Any Head of Service may decide, but a deputy may not. The request type is checked first, then the decision maker,
    then the reason. If the decision maker or the request type is missing, the decision is refused, and the finding is
    marked as uncertain. The rule does not apply to decisions made at panel.
  values:
    request_types: [special_guardianship_support]
    decision_makers: [head_of_service, head_of_service_specialist_services]

- id: DER-URGENT-02
  at: "Permanency Panel, para after first list"
  topic: urgent_decision
  kind: rule
  says: Decisions outside panel are exceptional. Each one states its reason, and they are counted.
  reading: >-
    The reason is required. The policy sets no maximum number. In a list of decisions, only those marked as made outside
    panel are counted.

- id: DER-RETROSPECTIVE-01
  at: "Permanency Panel, para after first list"
  topic: retrospective
  kind: data
  says: A decision made outside panel does not need to be ratified by the panel.
  reading: >-
    The policy does not mention ratification, so no agenda item is created. The decision stays on the child's record and
    is included in the count.
  held_in:
    - values: { names: [retrospective_ratification_required] }
    - operation: { operation: recordUrgentDecision, member: /decidedOn }
  values:
    retrospective_ratification_required: false

- id: DER-DECISION-01
  at: "Permanency Panel, after standard documents"
  topic: decision
  kind: rule
  says: The panel approves, rejects or defers a case. No other outcome is allowed.
  values:
    outcomes: [approved, rejected, deferred]

- id: DER-DECISION-02
  at: "Permanency Panel, after standard documents"
  topic: decision
  kind: text
  says: Every decision must serve the child's best interests.

rules:
  # In force since January 2025. A decision outside panel that the policy allows is not a breach.
  - clauses: [DER-ROUTE-04]
    when:
      all:
        - any:
            - { fact: provider_type, one_of: [in_house, ifa] }
            - all:
                - { fact: provider_type, absent: true }
                - any:
                    - { fact: request_type, is: permanent_fostering_match }
                    - { fact: option, is: permanent_fostering }
        - { fact: decided_on, on_or_after: *effective_from }
        - not:
            all:
              - { fact: request_type, is: special_guardianship_support }
              - { fact: decided_by, one_of: [head_of_service, head_of_service_specialist_services] }
    settled_by: [provider_type]
    states: { required_forum: permanence_panel }
    message: Permanence for a child with foster carers is decided at the Permanence Panel.
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - { fact: decided_outside_panel, is: true }
              - all:
                  - { fact: forum, known: true }
                  - not: { fact: forum, one_of: [permanence_panel, permanency_panel, panel] }
              - all:
                  - { fact: forum, known: false }
                  - { fact: panel, known: true }
                  - { fact: panel, is_not: permanence_panel }
              # If the forum is not given, the decision maker shows whether the panel decided.
              - all:
                  - not: { fact: decided_outside_panel, is: false }
                  - { fact: forum, known: false }
                  - { fact: panel, known: false }
                  - { fact: decided_by, known: true }
                  - not: { fact: decided_by, one_of: [permanence_panel, permanency_panel, panel, panel_chair] }
        flag: must_be_heard_at_panel
        since: decided_on

  - clauses: [DER-DECISION-01]
    rule:
      closed_list:
        fact: outcome
        allowed: [approved, rejected, deferred]
        error: outcome_not_allowed
        returns: { accepted: accepted, error: error, allowed: outcomes }

  # A decision outside panel is checked in order: first the request type ...
  - clauses: [DER-URGENT-01]
    concerns: &some_decision
      any:
        - { fact: decided_outside_panel, absent: false }
        - { fact: request_type, absent: false }
        - { fact: decided_by, absent: false }
        - { fact: decided_on, absent: false }
        - { fact: reason, absent: false }
    when: &outside_panel { not: { fact: decided_outside_panel, is: false } }
    otherwise: &at_panel { accepted: true, error: null }
    rule:
      closed_list:
        fact: request_type
        allowed: [special_guardianship_support]
        needed_when: *outside_panel
        error: urgent_decision_not_allowed
        returns: { accepted: accepted, error: error }
  # ... then who decides ...
  - clauses: [DER-URGENT-01]
    concerns: *some_decision
    when:
      all:
        - *outside_panel
        - not: { fact: request_type, is_not: special_guardianship_support }
    message: Only a Head of Service may decide outside panel.
    rule:
      closed_list:
        fact: decided_by
        allowed: [head_of_service, head_of_service_specialist_services]
        needed_when: *outside_panel
        error: decision_maker_not_authorised
        returns: { accepted: accepted, error: error }
  # ... and only then the reason.
  - clauses: [DER-URGENT-02]
    when:
      all:
        - *outside_panel
        - not: { fact: request_type, is_not: special_guardianship_support }
        - any:
            - { fact: decided_by, absent: true }
            - { fact: decided_by, one_of: [head_of_service, head_of_service_specialist_services] }
        - any:
            - all:
                - { fact: out_of_panel_decisions, absent: true }
                - { fact: panel_decisions, absent: true }
            - { fact: request_type, known: true }
            - { fact: decided_by, known: true }
            - { fact: reason, absent: false }
    message: A decision outside panel must state why it could not wait.
    rule:
      must_be_recorded:
        requires: { fact: reason, known: true }
        flag: urgent_reason_missing
        effect: block
        returns: { accepted: accepted, error: error }
  # Decisions outside panel can be in either list.
  - clauses: [DER-URGENT-02]
    also: [reports]
    concerns: &decisions_given
      any:
        - { fact: out_of_panel_decisions, absent: false }
        - { fact: panel_decisions, absent: false }
    when: *decisions_given
    rule:
      count:
        events: out_of_panel_decisions
        also_in: panel_decisions
        marked: decided_outside_panel
        on: decided_on
        returns: out_of_panel_decision_count
