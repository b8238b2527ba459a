# What the short format knows about England. docs/law.md lists the sources.

# The templates that a panel can extend.
panels:
  england.fostering_panel:
    chair: [chair, deputy_chair]
    independent_chair: true
    members: [social_worker, independent_member, member]
    quorum:
      - { at_least: 5, substitutes: none }
      - { of: [chair, deputy_chair], in_the_chair: true, substitutes: none }
      - { of: [social_worker], years_of_experience: 3, in_the_chair: false, substitutes: none }
    should_attend: { independent: true, unless_present: [chair], substitutes: none }
    papers: { to_members: 5 working_days }
    recommends: { to: fostering_agency_decision_maker, within: 7 working_days, notice_orally: 2 working_days, notice_in_writing: 5 working_days }
    clauses:
      members: { at: "Fostering Services (England) Regulations 2011, reg. 23" }
      chair: { at: "Fostering Services (England) Regulations 2011, reg. 23(4)" }
      quorum: { at: "Fostering Services (England) Regulations 2011, reg. 24(1)" }
      attendance:
        at: "Fostering Services (England) Regulations 2011, reg. 24(1)"
        reading: This may be part of the legal quorum, so ask a lawyer. To refuse decisions without it, add it under quorum.
      distribution: { at: National minimum standard for fostering 14.3 }
      recommendation:
        at: Fostering Services (England) Regulations 2011, regs 25(1) and 27
        reading: The regulations are about approving carers. They are applied to every item of this panel.
      decision: { at: National minimum standard for fostering 14.9, reading: &reported The periods follow reports of the standard and not its own text. }
      notice: { at: National minimum standard for fostering 14.10, reading: *reported }

  england.adoption_panel:
    chair: [chair, deputy_chair]
    independent_chair: true
    members: [social_worker, medical_adviser, independent_member, member]
    quorum:
      - { at_least: 5, substitutes: none }
      - { of: [chair, deputy_chair], in_the_chair: true, substitutes: none }
      - { of: [social_worker], years_of_experience: 3, in_the_chair: false, substitutes: none }
      - { independent: true, unless_present: [chair], substitutes: none }
    recommends: { to: adoption_agency_decision_maker }
    clauses:
      members: { at: "Adoption Agencies Regulations 2005, regs 3 and 4" }
      chair: { at: "Adoption Agencies Regulations 2005, reg. 4(1)" }
      quorum: { at: "Adoption Agencies Regulations 2005, reg. 6(1)" }
      recommendation: { at: "Adoption Agencies Regulations 2005, regs 18, 19, 32 and 33" }

# When a date must exist although it is not recorded. A deadline that counts from it then cannot be known.
started_when:
  became_looked_after_on: &in_care { fact: looked_after, is: true }
  placement_started_on: *in_care
  legal_status_started_on: *in_care
  date_of_birth: *in_care
  placement_moves: *in_care
  placements: *in_care
  reviews: *in_care
  interim_care_order_on: { fact: legal_status, is: interim_care_order }
  shobpa_decision_on: { any: [{ fact: shobpa_decision, is: true }, { fact: legal_status, is: placement_order }] }
  matched_on: { fact: placement_type, is: adoptive_placement }
  placement_order_on: { fact: legal_status, is: placement_order }
  placed_for_adoption_on: { fact: placement_type, is: adoptive_placement }
  permanence_plan_on: &planned { fact: has_permanence_plan, is: true }
  option_chosen_on: *planned
  permanence_plan_updated_on: *planned
  first_statutory_review_on:
    all:
      - { fact: first_statutory_review_on, absent: true }
      - { fact: as_of, after: { fact: became_looked_after_on, offset: 20 working_days } }
  second_statutory_review_on:
    all:
      - { fact: second_statutory_review_on, absent: true }
      - { fact: as_of, after: { fact: became_looked_after_on, offset: 4 calendar_months } }

# Until a review is held, a deadline that is due by it or before it counts from the last day that the law allows.
at_the_latest:
  first_statutory_review_on: first_review_at_the_latest
  second_statutory_review_on: second_review_at_the_latest
last_lawful_days:
  first_review_at_the_latest:
    means: The last lawful day for the first review, if it is known that none was held.
    first_of: [{ when: { fact: first_statutory_review_on, absent: false, recorded: false }, fact: became_looked_after_on }]
    offset: 20 working_days
    planned: true
    if_unknown: ignore
  second_review_at_the_latest:
    means: The last lawful day for the second review.
    earliest: [first_statutory_review_on, first_review_at_the_latest]
    offset: 3 calendar_months
    planned: true
    if_unknown: ignore

# Supplied facts that show less than their names suggest. The warning ends once the clause names the other fact too.
partial:
  matched_on:
    with: placed_for_adoption_on
    because: "it is about adopters, and is unknown unless a source or a user gives it. Name placed_for_adoption_on beside it; for a fostering match write { agreed_at: PANEL }"
  permanence_plan_updated_on:
    with: option_chosen_on
    because: "it is unknown while a child has only one plan. Define a fact with { first_of: [permanence_plan_updated_on, option_chosen_on] }"

# Facts that show only one of several times, or are unknown until the first. A deadline needs the other one.
instead:
  first_planning_meeting_on: planning_meetings
  last_planning_meeting_on: planning_meetings
  planning_meeting_on: planning_meetings
  has_permanence_plan: permanence_plan_on
  permanence_panel_on: &hearing "{ heard_at: PANEL }"
  early_permanence_panel_on: *hearing
  presented_at_panel_on: *hearing
  presented_to_permanence_panel_on: *hearing

# Shared facts that no record gives, although the records have what their names suggest.
supplied_as:
  review_on: &review "For the last review, define a fact with { last: review_on, of: reviews }."
  previous_review_on: *review
  adoption_plan_on: For the plan, write option_chosen_on and test the option.
  match_approved_on: &agreement "For a panel's agreement, write { agreed_at: PANEL }."
  care_plan_agreed_on: *agreement
  meeting_on: &meeting For planning meetings, write planning_meetings.
  meeting_held_on: *meeting

# A clause for each plan does not apply to this child.
no_plan: { fact: has_permanence_plan, is: false }

# A clause about a child ends with the child's time in care, unless it reads one of these facts.
left_care: { fact: looked_after, is: false }
outside_care:
  - looked_after
  - left_care_on
  - adoption_order_on
  - special_guardianship_order_on
  - child_arrangements_order_on
  - care_order_discharged_on
  - in_pre_proceedings
  - plo_letter_sent_on
  - plo_threshold_decision_on
