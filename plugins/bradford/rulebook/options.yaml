# The permanence options, the related orders, and early permanence.

clauses:
  - id: BRA-OPTION-01
    at: '6 (first list)'
    topic: option
    kind: data
    says: There are six permanence options.
    held_in:
      - fact: {fact: option}
      - codes:
          list: options
          codes: [return_home, family_and_friends, adoption, permanent_fostering, residential, supported_independent_living]
      - form: {form: permanence_plan, fields: [option, contingencyOptions]}
    values:
      options: [return_home, family_and_friends, adoption, permanent_fostering, residential, supported_independent_living]
  - id: BRA-ORDER-01
    at: '6 (second list); App. 2'
    topic: order
    kind: data
    says: The policy lists five legal outcomes with the options, and mentions two further orders elsewhere.
    held_in:
      - fact:
          fact: legal_orders
          codes: [child_arrangements_order, special_guardianship_order, care_order, adoption_order, no_order, supervision_order,
            placement_order]
      - form: {form: permanence_plan, fields: [ordersSought]}
    values:
      orders: [child_arrangements_order, special_guardianship_order, care_order, adoption_order, no_order]
      also_used: [supervision_order, placement_order]
  - id: BRA-OPTION-02
    at: '6.2.3; 6.2.1'
    topic: option
    kind: rule
    says: Family or friends who care for a child permanently are expected to obtain parental responsibility through a court
      order. A placement under a Care Order alone is flagged.
    reading: A placement is permanent if the plan for these carers says so, or if it is coded as long-term. A plan that
      seeks such an order is not flagged.
  - id: BRA-OPTION-03
    at: '6.2.1-6.2.2'
    topic: option
    kind: text
    says: Relatives and friends should be sought actively. They need to understand the role, including parental
      responsibility, and contact must support the placement. Special guardians of previously looked-after children may ask
      for support.
  - id: BRA-OPTION-04
    at: '6.3.1-6.3.3'
    topic: option
    kind: text
    says: Adoption transfers parental responsibility permanently to the adopters. Support, including financial support, may
      be assessed after the order.
  - id: BRA-OPTION-05
    at: '6.3.5'
    topic: option
    kind: rule
    says: Early permanence must be considered whenever adoption is being considered and the council does not yet have
      authority to place the child.
    reading: Authority to place is a Placement Order in force or the parents' consent. Adoption also counts as being
      considered if early permanence is the plan or one of the options under discussion, but not if adoption is only a
      contingency. It is enough that one planning meeting considered early permanence.
  - id: BRA-OPTION-06
    at: '6.3.5'
    topic: option
    kind: data
    says: There are two types of early permanence carer.
    held_in:
      - fact: {fact: early_permanence_carer_kind, codes: [concurrent_carers, foster_to_adopt_carers]}
      - form: {form: permanence_plan, fields: [earlyPermanenceCarerKind]}
    values:
      kinds:
        - {code: concurrent_carers, meaning: approved to foster and to adopt}
        - {code: foster_to_adopt_carers, meaning: 'approved to adopt, and temporarily approved to foster'}
      option: early_permanence
  - id: BRA-OPTION-07
    at: '6.3.6'
    topic: option
    kind: data
    says: Four situations suggest that early permanence may be suitable.
    held_in:
      - fact:
          fact: early_permanence_situations
          codes: [earlier_children_placed_and_circumstances_unchanged, no_proactive_rehabilitation_plan_serious_ongoing_risk,
            first_child_no_proactive_return_plan, parents_may_want_adoption_without_formal_consent]
      - form: {form: permanence_plan, fields: [earlyPermanenceSituations]}
    values:
      situations: [earlier_children_placed_and_circumstances_unchanged, no_proactive_rehabilitation_plan_serious_ongoing_risk,
        first_child_no_proactive_return_plan, parents_may_want_adoption_without_formal_consent]
  - id: BRA-OPTION-08
    at: '6.3.7'
    topic: option
    kind: rule
    says: Early permanence is not considered for a child under section 20 who is likely to return to parents, family or
      friends.
  - id: BRA-OPTION-09
    at: '6.4.1'
    topic: option
    kind: text
    says: Fostering offers family life into adulthood. It suits older children who have close ties with their birth family.
    values:
      option: permanent_fostering
  - id: BRA-OPTION-15
    at: '6.7'
    topic: option
    kind: text
    says: Private fostering has a separate procedure and does not come to this panel.
    values:
      see: separate procedure

codes:
  early_permanence_situations:
    title: Situations that point to early permanence
    codes:
      earlier_children_placed_and_circumstances_unchanged: {label: Earlier children were placed and nothing has changed}
      no_proactive_rehabilitation_plan_serious_ongoing_risk: {label: 'No active plan to return home, and a serious ongoing risk'}
      first_child_no_proactive_return_plan: {label: First child and no active plan to return home}
      parents_may_want_adoption_without_formal_consent: {label: The parents may want adoption but have not consented}

derived:
  placement_order_is_listed:
    means: Whether the list of orders shows a Placement Order in force. For a child with a care history, it lists the orders sought.
    holds:
      all:
        - {fact: legal_orders, contains: placement_order}
        - not: {all: [&stored {fact: facts_known_to, absent: false}, {fact: legal_status, known: true}]}
    if_unknown: ignore
  meetings_on_early_permanence:
    means: The number of planning meetings that considered early permanence.
    count: options_at_meetings
    where: [{member: option, is: early_permanence}, {member: considered, is: true}]
    if_unknown: ignore

rules:
  - clauses: [BRA-OPTION-02]
    responsible: social_worker
    when:
      all:
        - any:
            - {fact: placement_type, is: connected_person}
            - all: [{fact: placement_type, absent: true}, {fact: lives_with_connected_people, is: true}]
        - any:
            - all:
                - {fact: placement_intended_as_permanent, yes: true}
                # A plan about earlier carers does not count.
                - any: [{fact: permanence_intended_on, known: false}, {fact: permanence_with_relatives_intended_on, known: true}]
            - all: [{fact: placement_intended_as_permanent, absent: true}, {fact: permanent, is: true}]
            - all: [*stored, {fact: matched, is: true}, {not: {fact: placement_intended_as_permanent, is: false}}]
    rule:
      must_be_recorded:
        requires:
          any:
            - {fact: legal_orders, contains: special_guardianship_order}
            - {fact: legal_orders, contains: child_arrangements_order}
            - {fact: legal_orders, contains: adoption_order}
            - {fact: order, one_of: [special_guardianship_order, child_arrangements_order, adoption_order]}
            - {fact: legal_status, one_of: [special_guardianship_order, child_arrangements_order, adoption_order]}
            - {fact: special_guardianship_order_on, yes: true}
            - {fact: child_arrangements_order_on, yes: true}
            - {fact: adoption_order_on, yes: true}
        flag: carer_parental_responsibility_expected
        returns: {raised: carer_parental_responsibility_expected}

  - clauses: [BRA-OPTION-05]
    rule:
      lookup:
        rows:
          - when: &adoption_without_authority
              all:
                - any:
                    - {fact: meeting_options, contains: adoption}
                    - {fact: adoption_under_consideration, yes: true}
                    - all: [{fact: adoption_under_consideration, absent: true}, {fact: adoption_being_considered, yes: true}]
                    - {fact: shobpa_decision, yes: true}
                    - {fact: shobpa_decision_on, known: true}
                    - {fact: option, one_of: [adoption, early_permanence, fostering_for_adoption]}
                    - {fact: options_considered, contains: adoption}
                    - {fact: options_considered, contains: early_permanence}
                    - {fact: options_considered, contains: fostering_for_adoption}
                - not:
                    all:
                      - any:
                          - {fact: placement_order_on, yes: true}
                          - {fact: placement_order_in_force, yes: true}
                          - {fact: legal_status, is: placement_order}
                          - {fact: placement_order_is_listed, is: true}
                      - {not: {fact: placement_order_revoked_on, known: true}}
                - {not: {fact: [parental_consent_to_adoption, adoption_consent_on], yes: true}}
            gives: {early_permanence_consideration_required: true}
        otherwise: {early_permanence_consideration_required: false}

  - clauses: [BRA-OPTION-08]
    rule:
      requirements:
        all:
          - reason: section_20_return_likely
            requires:
              not:
                all:
                  - {fact: legal_status, is: section_20}
                  - {fact: reasonable_likelihood_of_return, is: true}
        returns: {met: early_permanence_permitted, reasons: reasons}

  # Rules for stored records: see recorded.yaml.
  - clauses: [BRA-OPTION-05]
    responsible: social_worker
    when:
      all:
        - *stored
        - *adoption_without_authority
        - not: &likely_to_return {all: [{fact: legal_status, is: section_20}, {fact: reasonable_likelihood_of_return, is: true}]}
        - not: {fact: adoption_order_on, known: true}
    rule:
      must_be_recorded:
        requires:
          any:
            - &early_permanence_is_planned {fact: option, one_of: [early_permanence, fostering_for_adoption]}
            - {fact: [contingency_options, contingencies_of_plans], contains: early_permanence}
            - {fact: options_considered, contains: early_permanence}
            - {fact: meeting_options, contains: early_permanence}
            - {fact: meetings_on_early_permanence, at_least: 1}
            - {fact: early_permanence_decided_on, known: true}
            - {fact: fostering_for_adoption_from, known: true}
        flag: early_permanence_not_considered

  - clauses: [BRA-OPTION-08]
    also: [urgent_decision]
    responsible: social_worker
    when:
      all:
        - *stored
        - any:
            - all: [*early_permanence_is_planned, {fact: request_type, absent: true}]
            - all: [{fact: request_type, is: early_permanence_consideration}, {fact: outcome, one_of: [approved, ratified, agreed, supported]}]
    rule:
      must_be_recorded: {requires: {not: *likely_to_return}, flag: early_permanence_not_permitted}
