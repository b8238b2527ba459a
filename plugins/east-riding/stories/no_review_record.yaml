title: Without a Review record, the deadlines of a plan start with the plan
steps:
- day: 2026-02-09
- include: in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-02-09, details: { option: adoption } }
- team_manager listCheckpoints:
  gives: { ERY-DEADLINE-04: { dueOn: 2026-04-09, status: open } }
- team_manager listExceptions:
  finds:
    ERY-ROLE-01: { code: adoption_team_not_consulted, severity: information }
    ERY-FORM-01:
    - { code: adoption_referral_form_missing, severity: warning }
    - { code: adoption_team_manager_not_invited, severity: information }
  lacks: { items: [{ finding: { code: adoption_plan_missing } }] }
- day: 2026-04-10
- team_manager listExceptions:
  finds:
    ERY-DEADLINE-04: { code: adoption_presentation_overdue, dueOn: 2026-04-09, certainty: certain }
    ERY-PAPERWORK-01: { code: adoption_plan_missing, dueOn: 2026-04-09 }
# The record of the review gives the policy's own day.
- include: endorsed
  with: { on: 2026-03-02, option: adoption }
- team_manager listCheckpoints:
  gives: { ERY-DEADLINE-04: { dueOn: 2026-05-02, status: open } }

# The record of an earlier plan does not hold up the next, which may have an order as its option.
- day: 2026-06-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-06-01, details: { option: special_guardianship } }
- social_worker createCareEvent: { kind: review, startedOn: 2026-06-01 }
- team_manager listExceptions:
  finds:
    ERY-ROUTE-02: { code: permanence_panel_presentation_missing, since: 2026-06-01, certainty: certain }
    ERY-DECISION-01: { code: plan_change_not_endorsed, severity: information }
- day: 2026-06-17T15:00
- panel_administrator createSitting: { heldOn: 2026-06-17, startTime: "13:00" }
- social_worker createBooking: { requestType: special_guardianship_application }
- panel_administrator recordAttendance: { chair: chair, present: [{ role: chair, capacity: member }] }
- panel_chair recordRecommendation: { outcome: recommend_support, rationale: Wren is settled there. }
- team_manager listExceptions:
  clears: [ERY-ROUTE-02]
