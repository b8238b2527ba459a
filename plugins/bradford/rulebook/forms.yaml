# The forms of the policy, and the rules that check them.

clauses:
  - id: BRA-FORM-01
    at: App. 4 (form)
    topic: form
    kind: data
    says: The exception report form records the child, the circumstances, the reasons for the lack of progress and two
      signatures.
    reading: Each of the four circumstances may have a date. The first two must have one.
    held_in:
      - form:
          form: exception_report_form
          fields: [childName, cassNumber, circumstances, reasonsForLackOfProgress, socialWorkerSignature, teamManagerSignature]
    values:
      form: exception_report_form
      fields:
        - {code: child_name, type: text}
        - {code: cass_number, type: text}
        - code: circumstances
          type: multi_choice
          choices:
            - {code: placement_order_over_26_weeks, date_field: true}
            - {code: placed_with_parents_over_12_months, date_field: true}
            - {code: plo_over_4_months, date_field: false}
            - {code: adoptive_placement_over_26_weeks, date_field: false}
        - code: reasons_for_lack_of_progress
          type: table
          columns: [reason, actions_taken_to_mitigate, target_date]
        - {code: social_worker_signature, type: signature_and_date}
        - {code: team_manager_signature, type: signature_and_date}
  - id: BRA-FORM-02
    at: App. 3, Child Details
    topic: form
    kind: data
    says: The planning meeting form starts with the child's details and the type and date of the meeting.
    held_in:
      - form: {form: permanence_planning_meeting_form, fields: [childName, lcsNumber, meetingKind, meetingDate, legalStatus]}
    values:
      form: permanence_planning_meeting_form
      fields:
        - {code: child_name, type: text}
        - {code: lcs_number, type: text}
        - code: meeting_kind
          type: choice
          choices: [initial, review]
        - {code: meeting_date, type: date}
        - {code: legal_status, type: choice}
  - id: BRA-FORM-03
    at: App. 3, Present
    topic: form
    kind: data
    says: The planning meeting form records who attended and who sent apologies.
    held_in:
      - form: {form: permanence_planning_meeting_form, fields: [present]}
    values:
      table: present
      columns:
        - {code: name, type: text}
        - {code: relation, type: text}
        - code: attended
          type: choice
          choices: [attended, apologies]
  - id: BRA-FORM-04
    at: App. 3, Background
    topic: form
    kind: data
    says: The planning meeting form records the child's background.
    held_in:
      - form: {form: permanence_planning_meeting_form, fields: [background]}
    values:
      fields:
        - {code: background, type: text}
  - id: BRA-FORM-05
    at: App. 3, extended family and connected carers
    topic: form
    kind: data
    says: The planning meeting form lists possible carers from the child's family and network.
    held_in:
      - form: {form: permanence_planning_meeting_form, fields: [potentialCarers]}
    values:
      table: potential_carers
      columns:
        - {code: name, type: text}
        - {code: relationship, type: text}
        - {code: wants_assessment, type: bool}
        - {code: contacted_directly, type: bool}
        - {code: viability_completed_on, type: date}
        - code: viability_outcome
          type: choice
          choices: [positive, negative]
        - {code: opposes_decision, type: bool}
        - {code: advised_in_writing, type: bool}
        - {code: assessment_copy_sent, type: bool}
        - {code: full_assessment_due_on, type: date}
        - {code: full_assessment_type, type: text}
        - {code: full_assessment_by, type: text}
        - {code: panel_on, type: date}
        - {code: comments, type: text}
  - id: BRA-FORM-06
    at: App. 3, extended family table (column 3)
    topic: form
    kind: rule
    says: Every possible carer must be contacted directly and given the chance to ask for an assessment.
    reading: A carer's row that does not confirm this is flagged.
  - id: BRA-FORM-07
    at: App. 3, extended family table (column 5)
    topic: form
    kind: rule
    says: After a negative viability assessment, the carer is informed in writing and sent a copy. The form records whether
      the carer opposes the decision.
    reading: Only the latest form that lists possible carers is checked, so staff copy a row to the next form until it is complete.
  - id: BRA-FORM-08
    at: App. 3, life story to siblings
    topic: form
    kind: data
    says: The planning meeting form covers life-story work, siblings and contact.
    held_in:
      - form:
          form: permanence_planning_meeting_form
          fields: [lifeStoryAndPreparation, siblingGroup, siblingsPlacedApart, originallyAssessedToBeApart, siblingAssessment,
            contactCurrentAndFuture]
    values:
      fields:
        - {code: life_story_and_preparation, type: text}
        - {code: sibling_group, type: bool}
        - {code: siblings_placed_apart, type: integer}
        - {code: originally_assessed_to_be_apart, type: bool}
        - {code: sibling_assessment, type: text}
        - {code: contact_current_and_future, type: text}
  - id: BRA-FORM-09
    at: App. 3, wishes and views
    topic: form
    kind: data
    says: The planning meeting form records the wishes and views of the child, the parents and the professionals.
    held_in:
      - form:
          form: permanence_planning_meeting_form
          fields: [childWishesFeelingsUnderstanding, parentWishesFeelingsUnderstanding, otherProfessionalViews, iroName, iroView,
            guardianName, guardianView]
    values:
      fields:
        - {code: child_wishes_feelings_understanding, type: text}
        - {code: parent_wishes_feelings_understanding, type: text}
        - {code: other_professional_views, type: text}
        - {code: iro_name, type: text}
        - {code: iro_view, type: text}
        - {code: guardian_name, type: text}
        - {code: guardian_view, type: text}
  - id: BRA-FORM-10
    at: App. 3, legal planning and options
    topic: form
    kind: data
    says: The planning meeting form covers legal planning, referrals and the permanence options.
    held_in:
      - form:
          form: permanence_planning_meeting_form
          fields: [legalPlanningAndCourtTimetable, referralsNeeded, options, shobpaTargetDate, shobpaBookedDate, selectedPlan,
            selectedPlanComment, permanenceAchievedMeetingsNoLongerRequired]
    values:
      fields:
        - {code: legal_planning_and_court_timetable, type: text}
        - {code: referrals_needed, type: text}
        - code: options
          type: table
          rows: [early_permanence, return_home, family_and_friends_cao_or_sgo, permanent_fostering, adoption]
          columns: [considered (bool), comment]
        - {code: shobpa_target_date, type: date}
        - {code: shobpa_booked_date, type: date}
        - {code: selected_plan, type: choice}
        - {code: selected_plan_comment, type: text}
        - {code: permanence_achieved_meetings_no_longer_required, type: bool}
  - id: BRA-FORM-11
    at: App. 3, recommendations to next meeting
    topic: form
    kind: data
    says: The planning meeting form records the actions, the contingency plan and the date of the next meeting.
    held_in:
      - form: {form: permanence_planning_meeting_form, fields: [recommendations, contingencyPlan, nextMeetingOn]}
    values:
      fields:
        - code: recommendations
          type: table
          columns: [action, by_whom, target_date, completed_or_updated]
        - {code: contingency_plan, type: text}
        - {code: next_meeting_on, type: date}
  - id: BRA-FORM-12
    at: App. 3, note under the action table
    topic: form
    kind: rule
    says: Unfinished actions are carried forward to the next meeting. Completed actions are removed.
    reading: The actions are those on the latest form, so an unfinished action must be copied onto each new one.

derived:
  # A question has the table of possible carers, or the facts of one carer.
  rows_not_contacted:
    means: The rows of the possible carers who have not been contacted directly.
    entries: potential_carers
    where: [{member: contacted_directly, yes: false}, {member: contacted_directly_on, yes: false}]
    if_unknown: ignore
  names_not_contacted: {means: The names in those rows., all: [name, relationship, relation, role], of: rows_not_contacted, if_unknown: ignore}
  is_about_one_carer:
    means: Whether the question is about one possible carer and has no table.
    holds:
      all:
        - {fact: potential_carers, known: false}
        - any: [{fact: contacted_directly, absent: false}, {fact: wants_assessment, known: true}]
    if_unknown: ignore
  one_carer_not_contacted:
    means: Whether that carer has not been contacted directly.
    holds: {all: [{fact: is_about_one_carer, is: true}, {fact: contacted_directly, yes: false}]}
    if_unknown: ignore
  one_carer_name: {means: The name or relationship of that carer., first_of: [name, relationship], if_unknown: ignore}
  one_carer_as_list: {means: That name as a list., entries: one_carer_name, if_unknown: ignore}
  carers_not_contacted:
    means: The possible carers who have not been contacted directly; yes or no for one carer without a name.
    first_of:
      - {when: {all: [{fact: is_about_one_carer, is: true}, {fact: one_carer_name, known: false}]}, fact: one_carer_not_contacted}
      - {when: {fact: one_carer_not_contacted, is: true}, fact: one_carer_as_list}
      - {fact: names_not_contacted}
    if_unknown: ignore

  negative_rows:
    means: The rows of the possible carers with a completed, negative viability assessment.
    entries: potential_carers
    where: [{member: viability_outcome, is: negative}, {not: {member: viability_completed_on, after: as_of}}]
    if_unknown: ignore
  rows_without_view:
    means: The number of those rows that do not say whether the carer opposes the decision.
    count: negative_rows
    where: [{member: opposes_decision, known: false}]
    if_unknown: ignore
  rows_without_letter:
    means: The number of those carers who have not been informed in writing.
    count: negative_rows
    where: [{member: advised_in_writing, yes: false}, {member: advised_in_writing_on, yes: false}]
    if_unknown: ignore
  rows_without_copy:
    means: The number of those carers who have not been sent a copy.
    count: negative_rows
    where: [{member: assessment_copy_sent, yes: false}, {member: assessment_copy_sent_on, yes: false}]
    if_unknown: ignore

rules:
  - clauses: [BRA-FORM-06]
    responsible: social_worker
    rule:
      must_be_recorded:
        requires: {all: [{fact: rows_not_contacted, known: false}, {fact: one_carer_not_contacted, is: false}]}
        flag: carer_not_contacted
    repeats: {carer_not_contacted: carers_not_contacted}

  # Each row of the table, or the one carer that a question is about.
  - clauses: [BRA-FORM-07]
    responsible: social_worker
    rule:
      checklist:
        required:
          - item: opposes_decision
            met_when:
              all:
                - {fact: rows_without_view, is: 0}
                - any:
                    - &not_negative {any: [{not: {fact: viability_outcome, is: negative}}, {fact: assessment_completed_on, after: as_of}]}
                    - {fact: opposes_decision, known: true}
          - item: advised_in_writing
            met_when: {all: [{fact: rows_without_letter, is: 0}, {any: [*not_negative, {fact: advised_in_writing, yes: true}]}]}
          - item: assessment_copy_sent
            met_when: {all: [{fact: rows_without_copy, is: 0}, {any: [*not_negative, {fact: assessment_copy_sent, yes: true}]}]}
        returns: {missing: missing_steps}
    unmet: [{result: missing_steps, flag: carer_not_told, when: {fact: facts_known_to, absent: false}}]

  - clauses: [BRA-FORM-12]
    responsible: team_manager
    rule:
      coded:
        name: carried_actions
        reads: [actions]
        returns: [carried_actions]
