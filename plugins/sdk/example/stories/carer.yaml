title: A panel hears a carer, who is on no list of children
steps:
- day: 2026-03-02
- social_worker createCase: { reference: FC-1, givenName: Alex, familyName: Example, dateOfBirth: 1980-01-01, kind: carer }
- team_manager listOverdueChildren: { list: missing_data }
  has: { items: [] }
- panel_administrator createSitting: { panel: carers_panel, heldOn: 2026-03-12 }
- social_worker createBooking: { requestType: carer_approval }
- social_worker submitPaperwork: { document: referral_form }
- day: 2026-03-12
- panel_chair recordDecision: { outcome: approved, rationale: The assessment is positive. }
- team_manager listOverdueChildren: { list: missing_data }
  has: { items: [] }
- team_manager listOverdueChildren:
  has: { items: [] }
# A child who is booked as a carer by mistake stays visible.
- social_worker createCase: { reference: CH-2, dateOfBirth: 2019-06-01 }
- panel_administrator createSitting: { panel: carers_panel, heldOn: 2026-03-19 }
- social_worker createBooking: { requestType: carer_approval }
- team_manager listOverdueChildren: { list: missing_data }
  has: { items: [{ reference: CH-2 }] }
