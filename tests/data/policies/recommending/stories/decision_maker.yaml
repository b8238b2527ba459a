title: The decision maker has seven working days from receiving the minutes, and is no member
steps:
- day: 2026-03-02
- include: members
- panel_administrator updateMember: { qualifiedOn: 2020-01-01 }
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-03-18 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- day: 2026-03-18
- panel_administrator recordAttendance:
    present: [{ role: chair, capacity: member, personRef: panel_chair }, { role: social_worker, capacity: member, personRef: sam },
      &other { role: independent_member, capacity: member }, *other, *other]
- head_of_service getBooking:
  has: { outcomes: [{ code: approved, recommendationFirst: true, decidedBy: [fostering_agency_decision_maker] }] }
- head_of_service recordDecision: &decided
    outcome: approved
    decidedBy: fostering_agency_decision_maker
    rationale: As the panel recommends.
  refused: { ANY-DECISION-01: recommendation_missing }
- panel_chair recordRecommendation: { outcome: approved, rationale: Wren is settled. }
  name: advice
- panel_administrator listTasks: { mine: true }
  has: { items: [{ operation: distributeMinutes, followUp: { code: send_recommendation, dueOn: 2026-03-25 } }] }
  lacks: { items: [{ followUp: { code: obtain_decision } }] }

# Minutes that go only to the members start no time.
- day: 2026-03-24
- panel_administrator draftMinutes: {}
- panel_chair approveSittingMinutes: {}
- panel_administrator distributeMinutes: { sentTo: [independent_member] }
- day: 2026-03-30
- head_of_service listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: obtain_decision } }] }
- panel_administrator distributeMinutes: { sentTo: [fostering_agency_decision_maker] }
- head_of_service listTasks: { mine: true }
  gives: { ANY-DECISION-02: { code: obtain_decision, dueOn: 2026-04-10, responsibleRole: fostering_agency_decision_maker } }
- panel_administrator listTasks:
  lacks: { items: [{ followUp: { code: send_recommendation } }] }

# Corrected minutes do not start it again.
- day: 2026-04-10
- panel_administrator draftMinutes: { reason: A name was misspelt. }
- panel_chair approveSittingMinutes: {}
- panel_administrator distributeMinutes: { sentTo: [fostering_agency_decision_maker] }
- head_of_service getDecision: { decisionId: $advice }
  has: { minutesReceivedOn: 2026-03-30 }
- head_of_service listTasks: { code: obtain_decision }
  has: { items: [{ followUp: { status: open, dueOn: 2026-04-10 } }] }
- head_of_service listExceptions:
  omits: [agency_decision_overdue]
- day: 2026-04-11
- head_of_service listTasks: { code: obtain_decision }
  has: { items: [{ followUp: { status: overdue } }] }
- head_of_service listExceptions:
  finds: { ANY-DECISION-02: { code: agency_decision_overdue, dueOn: 2026-04-10, ranOutOn: 2026-04-11 } }

- day: 2026-04-13
- panel_chair recordDecision: { outcome: approved, rationale: As we recommend. }
  refused: { ANY-DECISION-01: decision_maker_not_authorised }
- panel_chair recordDecision: *decided
  refused: { ANY-DECISION-01: decided_by_panel_member }
- panel_administrator recordDecision:
    { outcome: approved, decidedBy: fostering_agency_decision_maker, onBehalfOf: sam sample, rationale: As recommended. }
  refused: { ANY-DECISION-01: decided_by_panel_member }
- head_of_service recordDecision:
    { outcome: approved, decidedBy: fostering_agency_decision_maker, rationale: As the panel recommends. }
  name: decision
  has: { decidedOn: 2026-04-13 }
  clears: [ANY-DECISION-01]
  gives: { ANY-NOTICE-01: [{ code: give_decision_orally, dueOn: 2026-04-15 }, { code: send_decision_letter, dueOn: 2026-04-20 },
    { code: visit_child, dueOn: 2026-05-12 }] }
- head_of_service listTasks: { code: obtain_decision, status: completed }
  has: { items: [{ followUp: { dueOn: 2026-04-10, completedOn: 2026-04-13 } }] }
- day: 2026-04-21
- head_of_service listExceptions:
  clears: [ANY-DECISION-02]
- head_of_service listTasks:
  lacks: { items: [{ followUp: { code: obtain_decision } }] }

# After a withdrawn decision the first day of receipt still counts.
- head_of_service withdrawDecision: { decisionId: $decision, reason: Recorded for the wrong child. }
- head_of_service listTasks: { mine: true }
  has: { items: [{ followUp: { code: obtain_decision, dueOn: 2026-04-10 } }] }
- head_of_service listExceptions:
  finds: { ANY-DECISION-02: agency_decision_overdue }
