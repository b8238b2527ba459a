# Bringing a case to a sitting: who attends, and which sitting.

clauses:
  - id: BRA-ATTENDANCE-01
    at: Terms of Reference (App. 5), Attendance
    topic: attendance
    kind: rule
    says: The allocated social worker and the team manager must both attend for their case. If either is missing, the case
      is not ready to be heard.
    reading: Only this case is flagged, and the chair may defer it. The quorum is not affected.
  - id: BRA-ATTENDANCE-02
    at: Terms of Reference (App. 5), Attendance
    topic: attendance
    kind: data
    says: The team manager who attends must know the case well enough to present it. This is recorded as yes or no.
    held_in:
      - fact: {fact: team_manager_has_sufficient_knowledge}
      - form: {form: case_update, fields: [teamManagerHasSufficientKnowledge]}
    values:
      field: team_manager_has_sufficient_knowledge
      type: bool
  - id: BRA-ATTENDANCE-03
    at: Terms of Reference (App. 5), Frequency
    topic: attendance
    kind: data
    says: The social worker and the team manager give a verbal and a written update on their cases.
    held_in:
      - form: {form: case_update, fields: [presentedBy, verbalUpdate, writtenUpdate]}
      - entries: {clause: BRA-ATTENDANCE-01, entries: [social_worker, team_manager]}
    values:
      fields: [verbal_update, written_update]
      required_roles: [social_worker, team_manager]
  - id: BRA-BOOKING-01
    at: Terms of Reference (App. 5), Documentation (derived)
    topic: booking
    kind: rule
    says: A case is offered the first sitting for which its papers are ready by the deadline.
    reading: This follows from the deadline for papers. The policy says only that the administrator provides the dates.

forms:
  - code: case_update
    title: Update on a case at the panel
    clauses: [BRA-ATTENDANCE-01, BRA-ATTENDANCE-02, BRA-ATTENDANCE-03]
    schema:
      type: object
      additionalProperties: false
      required: [presentedBy]
      properties:
        panelDate: {type: string, format: date, description: Day of the sitting}
        presentedBy: {type: string, enum: [social_worker, team_manager], description: Who reports}
        verbalUpdate: {type: string, maxLength: 20000, description: 'The verbal update, as noted'}
        writtenUpdate: {type: string, maxLength: 20000, description: The written update}
        teamManagerHasSufficientKnowledge:
          type: boolean
          description: Whether the team manager knows the case well enough to present it

rules:
  - clauses: [BRA-ATTENDANCE-01]
    concerns:
      any:
        - {fact: attended, absent: false}
        - {fact: present, absent: false}
        - {fact: team_manager, absent: false}
        - {fact: social_worker, absent: false}
    responsible: panel_chair
    message: The case is not ready to be heard; its social worker and its team manager both have to be there.
    rule:
      checklist:
        given: [attended, present]
        required: [team_manager, social_worker]
        flag: required_attendee_missing
        returns: {missing: missing_roles, complete: attendance_complete}

  - clauses: [BRA-BOOKING-01]
    rule:
      target_sitting:
        earliest: {papers_due_from: papers_ready_at}
        returns: {target: target_panel_on}

  # The papers of a stored booking are ready when the last of them has arrived.
  - clauses: [BRA-BOOKING-01]
    concerns: &papers_are_in {all: [{fact: facts_known_to, absent: false}, {fact: submitted_at, known: true}]}
    when: *papers_are_in
    rule:
      target_sitting:
        earliest: {papers_due_from: submitted_at}
        returns: {target: first_sitting_in_time_on}
