# What a permanence plan may say: the eight options, how they compare, and the orders that go with them.

clauses:
- id: DER-OPTION-01
  at: "Options for Permanence, item 1"
  topic: option
  kind: data
  says: Option 1 of 8. Returning home, or staying at home.
  held_in:
    - fact: { fact: option, codes: [return_home] }
    - fact: { fact: contingency_options, codes: [return_home] }
    - values: { names: [order_in_list] }
  values:
    option: return_home
    order_in_list: 1

- id: DER-OPTION-02
  at: "Options for Permanence, item 2"
  topic: option
  kind: data
  says: "Option 2 of 8. Living with relatives, friends or others close to the child."
  held_in:
    - fact: { fact: option, codes: [family_and_friends] }
    - fact: { fact: contingency_options, codes: [family_and_friends] }
    - values: { names: [order_in_list] }
  values:
    option: family_and_friends
    order_in_list: 2

- id: DER-OPTION-03
  at: "Options for Permanence, item 3"
  topic: option
  kind: data
  says: Option 3 of 8. Adoption.
  held_in:
    - fact: { fact: option, codes: [adoption] }
    - fact: { fact: contingency_options, codes: [adoption] }
    - values: { names: [order_in_list] }
  values:
    option: adoption
    order_in_list: 3

- id: DER-OPTION-04
  at: "Options for Permanence, item 4"
  topic: option
  kind: data
  says: "Option 4 of 8. Fostering for adoption: approved adopters foster the child until the court decides."
  held_in:
    - fact: { fact: option, codes: [fostering_for_adoption] }
    - fact: { fact: contingency_options, codes: [fostering_for_adoption] }
    - values: { names: [order_in_list] }
  values:
    option: fostering_for_adoption
    order_in_list: 4

- id: DER-OPTION-05
  at: "Options for Permanence, item 5"
  topic: option
  kind: data
  says: Option 5 of 8. A Special Guardianship Order.
  held_in:
    - fact: { fact: option, codes: [special_guardianship] }
    - fact: { fact: contingency_options, codes: [special_guardianship] }
    - values: { names: [order_in_list] }
  values:
    option: special_guardianship
    order_in_list: 5

- id: DER-OPTION-06
  at: "Options for Permanence, item 6"
  topic: option
  kind: data
  says: Option 6 of 8. A Child Arrangements Order.
  held_in:
    - fact: { fact: option, codes: [child_arrangements] }
    - fact: { fact: contingency_options, codes: [child_arrangements] }
    - values: { names: [order_in_list] }
  values:
    option: child_arrangements
    order_in_list: 6

- id: DER-OPTION-07
  at: "Options for Permanence, item 7"
  topic: option
  kind: data
  says: Option 7 of 8. Permanent fostering.
  held_in:
    - fact: { fact: option, codes: [permanent_fostering] }
    - fact: { fact: contingency_options, codes: [permanent_fostering] }
    - values: { names: [order_in_list] }
  values:
    option: permanent_fostering
    order_in_list: 7

- id: DER-OPTION-08
  at: "Options for Permanence, item 8"
  topic: option
  kind: data
  says: Option 8 of 8. Staying Put with the former foster carers after 18.
  held_in:
    - fact: { fact: option, codes: [staying_put] }
    - fact: { fact: contingency_options, codes: [staying_put] }
    - values: { names: [order_in_list] }
  values:
    option: staying_put
    order_in_list: 8

- id: DER-OPTION-09
  at: Options for Permanence
  topic: option
  kind: rule
  says: >-
    A permanence plan names one of the eight options, which are listed in the policy's order. No other option is
    accepted.
  reading: >-
    The policy allows residential care and supported living for exceptional needs. They are placements rather than
    options, so they are refused as the option of a plan.
  values:
    options:
      - return_home
      - family_and_friends
      - adoption
      - fostering_for_adoption
      - special_guardianship
      - child_arrangements
      - permanent_fostering
      - staying_put
    closed_list: true

- id: DER-COMPARE-01
  at: "Identifying Permanence Options (table), column 1 (Child Arrangements / Special Guardianship Orders), row 1"
  topic: option
  kind: data
  says: >-
    Special Guardianship or Child Arrangements may suit a child who needs a legally secure home, but not a lifelong
    change of identity.
  held_in:
    - form: { form: comparison_of_options, fields: [legalSecurityWithoutIdentityChange,
        childArrangementsOrSpecialGuardianshipComment] }
  values:
    column: child_arrangements_or_special_guardianship
    row: 1
    criterion: legal_security_without_identity_change

- id: DER-COMPARE-02
  at: "Identifying Permanence Options (table), column 1 (Child Arrangements / Special Guardianship Orders), row 2"
  topic: option
  kind: data
  says: >-
    Special Guardianship or Child Arrangements may be suitable if a person close to the child, or a foster carer, can
    and will make a parent's daily decisions, into adulthood and beyond.
  held_in:
    - form: { form: comparison_of_options, fields: [carerExercisesParentalResponsibility,
        childArrangementsOrSpecialGuardianshipComment] }
  values:
    column: child_arrangements_or_special_guardianship
    row: 2
    criterion: carer_exercises_parental_responsibility

- id: DER-COMPARE-03
  at: "Identifying Permanence Options (table), column 1 (Child Arrangements / Special Guardianship Orders), row 3"
  topic: option
  kind: data
  says: >-
    Special Guardianship or Child Arrangements may be suitable if the council no longer needs to monitor and review,
    even if it has to arrange some support.
  held_in:
    - form: { form: comparison_of_options, fields: [noContinuingMonitoring,
        childArrangementsOrSpecialGuardianshipComment] }
  values:
    column: child_arrangements_or_special_guardianship
    row: 3
    criterion: no_continuing_monitoring

- id: DER-COMPARE-04
  at: "Identifying Permanence Options (table), column 1 (Child Arrangements / Special Guardianship Orders), row 4"
  topic: option
  kind: data
  says: >-
    Special Guardianship or Child Arrangements may be suitable if the child is strongly attached to the carers, and an
    order is assessed as adding to the child's sense of belonging.
  held_in:
    - form: { form: comparison_of_options, fields: [strongAttachmentAndLegalPermanenceHelps,
        childArrangementsOrSpecialGuardianshipComment] }
  values:
    column: child_arrangements_or_special_guardianship
    row: 4
    criterion: strong_attachment_and_legal_permanence_helps

- id: DER-COMPARE-05
  at: "Identifying Permanence Options (table), column 2 (Adoption), row 1"
  topic: option
  kind: data
  says: Adoption may suit a child whose main need is a family for life.
  held_in:
    - form: { form: comparison_of_options, fields: [needsLifelongFamilyCommitment, adoptionComment] }
  values:
    column: adoption
    row: 1
    criterion: needs_lifelong_family_commitment

- id: DER-COMPARE-06
  at: "Identifying Permanence Options (table), column 2 (Adoption), row 2"
  topic: option
  kind: data
  says: >-
    Adoption may be suitable if the birth parents cannot or will not share parental responsibility in a way that helps
    the child. Some contact may continue.
  held_in:
    - form: { form: comparison_of_options, fields: [parentsCannotShareResponsibility, adoptionComment] }
  values:
    column: adoption
    row: 2
    criterion: parents_cannot_share_responsibility

- id: DER-COMPARE-07
  at: "Identifying Permanence Options (table), column 2 (Adoption), row 3"
  topic: option
  kind: data
  says: Adoption may suit a child who needs the chance of a new identity, with help to understand their past.
  held_in:
    - form: { form: comparison_of_options, fields: [needsNewIdentityWithUnderstandingOfPast, adoptionComment] }
  values:
    column: adoption
    row: 3
    criterion: needs_new_identity_with_understanding_of_past

- id: DER-COMPARE-08
  at: "Identifying Permanence Options (table), column 2 (Adoption), row 4"
  topic: option
  kind: data
  says: Adoption may suit a child who wants to be adopted. The weight of that wish depends on the child's age.
  held_in:
    - form: { form: comparison_of_options, fields: [childWishesAdoption, adoptionComment] }
  values:
    column: adoption
    row: 4
    criterion: child_wishes_adoption

- id: DER-COMPARE-09
  at: "Identifying Permanence Options (table), column 3 (Permanent Fostering), row 1"
  topic: option
  kind: data
  says: >-
    Permanent fostering may suit a child who needs a stable and caring family while the birth family stays closely
    involved.
  held_in:
    - form: { form: comparison_of_options, fields: [stableFamilyWithBirthFamilyInvolvement, permanentFosteringComment] }
  values:
    column: permanent_fostering
    row: 1
    criterion: stable_family_with_birth_family_involvement

- id: DER-COMPARE-10
  at: "Identifying Permanence Options (table), column 3 (Permanent Fostering), row 2"
  topic: option
  kind: data
  says: Permanent fostering may suit a child who identifies with the birth family but cannot live with them.
  held_in:
    - form: { form: comparison_of_options, fields: [clearBirthFamilyIdentity, permanentFosteringComment] }
  values:
    column: permanent_fostering
    row: 2
    criterion: clear_birth_family_identity

- id: DER-COMPARE-11
  at: "Identifying Permanence Options (table), column 3 (Permanent Fostering), row 3"
  topic: option
  kind: data
  says: Permanent fostering may be suitable if the child's development needs continued monitoring.
  held_in:
    - form: { form: comparison_of_options, fields: [continuingOversightNeeded, permanentFosteringComment] }
  values:
    column: permanent_fostering
    row: 3
    criterion: continuing_oversight_needed

- id: DER-COMPARE-12
  at: "Identifying Permanence Options (table), column 3 (Permanent Fostering), row 4"
  topic: option
  kind: data
  says: >-
    Permanent fostering may be suitable if the birth parents can and will exercise some of their parental
    responsibility.
  held_in:
    - form: { form: comparison_of_options, fields: [parentsExerciseSomeResponsibility, permanentFosteringComment] }
  values:
    column: permanent_fostering
    row: 4
    criterion: parents_exercise_some_responsibility

- id: DER-ORDER-01
  at: "Assessing and Planning for Permanence, para 7"
  topic: order
  kind: data
  says: >-
    For a child who lives with a connected person, the expected order is a Special Guardianship Order. Sometimes a Child
    Arrangements Order suits the child better.
  held_in:
    - fact: { fact: order, codes: [special_guardianship_order, child_arrangements_order] }
    - fact: { fact: orders_made, codes: [special_guardianship_order, child_arrangements_order] }
    - fact: { fact: special_guardianship_order_on }
    - fact: { fact: child_arrangements_order_on }
    - values: { names: [default] }
  values:
    orders: [special_guardianship_order, child_arrangements_order]
    default: special_guardianship_order

- id: DER-ORDER-02
  at: "Assessing and Planning for Permanence, para 7"
  topic: order
  kind: rule
  says: A Special Guardianship Order needs a thorough support plan, and access to support after the order is made.
  reading: >-
    Both are required once there is such an order, or a plan for one. If a question about this clause mentions no order,
    a Special Guardianship Order is assumed. Both count for the whole time in care, so enter them again if other carers
    apply.
  values:
    requires: [sgo_support_plan, post_order_support_access]

forms:
  # The table of the policy, criterion by criterion: yes where it fits this child.
  - code: comparison_of_options
    title: Comparison of the permanence options
    about: case
    clauses: [DER-COMPARE-01, DER-COMPARE-02, DER-COMPARE-03, DER-COMPARE-04, DER-COMPARE-05, DER-COMPARE-06,
      DER-COMPARE-07, DER-COMPARE-08, DER-COMPARE-09, DER-COMPARE-10, DER-COMPARE-11, DER-COMPARE-12]
    schema:
      type: object
      additionalProperties: false
      properties:
        comparedOn: { type: string, format: date, description: When the options were compared }
        legalSecurityWithoutIdentityChange:
          type: boolean
          description: "The child needs a legally secure home without a lifelong change of identity"
        carerExercisesParentalResponsibility:
          type: boolean
          description: A person close to the child can and will make a parent's decisions permanently
        noContinuingMonitoring: { type: boolean, description: The council no longer needs to monitor and review }
        strongAttachmentAndLegalPermanenceHelps:
          type: boolean
          description: The child has a strong attachment that an order would strengthen
        childArrangementsOrSpecialGuardianshipComment:
          type: string
          maxLength: 4000
          description: Other points for or against either of these orders
        needsLifelongFamilyCommitment: { type: boolean, description: The child's main need is a family for life }
        parentsCannotShareResponsibility:
          type: boolean
          description: Birth parents cannot share responsibility in a way that helps
        needsNewIdentityWithUnderstandingOfPast:
          type: boolean
          description: "The child needs a new identity, with help to understand their past"
        childWishesAdoption: { type: boolean, description: The child wants to be adopted }
        adoptionComment:
          type: string
          maxLength: 4000
          description: "Other points for or against adoption, such as the weight of the child's wish"
        stableFamilyWithBirthFamilyInvolvement:
          type: boolean
          description: "The child needs a stable family, with the birth family closely involved"
        clearBirthFamilyIdentity:
          type: boolean
          description: The child feels part of the birth family and cannot live there
        continuingOversightNeeded: { type: boolean, description: The child's development needs continued monitoring }
        parentsExerciseSomeResponsibility:
          type: boolean
          description: The birth parents exercise some parental responsibility
        permanentFosteringComment:
          type: string
          maxLength: 4000
          description: Other points for or against permanent fostering

rules:
  - clauses: [DER-OPTION-09]
    rule:
      closed_list:
        fact: option
        allowed: [return_home, family_and_friends, adoption, fostering_for_adoption, special_guardianship,
          child_arrangements, permanent_fostering, staying_put]
        error: option_not_in_policy
        returns: { accepted: accepted, error: error, allowed: options }

  # The contingency options of a plan come from the same list.
  - clauses: [DER-OPTION-09]
    when: { fact: contingency_options, known: true }
    rule:
      closed_list:
        fact: contingency_options
        allowed: [return_home, family_and_friends, adoption, fostering_for_adoption, special_guardianship,
          child_arrangements, permanent_fostering, staying_put]
        error: option_not_in_policy
        returns: { accepted: accepted, error: error }

  # Two requirements, each with its own flag.
  - clauses: [DER-ORDER-02]
    concerns: &an_sgo
      any:
        - { fact: order, is: special_guardianship_order }
        - { fact: option, is: special_guardianship }
        - { fact: special_guardianship_order_on, yes: true }
        - { fact: orders_made, contains: special_guardianship_order }
        - { fact: legal_orders, contains: special_guardianship_order }
        - { fact: sgo_support_plan, absent: false }
        - { fact: post_order_support_access, absent: false }
    # If the question mentions no order, a Special Guardianship Order is assumed.
    when: &about_an_sgo
      all:
        - not: { fact: order, is_not: special_guardianship_order }
        - any:
            - { fact: order, is: special_guardianship_order }
            - { fact: option, is: special_guardianship }
            - { fact: special_guardianship_order_on, yes: true }
            - { fact: orders_made, contains: special_guardianship_order }
            - { fact: legal_orders, contains: special_guardianship_order }
            - all:
                - { fact: order, absent: true }
                - { fact: option, absent: true }
                - { fact: special_guardianship_order_on, absent: true }
                - { fact: orders_made, absent: true }
                - { fact: legal_orders, absent: true }
    settled_by: [sgo_support_plan, documents]
    certain_when:
      any:
        - { fact: sgo_support_plan, absent: false }
        - { fact: documents, absent: false }
        - all: [{ fact: has_social_worker, absent: false }, { fact: steps_unknown_until, absent: false }]
    message: A Special Guardianship Order needs a support plan.
    rule:
      must_be_recorded:
        requires:
          any:
            - { fact: sgo_support_plan, yes: true }
            - { fact: documents, contains: sgo_support_plan }
            - { fact: support_plan_received_on, known: true }
        flag: sgo_support_plan_missing
  - clauses: [DER-ORDER-02]
    concerns: *an_sgo
    when: *about_an_sgo
    settled_by: [post_order_support_access]
    message: A Special Guardianship Order needs access to support after it is made.
    rule:
      must_be_recorded:
        requires: { fact: post_order_support_access, yes: true }
        flag: sgo_post_order_support_missing
