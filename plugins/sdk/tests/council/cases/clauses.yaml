# Worked cases: the facts on a date, and the expected answer. Each clause of kind rule needs a case with a result or a finding.
- clause: ANYTOWN-CHECKPOINT-01
  about: it was decided that the child cannot live with the family, and there is no plan
  as_of: 2026-03-02
  facts: {decision_cannot_live_with_family_on: 2026-02-02}
  findings: [permanence_plan_missing]

- clause: ANYTOWN-CHECKPOINT-01
  about: there is a plan
  as_of: 2026-03-02
  facts: {decision_cannot_live_with_family_on: 2026-02-02, permanence_plan_on: 2026-02-20}
  findings: []

- clause: ANYTOWN-REPORT-01
  about: the last day of the first quarter
  as_of: 2026-03-31
  results: {quarter: 1}

- clause: ANYTOWN-REPORT-01
  about: the first day of the second
  as_of: 2026-04-01
  results: {quarter: 2}
