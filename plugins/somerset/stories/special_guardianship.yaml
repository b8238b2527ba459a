title: Special guardianship is heard before the final court date, with papers two weeks ahead
steps:
- day: 2026-01-05
- include: child_in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: special_guardianship } }
- social_worker putCaseFact: { fact: finalCourtDate, value: 2026-02-19 }
- team_manager listExceptions:
  finds: { SOM-DEADLINE-01: special_guardianship_not_booked }
- panel_administrator createSitting: { heldOn: 2026-02-19 }
- social_worker createBooking: { requestType: residential_match }
  refused: { SOM-ROLE-09: request_type_not_panel_business }
- social_worker createBooking: { requestType: special_guardianship_support }
  clears: [SOM-ROLE-09]
  finds: { SOM-DEADLINE-01: after_final_court_date, SOM-PAPERWORK-13: paperwork_incomplete }
  gives:
    SOM-PAPERWORK-13:
      missingDocuments: [child_and_family_assessment, care_plan, statutory_review_outcomes, sgo_assessment, sgo_support_plan]
- panel_administrator createSitting: { heldOn: 2026-01-22 }
- panel_administrator moveBooking: { reason: The court sits on that day. }
  clears: [SOM-DEADLINE-01]
  gives: { SOM-PAPERWORK-01: { paperworkDueOn: 2026-01-08 } }
- team_manager listExceptions:
  clears: [SOM-DEADLINE-01]
- social_worker submitPaperwork: { document: child_and_family_assessment }
- social_worker submitPaperwork: { document: care_plan }
- social_worker submitPaperwork: { document: statutory_review_outcomes }
- social_worker submitPaperwork: { document: sgo_assessment }
- day: 2026-01-09
- social_worker submitPaperwork: { document: sgo_support_plan }
  clears: [SOM-PAPERWORK-13]
  finds: { SOM-PAPERWORK-01: paperwork_late }
  has: { booking: { status: listed } }
- panel_administrator createSitting: { heldOn: 2026-02-05 }
- panel_administrator moveBooking: { reason: The support plan came late. }
  clears: [SOM-PAPERWORK-01]

# The papers are complete in time, so a newer version is not late.
- day: 2026-01-29
- social_worker submitPaperwork: { document: care_plan }
  lacks: { findings: [{ code: paperwork_late }] }
