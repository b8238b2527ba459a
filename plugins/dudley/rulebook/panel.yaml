# The early permanence panel: who sits on it, and when.

clauses:
  - id: DUD-SLOT-01
    at: Achieving early permanence panel
    topic: slot
    kind: rule
    says: The panel sits on Mondays. A Monday that is a bank holiday has no sitting and is shown as left out.
    reading: The guide only speaks of Monday's panel. That it sits each week follows from the weekly list and the limit of
      two weeks. Bank holidays are not mentioned; a sitting is not moved for one, and neither is the limit. A sitting
      entered on another day, or on a Monday that is left out, is taken and flagged.
    values:
      weekday: monday
      every: {amount: 1, unit: weeks}
      bank_holidays: England and Wales
  - id: DUD-MEMBERSHIP-01
    at: Achieving early permanence panel
    topic: membership
    kind: data
    says: Eight roles are represented on the panel.
    reading: Who votes and who supports is not said; all eight count alike.
    held_in:
      - posts:
          panel: early_permanence_panel
          roles: [service_manager_fostering_adoption, service_manager_children_in_care_care_leavers, panel_administrator,
            fostering_team_manager, sgo_team_manager, court_progression_manager, adoption_team_manager, permanency_coordinator]
    values:
      representation: &members
        - service_manager_fostering_adoption
        - service_manager_children_in_care_care_leavers
        - panel_administrator
        - fostering_team_manager
        - sgo_team_manager
        - court_progression_manager
        - adoption_team_manager
        - permanency_coordinator
  - id: DUD-QUORUM-01
    at: Achieving early permanence panel (silent)
    topic: quorum
    kind: rule
    says: There is no quorum. A sitting is never refused for who is there; the roles that are not are listed.
    reading: The guide is silent, so attendance is reported and nothing more.
    values:
      quorum_number: null
  - id: DUD-CHAIR-01
    at: Achieving early permanence panel (silent)
    topic: chair
    kind: data
    says: The guide names no chair; whoever took it is recorded.
    reading: Anybody who is there may chair.
    held_in:
      - operation: {operation: recordAttendance, member: /chair}
      - form: {form: early_permanence_record, fields: [chair]}
    values: {field: chair, type: role}

panels:
  - code: early_permanence_panel
    clauses: [DUD-SLOT-01, DUD-DEADLINE-02]
    sits: {every_week: monday}
    on_bank_holiday: skip
    papers: {at: {weekday: wednesday, time: "17:00:00"}}
    request_types: [early_permanence_consideration]
    members:
      - {role: service_manager_fostering_adoption, clauses: [DUD-MEMBERSHIP-01]}
      - {role: service_manager_children_in_care_care_leavers, clauses: [DUD-MEMBERSHIP-01]}
      - {role: panel_administrator, clauses: [DUD-MEMBERSHIP-01]}
      - {role: fostering_team_manager, clauses: [DUD-MEMBERSHIP-01]}
      - {role: sgo_team_manager, clauses: [DUD-MEMBERSHIP-01]}
      - {role: court_progression_manager, clauses: [DUD-MEMBERSHIP-01]}
      - {role: adoption_team_manager, clauses: [DUD-MEMBERSHIP-01]}
      - {role: permanency_coordinator, clauses: [DUD-MEMBERSHIP-01]}
  # It recommends matches; when it sits, and by when its papers are in, is not said.
  - code: fostering_panel
    clauses: [DUD-ATTENDANCE-02, DUD-PAPERWORK-02, DUD-DECISION-04]
    sits: as_called
    on_bank_holiday: keep
    papers: not_said
    request_types: [permanent_fostering_match]

rules:
  # Off the pattern is information, not a fault.
  - clauses: [DUD-SLOT-01]
    severity: information
    rule:
      sitting_calendar:
        flag_date: off_pattern_panel_date
        flag_skipped: true
        returns: {dates: panel_dates, skipped: skipped_dates, status: status, flags: flags}

  - clauses: [DUD-QUORUM-01]
    concerns: {not: {fact: panel, is: fostering_panel}}
    rule:
      checklist:
        given: [present, attended]
        required: *members
        returns: {there: represented, missing: missing_roles}
    states: {quorum_number: null}
