# Options and orders.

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
