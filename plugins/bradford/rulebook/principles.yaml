# What the policy is for, and when group living is in line with it.

clauses:
  - id: BRA-PRINCIPLE-01
    at: '1.1'
    topic: principle
    kind: text
    says: Permanence planning starts when social care first becomes involved with a child, and ends when permanence is
      achieved.
    values:
      starts: first_involvement
      ends: permanence_established
  - id: BRA-PRINCIPLE-02
    at: '2.1-2.7 (Vision)'
    topic: principle
    kind: text
    says: >-
      Every child should have a loving, lasting home without avoidable delay. Practice follows Signs of Safety: people
      already connected to the child are considered first, then carers who understand trauma and can make a long-term
      commitment. Children are helped to understand their life story.
    values:
      practice_model: signs_of_safety
      first_choice: naturally_connected_people
      alternative_focus: signs_of_stability
      pledge: the council's pledge to children in its care
  - id: BRA-PRINCIPLE-03
    at: '3.1-3.2; Terms of Reference (App. 5), Overview'
    topic: principle
    kind: data
    says: Permanence has legal, psychological and physical aspects. The record must be able to show how each is met.
    held_in:
      - form: {form: permanence_plan, fields: [legal, psychological, physical]}
    values:
      aspects:
        - {code: legal, meaning: 'the carer has parental responsibility, or another person is in place to exercise it well'}
        - {code: psychological, meaning: the child is attached to an adult who will stay permanently}
        - {code: physical, meaning: a stable home in surroundings that suit the child's identity}
  - id: BRA-PRINCIPLE-04
    at: Terms of Reference (App. 5), Overview
    topic: principle
    kind: text
    says: Permanence is the aim of all services for looked-after children and care leavers. Senior managers use the panel to
      check that plans are sound, properly scrutinised, timely and right for the child.
    values:
      applies_to: [looked_after_child, care_leaver]
      oversight_tests: [robust, scrutinised, timely, meets_needs]
  - id: BRA-PRINCIPLE-05
    at: '5.1'
    topic: principle
    kind: text
    says: A home within the wider family is the first choice unless it is clearly unsafe. Contact with the family continues
      unless it would harm the child.
  - id: BRA-PRINCIPLE-06
    at: '5.2'
    topic: principle
    kind: text
    says: Children are cared for close to home wherever this is in their interests.
  - id: BRA-PRINCIPLE-07
    at: '5.3'
    topic: principle
    kind: text
    says: A placement lasts until the child can return home safely. If a return is not possible, the family and its network
      are considered next, and only then homes outside the family. Several contingency plans usually run in parallel.
    values:
      order_of_preference: [return_home, family_and_friends, outside_family]
      outside_family_includes: [adoption, permanent_fostering]
      parallel_contingency_plans: true
  - id: BRA-PRINCIPLE-08
    at: '5.4'
    topic: principle
    kind: rule
    says: A children's home or supported lodgings may be used only if the Care Plan records the need and a substitute family
      would not suit the child. Otherwise the plan is flagged.
    reading: If nothing is recorded on one of the two conditions, it counts as not met.
  - id: BRA-PRINCIPLE-09
    at: '5.5; 6.1.4'
    topic: principle
    kind: text
    says: Professionals work in partnership with families. The child is asked for their wishes, which carry more weight with
      age and maturity.
    values:
      weight: grows with age and maturity
  - id: BRA-PRINCIPLE-10
    at: '5.6-5.7'
    topic: principle
    kind: text
    says: A placement that shares the child's heritage is the first choice. The second choice is one that can maintain the
      child's links with that heritage.
    values:
      order: [placement_of_same_heritage, placement_able_to_promote_heritage_links]
  - id: BRA-PRINCIPLE-11
    at: '5.8; 2.7'
    topic: principle
    kind: text
    says: Life-story work helps children to understand their background and how they came into care.

rules:
  # Both conditions must be on record; each that is not gives its reason.
  - clauses: [BRA-PRINCIPLE-08]
    when: {any: [{fact: placement_type, one_of: [residential, supported_lodgings]}, {fact: option, one_of: [residential, supported_lodgings]}]}
    rule:
      requirements:
        all:
          - {reason: need_not_in_care_plan, requires: {fact: need_identified_in_care_plan, is: true}}
          - {reason: family_care_not_ruled_out, requires: {fact: substitute_family_care_appropriate, is: false}}
        effect: flag
        returns: {met: group_living_justified, reasons: reasons}
    otherwise: {group_living_justified: null}
