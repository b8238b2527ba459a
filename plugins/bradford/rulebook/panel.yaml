# The panel, its seats and its calendar.

values:
  quorum_size: 3

panels:
  permanence_panel:
    id: BRA-PANEL
    stated_in: [BRA-FREQUENCY-01, BRA-SLOT-01, BRA-SLOT-02, BRA-DEADLINE-01]
    sits: { weekly: tuesday, from: "12:00" }
    chair: [head_of_service, through_care_service_manager]
    members:
      - head_of_service
      - through_care_service_manager
      - iro_manager
      - social_work_service_manager
      - { role: court_consultant, clauses: [BRA-MEMBERSHIP-01, BRA-ROLE-11] }
      - placement_finding_hub
      - connected_persons_team_manager
      - { role: social_worker, part: invited, clauses: [BRA-ATTENDANCE-01] }
      - { role: team_manager, part: invited, clauses: [BRA-ATTENDANCE-01] }
      - { role: local_authority_lawyer, part: support, clauses: [BRA-MEMBERSHIP-02] }
      - { role: panel_administrator, part: support, clauses: [BRA-MEMBERSHIP-02, BRA-ROLE-10] }
    hears:
      - permanent_fostering_match
      - residential_match
      - care_order_discharge
      - special_guardianship_support
      - sgo_financial_assessment
      - final_care_plan
      - exception_report
      - connected_person_placement_review
      - care_planning_advice
      - obstacle_resolution
      - drift_escalation
    papers: { by: { weekday: thursday, time: "13:00:00" } } # of the week before
    long: { starts_before: "18:00:00" }

clauses:
  - id: BRA-MEMBERSHIP-01
    at: Terms of Reference (App. 5), Membership
    topic: membership
    kind: data
    says: The panel has seven seats for members.
    held_in:
      - posts:
          panel: permanence_panel
          roles: [head_of_service, through_care_service_manager, iro_manager, social_work_service_manager, court_consultant,
            placement_finding_hub, connected_persons_team_manager]
      - values: {names: [seats, service_manager_seats]}
    values:
      seats:
        - {role: head_of_service, title: 'Head of Service, Through Care and Resources', panel_role: chair}
        - {role: through_care_service_manager, panel_role: deputy_chair}
        - {role: iro_manager, panel_role: member}
        - {role: social_work_service_manager, panel_role: member}
        - {role: court_consultant, panel_role: member}
        - {role: placement_finding_hub, panel_role: member}
        - {role: connected_persons_team_manager, panel_role: member}
      service_manager_seats: [through_care_service_manager, social_work_service_manager]
  - id: BRA-MEMBERSHIP-02
    at: Terms of Reference (App. 5), Panel Support
    topic: membership
    kind: data
    says: A lawyer and an administrator support the panel. They are not members.
    held_in:
      - posts: {panel: permanence_panel, roles: [local_authority_lawyer, panel_administrator]}
    values:
      support: [local_authority_lawyer, panel_administrator]
  - id: BRA-FREQUENCY-01
    at: Terms of Reference (App. 5), Frequency; Administrative Arrangements
    topic: frequency
    kind: rule
    says: The panel sits every Tuesday.
  - id: BRA-SLOT-01
    at: Terms of Reference (App. 5), Administrative Arrangements; Documentation
    topic: slot
    kind: rule
    says: The panel sits on Tuesday afternoons. A sitting on another day or at another time is accepted and flagged.
    reading: An afternoon sitting starts at 12:00 or later, and before 18:00. The frequency of the panel is under review, so
      sittings outside the usual pattern are allowed.
  - id: BRA-SLOT-02
    at: Terms of Reference (App. 5), Administrative Arrangements (silent)
    topic: slot
    kind: rule
    says: The panel does not sit on a Tuesday that is a bank holiday. The sitting is shown as skipped and is not moved.
    reading: The policy does not cover bank holidays. The chair may add a sitting on another day.

rules:
  - clauses: [BRA-FREQUENCY-01, BRA-SLOT-02]
    rule:
      sitting_calendar:
        returns: {dates: panel_dates, skipped: skipped_dates, status: status}

  # A sitting outside the usual pattern is reported as information only.
  - clauses: [BRA-SLOT-01]
    severity: information
    rule:
      sitting_calendar:
        flag_date: off_pattern_panel_date
        flag_time: off_pattern_panel_time
        returns: {flags: flags}
