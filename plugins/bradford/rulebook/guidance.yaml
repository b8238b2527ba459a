# Guidance to show beside a plan, and the one rule in it.

facts:
  may_be_apart_from:
    means: The day of the child's last move, or the later day from which a brother or sister lives elsewhere.
    latest: [placement_started_on, sibling_elsewhere_on]
    if_unknown: ignore

clauses:
  - id: BRA-GUIDANCE-02
    at: App. 2, opening
    topic: guidance
    kind: text
    says: A return home is tried first. If that fails, another permanent home is found in good time. Assessments are done
      early, mostly during the PLO, so that plans can run in parallel.
  - id: BRA-GUIDANCE-03
    at: App. 2, Clearly communicating the plan
    topic: guidance
    kind: text
    says: The permanence plan in the Care Plan should be short and clear, with its intended outcomes and timescales. It
      balances the child's stability against the prospect of change at home.
  - id: BRA-GUIDANCE-04
    at: App. 2, Consultation
    topic: guidance
    kind: text
    says: Consultation is part of planning and must be evidenced at every stage.
    values:
      consult: [professional, carer, parent, child]
  - id: BRA-GUIDANCE-05
    at: App. 2, Hearing the child
    topic: guidance
    kind: text
    says: Workers should listen to the child, support the bond with the carer, plan contact carefully, give support in a
      crisis, and be open to carers who wish to adopt.
  - id: BRA-GUIDANCE-06
    at: App. 2, Family finding
    topic: guidance
    kind: text
    says: Adopters are harder to find for older children and for larger sibling groups.
    values:
      factors: [age_of_child, sibling_group_size]
  - id: BRA-GUIDANCE-07
    at: App. 2, Contact
    topic: guidance
    kind: text
    says: Contact should support the placement and the child's identity. Direct contact needs a good relationship and a
      parent who supports the plan. Indirect contact allows information to be exchanged.
    values:
      consider: [impact_on_stability, sustainability, support_for_parties]
      kinds: [direct, indirect]
  - id: BRA-GUIDANCE-08
    at: App. 2, Placement/contact with siblings
    topic: guidance
    kind: rule
    says: Siblings are placed together unless an exceptional reason is recorded.
  - id: BRA-GUIDANCE-09
    at: App. 2, Placement/contact with siblings
    topic: guidance
    kind: text
    says: Sibling relationships should be assessed early. The search for a joint placement runs for an agreed time, and
      contact is planned if siblings are separated.
    values:
      search_period: agreed time, a recordable date
  - id: BRA-GUIDANCE-10
    at: App. 2, Geographical considerations
    topic: guidance
    kind: text
    says: Before current carers become permanent, consider whether having the birth family nearby would help or unsettle the
      placement.
  - id: BRA-GUIDANCE-11
    at: 'App. 2, Key points: adoption'
    topic: guidance
    kind: text
    says: Adoption ends the child's legal ties with the birth family, and a new certificate is issued. Financial support may
      be available.
    values:
      order: adoption_order
  - id: BRA-GUIDANCE-12
    at: 'App. 2, Key points: special guardianship'
    topic: guidance
    kind: text
    says: Under special guardianship, the parents keep parental responsibility but the guardian may overrule them. The
      child's name and family relationships do not change.
    values:
      order: special_guardianship_order
  - id: BRA-GUIDANCE-13
    at: 'App. 2, Key points: supervision order'
    topic: guidance
    kind: text
    says: Under a supervision order, the council befriends the child for a limited time. The order is difficult to enforce.
    values:
      order: supervision_order
  - id: BRA-GUIDANCE-14
    at: 'App. 2, Key points: child arrangements order'
    topic: guidance
    kind: text
    says: A child arrangements order sets out where a child lives. The parties enforce it themselves.
    values:
      order: child_arrangements_order
  - id: BRA-GUIDANCE-15
    at: 'App. 2, Advantages/disadvantages: adoption'
    topic: guidance
    kind: text
    says: The policy lists the advantages and disadvantages of adoption.
    values:
      option: adoption
      advantages: [full parental responsibility for the adopters, 'a new home, hoped to be for life', emotional security,
        distance from harmful influence, inheritance like a birth child, an end to uncertainty, fewer breakdowns than
          fostering, no social work unless asked for]
      disadvantages: [a breakdown does harm, may be challenged as disproportionate, parents lose responsibility
          permanently, no childhood in the birth family, little contact]
  - id: BRA-GUIDANCE-16
    at: 'App. 2, Advantages/disadvantages: special guardianship order'
    topic: guidance
    kind: text
    says: The policy lists the advantages and disadvantages of special guardianship.
    values:
      option: special_guardianship
      advantages: [the guardian can overrule harmful influence, a permanent home in a new family, contact can go on,
        harmful contact can be limited, a way back to parents stays open, cultural identity can be kept, parents keep
          some responsibility, milder than care or placement orders, the child is not looked after]
      disadvantages: [a smaller role for parents, the guardian may misuse the power, no childhood with the parents,
        parents do not bring the child up, parents may ask the court to end it]
  - id: BRA-GUIDANCE-17
    at: 'App. 2, Advantages/disadvantages: child arrangements order'
    topic: guidance
    kind: text
    says: The policy lists the advantages and disadvantages of a child arrangements order, which is a private law order.
    values:
      option: child_arrangements
      advantages: [parents keep responsibility, less intervention, contact goes on, shared care is possible, 'clear
          contact, fewer quarrels']
      disadvantages: [legal aid may be lacking, means decide who can afford court, the child may be lost from view]
  - id: BRA-GUIDANCE-18
    at: 'App. 2, Advantages/disadvantages: supervision order'
    topic: guidance
    kind: text
    says: The policy lists the advantages and disadvantages of a supervision order.
    values:
      order: supervision_order
      usual_length: {amount: 12, unit: calendar_months}
      advantages: [the council monitors the child, a social worker stays in touch, support and services, a lesser
          order, an end in sight]
      disadvantages: [cannot be enforced]
  - id: BRA-GUIDANCE-19
    at: 'App. 2, Advantages/disadvantages: long-term fostering'
    topic: guidance
    kind: text
    says: The policy lists the advantages and disadvantages of long-term fostering.
    values:
      option: permanent_fostering
      advantages: [the council mediates between carers and birth family, support and regular reviews, legal ties to the
          birth family stay]
      disadvantages: [carers have no parental responsibility, social work goes on, reviews ask again about going home,
        the label of being looked after, not family in law, more breakdowns than guardianship or adoption]
  - id: BRA-GUIDANCE-20
    at: App. 2, Comparison table
    topic: guidance
    kind: text
    says: A table compares how three types of placement meet five needs.
    reading: Some cells in the policy's table do not match their row well. They are shown in the policy's order.
    values:
      columns: [child_arrangements_or_special_guardianship, adoption, permanent_fostering]
      rows:
        security_and_identity: [a home defined in law without a new identity, a family for life, a stable family with
            the birth family close]
        parental_responsibility: ['exercised day to day by the carer, permanently', not shared by the parents, the child belongs
            to the family yet lives elsewhere]
        contact: ['not monitored, perhaps supported', a new identity with knowledge of the past, monitored and supported]
        support: [guardianship support or an allowance, adoption support, the council follows progress]
        attachment: ['a strong bond, helped by security in law', wanted by a child old enough to say, parents may keep
            part of their responsibility]

rules:
  - clauses: [BRA-GUIDANCE-08]
    responsible: social_worker
    when: {any: [{fact: siblings_placed_apart, at_least: 1}, {fact: siblings_placed_apart, is: true}]}
    rule:
      must_be_recorded:
        requires: &reason_is_known {any: [{fact: exceptional_reason, known: true}, {fact: reason_siblings_apart, known: true}]}
        flag: siblings_apart_without_reason
        returns: {raised: siblings_apart_without_reason}

  # The records do not show whether a brother or sister moved with the child, so a person is asked.
  - clauses: [BRA-GUIDANCE-08]
    also: [exceptions]
    responsible: social_worker
    message: The child lived with a brother or sister, and may have been placed apart without a recorded reason.
    matter: siblings_apart
    next_step: Record the reason in the permanence plan or at a planning meeting.
    settled_by: [siblings_placed_apart]
    concerns: &may_be_apart
      all:
        - {fact: request_type, absent: true}
        - any:
            - {fact: placement_started_on, after: lived_with_sibling_on}
            - {fact: sibling_elsewhere_on, after: lived_with_sibling_on}
    when: *may_be_apart
    step: once
    rule:
      must_be_recorded:
        requires:
          any:
            - *reason_is_known
            - {fact: siblings_placed_apart, at_most: 0}
            - {fact: siblings_placed_apart, is: false}
            - {all: [{fact: siblings_placed_apart, absent: false}, {fact: siblings_placed_apart, known: false}]}
        flag: siblings_apart_without_reason
        since: may_be_apart_from
