title: An earlier period of care counts towards the pathway plan
steps:
- day: 2026-06-01
# 31 days at the age of 15, so 60 are lacking on 5 January.
- { include: child, with: { born: 2009-11-10, on: 2025-03-01, status: V2, placement: U6 } }
- social_worker updateCareEvent: { endedOn: 2025-04-01, details: { end: E4A } }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-01-05, details: { start: S, legalStatus: V2, placement: U6 } }
- social_worker listCheckpoints:
  has: { statute: { ENG-PATHWAY-01: { pathwayAssessmentDueOn: 2026-06-06, pathwayAssessmentStatus: open } } }
- day: 2026-06-08
- team_manager listExceptions:
  finds: { ENG-PATHWAY-01: pathway_assessment_overdue }
- social_worker createCareEvent: { kind: assessment, startedOn: 2026-06-08, details: { assessment: pathway } }
- team_manager listExceptions:
  clears: [ENG-PATHWAY-01]
