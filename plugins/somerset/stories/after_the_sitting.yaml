title: A complex case is referred, and the notes are written, ratified and filed
steps:
- day: 2026-04-02
- include: child_in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: permanent_fostering } }
- social_worker putCaseFact: { fact: complexNeeds, value: true }
- social_worker putCaseFact: { fact: otherAgencySupportNeeded, value: true }
- include: heard
  with: { type: placement_move, on: 2026-04-02 }
# Good Friday and Easter Monday lie within the five working days.
- panel_administrator listTasks:
  gives:
    SOM-ACTION-01: { code: refer_to_complex_cases_panel, responsibleRole: social_worker, dueOn: 2026-04-02 }
    SOM-MINUTES-01: { code: minutes, responsibleRole: panel_administrator }
    SOM-MINUTES-03: { code: minutes, dueOn: 2026-04-13 }
- day: 2026-04-14
- panel_administrator listCheckpoints:
  finds: { SOM-MINUTES-01: written_summary_missing, SOM-MINUTES-03: { code: minutes_overdue, dueOn: 2026-04-13 } }
- panel_administrator draftMinutes:
- panel_chair approveSittingMinutes:
- panel_administrator listCheckpoints:
  clears: [SOM-MINUTES-01, SOM-MINUTES-03]
- day: 2026-05-14
- panel_administrator listTasks:
  gives: { SOM-RECORD-01: { code: add_minutes_to_child_file, responsibleRole: panel_administrator } }
  lacks: { items: [{ followUp: { code: minutes } }, { followUp: { code: add_minutes_to_carer_file } }] }

# A sitting without a decision needs its summary too.
- panel_administrator createSitting: { heldOn: 2026-05-14 }
- include: all_present
- day: 2026-05-15
- panel_administrator listTasks:
  gives: { SOM-MINUTES-01: { code: minutes, dueOn: 2026-05-21 } }
