title: The Fostering Panel recommends only with its statutory quorum
steps:
- day: 2026-03-02
- panel_administrator appointMember: { panel: fostering_panel, role: social_worker, name: Sam Invented }
  name: worker
- panel_administrator appointMember: { panel: fostering_panel, role: chair, name: Ada Invented, independent: false }
  name: chair
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-04-08 }
- include: child
  with: { reference: CH-1 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: first
- include: child
  with: { reference: CH-2 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: second
- day: 2026-04-08
# Example 21
- panel_administrator recordAttendance:
    present: &five
      - &chair { role: chair, capacity: member, memberId: $chair }
      - &worker { role: social_worker, capacity: member, memberId: $worker }
      - &independent { role: independent_member, capacity: member }
      - *independent
      - *independent
  has: { quorum: [{ findings: [{ certainty: cannot_be_known, missing: [qualifiedOn] }] }] }
  finds: { FEL-FOSTERING-CHAIR: chair_not_independent }
- panel_administrator updateMember: { memberId: $chair, independent: true }
- panel_administrator updateMember: { memberId: $worker, qualifiedOn: 2022-03-01 }
# Example 19
- panel_administrator recordAttendance:
    present: [*chair, *worker, *independent, *independent, { role: independent_member, capacity: observer }]
  has: { quorum: [{ results: { quorate: false } }] }
- panel_chair recordRecommendation: &match { bookingId: $first, outcome: approved, rationale: The match meets the child's needs. }
  refused: { FEL-FOSTERING-QUORUM: not_quorate }
# Example 18
- panel_administrator recordAttendance: { present: *five }
  has: { quorum: [{ state: quorate }] }
  clears: [FEL-FOSTERING-CHAIR]
# Example 20
- panel_administrator recordAttendance:
    present:
      - *chair
      - *worker
      - *independent
      - *independent
      - { role: independent_member, capacity: member, interests: [{ bookingId: $second, standsDown: true, interest: Knows the carers. }] }
- panel_chair recordRecommendation: { <<: *match, bookingId: $second }
  refused: { FEL-FOSTERING-QUORUM: not_quorate }
- panel_chair recordRecommendation: *match
  clears: [FEL-FOSTERING-QUORUM]
