# The early permanence panel: who sits on it, and when.

panels:
  early_permanence_panel:
    id: DUD-PANEL
    stated_in: [DUD-SLOT-01, DUD-DEADLINE-02]
    sits: { weekly: monday }
    members: &members
      - service_manager_fostering_adoption
      - service_manager_children_in_care_care_leavers
      - panel_administrator
      - fostering_team_manager
      - sgo_team_manager
      - court_progression_manager
      - adoption_team_manager
      - permanency_coordinator
    hears: [early_permanence_consideration]
    papers: { by: { weekday: wednesday, time: "17:00:00" } } # of the week before

  # It recommends matches; the guide does not say when it sits or when its papers are due.
  fostering_panel:
    id: DUD-FOSTERING-PANEL
    stated_in: [DUD-ATTENDANCE-02, DUD-PAPERWORK-02, DUD-DECISION-04]
    sits: { on_bank_holiday: keep }
    members: [{ role: fostering_permanency_worker, part: invited, clauses: [DUD-ATTENDANCE-02] }]
    hears: [permanent_fostering_match]

clauses:
  - id: DUD-SLOT-01
    at: Achieving early permanence panel
    topic: slot
    says: The panel sits on Mondays. There is no sitting on a bank holiday, and that date is shown as skipped.
    reading: >-
      The guide only refers to a Monday panel. Weekly sittings are inferred from the weekly admissions list and the two-week
      limit. The guide does not mention bank holidays, so neither the sitting nor the limit moves for one. A sitting entered
      for another day or for a skipped Monday is accepted and flagged.
    values:
      weekday: monday
      every: {amount: 1, unit: weeks}
      bank_holidays: England and Wales
    rules:
      # A sitting on another day is reported as information only.
      - severity: information
        rule:
          sitting_calendar:
            flag_date: off_pattern_panel_date
            flag_skipped: true
            returns: {dates: panel_dates, skipped: skipped_dates, status: status, flags: flags}

  - id: DUD-MEMBERSHIP-01
    at: Achieving early permanence panel
    topic: membership
    says: Eight roles are represented on the panel.
    reading: The guide does not say who votes and who supports the panel, so all eight are treated equally.
    held_in:
      - posts:
          panel: early_permanence_panel
          roles: *members
    values:
      representation: *members

  - id: DUD-QUORUM-01
    at: Achieving early permanence panel (silent)
    topic: quorum
    says: The panel has no quorum. A sitting is never refused because of attendance, but absent roles are listed.
    reading: The guide is silent, so attendance is only reported. A deputy represents the member for whom they came.
    values:
      quorum_number: null
    rules:
      - concerns: {not: {fact: panel, is: fostering_panel}}
        rule:
          checklist:
            given: [present, attended, represented_by_deputy]
            required: *members
            returns: {there: represented, missing: missing_roles}
        states: {quorum_number: null}

  - id: DUD-CHAIR-01
    at: Achieving early permanence panel (silent)
    topic: chair
    says: The guide does not name a chair. The person who chaired is recorded.
    reading: Anyone present may chair.
    held_in:
      - operation: {operation: recordAttendance, member: /chair}
      - form: {form: early_permanence_record, fields: [chair]}
    values: {field: chair, type: role}

derived:
  represented_by_deputy: {means: The roles for which a deputy came., all: substitute_for, of: present, if_unknown: ignore}
