title: A deferred child comes back, and the draft of the minutes follows a corrected decision
steps:
- day: 2026-02-02
- include: child_in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2025-12-15, details: { option: permanent_fostering } }
- social_worker putCaseFact: { fact: complexNeeds, value: true }
- social_worker putCaseFact: { fact: otherAgencySupportNeeded, value: true }
- { include: booked, with: { on: 2026-02-19, type: permanence_plan_tracking } }
- day: 2026-02-19
- include: all_present
- panel_chair recordDecision:
    { outcome: deferred, rationale: A report is missing., facts: { informationRequired: [A health report], informationDueOn: 2026-03-02 } }
- day: 2026-02-23
- { include: booked, with: { on: 2026-03-19, type: permanence_plan_tracking } }
- day: 2026-03-19
- include: all_present
- panel_chair recordDecision: { outcome: return_for_review, rationale: Go another way., facts: { linkedOutcome: [alternative_course_set] } }
  has: { findings: [{ code: alternative_course_missing }] }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: refer_to_complex_cases_panel, dueOn: 2026-03-19 } }] }
  lacks:
    items:
    - followUp: { code: refer_to_complex_cases_panel, dueOn: 2026-02-19 }
    - followUp: { code: provide_deferred_information }
- panel_administrator draftMinutes:
- panel_administrator updateMinutes: { opening: Welcome. }
- day: 2026-03-20
- head_of_service correctDecision: { reason: The wrong outcome., decision: { outcome: refused, rationale: The plan is not ready. } }
- panel_chair getMinutesPage: { caseId: $wren }
  says: [Refused, The plan is not ready.]
  omits: [Go another way., withdrawn]
- panel_chair approveSittingMinutes:
  has: { opening: Welcome., entries: [{ decision: { outcome: refused } }] }
- panel_administrator listTasks: {}
  lacks: { items: [{ followUp: { code: correct_minutes } }] }
