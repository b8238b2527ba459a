title: The fostering panel counts people, with their experience and independence
steps:
- day: 2026-03-02
- include: members
- panel_administrator createSitting: { panel: fostering_panel, heldOn: 2026-04-08 }
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: first
- social_worker createBooking: { requestType: connected_person_placement_review }
  name: second
- panel_administrator listTasks: { code: send_papers_to_members }
  gives: { ANY-PAPERS-01: { dueOn: 2026-03-30, responsibleRole: panel_administrator } }

- day: 2026-04-08
- panel_administrator recordAttendance:
    present:
    - &chair { role: chair, capacity: member, personRef: panel_chair }
    - &sam { role: social_worker, capacity: member, memberId: $sam }
    - &other { role: independent_member, capacity: member }
    - *other
    - *other
  has:
    quorum:
    - { state: not_quorate, results: { quorate: null }, findings: [{ certainty: cannot_be_known, missing: [qualifiedOn] }] }
- panel_chair recordRecommendation: &recommended { bookingId: $first, outcome: approved, rationale: Wren is settled. }
  refused: { ANY-QUORUM-01: not_quorate }
  says: [qualifiedOn, social worker with 3 years of experience]
- panel_administrator updateMember: { memberId: $sam, qualifiedOn: 2026-04-09 }
  status: 422
  has: { errors: [{ pointer: /qualifiedOn, code: in_the_future }] }
- panel_administrator updateMember: { memberId: $sam, qualifiedOn: 2023-04-09, independent: false }
- panel_chair getSitting:
  has: { quorum: [{ results: { quorate: false } }] }
- panel_administrator updateMember: { memberId: $sam, qualifiedOn: 2022-04-01 }
  has: { qualifiedOn: 2022-04-01, independent: false }
- panel_chair getSitting:
  has: { quorum: [{ state: quorate, results: { membersPresent: 5 } }] }

# Neither an observer, nor the administrator, nor a second appointment of one person is a fifth member.
- panel_administrator appointMember: { panel: fostering_panel, role: member, name: Sam Sample, personRef: sam }
  name: again
- panel_administrator recordAttendance:
    present: [*chair, *sam, *other, *other, { role: independent_member, capacity: observer },
      { role: panel_administrator, capacity: member }, { role: member, capacity: member, memberId: $again }]
    apologies: [{ role: independent_member }]
  has: { quorum: [{ state: not_quorate, results: { membersPresent: 4 } }] }
- panel_chair recordRecommendation: *recommended
  refused: { ANY-QUORUM-01: not_quorate }

# Without the chair, one of those present is independent.
- panel_administrator appointMember: { panel: fostering_panel, role: deputy_chair, name: Di Sample, personRef: di, independent: false }
- panel_administrator appointMember: { panel: fostering_panel, role: member, name: Mo Sample, personRef: mo }
  name: mo
- panel_administrator appointMember: { panel: fostering_panel, role: member, name: Al Sample, personRef: al, independent: false }
- panel_administrator appointMember: { panel: fostering_panel, role: member, name: Bo Sample, personRef: bo, independent: false }
- panel_administrator recordAttendance:
    chair: deputy_chair
    present: [{ role: deputy_chair, capacity: member, personRef: di }, *sam, { role: member, capacity: member, personRef: mo },
      { role: member, capacity: member, personRef: al }, { role: member, capacity: member, personRef: bo }]
  has: { quorum: [{ state: not_quorate, findings: [{ missing: [independent] }] }] }
- panel_administrator updateMember: { memberId: $mo, independent: true }
- panel_chair getSitting:
  has: { quorum: [{ state: quorate }] }

# A member withdraws from the second item, in both of their roles.
- panel_administrator recordAttendance:
    present:
    - *chair
    - *sam
    - *other
    - *other
    - { role: independent_member, capacity: member, personRef: mo }
    - role: member
      capacity: member
      personRef: mo
      interests: [{ bookingId: $second, interest: Knows the carers., standsDown: true }]
  has: { bookingQuorum: [{ bookingId: $first, lost: false }, { bookingId: $second, lost: true }] }
- panel_chair recordRecommendation: *recommended
  clears: [ANY-QUORUM-01]
- panel_chair recordRecommendation: { bookingId: $second, outcome: approved, rationale: The carers are suitable. }
  refused: { ANY-QUORUM-01: not_quorate }
