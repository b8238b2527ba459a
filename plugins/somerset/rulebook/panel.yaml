# The Permanence Panel: what it hears, when and where it sits, its members, and their substitutes.

values:
  time_between_sittings: 14 calendar_days
  papers_notice: 14 calendar_days
  usual_venue: County Hall, Taunton

panels:
  permanence_panel:
    id: SOM-PANEL
    stated_in: [SOM-FREQUENCY-01, SOM-PAPERWORK-01]
    sits: { every: time_between_sittings, weekly: thursday, on_bank_holiday: keep }
    venue: usual_venue
    members:
      - operations_manager_cla
      - family_finding_social_worker
      - iro_manager
      - childrens_finance_manager
      - virtual_school_head
      - foster_carer_representative
      - operations_manager_leaving_care
      - { role: placements_team_manager, part: optional, clauses: [SOM-MEMBERSHIP-02] }
      - { role: operations_manager_other, part: optional, clauses: [SOM-MEMBERSHIP-02] }
      - { role: p2i_coordinator, part: optional, clauses: [SOM-MEMBERSHIP-02] }
      - { role: social_worker, part: invited, clauses: [SOM-ATTENDANCE-03] }
      - { role: team_manager, part: invited, clauses: [SOM-ATTENDANCE-03] }
      - { role: panel_administrator, part: support, clauses: [SOM-MINUTES-01, SOM-BOOKING-01] }
    hears: panel_business
    papers: { before: papers_notice }

clauses:
- id: SOM-ROLE-03
  at: "3. The Purpose of the Permanence Panel, item 4"
  topic: role
  says: Every Staying Put arrangement goes to the panel.
  held_in: [requests: { panel: permanence_panel, types: [staying_put] }]
  values: { request_type: staying_put }

- id: SOM-ROLE-04
  at: "3. The Purpose of the Permanence Panel, item 5"
  topic: role
  says: For Special Guardianship, the assessment, the support plan and the financial assessment need the panel's agreement.
  held_in: [requests: { panel: permanence_panel, types: special_guardianship_requests }]
  values: { request_type: special_guardianship_support, includes: [sgo_financial_assessment] }

- id: SOM-ROLE-05
  at: "3. The Purpose of the Permanence Panel, item 6"
  topic: role
  says: After a connected person has been assessed, their temporary approval needs the panel's agreement.
  held_in: [requests: { panel: permanence_panel, types: [connected_person_temporary_approval] }]
  values: { request_type: connected_person_temporary_approval }

- id: SOM-ROLE-06
  at: "3. The Purpose of the Permanence Panel, item 7"
  topic: role
  says: The panel reviews adoption plans that are delayed, and considers what else could be tried.
  reading: SOM-EXCEPTION-01 and SOM-EXCEPTION-02 say when a review is due.
  held_in: [requests: { panel: permanence_panel, types: [adoption_review] }]
  values: { request_type: adoption_review }

- id: SOM-ROLE-07
  at: "3. The Purpose of the Permanence Panel, item 8"
  topic: role
  says: The panel monitors children who are placed with their parents under the 2010 Regulations.
  held_in:
  - requests: { panel: permanence_panel, types: [placed_with_parents_review] }
  - values: { names: [legal_basis] }
  values:
    request_type: placed_with_parents_review
    legal_basis: &regulations Care Planning, Placement and Case Review (England) Regulations 2010

- id: SOM-ROLE-08
  at: "3. The Purpose of the Permanence Panel, item 8"
  topic: role
  says: If a child who is placed with parents no longer needs the Care Order, the panel may recommend ending it.
  held_in:
  - requests: { panel: permanence_panel, types: [care_order_discharge] }
  - values: { names: [legal_basis] }
  values: { request_type: care_order_discharge, legal_basis: *regulations }

- id: SOM-ROLE-09
  at: "3. The Purpose of the Permanence Panel, items 1-9, with 6. Review of Decisions"
  topic: role
  says: The panel hears only the types of request that the chapter names.
  reading: >-
    A Child Arrangements Order appears only in the tracking questions, so it is not a type of request. The financial
    assessment for Special Guardianship may be heard alone, or with the assessment and support plan.
  values: { request_types: panel_business }
  rules:
    - also: [booking]
      rule:
        closed_list:
          fact: request_type
          allowed: panel_business
          error: request_type_not_panel_business
          returns: { accepted: accepted, error: error }

- id: SOM-FREQUENCY-01
  at: "9. Meeting Frequency"
  topic: frequency
  says: The panel usually sits every {time_between_sittings}, on a Thursday.
  reading: >-
    The policy gives no first date, so this is a setting, which must be a Thursday. Sittings are counted forwards and
    backwards from it. Another day is accepted and flagged, because the policy only says what is usual. A sitting on a
    bank holiday is marked, and is not moved.
  values: { weekday: thursday, every: time_between_sittings.amount, unit: time_between_sittings.unit }
  rules:
    - rule:
        sitting_calendar:
          flag_date: off_pattern_panel_date
          anchor_error: anchor_not_thursday
          returns:
            dates: panel_dates
            non_working: non_working_day_dates
            non_working_day: non_working_day
            accepted: accepted
            error: error
  examples:
    - as_of: 2025-09-01
      facts: { anchor_date: 2025-09-04, from: 2025-09-01, to: 2025-10-31 }
      expect: { results: { panel_dates: [2025-09-04, 2025-09-18, 2025-10-02, 2025-10-16, 2025-10-30] } }

- id: SOM-FREQUENCY-02
  at: "9. Meeting Frequency"
  topic: meeting
  says: The panel usually sits at {usual_venue}.
  held_in:
  - operation: { operation: createSitting, member: /location }
  - values: { names: [venue, normally] }
  values: { venue: usual_venue, normally: true }

- id: SOM-MEMBERSHIP-01
  at: "8. Core Membership, core list"
  topic: membership
  says: >-
    The core members are the Operations Managers for children looked after and for leaving care, the IRO Manager, the
    Children's Finance Manager, the Virtual School Head, a family-finding social worker and a foster carers' representative.
  held_in:
  - posts: { panel: permanence_panel, roles: core_posts }
  - values: { names: [count] }
  values: { core_roles: core_posts, count: 7 }

- id: SOM-MEMBERSHIP-02
  at: "8. Core Membership, optional list"
  topic: membership
  says: The optional members are the Placements Team Manager, the P2i Coordinator and any other Operations Manager.
  reading: The policy does not explain P2i, so the abbreviation is kept.
  held_in: [posts: { panel: permanence_panel, roles: optional_posts }]
  values: { optional_roles: optional_posts }

- id: SOM-QUORUM-01
  at: "8. Core Membership"
  topic: quorum
  says: The policy sets no quorum. Each core member is expected to attend or to send a substitute.
  reading: >-
    An empty core seat is flagged, but the panel may still decide. A substitute fills only the seat that they were sent
    for. The absence of an optional member is never flagged.
  values: { quorum_number: null, core_roles: core_posts }
  rules:
    - concerns: { any: [{ fact: present, absent: false }, { fact: attended, absent: false }] }
      states: { quorum_number: null, decision_recordable: true }
      rule:
        quorum:
          needs: [{ each_of: core_posts, substitutes: same_grade }]
          flag: core_member_missing
          missing: missing_core_roles
          given: &who_attends [attended, substitutes, members, member, substitute, substitute_for, role, member_grade,
            substitute_grade]

- id: SOM-SUBSTITUTION-01
  at: "8. Core Membership, para after lists"
  topic: substitution
  says: A core member who is unable to attend arranges a substitute at their own grade.
  reading: >-
    Grades are compared as written, ignoring capitals and spaces. A substitute of another grade is refused, and the seat
    stays empty. A grade that is not recorded cannot be compared, and is flagged. Optional members need no substitute.
  values: { applies_to: core_posts }
  rules:
    - concerns:
        any:
          - { fact: present, absent: false }
          - { fact: attended, absent: false }
          - { fact: substitutes, absent: false }
          - { fact: substitute, absent: false }
          - { fact: substitute_grade, absent: false }
      rule:
        same_grade: { of: core_posts, error: substitute_grade_differs, given: *who_attends }

- id: SOM-CHAIR-01
  at: "10. Panel Records, para 3 (only mention)"
  topic: chair
  says: The panel has a Chair, who approves the notes. The policy does not say who chairs.
  reading: The Chair is recorded for each meeting, and may be any core or optional member. There is no default.
  held_in:
  - operation: { operation: recordAttendance, member: /chair }
  - operation: { operation: updateSitting, member: /chairRole }
  - values: { names: [must_be_recorded] }
  values: { chair: recorded per meeting, must_be_recorded: true }
