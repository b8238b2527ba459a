# Forms for the permanence plan in the Care Plan, the record of a review, comments on a plan.
# An incomplete form is accepted, and is flagged by the clause that requires the missing field.

forms:
- code: care_plan
  title: Care Plan
  about: case
  clauses: [ERY-RECORD-01, ERY-RECORD-03, ERY-RECORD-04, ERY-RECORD-05, ERY-RECORD-06, ERY-CHECKPOINT-06, ERY-PAPERWORK-02]
  schema:
    type: object
    description: The plan for permanence in the Care Plan. Fill in a new form when the plan changes to another option.
    additionalProperties: false
    properties:
      howAchieved: { type: string, maxLength: 4000, description: How permanence will be achieved }
      legalOrders:
        type: array
        maxItems: 20
        description: Orders that the plan needs, or no_order
        items: { type: string, pattern: '^[a-z0-9_]{1,80}$', examples: [no_order, care_order, placement_order, adoption_order, special_guardianship_order, child_arrangements_order] }
      timescale: { type: string, maxLength: 4000, description: When permanence is to be achieved }
      responsiblePeopleAndRoles:
        type: array
        maxItems: 100
        description: Who is responsible for carrying out the plan, and their roles
        items:
          type: object
          additionalProperties: false
          properties:
            name: { type: string, maxLength: 200 }
            role: { type: string, pattern: '^[a-z0-9_]{1,80}$', examples: [social_worker, team_manager, independent_reviewing_officer, supervising_social_worker, child, parent, foster_carer, professional] }
            responsibility: { type: string, maxLength: 4000 }
      contingencyPlan: { type: string, maxLength: 4000, description: What happens if the plan fails }
      parallelOptions: { type: string, maxLength: 4000, description: Options that are pursued in parallel }
      contactArrangements: { type: string, maxLength: 4000, description: How the child stays in touch with the people who matter }
      amendedOn: { type: string, format: date, description: When the Care Plan was amended }

- code: review_record
  title: Review record
  about: case
  clauses:
    [ERY-RECORD-02, ERY-RECORD-07, ERY-RECORD-08, ERY-RECORD-09, ERY-RECORD-10, ERY-RECORD-11, ERY-RECORD-12,
      ERY-CHECKPOINT-03, ERY-DECISION-01]
  schema:
    type: object
    description: The record of a statutory review. If the review endorses the plan, the record needs all six entries.
    additionalProperties: false
    dependentRequired: { discussedPlan: [heldOn], endorsedOption: [heldOn], discussedAdoptionPlan: [heldOn] }
    properties:
      heldOn: { type: string, format: date, description: "Which review it is, by its day among the care events" }
      discussedPlan: { type: boolean, description: Whether it looked at the permanence plan }
      endorsedOption:
        type: string
        enum: [return_home, family_and_friends, adoption, permanent_fostering, residential, early_permanence, fostering_for_adoption,
          special_guardianship, child_arrangements, staying_put, supported_independent_living, supported_lodgings, supported_tenancy,
          leaving_care_group_living, post_fostering_lodgings, care_order_with_move_to_sgo_or_cao]
        description: The option of the plan that it discussed and endorsed, if it endorsed one
      discussedAdoptionPlan: { type: boolean, description: Whether it looked at the adoption plan }
      attendees: &people
        type: array
        maxItems: 100
        description: Who was at the review and took part
        items:
          type: object
          additionalProperties: false
          required: [role]
          properties:
            role: { type: string, pattern: '^[a-z0-9_]{1,80}$', examples: [social_worker, team_manager, independent_reviewing_officer, supervising_social_worker, child, parent, foster_carer, professional] }
            name: { type: string, maxLength: 200 }
            summary: { type: string, maxLength: 4000 }
            views: { type: string, maxLength: 4000 }
      consultedNotPresent: { <<: *people, description: "Who was consulted but did not attend, with a summary of their views" }
      optionsConsidered:
        type: array
        maxItems: 20
        description: The options that were considered
        items:
          type: object
          additionalProperties: false
          required: [option]
          properties:
            option: { type: string, pattern: '^[a-z0-9_]{1,80}$', examples: [return_home, family_and_friends, special_guardianship, child_arrangements, adoption, permanent_fostering, residential] }
            reason: { type: string, maxLength: 4000 }
            outcome: { type: string, maxLength: 4000 }
      reasonsForOption: { type: string, maxLength: 4000, description: The reasons for the chosen option }
      weightGivenToViews: { type: string, maxLength: 4000, description: The weight given to the views of the child and of others }
      disagreements: { <<: *people, description: "Who disagreed, and with what" }

- code: plan_feedback
  title: Comment on the plan
  about: case
  clauses: [ERY-RECORD-13]
  schema:
    type: object
    description: One comment on the proposed plan for permanence.
    additionalProperties: false
    required: [from, comment]
    properties:
      from: { type: string, maxLength: 200, description: Who made the comment }
      receivedOn: { type: string, format: date, description: When it was received }
      comment: { type: string, maxLength: 4000, description: What it says }
