# Papers: which, when, and what happens when they are not in.

# DER-PAPERWORK-01: a week before panel
- clause: DER-PAPERWORK-01
  as_of: 2025-09-30
  about: a day late
  facts: { panel_date: 2025-09-24, document_received_on: 2025-09-18 }
  results: { paperwork_due_on: 2025-09-17 }
  findings: [paperwork_late]
- clause: DER-PAPERWORK-01
  as_of: 2025-09-30
  about: on the day
  facts: { panel_date: 2025-09-24, document_received_on: 2025-09-17 }
  results: { paperwork_due_on: 2025-09-17, non_working_day: false }
  findings: []
- clause: DER-PAPERWORK-01
  as_of: 2025-01-01
  about: due on New Year's Eve's week before
  facts: { panel_date: 2025-12-31 }
  results: { paperwork_due_on: 2025-12-24 }
  findings: []
- clause: DER-PAPERWORK-01
  as_of: 2025-01-01
  about: due on Christmas Day
  facts: { panel_date: 2025-01-01 }
  results: { paperwork_due_on: 2024-12-25, non_working_day: true }
  findings: []
- clause: DER-PAPERWORK-01
  as_of: 2025-09-18
  about: still missing the day after
  facts: { panel_date: 2025-09-24, document_received_on: null }
  findings: [paperwork_late]
- clause: DER-PAPERWORK-01
  as_of: 2025-09-17
  about: still missing on the day
  facts: { panel_date: 2025-09-24, document_received_on: null }
  findings: []
- clause: DER-PAPERWORK-01
  as_of: 2025-09-18
  about: one of the papers came late
  facts:
    panel_date: 2025-09-24
    request_type: staying_put
    documents:
      - { document: living_together_agreement, received_on: 2025-09-10 }
      - { document: staying_put_proposal, received_on: 2025-09-10 }
      - { document: latest_pathway_plan, received_on: 2025-09-18 }
  findings: [paperwork_late]
- clause: DER-PAPERWORK-01
  as_of: 2025-09-18
  about: life story work may come late
  facts: { panel_date: 2025-09-24, documents: [{ document: life_story_work, received_on: 2025-09-18 }] }
  findings: []
- clause: DER-PAPERWORK-01
  as_of: 2025-09-18
  about: nothing at all came, whatever the kind of case
  facts: { panel_date: 2025-09-24, documents: [] }
  results: { paperwork_due_on: 2025-09-17 }
  findings: [paperwork_late]
- clause: DER-PAPERWORK-01
  as_of: 2025-09-18
  about: half past eleven in Greenwich is past midnight in Derby
  facts: { panel_date: 2025-09-24, document_received_at: '2025-09-17T23:30:00Z' }
  findings: [paperwork_late]

# DER-PAPERWORK-13: what is missing, in the policy's order
- clause: DER-PAPERWORK-13
  as_of: 2025-09-18
  about: Staying Put with only the proposal
  facts: { request_type: staying_put, documents: [staying_put_proposal] }
  results: { missing_documents: [living_together_agreement, latest_pathway_plan] }
  findings: [paperwork_incomplete]
- clause: DER-PAPERWORK-13
  as_of: 2025-09-18
  about: a match with nothing
  facts: { request_type: permanent_fostering_match, documents: [] }
  results:
    missing_documents: [updated_single_assessment, child_chronology, last_statutory_review_minutes, agency_ssw_report]
  findings: [paperwork_incomplete]
- clause: DER-PAPERWORK-13
  as_of: 2025-09-18
  about: a match without life story work is whole
  facts:
    request_type: permanent_fostering_match
    documents: [agency_ssw_report, last_statutory_review_minutes, child_chronology, updated_single_assessment]
  results: { missing_documents: [] }
  findings: []
- clause: DER-PAPERWORK-13
  as_of: 2025-09-18
  about: Special Guardianship without the plan
  facts: { request_type: special_guardianship_support, documents: [baaf_form_c] }
  results: { missing_documents: [sgo_support_plan] }
  findings: [paperwork_incomplete]
- clause: DER-PAPERWORK-13
  as_of: 2025-09-18
  about: by another name for the list
  facts: { request_type: special_guardianship_support, documents_received: [baaf_form_c, sgo_support_plan] }
  results: { missing_documents: [] }
  findings: []
- clause: DER-PAPERWORK-13
  as_of: 2025-09-18
  about: it is not recorded which papers have arrived
  facts: { request_type: staying_put }
  results: { missing_documents: [living_together_agreement, staying_put_proposal, latest_pathway_plan] }
  findings: [paperwork_incomplete]
  certainty: cannot_be_known

# DER-PAPERWORK-14: life story work delays nothing
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: all but life story work
  facts:
    request_type: permanent_fostering_match
    documents: [updated_single_assessment, child_chronology, last_statutory_review_minutes, agency_ssw_report]
  results: { paperwork_complete: true, optional_missing: [life_story_work] }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: with it
  facts:
    request_type: permanent_fostering_match
    documents:
      - updated_single_assessment
      - child_chronology
      - last_statutory_review_minutes
      - agency_ssw_report
      - life_story_work
  results: { paperwork_complete: true, optional_missing: [] }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: life story work alone is not enough
  facts: { request_type: permanent_fostering_match, documents: [life_story_work] }
  results: { paperwork_complete: false, optional_missing: [] }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: Staying Put has no optional papers
  facts:
    request_type: staying_put
    documents: [living_together_agreement, staying_put_proposal, latest_pathway_plan]
  results: { paperwork_complete: true, optional_missing: [] }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: complete, and still on the list after the papers' day
  facts:
    request_type: permanent_fostering_match
    panel_date: 2025-09-24
    documents: [updated_single_assessment, child_chronology, last_statutory_review_minutes, agency_ssw_report]
  results: { paperwork_complete: true, optional_missing: [life_story_work], item_status: listed }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: no sitting yet, so nothing takes it off
  facts:
    request_type: permanent_fostering_match
    documents: [updated_single_assessment, child_chronology, last_statutory_review_minutes, agency_ssw_report]
  results: { paperwork_complete: true, optional_missing: [life_story_work], item_status: listed }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: a form that a deputy approved does not complete the papers
  facts:
    request_type: special_guardianship_support
    provider_type: ifa
    documents:
      - { document: baaf_form_c }
      - { document: sgo_support_plan }
      - { document: sgo_financial_form_hos_approved, approved_by: deputy_head_of_service_specialist_services }
  results: { paperwork_complete: false, optional_missing: [] }
  findings: []

# DER-PAPERWORK-15: the approved financial form of agency carers
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: not there
  facts:
    request_type: special_guardianship_support
    provider_type: ifa
    documents: [baaf_form_c, sgo_support_plan]
  results: { missing_documents: [sgo_financial_form_hos_approved] }
  findings: [paperwork_incomplete]
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: there
  facts:
    request_type: special_guardianship_support
    provider_type: ifa
    documents: [baaf_form_c, sgo_support_plan, sgo_financial_form_hos_approved]
  results: { missing_documents: [] }
  findings: []
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: approved by a deputy
  facts:
    request_type: special_guardianship_support
    provider_type: ifa
    documents:
      - { document: sgo_financial_form_hos_approved, approved_by: [deputy_head_of_service_specialist_services] }
  results: { missing_documents: [sgo_financial_form_hos_approved] }
  findings: [paperwork_incomplete]
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: approved by a Head of Service
  facts:
    request_type: special_guardianship_support
    provider_type: ifa
    documents: [sgo_financial_form_hos_approved]
    approved_by: head_of_service
  results: { missing_documents: [] }
  findings: []
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: Derby's own carers
  facts: { request_type: special_guardianship_support, provider_type: in_house, documents: [] }
  results: { missing_documents: [] }
  findings: []
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: agency carers of a match
  facts: { request_type: permanent_fostering_match, provider_type: ifa, documents: [] }
  results: { missing_documents: [] }
  findings: []
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: approved by no one yet
  facts:
    request_type: special_guardianship_support
    provider_type: ifa
    documents: [{ document: sgo_financial_form_hos_approved, approved_by: null }]
  results: { missing_documents: [sgo_financial_form_hos_approved] }
  findings: [paperwork_incomplete]
- clause: DER-PAPERWORK-15
  as_of: 2025-09-18
  about: approved by one of several
  facts:
    request_type: special_guardianship_support
    provider_type: ifa
    documents: [sgo_financial_form_hos_approved]
    approved_by: [team_manager, head_of_service_specialist_services]
  results: { missing_documents: [] }
  findings: []

# DER-PAPERWORK-18: to the Chair a week before
- clause: DER-PAPERWORK-18
  as_of: 2025-07-01
  about: July
  facts: { panel_date: 2025-07-30 }
  results: { send_to_chair_on: 2025-07-23, sent_by: panel_administrator, sent_to: [panel_chair] }
  findings: []
- clause: DER-PAPERWORK-18
  as_of: 2025-07-01
  about: across the year's end
  facts: { panel_date: 2027-01-06 }
  results: { send_to_chair_on: 2026-12-30 }
  findings: []

# DER-REMOVAL-01: off the list the day after
- clause: DER-REMOVAL-01
  as_of: 2025-09-17
  about: incomplete on the day
  facts:
    panel_date: 2025-09-24
    request_type: permanent_fostering_match
    documents: [updated_single_assessment, last_statutory_review_minutes, agency_ssw_report]
  results: { item_status: listed, notifications: [] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: incomplete the day after
  facts:
    panel_date: 2025-09-24
    request_type: permanent_fostering_match
    documents: [updated_single_assessment, last_statutory_review_minutes, agency_ssw_report]
  results: { item_status: removed_from_list, notifications: [{ to: team_manager, by: panel_administrator }] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: life story work does not matter
  facts:
    panel_date: 2025-09-24
    request_type: permanent_fostering_match
    documents: [updated_single_assessment, child_chronology, last_statutory_review_minutes, agency_ssw_report]
  results: { item_status: listed, notifications: [] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-20
  about: papers that come later do not bring it back
  facts:
    panel_date: 2025-09-24
    request_type: staying_put
    documents:
      - living_together_agreement
      - staying_put_proposal
      - { document: latest_pathway_plan, received_on: 2025-09-18 }
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-20
  about: received on the last day
  facts:
    panel_date: 2025-09-24
    request_type: staying_put
    documents:
      - living_together_agreement
      - staying_put_proposal
      - { document: latest_pathway_plan, received_on: 2025-09-17 }
  results: { item_status: listed }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: the agency carers' financial form counts
  facts:
    panel_date: 2025-09-24
    request_type: special_guardianship_support
    provider_type: ifa
    documents: [baaf_form_c, sgo_support_plan]
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-20
  about: once off it stays off
  facts:
    panel_date: 2025-09-24
    request_type: staying_put
    item_status: removed_from_list
    documents: [living_together_agreement, staying_put_proposal, latest_pathway_plan]
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: kept by the chair
  facts: { panel_date: 2025-09-24, request_type: staying_put, documents: [], maintained_by_chair: true }
  results: { item_status: listed, maintained_by_chair: true, notifications: [] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: named as missing
  facts: { panel_date: 2025-09-24, missing_documents: [child_chronology] }
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: which papers it needs is not known
  facts: { panel_date: 2025-09-24 }
  results: { item_status: null }
  findings: []

- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: nothing is recorded about any paper
  facts: { panel_date: 2025-09-24, request_type: staying_put }
  results: { item_status: null, notifications: [] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: no paper has come
  facts: { panel_date: 2025-09-24, request_type: staying_put, documents: null }
  results: { item_status: removed_from_list, notifications: [{ to: team_manager, by: panel_administrator }] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: one paper is known not to have come
  facts:
    panel_date: 2025-09-24
    request_type: staying_put
    documents:
      - { document: living_together_agreement, received_on: 2025-09-10 }
      - { document: staying_put_proposal, received_on: 2025-09-10 }
      - { document: latest_pathway_plan, received_on: null }
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-20
  about: all papers came together, a day late
  facts: { panel_date: 2025-09-24, request_type: staying_put, document_received_on: 2025-09-18 }
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-20
  about: all papers came together, on the last day
  facts: { panel_date: 2025-09-24, request_type: staying_put, document_received_on: 2025-09-17 }
  results: { item_status: listed }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2024-02-29
  about: the day after the last one, in a leap year
  facts: { panel_date: 2024-03-06, paperwork_complete: false }
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: asked for by the team manager and kept by the chair
  facts:
    panel_date: 2025-09-24
    request_type: permanent_fostering_match
    documents: []
    requested_by: team_manager
    decided_by: head_of_service_specialist_services
  results: { item_status: listed, maintained_by_chair: true, notifications: [] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: not on any panel
  facts: { panel_date: null, request_type: staying_put, documents: [] }
  results: { item_status: null, notifications: [] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: that some paper is missing, without its name
  facts: { panel_date: 2025-09-24, request_type: staying_put, required_documents_missing: true }
  results: { item_status: removed_from_list }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-18
  about: known that none is missing
  facts: { panel_date: 2025-09-24, request_type: staying_put, missing_documents: null }
  results: { item_status: listed, notifications: [] }
  findings: []
- clause: DER-REMOVAL-01
  as_of: 2025-09-20
  about: the last minute of the day in Derby is in time, the next is not
  facts:
    panel_date: 2025-09-24
    request_type: staying_put
    documents:
      - { document: living_together_agreement, received_at: '2025-09-17T22:59:00Z' }
      - { document: staying_put_proposal, received_on: 2025-09-17 }
      - { document: latest_pathway_plan, received_at: '2025-09-17T23:00:00Z' }
  results: { item_status: removed_from_list }
  findings: []

# DER-REMOVAL-02: back only by way of the chair of its session
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: asked and agreed
  facts:
    request_type: permanent_fostering_match
    requested_by: team_manager
    decided_by: head_of_service_specialist_services
    agreed: true
  results: { item_status: listed, maintained_by_chair: true, accepted: true, error: null }
  findings: []
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: the social worker may not ask
  facts:
    request_type: permanent_fostering_match
    requested_by: social_worker
    decided_by: head_of_service_specialist_services
  results: { item_status: removed_from_list, accepted: false, error: role_not_authorised }
  findings: [role_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: another head does not chair matches
  facts:
    request_type: permanent_fostering_match
    requested_by: team_manager
    decided_by: deputy_head_of_service_fieldwork
  results:
    item_status: removed_from_list
    maintained_by_chair: false
    accepted: false
    error: decision_maker_not_authorised
  findings: [decision_maker_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: both wrong names the first
  facts:
    request_type: permanent_fostering_match
    requested_by: social_worker
    decided_by: deputy_head_of_service_fieldwork
  results: { error: role_not_authorised }
  findings: [role_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: the deputy chairs the morning
  facts:
    request_type: special_guardianship_support
    service: locality_fieldwork
    requested_by: team_manager
    decided_by: deputy_head_of_service_fieldwork
  results: { item_status: listed }
  findings: []
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: but not the afternoon
  facts:
    request_type: special_guardianship_support
    service: children_in_care
    requested_by: team_manager
    decided_by: deputy_head_of_service_fieldwork
  results: { item_status: removed_from_list }
  findings: [decision_maker_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: the chair on record counts
  facts:
    request_type: staying_put
    chair: deputy_head_of_service_fieldwork
    requested_by: team_manager
    decided_by: head_of_service_specialist_services
  results: { error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: asked and not agreed
  facts:
    request_type: permanent_fostering_match
    requested_by: team_manager
    decided_by: head_of_service_specialist_services
    agreed: false
  results: { item_status: removed_from_list, maintained_by_chair: false, accepted: true }
  findings: []
- clause: DER-PAPERWORK-01
  as_of: 2025-09-18
  about: a paper that comes the next day is not there yet, and late
  facts: { panel_date: 2025-09-24, document_received_on: 2025-09-19 }
  findings: [paperwork_late]
- clause: DER-PAPERWORK-01
  as_of: 2025-09-17
  about: on the last day it can still come
  facts: { panel_date: 2025-09-24, document_received_on: 2025-09-18 }
  findings: []
- clause: DER-PAPERWORK-01
  as_of: 2025-12-01
  about: a due day on a bank holiday stays and is marked
  facts: { panel_date: 2026-01-01 }
  results: { paperwork_due_on: 2025-12-25, non_working_day: true }
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: a case that never left the list stays on it
  facts:
    item_status: listed
    request_type: staying_put
    requested_by: panel_administrator
    decided_by: head_of_service_specialist_services
  results: { item_status: listed, accepted: false, error: role_not_authorised }
  findings: [role_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: the session is not given, and they chair one
  facts: { item_status: removed_from_list, requested_by: team_manager, decided_by: deputy_head_of_service_fieldwork }
  results: { item_status: listed }
  findings: []
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: the session is not given, and they chair none
  facts: { item_status: removed_from_list, requested_by: team_manager, decided_by: iro_representative }
  results: { item_status: removed_from_list, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: the chair said no
  facts:
    item_status: removed_from_list
    request_type: staying_put
    requested_by: team_manager
    decided_by: head_of_service_specialist_services
    chair_decision: not_agreed
  results: { item_status: removed_from_list, maintained_by_chair: false, accepted: true }
  findings: []
- clause: DER-PAPERWORK-18
  as_of: 2025-12-01
  about: a day on Christmas Day stays and is marked
  facts: { panel_date: 2026-01-01 }
  results: { send_to_chair_on: 2025-12-25, non_working_day: true }
  findings: []
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: the chair, without naming the post
  facts: { item_status: removed_from_list, request_type: staying_put, requested_by: team_manager, decided_by: chair }
  results: { item_status: listed }
  findings: []
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: known that the chair decided nothing
  facts: { item_status: removed_from_list, request_type: staying_put, requested_by: team_manager, decided_by: null }
  results: { item_status: removed_from_list, maintained_by_chair: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
- clause: DER-REMOVAL-02
  as_of: 2025-09-18
  about: asked, and what the chair says is not given
  facts: { item_status: removed_from_list, request_type: staying_put, requested_by: team_manager }
  results: { item_status: removed_from_list, maintained_by_chair: false, error: null }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: the kind of request not given, and the four papers of a match
  facts: { documents: [updated_single_assessment, child_chronology, last_statutory_review_minutes, agency_ssw_report] }
  results: { paperwork_complete: true, optional_missing: [life_story_work], item_status: listed }
  findings: []
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: the kind of request not given, and three of them
  facts: { documents: [updated_single_assessment, child_chronology, last_statutory_review_minutes] }
  results: { paperwork_complete: false }
- clause: DER-PAPERWORK-14
  as_of: 2025-09-18
  about: the kind of request not given, and papers of another
  facts: { documents: [baaf_form_c, sgo_support_plan] }
  results: { paperwork_complete: null }
