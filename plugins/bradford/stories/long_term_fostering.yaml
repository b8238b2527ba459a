title: A long-term match is approved, looked at each year and at each review, and needed again after a breakdown
steps:
- day: 2026-03-03T17:00
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2026-01-05, status: C2, placement: U4 }
- team_manager listExceptions:
  finds: { BRA-ROUTE-03: match_not_approved }
- include: decided
  with: { type: permanent_fostering_match, on: 2026-03-03, outcome: approved }
- team_manager getCaseOverview:
  gives: { BRA-ROUTE-03: { permanent: true, permanentFrom: 2026-03-03 } }
- day: 2027-03-04
- social_worker createCareEvent: { kind: review, startedOn: 2026-09-07 }
- team_manager listExceptions:
  clears: [BRA-ROUTE-03]
  finds:
    BRA-CHECKPOINT-01: { code: annual_meeting_overdue, dueOn: 2027-03-03 }
    BRA-CHECKPOINT-02: { code: review_record_incomplete, since: 2026-09-07 }
- social_worker submitForm: { form: annual_permanence_meeting, content: { heldOn: 2027-03-04, discussedWith: [foster_carer], statutoryReviewDueOn: 2027-03-04 } }
  finds: { BRA-CHECKPOINT-01: [consultation_incomplete, annual_meeting_after_review] }
- social_worker updateFormSubmission: { content: { discussedWith: [foster_carer, child], statutoryReviewDueOn: 2027-03-08 } }
  has: { check: { findings: [] } }
- independent_reviewing_officer submitForm:
    form: review_of_permanence
    content: { waysConsidered: [return_home, family_and_friends, child_arrangements, special_guardianship, adoption] }
- team_manager listExceptions:
  clears: [BRA-CHECKPOINT-01, BRA-CHECKPOINT-02]
- day: 2028-03-06
- social_worker createCareEvent: { kind: review, startedOn: 2028-03-06 }
- team_manager listExceptions:
  finds:
    BRA-CHECKPOINT-01: { code: annual_meeting_overdue, dueOn: 2028-03-04 }
    BRA-CHECKPOINT-02: { code: review_record_incomplete, since: 2028-03-06 }

# The carers ask for the placement to end. The first approval does not pass to the next carers.
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2028-03-06, details: { end: X1, placementChange: CREQB } }
- social_worker createCareEvent: { kind: episode, startedOn: 2028-03-06, details: { start: P, legalStatus: C2, placement: U4 } }
- team_manager getCaseOverview:
  gives: { BRA-ROUTE-03: { permanent: false } }
- team_manager listExceptions:
  finds:
    BRA-CHECKPOINT-07: { code: disruption_meeting_required, since: 2028-03-06 }
    BRA-ROUTE-03: { code: match_not_approved, since: 2028-03-06 }
- social_worker putCaseFact: { fact: disruptionMeetingOn, value: 2028-03-06 }
- team_manager listExceptions:
  clears: [BRA-CHECKPOINT-07]
