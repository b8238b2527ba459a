# Which forum a plan goes to.

# ERY-ROUTE-01: adoption
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: booked onto the Permanency Panel
  facts: { option: adoption, panel: permanence_panel }
  results: { required_forum: [adoption_panel, adoption_agency_decision_maker] }
  findings: [wrong_forum]
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: the same under another name
  facts: { option: adoption, forum: permanence_panel }
  results: { required_forum: [adoption_panel, adoption_agency_decision_maker] }
  findings: [wrong_forum]
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: the Adoption Panel
  facts: { option: adoption, forum: adoption_panel }
  findings: []
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: the Agency Decision Maker
  facts: { option: adoption, forum: adoption_agency_decision_maker }
  findings: []
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: not booked yet
  facts: { option: adoption }
  results: { required_forum: [adoption_panel, adoption_agency_decision_maker] }
  findings: []
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: advice on the option is open to every child
  facts: { option: adoption, panel: permanence_panel, request_type: permanence_option_advice }
  findings: []
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: another plan
  facts: { option: residential, panel: permanence_panel }
  results: { required_forum: [] }
  findings: []
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: two forums, and one of them is right
  facts: { option: adoption, forum: [permanence_panel, adoption_panel] }
  findings: []
- clause: ERY-ROUTE-01
  as_of: 2025-06-01
  about: a person who is neither
  facts: { option: adoption, forum: [head_of_childrens_social_care] }
  findings: [wrong_forum]

# ERY-ROUTE-02: a carer's order
- clause: ERY-ROUTE-02
  as_of: 2025-05-20
  about: endorsed today and not at panel
  facts: { legal_orders: [special_guardianship_order], endorsing_review_on: 2025-05-20, presented_to_permanence_panel_on: null }
  results: { required_forum: [permanence_panel] }
  findings: [permanence_panel_presentation_missing]
  certainty: certain
- clause: ERY-ROUTE-02
  as_of: 2025-05-19
  about: not endorsed yet
  facts: { legal_orders: [special_guardianship_order], endorsing_review_on: 2025-05-20, presented_to_permanence_panel_on: null }
  results: { required_forum: [permanence_panel] }
  findings: []
- clause: ERY-ROUTE-02
  as_of: 2025-06-10
  about: presented
  facts: { legal_orders: [child_arrangements_order], endorsing_review_on: 2025-05-20, presented_to_permanence_panel_on: 2025-06-10 }
  findings: []
- clause: ERY-ROUTE-02
  as_of: 2025-06-09
  about: to be presented tomorrow
  facts: { legal_orders: [child_arrangements_order], endorsing_review_on: 2025-05-20, presented_to_permanence_panel_on: 2025-06-10 }
  findings: [permanence_panel_presentation_missing]
- clause: ERY-ROUTE-02
  as_of: 2025-05-20
  about: an order of another kind
  facts: { legal_orders: [care_order], endorsing_review_on: 2025-05-20, presented_to_permanence_panel_on: null }
  results: { required_forum: [] }
  findings: []
- clause: ERY-ROUTE-02
  as_of: 2025-05-20
  about: the council applies and not the carer
  facts:
    legal_orders: [child_arrangements_order]
    applicant: council
    endorsing_review_on: 2025-05-20
    presented_to_permanence_panel_on: null
  results: { required_forum: [] }
  findings: []
- clause: ERY-ROUTE-02
  as_of: 2025-05-20
  about: nothing known of a presentation
  facts: { legal_orders: [no_order, special_guardianship_order], endorsing_review_on: 2025-05-20 }
  findings: [permanence_panel_presentation_missing]
  certainty: cannot_be_known
- clause: ERY-ROUTE-02
  as_of: 2025-06-19
  about: order by order, who applies
  facts:
    legal_orders:
      - { order: child_arrangements_order, applicant: council }
      - { order: special_guardianship_order, applicant: foster_carer }
    endorsing_review_on: 2025-05-20
    presented_to_permanence_panel_on: null
  results: { required_forum: [permanence_panel] }
  findings: [permanence_panel_presentation_missing]
- clause: ERY-ROUTE-02
  as_of: 2025-06-19
  about: for the one order another person applies
  facts:
    legal_orders: [{ order: child_arrangements_order, applicant: parent }, care_order]
    endorsing_review_on: 2025-05-20
    presented_to_permanence_panel_on: null
  results: { required_forum: [] }
  findings: []
- clause: ERY-ROUTE-02
  as_of: 2025-06-19
  about: it is not the carer who applies
  facts:
    legal_orders: [child_arrangements_order]
    carer_applies: false
    endorsing_review_on: 2025-05-20
    presented_to_permanence_panel_on: null
  results: { required_forum: [] }
  findings: []
