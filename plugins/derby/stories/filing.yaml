title: Decisions and minutes go on the child's file, and a corrected minute goes there again
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- social_worker createCase: { reference: CH-1, dateOfBirth: 2015-05-04, service: locality_fieldwork }
  name: wren
- social_worker createCareEvent: &in_care { kind: episode, startedOn: 2025-06-02, details: { start: S, legalStatus: C2, placement: U6, provider: PR1 } }
- include: booked_guardianship
- social_worker createCase: { reference: CH-2, dateOfBirth: 2009-05-04, service: locality_fieldwork }
  name: ash
- social_worker createCareEvent: *in_care
- include: booked_staying_put
- social_worker createCase: { reference: CH-3, dateOfBirth: 2014-02-03, service: locality_fieldwork }
  name: kit
- social_worker createCareEvent: *in_care
- include: booked_match
- day: 2026-03-25
- panel_chair recordDecision: { bookingId: $guardianship, outcome: approved, rationale: It suits the child. }
- panel_chair recordDecision: { bookingId: $staying, outcome: approved, rationale: It suits the child. }
- panel_chair recordDecision: { bookingId: $match, outcome: approved, rationale: It suits the child. }
- panel_administrator listTasks: { filing: true }
  has:
    items:
    - { followUp: { code: chair_case_note }, filing: { document: decision, owners: [{ reference: CH-1 }] } }
    - { followUp: { code: chair_case_note }, filing: { document: decision, owners: [{ reference: CH-2 }] } }
    - { followUp: { code: update_child_file }, filing: { document: decision, owners: [{ reference: CH-3 }] } }
  lacks: { items: [{ filing: { document: minutes } }] }
- panel_chair completeTask: { followUpId: $wren.chair_case_note, reference: NOTE-1 }
- panel_chair completeTask: { followUpId: $ash.chair_case_note, reference: NOTE-2 }
- social_worker completeTask: { followUpId: $kit.update_child_file, reference: NOTE-3 }

- day: 2026-03-30
- panel_administrator draftMinutes: {}
- panel_chair approveSittingMinutes: {}
- panel_administrator listTasks: { filing: true }
  gives:
    DER-ACTION-SGO-APPROVED-00: { code: add_minutes_to_child_file, responsibleRole: minute_taker }
    DER-ACTION-SP-APPROVED-00: { code: add_minutes_to_child_file, responsibleRole: social_worker }
  lacks: { items: [{ filing: { owners: [{ reference: CH-3 }] } }] }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_child_file, reference: DOC-1 }
- social_worker completeTask: { followUpId: $ash.add_minutes_to_child_file, reference: DOC-2 }

- day: 2026-04-08
- panel_administrator draftMinutes: { reason: The carers' view was left out. }
- panel_administrator updateMinutes: { entries: [{ bookingId: $guardianship, discussion: The carers asked for help with travel. }] }
- panel_chair approveSittingMinutes: {}
- panel_administrator listTasks: { filing: true }
  has: { items: [{ filing: { document: minutes, revision: 2, owners: [{ reference: CH-1 }] } }] }
  lacks: { items: [{ filing: { owners: [{ reference: CH-2 }] } }, { filing: { document: decision } }] }
- panel_administrator completeTask: { followUpId: $wren.add_minutes_to_child_file, reference: DOC-3 }
- panel_administrator listTasks: { filing: true, caseId: $wren, status: [open, completed] }
  has: { items: [{ filing: { revision: 1, reference: DOC-1 } }, { filing: { revision: 2, reference: DOC-3 } }] }
  lacks: { items: [{ followUp: { status: open } }] }
