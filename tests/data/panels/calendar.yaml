title: Each panel has its own days, hours, requests and editions
steps:
- day: 2026-03-02
- include: child
- panel_administrator createSitting: { panel: challenge_panel, from: 2025-12-15, to: 2026-01-09 }
  has: { made: [{ heldOn: 2025-12-18 }, { heldOn: 2026-01-08 }], skipped: [2025-12-25, 2026-01-01] }
- panel_administrator createSitting: { panel: challenge_panel, heldOn: 2026-03-12 }
  name: afternoon
  has: { made: [{ startTime: "14:00", endTime: "16:00", offPattern: false, findings: [] }] }
- panel_administrator createSitting: { panel: permanence_panel, from: 2026-03-01, to: 2026-03-20 }
  name: morning
  has: { made: [{ heldOn: 2026-03-12, startTime: "10:00", endTime: "12:00" }] }
- social_worker createBooking: { sittingId: $morning, requestType: final_care_plan, slotStartTime: "14:30" }
  status: 422
  has: { errors: [{ code: outside_the_sitting, clauses: [ANY-DAYS-04] }] }
- social_worker createBooking: { sittingId: $morning, requestType: final_care_plan, slotStartTime: "09:00" }
  status: 422
  has: { errors: [{ code: outside_the_sitting, clauses: [ANY-DAYS-04] }] }
- social_worker createBooking: { sittingId: $afternoon, requestType: admission, slotStartTime: "14:30" }
- social_worker createBooking: { sittingId: $morning, requestType: therapy }
  status: 422
  has: { errors: [{ code: request_type_not_panel_business }] }
  says: [(access_to_resources_panel)]
- panel_administrator createSitting: { panel: permanence_panel, heldOn: 2026-03-19, startTime: "15:00" }
  has: { made: [{ endTime: null, offPattern: true }] }
  finds: { ANY-DAYS-04: [off_pattern_panel_date, off_pattern_panel_time] }

# A deferred case stays with its panel, also before the next sitting is stored.
- panel_administrator createSitting: { panel: access_to_resources_panel, heldOn: 2026-03-09 }
- social_worker createBooking: { requestType: therapy }
- panel_chair deferBooking: { reason: The quote is missing. }
  has: { target: { on: 2026-03-16 } }
- panel_administrator createSitting: { panel: access_to_resources_panel, from: 2026-03-01, to: 2026-05-31 }
- social_worker getNextFreeSitting: { requestType: therapy, heldFrom: 2026-03-31 }
  has: { sitting: { heldOn: 2026-04-13 } }

- panel_administrator createSitting: { panel: access_to_resources_panel, heldOn: 2018-04-23 }
  status: 422
  says: [It exists from 2018-05-01 until 2026-12-31.]
- panel_administrator createSitting: { panel: access_to_resources_panel, from: 2018-04-23, to: 2018-05-14 }
  status: 422
- panel_administrator createSitting: { panel: access_to_resources_panel, from: 2026-12-01, to: 2027-01-31 }
  status: 422
  has: { errors: [{ code: edition_changes }] }
- panel_administrator createSitting: { panel: access_to_resources_panel, heldOn: 2018-05-14 }
- panel_administrator updateSitting: { heldOn: 2018-04-23, reason: It was entered wrongly. }
  status: 422
  has: { errors: [{ pointer: /heldOn }] }
  says: [It exists from 2018-05-01 until 2026-12-31.]
