# The Permanence Panel: what it takes, when and where it sits, who belongs to it, and who may stand in.

clauses:
- id: SOM-ROLE-01
  at: "3. The Purpose of the Permanence Panel, item 2"
  topic: role
  kind: data
  says: A child in care who is to move to another placement comes to the panel first, and the panel agrees or does not.
  held_in:
  - requests: { panel: permanence_panel, types: [placement_move] }
  values:
    request_type: placement_move

- id: SOM-ROLE-02
  at: "3. The Purpose of the Permanence Panel, item 3"
  topic: role
  kind: data
  says: "Whoever the foster carers belong to, the council or an agency: a lasting match with them is put to the panel."
  held_in:
  - requests: { panel: permanence_panel, types: [permanent_fostering_match] }
  - fact: { fact: provider_type, codes: [in_house, ifa] }
  values:
    request_type: permanent_fostering_match
    provider_types: [in_house, ifa]

- id: SOM-ROLE-03
  at: "3. The Purpose of the Permanence Panel, item 4"
  topic: role
  kind: data
  says: Staying Put arrangements, all of them, are put to the panel.
  held_in:
  - requests: { panel: permanence_panel, types: [staying_put] }
  values:
    request_type: staying_put

- id: SOM-ROLE-04
  at: "3. The Purpose of the Permanence Panel, item 5"
  topic: role
  kind: data
  says: For Special Guardianship the panel has to confirm assessment and support plan, and to agree to the finances.
  held_in:
  - requests: { panel: permanence_panel, types: [special_guardianship_support, sgo_financial_assessment] }
  values:
    request_type: special_guardianship_support
    includes: [sgo_financial_assessment]

- id: SOM-ROLE-05
  at: "3. The Purpose of the Permanence Panel, item 6"
  topic: role
  kind: data
  says: A connected person whose assessment allows it is approved for the time being with the panel's consent.
  held_in:
  - requests: { panel: permanence_panel, types: [connected_person_temporary_approval] }
  values:
    request_type: connected_person_temporary_approval

- id: SOM-ROLE-06
  at: "3. The Purpose of the Permanence Panel, item 7"
  topic: role
  kind: data
  says: "Adoption plans that do not move are looked at again: what else could be tried?"
  reading: When that is, SOM-EXCEPTION-01 and SOM-EXCEPTION-02 say.
  held_in:
  - requests: { panel: permanence_panel, types: [adoption_review] }
  values:
    request_type: adoption_review

- id: SOM-ROLE-07
  at: "3. The Purpose of the Permanence Panel, item 8"
  topic: role
  kind: data
  says: The panel keeps an eye on children who, under the regulations of 2010, live with their parents.
  held_in:
  - requests: { panel: permanence_panel, types: [placed_with_parents_review] }
  - values: { names: [legal_basis] }
  values:
    request_type: placed_with_parents_review
    legal_basis: Care Planning, Placement and Case Review (England) Regulations 2010

- id: SOM-ROLE-08
  at: "3. The Purpose of the Permanence Panel, item 8"
  topic: role
  kind: data
  says: Of such a child the panel may find that the Care Order is no longer needed, and recommend that it end.
  held_in:
  - requests: { panel: permanence_panel, types: [care_order_discharge] }
  - values: { names: [legal_basis] }
  values:
    request_type: care_order_discharge
    legal_basis: Care Planning, Placement and Case Review (England) Regulations 2010

- id: SOM-ROLE-09
  at: "3. The Purpose of the Permanence Panel, items 1-9, with 6. Review of Decisions"
  topic: role
  kind: rule
  says: What the chapter names as business of the panel is its business; nothing else is.
  reading: >-
    A Child Arrangements Order is only named among the tracking questions and is no case of its own. The finances of
    Special Guardianship may come alone or together with the rest.
  values:
    request_types:
      - permanence_plan_tracking
      - placement_move
      - permanent_fostering_match
      - staying_put
      - special_guardianship_support
      - sgo_financial_assessment
      - connected_person_temporary_approval
      - adoption_review
      - placed_with_parents_review
      - care_order_discharge
      - legal_gateway_decision_review

- id: SOM-FREQUENCY-01
  at: "9. Meeting Frequency"
  topic: frequency
  kind: rule
  says: A Thursday in every fortnight is the usual day.
  reading: >-
    On which Thursday the fortnights begin is not said; it is a setting and has to be a Thursday. The pattern runs
    from it in both directions. Another day is taken and marked, because the text only speaks of what is usual. A
    sitting on a bank holiday stays where it is, marked; nothing is moved.
  values:
    weekday: thursday
    every: 14
    unit: calendar_days

- id: SOM-FREQUENCY-02
  at: "9. Meeting Frequency"
  topic: meeting
  kind: data
  says: The usual place is County Hall in Taunton.
  held_in:
  - operation: { operation: createSitting, member: /location }
  - values: { names: [venue, normally] }
  values:
    venue: County Hall, Taunton
    normally: true

- id: SOM-MEMBERSHIP-01
  at: "8. Core Membership, core list"
  topic: membership
  kind: data
  says: >-
    Seven posts are at the core: two Operations Managers, for children looked after and for leaving care, the
    managers of reviewing officers and of finance, the Virtual School Head, somebody from family finding, and
    somebody who speaks for foster carers.
  held_in:
  - posts:
      panel: permanence_panel
      roles: [operations_manager_cla, family_finding_social_worker, iro_manager, childrens_finance_manager, virtual_school_head,
        foster_carer_representative, operations_manager_leaving_care]
  - values: { names: [count] }
  values:
    core_roles: &the_core
      - operations_manager_cla
      - family_finding_social_worker
      - iro_manager
      - childrens_finance_manager
      - virtual_school_head
      - foster_carer_representative
      - operations_manager_leaving_care
    count: 7

- id: SOM-MEMBERSHIP-02
  at: "8. Core Membership, optional list"
  topic: membership
  kind: data
  says: Three more may come, the manager of placements, the P2i Coordinator and any further Operations Manager.
  reading: What P2i stands for is not said; it stays as it is.
  held_in:
  - posts: { panel: permanence_panel, roles: [placements_team_manager, operations_manager_other, p2i_coordinator] }
  values:
    optional_roles: [placements_team_manager, operations_manager_other, p2i_coordinator]

- id: SOM-QUORUM-01
  at: "8. Core Membership"
  topic: quorum
  kind: rule
  says: There is no number that makes a quorum. Each of the seven seats is to be taken by its member or a substitute.
  reading: >-
    An empty core seat is named and the panel may still decide. Somebody who stands in for a seat fills that seat and
    no other. Those who may come are never missed.
  values:
    quorum_number: null
    core_roles: *the_core

- id: SOM-SUBSTITUTION-01
  at: "8. Core Membership, para after lists"
  topic: substitution
  kind: rule
  says: Whoever holds a core seat and cannot come finds somebody to stand in whose grade is the same.
  reading: >-
    Grades are compared as they are written, apart from capitals and spaces. Another grade is refused and leaves the
    seat empty; a grade that nobody recorded cannot be compared, which is flagged. Those who may come need nobody to
    stand in for them.
  values:
    applies_to: *the_core

- id: SOM-CHAIR-01
  at: "10. Panel Records, para 3 (only mention)"
  topic: chair
  kind: data
  says: There is somebody in the chair, who agrees the notes; who that is stays open.
  reading: >-
    The chair is named for each meeting and may be anybody of the core or of those who may come; nobody is taken for
    it unasked.
  held_in:
  - operation: { operation: recordAttendance, member: /chair }
  - operation: { operation: updateSitting, member: /chairRole }
  - values: { names: [must_be_recorded] }
  values:
    chair: recorded per meeting
    must_be_recorded: true

panels:
  - code: permanence_panel
    clauses: [SOM-FREQUENCY-01, SOM-PAPERWORK-01]
    sits: { every_days: { days: 14, weekday: thursday } }
    on_bank_holiday: keep # and marked
    papers: { on: -14 calendar_days }
    venue: County Hall, Taunton
    members:
      - { role: operations_manager_cla, clauses: [SOM-MEMBERSHIP-01] }
      - { role: family_finding_social_worker, clauses: [SOM-MEMBERSHIP-01] }
      - { role: iro_manager, clauses: [SOM-MEMBERSHIP-01] }
      - { role: childrens_finance_manager, clauses: [SOM-MEMBERSHIP-01] }
      - { role: virtual_school_head, clauses: [SOM-MEMBERSHIP-01] }
      - { role: foster_carer_representative, clauses: [SOM-MEMBERSHIP-01] }
      - { role: operations_manager_leaving_care, clauses: [SOM-MEMBERSHIP-01] }
      - { role: placements_team_manager, part: optional, clauses: [SOM-MEMBERSHIP-02] }
      - { role: operations_manager_other, part: optional, clauses: [SOM-MEMBERSHIP-02] }
      - { role: p2i_coordinator, part: optional, clauses: [SOM-MEMBERSHIP-02] }
      - { role: social_worker, part: invited, clauses: [SOM-ATTENDANCE-03] }
      - { role: team_manager, part: invited, clauses: [SOM-ATTENDANCE-03] }
      - { role: panel_administrator, part: support, clauses: [SOM-MINUTES-01, SOM-BOOKING-01] }
    request_types:
      - permanence_plan_tracking
      - placement_move
      - permanent_fostering_match
      - staying_put
      - special_guardianship_support
      - sgo_financial_assessment
      - connected_person_temporary_approval
      - adoption_review
      - placed_with_parents_review
      - care_order_discharge
      - legal_gateway_decision_review

rules:
  - clauses: [SOM-ROLE-09]
    also: [booking]
    rule:
      closed_list:
        fact: request_type
        allowed:
          - permanence_plan_tracking
          - placement_move
          - permanent_fostering_match
          - staying_put
          - special_guardianship_support
          - sgo_financial_assessment
          - connected_person_temporary_approval
          - adoption_review
          - placed_with_parents_review
          - care_order_discharge
          - legal_gateway_decision_review
        error: request_type_not_panel_business
        returns: { accepted: accepted, error: error }

  - clauses: [SOM-FREQUENCY-01]
    rule:
      sitting_calendar:
        flag_date: off_pattern_panel_date
        anchor_error: anchor_not_thursday
        returns:
          dates: panel_dates
          non_working: non_working_day_dates
          non_working_day: non_working_day
          accepted: accepted
          error: error

  - clauses: [SOM-QUORUM-01]
    concerns:
      any:
        - { fact: present, absent: false }
        - { fact: attended, absent: false }
    states: { quorum_number: null, decision_recordable: true }
    rule:
      quorum:
        needs: [{ each_of: *the_core, substitutes: same_grade }]
        flag: core_member_missing
        missing: missing_core_roles
        given: &who_attends [attended, substitutes, members, member, substitute, substitute_for, role, member_grade,
          substitute_grade]

  - clauses: [SOM-SUBSTITUTION-01]
    concerns:
      any:
        - { fact: present, absent: false }
        - { fact: attended, absent: false }
        - { fact: substitutes, absent: false }
        - { fact: substitute, absent: false }
        - { fact: substitute_grade, absent: false }
    rule:
      same_grade: { of: *the_core, error: substitute_grade_differs, given: *who_attends }
