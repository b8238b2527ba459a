# The decision letter of Appendix 2.

clauses:
- id: DER-LETTER-01
  at: "Appendix 2 and Permanency Panel, post-decision lists"
  topic: letter
  kind: rule
  says: A decision letter is sent only for permanent fostering cases. It covers all three outcomes.
  only_answers: >-
    A stored decision gets a letter only if this clause allows one, so stored records never cause this refusal.
  values:
    request_types: [permanent_fostering_match]
    outcomes: [approved, rejected, deferred]
    wording: { approved: Approve, rejected: Reject, deferred: Defer }

- id: DER-LETTER-02
  at: Appendix 2
  topic: letter
  kind: rule
  says: >-
    The letter cannot be sent without the addressee, the child's name, the date, the outcome, the reasons and the
    Chair's name.
  reading: >-
    The template has no space for reasons, but each list of actions asks for them in the letter, so they are required.
  values:
    required_fields: [addressee_names, child_name, decision_date, outcome, rationale, panel_chair_name]
    signed_as: "Panel Chair"

- id: DER-LETTER-03
  at: "Appendix 2, cc line"
  topic: distribution
  kind: rule
  says: >-
    The letter goes to the carers, with copies to the social worker, the supervising social worker and the independent
    reviewing officer.
  values:
    to: [foster_carer]
    cc: [social_worker, supervising_social_worker, independent_reviewing_officer]

- id: DER-LETTER-04
  at: "Appendix 2, body"
  topic: letter
  kind: data
  says: >-
    The letter gives the decision and its date. It says that a looked-after review recommended the case, and that the
    panel considered the reports and views first.
  held_in:
    - form:
        form: decision_letter
        fields: [salutation, subjectChild, notificationOfDecisionAndDate,
          presentedFollowingStatutoryReviewRecommendation, representationsAndReportsConsidered, decision, rationale, signaturePanelChair, cc]
    - values: { names: [title] }
  values:
    parts:
      - salutation
      - subject_child
      - notification_of_decision_and_date
      - presented_following_statutory_review_recommendation
      - representations_and_reports_considered
      - decision
      - rationale
      - signature_panel_chair
      - cc
    title: "Notification of Permanency Panel Decision (Permanent Fostering)"

forms:
  # The letter of Appendix 2, part by part.
  - code: decision_letter
    title: Notification of Permanency Panel Decision (Permanent Fostering)
    about: case
    clauses: [DER-LETTER-01, DER-LETTER-02, DER-LETTER-04]
    schema:
      type: object
      additionalProperties: false
      properties:
        requestType:
          type: string
          enum: [permanent_fostering_match]
          description: The request type; only a permanent fostering match has a letter
        addresseeNames:
          type: array
          maxItems: 10
          items: { type: string, maxLength: 200 }
          description: The people to whom it is addressed
        childName: { type: string, maxLength: 200, description: The child it is about }
        decisionDate: { type: string, format: date, description: The day of the decision }
        outcome: { type: string, enum: [approved, rejected, deferred], description: What was decided }
        panelChairName: { type: string, maxLength: 200, description: Who signs as Chair }
        salutation: { type: string, maxLength: 200, description: How the carers are addressed }
        subjectChild: { type: string, maxLength: 200, description: The subject line }
        notificationOfDecisionAndDate:
          type: string
          maxLength: 4000
          description: "That the panel decided, and when"
        presentedFollowingStatutoryReviewRecommendation:
          type: string
          maxLength: 4000
          description: That a looked-after review had recommended the case
        representationsAndReportsConsidered:
          type: string
          maxLength: 4000
          description: That the reports and views were considered first
        decision: { type: string, maxLength: 4000, description: The decision in words }
        rationale: { type: string, maxLength: 4000, description: The reasons }
        signaturePanelChair: { type: string, maxLength: 200, description: "The Chair's signature" }
        cc:
          type: array
          maxItems: 20
          items: { type: string, maxLength: 200 }
          description: "The roles that receive a copy"

facts:
  foster_carers_of_placement:
    type: answer
    means: "The names of the carers with whom the child lives."
  supervisor_of_carers:
    type: text
    means: "The name of the social worker who supervises these carers."

# A report on an earlier placement names other carers, who must not get the letter.
recorded:
  - fact: foster_carers_of_placement
    from: form
    where: { form: agency_ssw_report }
    since: placement_started_on
    member: foster_carer_names
  - fact: supervisor_of_carers
    from: form
    where: { form: agency_ssw_report }
    since: placement_started_on
    member: supervising_social_worker_name

letters:
  - code: decision_letter
    clauses: [DER-LETTER-01, DER-LETTER-02, DER-LETTER-03, DER-LETTER-04]
    names:
      foster_carer: foster_carers_of_placement
      supervising_social_worker: supervisor_of_carers
    template: |
      **{{ council.name }}**\
      Permanency Panel

      {{ today | date }}\
      Our reference: {{ child.reference }}

      **Private and confidential**{% if letter.addressee %}\
      {{ letter.addressee }}{% endif %}

      # Permanent fostering: the panel's decision

      Dear {{ letter.addressee or "carers" }}

      **Re: {{ child.name }}**

      {% if decision.heldOn %}The Permanency Panel made its decision on {{ decision.decidedOn | date }}, and this letter tells you the outcome.
      The case came to the panel because the looked-after review had recommended it.{% else %}This letter tells you the outcome. {{ decision.made }}{% endif %}

      We took account of the reports and of the views that were put to us. Our decision is to
      {% if decision.outcomeCode == "approved" %}**approve**{% elif decision.outcomeCode == "rejected" %}**reject**{% else %}**defer**{% endif %}
      the application for permanent fostering.

      ## Our reasons

      {{ decision.rationale }}

      {% if decision.conditions %}
      ## Conditions

      {% for condition in decision.conditions %}
      - {{ condition }}
      {% endfor %}
      {% endif %}

      {% if decision.timescale %}
      Timescale: {{ decision.timescale }}
      {% endif %}

      {% if decision.reviewOn %}
      We will review this decision on {{ decision.reviewOn | date }}.
      {% endif %}

      {{ letter.text }}

      Yours sincerely

      {% if decision.chairName %}**{{ decision.chairName }}**\
      {% endif %}Panel Chair{% if decision.chairPost and decision.chairPost != "Panel chair" %}\
      {{ decision.chairPost }}{% endif %}

      {% if letter.copies %}
      cc:{% for copy in letter.copies %}\
      {% if copy.name %}{{ copy.name }}, {% endif %}{{ copy.post }}{% endfor %}
      {% endif %}

rules:
  # Only for permanent fostering, and for its three outcomes.
  - clauses: [DER-LETTER-01]
    concerns: &a_letter
      any:
        - { fact: letter_requested, is: true }
        - { fact: letter, absent: false }
        - { fact: addressee_names, absent: false }
        - { fact: panel_chair_name, absent: false }
    rule:
      closed_list:
        fact: request_type
        allowed: [permanent_fostering_match]
        needed_when: { fact: outcome, known: true }
        error: letter_not_applicable
        returns: { accepted: accepted, error: error }
  - clauses: [DER-LETTER-01]
    concerns: *a_letter
    when: { not: { fact: request_type, is_not: permanent_fostering_match } }
    rule:
      closed_list:
        fact: outcome
        allowed: [approved, rejected, deferred]
        needed_when: { fact: request_type, known: true }
        error: letter_not_applicable
        returns: { accepted: accepted, error: error }
    creates: &the_letter
      kind: letter
      code: decision_letter
      when:
        all:
          - { fact: request_type, is: permanent_fostering_match }
          - { fact: outcome, one_of: [approved, rejected, deferred] }
  - clauses: [DER-LETTER-01]
    concerns: *a_letter
    when: { not: { fact: request_type, is_not: permanent_fostering_match } }
    rule:
      lookup:
        rows:
          - { when: { fact: outcome, is: approved }, gives: { wording: Approve } }
          - { when: { fact: outcome, is: rejected }, gives: { wording: Reject } }
          - { when: { fact: outcome, is: deferred }, gives: { wording: Defer } }

  # The reasons are compulsory, although the template has no place for them.
  - clauses: [DER-LETTER-02]
    concerns: *a_letter
    when: { not: { fact: request_type, is_not: permanent_fostering_match } }
    otherwise: { missing_fields: [] }
    responsible: panel_chair
    rule:
      checklist:
        given: [letter]
        no_is_an_answer: true # a deferral is an outcome too
        required:
          - addressee_names
          - child_name
          - { item: decision_date, any_of: [decision_date, decided_on] }
          - outcome
          - rationale
          - panel_chair_name
        flag: letter_field_missing
        effect: block
        returns: { missing: missing_fields, accepted: accepted, error: error }
    creates: *the_letter

  - clauses: [DER-LETTER-03]
    concerns: { fact: request_type, is: permanent_fostering_match }
    when: { not: { fact: request_type, is_not: permanent_fostering_match } }
    otherwise: { to: [], cc: [] }
    responsible: panel_chair
    rule:
      lookup:
        rows:
          - gives:
              to: [foster_carer]
              cc: [social_worker, supervising_social_worker, independent_reviewing_officer]
    creates: *the_letter
