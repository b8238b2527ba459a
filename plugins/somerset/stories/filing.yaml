title: The notes go on the files of each child and the carers, and again if a child's part is corrected
steps:
- day: 2026-03-02
- include: child_in_care
- panel_administrator createSitting: { heldOn: 2026-03-19 }
- social_worker createBooking: { requestType: special_guardianship_support, about: next_carers, carers: [Robin Heath] }
  name: item
- social_worker createCase: { reference: CH-2, givenName: Ash, familyName: Sample, dateOfBirth: 2017-06-05 }
  name: ash
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C1, placement: U6 } }
- panel_administrator createBooking: { requestType: permanence_plan_tracking }
  name: tracking
- day: 2026-03-19
- include: all_present
- panel_chair recordDecision: { bookingId: $item, outcome: ratified, rationale: The support is right., timescale: 2026-06-30 }
- panel_chair recordDecision: { bookingId: $tracking, outcome: on_track, rationale: Each step is on time. }

- day: 2026-03-23
- panel_administrator draftMinutes:
- panel_administrator listTasks: { filing: true }
  has: { items: [] }
- panel_chair approveSittingMinutes:
- panel_administrator listTasks: { filing: true, caseId: $wren }
  has:
    items:
    - { filing: { document: minutes, revision: 1, on: child, owners: [{ reference: CH-1 }] } }
    - { filing: { document: minutes, revision: 1, on: carers, owners: [{ name: Robin Heath }] } }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_child_file, reference: DOC-1 }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_carer_file, reference: DOC-2 }
- panel_administrator completeTask: { followUpId: $ash.add_minutes_to_child_file, reference: DOC-3 }

- day: 2026-03-30
- panel_administrator draftMinutes: { reason: The carer's view was left out. }
- panel_administrator updateMinutes: { entries: [{ bookingId: $item, discussion: The carer asked for help with travel. }] }
- panel_chair approveSittingMinutes:
- panel_administrator listTasks: { filing: true }
  gives:
    SOM-RECORD-01: { code: add_minutes_to_child_file, status: open }
    SOM-RECORD-02: { code: add_minutes_to_carer_file, status: open }
  lacks: { items: [{ filing: { revision: 1 } }, { filing: { owners: [{ reference: CH-2 }] } }] }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_child_file, reference: DOC-4 }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_carer_file, reference: DOC-5 }
- panel_administrator listTasks: { filing: true, caseId: $wren, status: [open, completed] }
  has: { items: [{ filing: { revision: 1, reference: DOC-1 } }, { filing: { revision: 2, reference: DOC-4 } }] }
  lacks: { items: [{ followUp: { status: open } }] }
