# Every clause of the policy: its place in the policy, its topic, and its content in our own words.
# kind: rule is calculated or enforced, data is recorded and returned, text is shown.
clauses:
  - id: ANYTOWN-CHECKPOINT-01
    at: section 1
    topic: checkpoint
    kind: rule
    says: A permanence plan must exist once it was decided that the child cannot live with the family.

  - id: ANYTOWN-REPORT-01
    at: section 2
    topic: report
    kind: rule
    says: Reports are made for each quarter of the year.
