# Options and orders.

# ERY-OPTION-07: six options
- clause: ERY-OPTION-07
  as_of: 2025-05-20
  about: Special Guardianship is an order
  facts: { option: special_guardianship }
  results: { accepted: false, error: option_not_in_policy }
  findings: [option_not_in_policy]
- clause: ERY-OPTION-07
  as_of: 2025-05-20
  about: it goes with a plan for family and friends
  facts: { option: family_and_friends, legal_orders: [special_guardianship_order] }
  results: { accepted: true, error: null }
  findings: []
- clause: ERY-OPTION-07
  as_of: 2025-05-20
  about: Staying Put is not an option here
  facts: { option: staying_put }
  results: { accepted: false, error: option_not_in_policy }
- clause: ERY-OPTION-07
  as_of: 2025-05-20
  about: nor is Child Arrangements
  facts: { option: child_arrangements }
  findings: [option_not_in_policy]
- clause: ERY-OPTION-07
  as_of: 2025-05-20
  about: early permanence is
  facts: { option: early_permanence }
  results: { accepted: true }
  findings: []
- clause: ERY-OPTION-07
  as_of: 2025-05-20
  about: an order outside the examples is taken
  facts: { option: return_home, legal_orders: [supervision_order] }
  results: { accepted: true }
  findings: []

# ERY-ORDER-01: whether to back a carer's order
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: not considered
  facts: { option: permanent_fostering, adoption_considered_appropriate: false, cao_sgo_support_considered: null }
  findings: [cao_sgo_consideration_missing]
  certainty: certain
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: nothing known of it
  facts: { option: family_and_friends, adoption_considered_appropriate: false }
  findings: [cao_sgo_consideration_missing]
  certainty: cannot_be_known
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: considered
  facts:
    option: permanent_fostering
    adoption_considered_appropriate: false
    cao_sgo_support_considered: true
    cao_sgo_support_outcome: not_supported
    cao_sgo_support_reasons: The carers want to go on fostering.
  findings: []
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: considered and no reasons written down
  facts:
    option: permanent_fostering
    adoption_considered_appropriate: false
    cao_sgo_support_considered: true
    cao_sgo_support_reasons: null
  findings: [cao_sgo_consideration_missing]
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: adoption suits
  facts: { option: permanent_fostering, adoption_considered_appropriate: true, cao_sgo_support_considered: null }
  findings: []
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: going home
  facts: { option: return_home, adoption_considered_appropriate: false, cao_sgo_support_considered: null }
  findings: []
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: weighed, with outcome and reasons in one record
  facts:
    option: permanent_fostering
    adoption_considered_appropriate: false
    cao_sgo_support_considered: { outcome: not_supported, reasons: The carers prefer to foster. }
  findings: []
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: a record without the reasons
  facts:
    option: permanent_fostering
    adoption_considered_appropriate: false
    cao_sgo_support_considered: { considered: true, outcome: not_supported, reasons: null }
  findings: [cao_sgo_consideration_missing]
- clause: ERY-ORDER-01
  as_of: 2025-05-20
  about: a record that says it was not weighed
  facts: { option: permanent_fostering, adoption_considered_appropriate: false, cao_sgo_support_considered: { considered: false } }
  findings: [cao_sgo_consideration_missing]
