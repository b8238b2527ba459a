# Good practice for panel members, and a prompt for agency carers.

clauses:
- id: DER-GUIDANCE-01
  at: "Appendix 1, opening para"
  topic: guidance
  kind: text
  says: "Planning looks for what this one child needs most, with the child's own wishes in the scales."

- id: DER-GUIDANCE-02
  at: "Appendix 1, list, item 1"
  topic: guidance
  kind: text
  says: "The panel reads the assessment with one question: where will stability come from?"

- id: DER-GUIDANCE-03
  at: "Appendix 1, list, item 2"
  topic: guidance
  kind: text
  says: "Stability in the long run means one home and family, one community and culture, and relationships that last."

- id: DER-GUIDANCE-04
  at: "Appendix 1, list, item 3"
  topic: guidance
  kind: text
  says: >-
    Stability in the meantime counts as well: each uncertain spell, parting or change of school wears attachments
    down.

- id: DER-GUIDANCE-05
  at: "Appendix 1, list, item 4"
  topic: guidance
  kind: text
  says: "School, wider family, hobbies, friends and backing for carers keep a placement together."

- id: DER-GUIDANCE-06
  at: "Appendix 1, list, item 5"
  topic: guidance
  kind: text
  says: >-
    Hear the child, nurture the bond with the carer, plan family time with care, stand by in a crisis, and keep an
    open mind about carers who want to adopt.

- id: DER-GUIDANCE-07
  at: "Appendix 1, list, item 6"
  topic: guidance
  kind: text
  says: Adoption becomes less likely with each year of age.

- id: DER-GUIDANCE-08
  at: "Appendix 1, list, item 7"
  topic: guidance
  kind: text
  says: "For many siblings together, one home that suits them all is hard to find."

- id: DER-GUIDANCE-09
  at: "Permanency Panel, first list, item 4"
  topic: record
  kind: data
  says: "With each item the panel can note which points of good practice it weighed, and any remark."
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
    Agency carers who think of staying for good are asked whether they would come over to Derby, with an allowance
    to match their agency's.
  reading: "It stands under suggestions and speaks of an agency's offer: a prompt for agency carers, never an error."
  values:
    prompts: [invite_transfer_to_council, offer_matching_allowance]

forms:
  # One for each item.
  - code: good_practice_note
    title: Good practice weighed with an item
    about: case
    clauses: [DER-GUIDANCE-09, DER-ROLE-06]
    schema:
      type: object
      additionalProperties: false
      properties:
        requestType:
          type: string
          enum: [permanent_fostering_match, special_guardianship_support, staying_put]
          description: "The item's kind of case"
        panelDate: { type: string, format: date, description: "The item's sitting" }
        consideredPoints:
          type: array
          uniqueItems: true
          maxItems: 7
          items:
            type: string
            enum: [DER-GUIDANCE-02, DER-GUIDANCE-03, DER-GUIDANCE-04, DER-GUIDANCE-05, DER-GUIDANCE-06, DER-GUIDANCE-07,
              DER-GUIDANCE-08]
          description: The points of Appendix 1 that were weighed
        comment: { type: string, maxLength: 4000, description: Any remark }

rules:
  - clauses: [DER-GUIDANCE-10]
    when:
      all:
        - not: { fact: request_type, is_not: permanent_fostering_match }
        - { fact: provider_type, is: ifa }
    otherwise: { prompts: [] }
    rule:
      lookup:
        rows: [{ gives: { prompts: [invite_transfer_to_council, offer_matching_allowance] } }]

  # A booked match shows that the carers think of staying for good.
  - clauses: [DER-GUIDANCE-10]
    concerns: &agency_match { all: [{ fact: match_first_booked_on, known: true }, { fact: provider_type, is: ifa }] }
    when: *agency_match
    creates: { kind: action, occasion: match_first_booked_on }
    rule:
      create_actions:
        actions:
          - { action: invite_transfer_to_council, responsible: social_worker, responsible_assumed: true }
          - { action: offer_matching_allowance, responsible: social_worker, responsible_assumed: true }
