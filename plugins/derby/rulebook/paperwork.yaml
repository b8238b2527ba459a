# The papers for each type of case, their due date, and what happens if they are late.

clauses:
- id: DER-PAPERWORK-01
  at: "Permanency Panel, standard documents heading"
  topic: deadline
  kind: rule
  capability: paperwork
  says: Papers are due {papers_notice} before panel, for every permanence option.
  reading: >-
    Papers that arrive on the due date are on time. "Within 1 week of panel" in Appendix 3 is read as the same deadline.
    On a stored booking, a newer version or an extra paper is not late if the required papers came in time.
  values:
    deadline: { anchor: panel_date, offset: -papers_notice.amount, unit: papers_notice.unit }

- id: DER-PAPERWORK-02
  at: "Permanency Panel, standard documents, bullets 1-5"
  topic: paperwork
  kind: data
  says: >-
    A permanent fostering match needs an updated Single Assessment of whether the placement is suitable in the long
    term.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [updated_single_assessment] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: updated_single_assessment
    required: true

- id: DER-PAPERWORK-03
  at: "Permanency Panel, standard documents, bullets 1-5"
  topic: paperwork
  kind: data
  says: A permanent fostering match needs a full, up-to-date chronology.
  reading: The bullet points that name no option follow the one on permanent fostering, so they are read as part of it.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [child_chronology] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: child_chronology
    required: true

- id: DER-PAPERWORK-04
  at: "Permanency Panel, standard documents, bullets 1-5"
  topic: paperwork
  kind: data
  says: A permanent fostering match needs the minutes of the last looked-after review.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [last_statutory_review_minutes] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: last_statutory_review_minutes
    required: true

- id: DER-PAPERWORK-05
  at: "Permanency Panel, standard documents, bullets 1-5"
  topic: paperwork
  kind: data
  says: Life story work is welcome for a permanent fostering match, but it can follow later.
  held_in:
    - entries: { clause: DER-PAPERWORK-14, entries: [life_story_work] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: life_story_work
    required: false

- id: DER-PAPERWORK-06
  at: "Permanency Panel, standard documents, bullets 1-5"
  topic: paperwork
  kind: data
  says: A permanent fostering match needs the report of the agency or supervising social worker (Appendix 4).
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [agency_ssw_report] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: permanent_fostering_match
    document: agency_ssw_report
    required: true

- id: DER-PAPERWORK-07
  at: "Permanency Panel, standard documents, Special Guardianship bullet"
  topic: paperwork
  kind: data
  says: A Special Guardianship case needs the BAAF Form C assessment.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [baaf_form_c] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: special_guardianship_support
    document: baaf_form_c
    required: true

- id: DER-PAPERWORK-08
  at: "Permanency Panel, standard documents, Special Guardianship bullet"
  topic: paperwork
  kind: data
  says: A Special Guardianship case needs the support plan.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [sgo_support_plan] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: special_guardianship_support
    document: sgo_support_plan
    required: true

- id: DER-PAPERWORK-09
  at: "Permanency Panel, standard documents, Special Guardianship bullet"
  topic: paperwork
  kind: data
  says: >-
    If agency foster carers are to become special guardians, the case needs a financial form that the Head of Service
    has approved.
  held_in:
    - entries: { clause: DER-PAPERWORK-15, entries: [sgo_financial_form_hos_approved] }
    - operation: { operation: submitPaperwork, member: /document }
    - operation: { operation: submitPaperwork, member: /approvals }
  values:
    request_type: special_guardianship_support
    document: sgo_financial_form_hos_approved
    required: if_agency_carers

- id: DER-PAPERWORK-10
  at: "Permanency Panel, standard documents, Staying Put bullet"
  topic: paperwork
  kind: data
  says: A Staying Put case needs the Living Together agreement, based on the independent living skills checklist.
  reading: The checklist informs the agreement. It is not a separate paper.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [living_together_agreement] }
    - operation: { operation: submitPaperwork, member: /document }
    - fact: { fact: informed_by_independent_living_skills_checklist }
  values:
    request_type: staying_put
    document: living_together_agreement
    required: true

- id: DER-PAPERWORK-11
  at: "Permanency Panel, standard documents, Staying Put bullet"
  topic: paperwork
  kind: data
  says: A Staying Put case needs the Staying Put proposal.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [staying_put_proposal] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: staying_put
    document: staying_put_proposal
    required: true

- id: DER-PAPERWORK-12
  at: "Permanency Panel, standard documents, Staying Put bullet"
  topic: paperwork
  kind: data
  says: A Staying Put case needs the latest Pathway Plan.
  held_in:
    - entries: { clause: DER-PAPERWORK-13, entries: [latest_pathway_plan] }
    - operation: { operation: submitPaperwork, member: /document }
  values:
    request_type: staying_put
    document: latest_pathway_plan
    required: true

- id: DER-PAPERWORK-13
  at: "Permanency Panel, standard documents"
  topic: paperwork
  kind: rule
  says: Required papers that are still missing are listed in the policy's order.
  values:
    required_documents:
      permanent_fostering_match:
        - updated_single_assessment
        - child_chronology
        - last_statutory_review_minutes
        - agency_ssw_report
      special_guardianship_support: [baaf_form_c, sgo_support_plan]
      staying_put: [living_together_agreement, staying_put_proposal, latest_pathway_plan]

- id: DER-PAPERWORK-14
  at: "Permanency Panel, standard documents, life story bullet"
  topic: paperwork
  kind: rule
  says: Missing life story work does not delay a case.
  reading: >-
    It affects neither whether the papers are complete nor whether the case stays on the list. If the request type is
    not given, the papers are checked as for a permanent fostering match, unless they belong to another type.
  values:
    document: life_story_work
    required: false

- id: DER-PAPERWORK-15
  at: "Permanency Panel, standard documents, Special Guardianship bullet"
  topic: paperwork
  kind: rule
  says: If the prospective special guardians are agency carers, the approved financial form is a required paper.
  reading: >-
    A form that was approved below Head of Service level counts as missing. It is not needed if the booking is about the
    child's next carers, such as relatives.
  values:
    document: sgo_financial_form_hos_approved
    approved_by: [head_of_service, head_of_service_specialist_services]

- id: DER-PAPERWORK-16
  at: "Permanency Panel, standard documents, bullet 1"
  topic: assessment
  kind: rule
  capability: paperwork
  says: >-
    The Single Assessment for a match covers whether the placement is suitable in the long term, and the child's voice,
    wishes and feelings. It also gives the views of the carers, the independent reviewing officer and other significant
    people.
  reading: If several versions are handed in, their subjects are added together.
  values:
    document: updated_single_assessment
    required_contents: &required_contents
      - long_term_placement_suitability
      - voice_of_child
      - childs_wishes_and_feelings
      - carers_views
      - iro_views
      - other_significant_persons_views

- id: DER-PAPERWORK-17
  at: "Permanency Panel, standard documents, report bullet"
  topic: paperwork
  kind: data
  says: >-
    The Appendix 4 report covers the carers' annual review, safeguarding, training and health. It also gives the carers'
    and the agency's views of the match, and the effect on this child of other placements in the home.
  held_in:
    - form: { form: agency_ssw_report, fields: [annualReview, safeguardingIssues, training, medicalFitness,
        carersViewOfMatch, agencyViewOfMatch, otherPlacementsAndImpact] }
  values:
    document: agency_ssw_report
    contents:
      - annual_review
      - safeguarding_issues
      - training
      - medical_fitness
      - carers_view_of_match
      - agency_view_of_match
      - other_placements_and_impact
    form: agency_ssw_report

- id: DER-PAPERWORK-18
  at: "Appendix 3, booking process, step 3"
  topic: paperwork
  kind: rule
  says: Panel Support collates the papers {papers_notice} before panel, and sends them to the Chair.
  values:
    deadline: { anchor: panel_date, offset: -papers_notice.amount, unit: papers_notice.unit }
    sent_by: panel_administrator
    sent_to: [panel_chair]

- id: DER-REMOVAL-01
  at: "Appendix 3, booking process, step 3"
  topic: removal
  kind: rule
  says: >-
    If the required papers have not arrived {papers_notice} before panel, the case is removed from the list and Panel Support
    informs the team manager.
  reading: >-
    Papers that arrive on the due date are on time, and the case is removed from the next day. Missing life story work
    never removes a case, and late papers do not restore it. If nothing is recorded about the papers, it is not known
    whether the case is on the list, and no one is informed.
  values:
    notify: [team_manager]
    notified_by: panel_administrator

- id: DER-REMOVAL-02
  at: "Appendix 3, booking process, step 3"
  topic: removal
  kind: rule
  says: >-
    A removed case returns to the list only if the team manager asks the chairing Head of Service directly, and the Head
    of Service agrees.
  reading: >-
    The chair of the case's session decides, even if that is a deputy. If the session is not known, the chair of any
    session may decide. A case that was never removed stays on the list, even if the request fails. The request is
    refused if the record shows that no one asked or no one decided. Facts that are not given are not checked.
  values:
    requested_by: [team_manager]

derived:
  contents_of_single_assessment:
    means: The subjects that are listed with the Single Assessment among the papers.
    all: contents
    of: documents
    where: [{ member: document, is: updated_single_assessment }]
    if_unknown: ignore

rules:
  - clauses: [DER-PAPERWORK-01]
    also: [checkpoints]
    responsible: social_worker
    rule:
      due_date:
        from: [{ fact: panel_date, offset: -papers_notice }]
        returns: { due: paperwork_due_on, non_working_day: non_working_day }

  # Papers are late if they arrived after the due date, or are still missing after it.
  - &late
    clauses: [DER-PAPERWORK-01]
    also: [checkpoints]
    when: { all: [{ fact: panel_date, known: true }, { not: &stored { fact: has_social_worker, absent: false } }] }
    responsible: social_worker
    rule:
      late_papers: &late_papers
        sitting: panel_date
        papers: documents
        received: [document_received_on]
        paper: document
        missing: missing_documents
        required_by: [DER-PAPERWORK-13, DER-PAPERWORK-15]
        optional: [life_story_work]
        flag: paperwork_late
  # A stored booking lists every version of a paper.
  - <<: *late
    concerns: *stored
    when: { all: [{ fact: panel_date, known: true }, *stored] }
    rule: { late_papers: { <<: *late_papers, only_required: true } }

  - clauses: [DER-PAPERWORK-13]
    when: { fact: request_type, known: true }
    settled_by: [documents]
    certain_when:
      any:
        - { fact: updated_single_assessment, absent: false }
        - { fact: child_chronology, absent: false }
        - { fact: last_statutory_review_minutes, absent: false }
        - { fact: agency_ssw_report, absent: false }
        - { fact: baaf_form_c, absent: false }
        - { fact: sgo_support_plan, absent: false }
        - { fact: living_together_agreement, absent: false }
        - { fact: staying_put_proposal, absent: false }
        - { fact: latest_pathway_plan, absent: false }
    responsible: social_worker
    rule:
      checklist:
        given: [documents]
        required_by:
          fact: request_type
          lists:
            permanent_fostering_match: [updated_single_assessment, child_chronology, last_statutory_review_minutes,
              agency_ssw_report]
            special_guardianship_support: [baaf_form_c, sgo_support_plan]
            staying_put: [living_together_agreement, staying_put_proposal, latest_pathway_plan]
        flag: paperwork_incomplete
        returns: { missing: missing_documents, required: required_documents }

  # Life story work is optional.
  - clauses: [DER-PAPERWORK-14]
    concerns: &about_papers
      any:
        - { fact: request_type, known: true }
        - { fact: documents, absent: false }
    rule:
      checklist:
        given: [documents]
        optional:
          - { item: life_story_work, when: { not: { fact: request_type, is_not: permanent_fostering_match } } }
        returns: { optional_missing: optional_missing }

  # Code, because it combines the checklists of two other clauses (src/rules/papers_complete.rs).
  - clauses: [DER-PAPERWORK-14]
    concerns: *about_papers
    rule:
      coded:
        name: papers_complete
        reads: [panel_date, request_type, provider_type, documents, document, document_received_on, approved_by,
          missing_documents, paperwork_complete, item_status, maintained_by_chair, service, session, chair, requested_by,
          decided_by, agreed, chair_consent, chair_decision, sgo_financial_form_hos_approved, hearing_about]
        returns: [paperwork_complete, item_status]
    complete: [paperwork_complete]

  - clauses: [DER-PAPERWORK-15]
    concerns: { fact: request_type, is: special_guardianship_support }
    when:
      all:
        - not: { fact: request_type, is_not: special_guardianship_support }
        - { fact: provider_type, is: ifa }
        - not: { fact: hearing_about, is: next_carers }
    otherwise: { missing_documents: [] }
    responsible: social_worker
    message: For agency carers the financial form, approved by the Head of Service, is still missing.
    rule:
      checklist:
        given: [documents]
        required:
          - item: sgo_financial_form_hos_approved
            approval: { by: [head_of_service, head_of_service_specialist_services], fact: approved_by }
        flag: paperwork_incomplete
        returns: { missing: missing_documents }

  # A subject can be in a list, in a fact of its own, or listed with the paper.
  - clauses: [DER-PAPERWORK-16]
    also: [checkpoints]
    concerns: &contents_given
      any:
        - { fact: assessment_contents, absent: false }
        - { fact: documents, has_entry: [updated_single_assessment] }
        - { fact: long_term_placement_suitability, absent: false }
        - { fact: voice_of_child, absent: false }
        - { fact: childs_wishes_and_feelings, absent: false }
        - { fact: carers_views, absent: false }
        - { fact: iro_views, absent: false }
        - { fact: other_significant_persons_views, absent: false }
    when: { not: { fact: request_type, is_not: permanent_fostering_match } }
    otherwise: { missing_contents: [] }
    settled_by: [assessment_contents]
    # A stored paper need not list its contents.
    certain_when: { all: [*contents_given, { any: [{ fact: has_social_worker, absent: true }, { fact: contents_of_single_assessment, known: true }] }] }
    message: The Single Assessment does not cover all the required subjects.
    rule:
      checklist:
        given: [assessment_contents, contents_of_single_assessment]
        required: *required_contents
        flag: assessment_content_incomplete
        returns: { missing: missing_contents }

  - clauses: [DER-PAPERWORK-18]
    responsible: panel_administrator
    states: { sent_by: panel_administrator, sent_to: [panel_chair] }
    creates: { kind: notice, code: papers_to_chair, due: send_to_chair_on, to: sent_to }
    rule:
      due_date:
        from: [{ fact: panel_date, offset: -papers_notice }]
        returns: { due: send_to_chair_on, non_working_day: non_working_day }

  # Removal from the list and return to it are code (src/rules/removal_from_list.rs, return_to_list.rs).
  - clauses: [DER-REMOVAL-01]
    when: { fact: panel_date, known: true }
    otherwise: { item_status: null, notifications: [] }
    creates:
      { kind: notice, code: removed_from_list, if_given: notifications, to: notifications, removes_from_list: true }
    rule:
      coded:
        name: removal_from_list
        reads: [panel_date, request_type, provider_type, documents, document, document_received_on, approved_by,
          missing_documents, paperwork_complete, item_status, maintained_by_chair, service, session, chair, requested_by,
          decided_by, agreed, chair_consent, chair_decision, hearing_about]
        returns: [item_status, notifications, maintained_by_chair]

  - clauses: [DER-REMOVAL-02]
    concerns: { fact: decided_by, known: true }
    rule:
      coded:
        name: return_to_list
        reads: [request_type, service, session, chair, requested_by, decided_by, agreed, chair_consent, chair_decision,
          item_status]
        returns: [accepted, error, item_status, maintained_by_chair]
