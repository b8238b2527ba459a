title: A review is due three months after a placement order
steps:
- include: placement_order
# Example 17
- day: 2026-03-02
- team_manager listExceptions:
  finds: { ENG-ADOPTION-01: { code: statutory_authority_first_review_overdue, dueOn: 2026-02-28 } }
