# An invented council with five panels. It shows a cut-off in the same week, emergencies, moves in a year and a statutory panel.
format: 2
council: { code: fellside, name: Fellside Council, gss: E00000000 }
edition: { id: "2026", title: Panels for children in care }
stories: fellside-stories

values:
  look_back: 12 calendar_months

codes:
  request_types:
    admission_to_care: Admission to care
    legal_action: Legal action
    external_placement: External placement
    placement_stability: Placement stability
  documents: { application_form: Application form }
  roles: { housing_officer: Housing officer }
  outcomes:
    section_20_accommodation: { label: Section 20 accommodation, group: favourable }
    pre_proceedings: { label: Pre-proceedings, group: favourable }
    interim_order_application: { label: Application for an interim order, group: favourable }

panels:
  gateway_panel:
    id: FEL-GATEWAY
    at: chapter 1
    sits: { weekly: thursday, from: "12:00" }
    chair: head_of_service
    members:
      [service_manager, service_manager, team_manager, team_manager, virtual_school_representative,
       fostering_team_representative, local_authority_lawyer, housing_officer]
    hears:
      admission_to_care:
        - { document: application_form, approved_by: team_manager }
        - { document: child_and_family_assessment, optional: true }
        - { document: child_chronology, optional: true }
    papers: { by: tuesday 12:00, to_members: 1 calendar_days }
    urgent: { decided_by: head_of_service }

  legal_gateway_panel:
    id: FEL-LEGAL
    at: chapter 2
    hears: legal_action
    outcomes: [section_20_accommodation, pre_proceedings, interim_order_application, ratified]
    urgent: { ratified: next_sitting }

  resources_panel:
    id: FEL-RESOURCES
    at: chapter 3
    hears: external_placement
    urgent: { ratified: next_sitting }

  stability_panel:
    id: FEL-STABILITY
    at: chapter 4
    hears: placement_stability

  fostering_panel:
    id: FEL-FOSTERING
    at: chapter 5
    extends: england.fostering_panel
    hears: [permanent_fostering_match, connected_person_placement_review]

facts:
  recent_moves:
    means: Moves in the last {look_back}.
    count: placement_moves
    where: [{ member: moved_on, within_last: look_back }]

clauses:
  - id: FEL-MOVES-01
    at: chapter 4
    says: The stability panel looks at each child who moved at least {at_least} times in {look_back}.
    reading: The first placement is not a move. A hearing by this panel after the last move meets the clause.
    when: { fact: recent_moves, at_least: 2 }
    per: placement
    due: { beforehand: none, met_by: { heard_at: stability_panel, for: placement_stability } }
    responsible: social_worker
    examples:
      - as_of: 2026-03-02
        facts:
          placement_moves: [{ moved_on: 2025-06-02 }, { moved_on: 2025-11-03 }]
          placement_started_on: 2025-11-03
          heard_at_stability_panel_for_placement_stability: []
        expect: { flagged: true, certainty: certain }
      - as_of: 2026-06-15
        facts: { placement_moves: [{ moved_on: 2025-06-02 }, { moved_on: 2025-11-03 }] }
        expect: { flagged: false }
