title: The former carers' Form F and approval are queried for the next match
steps:
- day: 2026-02-19
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C2, placement: U6 } }
  name: episode
- social_worker putCaseFact: { fact: formFCompletedOn, value: 2020-01-10 }
- social_worker putCaseFact: { fact: carersApprovedLongTermOn, value: 2021-03-01 }
- { include: heard, with: { on: 2026-02-19, type: permanent_fostering_match } }
- day: 2026-06-01
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-06-01, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-06-01, details: { start: P, legalStatus: C2, placement: U6 } }
- day: 2026-09-01
- panel_administrator createSitting: { heldOn: 2026-10-01 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  finds: { SOM-PAPERWORK-14: form_f_date_not_confirmed, SOM-CHECKPOINT-03: carers_approval_not_confirmed }
# The new carers' Form F is recent, although it is older than the placement.
- social_worker submitForm: { form: carers_approval, content: { approvedForPermanence: true, formFFinishedOn: 2025-06-10 } }
- social_worker getBooking:
  clears: [SOM-CHECKPOINT-03]
  finds: { SOM-PAPERWORK-14: paperwork_incomplete }
  lacks: { findings: [{ code: form_f_date_not_confirmed }] }
