title: A plan that was agreed before the second review raises nothing
steps:
# Example 9
- include: heard
  with: { outcome: approved }
- team_manager listExceptions:
  has: { items: [] }
- team_manager listCheckpoints:
  gives: { SPI-CHECKPOINT-01: { status: completed_on_time, dueOn: 2026-03-18 } }
