# The groups of options that the guide compares, and the factors that favour each.

clauses:
  - id: DUD-OPTION-01
    at: Identifying the right Permanence Plan, Options
    topic: option
    says: The guide compares three groups of permanence options.
    held_in:
      - codes: {list: options, codes: [child_arrangements, special_guardianship, adoption, permanent_fostering]}
      - fact: {fact: plan_determined}
      - fact: {fact: option}
      - values: {names: [options]}
    values:
      options:
        - [child_arrangements, special_guardianship]
        - [adoption]
        - [permanent_fostering]
  - id: DUD-OPTION-02
    at: Identifying the right Permanence Plan, Options table, column 1
    topic: option
    says: These factors favour a Child Arrangements Order or a Special Guardianship Order.
    values:
      options: [child_arrangements, special_guardianship]
      pointers:
        - The child needs a legally secure home, but not a lifelong change of identity.
        - A relative, foster carer or other person is willing to take on everyday parenting permanently.
        - The council no longer needs to monitor and review, but may still have to arrange support.
        - The child has a close bond with the carer, and an order would help the child feel secure and settled.
  - id: DUD-OPTION-03
    at: Identifying the right Permanence Plan, Options table, column 2
    topic: option
    says: These factors favour adoption.
    values:
      options: [adoption]
      pointers:
        - The child's main need is to belong to a family for life.
        - The birth parents cannot, or will not, share responsibility in the way the child needs, even if there is contact.
        - The child needs the chance of a new identity, with help to understand the past.
        - The child wishes to be adopted.
  - id: DUD-OPTION-04
    at: Identifying the right Permanence Plan, Options table, column 3
    topic: option
    says: These factors favour permanent fostering.
    values:
      options: [permanent_fostering]
      pointers:
        - The child mainly needs a loving, stable family, with the birth family still closely involved.
        - The child identifies with the birth family, but has to live away from it.
        - The council still needs to monitor the child's development.
        - The birth parents can and will share some of the responsibility.
