# The Permanency Panel.

# ERY-MEMBERSHIP-01: the same members
- clause: ERY-MEMBERSHIP-01
  as_of: 2025-02-11
  about: C is missing
  facts: { adoption_panel_members: [A, B, C], permanence_panel_members: [A, B] }
  results: { only_on_adoption_panel: [C], only_on_permanence_panel: [] }
  findings: [membership_differs_from_adoption_panel]
- clause: ERY-MEMBERSHIP-01
  as_of: 2025-02-11
  about: the same in another order
  facts: { adoption_panel_members: [A, B, C], permanence_panel_members: [c, A, B] }
  results: { only_on_adoption_panel: [], only_on_permanence_panel: [] }
  findings: []
- clause: ERY-MEMBERSHIP-01
  as_of: 2025-02-11
  about: one on each
  facts: { adoption_panel_members: [A, B], permanence_panel_members: [A, D] }
  results: { only_on_adoption_panel: [B], only_on_permanence_panel: [D] }
  findings: [membership_differs_from_adoption_panel]
- clause: ERY-MEMBERSHIP-01
  as_of: 2025-02-11
  about: one panel is not known
  facts: { adoption_panel_members: [A, B] }
  without: [only_on_adoption_panel]
  findings: []
- clause: ERY-MEMBERSHIP-01
  as_of: 2025-02-11
  about: one panel has no members
  facts: { adoption_panel_members: [A, B], permanence_panel_members: null }
  results: { only_on_adoption_panel: [A, B] }
  findings: [membership_differs_from_adoption_panel]
- clause: ERY-MEMBERSHIP-01
  as_of: 2025-02-11
  about: with their roles
  facts:
    adoption_panel_members: [{ name: A, role: chair }, { name: B, role: medical_adviser }]
    permanence_panel_members: [A]
  results: { only_on_adoption_panel: [B], only_on_permanence_panel: [] }
  findings: [membership_differs_from_adoption_panel]
- clause: ERY-MEMBERSHIP-01
  as_of: 2025-02-11
  about: the people of both panels as records
  facts: { adoption_panel: { members: [A, B, C] }, permanence_panel: { members: [A, B] } }
  results: { only_on_adoption_panel: [C], only_on_permanence_panel: [] }
  findings: [membership_differs_from_adoption_panel]

# ERY-CHAIR-01: who leads
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: neither Chair nor Vice Chair
  facts: { adoption_panel_chair: A, adoption_panel_deputy_chairs: [B], chair: C }
  findings: [chair_not_as_policy]
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: the Vice Chair
  facts: { adoption_panel_chair: A, adoption_panel_deputy_chair: B, chair: B }
  findings: []
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: the Chair
  facts: { adoption_panel_chair: A, adoption_panel_deputy_chairs: [B, D], chair: A }
  findings: []
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: by post
  facts: { chair: deputy_chair }
  findings: []
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: by another post
  facts: { chair: team_manager }
  findings: [chair_not_as_policy]
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: a name, and the Chair's name is unknown
  facts: { chair: C }
  findings: []
- clause: ERY-CHAIR-01
  as_of: 2025-06-01
  about: the Vice Chair as deputy chair
  facts: { adoption_panel_chair: A, deputy_chair: B, chair: B }
  findings: []
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: the people of both panels as records
  facts: { adoption_panel: { chair: A, vice_chairs: [B, D] }, permanence_panel: { chair: C } }
  findings: [chair_not_as_policy]
- clause: ERY-CHAIR-01
  as_of: 2025-02-11
  about: a Vice Chair among them
  facts: { adoption_panel: { chair: A, vice_chairs: [B, D] }, chair: D }
  findings: []

# ERY-CHAIR-02: independence
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: the work ended within the twelve months
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by: council, employment_ended_on: 2024-09-15 }
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: on their first day
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by: council, employment_ended_on: 2024-09-01 }
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: the day before
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by: council, employment_ended_on: 2024-08-31 }
  findings: []
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: the employer is not named
  facts: { panel_role: chair, appointed_on: 2025-09-01, employment_ended_on: 2024-09-15 }
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: still at work for the council
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by: council, employment_ended_on: null }
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: at work elsewhere
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by: another_employer, employment_ended_on: null }
  findings: []
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: an independent member of another service of the council
  facts: { panel_role: independent_member, appointed_on: 2025-09-01, employed_by: council, employment_ended_on: null }
  findings: []
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: an independent member of the service for children
  facts:
    panel_role: independent_member
    appointed_on: 2025-09-01
    employed_by: children_families_and_schools_service
    employment_ended_on: 2025-03-31
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2024-06-01
  about: appointed on a leap day
  facts: { panel_role: chair, appointed_on: 2024-02-29, employed_by: council, employment_ended_on: 2023-02-28 }
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: several people, one of them not independent
  facts:
    appointments:
      - { panel_role: chair, appointed_on: 2025-09-01, employed_by: council, employment_ended_on: 2020-03-31 }
      - panel_role: independent_member
        appointed_on: 2025-09-01
        employed_by: children_families_and_schools_service
        employment_ended_on: 2025-01-31
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: took up work for the council while in the chair
  facts:
    panel_role: chair
    appointed_on: 2025-09-01
    employed_by: council
    employment_started_on: 2025-10-01
    employment_ended_on: null
  findings: [independence_condition_not_met]
- clause: ERY-CHAIR-02
  as_of: 2025-09-30
  about: and has not begun yet
  facts:
    panel_role: chair
    appointed_on: 2025-09-01
    employed_by: council
    employment_started_on: 2025-10-01
    employment_ended_on: null
  findings: []
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: works for the council, and no end date is given
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by: council }
  findings: [independence_condition_not_met]
  certainty: cannot_be_known
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: works for the council now
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by_council: true }
  findings: [independence_condition_not_met]
  certainty: certain
- clause: ERY-CHAIR-02
  as_of: 2025-10-01
  about: does not work for the council
  facts: { panel_role: chair, appointed_on: 2025-09-01, employed_by_council: false }
  findings: []

# ERY-ROLE-04: the panel's business
- clause: ERY-ROLE-04
  as_of: 2025-02-11
  about: Staying Put is not for it
  facts: { request_type: staying_put }
  results: { accepted: false, error: request_type_not_panel_business }
  findings: [request_type_not_panel_business]
- clause: ERY-ROLE-04
  as_of: 2025-02-11
  about: nor is a foster match
  facts: { request_type: permanent_fostering_match }
  results: { accepted: false }
- clause: ERY-ROLE-04
  as_of: 2025-02-11
  about: advice on the option is
  facts: { request_type: permanence_option_advice }
  results: { accepted: true, error: null }
  findings: []
- clause: ERY-ROLE-04
  as_of: 2025-02-11
  about: so are allowances with a Child Arrangements Order
  facts: { request_type: child_arrangements_support }
  results: { accepted: true }
  findings: []

# ERY-CHECKPOINT-08: a review before a Child Arrangements case
- clause: ERY-CHECKPOINT-08
  as_of: 2025-09-09
  about: no review
  facts: { request_type: child_arrangements_application, panel_date: 2025-09-09, endorsing_review_on: null }
  findings: [review_endorsement_missing]
  certainty: certain
- clause: ERY-CHECKPOINT-08
  as_of: 2025-09-09
  about: on the day
  facts: { request_type: child_arrangements_application, panel_date: 2025-09-09, endorsing_review_on: 2025-09-09 }
  findings: []
- clause: ERY-CHECKPOINT-08
  as_of: 2025-09-10
  about: the day after the panel
  facts: { request_type: child_arrangements_application, panel_date: 2025-09-09, endorsing_review_on: 2025-09-10 }
  findings: [review_endorsement_missing]
- clause: ERY-CHECKPOINT-08
  as_of: 2025-09-09
  about: Special Guardianship has no such condition
  facts: { request_type: special_guardianship_application, panel_date: 2025-09-09, endorsing_review_on: null }
  findings: []
- clause: ERY-CHECKPOINT-08
  as_of: 2025-09-09
  about: nothing known of a review
  facts: { request_type: child_arrangements_application, panel_date: 2025-09-09 }
  findings: [review_endorsement_missing]
  certainty: cannot_be_known

# ERY-FREQUENCY-02: every month
- clause: ERY-FREQUENCY-02
  as_of: 2025-04-01
  about: February is without
  facts: { from: 2025-01-01, to: 2025-03-31, panel_dates: [2025-01-14, 2025-03-11] }
  results: { months_without_panel: [2025-02] }
  findings: [no_panel_in_month]
- clause: ERY-FREQUENCY-02
  as_of: 2025-04-01
  about: the last day of February will do
  facts: { from: 2025-01-01, to: 2025-03-31, panel_dates: [2025-01-14, 2025-02-28, 2025-03-11] }
  results: { months_without_panel: [] }
  findings: []
- clause: ERY-FREQUENCY-02
  as_of: 2025-04-01
  about: two in a month do not make up for the next
  facts: { from: 2024-11-01, to: 2025-01-31, panel_dates: [2024-11-05, 2024-11-26] }
  results: { months_without_panel: [2024-12, 2025-01] }
  findings: [no_panel_in_month]
- clause: ERY-FREQUENCY-02
  as_of: 2025-04-01
  about: asked by months
  facts: { from: 2025-01, to: 2025-03, panel_dates: [2025-01-14, 2025-03-11] }
  results: { months_without_panel: [2025-02] }
  findings: [no_panel_in_month]
  certainty: certain
- clause: ERY-FREQUENCY-02
  as_of: 2025-03-01
  about: nothing known of any meeting
  facts: { month: 2025-02 }
  results: { months_without_panel: [2025-02] }
  findings: [no_panel_in_month]
  certainty: cannot_be_known
- clause: ERY-FREQUENCY-02
  as_of: 2025-04-01
  about: meetings as records
  facts: { from: 2025-01-01, to: 2025-03-31, meetings: [{ held_on: 2025-01-14 }, { held_on: 2025-03-11 }] }
  results: { months_without_panel: [2025-02] }
  findings: [no_panel_in_month]

# ERY-FREQUENCY-03: after the Adoption Panel
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: a quarter of an hour later
  facts: { panel_date: 2025-02-11, starts_at: "12:45", adoption_panel_on: 2025-02-11, adoption_panel_ends_at: "12:30" }
  findings: []
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: at the minute it ends
  facts: { panel_date: 2025-02-11, starts_at: "12:30", adoption_panel_on: 2025-02-11, adoption_panel_ends_at: "12:30" }
  findings: []
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: a minute before
  facts: { panel_date: 2025-02-11, starts_at: "12:29", adoption_panel_on: 2025-02-11, adoption_panel_ends_at: "12:30" }
  findings: [not_following_adoption_panel]
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-12
  about: the day after
  facts: { panel_date: 2025-02-12, starts_at: "12:45", adoption_panel_on: 2025-02-11, adoption_panel_ends_at: "12:30" }
  findings: [not_following_adoption_panel]
- clause: ERY-FREQUENCY-03
  as_of: 2025-04-01
  about: moments on either side of the change of clocks
  facts:
    starts_at: 2025-04-01T11:45:00Z
    adoption_panel_on: 2025-04-01
    adoption_panel_ends_at: 2025-04-01T12:45:00+01:00
  findings: []
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: nothing known of the Adoption Panel
  facts: { panel_date: 2025-02-11, starts_at: "12:45" }
  findings: []
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: there was none
  facts: { panel_date: 2025-02-11, adoption_panel_on: null }
  findings: [not_following_adoption_panel]
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: before the Adoption Panel has begun, whenever that ends
  facts: { panel_date: 2025-02-11, starts_at: "09:00", adoption_panel_on: 2025-02-11, adoption_panel_starts_at: "09:30" }
  findings: [not_following_adoption_panel]
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: the day and hour of the meeting in one
  facts: { panel_date: 2025-02-11T12:29:00Z, adoption_panel_ends_at: 2025-02-11T12:30:00Z }
  findings: [not_following_adoption_panel]
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-11
  about: both meetings as records, a quarter of an hour apart
  facts:
    adoption_panel: { date: 2025-02-11, starts_at: "09:30", ends_at: "12:30" }
    permanence_panel: { date: 2025-02-11, starts_at: "12:45" }
  findings: []
- clause: ERY-FREQUENCY-03
  as_of: 2025-02-12
  about: both as records, on two days
  facts:
    adoption_panel: { date: 2025-02-11, starts_at: "09:30", ends_at: "12:30" }
    permanence_panel: { date: 2025-02-12, starts_at: "12:45" }
  findings: [not_following_adoption_panel]
- clause: ERY-FREQUENCY-02
  as_of: 2025-04-01
  about: the range in months ends on the last day of its last month
  facts: { range: { from: 2025-01, to: 2025-02 }, panel_dates: [2025-01-14, 2025-02-28] }
  results: { months_without_panel: [] }
  findings: []
