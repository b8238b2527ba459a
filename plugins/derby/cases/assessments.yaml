# Assessments, and how carers are approached.

# DER-ASSESSMENT-01: four checks
- clause: DER-ASSESSMENT-01
  as_of: 2025-06-12
  about: two of four
  facts: { outcomes_focused: true, linked_to_previous_assessments: true }
  results: { missing_checks: [long_term_support_considered, links_and_family_time_considered] }
  findings: [assessment_incomplete]
- clause: DER-ASSESSMENT-01
  as_of: 2025-06-12
  about: the same as a list
  facts: { confirmed_checks: [linked_to_previous_assessments, outcomes_focused] }
  results: { missing_checks: [long_term_support_considered, links_and_family_time_considered] }
  findings: [assessment_incomplete]
- clause: DER-ASSESSMENT-01
  as_of: 2025-06-12
  about: a no is not confirmed
  facts:
    outcomes_focused: false
    long_term_support_considered: true
    links_and_family_time_considered: true
    linked_to_previous_assessments: true
  results: { missing_checks: [outcomes_focused] }
  findings: [assessment_incomplete]
- clause: DER-ASSESSMENT-01
  as_of: 2025-06-12
  about: all four
  facts:
    outcomes_focused: true
    long_term_support_considered: true
    links_and_family_time_considered: true
    linked_to_previous_assessments: true
  results: { missing_checks: [] }
  findings: []
- clause: DER-ASSESSMENT-01
  as_of: 2025-06-12
  about: check by check in one list
  facts:
    confirmed_checks:
      - { check: outcomes_focused, confirmed: false }
      - { check: long_term_support_considered, confirmed: true }
      - { check: links_and_family_time_considered, confirmed: true }
  results: { missing_checks: [outcomes_focused, linked_to_previous_assessments] }
  findings: [assessment_incomplete]
- clause: DER-ASSESSMENT-01
  as_of: 2025-06-12
  about: check by check in one record
  facts:
    checks:
      outcomes_focused: true
      long_term_support_considered: true
      links_and_family_time_considered: false
      linked_to_previous_assessments: true
  results: { missing_checks: [links_and_family_time_considered] }
  findings: [assessment_incomplete]

# DER-ASSESSMENT-03: the supervising social worker first
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: no discussion came first
  facts: { approach_on: 2025-04-02, initiated_by: council, supervising_social_worker_discussion_on: null }
  findings: [carer_approached_directly]
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: discussed the day after
  facts: { approach_on: 2025-04-02, supervising_social_worker_discussion_on: 2025-04-03 }
  findings: [carer_approached_directly]
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: discussed on the day of the approach
  facts: { approach_on: 2025-04-02, approached_by: supervising_social_worker, supervising_social_worker_discussion_on: 2025-04-02 }
  findings: []
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: discussed first, and approached by another social worker
  facts: { approach_on: 2025-04-02, approached_by: social_worker, supervising_social_worker_discussion_on: 2025-03-20 }
  findings: [carer_approached_directly]
  certainty: certain
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: approached by the supervising social worker a day before the discussion
  facts: { approach_on: 2025-04-02, approached_by: supervising_social_worker, supervising_social_worker_discussion_on: 2025-04-03 }
  findings: [carer_approached_directly]
  certainty: certain
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: discussed first, and it is missing who made the approach
  facts: { approach_on: 2025-04-02, supervising_social_worker_discussion_on: 2025-04-02 }
  findings: [carer_approached_directly]
  certainty: cannot_be_known
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: the day of the approach is missing, so the order is not known
  facts: { approached_by: supervising_social_worker, supervising_social_worker_discussion_on: 2025-04-02 }
  findings: [carer_approached_directly]
  certainty: cannot_be_known
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: the carers began
  facts: { approach_on: 2025-04-02, initiated_by: carer }
  findings: []
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: approached by the supervising social worker, and the day of the discussion is missing
  facts: { approach_on: 2025-04-02, approached_by: supervising_social_worker }
  findings: [carer_approached_directly]
  certainty: cannot_be_known
- clause: DER-ASSESSMENT-03
  as_of: 2025-04-01
  about: they are asked tomorrow
  facts: { approach_on: 2025-04-02, initiated_by: council, supervising_social_worker_discussion_on: null }
  findings: []
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: the day is not recorded, and no discussion came first
  facts: { approached_by: social_worker, supervising_social_worker_discussion_on: null }
  findings: [carer_approached_directly]
  certainty: certain
- clause: DER-ASSESSMENT-03
  as_of: 2025-06-12
  about: approached by the social worker, which no discussion before it allows
  facts: { approach_on: 2025-04-02, approached_by: social_worker }
  findings: [carer_approached_directly]
  certainty: certain

# DER-ASSESSMENT-05: handed over to Children in Care
- clause: DER-ASSESSMENT-05
  as_of: 2025-07-01
  about: handed over
  facts:
    option: permanent_fostering
    transferred_from: locality_fieldwork
    transferred_to: children_in_care
    transferred_on: 2025-07-01
  results:
    actions:
      - { action: allocate_single_assessment, responsible: children_in_care, responsible_assumed: false, due_on: null, remit: permanent_fostering_in_current_placement }
  findings: [allocate_single_assessment]
- clause: DER-ASSESSMENT-05
  as_of: 2025-06-30
  about: tomorrow
  facts:
    option: permanent_fostering
    transferred_from: locality_fieldwork
    transferred_to: children_in_care
    transferred_on: 2025-07-01
  results: { actions: [] }
  findings: []
- clause: DER-ASSESSMENT-05
  as_of: 2025-07-01
  about: another plan
  facts: { option: adoption, transferred_from: locality_fieldwork, transferred_to: children_in_care }
  results: { actions: [] }
  findings: []
- clause: DER-ASSESSMENT-05
  as_of: 2025-07-01
  about: the other way
  facts: { option: permanent_fostering, transferred_from: children_in_care, transferred_to: locality_fieldwork }
  results: { actions: [] }
  findings: []
- clause: DER-ASSESSMENT-05
  as_of: 2025-07-01
  about: from another service
  facts: { option: permanent_fostering, transferred_from: idcs, transferred_to: children_in_care }
  results: { actions: [] }
  findings: []
- clause: DER-ASSESSMENT-05
  as_of: 2025-07-01
  about: known not to be handed over
  facts:
    option: permanent_fostering
    transferred_from: locality_fieldwork
    transferred_to: children_in_care
    transferred_on: null
  results: { actions: [] }
  findings: []
- clause: DER-ASSESSMENT-05
  as_of: 2025-07-01
  about: by the service that has it now and the one before
  facts: { option: permanent_fostering, previous_service: locality_fieldwork, service: children_in_care }
  findings: [allocate_single_assessment]

# DER-ASSESSMENT-06: discussed at each finished stage
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: only in the fostering assessment
  facts:
    placement_type: connected_person
    completed_stages: [viability_assessment, fostering_assessment]
    discussed_stages: [fostering_assessment]
  results: { missing_stages: [viability_assessment] }
  findings: [connected_permanence_discussion_missing]
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: the second stage is not finished
  facts:
    placement_type: connected_person
    completed_stages: [viability_assessment]
    discussed_stages: [viability_assessment]
  results: { missing_stages: [] }
  findings: []
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: by the days
  facts:
    placement_type: connected_person
    viability_assessment_completed_on: 2025-03-01
    fostering_assessment_completed_on: 2025-06-01
  results: { missing_stages: [viability_assessment, fostering_assessment] }
  findings: [connected_permanence_discussion_missing]
- clause: DER-ASSESSMENT-06
  as_of: 2025-05-31
  about: the second one finishes tomorrow
  facts:
    placement_type: connected_person
    viability_assessment_completed_on: 2025-03-01
    viability_assessment_permanence_discussed: true
    fostering_assessment_completed_on: 2025-06-01
  results: { missing_stages: [] }
  findings: []
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: foster carers
  facts: { placement_type: foster_placement, completed_stages: [viability_assessment] }
  findings: []
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: stage by stage, the second to finish tomorrow
  facts:
    placement_type: connected_person
    stages:
      - { stage: viability_assessment, completed_on: 2025-03-01, permanence_discussed: false }
      - { stage: fostering_assessment, completed_on: 2025-07-02, permanence_discussed: false }
  results: { missing_stages: [viability_assessment] }
  findings: [connected_permanence_discussion_missing]
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: each stage with what is known about it
  facts:
    placement_type: connected_person
    viability_assessment: { completed: true, permanence_discussed: true }
    fostering_assessment: { completed: true, permanence_discussed: false }
  results: { missing_stages: [fostering_assessment] }
  findings: [connected_permanence_discussion_missing]
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: foster carers have no such stages
  facts: { placement_type: foster_placement, completed_stages: [viability_assessment], discussed_stages: [] }
  results: { missing_stages: [] }
  findings: []
- clause: DER-ASSESSMENT-06
  as_of: 2025-07-01
  about: it is not recorded what the finished stages discussed
  facts: { placement_type: connected_person, completed_stages: [viability_assessment] }
  results: { missing_stages: [viability_assessment] }
  findings: [connected_permanence_discussion_missing]
  certainty: cannot_be_known

# DER-PAPERWORK-16: what the Single Assessment for a match covers
- clause: DER-PAPERWORK-16
  as_of: 2025-07-01
  about: without the reviewing officer's views
  facts:
    request_type: permanent_fostering_match
    assessment_contents:
      - long_term_placement_suitability
      - voice_of_child
      - childs_wishes_and_feelings
      - carers_views
      - other_significant_persons_views
  results: { missing_contents: [iro_views] }
  findings: [assessment_content_incomplete]
- clause: DER-PAPERWORK-16
  as_of: 2025-07-01
  about: row by row
  facts:
    long_term_placement_suitability: true
    voice_of_child: true
    childs_wishes_and_feelings: false
    carers_views: true
    iro_views: true
    other_significant_persons_views: null
  results: { missing_contents: [childs_wishes_and_feelings, other_significant_persons_views] }
  findings: [assessment_content_incomplete]
- clause: DER-PAPERWORK-16
  as_of: 2025-07-01
  about: whole
  facts:
    assessment_contents:
      - long_term_placement_suitability
      - voice_of_child
      - childs_wishes_and_feelings
      - carers_views
      - iro_views
      - other_significant_persons_views
  results: { missing_contents: [] }
  findings: []
- clause: DER-PAPERWORK-16
  as_of: 2025-07-01
  about: the contents are listed with the paper
  facts:
    request_type: permanent_fostering_match
    documents:
      - document: updated_single_assessment
        contents: [long_term_placement_suitability, voice_of_child, carers_views, other_significant_persons_views]
  results: { missing_contents: [childs_wishes_and_feelings, iro_views] }
  findings: [assessment_content_incomplete]
- clause: DER-PAPERWORK-16
  as_of: 2025-07-01
  about: another paper's contents do not help
  facts:
    request_type: permanent_fostering_match
    assessment_contents:
      - long_term_placement_suitability
      - voice_of_child
      - childs_wishes_and_feelings
      - carers_views
      - other_significant_persons_views
    documents: [{ document: agency_ssw_report, contents: [iro_views] }]
  results: { missing_contents: [iro_views] }
  findings: [assessment_content_incomplete]
- clause: DER-PAPERWORK-16
  as_of: 2025-07-01
  about: no match, no such assessment
  facts: { request_type: staying_put, assessment_contents: [] }
  results: { missing_contents: [] }
  findings: []
- clause: DER-ASSESSMENT-05
  as_of: 2025-07-01
  about: the handover as a record
  facts: { option: permanent_fostering, transfer: { from: locality_fieldwork, to: children_in_care, on: 2025-07-01 } }
  results:
    actions:
      - action: allocate_single_assessment
        responsible: children_in_care
        responsibleAssumed: false
        dueOn: null
        remit: permanent_fostering_in_current_placement
