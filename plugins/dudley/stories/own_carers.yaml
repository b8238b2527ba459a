title: A match with the council's own carers, and a second one a year later
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR1 }
- social_worker getCaseOverview: {}
  gives: { DUD-ROUTE-04: { route: internal_match }, DUD-ROUTE-05: { nextStep: explore_sgo_with_carer } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-05: { code: explore_sgo_with_carer } }
- social_worker completeTask: { followUpId: $explore_sgo_with_carer }
- day: 2026-04-14
- social_worker submitForm: { form: matching_meeting_report, content: { metOn: 2026-04-14, markedComplex: true, chair: social_worker } }
- team_manager listExceptions: {}
  finds: { DUD-MEETING-01: complex_case_needs_fostering_team_manager }
- day: 2026-04-21
- social_worker submitForm: { form: matching_meeting_report, content: { metOn: 2026-04-21, chair: fostering_team_manager } }
- team_manager listExceptions: {}
  clears: [DUD-MEETING-01]
- panel_administrator listTasks: {}
  gives: { DUD-ROUTE-05: { code: schedule_fostering_panel, responsibleRole: fostering_permanency_worker } }
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-05-12 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  finds: { DUD-PAPERWORK-02: paperwork_incomplete }
  gives: { DUD-ROUTE-05: { nextStep: assemble_permanence_bundle } }
  lacks: { findings: [{ code: no_compliant_slot }, { code: early_permanence_panel_overdue }, { code: carer_talk_incomplete }] }
- social_worker submitPaperwork: { document: fostering_permanency_assessment_report }
- panel_administrator submitPaperwork: { document: foster_home_review }
- panel_administrator submitPaperwork: { document: form_f_assessment }
- panel_administrator submitPaperwork: { document: dbs_checks }
- panel_administrator submitPaperwork: { document: medicals }
- panel_administrator submitPaperwork: { document: risk_assessment }
- panel_administrator submitPaperwork: { document: references }
- panel_administrator submitPaperwork: { document: motivation_questionnaire }
  clears: [DUD-PAPERWORK-02]
  gives: { DUD-ROUTE-05: { nextStep: attend_fostering_panel } }
- day: 2026-05-12T16:00
- panel_administrator recordAttendance:
    present: [{ role: social_worker, capacity: presenter }, { role: fostering_permanency_worker, capacity: presenter }]
- panel_chair getBooking: {}
  finds: { DUD-ATTENDANCE-02: required_attendee_missing }
- panel_administrator recordAttendance:
    present:
    - { role: social_worker, capacity: presenter }
    - { role: fostering_permanency_worker, capacity: presenter }
    - { role: foster_carer, capacity: presenter }
    reason: The carer came late.
- panel_chair getBooking: {}
  clears: [DUD-ATTENDANCE-02]
- head_of_service recordDecision: { outcome: ratified, rationale: A good match., decidedBy: head_of_service }
  refused: { DUD-DECISION-04: recommendation_missing }
- panel_chair recordRecommendation: { outcome: ratified, rationale: The child is settled there. }
- social_worker getCaseOverview: {}
  gives: { DUD-ROUTE-05: { nextStep: match_ratified, by: [head_of_service] } }
- panel_chair recordDecision: { outcome: ratified, rationale: A good match., decidedBy: service_manager }
  refused: { DUD-DECISION-04: decision_maker_not_authorised }
- head_of_service recordDecision: { outcome: ratified, rationale: A good match. }
  clears: [DUD-DECISION-04]
  has: { findings: [], decidedBy: head_of_service }
- panel_administrator listTasks: {}
  lacks: { items: [{ followUp: { clauses: [DUD-ROUTE-05] } }] }
# Nothing that was done for the first match counts for the second.
- day: 2027-05-03
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2027-05-18 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  finds: { DUD-ACTION-04: carer_talk_incomplete, DUD-PAPERWORK-02: paperwork_incomplete }
- social_worker listTasks: { mine: true }
  gives: { DUD-ROUTE-05: { code: explore_sgo_with_carer } }
- team_manager listExceptions: {}
  finds: { DUD-ROUTE-05: matching_meeting_missing }
- panel_administrator completeTask: { followUpId: $arrange_matching_meeting }
- team_manager listExceptions: {}
  clears: [DUD-ROUTE-05]
