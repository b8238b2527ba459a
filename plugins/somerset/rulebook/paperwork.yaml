# The papers for each type of request, when they are due, and which are missing.

clauses:
- id: SOM-PAPERWORK-01
  at: "7. Panel Administration, para 1"
  topic: deadline
  capability: paperwork # a due date of papers; questions on checkpoints are answered, too
  says: The assessment reports for a case are due with the Panel Administrator {papers_notice} before the panel.
  reading: >-
    Papers that arrive on the due date are in time, and that date does not move for a bank holiday. The policy does not
    say what happens to late papers, so they are flagged and the case stays on the agenda. The limit does not apply when
    an emergency decision is presented to the panel. Once the required papers have come in time, a newer version or a
    further paper on a stored booking is not late.
  values:
    deadline: { anchor: panel_date, offset: -papers_notice.amount, unit: papers_notice.unit }
    sent_to: [panel_administrator]
  rules:
    - also: [checkpoints]
      when: &has_a_due_date
        not:
          any:
            - { fact: retrospective, is: true }
            - { fact: decided_outside_panel, is: true }
            - { fact: urgent_decision_on, known: true }
            - &routine_tracking
              all:
                - { fact: request_type, is: permanence_plan_tracking }
                - any: [{ not: { fact: concerns_identified, is: true } }, { fact: concerns_open_since, on_or_after: panel_date }]
      otherwise: { paperwork_due_on: null }
      states: { sent_to: [panel_administrator] }
      responsible: social_worker
      rule:
        due_date:
          from: [{ fact: panel_date, offset: -papers_notice }]
          returns: { due: paperwork_due_on, non_working_day: non_working_day }

    # A paper is late if it arrived after the due date, or is still missing then.
    - &lateness
      also: [checkpoints]
      when: { all: [*has_a_due_date, { not: &stored { all: [{ fact: has_social_worker, absent: false }, { fact: documents, absent: false }] } }] }
      responsible: social_worker
      rule:
        late_papers: &late_papers
          sitting: panel_date
          papers: documents
          received: [document_received_on, submitted_at]
          missing: missing_documents
          required_by: [SOM-PAPERWORK-13]
          flag: paperwork_late

    # A stored booking keeps every version of a paper, so only the checklist counts.
    - <<: *lateness
      when: { all: [*has_a_due_date, *stored] }
      rule:
        late_papers: { <<: *late_papers, only_required: true }
  examples:
    - as_of: 2025-10-10
      facts: { panel_date: 2025-10-16, document_received_on: 2025-10-02 }
      expect: { flagged: false, results: { paperwork_due_on: 2025-10-02 } }

- id: SOM-PAPERWORK-02
  at: "7. Panel Administration, ALL cases list, item 1"
  topic: paperwork
  says: Every booked case needs a current Child and Family assessment.
  reading: The policy's "all cases" is read as all booked cases. Routine tracking needs no papers.
  held_in:
  - entries: { clause: SOM-PAPERWORK-13, entries: [child_and_family_assessment] }
  - &submitted { operation: { operation: submitPaperwork, member: /document } }
  values: { request_type: all, document: child_and_family_assessment, required: true }

- id: SOM-PAPERWORK-03
  at: "7. Panel Administration, ALL cases list, item 2"
  topic: paperwork
  says: Every booked case needs the Care Plan.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [care_plan] }, *submitted]
  values: { request_type: all, document: care_plan, required: true }

- id: SOM-PAPERWORK-04
  at: "7. Panel Administration, ALL cases list, item 3"
  topic: paperwork
  says: Every booked case needs the outcomes of the looked-after reviews.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [statutory_review_outcomes] }, *submitted]
  values: { request_type: all, document: statutory_review_outcomes, required: true }

- id: SOM-PAPERWORK-05
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A placement move also needs the minutes of the Placement Support Meeting.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [placement_support_meeting_minutes] }, *submitted]
  values: { request_type: placement_move, document: placement_support_meeting_minutes, required: true, order: 5 }

- id: SOM-PAPERWORK-06
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A match also needs the long-term fostering matching proposal, which is on LCS.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [long_term_fostering_matching_report] }, *submitted]
  values: { request_type: permanent_fostering_match, document: long_term_fostering_matching_report, required: true, order: 6 }

- id: SOM-PAPERWORK-07
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A match also needs the carers' last annual review.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [carer_annual_review] }, *submitted]
  values: { request_type: permanent_fostering_match, document: carer_annual_review, required: true, order: 7 }

- id: SOM-PAPERWORK-08
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A match also needs the carers' Form F, if it is no more than {form_f_age_limit} old.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [form_f_assessment] }, *submitted, fact: { fact: form_f_completed_on }]
  values:
    request_type: permanent_fostering_match
    document: form_f_assessment
    required: if completed within 24 calendar months before panel
    order: 8

- id: SOM-PAPERWORK-09
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A match also needs a written assessment of whether the carers can offer permanence.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [carer_capacity_to_offer_permanence] }, *submitted]
  values: { request_type: permanent_fostering_match, document: carer_capacity_to_offer_permanence, required: true, order: 9 }

- id: SOM-PAPERWORK-10
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A Staying Put arrangement also needs form L1001, the request for approval.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [staying_put_request_form_l1001] }, *submitted]
  values: { request_type: staying_put, document: staying_put_request_form_l1001, required: true, order: 10 }

- id: SOM-PAPERWORK-11
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A Special Guardianship case also needs its assessment.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [sgo_assessment] }, *submitted]
  values: { request_type: special_guardianship_support, document: sgo_assessment, required: true, order: 11 }

- id: SOM-PAPERWORK-12
  at: "7. Panel Administration, additional paperwork"
  topic: paperwork
  says: A Special Guardianship case also needs its support plan.
  reading: >-
    The panel also agrees the financial assessment, but the policy does not list it as a paper. It is therefore optional,
    and is named if it is missing.
  held_in: [entries: { clause: SOM-PAPERWORK-13, entries: [sgo_support_plan] }, *submitted]
  values: { request_type: special_guardianship_support, document: sgo_support_plan, required: true, order: 12 }

- id: SOM-PAPERWORK-13
  at: "7. Panel Administration, lists"
  topic: paperwork
  says: "The missing papers of a booked case are listed: first those that every case needs, then those for its type of request."
  reading: A type of request without its own list needs only the papers that every case needs.
  values:
    required_documents:
      all: common_papers
      placement_move: move_papers
      permanent_fostering_match:
        [long_term_fostering_matching_report, carer_annual_review, form_f_assessment, carer_capacity_to_offer_permanence]
      staying_put: staying_put_papers
      special_guardianship_support: special_guardianship_papers
  rules:
    - concerns: { any: [{ fact: request_type, absent: false }, { fact: documents, absent: false }] }
      when: { not: *routine_tracking }
      otherwise: { missing_documents: [], optional_missing: [] }
      settled_by: [documents]
      responsible: social_worker
      rule:
        checklist:
          given: [documents]
          required: common_papers
          required_by: &papers_by_request
            fact: request_type
            lists:
              placement_move: move_papers
              permanent_fostering_match:
                - long_term_fostering_matching_report
                - carer_annual_review
                - &recent_form_f
                  item: form_f_assessment
                  when: &form_f_is_recent
                    fact: form_f_on
                    on_or_after: { fact: panel_date, offset: -form_f_age_limit }
                - carer_capacity_to_offer_permanence
              staying_put: staying_put_papers
              special_guardianship_support: special_guardianship_papers
          optional: [{ item: sgo_financial_assessment, when: { fact: request_type, is: special_guardianship_support } }]
          flag: paperwork_incomplete
          returns: { missing: missing_documents, required: required_documents, optional_missing: optional_missing }

- id: SOM-PAPERWORK-14
  at: "7. Panel Administration, Matching, item 3"
  topic: paperwork
  says: A match needs the carers' Form F if it was completed in the {form_f_age_limit} before the panel.
  reading: >-
    The period is counted back from the panel date, and a Form F that is exactly {form_f_age_limit} old is required.
    A Form F without a recorded date is not required. A date on the confirmation of the carers' approval is valid for
    one match, and is used first. Otherwise the date on the case is used, and is queried if it is from before an earlier match.
  values:
    document: form_f_assessment
    request_type: permanent_fostering_match
    window: { anchor: panel_date, offset: -form_f_age_limit.amount, unit: form_f_age_limit.unit }
  rules:
    - concerns: &a_match { fact: request_type, is: permanent_fostering_match }
      when: &may_be_a_match { not: { fact: request_type, is_not: permanent_fostering_match } }
      rule:
        due_date: { from: [{ fact: panel_date, offset: -form_f_age_limit }], returns: { due: window_starts_on } }

    - concerns: *a_match
      when: *may_be_a_match
      otherwise: { form_f_required: false }
      rule:
        lookup:
          rows:
            - { when: *form_f_is_recent, gives: { form_f_required: true } }
            # Without the panel date, the age of a Form F is unknown.
            - when: { all: [{ fact: form_f_on, known: true }, { fact: panel_date, known: false }] }
              gives: { form_f_required: null }
          otherwise: { form_f_required: false }

    # Only if it is known which papers were received.
    - concerns: *a_match
      when: { all: [*may_be_a_match, { any: [{ fact: documents, absent: false }, { fact: form_f_assessment, absent: false }] }] }
      responsible: social_worker
      message: >-
        The carers' Form F is missing. The match needs it because it is no more than {form_f_age_limit} old. If the
        recorded date is that of other carers, give the right one with the confirmation of the carers' approval.
      rule:
        checklist: { given: [documents], required: [*recent_form_f], flag: paperwork_incomplete }

    # The date on the case does not say whose Form F it is.
    - concerns: &after_another_match { all: [*a_match, { fact: form_f_completed_on, on_or_before: last_match_decided_on }] }
      when: *after_another_match
      severity: information
      responsible: social_worker
      message: >-
        The recorded date of the Form F is from before an earlier match. Give the date for these carers with the
        confirmation of their approval.
      rule:
        must_be_recorded: { requires: { fact: confirmed_form_f_on, known: true }, flag: form_f_date_not_confirmed }
  examples:
    - as_of: 2025-10-01
      facts: { request_type: permanent_fostering_match, panel_date: 2025-10-16, form_f_completed_on: 2023-10-16 }
      expect: { results: { window_starts_on: 2023-10-16, form_f_required: true } }

- id: SOM-RETROSPECTIVE-02
  at: "5. Emergency decisions made outside the Panel and 7. Panel Administration"
  topic: retrospective
  capability: paperwork # a checklist of papers
  says: When an emergency decision is presented to the panel, it needs the usual papers for its type of request.
  reading: It is often impossible to send them {papers_notice} before that panel, so this limit does not apply.
  values: { papers_as: SOM-PAPERWORK-13 }
  rules:
    - also: [decision]
      concerns:
        any:
          - { fact: retrospective, is: true }
          - { fact: decided_outside_panel, is: true }
          - { fact: urgent_decision_on, known: true }
      when:
        all:
          - not: *routine_tracking
          - not: { fact: retrospective, is: false }
          - not: { all: [{ fact: decided_outside_panel, is: false }, { not: { fact: retrospective, is: true } }] }
      otherwise: { missing_documents: [] }
      settled_by: [documents]
      responsible: social_worker
      rule:
        checklist:
          given: [documents]
          required: common_papers
          required_by: *papers_by_request
          flag: paperwork_incomplete
          returns: { missing: missing_documents }

facts:
  form_f_on:
    means: When the Form F of the carers in this match was finished.
    first_of: [{ when: { fact: confirmed_form_f_on, known: true }, fact: confirmed_form_f_on }, form_f_completed_on]
    if_unknown: ignore

# A Form F is usually older than the placement, so its date cannot have the scope of the match. The form has that scope.
scopes:
  forms: { long_term_placement: [carers_approval] }

recorded:
  - fact: last_match_decided_on
    from: decision
    where: { request_type: permanent_fostering_match, postponed: false, outside_panel: false }
    member: date
  - { fact: confirmed_form_f_on, from: form, where: { form: carers_approval }, since: last_match_decided_on, member: form_f_finished_on }
