title: Accepting one delay leaves another with the same code on the list
steps:
- include: child
- team_manager listOverdueChildren:
  has: { items: [{ furtherReasons: [{ clauses: [ANY-PLAN-01], dueOn: 2026-03-01 }, { clauses: [ANY-MATCH-01], dueOn: 2026-02-03 }] }] }
- head_of_service createExceptionReport: { code: not_heard_at_permanence_panel, clause: ANY-PLAN-01, reasons: The court is late., plan: In April., acceptedUntil: 2026-04-30 }
- team_manager listOverdueChildren:
  has: { items: [{ furtherReasons: [{ clauses: [ANY-MATCH-01] }] }] }
  lacks: { items: [{ furtherReasons: [{ clauses: [ANY-PLAN-01] }] }] }
- team_manager listExceptions: { reported: false }
  has: { items: [{ finding: { clauses: [ANY-MATCH-01] } }] }
  lacks: { items: [{ finding: { clauses: [ANY-PLAN-01] } }] }
