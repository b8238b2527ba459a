# Forms that the social worker completes while planning. recorded.yaml says which fact each field gives.

forms:
- code: plan_consultation
  title: Consultation record
  about: case
  clauses: [ERY-MEETING-01, ERY-ACTION-01, ERY-ACTION-02]
  schema:
    type: object
    description: The consultation with one person about the plan for permanence.
    additionalProperties: false
    required: [consultee]
    properties:
      consultee:
        type: string
        enum: [child, mother, father, parent, guardian, person_with_parental_responsibility, extended_family_member, current_carer,
          previous_carer, family_friend, other_significant_person]
        description: Who was consulted
      consulteeRef:
        type: string
        minLength: 1
        maxLength: 100
        description: The council's id for the person, as among the connected persons; needed if there are two of a kind
      nobody: { type: boolean, description: The child has no one in this category }
      notConsulted: { type: boolean, description: "The person should have been consulted, and was not" }
      holdsParentalResponsibility: { type: boolean, description: Whether the person holds parental responsibility }
      talkedOn: { type: string, format: date, description: Day of the consultation }
      how: &text { type: string, minLength: 1, maxLength: 4000, description: How the person was consulted }
      explainedOptions: { type: boolean, description: Whether the options for permanence were explained }
      theirViews: { <<: *text, description: "The person's views, wishes and feelings" }
      whyNoViews: { <<: *text, description: "Why the person's views could not be obtained, for example because the child is too young" }

- code: plan_event
  title: Significant event
  about: case
  clauses: [ERY-ACTION-04, ERY-CHECKPOINT-04, ERY-MEETING-02]
  schema:
    type: object
    description: An event, a setback or a finding that affects the plan. Add to the same form when the reviewing officer is informed.
    additionalProperties: false
    required: [eventKind, happenedOn]
    properties:
      eventKind:
        type: string
        enum: [significant_event, setback, plan_not_achievable, parents_unlikely_to_change]
        description: What kind of event or finding it is
      happenedOn: { type: string, format: date, description: Its day }
      whatHappened: { <<: *text, description: What happened or was found }
      officerToldOn: { type: string, format: date, description: When the reviewing officer was informed }

- code: parallel_plan
  title: Parallel plans
  about: case
  clauses: [ERY-CHECKPOINT-05]
  schema:
    type: object
    description: The plan for going home and the alternative plan, while both are followed.
    additionalProperties: false
    properties:
      rehabilitationPlan: { <<: *text, description: "The plan for going home, with its dates" }
      alternativePlan: { <<: *text, description: What is in place for a permanent home elsewhere }
      parentsToldOn: { type: string, format: date, description: When the birth parents were informed of both plans }
      endedOn: { type: string, format: date, description: When one of the two plans was given up }

- code: carers_order_consideration
  title: Support for a carer's order
  about: case
  clauses: [ERY-ORDER-01]
  schema:
    type: object
    description: Whether the council would support the carer's application for Special Guardianship or Child Arrangements.
    additionalProperties: false
    required: [supportsApplication, why]
    properties:
      supportsApplication: { type: boolean, description: Whether the council would support it }
      why: { <<: *text, description: The reasons }

- code: adoption_referral
  title: Adoption referral
  about: case
  clauses: [ERY-ROLE-01, ERY-FORM-01]
  schema:
    type: object
    description: The consultation with the adoption team, the referral to it, and the invitation to its manager.
    additionalProperties: false
    properties:
      teamConsultedOn: { type: string, format: date, description: When the adoption team was first consulted }
      referredOn: { type: string, format: date, description: When the referral form was sent to it }
      managerInvitedOn: { type: string, format: date, description: When its manager was invited to send a representative to the review }

- code: adoption_core_group_meeting
  title: Adoption core group meeting
  about: case
  clauses: [ERY-DEADLINE-03]
  schema:
    type: object
    additionalProperties: false
    required: [heldOn]
    properties:
      heldOn: { type: string, format: date, description: Day of the meeting }

- code: adoption_plan
  title: Adoption plan
  about: case
  clauses: [ERY-PAPERWORK-01, ERY-DEADLINE-03]
  schema:
    type: object
    description: The adoption plan, which is added to the Care Plan.
    additionalProperties: false
    required: [writtenOn]
    properties:
      writtenOn: { type: string, format: date, description: The date on the plan }
      planText: { <<: *text, description: "What it says, or where it is kept" }

- code: adoption_presentation
  title: Adoption presentation
  about: case
  clauses: [ERY-DEADLINE-04]
  schema:
    type: object
    description: The presentation of the case to the Adoption Panel or the Agency Decision Maker.
    additionalProperties: false
    required: [heldOn, heardBy]
    properties:
      heldOn: { type: string, format: date, description: Day of the presentation }
      heardBy: { type: string, enum: [adoption_panel, adoption_agency_decision_maker], description: Who considered the case }
