# Which forum a plan goes to.

derived:
  orders_sought_by_carer:
    means: The number of Child Arrangements or Special Guardianship Orders in the plan for which the carer applies.
    count: legal_orders
    where:
      - any:
          - { member: order, is: &carers_orders [child_arrangements_order, special_guardianship_order] }
          - { member: entry, is: *carers_orders }
      - any:
          - member: applicant
            is: &carers [aunt, carer, current_carer, extended_family_member, family_friend, foster_carer, grandfather,
              grandmother, grandparent, other_significant_person, previous_carer, sibling, uncle]
          - all: [ { member: applicant, recorded: false }, { fact: applicant, is: *carers } ]
          - all: [ { member: applicant, recorded: false }, { fact: applicant, recorded: false }, { not: { fact: carer_applies, is: false } } ]
    if_unknown: ignore
  carers_order_first_endorsed_on:
    means: The day of the first review that endorsed the plan once it named a carer's order.
    first: date
    of: carers_plan_endorsements
    where: [ { not: { member: date, before: carers_order_named_on } } ]
    if_unknown: ignore
  carers_order_planned_on:
    means: The day from which the plan has named a carer's order, while no record here shows a review that endorsed it since.
    first_of:
      - when: { fact: option, is: &other_options [return_home, adoption, residential, early_permanence] }
      - when: { fact: endorsing_review_on, on_or_after: carers_order_named_on }
      - carers_order_named_on
      - when: { fact: endorsing_review_on, on_or_after: option_chosen_on }
      - { when: &order_as_option { fact: option, is: [special_guardianship, child_arrangements] }, fact: option_chosen_on }
    if_unknown: ignore
  carers_order_endorsed_on:
    means: The day from which the plan has to go to the Permanency Panel. A review that endorses it again does not change it.
    first_of: [carers_order_first_endorsed_on, carers_order_planned_on, endorsing_review_on]
    if_unknown: ignore
  heard_for_former_carers:
    means: Whether the Permanency Panel has only considered an application by carers whom the child has left.
    holds:
      all:
        - { fact: heard_for_any_carers, is: true }
        - any:
            - all: [ { fact: option, is: permanent_fostering }, { fact: heard_for_present_carers, recorded: false } ]
            - all: [ { fact: option, is: family_and_friends }, { fact: heard_for_relatives, recorded: false } ]
    if_unknown: ignore

clauses:
- id: ERY-ROUTE-01
  at: "List B, item 3 and List D (procedure), step 9"
  topic: route
  says: A plan for adoption goes to the Adoption Panel or to the Agency Decision Maker.
  reading: >-
    Other procedures decide which of the two, so either is accepted. A child with a plan for adoption may still come to the
    Permanency Panel for advice on the option.
  values:
    forum: [adoption_panel, adoption_agency_decision_maker]
  rules:
    - also: [booking]
      when: { fact: option, is: adoption }
      message: A plan for adoption goes to the Adoption Panel or the Agency Decision Maker and not to another forum.
      rule:
        lookup:
          rows:
            - when:
                all:
                  - any:
                      - all: [ { fact: forum, none: false }, { not: { fact: forum, has: adoption_panel } } ]
                      - all: [ { fact: forum, recorded: false }, { fact: panel, is_not: adoption_panel } ]
                  - not: { fact: forum, has: adoption_agency_decision_maker }
                  - not: { fact: panel, is: adoption_agency_decision_maker }
                  - not: { fact: request_type, is: permanence_option_advice }
              gives: { required_forum: [adoption_panel, adoption_agency_decision_maker] }
              flag: wrong_forum
          otherwise: { required_forum: [adoption_panel, adoption_agency_decision_maker] }
      otherwise: { required_forum: [] }

- id: ERY-ROUTE-02
  at: "List B, item 4 and List D (procedure), step 10"
  topic: route
  says: >-
    A plan that depends on the carer applying for a Child Arrangements Order or a Special Guardianship Order goes to the
    Permanency Panel.
  reading: >-
    The procedure sets no time limit. The flag is raised from when a review endorses the plan until the panel has considered
    it. The case system has the minutes of each review, so without a record here it is raised from the day on which the plan
    names the order. The carer is assumed to be the applicant unless another applicant is named. A plan with another option, or an
    application by new carers, goes to the panel again.
  values:
    orders: [child_arrangements_order, special_guardianship_order]
    required_forum: [permanence_panel]
  when:
    any:
      - &from_the_plan { fact: carers_order_planned_on, recorded: true }
      - all:
          - any: [ { fact: endorsing_review_on, none: false }, { fact: plan_endorsed, is: true } ]
          - not: { fact: option_endorsed, is: *other_options }
  requires:
    any:
      - all: [ { fact: orders_sought_by_carer, at_most: 0 }, { not: *order_as_option } ]
      # The server gives the date of the last hearing under these two names, even if it was about another request.
      - all:
          - { fact: presented_to_permanence_panel_on, none: false }
          - not: { fact: presented_to_permanence_panel_on, among: last_heard_on }
      - all: [ { fact: presented_at_panel_on, none: false }, { not: { fact: presented_at_panel_on, among: last_heard_on } } ]
      - all:
          - any: [ { fact: legal_orders, has: child_arrangements_order }, { fact: option, is: child_arrangements } ]
          - { fact: applications_heard, has: child_arrangements_application }
          - &same_carers { not: { fact: heard_for_former_carers, is: true } }
      - all:
          - any: [ { fact: legal_orders, has: special_guardianship_order }, { fact: option, is: special_guardianship } ]
          - { fact: applications_heard, has: special_guardianship_application }
          - *same_carers
  after_care: true
  flag: permanence_panel_presentation_missing
  responsible: social_worker
  message: The plan depends on an order that the carer applies for, and the Permanency Panel has not considered it.
  matter: carers_order_panel
  next_step: Present the plan to the Permanency Panel.
  book_as: [special_guardianship_application, child_arrangements_application]
  since: carers_order_endorsed_on
  long:
    if_unknown: ignore
    step: once
    settled_by: [presented_to_permanence_panel_on]
    certain_when: { any: [ { fact: option_endorsed, none: false }, *from_the_plan ] }
    drift_ends_when: { fact: has_recorded_plan, is: false }
  rules:
    - rule:
        lookup:
          rows:
            - when: { any: [ { fact: orders_sought_by_carer, at_least: 1 }, *order_as_option ] }
              gives: { required_forum: [permanence_panel] }
          otherwise: { required_forum: [] }

- id: ERY-ROUTE-03
  at: "Whole document (silence)"
  topic: route
  says: >-
    The procedure names no panel for a return home, residential care, or long-term fostering without an order for the carer.
    The statutory review endorses these plans.
  reading: >-
    The procedure is silent, so no panel is required. The Permanency Panel may still advise on any looked-after child.
  values:
    options: [return_home, residential, permanent_fostering]
    required_forum: []
  held_in:
    - values: { names: [options, required_forum] }
