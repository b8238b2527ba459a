# The records that complete the actions after a decision.

recorded:
  - { completes: [send_decision_letter], from: follow_up, where: { kind: letter, code: decision_letter } }
  - { completes: [book_next_available_panel], from: booking }
