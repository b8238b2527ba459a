title: The plan of a synced child is asked for in the case system
steps:
- day: 2026-03-02
- integration_client syncCases:
    system: lcs
    completeKinds: [review, permanence_plan]
    cases:
    - id: "1"
      reference: CH-1
      dateOfBirth: 2021-04-02
      careEvents:
      - { id: "1", kind: episode, startedOn: 2024-05-01, details: { start: S, legalStatus: E1, placement: U6 } }
      - { id: "2", kind: review, startedOn: 2024-05-20 }
      - { id: "3", kind: review, startedOn: 2024-08-05 }
      - { id: "4", kind: placed_for_adoption, startedOn: 2024-10-02, endedOn: 2025-03-31, details: { reversalReason: RD3 } }
- head_of_service listExceptions:
  has: { items: [{ finding: { code: statutory_permanence_plan_overdue }, step: { kind: correct_case_system } }] }
  lacks: { items: [{ step: { kind: record_event, eventKinds: [permanence_plan] } }] }
