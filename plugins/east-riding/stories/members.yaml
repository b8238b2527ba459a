title: The panel has the members and the independent chair of the Adoption Panel
steps:
- day: 2026-03-02
- panel_administrator submitCouncilForm:
    form: adoption_panel_membership
    content: { adoptionPanelMembers: [{ name: Rowan Example, role: chair }, { name: Hazel Sample, role: member }] }
- panel_administrator appointMember: { role: chair, name: Hazel Sample }
  name: chair
  finds: { ERY-CHAIR-01: chair_not_as_policy, ERY-MEMBERSHIP-01: membership_differs_from_adoption_panel }
- panel_administrator updateMember: { name: Rowan Example }
  clears: [ERY-CHAIR-01]
- panel_administrator appointMember: { role: medical_adviser, name: Hazel Sample }
- panel_administrator getMember: { memberId: $chair }
  clears: [ERY-MEMBERSHIP-01]
- panel_administrator submitCouncilForm:
    form: employment_declaration
    content: { name: Rowan Example, employedBy: council, employmentEndedOn: 2025-03-02 }
  finds: { ERY-CHAIR-02: independence_condition_not_met }
- day: 2026-03-09
- panel_administrator getMember: { memberId: $chair }
  finds: { ERY-CHAIR-02: independence_condition_not_met }
- panel_administrator updateFormSubmission: { content: { employmentEndedOn: 2025-03-01 } }
- panel_administrator getMember: { memberId: $chair }
  clears: [ERY-CHAIR-02]
