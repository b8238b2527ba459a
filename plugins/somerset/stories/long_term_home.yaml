title: A home that becomes long-term is listed until the panel ratifies the match
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, endedOn: 2026-03-02, details: { start: S, legalStatus: C2, placement: U6, end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: T, legalStatus: C2, placement: U4 } }
- team_manager listExceptions:
  finds: { SOM-ROLE-02: { code: match_not_approved, since: 2026-03-02, certainty: certain } }
  has: { items: [{ requestTypes: [permanent_fostering_match] }] }
# The carers are the same, so this is not a move.
- social_worker listTasks: { code: book_placement_move }
  has: { items: [] }
- day: 2026-03-19
- social_worker submitForm: { form: carers_approval, content: { approvedForPermanence: true } }
- { include: heard, with: { on: 2026-03-19, type: permanent_fostering_match } }
- team_manager listExceptions:
  clears: [SOM-ROLE-02]
