# The panel's possible outcomes, and who makes the decision.

clauses:
- id: ERY-DECISION-02
  at: 'Public page "Permanency Panel", business list, items 1 and 3'
  topic: decision
  says: >-
    The panel makes recommendations or gives advice. The Head of Children's Social Care decides whether the council supports
    an application.
  reading: >-
    The source only says "recommend" and "advise", so the outcome codes are defined by this rulebook. The Head is treated as
    the decision maker because recommendations are addressed to that post. The Head may depart from the recommendation, and
    has an open task until the decision is recorded, with the recommendation or separately. A decision that does not name
    its decision maker is refused, and the answer says that this cannot be known. To put an item off, the chair defers or
    adjourns its booking.
  values:
    panel_outcomes:
      special_guardianship_application: [recommend_support, recommend_not_support]
      child_arrangements_application: [recommend_support, recommend_not_support]
      special_guardianship_support: [advice_given]
      child_arrangements_support: [advice_given]
      permanence_option_advice: [advice_given]
    decision_maker: [head_of_childrens_social_care]
    decisions: [supported, not_supported]
    error: [outcome_not_allowed, decision_maker_not_authorised]
  rules:
    # The panel's recommendation or advice.
    - when:
        not: &the_heads_own
          all:
            - { fact: decided_by, is: head_of_childrens_social_care }
            - not:
                fact: request_type
                is: [special_guardianship_support, child_arrangements_support, permanence_option_advice]
      rule:
        closed_list:
          fact: outcome
          allowed: [recommend_support, recommend_not_support, advice_given]
          allowed_by:
            fact: request_type
            lists:
              special_guardianship_application: [recommend_support, recommend_not_support]
              child_arrangements_application: [recommend_support, recommend_not_support]
              special_guardianship_support: [advice_given]
              child_arrangements_support: [advice_given]
              permanence_option_advice: [advice_given]
          error: outcome_not_allowed
          returns: { accepted: accepted, error: error }
    # The Head's decision, recorded with the recommendation or separately.
    - when: *the_heads_own
      rule:
        closed_list:
          fact: outcome
          allowed: [recommend_support, recommend_not_support, supported, not_supported]
          error: outcome_not_allowed
          returns: { accepted: accepted, error: error }
    - rule:
        closed_list:
          fact: decision
          allowed: [supported, not_supported]
          error: outcome_not_allowed
          returns: { accepted: accepted, error: error }
    # Advice needs no decision after it.
    - when:
        any:
          - { fact: request_type, recorded: false }
          - { fact: request_type, is: [special_guardianship_application, child_arrangements_application] }
          - { fact: decision, none: false }
      rule:
        closed_list:
          fact: decided_by
          allowed: [head_of_childrens_social_care]
          needed_when: { fact: decision, none: false }
          error: decision_maker_not_authorised
          returns: { accepted: accepted, error: error }
    # A stored recommendation waits for the Head, also if it was sent as the item's decision.
    - also: [follow_up]
      concerns: &only_recommended
        all:
          - { fact: has_social_worker, absent: false }
          - { fact: outcome, is: [recommend_support, recommend_not_support] }
          - { fact: decision, none: true }
          - not: { fact: decided_by, is: head_of_childrens_social_care }
      when: *only_recommended
      responsible: head_of_childrens_social_care
      message: The panel has recommended, and the Head of Children's Social Care decides.
      rule:
        create_actions:
          actions:
            - action: obtain_decision
              responsible: head_of_childrens_social_care
              with: { operation: recordDecision }
