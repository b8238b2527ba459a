title: A child who waits for special guardians is not steered into long-term fostering
steps:
- day: 2026-03-02
- include: enters
  with: { on: 2023-01-05, status: C2, placement: U6 }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2023-04-03, details: { option: special_guardianship } }
- team_manager getCaseOverview:
  has: { otherReasons: [{ code: long_wait_for_family, step: { kind: accept_delay, responsibleRole: team_manager } }] }
  says: [Find and assess the home that the plan names]
- team_manager createExceptionReport: { code: long_wait_for_family, reasons: An aunt is being assessed., plan: Apply in June., acceptedUntil: 2026-06-01 }
- team_manager listOverdueChildren: { list: waiting_longest }
  has: { items: [] }
