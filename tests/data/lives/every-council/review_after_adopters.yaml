title: The review after a return from adopters is not asked for before it counts
steps:
- day: 2026-04-13
- include: enters
  with: { on: 2026-04-01, status: E1, placement: A6 }
- social_worker updateCareEvent: { endedOn: 2026-04-13, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-04-13, details: { start: P, legalStatus: E1, placement: U6 } }
- day: 2026-04-27
- social_worker createCareEvent: { kind: review, startedOn: 2026-04-20 }
- team_manager listOverdueChildren: { list: due_soon }
  says: [because an earlier one does not count. The first day is 11 May 2026.]
- day: 2026-05-11
- team_manager listOverdueChildren: { list: due_soon }
  says: [because an earlier one does not count. Record it in the child's care history.]
- social_worker createCareEvent: { kind: review, startedOn: 2026-05-11 }
- team_manager listOverdueChildren: { list: due_soon }
  omits: [ENG-ADOPTION-07]
