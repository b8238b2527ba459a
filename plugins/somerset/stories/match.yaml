title: Each match needs the carers' approval, and a Form F of the last two years
steps:
- day: 2026-02-24
- include: child_in_care
- social_worker createCareEvent: { kind: assessment, endedOn: 2024-03-19, details: { assessment: form_f } }
- panel_administrator createSitting: { heldOn: 2026-03-19 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  finds: { SOM-PAPERWORK-14: paperwork_incomplete, SOM-CHECKPOINT-03: carers_approval_not_confirmed }
- social_worker submitPaperwork: { document: form_f_assessment }
  clears: [SOM-PAPERWORK-14]
- social_worker submitForm: { form: carers_approval, content: { approvedForPermanence: false } }
- panel_administrator listTasks: { kind: action }
  gives: { SOM-CHECKPOINT-03: { code: present_carers_to_fostering_panel, responsibleRole: supervising_social_worker, status: open } }
- day: 2026-03-19
- include: all_present
- panel_chair recordDecision: &ratified { outcome: ratified, rationale: A good match., timescale: 2026-06-30 }
  refused: { SOM-CHECKPOINT-03: carers_not_approved_long_term }
- social_worker submitForm: { form: carers_approval, content: { approvedForPermanence: true } }
- panel_administrator listTasks: { kind: action, status: completed }
  has: { items: [{ followUp: { code: present_carers_to_fostering_panel, completedOn: 2026-03-19 } }] }
- panel_chair recordDecision: *ratified
  clears: [SOM-CHECKPOINT-03]
- panel_administrator draftMinutes:
- panel_chair approveSittingMinutes:
- panel_administrator listTasks: { kind: record }
  gives: { SOM-RECORD-02: { code: add_minutes_to_carer_file, responsibleRole: panel_administrator } }

# The confirmation does not serve a second match, and this Form F is too old by now.
- day: 2026-10-01
- panel_administrator createSitting: { heldOn: 2026-10-01 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  gives: { SOM-PAPERWORK-14: { formFRequired: false, windowStartsOn: 2024-10-01 } }
- panel_chair recordDecision: *ratified
  refused: { SOM-CHECKPOINT-03: carers_not_approved_long_term }
