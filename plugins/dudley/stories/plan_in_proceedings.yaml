title: During proceedings, the tasks of a match wait until someone proposes the carers
steps:
- day: 2026-04-01
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2017-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-02, details: { start: S, legalStatus: C1, placement: U6, provider: PR1 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-01, details: { option: permanent_fostering } }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: allocate_family_finder } }] }
  lacks: { items: [{ followUp: { code: arrange_matching_meeting } }, { followUp: { code: explore_sgo_with_carer } }] }
- day: 2026-05-05
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-06-16 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- team_manager listTasks: { kind: action }
  has: { items: [{ followUp: { code: arrange_matching_meeting } }] }
