# The rules that implement the clauses of kind rule.
rules:
  - clauses: [ANYTOWN-CHECKPOINT-01]
    when: { fact: decision_cannot_live_with_family_on, known: true }
    rule:
      must_be_recorded:
        requires: { fact: permanence_plan_on, known: true }
        flag: permanence_plan_missing
        since: decision_cannot_live_with_family_on

  # A rule that data cannot express.
  - clauses: [ANYTOWN-REPORT-01]
    rule:
      coded:
        name: quarter_of_year
        reads: []
        returns: [quarter]
