# A child in care, and the members of the fostering panel. The social worker's experience is not recorded.
steps:
- social_worker createCase: { reference: CH-1, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
- social_worker createCareEvent: { kind: episode, startedOn: 2026-02-23, details: { start: S, legalStatus: C1, placement: U6 } }
- panel_administrator appointMember: { panel: fostering_panel, role: chair, name: Cy Sample, personRef: panel_chair }
- panel_administrator appointMember: { panel: fostering_panel, role: social_worker, name: Sam Sample, personRef: sam }
  name: sam
