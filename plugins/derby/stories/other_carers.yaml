title: What is known about one set of carers does not count for the next
steps:
- day: 2026-03-02
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02, service: locality_fieldwork }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: C2, placement: U3 } }
  name: home
- social_worker createCareEvent: { kind: assessment, endedOn: 2026-01-09, details: { assessment: viability } }
- social_worker submitForm: { form: connected_person_discussions, content: { viabilityAssessmentPermanenceDiscussed: false } }
- social_worker listCheckpoints:
  finds: { DER-ASSESSMENT-06: connected_permanence_discussion_missing }
- day: 2026-04-01
- social_worker updateCareEvent: { careEventId: $home, endedOn: 2026-04-01 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-04-01, details: { start: P, legalStatus: C2, placement: U3 } }
- social_worker listCheckpoints:
  clears: [DER-ASSESSMENT-06]
# A child lives with agency carers, and the panel considers other people.
- social_worker createCase: { reference: CH-2, dateOfBirth: 2019-04-02, service: locality_fieldwork }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: C2, placement: U6, provider: PR4 } }
- panel_administrator createSitting: { heldOn: 2026-04-29 }
- social_worker createBooking: { requestType: permanent_fostering_match, about: next_carers }
- social_worker listTasks: { code: invite_transfer_to_council }
  lacks: { items: [{ followUp: { status: open } }] }
- social_worker createBooking: { requestType: special_guardianship_support, about: next_carers, papers: [baaf_form_c, sgo_support_plan] }
  gives: { DER-BOOKING-05: { documentsRequested: [baaf_form_c, sgo_support_plan] } }
# A newer version of a paper is not late.
- day: 2026-04-24
- social_worker submitPaperwork: { document: sgo_support_plan }
  has: { papersComplete: true, policyStatus: listed }
  lacks: { findings: [{ code: paperwork_late }] }
