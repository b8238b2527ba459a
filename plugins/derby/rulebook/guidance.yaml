# Good practice for panel members, and a prompt for agency carers.

clauses:
- id: DER-GUIDANCE-01
  at: "Appendix 1, opening para"
  topic: guidance
  kind: text
  says: >-
    Permanence planning looks for the option that best meets the child's needs, and takes account of the child's wishes.

- id: DER-GUIDANCE-02
  at: "Appendix 1, list, item 1"
  topic: guidance
  kind: text
  says: The panel uses the assessment to consider how the child will achieve stability.

- id: DER-GUIDANCE-03
  at: "Appendix 1, list, item 2"
  topic: guidance
  kind: text
  says: >-
    Long-term stability means staying in one home and family, in the same community and culture, with lasting
    relationships.

- id: DER-GUIDANCE-04
  at: "Appendix 1, list, item 3"
  topic: guidance
  kind: text
  says: >-
    Stability in the shorter term also matters. Uncertainty, separations and changes of school harm a child's
    attachments.

- id: DER-GUIDANCE-05
  at: "Appendix 1, list, item 4"
  topic: guidance
  kind: text
  says: >-
    School, the wider family, hobbies, friends and support for the carers help to prevent a placement from breaking
    down.

- id: DER-GUIDANCE-06
  at: "Appendix 1, list, item 5"
  topic: guidance
  kind: text
  says: >-
    Good practice is to listen to the child, support the relationship with the carer, plan family time carefully and
    help in a crisis. Staff keep an open mind about carers who want to adopt.

- id: DER-GUIDANCE-07
  at: "Appendix 1, list, item 6"
  topic: guidance
  kind: text
  says: Adoption becomes less likely as a child gets older.

- id: DER-GUIDANCE-08
  at: "Appendix 1, list, item 7"
  topic: guidance
  kind: text
  says: It is harder to find one placement that suits every child in a large sibling group.

- id: DER-GUIDANCE-09
  at: "Permanency Panel, first list, item 4"
  topic: record
  kind: data
  says: For each item, the panel can record which points of good practice it considered, and add a comment.
  held_in:
    - form: { form: good_practice_note, fields: [requestType, panelDate, consideredPoints, comment] }
  values:
    per_item: true
    fields: [considered_points, comment]
    points:
      - DER-GUIDANCE-02
      - DER-GUIDANCE-03
      - DER-GUIDANCE-04
      - DER-GUIDANCE-05
      - DER-GUIDANCE-06
      - DER-GUIDANCE-07
      - DER-GUIDANCE-08

- id: DER-GUIDANCE-10
  at: "Appendix 3, suggested notes"
  topic: guidance
  kind: rule
  says: >-
    Agency carers who are considering permanence are asked whether they would transfer to Derby, with an allowance that
    matches their agency's.
  reading: >-
    The policy lists this as a suggestion and refers to an agency's offer. So it is a prompt for agency carers only, and
    never an error.
  values:
    prompts: [invite_transfer_to_council, offer_matching_allowance]

forms:
  # One for each item.
  - code: good_practice_note
    title: Good practice considered for an item
    about: case
    clauses: [DER-GUIDANCE-09, DER-ROLE-06]
    schema:
      type: object
      additionalProperties: false
      properties:
        requestType:
          type: string
          enum: [permanent_fostering_match, special_guardianship_support, staying_put]
          description: "The item's request type"
        panelDate: { type: string, format: date, description: "The item's sitting" }
        consideredPoints:
          type: array
          uniqueItems: true
          maxItems: 7
          items:
            type: string
            enum: [DER-GUIDANCE-02, DER-GUIDANCE-03, DER-GUIDANCE-04, DER-GUIDANCE-05, DER-GUIDANCE-06, DER-GUIDANCE-07,
              DER-GUIDANCE-08]
          description: The points of Appendix 1 that were considered
        comment: { type: string, maxLength: 4000, description: Any remark }

rules:
  - clauses: [DER-GUIDANCE-10]
    when:
      all:
        - not: { fact: request_type, is_not: permanent_fostering_match }
        - { fact: provider_type, is: ifa }
        - not: { fact: hearing_about, is: next_carers }
    otherwise: { prompts: [] }
    rule:
      lookup:
        rows: [{ gives: { prompts: [invite_transfer_to_council, offer_matching_allowance] } }]

  # A booked match shows that the carers are considering permanence.
  - clauses: [DER-GUIDANCE-10]
    concerns: &agency_match { all: [{ fact: match_first_booked_on, known: true }, { fact: provider_type, is: ifa }] }
    when: *agency_match
    creates: { kind: action, occasion: match_first_booked_on }
    rule:
      create_actions:
        actions:
          - { action: invite_transfer_to_council, responsible: social_worker, responsible_assumed: true }
          - { action: offer_matching_allowance, responsible: social_worker, responsible_assumed: true }
