title: A young person of 16 goes home without the director's approval
steps:
- day: 2026-03-09
- { include: child, with: { born: 2009-11-10, on: 2026-01-05, status: V2, placement: U6 } }
- social_worker putCaseFact: { fact: leavingCareApprovedOn, value: 2026-03-02 }
- social_worker updateCareEvent: { endedOn: 2026-03-06, details: { end: E4A } }
- team_manager listOverdueChildren:
  has: { items: [{ reason: { code: leaving_care_not_approved_by_director, basis: law, dueOn: 2026-03-06 } }] }
- social_worker putCaseFact: { fact: leavingCareDirectorApprovedOn, value: 2026-03-06 }
- team_manager listOverdueChildren:
  has: { items: [] }
- social_worker listCheckpoints:
  has: { statute: { ENG-LEAVING-02: { leavingCareDirectorApprovalStatus: completed_on_time } } }
