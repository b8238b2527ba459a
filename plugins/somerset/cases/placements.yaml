# Moves and long-term homes.

- clause: SOM-ROLE-02
  about: the home became long-term on the first day
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-05, steps_tracked_from: 2026-01-05 }
  findings: [match_not_approved]
  certainty: certain
- clause: SOM-ROLE-02
  about: on the day before
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-04, steps_tracked_from: 2026-01-05 }
  findings: []
- clause: SOM-ROLE-02
  about: the match is agreed
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-05, match_approved_on: 2026-02-19 }
  findings: []

- clause: SOM-ROLE-01
  about: a move that the panel has not heard
  as_of: 2026-03-02
  facts: &moved { placement_started_on: 2026-02-09, placement_moves: [{ moved_on: 2026-02-09 }] }
  findings: [book_placement_move]
- clause: SOM-ROLE-01
  about: the first placement is not a move
  as_of: 2026-03-02
  facts: { placement_started_on: 2026-02-09, placement_moves: [] }
  findings: []
- clause: SOM-ROLE-01
  about: the move was approved
  as_of: 2026-03-02
  facts: { <<: *moved, move_approved_on: 2026-02-05 }
  findings: []
- clause: SOM-ROLE-01
  about: it was before the first day
  as_of: 2026-03-02
  facts: { <<: *moved, steps_unknown_until: 2026-02-10 }
  findings: []
