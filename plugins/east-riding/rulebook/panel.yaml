# The Permanency Panel: its business, its people and its meetings.

values:
  employment_look_back: 12 calendar_months

panels:
  # Meetings have no fixed dates, and there is no deadline for papers.
  permanence_panel:
    id: ERY-PANEL
    stated_in: [ERY-FREQUENCY-02, ERY-FREQUENCY-03, ERY-ROLE-04]
    sits: { on_bank_holiday: keep }
    chair: [chair, deputy_chair]
    # Membership is not fixed: each meeting draws on the central list.
    members:
      - { role: chair, clauses: [ERY-CHAIR-01, ERY-CHAIR-02] }
      - { role: deputy_chair, clauses: [ERY-CHAIR-01, ERY-MEMBERSHIP-02] }
      - { role: independent_member, clauses: [ERY-CHAIR-02] }
      - adoption_social_worker
      - medical_adviser
      - specialist_member
      - adoption_experience_member
    hears: &requests
      - special_guardianship_application
      - special_guardianship_support
      - child_arrangements_application
      - child_arrangements_support
      - permanence_option_advice

facts:
  permanence_panel_meeting_members:
    means: The members named with the meeting of the Permanency Panel, if there is no separate list.
    all: members
    of: permanence_panel
    where: [ { fact: permanence_panel_members, absent: true } ]
    planned: true
    if_unknown: ignore
  permanence_panel_meetings_with_members:
    means: The number of meetings of the Permanency Panel that have a list of members, even an empty one.
    count: permanence_panel
    where: [ { member: members, absent: false } ]
    planned: true
    if_unknown: ignore
  permanence_panel_names:
    means: The members of the Permanency Panel, by name or else by role.
    all: [name, role, entry]
    of: [permanence_panel_members, permanence_panel_meeting_members]
    if_unknown: ignore
  adoption_panel_meeting_members:
    means: The members named with the meeting of the Adoption Panel, if there is no separate list.
    all: members
    of: adoption_panel
    where: [ { fact: adoption_panel_members, absent: true } ]
    planned: true
    if_unknown: ignore
  adoption_panel_meetings_with_members:
    means: The number of meetings of the Adoption Panel that have a list of members, even an empty one.
    count: adoption_panel
    where: [ { member: members, absent: false } ]
    planned: true
    if_unknown: ignore
  adoption_panel_names:
    means: The members of the Adoption Panel, by name or else by role.
    all: [name, role, entry]
    of: [adoption_panel_members, adoption_panel_meeting_members]
    if_unknown: ignore
  names_only_on_permanence_panel:
    means: The members of the Permanency Panel who are not on the Adoption Panel.
    entries: permanence_panel_names
    where: [ { not: { member: entry, among: adoption_panel_names } } ]
    if_unknown: ignore
  names_only_on_adoption_panel:
    means: The members of the Adoption Panel who are not on the Permanency Panel.
    entries: adoption_panel_names
    where: [ { not: { member: entry, among: permanence_panel_names } } ]
    if_unknown: ignore

  listed_adoption_chairs:
    means: The Chair in the Adoption Panel's list of members.
    all: name
    of: adoption_panel_members
    where: [ { member: role, is: chair } ]
    if_unknown: ignore
  listed_adoption_deputy_chairs:
    means: The Vice Chairs in the Adoption Panel's list of members.
    all: name
    of: adoption_panel_members
    where: [ { member: role, is: deputy_chair } ]
    if_unknown: ignore
  other_chairs_appointed:
    means: The number of people appointed as Chair or Vice Chair who do not have that post on the Adoption Panel.
    count: appointments
    where:
      # A list without posts does not show who chairs.
      - { fact: adoption_panel_members, has_member: [role] }
      - any:
          - all:
              - { member: role, is: chair }
              - not: { member: name, among: listed_adoption_chairs }
              - any: [ { member: name, none: false }, { fact: listed_adoption_chairs, recorded: false } ]
          - all:
              - { member: role, is: deputy_chair }
              - not: { member: name, among: listed_adoption_deputy_chairs }
              - any: [ { member: name, none: false }, { fact: listed_adoption_deputy_chairs, recorded: false } ]
    planned: true
    if_unknown: ignore
  adoption_meeting_deputy_chairs:
    means: The Vice Chairs named with the meeting of the Adoption Panel.
    all: deputy_chairs
    of: adoption_panel
    planned: true
    if_unknown: ignore
  adoption_chair_names:
    means: The Chair and the Vice Chairs of the Adoption Panel.
    all: [chair, entry]
    of: [adoption_panel_chair, adoption_panel_deputy_chairs, adoption_panel, adoption_meeting_deputy_chairs]
    planned: true
    if_unknown: ignore
  chair_named_with_meeting:
    means: The chair named with the meeting of the Permanency Panel.
    first: chair
    of: permanence_panel
    planned: true
    if_unknown: ignore
  person_in_chair:
    means: Who chaired the meeting, by post or by name.
    first_of: [ { when: { fact: chair, absent: false }, fact: chair }, chair_named_with_meeting ]
    if_unknown: ignore
  role_in_chair:
    means: The role that chaired the meeting, if a role is given instead of a name.
    first: code
    of: chair
    if_unknown: ignore

  child_arrangements_endorsed_on:
    means: The day of the first review that endorsed the plan with its Child Arrangements Order.
    first: date
    of: carers_plan_endorsements
    where: [ { not: { member: date, before: { fact: child_arrangements_named_on, offset: -4 weeks } } } ]
    if_unknown: ignore

clauses:
- id: ERY-ROLE-03
  at: 'Public page "Permanency Panel", para 1'
  topic: role
  says: >-
    The panel gives an independent view from a range of perspectives. It checks the quality of social workers'
    recommendations to court on Special Guardianship or Child Arrangements for a looked-after child.

- id: ERY-MEMBERSHIP-01
  at: 'Public page "Permanency Panel", para 2'
  topic: membership
  says: >-
    The Permanency Panel has the same members as the Adoption Panel. They are appointed to both together, on the same terms.
  values: { members: adoption_panel }
  rules:
    # The panels can only be compared if both lists are known.
    - concerns:
        any:
          - { fact: [adoption_panel_members, permanence_panel_members], absent: false }
          - all: [ { fact: adoption_panel, absent: false }, { fact: permanence_panel, absent: false } ]
      message: The Permanency Panel and the Adoption Panel do not have the same members.
      when:
        all:
          - any: [ { fact: permanence_panel_members, absent: false }, { fact: permanence_panel_meetings_with_members, at_least: 1 } ]
          - any: [ { fact: adoption_panel_members, absent: false }, { fact: adoption_panel_meetings_with_members, at_least: 1 } ]
      repeats: { only_on_permanence_panel: names_only_on_permanence_panel, only_on_adoption_panel: names_only_on_adoption_panel }
      rule:
        must_be_recorded:
          requires: { all: [ { fact: names_only_on_permanence_panel, recorded: false }, { fact: names_only_on_adoption_panel, recorded: false } ] }
          flag: membership_differs_from_adoption_panel

- id: ERY-MEMBERSHIP-02
  at: 'Public page "Terms of Reference of the Adoption Panel", items 1-2'
  topic: membership
  says: >-
    Membership is not fixed and can differ between meetings. Members come from a central list: adoption social workers with
    three years' post-qualifying experience, medical advisers, specialists in fields such as education, culture or
    children's mental health, and people with personal experience of adoption. There may be two Vice Chairs, preferably
    independent.
  reading: This applies to the Permanency Panel through ERY-MEMBERSHIP-01. The quorum could not be read in the source.
  values:
    central_list: [adoption_social_worker, medical_adviser, specialist_member, adoption_experience_member]
    adoption_social_worker_min_years: 3
    deputy_chairs_max: 2
    fixed_membership: false
  held_in:
    - posts: { panel: permanence_panel, roles: [adoption_social_worker, medical_adviser, specialist_member, adoption_experience_member, deputy_chair] }
    - values: { names: [adoption_social_worker_min_years, deputy_chairs_max, fixed_membership] }

- id: ERY-CHAIR-01
  at: 'Public page "Permanency Panel", para 3'
  topic: chair
  says: The Chair and Vice Chairs of the Adoption Panel hold the same posts on the Permanency Panel.
  reading: The Adoption Panel's Chair, or otherwise one of its Vice Chairs, chairs the meeting. Any other chair is flagged.
  values: { chair: chair, deputy_chair: deputy_chair }
  rules:
    - message: The person in the chair is not the Chair or a Vice Chair of the Adoption Panel.
      rule:
        must_be_recorded:
          requires:
            all:
              - { fact: other_chairs_appointed, at_most: 0 }
              - any:
                  - { fact: person_in_chair, recorded: false }
                  - { fact: person_in_chair, among: adoption_chair_names }
                  - fact: person_in_chair
                    is: [adoption_panel_chair, adoption_panel_deputy_chair, adoption_panel_vice_chair, chair, deputy_chair,
                      panel_chair, vice_chair]
                  # A name can only be checked if the Adoption Panel's chairs are known. A role can always be checked.
                  - all: [ { fact: adoption_chair_names, recorded: false }, { fact: role_in_chair, recorded: false } ]
          flag: chair_not_as_policy

- id: ERY-CHAIR-02
  at: 'Public page "Terms of Reference of the Adoption Panel", items 1 and 3'
  topic: chair
  says: >-
    The chair must not be employed by the council while in post or in the {employment_look_back} before. An independent member must
    not be employed by the children's service in the same period.
  reading: >-
    The source's list of excluded people, which includes relatives, is cut off, so only employment is checked. Employment
    that ended on or after the first day of the {employment_look_back} is too recent. If its end date is unknown, it is assumed to
    continue and the flag is marked as uncertain.
  values:
    chair_not_employed_by: council
    independent_member_not_employed_by: children_families_and_schools_service
    window: { anchor: appointed_on, offset: -employment_look_back.amount, unit: employment_look_back.unit }
  rules:
    # Person by person: src/rules/independence.rs.
    - message: The chair or an independent member has current or recent employment that rules out the appointment.
      rule:
        coded:
          name: independence
          reads:
            - appointments
            - employment_declaration_forms
            - panel_role
            - appointed_on
            - employed_by
            - employed_by_council
            - employment_ended_on
            - employment_started_on

- id: ERY-ROLE-05
  at: 'Public page "Permanency Panel", business list, item 1'
  topic: role
  says: >-
    The panel considers the summary of findings for the court on a Special Guardianship application for a looked-after
    child, and recommends whether to support the application.
  values: { request_type: special_guardianship_application, function: recommend }
  held_in:
    - requests: { panel: permanence_panel, types: [special_guardianship_application] }

- id: ERY-ROLE-06
  at: 'Public page "Permanency Panel", business list, item 2'
  topic: role
  says: The panel advises on Special Guardianship support, including a regular allowance.
  values: { request_type: special_guardianship_support, function: advise }
  held_in:
    - requests: { panel: permanence_panel, types: [special_guardianship_support] }

- id: ERY-ROLE-07
  at: 'Public page "Permanency Panel", business list, item 3'
  topic: role
  says: >-
    If a statutory review is in favour of a Child Arrangements application, the panel considers the report and recommends
    whether to support the application.
  values: { request_type: child_arrangements_application, function: recommend, requires_review_endorsement: true }
  held_in:
    - requests: { panel: permanence_panel, types: [child_arrangements_application] }

- id: ERY-ROLE-08
  at: 'Public page "Permanency Panel", business list, item 4'
  topic: role
  says: The panel advises on allowances for a Child Arrangements Order.
  values: { request_type: child_arrangements_support, function: advise }
  held_in:
    - requests: { panel: permanence_panel, types: [child_arrangements_support] }

- id: ERY-ROLE-09
  at: 'Public page "Permanency Panel", business list, item 5'
  topic: role
  says: The panel advises on the most suitable permanence option for any looked-after child who is referred to it.
  values: { request_type: permanence_option_advice, function: advise }
  held_in:
    - requests: { panel: permanence_panel, types: [permanence_option_advice] }

- id: ERY-ROLE-04
  at: 'Public page "Permanency Panel", business list'
  topic: role
  says: >-
    The panel hears only five types of request: applications for Special Guardianship and for Child Arrangements, support
    for each of them, and advice on the permanence option.
  reading: >-
    It does not hear Staying Put, placement moves or fostering matches. Advice on the option is available for every
    looked-after child.
  values:
    request_types: *requests
  rules:
    - also: [booking]
      rule:
        closed_list:
          fact: request_type
          allowed: *requests
          error: request_type_not_panel_business
          returns: { accepted: accepted, error: error }

- id: ERY-CHECKPOINT-08
  at: 'Public page "Permanency Panel", business list, item 3'
  topic: checkpoint
  says: >-
    A Child Arrangements application comes to panel only after a statutory review has endorsed a Care Plan that supports it.
  reading: >-
    A review on the day of the panel is in time. The order may be written into the plan up to four weeks after the review
    that endorsed it; if it is added later, another review has to endorse it. The case system has the minutes, so if a review was
    held since then and has no record here, the endorsement is only shown as information.
  values: { request_type: child_arrangements_application }
  about: booking
  when:
    all:
      - &application { fact: request_type, is: child_arrangements_application }
      - not: &review_without_record
          all:
            - { fact: latest_review_on, recorded: true }
            - not: { fact: latest_review_on, before: { fact: child_arrangements_named_on, offset: -4 weeks } }
            - not: { fact: latest_record_on, on_or_after: latest_review_on }
  requires: &endorsed_for_application
    all:
      - any:
          - { fact: [child_arrangements_endorsed_on, endorsing_review_on], on_or_before: panel_date }
          - all: [ { fact: panel_date, recorded: false }, { fact: endorsing_review_on, none: false } ]
      - not: { fact: endorsing_review_on, before: { fact: child_arrangements_named_on, offset: -4 weeks } }
      # A review that endorsed another plan does not support the application.
      - any:
          - { fact: option_endorsed, absent: true }
          - all:
              - { fact: option_endorsed, is: [family_and_friends, permanent_fostering, child_arrangements] }
              - any: [ { fact: legal_orders, absent: true }, { fact: legal_orders, has: child_arrangements_order } ]
  flag: review_endorsement_missing
  responsible: social_worker
  message: No statutory review has endorsed a Care Plan that supports the Child Arrangements application.
  long:
    if_unknown: ignore
    also: [booking]
    settled_by: [endorsing_review_on]
    certain_when: { fact: has_recorded_plan, is: true }
  rules:
    - also: [booking]
      when: { all: [ *application, *review_without_record ] }
      severity: information
      responsible: social_worker
      message: No record here says whether the latest review endorsed a Care Plan that supports the application.
      rule:
        must_be_recorded: { requires: *endorsed_for_application, flag: review_endorsement_missing }

- id: ERY-FREQUENCY-02
  at: 'Public page "Permanency Panel", last sentence visible'
  topic: frequency
  says: The panel meets in every calendar month.
  values: { minimum: 1, unit: calendar_months }
  rules:
    - concerns: { fact: panel_dates, absent: false }
      settled_by: [panel_dates]
      rule:
        every_month: { events: panel_dates, flag: no_panel_in_month, returns: months_without_panel }

- id: ERY-FREQUENCY-03
  at: 'Public page "Permanency Panel", last sentence visible'
  topic: meeting
  says: The panel normally meets straight after the Adoption Panel, as a separate meeting.
  reading: >-
    This means on the same day, once the Adoption Panel has ended. Any other date or time is accepted and shown as
    information, because the source says "normally". If a time is unknown, only the date is checked.
  capability: sittings
  rules:
    # Compares the date and time with the Adoption Panel's: src/rules/after_adoption_panel.rs.
    - severity: information
      message: The meeting does not come straight after one of the Adoption Panel.
      rule:
        coded:
          name: after_adoption_panel
          reads:
            - panel_date
            - permanence_panel_on
            - meeting_on
            - meeting_date
            - starts_at
            - adoption_panel
            - permanence_panel
            - adoption_panel_meeting_forms
            - adoption_panel_on
            - adoption_panel_starts_at
            - adoption_panel_ends_at
