# What a permanence plan may say.

# DER-OPTION-09: eight options
- clause: DER-OPTION-09
  as_of: 2025-06-12
  about: residential care is not an option
  facts: { option: residential }
  results: { accepted: false, error: option_not_in_policy }
  findings: [option_not_in_policy]
- clause: DER-OPTION-09
  as_of: 2025-06-12
  about: Child Arrangements are
  facts: { option: child_arrangements }
  results:
    accepted: true
    error: null
    options:
      - return_home
      - family_and_friends
      - adoption
      - fostering_for_adoption
      - special_guardianship
      - child_arrangements
      - permanent_fostering
      - staying_put
  findings: []
- clause: DER-OPTION-09
  as_of: 2025-06-12
  about: the wider early permanence is not
  facts: { option: early_permanence }
  results: { accepted: false }
  findings: [option_not_in_policy]
- clause: DER-OPTION-09
  as_of: 2025-06-12
  about: nor is supported living
  facts: { option: supported_independent_living }
  results: { accepted: false }
  findings: [option_not_in_policy]
- clause: DER-OPTION-09
  as_of: 2025-06-12
  about: an option kept in reserve counts too
  facts: { option: adoption, contingency_options: [permanent_fostering, residential] }
  results: { accepted: false, error: option_not_in_policy }
  findings: [option_not_in_policy]
- clause: DER-OPTION-09
  as_of: 2025-06-01
  about: without a plan the options are listed all the same
  facts: {}
  results:
    options: [return_home, family_and_friends, adoption, fostering_for_adoption, special_guardianship, child_arrangements,
      permanent_fostering, staying_put]
  without: [accepted]
  findings: []
- clause: DER-OPTION-09
  as_of: 2025-06-01
  about: an order is not an option
  facts: { option: child_arrangements_order }
  results: { accepted: false, error: option_not_in_policy }
  findings: [option_not_in_policy]

# DER-ORDER-02: a support plan, and support after the order
- clause: DER-ORDER-02
  as_of: 2025-06-12
  about: no support afterwards
  facts: { order: special_guardianship_order, sgo_support_plan: true, post_order_support_access: false }
  findings: [sgo_post_order_support_missing]
- clause: DER-ORDER-02
  as_of: 2025-06-12
  about: neither
  facts: { order: special_guardianship_order }
  findings: [sgo_support_plan_missing, sgo_post_order_support_missing]
- clause: DER-ORDER-02
  as_of: 2025-06-12
  about: no support plan
  facts: { order: special_guardianship_order, sgo_support_plan: null, post_order_support_access: true }
  findings: [sgo_support_plan_missing]
- clause: DER-ORDER-02
  as_of: 2025-06-12
  about: both
  facts: { order: special_guardianship_order, documents: [sgo_support_plan], post_order_support_access: 2025-06-01 }
  findings: []
- clause: DER-ORDER-02
  as_of: 2025-06-12
  about: another order
  facts: { order: child_arrangements_order }
  findings: []
- clause: DER-ORDER-02
  as_of: 2025-06-01
  about: an order of tomorrow needs nothing yet
  facts: { special_guardianship_order_on: 2025-06-02, sgo_support_plan: null, post_order_support_access: null }
  findings: []
- clause: DER-ORDER-02
  as_of: 2025-06-01
  about: known that there is no such order
  facts: { special_guardianship_order_on: null }
  findings: []
- clause: DER-ORDER-02
  as_of: 2025-06-01
  about: among the orders made
  facts: { orders_made: [care_order, special_guardianship_order], documents: [baaf_form_c], post_order_support_access: true }
  findings: [sgo_support_plan_missing]
  certainty: certain
- clause: DER-ORDER-02
  as_of: 2025-06-01
  about: only other orders were made
  facts: { orders_made: [child_arrangements_order] }
  findings: []
- clause: DER-ORDER-02
  as_of: 2025-06-01
  about: nothing is known of support afterwards
  facts: { order: special_guardianship_order, sgo_support_plan: true }
  findings: [sgo_post_order_support_missing]
  certainty: cannot_be_known

# DER-GUIDANCE-10: a prompt for agency carers
- clause: DER-GUIDANCE-10
  as_of: 2025-06-12
  about: agency carers
  facts: { request_type: permanent_fostering_match, provider_type: ifa }
  results: { prompts: [invite_transfer_to_council, offer_matching_allowance] }
  findings: []
- clause: DER-GUIDANCE-10
  as_of: 2025-06-12
  about: Derby's own carers
  facts: { request_type: permanent_fostering_match, provider_type: in_house }
  results: { prompts: [] }
  findings: []
- clause: DER-GUIDANCE-10
  as_of: 2025-06-12
  about: agency carers who want Special Guardianship
  facts: { request_type: special_guardianship_support, provider_type: ifa }
  results: { prompts: [] }
  findings: []
