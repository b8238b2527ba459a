# The actions that follow from the panel's plan.

facts:
  any_planning_meeting_on:
    means: The earliest date given for the planning meeting; none if there is no date.
    earliest: [planning_meeting_on, first_planning_meeting_on, meeting_date, meeting_on]
    if_unknown: ignore
  meeting_held_for_plan_on:
    means: The first planning meeting that was held after the present option was chosen.
    first: date
    of: planning_meetings
    where: [{member: date, after: option_chosen_on}]
    if_unknown: ignore
  meeting_for_plan_on:
    means: The first planning meeting, held or arranged, after the present option was chosen.
    first_of:
      - meeting_held_for_plan_on
      - {when: {fact: planning_meeting_on, after: option_chosen_on}, fact: planning_meeting_on}
      - {when: {fact: planning_meeting_set_for, after: option_chosen_on}, fact: planning_meeting_set_for}
      - {when: {fact: first_planning_meeting_on, after: option_chosen_on}, fact: first_planning_meeting_on}
    planned: true
    if_unknown: ignore
  initial_sections_meeting_on:
    means: The planning meeting for which the first sections of the report are needed.
    first_of:
      - meeting_for_plan_on
      - when: &plan_dated {fact: option_chosen_on, none: false}
      - planning_meeting_on
      - first_planning_meeting_on
      - meeting_date
      - meeting_on
    planned: true
    if_unknown: ignore

clauses:
  - id: DUD-ACTION-01
    at: Outcomes from meeting, Fostering
    topic: action
    says: >-
      A plan of permanent fostering creates three actions. A fostering family finder is allocated and a planning meeting is
      agreed. Before that meeting, the social worker completes the first sections of the fostering permanency assessment
      report.
    reading: >-
      The guide does not say which meeting these outcomes follow, so the early permanence panel is assumed. The sections are
      due by the day before the first planning meeting after the plan was chosen. The guide does not say who allocates the
      family finder or agrees the meeting. A plan creates no actions before its date, or if the panel's decision defers it or
      does not agree it. A plan on the form for the panel's record always counts as chosen.
    values:
      option: permanent_fostering
      document: fostering_permanency_assessment_report
      strategy_page: 16
    rules:
      - concerns: &of_a_plan {fact: [option, plan_determined], absent: false}
        when: &fostering
          all:
            - {fact: [option, plan_determined], is: permanent_fostering}
            - {not: {fact: current_plan, is_not: permanent_fostering}}
            - &plan_made {not: {fact: permanence_plan_on, absent: false, recorded: false}}
            - &not_turned_down {not: {fact: outcome, is: [not_agreed, deferred]}}
        creates: {kind: action, occasion: fostering_chosen_on}
        rule:
          create_actions:
            actions:
              # An edit of the panel's record is a new occasion, which must not bring back what was done for this plan.
              - &finder
                action: allocate_family_finder
                responsible: team_manager
                responsible_assumed: true
                with: {role: fostering_family_finder}
                when: {not: {fact: family_finder_allocated_on, on_or_after: option_chosen_on}}
              - &meeting {action: agree_planning_meeting, when: {not: {fact: planning_meeting_agreed_on, on_or_after: option_chosen_on}}}
              - action: complete_initial_sections
                when: {not: {fact: initial_sections_completed_on, on_or_after: option_chosen_on}}
                responsible: social_worker
                due: {after: {fact: initial_sections_meeting_on, offset: &day_before -1 calendar_days}}
                with: {document: fostering_permanency_assessment_report}
            returns: actions
        states: {family_finder_role: fostering_family_finder}
        otherwise: {family_finder_role: null}

      - also: [checkpoints, exceptions]
        concerns: *of_a_plan
        responsible: social_worker
        settled_by: [initial_sections_completed_on]
        certain_when: {any: [{fact: [complete_initial_sections, actions_done], absent: false},
          {fact: fostering_chosen_on, before: first_planning_meeting_on},
          {all: [{fact: fostering_chosen_on, none: false}, {fact: meeting_for_plan_on, none: false}]}]}
        drift_ends_when: {fact: initial_sections_completed_on, yes: true}
        step: once
        message: The first sections of the fostering permanency assessment report were not completed before the planning meeting.
        matter: fostering_assessment_report
        next_step: Complete the first sections of the report.
        when: *fostering
        rule:
          due_date:
            from:
              - {fact: meeting_for_plan_on, offset: *day_before}
              - {fact: planning_meeting_on, offset: *day_before}
              - {fact: first_planning_meeting_on, offset: *day_before}
              - {fact: meeting_date, offset: *day_before}
              - {fact: meeting_on, offset: *day_before}
            # Nothing is due until the meeting has a date.
            ends_when: {any: [{fact: any_planning_meeting_on, recorded: false}, {all: [*plan_dated, {fact: meeting_for_plan_on, recorded: false}]}]}
            met_by: [initial_sections_completed_on, complete_initial_sections]
            met_in: [{list: actions_done, any_of: [complete_initial_sections]}, {list: steps_done, any_of: [complete_initial_sections]}]
            met_when:
              any:
                - {fact: [initial_sections_completed_on, complete_initial_sections], yes: true}
                - {fact: [actions_done, steps_done], has: complete_initial_sections}
            flag: initial_sections_overdue
            returns: {due: initial_sections_due_on, late: initial_sections_late}
        otherwise: {initial_sections_due_on: null, initial_sections_late: false}

      # The plan is unknown.
      - also: [checkpoints, exceptions]
        concerns: *of_a_plan
        responsible: social_worker
        settled_by: [option]
        step: once
        message: The first sections of the fostering permanency assessment report were not completed before the planning meeting.
        matter: fostering_assessment_report
        next_step: Complete the first sections of the report.
        when:
          all:
            - {fact: option, absent: true}
            - {fact: plan_determined, absent: true}
            - {fact: [initial_sections_completed_on, actions_done], absent: false}
        rule:
          due_date:
            from:
              - {fact: planning_meeting_on, offset: *day_before}
              - {fact: first_planning_meeting_on, offset: *day_before}
              - {fact: meeting_date, offset: *day_before}
              - {fact: meeting_on, offset: *day_before}
            met_by: [initial_sections_completed_on]
            met_when: {fact: actions_done, has: complete_initial_sections}
            flag: initial_sections_overdue

      - concerns: *of_a_plan
        when: *fostering
        rule:
          steps:
            done: [actions_done, steps_done]
            steps:
              - {step: allocate_family_finder, or_when: &finder_named {fact: family_finder_allocated_on, yes: true}}
              - {step: agree_planning_meeting, or_when: &meeting_agreed {fact: planning_meeting_agreed_on, yes: true}}
              - {step: complete_initial_sections, or_when: {fact: initial_sections_completed_on, yes: true}}
            missing: open_actions
        otherwise: {open_actions: []}

  - id: DUD-ACTION-02
    at: Outcomes from meeting, Adoption
    topic: action
    says: A plan of adoption creates two actions. An adoption family finder is allocated and a planning meeting is agreed.
    values:
      option: adoption
      strategy_page: 12
    rules:
      - concerns: *of_a_plan
        when: &adoption
          all:
            - {fact: [option, plan_determined], is: adoption}
            - {not: {fact: current_plan, is_not: adoption}}
            - *plan_made
            - *not_turned_down
        creates: {kind: action, occasion: adoption_chosen_on}
        rule:
          create_actions:
            actions:
              - {<<: *finder, with: {role: adoption_family_finder}}
              - *meeting
            returns: actions
        states: {family_finder_role: adoption_family_finder}
        otherwise: {family_finder_role: null}

      - concerns: *of_a_plan
        when: *adoption
        rule:
          steps:
            done: [actions_done, steps_done]
            steps: [{step: allocate_family_finder, or_when: *finder_named}, {step: agree_planning_meeting, or_when: *meeting_agreed}]
            missing: open_actions
        otherwise: {open_actions: []}

  - id: DUD-ACTION-03
    at: Outcomes from meeting, Special guardianship
    topic: action
    says: >-
      A plan of special guardianship creates four actions. A special guardianship worker is allocated, and the second
      statutory review recommends the plan. The child's social worker sends the referral to the special guardianship team
      manager. Recommendations are made on the initial assessments and support plans.
    reading: >-
      A case system may have only one plan for all homes with relatives or friends. For such a plan the social worker is asked
      once whether it is for special guardianship, unless the plan names other orders. A no completes the task.
    values:
      option: special_guardianship
      strategy_page: 17
    rules:
      - concerns: *of_a_plan
        when: &guardianship
          all:
            - {fact: [option, plan_determined], is: special_guardianship}
            - {not: {fact: current_plan, is_not: special_guardianship}}
            - *plan_made
            - *not_turned_down
        creates: {kind: action, occasion: guardianship_chosen_on}
        rule:
          create_actions:
            actions:
              - {action: allocate_sgo_worker, with: {role: sgo_social_worker}, when: {not: {fact: sgo_worker_allocated_on, on_or_after: option_chosen_on}}}
              - {action: recommend_at_second_review, due: {on: sgo_review_on}, when: {not: {fact: sgo_recommendation_on, on_or_after: option_chosen_on}}}
              - action: send_sgo_referral_form
                when: {not: {fact: sgo_referral_sent_on, on_or_after: option_chosen_on}}
                responsible: social_worker
                due: {after: {fact: sgo_review_on, offset: sgo_referral_limit}}
                with: {document: sgo_referral_form, sent_to: sgo_team_manager}
              - {action: recommend_initial_assessments_and_support_plans, when: {not: {fact: sgo_advice_given_on, on_or_after: option_chosen_on}}}
            returns: actions

      - concerns: *of_a_plan
        when: *guardianship
        rule:
          steps:
            done: [actions_done, steps_done]
            steps:
              - {step: allocate_sgo_worker, or_when: {fact: sgo_worker_allocated_on, yes: true}}
              - {step: recommend_at_second_review, or_when: {all: [{fact: guardianship_chosen_on, none: false}, {fact: sgo_recommendation_on, none: false}]}}
              - {step: send_sgo_referral_form, or_when: {fact: sgo_referral_sent_on, yes: true}}
              - {step: recommend_initial_assessments_and_support_plans, or_when: {fact: sgo_advice_given_on, none: false}}
            missing: open_actions
        otherwise: {open_actions: []}

      - concerns: &with_relatives
          all:
            - {fact: has_social_worker, absent: false}
            - {fact: request_type, absent: true}
            - {fact: option, is: family_and_friends}
            - any: [{not: {fact: legal_orders, yes: true}}, {fact: legal_orders, has: special_guardianship_order}]
            - not: {fact: option_chosen_on, before: steps_unknown_until}
        when: *with_relatives
        creates: {kind: action, occasion: option_chosen_on}
        rule:
          create_actions:
            actions: [{action: confirm_special_guardianship, responsible: social_worker}]
