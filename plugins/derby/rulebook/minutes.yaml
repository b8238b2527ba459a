# Minutes: which cases have them, when they are due with the Chair, and who receives them, and what goes on the child's file.

values:
  time_for_minutes: 5 working_days

clauses:
- id: DER-MINUTES-01
  at: "Appendix 3, items 1-4"
  topic: minutes
  kind: rule
  says: >-
    Panel Support takes the minutes for permanent fostering cases, on the agreed form, and for Special Guardianship
    cases. Staying Put cases are not minuted.
  values:
    minuted: { permanent_fostering_match: true, special_guardianship_support: true, staying_put: false }
    minute_taker: panel_administrator
    pro_forma: { permanent_fostering_match: agreed_pro_forma }

- id: DER-MINUTES-02
  at: "Appendix 3, booking process, step 4"
  topic: minutes
  kind: rule
  says: The minutes are completed and sent to the Chair within {time_for_minutes} of panel.
  reading: >-
    Both steps must be done within that time. Approval and circulation have no deadline. Minutes that are completed
    but not sent do not meet it, and minutes that the Chair approved count as sent. If it is not recorded whether they
    were sent, the flag is raised as uncertain.
  values:
    request_types: [special_guardianship_support, permanent_fostering_match]
    deadline: { anchor: panel_date, offset: time_for_minutes.amount, unit: time_for_minutes.unit }
    covers: [completed, sent_to_chair]
    sent_to: [panel_chair]

- id: DER-DISTRIBUTION-01
  at: "Appendix 3, booking process, steps 4-5"
  topic: distribution
  kind: rule
  says: >-
    Once the Chair has approved the minutes, Panel Support sends them to the Chair, the social worker, the team manager
    and all other attendees.
  reading: >-
    Each person gets one copy, even if they hold several posts. If it is not recorded whether the Chair approved the
    minutes, they cannot be sent, and the finding is marked as uncertain.
  values:
    sent_by: panel_administrator
    recipients: [panel_chair, social_worker, team_manager, panel_attendees]

# The lists of actions in follow_up.yaml say which cases are filed, and by whom.
filing:
  - { document: decision, task: update_child_file }
  - { document: decision, task: chair_case_note }
  - { document: minutes, task: add_minutes_to_child_file }

rules:
  - clauses: [DER-MINUTES-01]
    creates: { kind: record, code: minutes, if_given: minutes_required, responsible: panel_administrator }
    rule:
      lookup:
        rows:
          - when: { any: [{ fact: request_type, is: permanent_fostering_match }, { all: [{ fact: request_type, known: false },
              { fact: session, is: permanent_fostering }] }] }
            gives: { minutes_required: true, minute_taker: panel_administrator, pro_forma: agreed_pro_forma }
          - when: { any: [{ fact: request_type, is: special_guardianship_support }, { all: [{ fact: request_type, known: false },
              { fact: session, one_of: [sgo_morning, sgo_afternoon] }] }] }
            gives: { minutes_required: true, minute_taker: panel_administrator, pro_forma: null }
          - when: { any: [{ fact: request_type, is: staying_put }, { all: [{ fact: request_type, known: false },
              { fact: session, is: staying_put }] }] }
            gives: { minutes_required: false, minute_taker: null, pro_forma: null }

  # Completed and sent to the Chair. Approval and circulation have no deadline.
  - clauses: [DER-MINUTES-02]
    when:
      any:
        - { fact: request_type, one_of: [special_guardianship_support, permanent_fostering_match] }
        - all:
            - { fact: request_type, known: false }
            - not: { fact: session, is: staying_put }
    responsible: panel_administrator
    settled_by: [minutes_sent_to_chair_on]
    certain_when: { fact: sent_to, absent: false }
    message: The minutes were due with the Chair within {time_for_minutes} of panel.
    creates: { kind: record, code: minutes, due: minutes_due_on }
    rule:
      due_date:
        from:
          - { fact: panel_date, offset: time_for_minutes }
          - { fact: presented_at_panel_on, offset: time_for_minutes }
        met_by: [minutes_sent_to_chair_on, approved_by_chair_on]
        met_in: [{ list: sent_to, any_of: [panel_chair, chair] }]
        met_when:
          any:
            - { fact: minutes_sent_to_chair_on, yes: true }
            - { fact: approved_by_chair_on, yes: true }
            - { fact: sent_to, contains: panel_chair }
            - { fact: sent_to, contains: chair }
        flag: minutes_overdue
        returns: { due: minutes_due_on, status: status }

  # The same among a child's checkpoints. The task itself is on the administrator's list.
  - clauses: [DER-MINUTES-02]
    also: [checkpoints]
    concerns: &a_minuted_hearing { all: [{ fact: minuted_panel_on, known: true }, { fact: request_type, absent: true }] }
    when: *a_minuted_hearing
    responsible: panel_administrator
    message: The minutes were due with the Chair within {time_for_minutes} of panel.
    rule:
      due_date:
        from: [{ fact: minuted_panel_on, offset: time_for_minutes }]
        met_by: [minutes_finished_for_chair_on]
        flag: minutes_overdue

  # Each person gets one copy. The post that is recorded as chair counts as the Chair.
  - clauses: [DER-DISTRIBUTION-01]
    concerns:
      any:
        - { fact: outcome, known: true }
        - { fact: attended, absent: false }
        - { fact: approved_by_chair_on, absent: false }
    when: { not: { fact: request_type, is: staying_put } }
    otherwise: { recipients: [] }
    responsible: panel_administrator
    creates: &the_copies
      kind: distribution
      code: minutes
      # The minutes themselves are not written for Staying Put.
      when: { not: { all: [{ fact: request_type, known: false }, { fact: session, is: staying_put }] } }
    rule:
      recipients:
        to: [panel_chair, social_worker, team_manager]
        plus: attended
        plus_called: panel_attendees
        sent: sent_to
        posts: { panel_chair: chair }
        also_called: { panel_chair: [chair] }
        returns: { recipients: recipients, missing: missing_recipients }

  # If attendance is recorded for the panel, but not for the item.
  - clauses: [DER-DISTRIBUTION-01]
    concerns: { fact: present, absent: false }
    when:
      all:
        - not: { fact: request_type, is: staying_put }
        - { fact: attended, absent: true }
        - { fact: present, absent: false }
    responsible: panel_administrator
    creates: *the_copies
    rule:
      recipients:
        to: [panel_chair, social_worker, team_manager]
        plus: present
        plus_called: panel_attendees
        sent: sent_to
        posts: { panel_chair: chair }
        also_called: { panel_chair: [chair] }
        returns: { recipients: recipients, missing: missing_recipients }

  # Not before the Chair has approved them.
  - clauses: [DER-DISTRIBUTION-01]
    concerns:
      any:
        - { fact: approved_by_chair_on, absent: false }
        - { fact: distributed_on, absent: false }
    when: { not: { fact: request_type, is: staying_put } }
    responsible: panel_administrator
    settled_by: [approved_by_chair_on]
    message: The minutes can only be sent once the Chair has approved them.
    rule:
      recipients:
        to: [panel_chair]
        after: approved_by_chair_on
        on: distributed_on
        error: distribution_before_approval
        returns: { accepted: accepted, error: error }
