# What is assessed, and the family meetings and early actions that go with it.

clauses:
  - id: BRA-ASSESSMENT-01
    at: '6.1.2'
    topic: assessment
    kind: data
    says: The assessment and the plan cover stability, needs, contact and identity, and support.
    held_in:
      - form:
          form: permanence_plan
          fields: [stability, currentAndFutureNeeds, implicationsContactIdentity, supportNeedsChild, supportNeedsPlacement]
    values:
      considerations: [stability, current_and_future_needs, implications_contact_identity, support_needs_child, support_needs_placement]
  - id: BRA-ASSESSMENT-02
    at: '6.1.1; 6.1.3'
    topic: assessment
    kind: text
    says: Work to keep a family together comes first and is balanced against the risk. Families and their networks are
      involved wherever possible.
  - id: BRA-ASSESSMENT-03
    at: '6.1.4'
    topic: assessment
    kind: data
    says: A family group conference or a Signs of Safety family meeting should be held as early as possible.
    held_in:
      - form: {form: family_group_conference, fields: [referredOn, heldOn, childTookPart, potentialCarersIdentified]}
      - form: {form: signs_of_safety_family_meeting, fields: [referredOn, heldOn, childTookPart, potentialCarersIdentified]}
    values:
      record: [family_group_conference, signs_of_safety_family_meeting]
      fields: [referred_on, held_on, child_took_part, potential_carers_identified]
  - id: BRA-ASSESSMENT-04
    at: App. 2, opening
    topic: assessment
    kind: rule
    says: Five early actions are expected for a child in the Public Law Outline (PLO) process or under section 20.
    reading: A sibling assessment is expected unless the child has no siblings. A risk assessment is expected only if it is
      marked as appropriate. One completed viability assessment is enough, and it may be recorded on the planning meeting's
      form.

forms:
  - code: family_group_conference
    title: Family group conference
    clauses: [BRA-ASSESSMENT-03]
    schema: &family_meeting
      type: object
      additionalProperties: false
      required: [referredOn]
      properties:
        referredOn: {type: string, format: date, description: Day of the referral}
        heldOn: {type: string, format: date, description: Day on which it was held}
        childTookPart: {type: boolean, description: Whether the child took part}
        potentialCarersIdentified:
          type: array
          maxItems: 50
          description: Possible carers who were identified
          items: {type: string, minLength: 1, maxLength: 200}

  - code: signs_of_safety_family_meeting
    title: Signs of Safety family meeting
    clauses: [BRA-ASSESSMENT-03]
    schema: *family_meeting

derived:
  viability_assessments_on_form:
    means: The number of possible carers whose viability assessment a planning meeting recorded as complete.
    count: potential_carers
    where: [{member: viability_completed_on, on_or_before: as_of}]
    if_unknown: ignore

rules:
  - clauses: [BRA-ASSESSMENT-04]
    concerns:
      any:
        - {fact: actions, absent: false}
        - {fact: actions_done, absent: false}
        - {fact: legal_status, one_of: [plo, section_20]}
        - {fact: in_pre_proceedings, is: true}
        - all: [{fact: facts_known_to, absent: false}, {fact: plo_threshold_decision_on, known: true}]
    responsible: social_worker
    when:
      any:
        - {fact: legal_status, one_of: [plo, section_20]}
        - {fact: in_pre_proceedings, is: true}
        - {fact: legal_status, known: false}
    rule:
      checklist:
        given: [actions, actions_done]
        required:
          - family_group_conference_referral
          - parenting_assessment
          - item: sibling_assessment
            when: &may_have_siblings
              not:
                any:
                  - {fact: has_siblings, is: false}
                  - {fact: sibling_group, is: false}
                  - {fact: siblings, is: false}
                  - {fact: siblings, at_most: 0}
                  - all: [{fact: siblings, known: false}, {fact: siblings, absent: false}]
          - item: connected_carer_viability
            when: &no_viability_on_form {not: {fact: viability_assessments_on_form, at_least: 1}}
          - {item: risk_assessment, when: {fact: risk_assessment_appropriate, is: true}}
        returns: {missing: missing_actions}
    otherwise: {missing_actions: []}

  # Each action that no record shows is a task. The policy sets no due date for them.
  - clauses: [BRA-ASSESSMENT-04]
    responsible: social_worker
    when:
      all:
        - &child {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}
        - {fact: plo_threshold_decision_on, known: true}
    creates: {kind: action, occasion: plo_threshold_decision_on}
    rule: &early_actions
      create_actions:
        actions:
          - action: family_group_conference_referral
            responsible: social_worker
            when: {all: [{fact: family_group_conference_referral, yes: false}, {not: {fact: actions_done, contains: family_group_conference_referral}}]}
          - action: parenting_assessment
            responsible: social_worker
            when: {all: [{fact: parenting_assessment, yes: false}, {not: {fact: actions_done, contains: parenting_assessment}}]}
          - action: sibling_assessment
            responsible: social_worker
            when: {all: [*may_have_siblings, {fact: sibling_assessment, yes: false}, {not: {fact: actions_done, contains: sibling_assessment}}]}
          - action: connected_carer_viability
            responsible: social_worker
            when: {all: [*no_viability_on_form, {fact: connected_carer_viability, yes: false}, {not: {fact: actions_done, contains: connected_carer_viability}}]}
          - action: risk_assessment
            responsible: social_worker
            when: {all: [{fact: risk_assessment_appropriate, is: true}, {fact: risk_assessment, yes: false}, {not: {fact: actions_done, contains: risk_assessment}}]}

  - clauses: [BRA-ASSESSMENT-04]
    responsible: social_worker
    when:
      all:
        - *child
        - {any: [{fact: records_known_to, absent: true}, {fact: steps_tracked_from, known: true}]}
        - {fact: legal_status, is: section_20}
        - {fact: plo_threshold_decision_on, known: false}
    creates: {kind: action, occasion: became_looked_after_on}
    rule: *early_actions
