# The permanence plan and what surrounds it.

# ERY-DEADLINE-02: 35 working days
- clause: ERY-DEADLINE-02
  as_of: 2025-04-23
  about: Good Friday and Easter Monday fall inside; the last day
  facts: { became_looked_after_on: 2025-03-03, single_assessment_completed_on: null }
  results: { due_date: 2025-04-23, status: open }
  findings: []
- clause: ERY-DEADLINE-02
  as_of: 2025-04-24
  about: the day after
  facts: { became_looked_after_on: 2025-03-03, single_assessment_completed_on: null }
  results: { due_date: 2025-04-23, status: overdue }
  findings: [single_assessment_overdue]
  certainty: certain
- clause: ERY-DEADLINE-02
  as_of: 2025-04-24
  about: nothing known of an assessment
  facts: { became_looked_after_on: 2025-03-03 }
  findings: [single_assessment_overdue]
  certainty: cannot_be_known
- clause: ERY-DEADLINE-02
  as_of: 2025-06-01
  about: finished on the last day
  facts: { became_looked_after_on: 2025-03-03, single_assessment_completed_on: 2025-04-23 }
  results: { status: completed_on_time }
  findings: []
- clause: ERY-DEADLINE-02
  as_of: 2025-06-01
  about: finished late is history
  facts: { became_looked_after_on: 2025-03-03, single_assessment_completed_on: 2025-04-24 }
  results: { status: completed_late }
  findings: []
- clause: ERY-DEADLINE-02
  as_of: 2025-12-31
  about: Christmas, Boxing Day and New Year's Day fall inside
  facts: { became_looked_after_on: 2025-11-28 }
  results: { due_date: 2026-01-21, status: open }
- clause: ERY-DEADLINE-02
  as_of: 2025-03-10
  about: came into care on a Saturday
  facts: { became_looked_after_on: 2025-03-01 }
  results: { due_date: 2025-04-22, status: open }
- clause: ERY-DEADLINE-02
  as_of: 2026-12-10
  about: the substitute day after Christmas 2026
  facts: { became_looked_after_on: 2026-12-01 }
  results: { due_date: 2027-01-22 }
- clause: ERY-DEADLINE-02
  as_of: 2025-03-10
  about: the day is not known
  facts: {}
  results: { due_date: null, status: not_known }
  findings: []
- clause: ERY-DEADLINE-02
  as_of: 2025-04-30
  about: an assessment of tomorrow does not exist
  facts: { became_looked_after_on: 2025-03-03, single_assessment_completed_on: 2025-05-01 }
  results: { status: overdue }
  findings: [single_assessment_overdue]

# ERY-CHECKPOINT-01: a plan by the second review
- clause: ERY-CHECKPOINT-01
  as_of: 2025-05-20
  about: dated the day of the review
  facts: { second_statutory_review_on: 2025-05-20, permanence_plan_on: 2025-05-20 }
  findings: []
- clause: ERY-CHECKPOINT-01
  as_of: 2025-05-21
  about: dated the day after does not undo the gap
  facts: { second_statutory_review_on: 2025-05-20, permanence_plan_on: 2025-05-21 }
  findings: [plan_missing_at_second_review]
  certainty: certain
- clause: ERY-CHECKPOINT-01
  as_of: 2025-05-20
  about: none at all
  facts: { second_statutory_review_on: 2025-05-20, permanence_plan_on: null }
  findings: [plan_missing_at_second_review]
- clause: ERY-CHECKPOINT-01
  as_of: 2025-05-19
  about: the review is still to come
  facts: { second_statutory_review_on: 2025-05-20, permanence_plan_on: null }
  findings: []
- clause: ERY-CHECKPOINT-01
  as_of: 2025-05-20
  about: nothing known of a plan
  facts: { second_statutory_review_on: 2025-05-20 }
  findings: [plan_missing_at_second_review]
  certainty: cannot_be_known
- clause: ERY-CHECKPOINT-01
  as_of: 2025-05-20
  about: it is known that there is no plan
  facts: { second_statutory_review_on: 2025-05-20, has_permanence_plan: false }
  findings: [plan_missing_at_second_review]
  certainty: certain
- clause: ERY-CHECKPOINT-01
  as_of: 2025-05-21
  about: the second review identified by its number
  facts: { review_number: 2, review_on: 2025-05-20, permanence_plan_on: 2025-05-21 }
  findings: [plan_missing_at_second_review]

# ERY-RECORD-01: the four details
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: two of four
  facts: { how_achieved: With the present carers., timescale: By March 2026. }
  results: { missing_fields: [legal_orders, responsible_people_and_roles] }
  findings: [plan_incomplete]
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: that no order is needed is an answer
  facts:
    how_achieved: With the present carers.
    timescale: By March 2026.
    legal_orders: [no_order]
    responsible_people_and_roles: [{ name: Ada Invented, role: social_worker }]
  results: { missing_fields: [] }
  findings: []
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: an empty list of orders is a gap
  facts: { how_achieved: At home., timescale: By March 2026., legal_orders: [], responsible_people_and_roles: All. }
  results: { missing_fields: [legal_orders] }
  findings: [plan_incomplete]
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: blank words are no answer
  facts: { how_achieved: "  ", timescale: By March 2026., legal_orders: [care_order], responsible_people_and_roles: All. }
  results: { missing_fields: [how_achieved] }
  findings: [plan_incomplete]
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: the Care Plan as one record
  facts: { care_plan: { how_achieved: At home., legal_orders: [no_order], timescale: By March 2026. } }
  results: { missing_fields: [responsible_people_and_roles] }
  findings: [plan_incomplete]
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: the fields that are filled in, by name
  facts: { care_plan: [how_achieved, legal_orders, timescale, responsible_people_and_roles] }
  results: { missing_fields: [] }
  findings: []
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: a timescale is a day that lies ahead
  facts: { how_achieved: At home., timescale: 2025-12-01, legal_orders: [no_order], responsible_people_and_roles: All. }
  results: { missing_fields: [] }
  findings: []
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: a no is a gap
  facts: { how_achieved: true, timescale: true, legal_orders: [care_order], responsible_people_and_roles: false }
  results: { missing_fields: [responsible_people_and_roles] }
  findings: [plan_incomplete]
- clause: ERY-RECORD-01
  as_of: 2025-05-20
  about: an order outside the examples, and parts in words
  facts:
    how_achieved: With the present carers.
    timescale: By March 2026.
    legal_orders: [family_assistance_order]
    responsible_people_and_roles: [{ person: Ada Invented, role: Leads the plan. }]
  results: { missing_fields: [] }
  findings: []

# ERY-CHECKPOINT-06: the detailed plan
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: residential care without contact arrangements
  facts: { option: residential, contingency_plan: Another home., parallel_options: None needed., legal_orders: [care_order] }
  results: { missing_fields: [contact_arrangements] }
  findings: [detailed_plan_incomplete]
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: going home needs neither contact nor orders
  facts: { option: return_home, contingency_plan: With an aunt., parallel_options: With an aunt. }
  results: { missing_fields: [] }
  findings: []
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: nothing but the option
  facts: { option: adoption }
  results: { missing_fields: [contingency_plan, parallel_options, contact_arrangements, legal_orders] }
  findings: [detailed_plan_incomplete]
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: a dated contingency plan, and no order needed
  facts:
    option: family_and_friends
    contingency_plan_on: 2025-05-01
    parallel_options: not_needed
    contact_arrangements: Every second Sunday.
    legal_orders: [no_order]
  results: { missing_fields: [] }
  findings: []
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: the detailed plan as one record
  facts: { option: permanent_fostering, detailed_plan: { contingency_plan: Another home., parallel_options: none } }
  results: { missing_fields: [contact_arrangements, legal_orders] }
  findings: [detailed_plan_incomplete]
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: a bare no gives no reason and is a gap
  facts: { option: residential, contingency_plan: true, parallel_options: true, contact_arrangements: false, legal_orders: [care_order] }
  results: { missing_fields: [contact_arrangements] }
  findings: [detailed_plan_incomplete]
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: a home elsewhere, whichever option it is
  facts: { alternative_placement: true, contingency_plan: Another home., parallel_options: None needed. }
  results: { missing_fields: [contact_arrangements, legal_orders] }
  findings: [detailed_plan_incomplete]

# ERY-CHECKPOINT-07: the Team Manager
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-12
  about: endorsed by a social worker only
  facts: { permanence_plan_on: 2025-05-12, endorsed_by_role: social_worker }
  findings: [plan_not_endorsed_by_team_manager]
  certainty: certain
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-12
  about: by the Team Manager
  facts: { permanence_plan_on: 2025-05-12, endorsed_by_role: team_manager }
  findings: []
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-12
  about: by both
  facts: { permanence_plan_on: 2025-05-12, endorsed_by_role: [social_worker, team_manager] }
  findings: []
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-12
  about: by no one
  facts: { permanence_plan_on: 2025-05-12, endorsed_by_role: null }
  findings: [plan_not_endorsed_by_team_manager]
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-11
  about: there is no plan yet
  facts: { permanence_plan_on: 2025-05-12, endorsed_by_role: null }
  findings: []
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-12
  about: nothing known of an endorsement
  facts: { permanence_plan_on: 2025-05-12 }
  findings: [plan_not_endorsed_by_team_manager]
  certainty: cannot_be_known
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-11
  about: there is no plan yet, even with an endorsement
  facts: { permanence_plan_on: 2025-05-12, endorsed_by_role: social_worker }
  findings: []
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-12
  about: a plan that no one endorsed, of any date
  facts: { endorsed_by_role: null }
  findings: [plan_not_endorsed_by_team_manager]
- clause: ERY-CHECKPOINT-07
  as_of: 2025-05-12
  about: to be endorsed tomorrow
  facts: { permanence_plan_on: 2025-05-12, endorsed_by: [{ role: team_manager, endorsed_on: 2025-05-13 }] }
  findings: [plan_not_endorsed_by_team_manager]

# ERY-CHECKPOINT-04: a contingency plan
- clause: ERY-CHECKPOINT-04
  as_of: 2025-03-10
  about: from the day of the finding
  facts: { parents_unlikely_to_change_on: 2025-03-10, contingency_plan_on: null }
  findings: [contingency_plan_missing]
  certainty: certain
- clause: ERY-CHECKPOINT-04
  as_of: 2025-03-09
  about: the day before
  facts: { parents_unlikely_to_change_on: 2025-03-10, contingency_plan_on: null }
  findings: []
- clause: ERY-CHECKPOINT-04
  as_of: 2025-03-20
  about: made
  facts: { parents_unlikely_to_change_on: 2025-03-10, contingency_plan_on: 2025-03-20 }
  findings: []
- clause: ERY-CHECKPOINT-04
  as_of: 2025-03-19
  about: not made yet
  facts: { parents_unlikely_to_change_on: 2025-03-10, contingency_plan_on: 2025-03-20 }
  findings: [contingency_plan_missing]
- clause: ERY-CHECKPOINT-04
  as_of: 2025-03-19
  about: an older contingency plan will do
  facts: { parents_unlikely_to_change_on: 2025-03-10, contingency_plan_on: 2025-02-01 }
  findings: []
- clause: ERY-CHECKPOINT-04
  as_of: 2025-03-19
  about: no such finding
  facts: { contingency_plan_on: null }
  findings: []
- clause: ERY-CHECKPOINT-04
  as_of: 2025-03-10
  about: nothing known of a contingency plan
  facts: { parents_unlikely_to_change_on: 2025-03-10 }
  findings: [contingency_plan_missing]
  certainty: cannot_be_known

# ERY-CHECKPOINT-05: two plans side by side
- clause: ERY-CHECKPOINT-05
  as_of: 2025-03-10
  about: a rehabilitation plan without dates, and no beginning of the other
  facts: { twin_track: true, rehabilitation_plan_with_timescales: false, parents_informed_of_parallel_plans_on: 2025-03-01 }
  results: { missing_elements: [rehabilitation_plan_with_timescales, alternative_plan_elements] }
  findings: [twin_track_incomplete]
- clause: ERY-CHECKPOINT-05
  as_of: 2025-03-10
  about: all three
  facts:
    twin_track: true
    rehabilitation_plan_with_timescales: true
    alternative_plan_elements: [family_finding_started]
    parents_informed_of_parallel_plans_on: 2025-03-10
  results: { missing_elements: [] }
  findings: []
- clause: ERY-CHECKPOINT-05
  as_of: 2025-03-09
  about: the parents are informed tomorrow
  facts:
    twin_track: true
    rehabilitation_plan_with_timescales: true
    alternative_plan_elements: [family_finding_started]
    parents_informed_of_parallel_plans_on: 2025-03-10
  results: { missing_elements: [parents_informed_of_parallel_plans_on] }
  findings: [twin_track_incomplete]
- clause: ERY-CHECKPOINT-05
  as_of: 2025-03-10
  about: one plan only
  facts: { twin_track: false }
  results: { missing_elements: [] }
  findings: []
- clause: ERY-CHECKPOINT-05
  as_of: 2025-03-10
  about: the plans in words
  facts:
    twin_track: true
    rehabilitation_plan_with_timescales: Weekends at home in May, home by July.
    alternative_plan_elements: An aunt is being assessed.
    parents_informed_of_parallel_plans_on: null
  results: { missing_elements: [parents_informed_of_parallel_plans_on] }
  findings: [twin_track_incomplete]

# ERY-DECISION-01: a change counts once a review has endorsed it
- clause: ERY-DECISION-01
  as_of: 2025-07-10
  about: proposed and not endorsed
  facts: { option: return_home, proposed_option: permanent_fostering, change_on: 2025-07-01, endorsing_review_on: null }
  results: { current_option: return_home, proposed_option: permanent_fostering, status: proposed }
  findings: [plan_change_not_endorsed]
- clause: ERY-DECISION-01
  as_of: 2025-07-20
  about: endorsed
  facts: { option: return_home, proposed_option: permanent_fostering, change_on: 2025-07-01, endorsing_review_on: 2025-07-20 }
  results: { current_option: permanent_fostering }
  findings: []
- clause: ERY-DECISION-01
  as_of: 2025-07-19
  about: to be endorsed tomorrow
  facts: { option: return_home, proposed_option: permanent_fostering, change_on: 2025-07-01, endorsing_review_on: 2025-07-20 }
  results: { current_option: return_home }
  findings: [plan_change_not_endorsed]
- clause: ERY-DECISION-01
  as_of: 2025-07-10
  about: the review that endorsed the plan before
  facts: { option: return_home, proposed_option: permanent_fostering, change_on: 2025-07-01, endorsing_review_on: 2025-05-20 }
  results: { current_option: return_home }
  findings: [plan_change_not_endorsed]
- clause: ERY-DECISION-01
  as_of: 2025-07-01
  about: endorsed on the day
  facts: { option: return_home, proposed_option: permanent_fostering, change_on: 2025-07-01, endorsing_review_on: 2025-07-01 }
  results: { current_option: permanent_fostering }
  findings: []
- clause: ERY-DECISION-01
  as_of: 2025-06-30
  about: nothing is proposed before its day
  facts: { option: return_home, proposed_option: permanent_fostering, change_on: 2025-07-01 }
  results: { current_option: return_home }
  findings: []
- clause: ERY-DECISION-01
  as_of: 2025-07-10
  about: the same option is not a change
  facts: { option: return_home, proposed_option: return_home, change_on: 2025-07-01 }
  results: { current_option: return_home }
  findings: []
- clause: ERY-DECISION-01
  as_of: 2025-07-10
  about: nothing known of an endorsement
  facts: { option: return_home, proposed_option: permanent_fostering, change_on: 2025-07-01 }
  results: { current_option: return_home }
  findings: [plan_change_not_endorsed]
  certainty: cannot_be_known
- clause: ERY-DECISION-01
  as_of: 2025-07-10
  about: a change of which only the day is given
  facts: { change_on: 2025-07-01, endorsing_review_on: null }
  results: { status: proposed }
  findings: [plan_change_not_endorsed]
  certainty: certain
- clause: ERY-DECISION-01
  as_of: 2025-07-10
  about: the new option is written down already
  facts: { previous_option: return_home, option: adoption, change_on: 2025-07-01, endorsing_review_on: null }
  results: { current_option: return_home, proposed_option: adoption, status: proposed }
  findings: [plan_change_not_endorsed]
- clause: ERY-DECISION-01
  as_of: 2025-07-10
  about: a review that talked about it and did not endorse it
  facts:
    option: return_home
    proposed_option: adoption
    change_on: 2025-07-01
    endorsing_review_on: 2025-07-05
    plan_endorsed: false
  results: { current_option: return_home }
  findings: [plan_change_not_endorsed]
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: none is needed, and why
  facts:
    option: residential
    contingency_plan: true
    parallel_options: { none: true, reason: The child is sixteen. }
    contact_arrangements: { needed: false, reason: No relatives are known. }
    legal_orders: { needed: false, reason: The care order stands. }
  results: { missing_fields: [] }
  findings: []
- clause: ERY-CHECKPOINT-06
  as_of: 2025-05-20
  about: none is needed, and no reason is given
  facts:
    option: residential
    contingency_plan: true
    parallel_options: { none: true }
    contact_arrangements: { needed: false, reason: null }
    legal_orders: [care_order]
  results: { missing_fields: [parallel_options, contact_arrangements] }
  findings: [detailed_plan_incomplete]
