# How the early permanence panel is notified of a child, and who informs whom.

facts:
  admitted_children_listed: {means: The children on the list of admissions., all: child, of: admissions, if_unknown: ignore}

# Answers follow the order of the rules, so these are not under their clauses.
rules:
  # The gateway's date applies if a child comes by both routes. A child known not to come from the gateway is on the list.
  - clauses: [DUD-ROUTE-03]
    concerns: &by_the_list
      all:
        - not: &gateway
            any:
              - {fact: route, has: legal_gateway_panel}
              - {all: [{fact: legal_gateway_panel_on, yes: true}, {not: {fact: legal_gateway_panel_on, after: as_of}}]}
              - {fact: gateway_panel_date, yes: true}
              - {fact: [forum, panel], is: legal_gateway_panel}
        - &admissions
          any:
            - {fact: route, has: weekly_admissions_report}
            - {fact: admissions_report_on, yes: true}
            - {fact: legal_gateway_panel_on, is: false}
            - {fact: legal_gateway_panel_on, absent: false, recorded: false}
            # Every admission is on the list.
            - &waits_for_panel
              all:
                - {fact: has_social_worker, absent: false}
                - {fact: became_looked_after_on, none: false}
                - {not: {fact: request_type, is: permanent_fostering_match}}
                - any:
                    - {fact: early_permanence_panel_on, recorded: false}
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
            - {fact: route, has: weekly_admissions_report}
            - {fact: [legal_gateway_panel_on, gateway_panel_date, admissions_report_on], absent: false}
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
    concerns: &to_tell {all: [*waits_for_panel, *gateway, {fact: gateway_panel_date, recorded: false}, {fact: request_type, absent: true}]}
    when: *to_tell
    creates: {kind: action, occasion: became_looked_after_on}
    rule:
      create_actions:
        actions: [{action: give_panel_date, responsible: court_progression_manager, with: {to: [social_worker]}}]

clauses:
  - id: DUD-ROUTE-02
    at: Notification when a child becomes looked after
    topic: route
    kind: rule
    says: >-
      The panel is notified of a child in one of two ways. If the child was presented at the Legal Gateway Panel, the Court
      Progression Manager gives the social worker the date of the early permanence panel.
    reading: This clause does not apply to a child who is only on the admissions list.
    values:
      route: legal_gateway_panel
      notified_by: court_progression_manager
      notified: [social_worker]
      what: early_permanence_panel_date

  - id: DUD-ROUTE-03
    at: Notification when a child becomes looked after
    topic: route
    kind: rule
    says: >-
      For a child on the weekly admissions list, the permanency coordinator e-mails a panel invitation to the social worker
      and the team manager.
    reading: >-
      This clause does not apply if the child also came through the Legal Gateway, so there is only one notice. A stored
      child with no Legal Gateway record is treated as coming from the admissions list.
    values:
      route: weekly_admissions_report
      notified_by: permanency_coordinator
      notified: [social_worker, team_manager]
      channel: email
      what: invitation_to_early_permanence_panel

  - id: DUD-REPORT-01
    at: Notification when a child becomes looked after
    topic: report
    says: >-
      The permanency coordinator checks the admissions list each week. Every child on it is invited, unless the Legal
      Gateway has already given a date. A week without this check is flagged.
    reading: >-
      A child who comes by both routes gets one notice, and the Legal Gateway's date applies. A Legal Gateway child who is
      known to have no date yet is invited. A week counts as unchecked once its Sunday has passed.
    values:
      report: weekly_admissions_report
      every: {amount: 1, unit: weeks}
      checked_by: permanency_coordinator
    rules:
      - also: [exceptions]
        concerns:
          not: &told_at_the_gateway
            all: [{fact: has_social_worker, absent: false}, {fact: admissions, at_least: 1}, *gateway, {fact: notified_at, none: false}]
        responsible: permanency_coordinator
        matter: admissions_check
        next_step: Check the admissions reports of these weeks.
        rule:
          coded:
            name: admissions_check
            reads: [admissions, admissions_reports, admissions_report_on, children_with_gateway_date, report_checked_on, report_weeks,
              week_starting, from, to, period, year, month, gateway_panel_date]
            returns: [children_admitted, children_to_invite, weeks_unchecked]

      # The report also asks about each stored child. One whose social worker has the date is listed, but not invited.
      - concerns: *told_at_the_gateway
        when: *told_at_the_gateway
        repeats: {children_admitted: admitted_children_listed}
        rule:
          lookup:
            rows: [{when: *told_at_the_gateway, gives: {children_to_invite: []}}]

  - id: DUD-ATTENDANCE-01
    at: Notification when a child becomes looked after; Achieving early permanence panel
    topic: attendance
    says: >-
      The social worker presents the child's case. For a child from the admissions list, the team manager is asked to attend
      too. The absence of either is flagged.
    reading: The guide does not mention the team manager for the Legal Gateway route, so they need not attend.
    values:
      required_roles:
        legal_gateway_panel: [social_worker]
        weekly_admissions_report: [social_worker, team_manager]
    rules:
      # The fostering panel has its own list: DUD-ATTENDANCE-02.
      - concerns:
          all:
            - {fact: [attended, present], absent: false}
            - not: &at_the_fostering_panel
                any:
                  - {fact: [forum, panel], is: fostering_panel}
                  - {fact: request_type, is: permanent_fostering_match}
                  - {all: [{fact: has_social_worker, absent: true}, {fact: route, has: [internal_match, ifa_match]}]}
            - not: {fact: [forum, panel], is: matching_meeting}
        message: A person who must present the child's case is absent.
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
