# A rulebook for the example in the SDK's README.
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
clauses:
  - id: ANY-MOON-01
    says: The answer has the day of the question.
    topic: frequency
    kind: rule
    examples:
      - { as_of: 2026-03-03, facts: {}, expect: { results: { day: "2026-03-03" } } }
rules:
  - clauses: [ANY-MOON-01]
    rule: { coded: { name: full_moon, reads: [], returns: [day] } }
