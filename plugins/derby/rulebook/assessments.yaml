# Assessments behind a permanence plan, and how carers are approached.

clauses:
- id: DER-ASSESSMENT-01
  at: "Assessing and Planning for Permanence, first list"
  topic: assessment
  kind: rule
  says: >-
    An assessment for a permanence plan covers outcomes, long-term support, and the child's links and family time. It
    also builds on earlier assessments.
  reading: One of the policy's points has two parts. They are checked separately, so there are four checks.
  values:
    required_checks:
      - outcomes_focused
      - long_term_support_considered
      - links_and_family_time_considered
      - linked_to_previous_assessments

- id: DER-ASSESSMENT-02
  at: "Assessing and Planning for Permanence, para 2"
  topic: guidance
  kind: text
  says: >-
    Carers to whom a child is attached may be the best permanent carers. This must not be assumed, for foster carers or
    for anyone else.

- id: DER-ASSESSMENT-03
  at: "Assessing and Planning for Permanence, paras 2-3"
  topic: assessment
  kind: rule
  says: >-
    Staff must not ask foster carers directly to become permanent carers. The carers' supervising social worker
    discusses it with them first.
  reading: >-
    There are two conditions: the supervising social worker makes the approach, and has discussed it with the carers by
    that date. The rule does not apply if the carers raise it themselves. If the record lacks who made the approach, its
    date or the date of the discussion, the flag is raised as uncertain. A stored record of that discussion alone is not
    an approach.
  values:
    approach_allowed_by: [supervising_social_worker]

- id: DER-ASSESSMENT-04
  at: "Assessing and Planning for Permanence, para 3"
  topic: assessment
  kind: data
  says: >-
    If the option is viable, the carer is assessed as a permanent carer. Other applicants may be assessed at the same
    time.
  held_in:
    - form: { form: carer_exploration, fields: [supervisingSocialWorkerDiscussionOn, exploredWithCarerOn, viable,
        permanentCarerAssessmentStartedOn, permanentCarerAssessmentCompletedOn, parallelAssessments] }
  values:
    stages: [supervising_social_worker_discussion, explored_with_carer, viable, permanent_carer_assessment]
    parallel_assessments_allowed: true

- id: DER-ASSESSMENT-05
  at: "Assessing and Planning for Permanence, para 5"
  topic: assessment
  kind: rule
  says: >-
    When a permanent fostering case transfers from Locality to Children in Care, that service allocates it for a Single
    Assessment of whether the placement can become permanent.
  reading: The policy gives no deadline, so the task has no due date. A plan that is agreed after the transfer creates no task.

- id: DER-ASSESSMENT-06
  at: "Assessing and Planning for Permanence, para 7"
  topic: assessment
  kind: rule
  says: >-
    For a child who lives with a connected person, permanence is discussed in both the viability assessment and the
    fostering assessment.
  reading: >-
    Only completed assessments are checked. An answer on the form shows that its assessment is complete. Those from the
    time with one connected person do not count for the next.
  values:
    required_stages: [viability_assessment, fostering_assessment]

- id: DER-ASSESSMENT-07
  at: "Assessing and Planning for Permanence, para 13"
  topic: assessment
  kind: data
  says: The Children in Care social worker assesses what the child needs from a long-term placement.
  held_in:
    - form: { form: long_term_needs_assessment, fields: [longTermPlacementNeeds, responsible, completedOn] }
  values:
    responsible: children_in_care_social_worker
    assessment: long_term_placement_needs

forms:
  - code: assessment_checks
    title: What the assessment behind the plan covers
    about: case
    clauses: [DER-ASSESSMENT-01]
    schema:
      type: object
      additionalProperties: false
      minProperties: 1
      properties:
        outcomesFocused: { type: boolean, description: It focuses on outcomes for the child }
        longTermSupportConsidered: { type: boolean, description: It covers the long-term support that the child and the family need }
        linksAndFamilyTimeConsidered: { type: boolean, description: "It covers the child's links and family time" }
        linkedToPreviousAssessments: { type: boolean, description: It builds on the earlier assessments }

  - code: connected_person_discussions
    title: Permanence in the assessments of a connected person
    about: case
    clauses: [DER-ASSESSMENT-06]
    schema:
      type: object
      additionalProperties: false
      properties:
        viabilityAssessmentPermanenceDiscussed: { type: boolean, description: The viability assessment discussed permanence. Leave it empty until that is finished }
        fosteringAssessmentPermanenceDiscussed: { type: boolean, description: The fostering assessment discussed permanence. Leave it empty until that is finished }

  # From the first discussion to the assessment of the carers.
  - code: carer_exploration
    title: Carers as permanent carers
    about: case
    clauses: [DER-ASSESSMENT-03, DER-ASSESSMENT-04]
    schema:
      type: object
      additionalProperties: false
      properties:
        carer: { type: string, maxLength: 200, description: "The carer, by the council's own reference" }
        initiatedBy:
          type: string
          enum: [carer, foster_carer, current_carer, supervising_social_worker, social_worker, team_manager, child,
            parent, other]
          description: Who raised permanence first
        supervisingSocialWorkerDiscussionOn:
          type: string
          format: date
          description: When the supervising social worker discussed it with the carers
        approachOn: { type: string, format: date, description: When they were asked }
        approachedBy:
          type: string
          enum: [supervising_social_worker, social_worker, children_in_care_social_worker, locality_social_worker,
            adoption_social_worker, family_finding_social_worker, fostering_family_finder, team_manager,
            fostering_team_manager, independent_reviewing_officer]
          description: Who asked them
        exploredWithCarerOn: { type: string, format: date, description: When it was explored with the carers }
        viable: { type: boolean, description: Whether the option is viable }
        permanentCarerAssessmentStartedOn:
          type: string
          format: date
          description: When their assessment as permanent carers began
        permanentCarerAssessmentCompletedOn: { type: string, format: date, description: When it was finished }
        parallelAssessments:
          type: array
          maxItems: 20
          items: { type: string, maxLength: 200 }
          description: "Other applicants who are assessed at the same time, by reference"
        comment: { type: string, maxLength: 4000, description: Anything else }

  # After a revocation; its answers decide which deadline applies.
  - code: long_term_needs_assessment
    title: What the child needs from a long-term placement
    about: case
    clauses: [DER-ASSESSMENT-07]
    schema:
      type: object
      additionalProperties: false
      properties:
        longTermPlacementNeeds:
          type: string
          maxLength: 4000
          description: What the child needs from a long-term placement
        responsible: { type: string, enum: [children_in_care_social_worker, locality_social_worker, social_worker], description: Who made the assessment }
        completedOn: { type: string, format: date, description: When it was done }
        currentCarerOffersPermanence:
          type: boolean
          description: Whether the current carers offer permanence
        meetsLongTermNeeds: { type: boolean, description: Whether they can meet the child's long-term needs }

# An assessment of a connected person can be given as a record, in lists, or as facts of its own.
derived:
  viability_records:
    means: The record of the viability assessment, or else its entries in the list of stages.
    entries: [viability_assessment, stages]
    where:
      - any:
          - { member: stage, absent: true }
          - all: [{ member: stage, is: viability_assessment }, { fact: viability_assessment, known: false }]
    planned: true
    if_unknown: ignore
  finished_viability_records:
    means: The records which show that the viability assessment is finished.
    entries: viability_records
    where:
      - &is_finished
        any:
          - { member: completed, yes: true }
          - { member: completed_on, yes: true }
          # A stage that is listed without these details is finished.
          - all: [{ member: stage, known: true }, { member: completed, absent: true }, { member: completed_on, absent: true }]
    if_unknown: ignore
  viability_answers:
    means: The records which say whether the viability assessment discussed permanence.
    entries: viability_records
    where: [{ member: permanence_discussed, absent: false }]
    if_unknown: ignore
  viability_discussed_on_record:
    means: Whether the viability assessment discussed permanence, according to its record.
    first: permanence_discussed
    of: viability_answers
    if_unknown: ignore
  viability_discussed_if_needed:
    means: Whether a finished viability assessment discussed permanence, if no list or record says so.
    first_of:
      - when:
          all:
            - &viability_finished
              any:
                - { fact: finished_viability_records, known: true }
                - { fact: completed_stages, contains: viability_assessment }
                - { fact: viability_assessment_completed_on, yes: true }
                - all: [&stored { fact: has_social_worker, absent: false }, { fact: viability_assessment_permanence_discussed, known: true }]
            - { fact: discussed_stages, absent: true }
            - { fact: viability_answers, known: false }
        fact: viability_assessment_permanence_discussed
    if_unknown: ignore

  fostering_records:
    means: The record of the fostering assessment, or else its entries in the list of stages.
    entries: [fostering_assessment, stages]
    where:
      - any:
          - { member: stage, absent: true }
          - all: [{ member: stage, is: fostering_assessment }, { fact: fostering_assessment, known: false }]
    planned: true
    if_unknown: ignore
  finished_fostering_records:
    means: The records which show that the fostering assessment is finished.
    entries: fostering_records
    where: [*is_finished]
    if_unknown: ignore
  fostering_answers:
    means: The records which say whether the fostering assessment discussed permanence.
    entries: fostering_records
    where: [{ member: permanence_discussed, absent: false }]
    if_unknown: ignore
  fostering_discussed_on_record:
    means: Whether the fostering assessment discussed permanence, according to its record.
    first: permanence_discussed
    of: fostering_answers
    if_unknown: ignore
  fostering_discussed_if_needed:
    means: Whether a finished fostering assessment discussed permanence, if no list or record says so.
    first_of:
      - when:
          all:
            - &fostering_finished
              any:
                - { fact: finished_fostering_records, known: true }
                - { fact: completed_stages, contains: fostering_assessment }
                - { fact: fostering_assessment_completed_on, yes: true }
                - all: [*stored, { fact: fostering_assessment_permanence_discussed, known: true }]
            - { fact: discussed_stages, absent: true }
            - { fact: fostering_answers, known: false }
        fact: fostering_assessment_permanence_discussed
    if_unknown: ignore

rules:
  # Each of the four checks may be a fact of its own, or an entry in the list of confirmed checks.
  - &four_checks
    clauses: [DER-ASSESSMENT-01]
    when: { not: *stored }
    concerns: &checks_given
      any:
        - { fact: confirmed_checks, absent: false }
        - { fact: outcomes_focused, absent: false }
        - { fact: long_term_support_considered, absent: false }
        - { fact: links_and_family_time_considered, absent: false }
        - { fact: linked_to_previous_assessments, absent: false }
    settled_by: [confirmed_checks]
    certain_when: *checks_given
    rule:
      checklist:
        given: [confirmed_checks]
        required: [outcomes_focused, long_term_support_considered, links_and_family_time_considered,
          linked_to_previous_assessments]
        flag: assessment_incomplete
        returns: { missing: missing_checks }
  # For a stored child, these rules also check the form and the plan.
  - { <<: *four_checks, also: [plan_check], concerns: { all: [*stored, *checks_given] }, when: *stored }

  - &approach
    clauses: [DER-ASSESSMENT-03]
    when:
      all:
        - not: *stored
        - &approached
          all:
            - any:
                - { fact: approach_on, known: true }
                - all:
                    - { fact: approach_on, absent: true }
                    - any:
                        - { fact: approached_by, known: true }
                        - { fact: initiated_by, known: true }
            - not: { fact: initiated_by, one_of: [carer, foster_carer, current_carer] }
    settled_by: [approached_by, supervising_social_worker_discussion_on, approach_on]
    # Each of these breaks the rule by itself.
    certain_when:
      any:
        - { fact: approached_by, is_not: supervising_social_worker }
        - { fact: supervising_social_worker_discussion_on, after: approach_on }
        - all:
            - { fact: supervising_social_worker_discussion_on, absent: false }
            - { fact: supervising_social_worker_discussion_on, known: false }
    message: Only the supervising social worker may approach the carers, and only after discussing it with them.
    rule:
      must_be_recorded:
        requires:
          all:
            - { fact: approached_by, is: supervising_social_worker }
            - { fact: supervising_social_worker_discussion_on, on_or_before: approach_on }
        flag: carer_approached_directly
        since: approach_on
  - <<: *approach
    also: [plan_check, exceptions]
    responsible: team_manager
    matter: carer_approach
    next_step: Ask the supervising social worker to discuss it with the carers, and record that approach.
    concerns: &stored_approach
      all:
        - *stored
        - *approached
        - not:
            all:
              - { fact: supervising_social_worker_discussion_on, known: true }
              - { fact: approach_on, known: false }
              - { fact: approached_by, known: false }
    when: *stored_approach

  # An action without a date: the policy gives none.
  - clauses: [DER-ASSESSMENT-05]
    when:
      all:
        - any:
            - { fact: transferred_to, is: children_in_care }
            # The service that has the case now, where it is known that another one had it before.
            - all:
                - { fact: transferred_to, absent: true }
                - { fact: transferred_from, known: true }
                - { fact: service, is: children_in_care }
        - not: { fact: transferred_from, is_not: locality_fieldwork }
        - not: { fact: option, is_not: permanent_fostering }
        # A stored child without a plan has no plan of permanent fostering.
        - any: [{ not: *stored }, { fact: option, known: true }]
        - not: { fact: option_chosen_on, after: transferred_on }
        - not: { fact: transferred_on, after: as_of }
        - any:
            - { fact: transferred_on, absent: true }
            - { fact: transferred_on, known: true }
    message: Allocate a Single Assessment of whether permanent fostering with these carers is suitable.
    creates: { kind: action, occasion: transferred_on }
    rule:
      create_actions:
        actions:
          - action: allocate_single_assessment
            responsible: children_in_care
            with: { remit: permanent_fostering_in_current_placement }
        returns: actions

  # Only finished stages are checked.
  - &both_stages
    clauses: [DER-ASSESSMENT-06]
    when: { all: [{ not: *stored }, &connected { not: { fact: placement_type, is_not: connected_person } }] }
    otherwise: { missing_stages: [] }
    settled_by: [viability_discussed_if_needed, fostering_discussed_if_needed]
    message: Permanence was not discussed in each completed assessment of the connected person.
    rule:
      checklist:
        required:
          - item: viability_assessment
            when: *viability_finished
            met_when:
              any:
                - { fact: viability_discussed_on_record, is: true }
                - { fact: discussed_stages, contains: viability_assessment }
                - { fact: viability_assessment_permanence_discussed, yes: true }
          - item: fostering_assessment
            when: *fostering_finished
            met_when:
              any:
                - { fact: fostering_discussed_on_record, is: true }
                - { fact: discussed_stages, contains: fostering_assessment }
                - { fact: fostering_assessment_permanence_discussed, yes: true }
        flag: connected_permanence_discussion_missing
        returns: { missing: missing_stages }
  - <<: *both_stages
    also: [plan_check]
    concerns: { all: [*stored, *connected] }
    when: { all: [*stored, *connected] }
