# The papers of each kind of case, when they are due, and what is still missing.

clauses:
- id: SOM-PAPERWORK-01
  at: "7. Panel Administration, para 1"
  topic: deadline
  kind: rule
  capability: paperwork # a due date of papers; questions on checkpoints are answered, too
  says: Reports that a case rests on are with the Panel Administrator two weeks ahead of panel.
  reading: >-
    Fourteen calendar days, and the last of them is in time even on a bank holiday. What happens to papers that come
    later is not said; they are flagged and the case stays on the list. An emergency decision on its way back to panel
    has no such limit.
  values:
    deadline: { anchor: panel_date, offset: -14, unit: calendar_days }
    sent_to: [panel_administrator]

- id: SOM-PAPERWORK-02
  at: "7. Panel Administration, ALL cases list, item 1"
  topic: paperwork
  kind: data
  says: A current Child and Family assessment goes with whatever is booked.
  reading: All cases are all that are booked; for routine tracking no papers are asked.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [child_and_family_assessment] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: all
    document: child_and_family_assessment
    required: true

- id: SOM-PAPERWORK-03
  at: "7. Panel Administration, ALL cases list, item 2"
  topic: paperwork
  kind: data
  says: The Care Plan goes with whatever is booked.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [care_plan] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: all
    document: care_plan
    required: true

- id: SOM-PAPERWORK-04
  at: "7. Panel Administration, ALL cases list, item 3"
  topic: paperwork
  kind: data
  says: What the looked-after reviews came to goes with whatever is booked.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [statutory_review_outcomes] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: all
    document: statutory_review_outcomes
    required: true

- id: SOM-PAPERWORK-05
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For a move the Placement Support Meeting's minutes are added.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [placement_support_meeting_minutes] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: placement_move
    document: placement_support_meeting_minutes
    required: true
    order: 5

- id: SOM-PAPERWORK-06
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For a match the proposal for long-term fostering is added; LCS has it.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [long_term_fostering_matching_report] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: long_term_fostering_matching_report
    required: true
    order: 6

- id: SOM-PAPERWORK-07
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For a match the last annual review of the carers is added.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [carer_annual_review] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: carer_annual_review
    required: true
    order: 7

- id: SOM-PAPERWORK-08
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For a match a Form F that is not older than two years is added.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [form_f_assessment] }
  - operation: { operation: submitPaperwork, member: /document }
  - fact: { fact: form_f_completed_on }
  values:
    request_type: permanent_fostering_match
    document: form_f_assessment
    required: if completed within 24 calendar months before panel
    order: 8

- id: SOM-PAPERWORK-09
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For a match it is also put in writing whether these carers can offer permanence.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [carer_capacity_to_offer_permanence] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: carer_capacity_to_offer_permanence
    required: true
    order: 9

- id: SOM-PAPERWORK-10
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For Staying Put form L1001, the request for approval, is added.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [staying_put_request_form_l1001] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: staying_put
    document: staying_put_request_form_l1001
    required: true
    order: 10

- id: SOM-PAPERWORK-11
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For Special Guardianship its assessment is added.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [sgo_assessment] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: special_guardianship_support
    document: sgo_assessment
    required: true
    order: 11

- id: SOM-PAPERWORK-12
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  kind: data
  says: For Special Guardianship the support plan is added.
  reading: >-
    The panel agrees to the finances, too, and yet the list has no paper on them: it is named where it is not there,
    and not required.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [sgo_support_plan] }
  - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: special_guardianship_support
    document: sgo_support_plan
    required: true
    order: 12

- id: SOM-PAPERWORK-13
  at: "7. Panel Administration, lists"
  topic: paperwork
  kind: rule
  says: What a booked case still lacks is named, first of the three common papers, then of those of its kind.
  reading: Kinds of case without papers of their own need the three common ones.
  values:
    required_documents:
      all: [child_and_family_assessment, care_plan, statutory_review_outcomes]
      placement_move: [placement_support_meeting_minutes]
      permanent_fostering_match:
        - long_term_fostering_matching_report
        - carer_annual_review
        - form_f_assessment
        - carer_capacity_to_offer_permanence
      staying_put: [staying_put_request_form_l1001]
      special_guardianship_support: [sgo_assessment, sgo_support_plan]

- id: SOM-PAPERWORK-14
  at: "7. Panel Administration, Matching, item 3"
  topic: paperwork
  kind: rule
  says: Form F belongs to a match if the carers' assessment was finished in the two years before the panel.
  reading: >-
    Counted back from the day of the panel; two years to the day is within. A Form F of which no day is recorded is
    not asked for.
  values:
    document: form_f_assessment
    request_type: permanent_fostering_match
    window: { anchor: panel_date, offset: -24, unit: calendar_months }

- id: SOM-RETROSPECTIVE-02
  at: "5. Emergency decisions made outside the Panel and 7. Panel Administration"
  topic: retrospective
  kind: rule
  capability: paperwork # a checklist of papers
  says: An emergency decision comes back with the same papers that its kind of case always needs.
  reading: Two weeks ahead is often impossible then, so that limit is not held against it.
  values:
    papers_as: SOM-PAPERWORK-13

rules:
  - clauses: [SOM-PAPERWORK-01]
    also: [checkpoints]
    when: &has_a_due_date
      not:
        any:
          - { fact: retrospective, is: true }
          - { fact: decided_outside_panel, is: true }
          - { fact: urgent_decision_on, known: true }
          - all:
              - { fact: request_type, is: permanence_plan_tracking }
              - not: { fact: concerns_identified, is: true }
    otherwise: { paperwork_due_on: null }
    states: { sent_to: [panel_administrator] }
    responsible: social_worker
    rule:
      due_date:
        from: [{ fact: panel_date, offset: -14 calendar_days }]
        returns: { due: paperwork_due_on, non_working_day: non_working_day }

  # Late is what came later, and what is still missing after the day.
  - clauses: [SOM-PAPERWORK-01]
    also: [checkpoints]
    when: *has_a_due_date
    responsible: social_worker
    rule:
      late_papers:
        sitting: panel_date
        papers: documents
        received: [document_received_on, submitted_at]
        missing: missing_documents
        required_by: [SOM-PAPERWORK-13]
        flag: paperwork_late

  - clauses: [SOM-PAPERWORK-13]
    concerns:
      any:
        - { fact: request_type, absent: false }
        - { fact: documents, absent: false }
    when: &is_booked
      not:
        all:
          - { fact: request_type, is: permanence_plan_tracking }
          - not: { fact: concerns_identified, is: true }
    otherwise: { missing_documents: [], optional_missing: [] }
    settled_by: [documents]
    responsible: social_worker
    rule:
      checklist:
        given: [documents]
        required: [child_and_family_assessment, care_plan, statutory_review_outcomes]
        required_by:
          fact: request_type
          lists:
            placement_move: [placement_support_meeting_minutes]
            permanent_fostering_match:
              - long_term_fostering_matching_report
              - carer_annual_review
              - item: form_f_assessment
                when: &form_f_is_recent
                  { fact: form_f_completed_on, on_or_after: { fact: panel_date, offset: -24 calendar_months } }
              - carer_capacity_to_offer_permanence
            staying_put: [staying_put_request_form_l1001]
            special_guardianship_support: [sgo_assessment, sgo_support_plan]
        optional:
          - { item: sgo_financial_assessment, when: { fact: request_type, is: special_guardianship_support } }
        flag: paperwork_incomplete
        returns: { missing: missing_documents, required: required_documents, optional_missing: optional_missing }

  # The two years before the panel.
  - clauses: [SOM-PAPERWORK-14]
    concerns: &a_match { fact: request_type, is: permanent_fostering_match }
    when: &may_be_a_match { not: { fact: request_type, is_not: permanent_fostering_match } }
    rule:
      due_date:
        from: [{ fact: panel_date, offset: -24 calendar_months }]
        returns: { due: window_starts_on }
  - clauses: [SOM-PAPERWORK-14]
    concerns: *a_match
    when: *may_be_a_match
    otherwise: { form_f_required: false }
    rule:
      lookup:
        rows:
          - when: *form_f_is_recent
            gives: { form_f_required: true }
          # Without the day of the panel nothing can be said of a Form F that has a day.
          - when: { all: [{ fact: form_f_completed_on, known: true }, { fact: panel_date, known: false }] }
            gives: { form_f_required: null }
        otherwise: { form_f_required: false }
  # Only where it is known which papers came.
  - clauses: [SOM-PAPERWORK-14]
    concerns: *a_match
    when:
      all:
        - *may_be_a_match
        - any:
            - { fact: documents, absent: false }
            - { fact: form_f_assessment, absent: false }
    responsible: social_worker
    message: The carers' Form F is not older than two years and goes with the match, but is not there.
    rule:
      checklist:
        given: [documents]
        required:
          - { item: form_f_assessment, when: *form_f_is_recent }
        flag: paperwork_incomplete

  - clauses: [SOM-RETROSPECTIVE-02]
    also: [decision]
    concerns:
      any:
        - { fact: retrospective, is: true }
        - { fact: decided_outside_panel, is: true }
        - { fact: urgent_decision_on, known: true }
    when:
      all:
        - *is_booked
        - not: { fact: retrospective, is: false }
        - not: { all: [{ fact: decided_outside_panel, is: false }, { not: { fact: retrospective, is: true } }] }
    otherwise: { missing_documents: [] }
    settled_by: [documents]
    responsible: social_worker
    rule:
      checklist:
        given: [documents]
        required: [child_and_family_assessment, care_plan, statutory_review_outcomes]
        required_by:
          fact: request_type
          lists:
            placement_move: [placement_support_meeting_minutes]
            permanent_fostering_match:
              - long_term_fostering_matching_report
              - carer_annual_review
              - { item: form_f_assessment, when: *form_f_is_recent }
              - carer_capacity_to_offer_permanence
            staying_put: [staying_put_request_form_l1001]
            special_guardianship_support: [sgo_assessment, sgo_support_plan]
        flag: paperwork_incomplete
        returns: { missing: missing_documents }
