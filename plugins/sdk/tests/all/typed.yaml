format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
panels:
  board: { chair: head_of_service, members: [iro_manager, team_manager] }
clauses:
  - id: ANY-QUORUM
    says: Most members attend, with the head.
    panel: board
    coded: { quorum: most_members }
    examples:
      - { as_of: 2026-03-03, facts: { present: [head_of_service, iro_manager] }, expect: { results: { quorate: true } } }
      - { as_of: 2026-03-03, facts: { present: [team_manager, iro_manager] }, expect: { results: { quorate: false } } }
      - { as_of: 2026-03-03, facts: { present: [head_of_service, minute_taker] }, expect: { results: { quorate: false } } }
      - { as_of: 2026-03-03, expect: { results: { quorate: null }, missing: [present] } }
  - id: ANY-MEMBERS
    says: One head is appointed.
    panel: board
    coded: { membership: second_head }
    examples:
      - { as_of: 2026-03-03, facts: { appointments: [&head { role: head_of_service }], board_members: [*head] }, expect: { flagged: false } }
      - { as_of: 2026-03-03, facts: { appointments: [*head], board_members: [*head, *head] }, expect: { findings: [second_head] } }
  - id: ANY-RECESS
    says: The panel has a recess.
    panel: board
    coded: { frequency: in_recess }
    values: { month: 8 }
    examples:
      - { as_of: 2026-03-03, facts: { panel_date: 2026-07-31 }, expect: { flagged: false } }
      - { as_of: 2026-03-03, facts: { panel_date: 2026-08-03 }, expect: { findings: [in_recess] } }
  - id: ANY-DRIFT
    says: A child is not accommodated for long.
    coded: { threshold: long_accommodated }
    values: { limit: 9 calendar_months }
    examples:
      - { as_of: 2026-10-05, facts: &child { legal_status: section_20, legal_status_started_on: 2026-01-05 }, expect: { flagged: false } }
      - { as_of: 2026-10-06, facts: *child, expect: { due_on: 2026-10-05, certainty: certain } }
      - { as_of: 2026-10-06, facts: { <<: *child, looked_after: false }, expect: { flagged: false } }
      - { as_of: 2026-10-06, facts: { legal_status: section_20 }, expect: { missing: [legal_status_started_on] } }
