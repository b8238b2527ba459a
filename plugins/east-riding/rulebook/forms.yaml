# What people write down: the plan in the Care Plan, the record of a review, comments on a plan.
# Nothing is compulsory in them: what is left out is taken and flagged by the clause that asks for it.

forms:
- code: care_plan
  title: Care Plan, the plan for permanence in it
  about: case
  clauses: [ERY-RECORD-01, ERY-RECORD-03, ERY-RECORD-04, ERY-RECORD-05, ERY-RECORD-06, ERY-CHECKPOINT-06, ERY-PAPERWORK-02]
  schema:
    type: object
    additionalProperties: false
    properties:
      howAchieved: { type: string, maxLength: 4000, description: By what way permanence comes about }
      legalOrders:
        type: array
        maxItems: 20
        description: Orders that the plan needs, or no_order
        items: { type: string, pattern: '^[a-z0-9_]{1,80}$' }
      timescale: { type: string, maxLength: 4000, description: By when }
      responsiblePeopleAndRoles:
        type: array
        maxItems: 100
        description: Who carries the plan out, and the part of each
        items:
          type: object
          additionalProperties: false
          properties:
            name: { type: string, maxLength: 200 }
            role: { type: string, pattern: '^[a-z0-9_]{1,80}$' }
            responsibility: { type: string, maxLength: 4000 }
      contingencyPlan: { type: string, maxLength: 4000, description: What happens if the plan fails }
      parallelOptions: { type: string, maxLength: 4000, description: What runs beside the plan }
      contactArrangements: { type: string, maxLength: 4000, description: How the child stays in touch with the people who matter }
      amendedOn: { type: string, format: date, description: When the Care Plan was amended }

- code: review_record
  title: Record of a statutory review; one that endorses the plan has all six entries
  about: case
  clauses:
    [ERY-RECORD-02, ERY-RECORD-07, ERY-RECORD-08, ERY-RECORD-09, ERY-RECORD-10, ERY-RECORD-11, ERY-RECORD-12,
      ERY-CHECKPOINT-03, ERY-DECISION-01]
  schema:
    type: object
    additionalProperties: false
    dependentRequired: { discussedPlan: [heldOn], endorsedOption: [heldOn], discussedAdoptionPlan: [heldOn] }
    properties:
      heldOn: { type: string, format: date, description: "Which review it is, by its day among the care events" }
      discussedPlan: { type: boolean, description: Whether it looked at the permanence plan }
      endorsedOption:
        type: string
        enum: [return_home, family_and_friends, adoption, permanent_fostering, residential, early_permanence]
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
            role: { type: string, pattern: '^[a-z0-9_]{1,80}$' }
            name: { type: string, maxLength: 200 }
            summary: { type: string, maxLength: 4000 }
            views: { type: string, maxLength: 4000 }
      consultedNotPresent: *people
      optionsConsidered:
        type: array
        maxItems: 20
        description: The options that were weighed
        items:
          type: object
          additionalProperties: false
          required: [option]
          properties:
            option: { type: string, pattern: '^[a-z0-9_]{1,80}$' }
            reason: { type: string, maxLength: 4000 }
            outcome: { type: string, maxLength: 4000 }
      reasonsForOption: { type: string, maxLength: 4000, description: Why it came to this option }
      weightGivenToViews: { type: string, maxLength: 4000, description: What the views of the child and of others counted for }
      disagreements: *people

- code: plan_feedback
  title: Comment on the proposed plan
  about: case
  clauses: [ERY-RECORD-13]
  schema:
    type: object
    additionalProperties: false
    required: [from, comment]
    properties:
      from: { type: string, maxLength: 200, description: Whose comment it is }
      receivedOn: { type: string, format: date, description: When it came }
      comment: { type: string, maxLength: 4000, description: What it says }
