# The texts of the officer's reference, and the facts and code lists that it shows.

head: |
  # Rulebook reference

  The keys of a rulebook, the [facts](#facts) that the server supplies, and the [shared codes](#shared-codes). Start with [the tutorial](rulebook.md).
  Each example is from [one rulebook](../plugins/sdk/example/anytown.yaml) that the tests run. `permanence rulebook schema --reference` writes this page.

  A period is a whole number and `working_days`, `calendar_days`, `weeks`, `calendar_months` or `years`.

titles:
  Spec: Condition
  CodeEntry: Code
  QuorumNeed: Quorum
  FactDefinition: Entered fact
  Derived: Derived fact
  Moved: Moved date

before_facts: |

  ## Facts

  Declare any other fact under `facts`: no record gives it, so staff enter it by hand. A clause about a child has no facts of a sitting, a booking or a decision.
  Each panel also gives the lists of dates `heard_at_PANEL` and `agreed_at_PANEL`; add `_for_TYPE` for one type of request.

facts: [
  age, date_of_birth, service, looked_after, became_looked_after_on, left_care_on, legal_status, legal_status_started_on, interim_care_order_on, eligible_child_on,
  placement_type, provider_type, placement_started_on, placement_moves, matched, long_term_since, match_ended_on, permanence_achieved,
  reviews, first_statutory_review_on, second_statutory_review_on,
  shobpa_decision_on, placement_order_on, placement_order_revoked_on, matched_on, placed_for_adoption_on, returned_from_adopters_on,
  adoption_order_on, special_guardianship_order_on, child_arrangements_order_on,
  has_permanence_plan, option, option_chosen_on, permanence_plan_on, fallback_options,
  planning_meetings, single_assessment_completed_on, panel_decisions, recommended_on,
  panel_date, chair, present, request_type, hearing_about, requested_by, booked_on, documents, legal_advice, outcome, decided_on, decided_by,
  decided_outside_panel,
  ]

before_codes: |

  ## Shared codes

  Add your own under `codes`.

codes: [legal_statuses, options, placement_types, provider_types, legal_advice, outcomes, request_types, documents, roles]
