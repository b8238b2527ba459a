# What the panel may say, and who decides.

# ERY-DECISION-02
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: the chair of the panel cannot decide
  facts:
    request_type: special_guardianship_application
    outcome: recommend_support
    decision: supported
    decided_by: panel_chair
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: the Head can, and may differ
  facts:
    request_type: child_arrangements_application
    outcome: recommend_support
    decision: not_supported
    decided_by: head_of_childrens_social_care
  results: { accepted: true, error: null }
  findings: []
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: the Head decides alone
  facts:
    request_type: special_guardianship_application
    outcome: supported
    decided_by: head_of_childrens_social_care
  results: { accepted: true, error: null }
  findings: []
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: the panel cannot decide
  facts: { request_type: special_guardianship_application, outcome: supported }
  results: { accepted: false, error: outcome_not_allowed }
  findings: [outcome_not_allowed]
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: advice has no decision after it
  facts:
    request_type: special_guardianship_support
    outcome: supported
    decided_by: head_of_childrens_social_care
  results: { accepted: false, error: outcome_not_allowed }
  findings: [outcome_not_allowed]
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: the panel does not approve
  facts: { request_type: special_guardianship_application, outcome: approved }
  results: { accepted: false, error: outcome_not_allowed }
  findings: [outcome_not_allowed]
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: on support it only advises
  facts: { request_type: special_guardianship_support, outcome: recommend_support }
  results: { accepted: false, error: outcome_not_allowed }
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: advice
  facts: { request_type: permanence_option_advice, outcome: advice_given, decided_by: panel_chair }
  results: { accepted: true }
  findings: []
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: both wrong, the outcome first
  facts: { request_type: child_arrangements_application, outcome: advice_given, decided_by: panel_chair }
  results: { accepted: false, error: outcome_not_allowed }
  findings: [outcome_not_allowed, decision_maker_not_authorised]
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: a decision is for or against
  facts:
    request_type: child_arrangements_application
    outcome: recommend_support
    decision: deferred
    decided_by: head_of_childrens_social_care
  results: { accepted: false, error: outcome_not_allowed }
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: it is missing who decided
  facts: { request_type: special_guardianship_application, outcome: recommend_support, decision: supported }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
  certainty: cannot_be_known
- clause: ERY-DECISION-02
  as_of: 2025-09-09
  about: the recommendation alone, before anyone has decided
  facts: { request_type: child_arrangements_application, outcome: recommend_not_support }
  results: { accepted: true, error: null }
  findings: []
