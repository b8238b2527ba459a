title: The decision maker has seven working days
steps:
- day: 2026-03-02
- panel_administrator appointMember: { panel: fostering_panel, role: chair, name: Ada Madeup, personRef: panel_chair, independent: true }
- panel_administrator appointMember: { panel: fostering_panel, role: social_worker, name: Ben Madeup, personRef: m-2, qualifiedOn: 2015-07-01 }
- panel_administrator appointMember: { panel: fostering_panel, role: independent_member, name: Cy Madeup, personRef: m-3 }
- panel_administrator appointMember: { panel: fostering_panel, role: member, name: Di Madeup, personRef: m-4 }
- panel_administrator appointMember: { panel: fostering_panel, role: member, name: Ed Madeup, personRef: m-5 }
- panel_administrator createPerson: { kind: staff, reference: adm-1, name: Flo Madeup, roles: [fostering_agency_decision_maker] }
- social_worker createCase: { reference: SPI-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-06-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: V2, placement: U6 } }
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-03-25, startTime: "10:00" }
- social_worker createBooking: { requestType: permanent_fostering_match }
- day: 2026-03-25
- panel_administrator recordAttendance:
    present:
    - { role: chair, capacity: member, personRef: panel_chair }
    - { role: social_worker, capacity: member, personRef: m-2 }
    - { role: independent_member, capacity: member, personRef: m-3 }
    - { role: member, capacity: member, personRef: m-4 }
    - { role: member, capacity: member, personRef: m-5 }
- panel_chair recordRecommendation: { outcome: approved, rationale: The carers suit the child. }
- panel_administrator draftMinutes:
- day: 2026-03-27
- panel_chair approveSittingMinutes:
# Example 16
- day: 2026-03-30
- panel_administrator distributeMinutes: { sentTo: [fostering_agency_decision_maker] }
- day: 2026-04-10
- panel_administrator listTasks:
  gives: { SPI-FOSTERING-DECISION: { code: obtain_decision, dueOn: 2026-04-10, status: open } }
- team_manager listExceptions: { clause: SPI-FOSTERING-DECISION }
  has: { items: [] }
- day: 2026-04-11
- panel_administrator listTasks:
  gives: { SPI-FOSTERING-DECISION: { code: obtain_decision, dueOn: 2026-04-10, status: overdue } }
- team_manager listExceptions: { clause: SPI-FOSTERING-DECISION }
  finds: { SPI-FOSTERING-DECISION: { code: agency_decision_overdue, dueOn: 2026-04-10, ranOutOn: 2026-04-11 } }
- day: 2026-04-13
- head_of_service/adm-1 recordDecision: { outcome: approved, decidedBy: fostering_agency_decision_maker, rationale: I accept the recommendation. }
  lacks: { findings: [{ code: post_not_held }] }
  gives: { SPI-FOSTERING-NOTICE: [{ code: give_decision_orally, dueOn: 2026-04-15 }, { code: send_decision_letter, dueOn: 2026-04-20 }] }
- team_manager listExceptions: { clause: SPI-FOSTERING-DECISION }
  clears: [SPI-FOSTERING-DECISION]
