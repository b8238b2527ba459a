title: Without a second review, the plan is due on the last day that the law allows for it
steps:
- include: in_care
- team_manager listCheckpoints:
  gives: { SPI-CHECKPOINT-01: { dueOn: 2026-03-19, status: open } }
- day: 2026-03-20
- team_manager listExceptions: { clause: SPI-CHECKPOINT-01 }
  finds: { SPI-CHECKPOINT-01: not_agreed_at_permanency_panel }
