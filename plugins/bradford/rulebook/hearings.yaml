# What the Permanence Panel has heard and approved, for the rules in routes.yaml.

derived:
  approvals_count_from:
    means: The first day on which a panel decision can be about the current placement.
    date: placement_started_on
    offset: -3 calendar_months
    planned: true
  approvals_listed:
    means: The listed approvals of the Permanence Panel. An entry that does not name a panel counts.
    entries: [panel_decisions, panel_hearings]
    dated_by: &day [decided_on, heard_on]
    where: [{member: outcome, is: approved}, {not: {member: panel, is_not: permanence_panel}}]
    if_unknown: ignore
  day_of_outcome: {means: The day of the decision in the question., first_of: [decided_on, panel_date], if_unknown: ignore}
  is_panel_approval:
    means: Whether the decision in the question is an approval that the Permanence Panel has already given.
    holds:
      all:
        - {fact: outcome, is: approved}
        - not: {fact: panel, is_not: permanence_panel}
        - {fact: day_of_outcome, on_or_before: as_of}
    if_unknown: ignore

  # Long-term fostering (BRA-ROUTE-03).
  listed_match_approval_on:
    means: The day of the first listed approval of a fostering match.
    first: *day
    of: approvals_listed
    where: [{not: {member: request_type, is_not: permanent_fostering_match}}]
    if_unknown: ignore
  own_match_approval_on:
    means: The day of the decision in the question, if it approves a fostering match.
    first_of: [{when: {all: [{fact: is_panel_approval, is: true}, {fact: request_type, is: permanent_fostering_match}]}, fact: day_of_outcome}]
    if_unknown: ignore
  first_match_approval_on:
    means: The day of the first approval of a fostering match in the question.
    earliest: [listed_match_approval_on, own_match_approval_on]
    if_unknown: ignore
  fostering_permanent_from:
    means: The day from which the foster placement is permanent.
    first_of:
      - when: {all: [&not_stored {fact: facts_known_to, absent: true}, {fact: first_match_approval_on, known: true}]}
        fact: first_match_approval_on
      # The child has not moved to the approved carers yet.
      - when: {all: [{fact: placement_started_on, before: next_carers_approved_on}, {not: {fact: matched, is: true}}, {fact: request_type, absent: true}]}
      - match_approved_on
    if_unknown: ignore

  # Residential care (BRA-ROUTE-04).
  listed_residential_approval_on:
    means: The day of the first listed approval of a residential match.
    first: *day
    of: approvals_listed
    where: [{not: {member: request_type, is_not: residential_match}}]
    if_unknown: ignore
  residential_is_approved:
    means: Whether the panel has approved the residential placement.
    holds:
      any:
        - all: [&stored {fact: facts_known_to, absent: false}, {fact: residential_match_approved_on, known: true}]
        - all: [*not_stored, {fact: listed_residential_approval_on, known: true}]
        - all: [*not_stored, {fact: is_panel_approval, is: true}, {fact: request_type, is: residential_match}]
    if_unknown: ignore
  residential_is_long_term:
    means: Whether the residential placement is long-term, as recorded or by its actual or planned length.
    holds:
      any:
        - {fact: long_term_residential, is: true}
        - all:
            - {fact: long_term_residential, known: false}
            - not: {fact: placement_type, is_not: residential}
            - any:
                - {fact: planned_months, at_least: long_term_length.amount}
                - {fact: planned_end_on, on_or_after: &anniversary {fact: placement_started_on, offset: long_term_length}}
                - {fact: as_of, on_or_after: *anniversary}
    if_unknown: ignore

  # Discharge of a Care Order (BRA-ROUTE-06).
  day_of_proceedings: {means: The day on which proceedings were issued., date: proceedings_issued_on}
  discharge_issued_on:
    means: The day on which the application to discharge the Care Order is issued.
    first_of:
      - discharge_application_issued_on
      - {when: &about_discharge {not: {fact: request_type, is_not: care_order_discharge}}, fact: day_of_proceedings}
    if_unknown: ignore
  listed_discharge_hearing_on:
    means: The day of the first listed hearing on the discharge.
    first: *day
    of: [panel_decisions, panel_hearings]
    where: [{not: {member: request_type, is_not: care_order_discharge}}]
    planned: true
    if_unknown: ignore
  discharge_heard_in_time:
    means: Whether the panel heard the case by the day of issue. A stored hearing counts only in its own period of care.
    holds:
      any:
        - all: [*stored, {fact: discharge_heard_on, on_or_before: discharge_issued_on}]
        - all: [*not_stored, {fact: listed_discharge_hearing_on, on_or_before: discharge_issued_on}]
        - all: [*about_discharge, {fact: panel_date, on_or_before: discharge_issued_on}]
    if_unknown: ignore
