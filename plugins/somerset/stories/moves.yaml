title: A move that the panel has not heard is one task, and an approved move is none
steps:
- day: 2026-02-09
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: C2, placement: U6 } }
  name: episode
- social_worker listTasks: { code: book_placement_move }
  has: { items: [] }
- { include: moved, with: { on: 2026-02-09 } }
- social_worker listTasks: { mine: true }
  gives: { SOM-ROLE-01: { code: book_placement_move, responsibleRole: social_worker } }
- team_manager listExceptions:
  omits: [SOM-ROLE-01]
- day: 2026-02-19
- { include: heard, with: { on: 2026-02-19, type: placement_move } }
- social_worker listTasks: { code: book_placement_move }
  has: { items: [] }

# That hearing does not approve the next move.
- day: 2026-03-02
- { include: moved, with: { on: 2026-03-02 } }
- social_worker completeTask: { followUpId: $book_placement_move }

# The panel approves two moves beforehand: one shortly before, and one as a hearing about the next carers.
- day: 2026-06-11
- { include: heard, with: { on: 2026-06-11, type: placement_move } }
- day: 2026-06-22
- { include: moved, with: { on: 2026-06-22 } }
- social_worker listTasks: { code: book_placement_move }
  has: { items: [] }
- day: 2026-09-03
- panel_administrator createSitting: { heldOn: 2026-09-03 }
- social_worker createBooking: { requestType: placement_move, about: next_carers }
- include: all_present
- panel_chair recordDecision: { outcome: ratified, rationale: The new carers are ready in November., timescale: By December }
- day: 2026-11-16
- { include: moved, with: { on: 2026-11-16 } }
- social_worker listTasks: { code: book_placement_move }
  has: { items: [] }
