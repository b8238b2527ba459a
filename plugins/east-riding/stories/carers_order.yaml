title: A carer's order goes from the review to the panel, which recommends, and the Head decides
steps:
- day: 2026-04-13
- include: in_care
- social_worker createCareEvent:
    kind: permanence_plan
    startedOn: 2026-04-13
    details: { option: family_and_friends, orders: [child_arrangements_order] }
- panel_administrator createSitting: { heldOn: 2026-05-13, startTime: "13:00" }
- social_worker createBooking: { requestType: staying_put }
  refused: { ERY-ROLE-04: request_type_not_panel_business }
- social_worker createBooking: { requestType: child_arrangements_application }
  name: application
  clears: [ERY-ROLE-04]
  finds: { ERY-CHECKPOINT-08: review_endorsement_missing }
- social_worker createBooking: { requestType: child_arrangements_support }
  name: allowance
- day: 2026-04-20
- include: endorsed
  with: { on: 2026-04-20, option: family_and_friends }
- social_worker getBooking: { bookingId: $application }
  clears: [ERY-CHECKPOINT-08]

- day: 2026-05-13T15:00
- panel_administrator recordAttendance: { chair: chair, present: [{ role: chair, capacity: member }] }
# Advice on the allowance is not a hearing of the application.
- panel_chair recordDecision: { bookingId: $allowance, outcome: advice_given, rationale: An allowance is due. }
- team_manager listExceptions:
  finds: { ERY-ROUTE-02: permanence_panel_presentation_missing }
- social_worker submitForm: { form: adoption_plan, content: { writtenOn: 2026-05-13 } }
- panel_chair recordRecommendation: { bookingId: $application, outcome: recommend_support, rationale: Wren is settled there. }
- social_worker listTasks: { code: adoption_plan }
  has: { items: [{ followUp: { bookingId: null } }] }
  lacks: { items: [{ followUp: { bookingId: $application } }] }
- team_manager listExceptions:
  clears: [ERY-ROUTE-02]
- head_of_service listTasks: { mine: true }
  has: { items: [{ operation: recordDecision, followUp: { code: obtain_decision } }] }

- day: 2026-05-15
- head_of_service recordDecision:
    bookingId: $application
    outcome: approved
    decidedBy: head_of_childrens_social_care
    rationale: As the panel recommends.
  refused: { ERY-DECISION-02: outcome_not_allowed }
- panel_chair recordDecision: { bookingId: $application, outcome: supported, decidedBy: panel_chair, rationale: As recommended. }
  refused: { ERY-DECISION-02: decision_maker_not_authorised }
- head_of_service recordDecision:
    bookingId: $application
    outcome: supported
    decidedBy: head_of_childrens_social_care
    rationale: As the panel recommends.
  clears: [ERY-DECISION-02]
