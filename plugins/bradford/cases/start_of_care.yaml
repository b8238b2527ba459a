# What a stored child is asked for. `facts_known_to` makes a question one about such a child.

- clause: BRA-ROUTE-01
  about: a start of care without a decision of the Legal Gateway Panel
  as_of: 2026-03-02
  facts: &in_care { facts_known_to: [], looked_after: true, became_looked_after_on: 2026-03-02, legal_status: section_20 }
  findings: [record_gateway_decision]
- clause: BRA-ROUTE-01
  about: the decision is on record
  as_of: 2026-03-02
  facts: { <<: *in_care, gateway_form_on: 2026-02-24 }
  findings: []
- clause: BRA-ROUTE-01
  about: a remand does not go to that panel
  as_of: 2026-03-02
  facts: { <<: *in_care, legal_status: remand }
  findings: []

- clause: BRA-ROUTE-03
  about: the home became long-term on the first day
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-05, steps_tracked_from: 2026-01-05 }
  findings: [match_not_approved]
  certainty: certain
- clause: BRA-ROUTE-03
  about: on the day before
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-04, steps_tracked_from: 2026-01-05 }
  findings: []
- clause: BRA-ROUTE-03
  about: the match is agreed
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-05, match_approved_on: 2026-02-19 }
  findings: []
