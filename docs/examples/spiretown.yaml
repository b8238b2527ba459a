# Spiretown is an invented council: it shows four weekly panels, one checkpoint and a change of edition, on top of the national rules.
format: 2
council: { code: spiretown, name: Spiretown Council, gss: E00000000 }
edition: { id: "2017", title: Panels for children in care, effective_from: 2017-06-01 }
stories: spiretown-stories

codes:
  request_types:
    legal_planning: Legal planning
    new_admission: New admission to care
    court_progress: Progress of court proceedings
    residential_funding: Funding for residential care
    residential_staffing_funding: Funding for staff in residential care
    therapy_funding: Funding for therapy

panels:
  legal_planning_panel:
    id: SPI-LEGAL
    name: Legal Planning and New Admissions Panel
    sits: { weekly: tuesday, from: "09:00", to: "15:00" }
    hears: [legal_planning, new_admission]
    clauses:
      sits: { id: SPI-FREQUENCY-01, reading: No panel meets on a bank holiday. }
      hears: &remit
        id: SPI-REMIT-01
        says: Each panel hears only its own requests. Those to pay for a residential home, its staff or therapy go to the Resource Panel.

  court_progression_panel:
    id: SPI-COURT
    name: Court Progression Panel
    sits: { weekly: thursday, from: "14:00", to: "16:00" }
    hears: [court_progress, final_care_plan]
    clauses:
      sits: { id: SPI-FREQUENCY-02 }
      hears: *remit

  permanency_panel:
    id: SPI-PERMANENCY
    name: Permanency Panel
    sits: { weekly: thursday, from: "10:00", to: "12:00" }
    hears: [permanence_plan_tracking]
    clauses:
      sits: { id: SPI-FREQUENCY-03 }
      hears: *remit

  resource_panel:
    id: SPI-RESOURCE
    name: Resource Panel
    effective_from: 2018-05-01
    sits: { weekly: monday, from: "14:00", to: "16:00" }
    hears: [residential_funding, residential_staffing_funding, therapy_funding]
    clauses:
      sits: { id: SPI-FREQUENCY-04 }
      hears: *remit

  fostering_panel:
    id: SPI-FOSTERING
    extends: england.fostering_panel
    hears: [permanent_fostering_match, connected_person_placement_review]

clauses:
  - id: SPI-CHECKPOINT-01
    says: A child's plan has the Permanency Panel's agreement in time for the second review to ratify it.
    reading: Only a favourable outcome at this panel counts, on the day of that review at the latest.
    per: time_in_care
    due: { by: second_statutory_review_on, met_by: { agreed_at: permanency_panel } }
    message: The Permanency Panel had not agreed the plan by the second review.
    responsible: social_worker
    book_as: permanence_plan_tracking
    matter: permanence_plan
    examples:
      - about: Agreed on the very day of the review.
        as_of: 2026-03-13
        facts: { second_statutory_review_on: 2026-03-12, agreed_at_permanency_panel: [2026-03-12] }
        expect: { status: completed_on_time, flagged: false }

  - id: SPI-CHECKPOINT-02
    says: Once the court has made its final order, the Permanency Panel sees that the plan does not stall.
    reading: No time limit is set, so this is guidance.

  - id: SPI-EDITION-01
    says: These arrangements took the place of those of June 2017 on 1 May 2018, and added the Resource Panel.
    reading: Apart from that panel, the two editions are alike.
    effective_from: 2018-05-01

recorded:                    # the law needs a plan for permanence too, and the panel's agreement is one
  - fact: permanence_plan_on
    from: decision
    where: { panel: permanency_panel, favourable: true }
    since: became_looked_after_on
    take: first
    member: date
