title: A refused plan is listed
steps:
# Example 11
- include: heard
  with: { outcome: rejected }
- team_manager listExceptions:
  finds: { SPI-CHECKPOINT-01: { code: not_agreed_at_permanency_panel, dueOn: 2026-03-18 } }
