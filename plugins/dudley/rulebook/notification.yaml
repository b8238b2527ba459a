# How the early permanence panel learns of a child, and who tells whom.

clauses:
  - id: DUD-ROUTE-02
    at: Notification when a child becomes looked after
    topic: route
    kind: rule
    says: Word of a child comes in one of two ways. For a child presented at the Legal Gateway Panel the Court Progression
      Manager tells the social worker when the early permanence panel is.
    reading: Of a child who came by the list of admissions alone this clause says nothing, and names nobody.
    values:
      route: legal_gateway_panel
      notified_by: court_progression_manager
      notified: [social_worker]
      what: early_permanence_panel_date
  - id: DUD-ROUTE-03
    at: Notification when a child becomes looked after
    topic: route
    kind: rule
    says: A child found on the weekly list of admissions is invited by the permanency coordinator, in an e-mail to the social
      worker and the team manager.
    reading: Of a child who came through the gateway, too, this clause says nothing; there is one notice. A stored child
      of whom no gateway is recorded came by the list.
    values:
      route: weekly_admissions_report
      notified_by: permanency_coordinator
      notified: [social_worker, team_manager]
      channel: email
      what: invitation_to_early_permanence_panel
  - id: DUD-REPORT-01
    at: Notification when a child becomes looked after
    topic: report
    kind: rule
    says: The permanency coordinator goes through the list of admissions each week. Whoever is on it is invited, unless the
      gateway has given a date already. A week without that check is flagged.
    reading: A child who comes both ways gets one notice, and the date from the gateway stands. A child of the gateway who
      is known to have no date yet is invited. A week counts as unchecked once its Sunday is over.
    values:
      report: weekly_admissions_report
      every: {amount: 1, unit: weeks}
      checked_by: permanency_coordinator
  - id: DUD-ATTENDANCE-01
    at: Notification when a child becomes looked after; Achieving early permanence panel
    topic: attendance
    kind: rule
    says: The social worker presents the child. After the admissions list the team manager is asked to come as well. Whoever
      of them is missing is flagged.
    reading: On the gateway's way the team manager is not mentioned and need not come.
    values:
      required_roles:
        legal_gateway_panel: [social_worker]
        weekly_admissions_report: [social_worker, team_manager]

reports:
  - code: weekly_admissions_report
    title: Weekly list of children who became looked after
    clauses: [DUD-REPORT-01]
    every: 1 weeks
    labels:
      children_admitted: Children who became looked after
      children_to_invite: Children to invite to the early permanence panel
      weeks_unchecked: Weeks in which the list was not checked, by their Mondays
    names_children: true
    recipients: [permanency_coordinator]

duties:
  - code: check_weekly_admissions
    clauses: [DUD-REPORT-01]
    next_step: Go through this week's list of admissions, and invite each child's social worker and team manager.
    responsible: permanency_coordinator
    every: 1 weeks
    fact: report_checked_on

rules:
  # The gateway's date stands where a child comes both ways; a child known not to come from the gateway is found on the list.
  - clauses: [DUD-ROUTE-03]
    concerns: &by_the_list
      all:
        - not: &gateway
            any:
              - {fact: route, contains: legal_gateway_panel}
              - {all: [{fact: legal_gateway_panel_on, yes: true}, {not: {fact: legal_gateway_panel_on, after: as_of}}]}
              - {fact: gateway_panel_date, yes: true}
              - {fact: forum, is: legal_gateway_panel}
              - {fact: panel, is: legal_gateway_panel}
        - &admissions
          any:
            - {fact: route, contains: weekly_admissions_report}
            - {fact: admissions_report_on, yes: true}
            - {fact: legal_gateway_panel_on, is: false}
            - {all: [{fact: legal_gateway_panel_on, absent: false}, {fact: legal_gateway_panel_on, known: false}]}
            # Every admission is on the list.
            - &waits_for_panel
              all:
                - {fact: has_social_worker, absent: false}
                - {fact: became_looked_after_on, known: true}
                - {not: {fact: request_type, is: permanent_fostering_match}}
                - any:
                    - {fact: early_permanence_panel_on, known: false}
                    - {fact: early_permanence_panel_on, on_or_before: last_left_care_on}
    rule:
      lookup:
        rows:
          - when: *by_the_list
            gives: {route: weekly_admissions_report, notified_by: permanency_coordinator, notified: [social_worker, team_manager], channel: email}
        otherwise: {route: null, notified_by: null, notified: [], channel: null}

  - clauses: [DUD-ROUTE-02]
    concerns:
      all:
        - {not: *by_the_list}
        - any:
            - *gateway
            - {fact: route, contains: weekly_admissions_report}
            - {fact: legal_gateway_panel_on, absent: false}
            - {fact: gateway_panel_date, absent: false}
            - {fact: admissions_report_on, absent: false}
    rule:
      lookup:
        rows:
          - when: *gateway
            gives: {route: legal_gateway_panel, notified_by: court_progression_manager, notified: [social_worker], channel: null}
        otherwise: {route: null, notified_by: null, notified: [], channel: null}

  - clauses: [DUD-ROUTE-03]
    concerns: &to_invite {all: [*waits_for_panel, *by_the_list, {fact: request_type, absent: true}]}
    when: *to_invite
    creates: {kind: action, occasion: became_looked_after_on}
    rule:
      create_actions:
        actions:
          - {action: invite_to_panel, responsible: permanency_coordinator, with: {to: [social_worker, team_manager], channel: email}}

  - clauses: [DUD-ROUTE-02]
    concerns: &to_tell {all: [*waits_for_panel, *gateway, {fact: gateway_panel_date, known: false}, {fact: request_type, absent: true}]}
    when: *to_tell
    creates: {kind: action, occasion: became_looked_after_on}
    rule:
      create_actions:
        actions: [{action: give_panel_date, responsible: court_progression_manager, with: {to: [social_worker]}}]

  - clauses: [DUD-REPORT-01]
    also: [exceptions]
    responsible: permanency_coordinator
    matter: admissions_check
    next_step: Check the admissions reports of these weeks.
    rule:
      coded:
        name: admissions_check
        reads: [admissions, admissions_reports, admissions_report_on, children_with_gateway_date, report_checked_on, report_weeks,
          week_starting, from, to, period, year, month, gateway_panel_date]
        returns: [children_admitted, children_to_invite, weeks_unchecked]

  # The fostering panel has its own list: DUD-ATTENDANCE-02.
  - clauses: [DUD-ATTENDANCE-01]
    concerns:
      all:
        - {any: [{fact: attended, absent: false}, {fact: present, absent: false}]}
        - not: &at_the_fostering_panel
            any:
              - {fact: forum, is: fostering_panel}
              - {fact: panel, is: fostering_panel}
              - {fact: request_type, is: permanent_fostering_match}
              - {all: [{fact: has_social_worker, absent: true}, {any: [{fact: route, contains: internal_match}, {fact: route, contains: ifa_match}]}]}
        - not: {any: [{fact: forum, is: matching_meeting}, {fact: panel, is: matching_meeting}]}
    message: Somebody who has to present the child is not there.
    settled_by: [attended]
    certain_when: {fact: present, absent: false}
    rule:
      checklist:
        given: [attended, present]
        required:
          - social_worker
          - {item: team_manager, when: *by_the_list}
        flag: required_attendee_missing
        returns: {complete: attendance_complete, missing: missing_roles}
