# Roles and responsibilities.

clauses:
  - id: BRA-ROLE-01
    at: '4.1'
    topic: role
    kind: text
    says: The Lead Member is accountable to the public for the leadership and effectiveness of children's services.
    values:
      role: lead_member
  - id: BRA-ROLE-02
    at: '4.2'
    topic: role
    kind: text
    says: The Strategic Director is professionally accountable for leading children's services and for providing them to
      children, carers and families.
    values:
      role: director_of_childrens_services
  - id: BRA-ROLE-03
    at: '4.3'
    topic: role
    kind: text
    says: The Deputy Director makes sure that social care, targeted services and partners apply the policy.
    values:
      role: deputy_director
  - id: BRA-ROLE-04
    at: '4.4'
    topic: role
    kind: text
    says: Heads of Service monitor permanence planning and are responsible for its effectiveness.
    reading: The policy names several Heads of Service. They share one role, head_of_service, and the service is recorded
      with the role.
    values:
      role: head_of_service
      services: [social_work, targeted_early_help, through_care]
  - id: BRA-ROLE-05
    at: '4.5'
    topic: role
    kind: text
    says: Service Managers are accountable for applying the policy to a good standard and on time.
    values:
      role: service_manager
  - id: BRA-ROLE-06
    at: '4.6'
    topic: role
    kind: text
    says: Team Managers oversee each child's care planning and make sure that it meets its timescales.
    values:
      role: team_manager
  - id: BRA-ROLE-07
    at: '4.7'
    topic: role
    kind: text
    says: Social workers lead the planning, obtain the views of the child and family, and carry out the plan.
    values:
      role: social_worker
  - id: BRA-ROLE-08
    at: '4.8'
    topic: role
    kind: text
    says: The Independent Reviewing Officer reviews the plan, gives advice, challenges it and represents the child's
      interests.
    values:
      role: independent_reviewing_officer
  - id: BRA-ROLE-09
    at: '4.9'
    topic: role
    kind: text
    says: The Permanence Improvement Board oversees the whole policy, including performance, practice, learning and tools.
    values:
      forum: permanence_improvement_board
  - id: BRA-ROLE-10
    at: Terms of Reference (App. 5), Administrative Arrangements
    topic: role
    kind: data
    says: One administration officer supports the panel and manages the agenda, venue, case times, papers and minutes.
    held_in:
      - posts: {panel: permanence_panel, roles: [panel_administrator]}
      - codes:
          list: panel_administrator_duties
          codes: [draw_up_agenda, arrange_venue, schedule_cases, collate_paperwork, circulate_paperwork, take_minutes]
      - operation: {operation: createSitting, member: /location}
      - operation: {operation: createBooking, member: /sittingId}
      - operation: {operation: submitPaperwork, member: /document}
      - entries: {clause: BRA-DISTRIBUTION-01, entries: [social_worker, team_manager, service_manager]}
    values:
      role: panel_administrator
      duties: [draw_up_agenda, arrange_venue, schedule_cases, collate_paperwork, circulate_paperwork, take_minutes]
  - id: BRA-ROLE-11
    at: Terms of Reference (App. 5), Administrative Arrangements / Decision Making
    topic: role
    kind: data
    says: The Court Consultant maintains the panel's tracking sheet, writes the summaries of decisions and reports on
      progress.
    held_in:
      - posts: {panel: permanence_panel, roles: [court_consultant]}
      - codes:
          list: court_consultant_duties
          codes: [maintain_decision_tracking, monitor_adherence_to_decisions, record_decision_summary_on_child_file,
            record_all_decisions_on_tracker, report_to_monthly_performance_meeting]
      - tracker: {tracker: panel_decision_tracker, fields: [decision, decidedOn, outcome, targetDate, completedOn, adherence]}
      - form: {form: decision_summary, fields: [panelDate, summary, summaryRecordedOn]}
      - form: {form: performance_report, fields: [reportOn, issues, progress, developments]}
      - report: {report: performance_report, indicators: [issues, progress, developments]}
    values:
      role: court_consultant
      duties: [maintain_decision_tracking, monitor_adherence_to_decisions, record_decision_summary_on_child_file, record_all_decisions_on_tracker,
        report_to_monthly_performance_meeting]
  - id: BRA-ROLE-12
    at: Terms of Reference (App. 5), Role of the Lawyer
    topic: role
    kind: text
    says: A lawyer advises the panel on every request to discharge a Care Order, unless the lawyer decides that no advice is
      needed.
    values:
      role: local_authority_lawyer

codes:
  panel_administrator_duties:
    title: What the panel's administrator does
    codes:
      draw_up_agenda: {label: Draw up the agenda}
      arrange_venue: {label: Arrange the venue}
      schedule_cases: {label: Schedule the cases}
      collate_paperwork: {label: Gather the papers}
      circulate_paperwork: {label: Send the papers out}
      take_minutes: {label: Take the minutes}
  court_consultant_duties:
    title: What the Court Consultant does for the panel
    codes:
      maintain_decision_tracking: {label: Maintain the tracking of decisions}
      monitor_adherence_to_decisions: {label: Monitor whether decisions are followed}
      record_decision_summary_on_child_file: {label: Put a summary on each child's file}
      record_all_decisions_on_tracker: {label: Enter every decision on the tracking sheet}
      report_to_monthly_performance_meeting: {label: Report to the monthly performance meeting}
