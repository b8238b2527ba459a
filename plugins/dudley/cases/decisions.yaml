# What the two panels can say.

- clause: DUD-DECISION-01
  about: an outcome that the panel does not have is flagged
  as_of: 2025-05-12
  facts: {request_type: early_permanence_consideration, outcome: go_ahead}
  findings: [outcome_not_allowed]

- clause: DUD-DECISION-04
  about: a misspelt outcome is flagged
  as_of: 2025-09-05
  facts: {request_type: permanent_fostering_match, outcome: ratifeid}
  findings: [outcome_not_allowed]

- clause: DUD-DECISION-04
  about: a no needs no recommendation
  as_of: 2025-09-05
  facts: {request_type: permanent_fostering_match, outcome: refused}
  findings: []

- clause: DUD-DECISION-04
  about: a decision that ratifies without a recommendation, by a Service Manager
  as_of: 2025-09-05
  facts: {request_type: permanent_fostering_match, outcome: ratified, decided_by: service_manager}
  findings: [recommendation_missing, decision_maker_not_authorised]

- clause: DUD-DECISION-04
  about: a Head of Service decides after the recommendation
  as_of: 2025-09-05
  facts: {request_type: permanent_fostering_match, outcome: ratified, decided_by: head_of_service, recommended_on: 2025-09-03}
  results: {accepted: true, match_status: ratified}
  findings: []
