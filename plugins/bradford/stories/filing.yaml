title: Each child's minute is filed after the approval, and again if it is corrected
steps:
- day: 2026-03-31T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2025-06-02, status: C2, placement: U6 }
- include: booked
  with: { type: obstacle_resolution, on: 2026-03-31 }
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Sample, dateOfBirth: 2017-06-05 }
  name: ash
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C2, placement: U6 } }
- social_worker createBooking: { requestType: obstacle_resolution, requestedBy: social_worker }
  name: other
- include: quorate
- panel_chair recordDecision: { bookingId: $item, outcome: actions_set, rationale: Contact holds the plan up. }
- panel_chair recordDecision: { bookingId: $other, outcome: actions_set, rationale: The school holds the plan up. }
- panel_administrator listTasks: { filing: true, caseId: $wren }
  has: { items: [{ followUp: { code: summary }, filing: { document: decision, on: child } }] }
  lacks: { items: [{ filing: { document: minutes } }] }
- panel_administrator completeTask: { followUpId: $wren.summary, reference: NOTE-1 }
- panel_administrator completeTask: { followUpId: $ash.summary, reference: NOTE-2 }

- day: 2026-04-01
- panel_administrator draftMinutes:
- panel_chair approveSittingMinutes:
- panel_administrator listTasks: { filing: true, caseId: $wren }
  gives: { BRA-MINUTES-01: { code: add_minutes_to_child_file, responsibleRole: panel_administrator, dueOn: 2026-04-07, status: open } }
  has: { items: [{ filing: { document: minutes, revision: 1, owners: [{ reference: CH-1 }] } }] }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_child_file, reference: DOC-1 }
- panel_administrator completeTask: { followUpId: $ash.add_minutes_to_child_file, reference: DOC-2 }

- day: 2026-04-09
- panel_administrator draftMinutes: { reason: The father's view was left out. }
- panel_administrator updateMinutes: { entries: [{ bookingId: $item, discussion: The father asked for more contact. }] }
- panel_chair approveSittingMinutes:
- panel_administrator listTasks: { filing: true }
  has: { items: [{ filing: { document: minutes, revision: 2, owners: [{ reference: CH-1 }] } }] }
  lacks: { items: [{ filing: { owners: [{ reference: CH-2 }] } }, { filing: { document: decision } }] }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_child_file, reference: DOC-3 }
- panel_administrator listTasks: { filing: true, caseId: $wren, status: [open, completed] }
  has: { items: [{ filing: { revision: 1, reference: DOC-1 } }, { filing: { revision: 2, reference: DOC-3 } }] }
  lacks: { items: [{ followUp: { status: open } }] }
