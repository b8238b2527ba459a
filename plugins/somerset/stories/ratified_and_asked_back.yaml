title: A match that the panel ratifies and asks to see again is agreed
steps:
- day: 2026-02-24
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C2, placement: U6 } }
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-02-24, details: { option: permanent_fostering } }
- panel_administrator createSitting: { heldOn: 2026-03-19 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- social_worker submitForm: { form: carers_approval, content: { approvedForPermanence: true } }
- day: 2026-03-19
- include: all_present
- panel_chair recordDecision:
    outcome: return_for_review
    rationale: Other carers should be looked for.
    facts: { linkedOutcome: [alternative_course_set], alternativeCourse: Look for other carers. }
- social_worker listOverdueChildren: { list: in_care, stage: looking_for_family }
  has: { items: [{ reference: CH-1 }] }
- day: 2026-04-16
- panel_administrator createSitting: { heldOn: 2026-04-16 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- include: all_present
- panel_chair recordDecision: { outcome: return_for_review, rationale: A good match., timescale: 2026-06-30, facts: { linkedOutcome: [ratified] } }
- day: 2026-04-17
- social_worker listOverdueChildren: { list: in_care, stage: matched }
  has: { items: [{ reference: CH-1 }] }
