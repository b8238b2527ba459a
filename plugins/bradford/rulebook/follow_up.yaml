# After the sitting: summaries, tracking, minutes, who receives what, and the actions.

values:
  time_to_file_minutes: 3 working_days
  time_to_send_minutes: 3 working_days

clauses:
  - id: BRA-RECORD-01
    at: Terms of Reference (App. 5), Decision Making
    topic: record
    kind: rule
    says: The Court Consultant adds a summary of the decision to each child's file immediately after the sitting.
    reading: Immediately means on the same day. The summary is filed again if the decision is corrected or withdrawn.
    values: {by: court_consultant, one_per: child}
  - id: BRA-RECORD-02
    at: Terms of Reference (App. 5), Decision Making
    topic: record
    kind: rule
    says: Every decision is entered on the panel's tracking sheet.
    reading: The server puts the child on the sheet with their first decision, and the entry shows each decision in force. The
      Court Consultant adds only what follows, such as a target date or the day on which a decision was carried out.
    values: {by: court_consultant, target: panel_decision_tracker}
  - id: BRA-MINUTES-01
    at: Terms of Reference (App. 5), Frequency; Decision Making
    topic: minutes
    kind: rule
    says: The minutes must be on the child's file within {time_to_file_minutes} of the sitting.
    reading: The administrator has one task to write the minutes, and another to file each child's part once the Chair has
      approved them. Both are due by the end of the last of these days. The day of the sitting is not counted. A part that is
      corrected is filed again.
    values: {taken_by: panel_administrator, stored_on: child_electronic_file}
  - id: BRA-DISTRIBUTION-01
    at: Terms of Reference (App. 5), Decision Making
    topic: distribution
    kind: rule
    says: Within {time_to_send_minutes}, the administrator sends the minutes and any written advice to the child's social
      worker, the team manager and the service manager.
    reading: Any Service Manager counts as the child's service manager.
    values: {by: panel_administrator, contents: [minutes, written_legal_advice]}
  - id: BRA-RECORD-03
    at: Terms of Reference (App. 5), Decision Making
    topic: record
    kind: rule
    says: Legally privileged material is kept in the restricted part of the child's record, and only certain roles may read
      it.
    reading: The policy does not say who may read it. Panel members and support staff may, and so may the three people who
      receive written advice, for their own cases only. The server keeps the advice apart itself, and has no task to copy
      it into the case system.
  - id: BRA-RECORD-04
    at: App. 3; App. 4; Terms of Reference (App. 5)
    topic: record
    kind: data
    says: The child has one reference number in each system that the forms name.
    reading: One form asks for an LCS number and another for a CASS number. Both can be recorded.
    held_in:
      - fact: {fact: lcs_number}
      - fact: {fact: cass_number}
      - form: {form: permanence_planning_meeting_form, fields: [lcsNumber]}
      - form: {form: exception_report_form, fields: [cassNumber]}
      - values: {names: [systems]}
    values:
      identifiers: [lcs_number, cass_number]
      systems: [LCS, restricted document store]
  - id: BRA-ACTION-01
    at: Terms of Reference (App. 5), Decision Making
    topic: action
    kind: rule
    says: The team manager is responsible for the panel's actions, and reports on them to the Service Manager at performance
      meetings.
    reading: Another person may carry out an action, but the team manager remains responsible.
  - id: BRA-ACTION-02
    at: Terms of Reference (App. 5), Administrative Arrangements
    topic: action
    kind: rule
    says: The tracking sheet shows whether each decision is carried out on time.
    reading: The due dates are the timescale of the decision and the due dates of its actions. A target date on the tracking
      sheet replaces the timescale. A completion on the sheet is for the decision whose day it names, or else for all earlier ones.

filing:
  - {document: decision, task: summary}
  - {document: minutes, task: add_minutes_to_child_file, within: time_to_file_minutes, clauses: [BRA-MINUTES-01]}

forms:
  - code: decision_summary
    title: Summary of the panel's decision
    clauses: [BRA-RECORD-01]
    schema:
      type: object
      additionalProperties: false
      required: [panelDate, summary]
      properties:
        panelDate: {type: string, format: date, description: Day of the sitting}
        summary: {type: string, minLength: 1, maxLength: 20000, description: What was decided}
        summaryRecordedOn: {type: string, format: date, description: Day on which it went on the child's file}

trackers:
  - code: panel_decision_tracker
    title: Tracking sheet of the panel's decisions
    clauses: [BRA-RECORD-02, BRA-ACTION-01, BRA-ACTION-02]
    follows_decisions: true
    schema:
      type: object
      additionalProperties: false
      properties:
        decision: {type: string, minLength: 1, maxLength: 4000, description: 'A note on the decision, which the entry already shows'}
        decidedOn: {type: string, format: date, deprecated: true, description: Day of the decision}
        requestType: {type: string, pattern: '^[a-z0-9_]{1,80}$', deprecated: true, description: What the case brought to the panel}
        outcome: {type: string, pattern: '^[a-z0-9_]{1,80}$', deprecated: true, description: The outcome}
        enteredOn: {type: string, format: date, description: Day on which it was entered here}
        assignedTo: {type: string, maxLength: 200, description: 'Who carries it out, where it is not the team manager'}
        targetDate: {type: string, format: date, description: 'Day by which it is to be carried out, if not the decision''s own'}
        completedOn: {type: string, format: date, description: Day on which it was carried out}
        adherence: {type: string, maxLength: 4000, description: Whether the decision is being followed}

derived:
  decisions_listed: {means: The decisions in the question., entries: decisions, if_unknown: ignore}
  decisions_of_panel: {means: The decisions of the panel so far., entries: panel_decisions, dated_by: decided_on, if_unknown: ignore}
  decisions_to_track:
    means: The decisions that belong on the tracking sheet.
    first_of: [{when: {fact: decisions, absent: false}, fact: decisions_listed}, {fact: decisions_of_panel}]
  decisions_on_sheet: {means: The decisions on the tracking sheet., all: [decision, child], of: tracker_entries, if_unknown: ignore}
  unmarked_decisions:
    means: The decisions that do not say themselves that they are tracked.
    all: [id, decision, child]
    of: decisions_to_track
    where:
      - {member: tracker_entry, yes: false}
      - {member: tracked, yes: false}
      - {member: tracked_on, yes: false}
      - not: {any: [{member: tracker_entry, after: as_of}, {member: tracked_on, after: as_of}]}
    if_unknown: ignore
  untracked_decisions:
    means: The decisions that are not on the tracking sheet.
    entries: unmarked_decisions
    where: [{not: {member: entry, among: decisions_on_sheet}}]
  children_with_summary_listed: {means: The children in the list of summaries., all: child, of: summaries, if_unknown: ignore}
  children_without_own_summary:
    means: The children whose own entry does not show a summary.
    all: child
    of: children
    where: [{member: summary_recorded_on, yes: false}, {member: summary, yes: false}, {member: summary_recorded, yes: false}]
    planned: true
    if_unknown: ignore
  children_with_summary_overdue:
    means: The children who have no summary after the day of the sitting.
    entries: children_without_own_summary
    where: [&sitting_is_over {fact: panel_date, before: as_of}, {not: {member: entry, among: children_with_summary_listed}}]
    if_unknown: ignore
  one_summary_is_overdue:
    means: Whether no summary is recorded after the day of the sitting.
    holds: {all: [*sitting_is_over, {fact: summary_recorded_on, yes: false}, {fact: children_with_summary_listed, known: false}]}
    if_unknown: ignore
  overdue_summaries:
    means: The children whose summary is overdue; yes or no if the question is about one child and does not name it.
    first_of:
      - when: {all: [{fact: children, absent: true}, {any: [{fact: summary_recorded_on, absent: false}, {fact: summaries, absent: false}]}]}
        fact: one_summary_is_overdue
      - {fact: children_with_summary_overdue}
    if_unknown: ignore

rules:
  - clauses: [BRA-RECORD-01]
    creates: {kind: record, code: summary, due: summary_due_on, if_given: summary_due_on, responsible: court_consultant}
    rule:
      due_date:
        from: [{fact: panel_date, offset: 0 calendar_days}]
        returns: {due: summary_due_on}

  # The children whose file does not have the summary yet.
  - clauses: [BRA-RECORD-01]
    concerns:
      any:
        - {fact: children, absent: false}
        - {fact: summaries, absent: false}
        - {fact: summary_recorded_on, absent: false}
    responsible: court_consultant
    message: Summary overdue.
    rule:
      due_date:
        from: [{fact: panel_date, offset: 0 calendar_days}]
        met_when: {fact: overdue_summaries, yes: false}
        flag: summary_overdue
        returns: {due: summary_due_on}
    repeats: {summary_overdue: overdue_summaries}

  # For a question about a sheet that is kept elsewhere.
  - clauses: [BRA-RECORD-02]
    responsible: court_consultant
    rule:
      lookup: {rows: [], repeats: {decisions_not_tracked: untracked_decisions}}

  # Members and support staff may read it; the three who receive written advice may only for their own cases.
  - clauses: [BRA-RECORD-03]
    concerns: {any: [{fact: reader_role, absent: false}, {fact: privileged, absent: false}]}
    responsible: social_worker
    severity: information
    rule:
      lookup:
        rows:
          - when: {fact: privileged, is: false}
            gives: {privileged_note_visible: true, record_section: null, privileged: false}
          - when:
              any:
                - fact: reader_role
                  one_of: [head_of_service, through_care_service_manager, iro_manager, social_work_service_manager,
                    court_consultant, placement_finding_hub, connected_persons_team_manager, local_authority_lawyer,
                    panel_administrator, panel_chair]
                - all:
                    - {fact: reader_role, one_of: [social_worker, team_manager, service_manager]}
                    - {fact: own_case, yes: true}
            gives: {privileged_note_visible: true, record_section: restricted, privileged: true}
            flag: privileged
          - gives: {privileged_note_visible: false, record_section: restricted, privileged: true}
            flag: privileged

  - clauses: [BRA-MINUTES-01]
    responsible: panel_administrator
    creates: {kind: record, code: minutes, due: minutes_due_on}
    rule:
      due_date:
        from: [{fact: panel_date, offset: time_to_file_minutes}]
        met_by: [minutes_filed_on]
        returns: {due: minutes_due_on, late: minutes_late}

  - clauses: [BRA-DISTRIBUTION-01]
    responsible: panel_administrator
    creates: {kind: distribution, code: minutes, due: distribution_due_on}
    rule:
      due_date:
        from: [{fact: panel_date, offset: time_to_send_minutes}]
        returns: {due: distribution_due_on}

  # If the day of sending is none or in the future, no recipient has the minutes yet.
  - clauses: [BRA-DISTRIBUTION-01]
    responsible: panel_administrator
    when: {any: [{fact: minutes_sent_on, absent: true}, {fact: minutes_sent_on, known: true}]}
    rule:
      checklist:
        given: [sent_to]
        required:
          - social_worker
          - team_manager
          - item: service_manager
            any_of: [service_manager, social_work_service_manager, through_care_service_manager, resources_service_manager]
        returns: {required: recipients, missing: missing_recipients}
    otherwise: {missing_recipients: [social_worker, team_manager, service_manager]}

  # Each action that comes with a decision is created: see src/rules/decision_actions.rs.
  - clauses: [BRA-ACTION-01]
    responsible: team_manager
    rule:
      coded:
        name: decision_actions
        reads: [actions, assigned_to]
        returns: [responsible, assigned_to, reported_to, reported_at]

  - clauses: [BRA-ACTION-02]
    also: [tracking]
    concerns:
      any:
        - {fact: target_date, absent: false}
        - {fact: completed_on, absent: false}
        - all: [{fact: decision_target_on, known: true}, {fact: section, absent: true}, {fact: request_type, absent: true}]
    responsible: team_manager
    rule:
      due_date:
        from:
          - {fact: target_date, offset: 0 calendar_days}
          - {fact: tracked_target_on, offset: 0 calendar_days}
          - {fact: decision_target_on, offset: 0 calendar_days}
        met_by: [completed_on, decision_carried_out_on]
        returns: {status: status, due: due_date}

  # Each timescale has its own task, so a later decision does not hide it.
  - clauses: [BRA-ACTION-02]
    concerns: &timed
      all:
        - {fact: action_plan_timescale, on_or_after: decided_on}
        - not: {fact: outcome, one_of: [deferred, returned_for_further_work]}
    when: *timed
    rule:
      create_actions:
        actions:
          - {action: carry_out_decision, responsible: team_manager, due: {on: action_plan_timescale}, with: {set_by_panel: true}}

  # Rules for stored records: see recorded.yaml. The summary is on a to-do list already, so it is not drift.
  - clauses: [BRA-RECORD-01]
    also: [checkpoints]
    responsible: court_consultant
    when: {all: [&child {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}, {fact: last_decision_panel_on, known: true}]}
    rule:
      due_date:
        from: [{fact: last_decision_panel_on, offset: 0 calendar_days}]
        met_by: [last_summary_on]
        flag: summary_overdue

  - clauses: [BRA-ACTION-02]
    also: [exceptions]
    responsible: team_manager
    message: A decision of the panel was not carried out by the day on the tracking sheet.
    matter: panel_decision
    next_step: Carry the decision out, and note the day.
    states: {recorded_in: {tracker_entry: panel_decision_tracker}}
    # An entry that is being checked has its own day, and the rule above answers for it.
    when: {all: [*child, {fact: tracked_target_on, known: true}, {fact: target_date, absent: true}]}
    rule:
      due_date:
        from: [{fact: tracked_target_on, offset: 0 calendar_days}]
        flag: decision_not_carried_out

  - clauses: [BRA-ACTION-02]
    also: [exceptions]
    responsible: team_manager
    message: A decision of the panel was not carried out within its timescale.
    matter: panel_decision
    next_step: Carry the decision out, and enter the day on the tracking sheet.
    states: {recorded_in: {tracker: panel_decision_tracker}}
    when:
      all:
        - *child
        - {fact: decision_target_on, known: true}
        - not: {any: [{fact: tracked_target_on, known: true}, {fact: decision_carried_out_on, known: true}]}
        - not: {fact: overdue_action_due_on, on_or_before: decision_target_on}
    rule:
      due_date:
        from: [{fact: decision_target_on, offset: 0 calendar_days}]
        flag: decision_not_carried_out

  - clauses: [BRA-ACTION-02]
    also: [exceptions]
    responsible: team_manager
    message: A decision of the panel, or an action that it set, is overdue.
    matter: panel_decision
    next_step: Carry it out.
    states: {recorded_in: {tasks: []}}
    when: {all: [*child, {fact: open_action_due_on, known: true}, {not: {fact: tracked_target_on, known: true}}]}
    rule:
      due_date:
        from: [{fact: overdue_action_due_on, offset: 0 calendar_days}, {fact: open_action_due_on, offset: 0 calendar_days}]
        flag: decision_not_carried_out
