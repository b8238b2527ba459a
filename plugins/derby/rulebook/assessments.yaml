# Assessments behind a permanence plan, and how carers are approached.

clauses:
- id: DER-ASSESSMENT-01
  at: "Assessing and Planning for Permanence, first list"
  topic: assessment
  kind: rule
  says: >-
    An assessment behind a permanence plan looks at outcomes, at lasting support, at the child's links and family
    time, and at the assessments that went before.
  reading: "One of the policy's points holds two things; they are checked apart, so there are four checks."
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
    Carers to whom a child is close may well be the right ones for good, but nobody may take that for granted, with
    foster carers or anyone else.

- id: DER-ASSESSMENT-03
  at: "Assessing and Planning for Permanence, paras 2-3"
  topic: assessment
  kind: rule
  says: >-
    Staff do not ask foster carers outright to become permanent carers; their supervising social worker takes the
    thought to them first.
  reading: >-
    Two things must hold: the supervising social worker makes the approach, and she has discussed it with the carers by
    the day of the approach. Carers who raise it themselves are not meant. If it is missing who made the approach, on which
    day, or when the discussion was, the finding is raised and says that it cannot be known.
  values:
    approach_allowed_by: [supervising_social_worker]

- id: DER-ASSESSMENT-04
  at: "Assessing and Planning for Permanence, para 3"
  topic: assessment
  kind: data
  says: >-
    Where the thought holds up, the carer is assessed as a permanent carer, if need be beside others who have come
    forward.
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
    When a permanent fostering case passes from Locality to Children in Care, that service allocates it for a Single
    Assessment of whether this placement can be the permanent one.
  reading: No date is given; the action has none.

- id: DER-ASSESSMENT-06
  at: "Assessing and Planning for Permanence, para 7"
  topic: assessment
  kind: rule
  says: >-
    For a child with a connected person, both the viability and the fostering assessment talk permanence through.
  reading: Only a stage that is finished can lack the talk.
  values:
    required_stages: [viability_assessment, fostering_assessment]

- id: DER-ASSESSMENT-07
  at: "Assessing and Planning for Permanence, para 13"
  topic: assessment
  kind: data
  says: The Children in Care social worker works out what the child needs from a placement in the long run.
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
        outcomesFocused: { type: boolean, description: It looks at outcomes for the child }
        longTermSupportConsidered: { type: boolean, description: It covers the lasting support that child and family need }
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
        viabilityAssessmentPermanenceDiscussed: { type: boolean, description: The viability assessment talked permanence through }
        fosteringAssessmentPermanenceDiscussed: { type: boolean, description: The fostering assessment talked permanence through }

  # From the first thought to the assessment of the carers.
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
          description: When the supervising social worker talked it over with them
        approachOn: { type: string, format: date, description: When they were asked }
        approachedBy:
          type: string
          enum: [supervising_social_worker, social_worker, children_in_care_social_worker, locality_social_worker,
            adoption_social_worker, family_finding_social_worker, fostering_family_finder, team_manager,
            fostering_team_manager, independent_reviewing_officer]
          description: Who asked them
        exploredWithCarerOn: { type: string, format: date, description: When it was gone into with them }
        viable: { type: boolean, description: Whether the thought holds up }
        permanentCarerAssessmentStartedOn:
          type: string
          format: date
          description: When their assessment as permanent carers began
        permanentCarerAssessmentCompletedOn: { type: string, format: date, description: When it was finished }
        parallelAssessments:
          type: array
          maxItems: 20
          items: { type: string, maxLength: 200 }
          description: "Others who are assessed beside them, by reference"
        comment: { type: string, maxLength: 4000, description: Anything else }

  # After a revocation; its answers decide which time limit holds.
  - code: long_term_needs_assessment
    title: What the child needs from a placement in the long run
    about: case
    clauses: [DER-ASSESSMENT-07]
    schema:
      type: object
      additionalProperties: false
      properties:
        longTermPlacementNeeds:
          type: string
          maxLength: 4000
          description: What the child needs from a placement in the long run
        responsible: { type: string, enum: [children_in_care_social_worker, locality_social_worker, social_worker], description: Who worked it out }
        completedOn: { type: string, format: date, description: When it was done }
        currentCarerOffersPermanence:
          type: boolean
          description: Whether the present carers would keep the child for good
        meetsLongTermNeeds: { type: boolean, description: Whether they can give what the child needs }

rules:
  # Four checks; each may be confirmed by itself or be named in the list of those confirmed.
  - &four_checks
    clauses: [DER-ASSESSMENT-01]
    when: { not: &stored { fact: has_social_worker, absent: false } }
    concerns: &checks_told
      any:
        - { fact: confirmed_checks, absent: false }
        - { fact: outcomes_focused, absent: false }
        - { fact: long_term_support_considered, absent: false }
        - { fact: links_and_family_time_considered, absent: false }
        - { fact: linked_to_previous_assessments, absent: false }
    settled_by: [confirmed_checks]
    certain_when: *checks_told
    rule:
      checklist:
        given: [confirmed_checks]
        required: [outcomes_focused, long_term_support_considered, links_and_family_time_considered,
          linked_to_previous_assessments]
        flag: assessment_incomplete
        returns: { missing: missing_checks }
  # For a stored child, these rules also check the form and the plan.
  - { <<: *four_checks, also: [plan_check], concerns: { all: [*stored, *checks_told] }, when: *stored }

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
    message: Carers are approached by their supervising social worker, and after she has discussed it with them.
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
    next_step: Have the supervising social worker take it up with the carers, and record that approach.
    concerns: &stored_approach { all: [*stored, *approached] }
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
        - not: { fact: transferred_on, after: as_of }
        - any:
            - { fact: transferred_on, absent: true }
            - { fact: transferred_on, known: true }
    message: Allocate a Single Assessment of whether permanent fostering with these carers is right.
    creates: { kind: action, occasion: transferred_on }
    rule:
      create_actions:
        actions:
          - action: allocate_single_assessment
            responsible: children_in_care
            with: { remit: permanent_fostering_in_current_placement }
        returns: actions

  # Only finished stages are looked at. Code, because a stage can be told in several ways (src/rules/connected_stages.rs).
  - &both_stages
    clauses: [DER-ASSESSMENT-06]
    when: { all: [{ not: *stored }, &connected { not: { fact: placement_type, is_not: connected_person } }] }
    otherwise: { missing_stages: [] }
    rule:
      coded: &finished_stages
        name: connected_stages
        reads: [completed_stages, discussed_stages, stages, viability_assessment, viability_assessment_completed_on,
          viability_assessment_permanence_discussed, fostering_assessment, fostering_assessment_completed_on,
          fostering_assessment_permanence_discussed]
        returns: [missing_stages]
  - <<: *both_stages
    also: [plan_check]
    concerns: { all: [*stored, *connected] }
    when: { all: [*stored, *connected] }
    rule: { coded: { <<: *finished_stages, name: stored_connected_stages } }
