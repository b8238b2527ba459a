# The actions that follow from the panel's plan.

facts:
  any_planning_meeting_on:
    means: The earliest date given for the planning meeting; none if there is no date.
    earliest: [planning_meeting_on, first_planning_meeting_on, meeting_date, meeting_on]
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
      due by the day before the planning meeting. The guide does not say who allocates the family finder or agrees the
      meeting. A plan creates no actions before its date, or if the panel defers it or does not agree it.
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
              - {action: allocate_family_finder, responsible: team_manager, responsible_assumed: true, with: {role: fostering_family_finder}}
              - {action: agree_planning_meeting}
              - action: complete_initial_sections
                responsible: social_worker
                due:
                  first_of:
                    - {fact: planning_meeting_on, offset: &day_before -1 calendar_days}
                    - {fact: first_planning_meeting_on, offset: *day_before}
                    - {fact: meeting_date, offset: *day_before}
                    - {fact: meeting_on, offset: *day_before}
                with: {document: fostering_permanency_assessment_report}
            returns: actions
        states: {family_finder_role: fostering_family_finder}
        otherwise: {family_finder_role: null}

      - also: [checkpoints, exceptions]
        concerns: *of_a_plan
        responsible: social_worker
        settled_by: [initial_sections_completed_on]
        certain_when: {any: [{fact: [complete_initial_sections, actions_done], absent: false},
          {fact: fostering_chosen_on, before: first_planning_meeting_on}]}
        drift_ends_when: {fact: initial_sections_completed_on, yes: true}
        step: once
        message: The first sections of the fostering permanency assessment report were not completed before the planning meeting.
        matter: fostering_assessment_report
        next_step: Complete the first sections of the report.
        when: *fostering
        rule:
          due_date:
            from:
              - {fact: planning_meeting_on, offset: *day_before}
              - {fact: first_planning_meeting_on, offset: *day_before}
              - {fact: meeting_date, offset: *day_before}
              - {fact: meeting_on, offset: *day_before}
            # Nothing is due until the meeting has a date.
            ends_when: {fact: any_planning_meeting_on, recorded: false}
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
              - {action: allocate_family_finder, responsible: team_manager, responsible_assumed: true, with: {role: adoption_family_finder}}
              - {action: agree_planning_meeting}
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
              - {action: allocate_sgo_worker, with: {role: sgo_social_worker}}
              - {action: recommend_at_second_review, due: {on: second_statutory_review_on}}
              - action: send_sgo_referral_form
                responsible: social_worker
                due: {after: {fact: second_statutory_review_on, offset: sgo_referral_limit}}
                with: {document: sgo_referral_form, sent_to: sgo_team_manager}
              - {action: recommend_initial_assessments_and_support_plans}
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
