# After the panel: the referral to the Complex Cases Panel, the summary and the notes, and where they are filed.

clauses:
- id: SOM-ACTION-01
  at: "3. The Purpose of the Permanence Panel, item 9"
  topic: action
  says: >-
    If a child has a permanence plan and complex needs that require other agencies' support, they are referred to the
    Complex Cases Panel directly after this panel. That panel considers joint support and funding.
  reading: >-
    The policy does not say who refers, so the social worker is assumed. The referral is due on the day of the hearing.
    Each decision on the child gives this task, which can be cancelled if no new referral is needed.
  values: { action: refer_to_complex_cases_panel, responsible: social_worker, responsible_assumed: true, due: panel_date }
  rules:
    - concerns:
        all:
          - { fact: outcome, known: true }
          # A stored emergency decision is heard later.
          - &at_a_sitting
            not:
              all:
                - { fact: decided_outside_panel, is: true }
                - { fact: has_social_worker, absent: false }
                - { fact: booked_on, absent: true }
      when:
        all:
          - any:
              - { fact: has_permanence_plan, is: true }
              - all: [{ fact: has_permanence_plan, absent: true }, { fact: permanence_plan_on, known: true }]
          - { fact: complex_needs, is: true }
          - { fact: other_agency_support_needed, is: true }
      rule:
        create_actions:
          returns: actions
          actions:
            - action: refer_to_complex_cases_panel
              responsible: social_worker
              responsible_assumed: true
              due: { on: panel_date }

- id: SOM-MINUTES-01
  at: "10. Panel Records, para 1"
  topic: minutes
  says: The Panel Administrator writes a summary of every meeting.
  reading: >-
    This applies to each meeting that was held. A question about a meeting flags a missing summary from the next day.
    For a stored sitting the task is overdue after {notes_limit}, and the child's checkpoints show only their last
    hearing. A summary by another author is accepted, and the author is recorded.
  values: { minute_taker: panel_administrator, required_for: every meeting }
  rules:
    - when: { not: { fact: meeting_held, is: false } }
      settled_by: [written_summary_on]
      states: { minute_taker: panel_administrator }
      responsible: panel_administrator
      message: The meeting has taken place and has no written summary.
      creates: { kind: record, code: minutes, when: *at_a_sitting }
      rule:
        due_date:
          from:
            - { fact: panel_date, offset: 0 calendar_days }
            - { fact: meeting_date, offset: 0 calendar_days }
            - { fact: meeting_on, offset: 0 calendar_days }
            - { fact: meeting_held_on, offset: 0 calendar_days }
          met_by: [written_summary_on]
          met_when: { fact: written_summary_on, yes: true }
          flag: written_summary_missing

    # A child's checkpoints show the summary of their last hearing. The task `minutes` reminds the administrator.
    - also: [checkpoints]
      concerns: &heard { all: [{ fact: last_heard_on, known: true }, { fact: request_type, absent: true }] }
      when: *heard
      responsible: panel_administrator
      message: The written summary of the last panel on this child is not finished.
      rule:
        due_date:
          from: &after_the_hearing [{ fact: last_heard_on, offset: notes_limit }]
          met_when: { fact: sittings_summarised, on_or_after: last_heard_on }
          flag: written_summary_missing

- id: SOM-MINUTES-03
  at: "10. Panel Records, para 3"
  topic: minutes
  says: The notes are written, and approved by the Chair, within {notes_limit} of the panel.
  reading: >-
    Both steps must be within the {notes_limit}, so the later date counts. Approved notes count as written, unless the
    records say that they are not.
  values:
    deadline: { anchor: panel_date, offset: notes_limit.amount, unit: notes_limit.unit }
    covers: [produced, approved_by_chair]
  rules:
    - settled_by: [approved_by_chair_on]
      certain_when: &not_written { fact: minutes_produced_on, absent: false, yes: false }
      responsible: panel_administrator
      message: &notes_are_late The notes had to be written and approved by the Chair within {notes_limit} of the panel.
      creates: { kind: record, code: minutes, due: minutes_due_on, when: *at_a_sitting }
      rule:
        due_date:
          from:
            - { fact: panel_date, offset: notes_limit }
            - { fact: meeting_date, offset: notes_limit }
            - { fact: meeting_on, offset: notes_limit }
            - { fact: meeting_held_on, offset: notes_limit }
          met_by: [notes_finished_on]
          flag: minutes_overdue
          returns: { due: minutes_due_on, status: status }

    # The same for a child's last hearing.
    - also: [checkpoints]
      concerns: *heard
      when: *heard
      responsible: panel_administrator
      message: *notes_are_late
      rule:
        due_date:
          from: *after_the_hearing
          met_when: { fact: sittings_ratified, on_or_after: last_heard_on }
          flag: minutes_overdue
  examples:
    - about: The August bank holiday does not count.
      as_of: 2025-08-29
      facts: { panel_date: 2025-08-21, approved_by_chair_on: null }
      expect: { status: open, results: { minutes_due_on: 2025-08-29 } }

- id: SOM-RECORD-01
  at: "10. Panel Records, para 4"
  topic: record
  says: The notes are added to the child's record on LCS, in the panel's meeting form under the forms tab.
  reading: >-
    The policy does not say who files them, so the Panel Administrator is assumed. They are filed once the Chair has
    approved them, for every child on the agenda, including those who are only tracked. If a child's part is corrected,
    it is filed again.
  values:
    action: add_minutes_to_child_file
    responsible: panel_administrator
    responsible_assumed: true
    system: LCS
    place: forms_tab/permanence_panel_meeting_form
  rules:
    - &filing
      concerns: { fact: approved_by_chair_on, absent: false }
      when: { fact: approved_by_chair_on, yes: true }
      message: The notes that the Chair approved must be added to this file.
      creates: { kind: record }
      for_each: { of: children_to_file, named_by: [child, text] }
      rule:
        create_actions:
          returns: actions
          actions:
            - action: add_minutes_to_child_file
              responsible: panel_administrator
              responsible_assumed: true
              with: { system: LCS, place: forms_tab/permanence_panel_meeting_form }

- id: SOM-RECORD-02
  at: "10. Panel Records, para 4"
  topic: record
  says: If a case involves carers, the notes are also added to the carers' file.
  reading: >-
    The policy does not say which cases these are. They are read as the types of request that are about particular
    carers, and any other item that names carers.
  values:
    action: add_minutes_to_carer_file
    responsible: panel_administrator
    responsible_assumed: true
    request_types: requests_about_carers
  rules:
    - <<: *filing
      for_each: { of: carers_to_file, named_by: carer }
      rule:
        create_actions:
          returns: actions
          actions: [{ action: add_minutes_to_carer_file, responsible: panel_administrator, responsible_assumed: true }]

filing:
  - { document: minutes, task: add_minutes_to_child_file }
  - { document: minutes, task: add_minutes_to_carer_file, on: carers }

facts:
  notes_finished_on:
    means: When the notes were both written and approved by the Chair.
    first_of:
      - { when: *not_written }
      - when:
          any:
            - { fact: minutes_produced_on, after: approved_by_chair_on }
            - all: [{ fact: approved_by_chair_on, is: true }, { fact: minutes_produced_on, on_or_before: as_of }]
        fact: minutes_produced_on
      - approved_by_chair_on
    if_unknown: ignore
  agenda_size: { means: The agenda if it is given as a number., first: integer, of: agenda, if_unknown: ignore }
  agenda_by_child: { means: One item for each child., entries: agenda, one_per: [child, text], if_unknown: ignore }
  agenda_by_carer:
    means: One item for each set of carers.
    entries: agenda
    where:
      - any:
          - { member: request_type, one_of: requests_about_carers }
          - { member: code, one_of: requests_about_carers }
          - { member: carer, yes: true }
    one_per: carer
    if_unknown: ignore
  children_to_file:
    means: The children whose files get the notes, or their number. Without an agenda, the question is about one child.
    first_of: [agenda_size, { when: { fact: agenda, absent: false }, fact: agenda_by_child }, { value: 1 }]
  carers_to_file:
    means: The carers whose files get the notes, or their number. Without a list of items, the question is about one item.
    first_of:
      - { when: { all: [{ fact: agenda, at_least: 0 }, { fact: agenda_size, known: false }] }, fact: agenda_by_carer }
      - { when: { any: [{ fact: request_type, one_of: requests_about_carers }, { fact: carer, yes: true }] }, value: 1 }
    if_unknown: ignore

recorded:
  - { fact: last_heard_on, from: decision, where: { outside_panel: false, history: false }, member: panel_date }
  - { fact: sittings_summarised, from: follow_up, where: { kind: record, code: minutes }, take: all, member: panel_date }
  - { fact: sittings_summarised, from: minutes_approval, take: all, member: panel_date }
  - { fact: sittings_ratified, from: minutes_approval, take: all, member: panel_date }
