title: Talks with the carers that follow the policy raise no flag
steps:
- day: 2026-01-05
- social_worker createCase: { reference: CH-1, dateOfBirth: 2016-05-04, service: children_in_care }
- social_worker createCareEvent: { kind: episode, startedOn: 2023-11-01, details: { start: S, legalStatus: C2, placement: U6 } }
- social_worker submitForm: { form: carer_exploration, content: { initiatedBy: social_worker, supervisingSocialWorkerDiscussionOn: 2026-01-05 } }
- team_manager listExceptions:
  finds: { DER-CHECKPOINT-01: sgo_exploration_due }
  lacks: { items: [{ finding: { code: carer_approached_directly } }] }
- social_worker submitForm: { form: sgo_interest, content: { interestExpressedOn: 2026-01-02, visitedOn: 2026-01-05 } }
- team_manager listExceptions:
  clears: [DER-CHECKPOINT-01]
- day: 2026-02-02
- social_worker createCareEvent: { kind: review, startedOn: 2026-02-02 }
- team_manager listExceptions:
  finds: { DER-CHECKPOINT-01: { code: sgo_exploration_not_in_review, severity: information } }
- team_manager recordTrackerEntry: { tracker: sgo_tracker, content: { explorationOn: 2026-01-05, statutoryReviewsWhereDiscussed: [] } }
- team_manager listExceptions:
  finds: { DER-CHECKPOINT-01: { code: sgo_exploration_not_in_review, severity: warning } }
  has: { items: [{ step: { facts: [{ name: statutoryReviewsWhereDiscussed }] } }] }
- team_manager updateTrackerEntry: { content: { explorationOn: 2026-01-05, statutoryReviewsWhereDiscussed: [2026-02-02] } }
- team_manager listExceptions:
  clears: [DER-CHECKPOINT-01]
