title: The sitting that finds concerns is routine, and so is the one after the concerns were heard
steps:
- day: 2026-01-05
- include: child_in_care
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: permanent_fostering } }
- { include: booked, with: { on: 2026-01-22, type: permanence_plan_tracking } }
- day: 2026-01-22
- include: all_present
- panel_administrator submitForm: { form: permanence_tracking, content: { panelDate: 2026-01-22, concernsIdentified: true } }
- panel_chair recordDecision: &ratified { outcome: ratified, rationale: The panel looked at the plan., timescale: Within a month }
  lacks: { findings: [{ code: paperwork_late }, { code: paperwork_incomplete }] }
- team_manager listExceptions:
  finds: { SOM-ATTENDANCE-01: concerns_not_booked }
- day: 2026-01-26
- panel_administrator createSitting: { heldOn: 2026-02-19 }
- panel_administrator createBooking: { requestType: permanence_plan_tracking }
  finds: { SOM-PAPERWORK-13: paperwork_incomplete }
  gives: { SOM-ATTENDANCE-01: { invitedRoles: [social_worker, team_manager] } }
  lacks: { findings: [{ code: concerns_not_booked }] }
- day: 2026-02-19
- include: all_present
- panel_administrator submitForm: { form: permanence_tracking, content: { panelDate: 2026-02-19 } }
- panel_chair recordDecision: *ratified
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-04-02 }
- panel_administrator createBooking: { requestType: permanence_plan_tracking }
  lacks: { findings: [{ code: paperwork_incomplete }], dates: [{ name: bookingEmailOn }] }
