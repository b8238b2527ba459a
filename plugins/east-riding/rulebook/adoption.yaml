# Further requirements if the plan is adoption: the adoption team, the adoption plan and the deadlines.

values:
  adoption_plan_limit: 14 calendar_days
  presentation_limit: 2 calendar_months

facts:
  adoption_considered_from:
    means: The day from which adoption is considered, by the plan, its contingency or the referral.
    latest: [plan_chosen_on, adoption_contingency_on, adoption_referral_form_sent_on]
    if_unknown: ignore
  adoption_review_on:
    means: The day of the review that endorsed adoption. A review that endorses it again does not change it.
    first_of: [adoption_endorsed_on, endorsing_review_on]
    if_unknown: ignore
  adoption_planned_on:
    means: The day of the plan for adoption, while no record here shows a review that endorsed it, and no decision shows that it was heard.
    first_of:
      - when:
          all:
            - { fact: option, is: adoption }
            - { fact: adoption_endorsed_on, recorded: false }
            - not: { fact: endorsing_review_on, on_or_after: adoption_chosen_on }
            - not: { fact: legal_status, is: placement_order }
            - not: { fact: placement_type, is: adoptive_placement }
        fact: adoption_chosen_on
    if_unknown: ignore
  adoption_plan_recipient_names:
    means: Who was sent the adoption plan, by name or else by role.
    all: [name, role, entry]
    of: [sent_to, adoption_plan_sent_to]
    where: &sent [ { any: [ { member: sent_on, absent: true }, { member: sent_on, none: false } ] } ]
    if_unknown: ignore
  adoption_plan_recipient_roles:
    means: Who was sent the adoption plan, by role.
    all: [role, entry]
    of: [sent_to, adoption_plan_sent_to]
    where: *sent
    if_unknown: ignore
  sent_to_whole_core_group:
    means: Whether the adoption plan was sent to the core group as a whole.
    holds:
      fact: adoption_plan_recipient_roles
      has: [adoption_core_group_members, adoption_core_group, core_group, core_group_members]
    if_unknown: ignore
  core_group_without_plan:
    means: The core group, if it was not sent the adoption plan and its members are unknown.
    first_of:
      - when: { all: [ &not_to_whole_group { fact: sent_to_whole_core_group, is: false }, { not: { fact: core_group_members, at_least: 1 } } ] }
        value: adoption_core_group_members
    if_unknown: ignore
  core_group_members_without_plan:
    means: The members of the core group who were not sent the adoption plan. Names are compared if both entries have one.
    all: [name, role, entry]
    of: core_group_members
    where:
      - *not_to_whole_group
      - not:
          any:
            - { member: name, among: adoption_plan_recipient_names }
            - { member: role, among: adoption_plan_recipient_names }
            - { member: entry, among: adoption_plan_recipient_names }
            - { member: entry, among: adoption_plan_recipient_roles }
            - all: [ { member: name, recorded: false }, { member: role, among: adoption_plan_recipient_roles } ]
    if_unknown: ignore
  reviewing_officer_short_name:
    means: The council's short name for the reviewing officer.
    first_of: [ { value: cisro } ]
    if_unknown: ignore
  reviewing_officer_without_plan:
    means: The reviewing officer, if not sent the adoption plan and not already listed with the core group.
    first_of:
      - when:
          not:
            any:
              - { fact: adoption_plan_recipient_roles, has: independent_reviewing_officer }
              - { fact: adoption_plan_recipient_roles, among: reviewing_officer_short_name }
              - { fact: core_group_members_without_plan, has: independent_reviewing_officer }
        value: independent_reviewing_officer
    if_unknown: ignore
  people_without_adoption_plan:
    means: Everyone who still has to be sent the adoption plan.
    entries: [core_group_without_plan, core_group_members_without_plan, reviewing_officer_without_plan]
    if_unknown: ignore

clauses:
- id: ERY-ROLE-01
  at: "List B, item 3"
  topic: role
  says: >-
    If the plan is adoption, the adoption team is consulted from the early stages of planning, and a member of the team is
    invited to the review that endorses the plan.
  reading: >-
    The procedure sets no date for the early stages. Consultation by the date of the plan is in time, and so is an
    invitation by the day of the first review that endorses adoption. An invitation from before a review that endorsed another
    plan does not count. Until the referral is filled in here, the consultation is only shown as information.
  capability: checkpoints
  when:
    all:
      - &planned { all: [ { fact: option, is: adoption }, { any: [ { fact: permanence_plan_on, none: false }, { fact: adoption_chosen_on, known: true } ] } ] }
      - not: &no_consultation_here
          all:
            - &no_referral_here { all: [ { fact: has_social_worker, absent: false }, { fact: has_adoption_referral, recorded: false } ] }
            - { fact: adoption_team_consulted_on, absent: true }
  requires: &team_consulted
    any:
      - { fact: adoption_team_consulted_on, on_or_before: permanence_plan_on }
      - { fact: adoption_team_consulted_on, on_or_before: adoption_chosen_on }
  after_care: true
  flag: adoption_team_not_consulted
  responsible: social_worker
  message: No consultation of the adoption team is recorded by the time the plan for adoption was made.
  matter: adoption_team
  next_step: Consult the adoption team, and note the day on the referral.
  since: plan_chosen_on
  earlier: counted
  long:
    if_unknown: ignore
    certain_when: &plan_on_record { fact: has_recorded_plan, is: true }
    drift_ends_when: { any: [ &no_plan_on_record { not: *plan_on_record }, { fact: adoption_team_consulted_on, none: false } ] }
    settled_by: [adoption_team_consulted_on]
  rules:
    - also: [exceptions]
      when: { all: [ *planned, *no_consultation_here, *plan_on_record ] }
      severity: information
      step: once
      responsible: social_worker
      message: No referral here says whether the adoption team was consulted about the plan.
      matter: adoption_team
      next_step: Check the case system, and note the day on the referral.
      rule:
        must_be_recorded: { requires: *team_consulted, flag: adoption_team_not_consulted, since: plan_chosen_on }
    - when:
        all:
          - { fact: option, is: adoption }
          - { fact: endorsing_review_on, none: false }
          - &no_other_option_endorsed
            not:
              any:
                - { fact: option_endorsed, is_not: adoption }
                # The review endorsed an earlier plan.
                - all:
                    - any:
                        - { fact: permanence_plan_on, on_or_before: endorsing_review_on }
                        - all: [ { fact: permanence_plan_on, absent: true }, { fact: permanence_plan_updated_on, known: true } ]
                    - { fact: endorsing_review_on, before: option_chosen_on }
      certain_when: *plan_on_record
      settled_by: [adoption_representative_invited_on]
      step: once
      responsible: social_worker
      message: No one from the adoption team was invited to the review that endorsed the plan.
      rule:
        must_be_recorded:
          requires: { fact: adoption_representative_invited_on, on_or_before: adoption_review_on }
          flag: adoption_representative_not_invited
          since: adoption_review_on

- id: ERY-FORM-01
  at: "List D (procedure), step 5"
  topic: form
  says: >-
    When adoption is being considered, the adoption referral form is sent to the adoption team. The Adoption Team Manager is
    invited to send a representative to the review that will endorse the plan.
  reading: >-
    This applies as soon as adoption is considered, whether or not it becomes the plan. The procedure sets no time limit, so
    the referral is due at once. Until it is filled in here, the invitation is only shown as information.
  values:
    form_from: adoption_panel_clerk
    sent_to: [adoption_team_manager]
  when: &adoption_thought_of
    any:
      - { fact: adoption_being_considered, is: true }
      - all: [ { fact: adoption_being_considered, absent: true }, { fact: option, is: adoption } ]
  requires: { fact: adoption_referral_form_sent_on, none: false }
  after_care: true
  flag: adoption_referral_form_missing
  responsible: social_worker
  message: Adoption is being considered, and no referral to the adoption team is recorded.
  matter: adoption_team
  next_step: Send the adoption referral form to the adoption team.
  since: adoption_considered_from
  earlier: counted
  long:
    if_unknown: ignore
    also: [checkpoints, exceptions]
    settled_by: [adoption_referral_form_sent_on]
    certain_when: &considered_on_record { all: [ { fact: has_social_worker, absent: false }, { fact: adoption_being_considered, is: true } ] }
    drift_ends_when: &not_on_record { any: [ { not: *considered_on_record }, { fact: has_recorded_plan, is: false } ] }
  rules:
    - &invitation
      also: [checkpoints, exceptions]
      when: { all: [ *adoption_thought_of, { not: &no_invitation_here { all: [ *no_referral_here, { fact: adoption_team_manager_invited_on, absent: true } ] } } ] }
      settled_by: [adoption_team_manager_invited_on]
      certain_when: *considered_on_record
      drift_ends_when: *not_on_record
      matter: adoption_team
      next_step: Invite the Adoption Team Manager to send a representative to the review.
      step: once
      responsible: social_worker
      message: Adoption is being considered, and the Adoption Team Manager has not been asked to send a representative to the review.
      rule:
        must_be_recorded:
          requires: { fact: adoption_team_manager_invited_on, none: false }
          flag: adoption_team_manager_not_invited
          since: adoption_considered_from
    - <<: *invitation
      when: { all: [ *adoption_thought_of, *no_invitation_here ] }
      severity: information
      message: No referral here says whether the Adoption Team Manager was asked to send a representative to the review.

- id: ERY-PAPERWORK-01
  at: "List B, item 3"
  topic: paperwork
  says: If the plan is adoption, a separate adoption plan is attached to the Care Plan.
  reading: >-
    The deadline is in ERY-DEADLINE-03. If no core group meeting is recorded, the flag is raised from the day after the
    review that endorsed adoption. Without a record of that review either, the adoption plan is due when the case is to be
    presented: {presentation_limit} after the day of the plan.
  rules:
    - also: [checkpoints, exceptions]
      when: { all: [ { fact: option, is: adoption }, &this_plan { any: [ *no_other_option_endorsed, &from_the_plan { fact: adoption_planned_on, recorded: true } ] } ] }
      drift_ends_when: *no_plan_on_record
      matter: adoption_plan
      next_step: Write the adoption plan with the adoption link worker.
      step: once
      settled_by: [adoption_plan_on]
      certain_when:
        any:
          - *plan_on_record
          - { fact: [adoption_plan, adoption_plan_attached, care_plan_addenda], absent: false }
      responsible: social_worker
      message: No adoption plan is recorded as an addition to the Care Plan.
      rule:
        due_date:
          from:
            - { fact: first_core_group_meeting_on, offset: adoption_plan_limit }
            - { fact: adoption_planned_on, offset: presentation_limit }
            - { fact: adoption_endorsed_on, offset: 0 calendar_days }
            - { fact: endorsing_review_on, offset: 0 calendar_days }
          met_when:
            all:
              - any:
                  - { fact: adoption_plan_on, none: false }
                  - { fact: [adoption_plan_attached, adoption_plan], yes: true }
                  - { fact: [documents, care_plan_addenda], has: adoption_plan }
              - not: { all: [ { fact: care_plan_addenda, absent: false }, { not: { fact: care_plan_addenda, has: adoption_plan } } ] }
              - not: { fact: adoption_plan_attached, absent: false, yes: false }
          flag: adoption_plan_missing

- id: ERY-DEADLINE-03
  at: "List D (procedure), step 9"
  topic: deadline
  says: >-
    The social worker writes the adoption plan, with help from the adoption link worker, within {adoption_plan_limit} of the core
    group's first meeting.
  values:
    deadline: { anchor: first_core_group_meeting_on, offset: adoption_plan_limit.amount, unit: adoption_plan_limit.unit }
    responsible: social_worker
    helped_by: adoption_link_worker
  # A core group meeting implies that the plan is adoption, unless another option is named.
  when: { not: { fact: option, is_not: adoption } }
  due:
    within: adoption_plan_limit
    of: first_core_group_meeting_on
    met_by: adoption_plan_on
    earlier_counts: true
  after_care: true
  responsible: social_worker
  message: There is no adoption plan, over {adoption_plan_limit} after the core group's first meeting.
  matter: adoption_plan
  next_step: Write the adoption plan with the adoption link worker.
  long:
    if_unknown: ignore
    settled_by: [option, adoption_plan_on]
    certain_when: *plan_on_record
    rule:
      returns: { due: due_date, status: status, non_working_day: non_working_day }

- id: ERY-DISTRIBUTION-02
  at: "List D (procedure), step 9"
  topic: distribution
  says: The adoption plan is sent to every member of the core group and to the reviewing officer.
  reading: >-
    The procedure sets no time limit. The flag is raised as soon as there is a plan that has not been sent to all of them.
  values:
    document: adoption_plan
    recipients: [adoption_core_group_members, independent_reviewing_officer]
  when:
    any:
      - { fact: adoption_plan_on, none: false }
      - all: [ { fact: adoption_plan_on, absent: true }, { fact: adoption_plan, yes: true } ]
      - all: [ { fact: adoption_plan_on, absent: true }, { fact: adoption_plan, absent: true }, { fact: sent_to, none: false } ]
  requires: { fact: people_without_adoption_plan, recorded: false }
  after_care: true
  flag: adoption_plan_not_circulated
  responsible: social_worker
  message: The adoption plan has not been sent to everyone who must receive it.
  matter: adoption_plan
  next_step: Send the adoption plan to the core group and the reviewing officer.
  since: adoption_plan_on
  earlier: counted
  long:
    if_unknown: ignore
    concerns: { any: [ { fact: adoption_plan_on, none: false }, { fact: adoption_plan, yes: true } ] }
    settled_by: [sent_to]
    certain_when: { fact: adoption_plan_sent_to, absent: false }
    drift_ends_when: *no_plan_on_record
    # A hearing of the child does not create the task again.
    creates: { kind: distribution, code: adoption_plan, if_given: missing_recipients, occasion: adoption_plan_on,
      when: { any: [ { fact: facts_known_to, absent: true }, { fact: request_type, absent: true } ] } }
    repeats: { missing_recipients: people_without_adoption_plan }
    otherwise: { missing_recipients: [] }

- id: ERY-DEADLINE-04
  at: "List D (procedure), step 9, second para"
  topic: deadline
  says: An adoption case is presented to the Adoption Panel or the Agency Decision Maker within {presentation_limit} of the review.
  reading: >-
    This is the review that endorsed adoption, normally the second. The case system has its minutes, so without a record of that
    review here the time runs from the day of the plan.
  values:
    deadline: { anchor: endorsing_review_on, offset: presentation_limit.amount, unit: presentation_limit.unit }
  rules:
    - also: [exceptions]
      concerns: { fact: option, is: adoption }
      when: { all: [ { not: { fact: option, is_not: adoption } }, *this_plan ] }
      settled_by: [option, presented_to_adoption_panel_or_adm_on]
      certain_when: { any: [ { fact: adoption_endorsed_on, none: false }, *from_the_plan ] }
      drift_ends_when: { fact: shobpa_decision, is: true }
      step: once
      responsible: social_worker
      message: The case has not been presented to the Adoption Panel or the Agency Decision Maker within {presentation_limit}.
      matter: adoption_decision
      next_step: Present the case to the Adoption Panel or the Agency Decision Maker.
      rule:
        due_date:
          # A later review that endorses adoption again does not restart the period.
          from:
            - { fact: adoption_planned_on, offset: presentation_limit }
            - { fact: adoption_endorsed_on, offset: presentation_limit }
            - { fact: endorsing_review_on, offset: presentation_limit }
          met_by: [presented_to_adoption_panel_or_adm_on]
          flag: adoption_presentation_overdue
          returns: { due: due_date, status: status, non_working_day: non_working_day }
