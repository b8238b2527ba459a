# The report of the agency or supervising social worker (Appendix 4): its rows and its checks.

clauses:
- id: DER-FORM-01
  at: "Appendix 4, row 1"
  topic: form
  kind: data
  says: "Row 1: the child's name."
  held_in:
    - form: { form: agency_ssw_report, fields: [childName] }
  values:
    form: agency_ssw_report
    field: child_name
    type: text

- id: DER-FORM-02
  at: "Appendix 4, row 2"
  topic: form
  kind: data
  says: "Row 2: the child's date of birth."
  held_in:
    - form: { form: agency_ssw_report, fields: [childDateOfBirth] }
  values:
    form: agency_ssw_report
    field: child_date_of_birth
    type: date

- id: DER-FORM-03
  at: "Appendix 4, row 3"
  topic: form
  kind: data
  says: "Row 3: the name of the supervising social worker."
  held_in:
    - form: { form: agency_ssw_report, fields: [supervisingSocialWorkerName] }
  values:
    form: agency_ssw_report
    field: supervising_social_worker_name
    type: text

- id: DER-FORM-04
  at: "Appendix 4, row 4"
  topic: form
  kind: data
  says: "Row 4: the carers' fostering agency."
  held_in:
    - form: { form: agency_ssw_report, fields: [fosteringAgency] }
  values:
    form: agency_ssw_report
    field: fostering_agency
    type: text

- id: DER-FORM-05
  at: "Appendix 4, row 5"
  topic: form
  kind: data
  says: "Row 5: the name of the child's social worker."
  held_in:
    - form: { form: agency_ssw_report, fields: [childSocialWorkerName] }
  values:
    form: agency_ssw_report
    field: child_social_worker_name
    type: text

- id: DER-FORM-06
  at: "Appendix 4, row 6"
  topic: form
  kind: data
  says: "Row 6: the names of the foster carers."
  held_in:
    - form: { form: agency_ssw_report, fields: [fosterCarerNames] }
  values:
    form: agency_ssw_report
    field: foster_carer_names
    type: list

- id: DER-FORM-07
  at: "Appendix 4, row 7"
  topic: form
  kind: data
  says: "Row 7: the number of children in the home, including this child."
  held_in:
    - form: { form: agency_ssw_report, fields: [childrenInPlacement] }
  values:
    form: agency_ssw_report
    field: children_in_placement
    type: integer

- id: DER-FORM-08
  at: "Appendix 4, row 8"
  topic: form
  kind: data
  says: "Row 8: how many of these children are looked after."
  held_in:
    - form: { form: agency_ssw_report, fields: [childrenLookedAfter] }
  values:
    form: agency_ssw_report
    field: children_looked_after
    type: integer

- id: DER-FORM-09
  at: "Appendix 4, row 9"
  topic: form
  kind: data
  says: "Row 9: the date of the carers' last Fostering Panel."
  held_in:
    - form: { form: agency_ssw_report, fields: [lastFosteringPanelOn] }
  values:
    form: agency_ssw_report
    field: last_fostering_panel_on
    type: date

- id: DER-FORM-10
  at: "Appendix 4, row 10"
  topic: form
  kind: data
  says: "Row 10: any outstanding recommendations of that Fostering Panel."
  held_in:
    - form: { form: agency_ssw_report, fields: [fosteringPanelRecommendations] }
  values:
    form: agency_ssw_report
    field: fostering_panel_recommendations
    type: text

- id: DER-FORM-11
  at: "Appendix 4, row 11"
  topic: form
  kind: data
  says: "Row 11: whether the statutory checks, including health and DBS, are up to date."
  held_in:
    - form: { form: agency_ssw_report, fields: [statutoryChecksUpToDate] }
  values:
    form: agency_ssw_report
    field: statutory_checks_up_to_date
    type: text_or_yes_no

- id: DER-FORM-12
  at: "Appendix 4, row 12"
  topic: form
  kind: data
  says: "Row 12: whether the mandatory training is complete."
  held_in:
    - form: { form: agency_ssw_report, fields: [mandatoryTrainingUpToDate] }
  values:
    form: agency_ssw_report
    field: mandatory_training_up_to_date
    type: yes_no

- id: DER-FORM-13
  at: "Appendix 4, row 13"
  topic: form
  kind: data
  says: "Row 13: any outstanding mandatory training, the action being taken and the completion date."
  held_in:
    - form: { form: agency_ssw_report, fields: [mandatoryTrainingOutstanding, outstandingItems, remedialAction,
        completionOn] }
  values:
    form: agency_ssw_report
    field: mandatory_training_outstanding
    type: text_if_no

- id: DER-FORM-14
  at: "Appendix 4, row 14"
  topic: form
  kind: data
  says: "Row 14: specialist training that is relevant to this child."
  held_in:
    - form: { form: agency_ssw_report, fields: [specialistTraining] }
  values:
    form: agency_ssw_report
    field: specialist_training
    type: text

- id: DER-FORM-15
  at: "Appendix 4, row 15"
  topic: form
  kind: data
  says: "Row 15: the training or support that the carers still need, and how it will be provided."
  held_in:
    - form: { form: agency_ssw_report, fields: [trainingSupportNeeds] }
  values:
    form: agency_ssw_report
    field: training_support_needs
    type: text

- id: DER-FORM-16
  at: "Appendix 4, row 16"
  topic: form
  kind: data
  says: "Row 16: the heading for the rows on how well the carers meet this child's needs and plan."
  held_in:
    - form: { form: agency_ssw_report, fields: [abilityToMeetNeeds, abilityPlacement, abilityHealth,
        abilityEducation, abilityEmotionalBehaviouralTherapeutic, abilityContact] }
  values:
    form: agency_ssw_report
    field: ability_to_meet_needs
    type: section

- id: DER-FORM-17
  at: "Appendix 4, row 17"
  topic: form
  kind: data
  says: "Row 17: how the carers meet the child's placement needs."
  held_in:
    - form: { form: agency_ssw_report, fields: [abilityPlacement] }
  values:
    form: agency_ssw_report
    field: ability_placement
    type: text

- id: DER-FORM-18
  at: "Appendix 4, row 18"
  topic: form
  kind: data
  says: "Row 18: how the carers meet the child's health needs."
  held_in:
    - form: { form: agency_ssw_report, fields: [abilityHealth] }
  values:
    form: agency_ssw_report
    field: ability_health
    type: text

- id: DER-FORM-19
  at: "Appendix 4, row 19"
  topic: form
  kind: data
  says: "Row 19: how the carers meet the child's educational needs."
  held_in:
    - form: { form: agency_ssw_report, fields: [abilityEducation] }
  values:
    form: agency_ssw_report
    field: ability_education
    type: text

- id: DER-FORM-20
  at: "Appendix 4, row 20"
  topic: form
  kind: data
  says: "Row 20: how the carers meet the child's emotional, behavioural and therapeutic needs."
  held_in:
    - form: { form: agency_ssw_report, fields: [abilityEmotionalBehaviouralTherapeutic] }
  values:
    form: agency_ssw_report
    field: ability_emotional_behavioural_therapeutic
    type: text

- id: DER-FORM-21
  at: "Appendix 4, row 21"
  topic: form
  kind: data
  says: "Row 21: how the carers meet the child's need for contact."
  held_in:
    - form: { form: agency_ssw_report, fields: [abilityContact] }
  values:
    form: agency_ssw_report
    field: ability_contact
    type: text

- id: DER-FORM-22
  at: "Appendix 4, row 22"
  topic: form
  kind: data
  says: "Row 22: what the carers understand by permanence."
  held_in:
    - form: { form: agency_ssw_report, fields: [carersUnderstandingOfPermanence] }
  values:
    form: agency_ssw_report
    field: carers_understanding_of_permanence
    type: text

- id: DER-FORM-23
  at: "Appendix 4, row 23"
  topic: form
  kind: data
  says: "Row 23: the carers' views on offering permanence to this child."
  held_in:
    - form: { form: agency_ssw_report, fields: [carersViewsOnPermanence] }
  values:
    form: agency_ssw_report
    field: carers_views_on_permanence
    type: text

- id: DER-FORM-24
  at: "Appendix 4, row 24"
  topic: form
  kind: data
  says: "Row 24: the supervising social worker's view of long-term fostering in this placement."
  held_in:
    - form: { form: agency_ssw_report, fields: [supervisingSocialWorkerViews] }
  values:
    form: agency_ssw_report
    field: supervising_social_worker_views
    type: text

- id: DER-FORM-25
  at: "Appendix 4, row 25"
  topic: form
  kind: data
  says: "Row 25: the signature."
  held_in:
    - form: { form: agency_ssw_report, fields: [signed] }
  values:
    form: agency_ssw_report
    field: signed
    type: text

- id: DER-FORM-26
  at: "Appendix 4, row 26"
  topic: form
  kind: data
  says: "Row 26: the name of the person who signed."
  held_in:
    - form: { form: agency_ssw_report, fields: [signatoryName] }
  values:
    form: agency_ssw_report
    field: signatory_name
    type: text

- id: DER-FORM-27
  at: "Appendix 4, row 27"
  topic: form
  kind: data
  says: "Row 27: the role of the person who signed."
  held_in:
    - form: { form: agency_ssw_report, fields: [signatoryRole] }
  values:
    form: agency_ssw_report
    field: signatory_role
    type: text

- id: DER-FORM-28
  at: "Appendix 4, row 28"
  topic: form
  kind: data
  says: "Row 28: the date of the signature."
  held_in:
    - form: { form: agency_ssw_report, fields: [signedOn] }
  values:
    form: agency_ssw_report
    field: signed_on
    type: date

- id: DER-FORM-29
  at: Appendix 4
  topic: form
  kind: rule
  says: The Appendix 4 report is complete when every row is answered.
  reading: >-
    No row is marked as optional, so all are required, and "none" counts as an answer. Two rows are not required on
    their own: the details of outstanding training, and the heading above the five sections.
  values:
    form: agency_ssw_report
    required_fields:
      - child_name
      - child_date_of_birth
      - supervising_social_worker_name
      - fostering_agency
      - child_social_worker_name
      - foster_carer_names
      - children_in_placement
      - children_looked_after
      - last_fostering_panel_on
      - fostering_panel_recommendations
      - statutory_checks_up_to_date
      - mandatory_training_up_to_date
      - specialist_training
      - training_support_needs
      - ability_placement
      - ability_health
      - ability_education
      - ability_emotional_behavioural_therapeutic
      - ability_contact
      - carers_understanding_of_permanence
      - carers_views_on_permanence
      - supervising_social_worker_views
      - signed
      - signatory_name
      - signatory_role
      - signed_on

- id: DER-FORM-30
  at: "Appendix 4, row 13"
  topic: form
  kind: rule
  says: >-
    If mandatory training is not complete, the report says what is outstanding, what action is being taken and when it
    will be completed.
  reading: The policy's form has one row for this, so one text that gives the details is enough.
  values:
    required_fields: [outstanding_items, remedial_action, completion_on]

- id: DER-FORM-31
  at: "Appendix 4, rows 7-8"
  topic: form
  kind: rule
  says: >-
    The number of looked-after children in the home is at least one, and not more than the number of children who live
    there.
  reading: The policy does not state this. It follows from the meaning of the two numbers.

forms:
  # Appendix 4, row by row, then the further contents that the list of papers asks for. An incomplete form is accepted,
  # and the checks list the missing rows.
  - code: agency_ssw_report
    title: Report of the agency or supervising social worker
    about: case
    clauses: [DER-FORM-29, DER-FORM-30, DER-FORM-31, DER-PAPERWORK-06, DER-PAPERWORK-17]
    schema:
      type: object
      additionalProperties: false
      properties:
        childName: { type: string, maxLength: 200, description: "The child's name" }
        childDateOfBirth: { type: string, format: date, description: "The child's date of birth" }
        supervisingSocialWorkerName: { type: string, maxLength: 200, description: The supervising social worker }
        fosteringAgency: { type: string, maxLength: 200, description: "The agency, or Derby's own service" }
        childSocialWorkerName: { type: string, maxLength: 200, description: "The child's social worker" }
        fosterCarerNames:
          type: array
          maxItems: 10
          items: { type: string, maxLength: 200 }
          description: The carers
        childrenInPlacement:
          type: integer
          minimum: 0
          maximum: 50
          description: "The number of children in the home, including this child"
        childrenLookedAfter:
          type: integer
          minimum: 0
          maximum: 50
          description: How many of those children are looked after
        lastFosteringPanelOn: { type: string, format: date, description: When the carers were last at Fostering Panel }
        fosteringPanelRecommendations:
          type: string
          maxLength: 4000
          description: Any outstanding recommendations of that panel
        statutoryChecksUpToDate:
          title: Health, DBS and other statutory checks are up to date
          type: [boolean, string]
          maxLength: 4000
          description: "Whether health, DBS and other statutory checks are up to date: yes, no or a text"
        mandatoryTrainingUpToDate: { type: boolean, description: Whether mandatory training is complete }
        mandatoryTrainingOutstanding:
          title: Training that is not complete
          type: string
          maxLength: 4000
          description: "If training is not complete: the details, as one text"
        outstandingItems: { type: string, maxLength: 4000, description: "If training is not complete: what is outstanding" }
        remedialAction: { type: string, maxLength: 4000, description: "If training is not complete: the action being taken" }
        completionOn: { type: string, format: date, description: "If training is not complete: when it will be completed" }
        specialistTraining: { type: string, maxLength: 4000, description: Specialist training that is relevant to this child }
        trainingSupportNeeds:
          type: string
          maxLength: 4000
          description: "What training or support the carers still need, and how they get it"
        abilityToMeetNeeds:
          title: How well the carers can meet this child's needs overall
          type: string
          maxLength: 4000
          description: "How well the carers can meet this child's needs and plan overall; the next five rows give the details"
        abilityPlacement: { type: string, maxLength: 4000, description: How the carers meet the placement needs }
        abilityHealth: { type: string, maxLength: 4000, description: How the carers meet the health needs }
        abilityEducation: { type: string, maxLength: 4000, description: How the carers meet the educational needs }
        abilityEmotionalBehaviouralTherapeutic:
          type: string
          maxLength: 4000
          description: "How the carers meet the emotional, behavioural and therapeutic needs"
        abilityContact: { type: string, maxLength: 4000, description: How the carers meet the need for family time }
        carersUnderstandingOfPermanence:
          type: string
          maxLength: 4000
          description: What the carers understand permanence to mean
        carersViewsOnPermanence:
          type: string
          maxLength: 4000
          description: What the carers think of offering permanence to this child
        supervisingSocialWorkerViews:
          type: string
          maxLength: 4000
          description: What the supervising social worker thinks of long-term fostering here
        annualReview: { type: string, maxLength: 4000, description: "The carers' annual review" }
        safeguardingIssues: { type: string, maxLength: 4000, description: Safeguarding }
        training: { type: string, maxLength: 4000, description: "The carers' training as a whole" }
        medicalFitness: { type: string, maxLength: 4000, description: "The carers' health" }
        carersViewOfMatch: { type: string, maxLength: 4000, description: What the carers think of the match }
        agencyViewOfMatch: { type: string, maxLength: 4000, description: What the agency thinks of the match }
        otherPlacementsAndImpact:
          type: string
          maxLength: 4000
          description: "Other children placed in the home, and what they mean for this child"
        signed: { title: Signed, type: [string, boolean], maxLength: 200, description: "The signature, or that it was given" }
        signatoryName: { type: string, maxLength: 200, description: Who signed }
        signatoryRole: { type: string, maxLength: 200, description: The role of the person who signed }
        signedOn: { type: string, format: date, description: The day of the signature }

rules:
  # Every row is required. "None" and "no" count as answers, except for the signature.
  - clauses: [DER-FORM-29]
    concerns:
      any:
        - { fact: form, absent: false }
        - { fact: answered_fields, absent: false }
        - { fact: ability_placement, absent: false }
        - { fact: ability_health, absent: false }
        - { fact: ability_education, absent: false }
        - { fact: signatory_name, absent: false }
        - { fact: signed_on, absent: false }
        - { fact: carers_understanding_of_permanence, absent: false }
        - { fact: supervising_social_worker_name, absent: false }
        - { fact: fostering_agency, absent: false }
    when:
      not: &the_whole_report
        any:
          - { fact: answers, absent: false }
          - { fact: form, is_not: agency_ssw_report }
    otherwise: { missing_fields: [] }
    responsible: supervising_social_worker
    rule:
      checklist: &every_row
        given: [answered_fields]
        no_is_an_answer: true
        required:
          - child_name
          - child_date_of_birth
          - supervising_social_worker_name
          - fostering_agency
          - child_social_worker_name
          - foster_carer_names
          - children_in_placement
          - children_looked_after
          - last_fostering_panel_on
          - fostering_panel_recommendations
          - statutory_checks_up_to_date
          - mandatory_training_up_to_date
          - specialist_training
          - training_support_needs
          - ability_placement
          - ability_health
          - ability_education
          - ability_emotional_behavioural_therapeutic
          - ability_contact
          - carers_understanding_of_permanence
          - carers_views_on_permanence
          - supervising_social_worker_views
          - item: signed
            met_when:
              any:
                - { fact: signed, yes: true }
                - { fact: answered_fields, contains: signed }
          - signatory_name
          - signatory_role
          - signed_on
        flag: form_incomplete
        returns: { missing: missing_fields }

  - clauses: [DER-FORM-30]
    when:
      any:
        - { fact: mandatory_training_up_to_date, is: false }
        - { fact: mandatory_training_up_to_date, one_of: ['no', 'No', 'NO'] }
    otherwise: { missing_fields: [] }
    responsible: supervising_social_worker
    rule:
      checklist: &training_details
        given: [answered_fields, mandatory_training_outstanding]
        no_is_an_answer: true
        required:
          - { item: outstanding_items, when: &not_in_one_text { fact: training_details_in_one_text, known: false } }
          - { item: remedial_action, when: *not_in_one_text }
          - { item: completion_on, when: *not_in_one_text }
        flag: form_incomplete
        returns: { missing: missing_fields }

  # At least one child is looked after, and not more than the number who live in the home.
  - clauses: [DER-FORM-31]
    responsible: supervising_social_worker
    message: &numbers_do_not_fit >-
      The number of looked-after children in the home must be at least one, and not more than the number of children
      who live there.
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - { fact: children_looked_after, at_most: 0 }
              - { fact: children_in_placement, at_most: 0 }
              - all:
                  - { fact: children_looked_after, known: true }
                  - { fact: children_in_placement, known: true }
                  - not: { fact: children_looked_after, at_most: children_in_placement }
        flag: form_inconsistent

  # The same three checks for a report that is given as one record. The code of a form is not such a record.
  - &as_one_record
    clauses: [DER-FORM-29]
    concerns: *the_whole_report
    when: *the_whole_report
    for_each: { of: [answers, form], where: [{ member: entry, absent: true }] }
    responsible: supervising_social_worker
    rule:
      checklist: { <<: *every_row, given: [answered_fields, answers, form] }
  - <<: *as_one_record
    clauses: [DER-FORM-30]
    for_each:
      of: [answers, form]
      where: [{ member: mandatory_training_up_to_date, one_of: [false, 'no', 'No', 'NO'] }]
    rule:
      checklist: { <<: *training_details, given: [answered_fields, mandatory_training_outstanding, answers, form] }
  - <<: *as_one_record
    clauses: [DER-FORM-31]
    message: *numbers_do_not_fit
    rule:
      must_be_recorded:
        requires:
          not:
            any:
              - { member: children_looked_after, at_most: 0 }
              - { member: children_in_placement, at_most: 0 }
              - all:
                  - { member: children_looked_after, known: true }
                  - { member: children_in_placement, known: true }
                  - not: { member: children_looked_after, at_most: children_in_placement }
        flag: form_inconsistent

derived:
  training_details_in_one_text:
    means: The details of the outstanding training, if they are given as one text.
    first: text
    of: mandatory_training_outstanding
    if_unknown: ignore
