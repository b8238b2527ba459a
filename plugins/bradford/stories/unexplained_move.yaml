title: A child leaves a long-term placement and a brother, and the records do not say why
steps:
- day: 2026-03-02
- { include: child_in_care, with: { ref: CH-1, born: 2015-04-02, since: 2025-01-10, status: C2, placement: U4 } }
- social_worker createCareEvent: { kind: sibling, startedOn: 2025-01-10, details: { person: ch-2, livesWithChild: true } }
- team_manager listExceptions: {}
  lacks: { items: [{ finding: { code: disruption_meeting_required } }, { finding: { code: siblings_apart_without_reason } }] }
- day: 2026-03-16
- social_worker updateCareEvent: { careEventId: $episode, endedOn: 2026-03-16, details: { end: X1 } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-03-16, details: { start: P, legalStatus: C2, placement: K2 } }
- day: 2026-03-23
- social_worker listExceptions: {}
  has:
    items:
    - finding: { code: disruption_meeting_required, certainty: cannot_be_known, missing: [placementEndReason] }
    - finding: { code: siblings_apart_without_reason, certainty: cannot_be_known, missing: [siblingsPlacedApart] }
- social_worker putCaseFact: { fact: placementEndReason, value: disrupted }
- social_worker submitForm: { form: permanence_plan, content: { option: permanent_fostering, siblingsPlacedApart: 1 } }
- social_worker listExceptions: {}
  has:
    items:
    - finding: { code: disruption_meeting_required, missing: [disruptionMeetingOn] }
    - finding: { code: siblings_apart_without_reason, certainty: certain }
- day: 2026-03-30
- social_worker putCaseFact: { fact: disruptionMeetingOn, value: 2026-03-30 }
- social_worker updateFormSubmission: { content: { exceptionalReason: Her brother asked to stay. } }
- social_worker listExceptions: {}
  lacks: { items: [{ finding: { code: disruption_meeting_required } }, { finding: { code: siblings_apart_without_reason } }] }
