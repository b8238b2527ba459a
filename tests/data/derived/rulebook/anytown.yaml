council: { code: anytown, name: Anytown Council, gss: E06000099 }
edition: { id: "1", title: Permanence procedure }

derived:
  recent_moves:
    means: Moves in the last year.
    count: placement_moves
    where: [{ member: moved_on, within_last: 12 calendar_months }]
  last_move_on: { means: The day of the last move., last: moved_on, of: placement_moves }

clauses:
  - { id: ANY-MOVES-01, at: "1", topic: exception, kind: rule, says: A child who moved twice in a year has a planning meeting. }
  - { id: ANY-MEETING-01, at: "2", topic: exception, kind: rule, says: Planning meetings are held regularly. }
  - { id: ANY-ACTION-01, at: "3", topic: action, kind: rule, says: The child is visited after a move. }

rules:
  - clauses: [ANY-MOVES-01]
    when: { fact: recent_moves, at_least: 2 }
    if_unknown: report
    rule:
      must_be_recorded: { requires: { fact: planning_meetings, on_or_after: last_move_on }, flag: moved_often }
  - clauses: [ANY-MEETING-01]
    if_unknown: report
    rule:
      due_date:
        from: [{ fact: became_looked_after_on, offset: 10 working_days }]
        then_every: 6 weeks
        met_by: [planning_meetings]
        flag: meeting_overdue
  - clauses: [ANY-ACTION-01]
    creates: { kind: action, occasion: last_move_on }
    rule:
      create_actions:
        actions: [{ action: visit_child, responsible: social_worker, due: { after: { fact: last_move_on, offset: 1 weeks } } }]
