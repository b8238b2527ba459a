# Who is consulted about the plan, and who is informed of it.

facts:
  plan_chosen_on:
    means: The day from which the present plan needs its consultation. Recording the same plan again does not change it.
    first_of: [option_chosen_on, latest_plan_on]
    if_unknown: ignore

clauses:
- id: ERY-MEETING-01
  at: "List B, item 2"
  topic: checkpoint
  says: >-
    The child and the parents or guardian are consulted about the plan. Unless a return home is clearly achievable, so are
    the extended family, the current carers and other people who are important to the child, such as a previous carer.
  reading: >-
    If the child has no one in a category, record it as not_applicable, which meets the requirement. A previous carer or a
    family friend counts as another important person. A consultation counts for the whole time in care, even if the plan
    changes. The case system has the consultations, so a person without a record here is only shown as information. A record
    that says that a person was not consulted is flagged.
  values:
    always: [child, parent_or_guardian]
    unless_reunification_clearly_achievable: [extended_family_member, current_carer, other_significant_person]
  rules:
    - &consultation
      also: [plan_check, exceptions]
      concerns: { fact: [consulted, reunification_clearly_achievable], absent: false }
      when: &not_stored { fact: has_social_worker, absent: true }
      drift_ends_when: &no_plan_on_record { not: &plan_on_record { fact: has_recorded_plan, is: true } }
      matter: consultation
      next_step: Consult everyone who is missing.
      states: { recorded_in: { form: plan_consultation } }
      step: once
      repeats: &since_plan { since: plan_chosen_on }
      settled_by: [consulted, reunification_clearly_achievable]
      # Without the child or the parents it is always incomplete.
      certain_when:
        any:
          - *plan_on_record
          - not: { fact: consulted, has: child }
          - not: { fact: consulted, has: [parent_or_guardian, parent, guardian, mother, father] }
      responsible: social_worker
      rule: &everyone
        checklist:
          given: [consulted, not_applicable_consultees]
          required:
            - child
            - item: parent_or_guardian
              any_of: &parents [parent_or_guardian, parent, guardian, mother, father, person_with_parental_responsibility]
            - item: extended_family_member
              when: &not_plainly_going_home { not: { fact: reunification_clearly_achievable, is: true } }
              any_of: [extended_family_member, extended_family, grandparent, grandmother, grandfather, aunt, uncle]
            - item: current_carer
              when: *not_plainly_going_home
              any_of: [current_carer, current_carers, carer, carers, foster_carer, foster_carers]
            - item: other_significant_person
              when: *not_plainly_going_home
              any_of: &others [other_significant_person, other_significant_people, previous_carer, previous_carers, family_friend]
          flag: consultation_incomplete
          returns: { missing: missing_consultees }
    # A record says that a person was not consulted. It comes first, because it is the one that asks for action.
    - <<: *consultation
      concerns: &left_out { fact: consultees_left_out, yes: true }
      when: *left_out
      rule:
        checklist:
          given: [consulted, not_applicable_consultees]
          required:
            - { item: child, when: { fact: consultees_left_out, has: child } }
            - { item: parent_or_guardian, any_of: *parents, when: { fact: consultees_left_out, has: *parents } }
            - { item: extended_family_member, when: { fact: consultees_left_out, has: extended_family_member } }
            - { item: current_carer, when: { fact: consultees_left_out, has: current_carer } }
            - { item: other_significant_person, any_of: *others, when: { fact: consultees_left_out, has: *others } }
          flag: consultation_incomplete
    - <<: *consultation
      # Every stored child has a list of consultations, which is empty until they begin.
      concerns: &begun { all: [ &stored { not: *not_stored }, { any: [ *plan_on_record, { fact: consulted, yes: true } ] } ] }
      when: *begun
      severity: information
      message: No record here shows that everyone was consulted about the plan.
      next_step: Check the consultations in the case system. If a person was left out, record that here.
      rule: *everyone

- id: ERY-ACTION-01
  at: "List D (procedure), step 2"
  topic: action
  says: >-
    The social worker discusses permanence with each parent and each other person with parental responsibility, explains the
    options, and asks for and records their views.
  reading: >-
    If a view could not be obtained, a recorded reason is enough. A person recorded as having no parental responsibility is
    included only if they are a parent. A record without a view or a reason is flagged. The case system has these talks, so
    a parent without a record here is only named as information: each who is a connected person, and the other of a mother and a
    father.
  values:
    for_each: [parent, person_with_parental_responsibility]
    requires: [discussed_on, options_explained, view_recorded]
    responsible: social_worker
  rules:
    # Person by person: src/rules/parents_views.rs.
    - also: [plan_check, exceptions]
      drift_ends_when: *no_plan_on_record
      matter: consultation
      next_step: Explain the options to each parent, and record their view.
      states: { recorded_in: { form: plan_consultation } }
      step: once
      repeats: *since_plan
      concerns:
        any:
          - all: [ { fact: persons, absent: false }, { any: [ *not_stored, { fact: persons, yes: true } ] } ]
          - { fact: [options_explained, view_recorded], absent: false }
      responsible: social_worker
      message: A parent, or another person with parental responsibility, has no recorded view on the plan.
      rule:
        coded:
          name: parents_views
          reads: [persons, person, discussed_on, options_explained, view_recorded, view_not_obtained_reason, has_social_worker]
          returns: [missing_persons]
    - &without_record
      also: [plan_check, exceptions]
      concerns: *begun
      when: *begun
      severity: information
      drift_ends_when: *no_plan_on_record
      matter: consultation
      next_step: Check the case system. If a parent's view was not sought, record that here.
      states: { recorded_in: { form: plan_consultation } }
      step: once
      repeats: *since_plan
      responsible: social_worker
      rule:
        checklist:
          given: [consultation_roles]
          required:
            - item: mother
              when: { any: [ { fact: parents_on_record, has: mother }, { fact: consultation_roles, has: father } ] }
            - item: father
              when: { any: [ { fact: parents_on_record, has: father }, { fact: consultation_roles, has: mother } ] }
            - { item: parent, any_of: [parent, mother, father], when: { fact: parents_on_record, has: parent } }
            - { item: guardian, when: { fact: parents_on_record, has: guardian } }
          flag: parent_view_missing

- id: ERY-ACTION-02
  at: "List D (procedure), step 3"
  topic: action
  says: >-
    The social worker consults the child in a way and at a time that suit the child's age and development, and clearly
    records the child's wishes and feelings on the case file.
  reading: >-
    If the child's views cannot be obtained, as with a baby, a recorded reason is enough. The case system has the child's file,
    so a child without a record here is only shown as information. A record without the views or a reason is flagged.
  values:
    requires: [consulted_on, method, views_recorded]
    responsible: social_worker
  rules:
    - also: [plan_check, exceptions]
      drift_ends_when: *no_plan_on_record
      matter: consultation
      next_step: Record the child's wishes and feelings, or why they cannot be obtained.
      states: { recorded_in: { form: plan_consultation } }
      step: once
      repeats: *since_plan
      concerns: &child_on_record
        any:
          - { fact: consultation_roles, has: child }
          - { fact: [consulted_on, method], absent: false }
          - { fact: views_recorded, is: false }
      responsible: social_worker
      rule:
        checklist:
          required:
            - { item: consulted_on, when: &can_be_asked { not: { fact: child_views_not_obtained, is: true } } }
            - { item: method, when: *can_be_asked }
            - { item: views_recorded, when: *can_be_asked }
          flag: child_views_missing
          returns: { missing: missing_fields }
    - <<: *without_record
      concerns: &child_not_on_record { all: [ *stored, *plan_on_record, { not: *child_on_record } ] }
      when: *child_not_on_record
      message: No record here has the child's wishes and feelings.
      next_step: Check the child's file in the case system. If the child was not consulted, record that here.
      rule:
        must_be_recorded: { requires: { fact: views_recorded, yes: true }, flag: child_views_missing }

- id: ERY-ACTION-03
  at: "List D (procedure), step 4"
  topic: action
  says: >-
    If a return home is impossible or unlikely, other people are consulted as appropriate, especially anyone who might offer
    a permanent home.
  reading: Consulting these people is optional. ERY-MEETING-01 lists who must be consulted.
  values:
    consultee_roles: [extended_family_member, family_friend, current_carer, previous_carer]
  held_in:
    - fact: { fact: consulted, codes: [extended_family_member, family_friend, current_carer, previous_carer] }

- id: ERY-DISTRIBUTION-01
  at: "List D (procedure), step 7"
  topic: distribution
  says: Everyone who was consulted is informed of the proposed plan and asked for comments.
  reading: >-
    They are informed again if the plan changes to another option. This leaves out an adult who could not be reached, and a
    child whose views could not be obtained.
  values:
    responsible: social_worker
  rules:
    # Person by person: src/rules/consultees_told.rs.
    - also: [exceptions]
      concerns: { any: [ { fact: consulted, yes: true }, { all: [ { fact: consulted, absent: false }, *not_stored ] } ] }
      drift_ends_when: { any: [ *no_plan_on_record, { fact: latest_plan_on, recorded: false } ] }
      matter: proposed_plan
      next_step: Inform everyone who was consulted of the plan, and ask for comments.
      states: { recorded_in: { tasks: [proposed_plan] } }
      step: once
      repeats: *since_plan
      responsible: social_worker
      settled_by: [notified]
      certain_when: { fact: sent_to, absent: false }
      message: Not everyone who was consulted has been informed of the proposed plan.
      creates:
        kind: distribution
        code: proposed_plan
        if_given: missing_recipients
        occasion: plan_to_send_on
        when:
          all:
            - any: [ { fact: plan_to_send_on, absent: true }, { fact: latest_plan_on, none: false } ]
            - not: { fact: plan_chosen_on, before: steps_tracked_from }
      rule:
        coded:
          name: consultees_told
          reads: [consulted, notified, sent_to, adoption_plan_on, has_social_worker]
          returns: [missing_recipients]

- id: ERY-RECORD-13
  at: "List D (procedure), step 7"
  says: Comments on the proposed plan are kept on the child's file.
  values:
    fields: [from, received_on, comment]
  held_in:
    - form: { form: plan_feedback, fields: [from, receivedOn, comment] }
