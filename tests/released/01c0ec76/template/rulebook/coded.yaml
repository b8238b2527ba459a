# The clauses that data cannot express. Their code is in src/rules.rs.
clauses:
  - id: ANY-QUORUM-01
    at: section 2
    says: The panel decides only if at least {quorum_percent} per cent of its members are present.
    panel: permanence_panel
    coded: { quorum: share_of_members }    # the other subjects are membership, frequency and threshold
    values: { percent: quorum_percent }    # what the code reads
    examples:                              # `cargo test` runs them
      - as_of: 2026-02-03
        facts: { present: [head_of_service, iro_manager, virtual_school_head] }
        expect: { results: { quorate: false } }
      - as_of: 2026-02-03
        facts: { present: [head_of_service, iro_manager, virtual_school_head, service_manager] }
        expect: { results: { quorate: true } }

values:
  quorum_percent: 75
