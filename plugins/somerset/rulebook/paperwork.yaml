# The papers of each kind of case, when they are due, and what is still missing.

clauses:
- id: SOM-PAPERWORK-01
  at: "7. Panel Administration, para 1"
  topic: deadline
  kind: rule
  capability: paperwork # a due date of papers; questions on checkpoints are answered, too
  says: >-
    The assessment reports for a case are due with the Panel Administrator 14 calendar days before the panel.
  reading: >-
    Papers that arrive on the due date are in time, and that date does not move for a bank holiday. The policy does not
    say what happens to late papers, so they are flagged and the case stays on the agenda. The limit does not apply when
    an emergency decision is presented to the panel.
  values:
    deadline: { anchor: panel_date, offset: -14, unit: calendar_days }
    sent_to: [panel_administrator]

- id: SOM-PAPERWORK-02
  at: "7. Panel Administration, ALL cases list, item 1"
  topic: paperwork
  kind: data
  says: >-
    Every booked case needs a current Child and Family assessment.
  reading: >-
    The policy's "all cases" is read as all booked cases. Routine tracking needs no papers.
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
  says: >-
    Every booked case needs the Care Plan.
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
  says: >-
    Every booked case needs the outcomes of the looked-after reviews.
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
  says: >-
    A placement move also needs the minutes of the Placement Support Meeting.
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
  says: >-
    A match also needs the long-term fostering matching proposal, which is on LCS.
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
  says: >-
    A match also needs the carers' last annual review.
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
  says: >-
    A match also needs the carers' Form F, if it is no more than 24 calendar months old.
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
  says: >-
    A match also needs a written assessment of whether the carers can offer permanence.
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
  says: >-
    A Staying Put arrangement also needs form L1001, the request for approval.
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
  says: >-
    A Special Guardianship case also needs its assessment.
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
  says: >-
    A Special Guardianship case also needs its support plan.
  reading: >-
    The panel also agrees the financial assessment, but the policy does not list it as a paper. It is therefore
    optional, and is named if it is missing.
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
  says: >-
    The missing papers of a booked case are listed: first those that every case needs, then those for its type of
    request.
  reading: >-
    A type of request without its own list needs only the papers that every case needs.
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
  says: >-
    A match needs the carers' Form F if it was completed in the 24 calendar months before the panel.
  reading: >-
    The period is counted back from the panel date, and a Form F that is exactly 24 calendar months old is required. A
    Form F without a recorded date is not required.
  values:
    document: form_f_assessment
    request_type: permanent_fostering_match
    window: { anchor: panel_date, offset: -24, unit: calendar_months }

- id: SOM-RETROSPECTIVE-02
  at: "5. Emergency decisions made outside the Panel and 7. Panel Administration"
  topic: retrospective
  kind: rule
  capability: paperwork # a checklist of papers
  says: >-
    When an emergency decision is presented to the panel, it needs the usual papers for its type of request.
  reading: >-
    It is often impossible to send them 14 calendar days before that panel, so this limit does not apply.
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
    message: The carers' Form F is missing. The match needs it because it is no more than 24 calendar months old.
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
