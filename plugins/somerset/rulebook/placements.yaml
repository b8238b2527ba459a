# The moves and the long-term homes that the panel has to approve.

clauses:
- id: SOM-ROLE-01
  at: "3. The Purpose of the Permanence Panel, item 2"
  topic: role
  capability: checkpoints
  says: Before a looked-after child moves to another placement, the panel decides whether to approve the move.
  reading: >-
    The records show a move only once it has happened, so the social worker then gets one task, and the child is not listed as
    overdue. There is no task if the move is booked, or was approved at panel or in an emergency. An approval counts if it was
    about the next carers, or was given up to four weeks before the move.
  values: { request_type: placement_move }
  when:
    all:
      - { fact: request_type, absent: true }
      - { fact: placement_moves, on_or_after: placement_started_on }
      # A move from before the child's records were first sent is history.
      - not: { fact: placement_started_on, before: steps_unknown_until }
      - not: { fact: [move_approved_on, carers_approved_on, move_booked_for], recorded: true }
  task: { do: book_placement_move, of: placement_started_on }
  responsible: social_worker

- id: SOM-ROLE-02
  at: "3. The Purpose of the Permanence Panel, item 3"
  topic: role
  capability: checkpoints
  says: Every permanent match with foster carers goes to the panel, whether they foster for the council or for an agency.
  reading: A placement that is recorded as long-term is flagged until the panel has ratified the match.
  values: { request_type: permanent_fostering_match, provider_types: [in_house, ifa] }
  long_term_home_needs: permanent_fostering_match
  responsible: social_worker
  message: The placement is recorded as long-term fostering, and the Permanence Panel has not ratified the match.
  matter: fostering_match
  next_step: Book the match onto the next Permanence Panel.

facts:
  move_approved_on: { type: date, scope: prepared_placement, means: When the move to the present placement was approved. }
  carers_approved_on: { type: date, scope: placement, means: When the panel approved the present carers before the child moved in. }
  move_booked_for: { type: date, planned: true, means: The sitting for which a move is booked and not yet decided. }

recorded:
  - { fact: move_approved_on, from: decision, where: { request_type: placement_move, favourable: true }, unless: { hearing_about: next_carers }, member: date }
  - { fact: carers_approved_on, from: decision, where: { hearing_about: next_carers, favourable: true }, member: date }
  - { fact: move_booked_for, from: booking, where: { request_type: placement_move, status: listed }, member: panel_date }
  - { completes: [book_placement_move], from: booking, where: { request_type: placement_move } }
  - { completes: [book_placement_move], from: decision, where: { request_type: placement_move, outside_panel: true } }
