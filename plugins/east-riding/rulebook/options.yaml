# The options that a plan may choose, and the orders that secure one.

facts:
  order_considered_for_former_carers:
    means: Whether support for a carer's order was considered only for carers whom the child has left, and the plan names no such order.
    holds:
      all:
        - { fact: order_considered_for_any_carers, is: true }
        - not: { fact: legal_orders, has: [child_arrangements_order, special_guardianship_order] }
        - any:
            - all: [ { fact: option, is: permanent_fostering }, { fact: order_considered_for_present_carers, recorded: false } ]
            - all: [ { fact: option, is: family_and_friends }, { fact: order_considered_for_relatives, recorded: false } ]
    if_unknown: ignore
  order_to_consider_from:
    means: The day of the plan, or of the later move to carers for whom support has not been considered.
    first_of:
      - when: { all: [ { fact: order_considered_for_former_carers, is: true }, { fact: placement_started_on, after: plan_chosen_on } ] }
        fact: placement_started_on
      - plan_chosen_on
    if_unknown: ignore

clauses:
- id: ERY-OPTION-01
  at: "List A, item 1, bullet 1"
  topic: option
  says: The child returns home to the birth parents.
  values: { option: return_home, order_in_list: 1 }
  held_in:
    - fact: { fact: option, codes: [return_home] }

- id: ERY-OPTION-02
  at: "List A, item 1, bullet 2"
  topic: option
  says: The child lives with relatives or family friends.
  values: { option: family_and_friends, order_in_list: 2 }
  held_in:
    - fact: { fact: option, codes: [family_and_friends] }

- id: ERY-OPTION-03
  at: "List A, item 1, bullet 3"
  topic: option
  says: The child is adopted.
  values: { option: adoption, order_in_list: 3 }
  held_in:
    - fact: { fact: option, codes: [adoption] }

- id: ERY-OPTION-04
  at: "List A, item 1, bullet 4"
  topic: option
  says: The child lives with the same foster carers for the long term.
  values: { option: permanent_fostering, order_in_list: 4 }
  held_in:
    - fact: { fact: option, codes: [permanent_fostering] }

- id: ERY-OPTION-05
  at: "List A, item 1, bullet 5"
  topic: option
  says: The young person lives in residential care until independence.
  values: { option: residential, order_in_list: 5 }
  held_in:
    - fact: { fact: option, codes: [residential] }

- id: ERY-OPTION-06
  at: "List A, item 1, bullet 6"
  topic: option
  says: The child lives with foster carers who may go on to adopt, or in another early permanence placement.
  values: { option: early_permanence, order_in_list: 6 }
  held_in:
    - fact: { fact: option, codes: [early_permanence] }

- id: ERY-OPTION-07
  at: "List A, item 1 with List B, item 4"
  topic: option
  says: >-
    The options include these six. Special Guardianship and Child Arrangements are legal orders that secure a plan.
  reading: >-
    The list is not closed, so a plan may have another option, such as supported living. Either order can go with a plan for
    family and friends or for long-term fostering. A plan that has one of them as its option names that order.
  values:
    options: [return_home, family_and_friends, adoption, permanent_fostering, residential, early_permanence]
    orders: [care_order, adoption_order, child_arrangements_order, special_guardianship_order]
    orders_closed: false
  held_in:
    - fact: { fact: option }
    - values: { names: [options, orders] }

- id: ERY-ORDER-01
  at: "List B, item 4"
  topic: order
  says: >-
    If a child is to live with another family and adoption is not appropriate, the council considers whether to support the
    carer's application for Special Guardianship or Child Arrangements. It records the outcome and the reasons.
  reading: >-
    Another family means anyone other than the birth parents. A plan that names either order shows that support was
    considered. Otherwise it is considered again for a plan with another option, and for new carers. The case system has
    this record, so a child without one here is only shown as information. A recorded no is flagged.
  values:
    options: [family_and_friends, permanent_fostering]
    orders: [child_arrangements_order, special_guardianship_order]
  # A yes is enough, unless the outcome or the reasons are known to be missing.
  when:
    all:
      - &another_family
        all:
          - { fact: option, is: [family_and_friends, permanent_fostering] }
          - { fact: adoption_considered_appropriate, is: false }
      - not: &no_record_here
          all:
            - { fact: has_social_worker, absent: false }
            - not: { fact: [cao_sgo_support_outcome, cao_sgo_support_reasons], absent: false, recorded: false }
            - any:
                - { fact: cao_sgo_support_considered, absent: true }
                - all: [ { fact: cao_sgo_support_considered, yes: true }, { fact: order_considered_for_former_carers, is: true } ]
  requires: &considered
    all:
      - any:
          - { fact: cao_sgo_support_considered, yes: true }
          - all:
              - { fact: cao_sgo_support_considered, absent: true }
              - { fact: cao_sgo_support_outcome, none: false }
      - not: { fact: order_considered_for_former_carers, is: true }
      - not: { fact: cao_sgo_support_outcome, absent: false, recorded: false }
      - not: { fact: cao_sgo_support_reasons, absent: false, recorded: false }
  after_care: true
  flag: cao_sgo_consideration_missing
  responsible: social_worker
  message: >-
    Adoption is not appropriate for this child, and there is no record of whether the council would support the carer's
    application for Special Guardianship or Child Arrangements.
  matter: carers_order
  next_step: Consider whether to support an application by the carer.
  since: order_to_consider_from
  earlier: counted
  long:
    if_unknown: ignore
    also: [checkpoints, exceptions]
    states: { recorded_in: { form: carers_order_consideration } }
    settled_by: [cao_sgo_support_considered]
    certain_when: &plan_on_record { fact: has_recorded_plan, is: true }
    drift_ends_when: { not: *plan_on_record }
  rules:
    - also: [checkpoints, exceptions]
      when: { all: [ *another_family, *no_record_here ] }
      severity: information
      step: once
      drift_ends_when: { not: *plan_on_record }
      responsible: social_worker
      message: No record here says whether the council would support the carer's application for Special Guardianship or Child Arrangements.
      matter: carers_order
      next_step: Check the case system. If the carer is to apply, name the order in the plan, so that it goes to the Permanency Panel.
      states: { recorded_in: { form: carers_order_consideration } }
      rule:
        must_be_recorded: { requires: *considered, flag: cao_sgo_consideration_missing, since: order_to_consider_from }

- id: ERY-ORDER-02
  at: "List B, item 4"
  topic: order
  says: >-
    Either order gives the carer parental responsibility and the placement some legal security. The child is then no longer
    looked after.
  values:
    orders:
      child_arrangements_order: { parental_responsibility: true, ends_looked_after: true }
      special_guardianship_order: { parental_responsibility: true, ends_looked_after: true }
  held_in:
    - fact: { fact: legal_orders, codes: [child_arrangements_order, special_guardianship_order] }
    - values: { names: [orders] }
