format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
panels:
  permanence_panel: { chair: head_of_service }
clauses:
  - id: ANY-RECESS-01
    says: The panel does not sit in August.
    panel: permanence_panel
    coded: { frequency: in_recess }
    examples:
      - { as_of: 2026-03-02, facts: { panel_date: 2026-07-31 }, expect: { flagged: false } }
      - { as_of: 2026-03-02, facts: { panel_date: 2026-08-03 }, expect: { findings: [in_recess] } }
