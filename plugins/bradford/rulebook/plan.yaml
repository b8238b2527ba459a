# The planning meeting's record and the permanence plan.

clauses:
  - id: BRA-MEETING-04
    at: '7.1 (list)'
    topic: meeting
    kind: data
    says: Each planning meeting considers nine matters.
    capability: plan_check
    held_in:
      - form:
          form: permanence_planning_meeting_form
          fields: [currentAndFutureNeeds, returnHomeOrAlternative, alternativeToReturnConsidered, viabilityOfConnectedCarers,
            placementType, legalOutcome, contingencyPlans, whoDoesWhatWhen, keepingParentsInformed]
    values:
      considerations: [current_and_future_needs, return_home_or_alternative, alternative_to_return_considered, viability_of_connected_carers,
        placement_type, legal_outcome, contingency_plans, who_does_what_when, keeping_parents_informed]
  - id: BRA-MEETING-05
    at: '4.13; 7.1.1-7.1.2'
    topic: meeting
    kind: rule
    says: Planning meetings are for professionals. The social worker, the team manager and a representative of fostering or
      adoption attend, and others are invited as needed.
    reading: One list in the policy omits the team manager, who is included because they lead the meeting. Any worker or
      manager of the fostering or adoption service counts, and so do staff who work with connected carers.
    capability: plan_check
  - id: BRA-MEETING-06
    at: '7.1.1'
    topic: meeting
    kind: text
    says: The purpose of the meeting is to plan in good time, progress contingency plans, check agreed actions and identify
      needs early.
    capability: plan_check
    values:
      purposes: [timely_planning, contingencies_pursued, previous_actions_checked, realistic_placement_planning, early_placement_needs,
        early_support_needs]
  - id: BRA-MEETING-07
    at: '7.1.3; 6.2.3'
    topic: meeting
    kind: text
    says: For a child under section 20, permanence is planned with the people who have parental responsibility.
    capability: plan_check
    values:
      legal_status: section_20
  - id: BRA-MEETING-08
    at: '7.1.4'
    topic: meeting
    kind: rule
    says: The permanence plan is part of the Care Plan. For a child who is not looked after, it is part of the Child
      Protection Plan, which the core group reviews.
    reading: For a child without a care history, the plan's form must say whether the child is looked after.
    capability: plan_check
  - id: BRA-MEETING-09
    at: '7.1.4; 5.3'
    topic: meeting
    kind: rule
    says: A permanence plan must include at least one contingency plan.
    reading: A child who has no permanence plan yet is not flagged for a missing contingency plan. A new plan needs its
      own contingency. A plan from files has no details, so without its form here this is only shown as information.
    capability: plan_check
  - id: BRA-MEETING-10
    at: '7.1.4'
    topic: meeting
    kind: rule
    says: The social worker explains to the parents why there are parallel plans.
    reading: There are parallel plans as soon as the child has both a plan and a contingency plan. The case system has the talk
      with the parents, so a plan without its form here is only shown as information.
    capability: plan_check
  - id: BRA-MEETING-11
    at: '7.1.4'
    topic: meeting
    kind: rule
    says: When a planning meeting identifies the most likely option, the permanence plan and the Care Plan must be updated.
    reading: The policy sets no time limit. The flag remains while the plan on record has another option and was not updated.
      The case system has the Care Plan, so its update is only shown as information, unless the plan's form has been saved since
      without it. A meeting that names the same option again asks for no further update. Only the most likely option counts,
      and not the selected plan.
    capability: plan_check
    when: &option_is_clear
      all:
        - &child {all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}
        - {fact: option_settled_on, recorded: true}
    requires: &nothing_against
      all:
        - any:
            - &plan_updated {fact: [plan_written_on, permanence_plan_updated_on], on_or_after: option_clear_from}
            - {fact: option, among: last_settled_option}
        - any:
            - &care_plan_updated {fact: care_plan_updated_on, on_or_after: option_clear_from}
            - not: {fact: plan_form_saved_on, on_or_after: option_clear_from}
    since: option_clear_from
    after_care: true
    flag: plans_not_updated
    responsible: social_worker
    message: A planning meeting identified the most likely option, and the permanence plan or the Care Plan does not show it yet.
    matter: plan_update
    next_step: Bring the permanence plan and the Care Plan up to date, and note the day for the Care Plan.
    long: {if_unknown: ignore, step: once}
  - id: BRA-MEETING-12
    at: App. 2, Clearly communicating the plan
    topic: meeting
    kind: rule
    says: A planning meeting must ratify any change to the permanence plan.
    reading: The meeting must have been held on or after the day of the change. A stored plan that follows a meeting which
      chose the option puts that choice into effect, and needs no further meeting. Recording the same option again is not a
      change. Enter the day of any other change on the plan's form.
    capability: plan_check

forms:
  - code: permanence_plan
    title: Permanence plan
    clauses: [BRA-PRINCIPLE-03, BRA-PRINCIPLE-08, BRA-OPTION-01, BRA-ORDER-01, BRA-OPTION-02, BRA-OPTION-05, BRA-OPTION-06,
      BRA-OPTION-07, BRA-OPTION-08, BRA-ASSESSMENT-01, BRA-MEETING-08, BRA-MEETING-09, BRA-MEETING-10, BRA-MEETING-11,
      BRA-MEETING-12, BRA-GUIDANCE-08, BRA-OPTION-12, BRA-OPTION-13, BRA-OPTION-14]
    schema:
      type: object
      additionalProperties: false
      required: [option]
      properties:
        permanencePlanOn: {type: string, format: date, description: Day of the plan}
        carePlanUpdatedOn: {type: string, format: date, description: Day on which the Care Plan was brought up to date}
        lookedAfter: {type: boolean, description: Whether the child is looked after}
        option: &option
          description: The permanence option
          type: string
          enum: [return_home, family_and_friends, adoption, permanent_fostering, residential, supported_independent_living,
            early_permanence, fostering_for_adoption, special_guardianship, child_arrangements, staying_put, supported_lodgings,
            supported_tenancy, leaving_care_group_living, post_fostering_lodgings, care_order_with_move_to_sgo_or_cao]
        contingencyOptions: {type: array, maxItems: 10, items: *option, description: Contingency options}
        contingencyPlan: {type: string, maxLength: 4000, description: The contingency plan}
        ordersSought:
          type: array
          maxItems: 8
          description: Orders sought
          items:
            type: string
            enum: [child_arrangements_order, special_guardianship_order, care_order, adoption_order, no_order,
              supervision_order, placement_order, interim_care_order]
        # How each aspect of permanence is met.
        legal: {type: string, maxLength: 20000, description: How permanence in law is secured}
        psychological: {type: string, maxLength: 20000, description: How the attachment is secured}
        physical: {type: string, maxLength: 20000, description: How home and surroundings are secured}
        # What assessment and plan look at.
        stability: {type: string, maxLength: 20000, description: How stable it will be}
        currentAndFutureNeeds: {type: string, maxLength: 20000, description: 'What the child needs, now and later'}
        implicationsContactIdentity: {type: string, maxLength: 20000, description: What it means for contact and identity}
        supportNeedsChild: {type: string, maxLength: 20000, description: Support for the child}
        supportNeedsPlacement: {type: string, maxLength: 20000, description: Support for the placement}
        # The placement.
        placementType:
          description: Kind of placement
          type: string
          enum: [foster_placement, connected_person, with_parents, adoptive_placement, residential, supported_lodgings,
            supported_accommodation, independent_living, residential_school, care_establishment, custody, other]
        placementIntendedAsPermanent: {type: boolean, description: Whether it is intended to be permanent}
        needIdentifiedInCarePlan: {type: boolean, description: Whether the Care Plan records a need for residential care or lodgings}
        substituteFamilyCareAppropriate: {type: boolean, description: Whether a substitute family would suit the child}
        siblingsPlacedApart: {type: integer, minimum: 0, maximum: 50, description: How many brothers and sisters live elsewhere}
        exceptionalReason: {type: string, maxLength: 4000, description: Why they live apart}
        moveInOn: {type: string, format: date, description: 'Day of moving into lodgings, a tenancy or group living'}
        # Early permanence.
        adoptionUnderConsideration: {type: boolean, description: Whether adoption is being considered}
        parentalConsentToAdoption: {type: boolean, description: Whether the parents consent to it}
        reasonableLikelihoodOfReturn: {type: boolean, description: 'Whether the child is likely to go home, or to family or friends'}
        earlyPermanenceSituations:
          type: array
          uniqueItems: true
          description: Situations that point to early permanence
          items:
            type: string
            enum: [earlier_children_placed_and_circumstances_unchanged, no_proactive_rehabilitation_plan_serious_ongoing_risk,
              first_child_no_proactive_return_plan, parents_may_want_adoption_without_formal_consent]
        earlyPermanenceCarerKind: {type: string, enum: [concurrent_carers, foster_to_adopt_carers], description: Kind of early permanence carer}
        # Informing the parents, and changes.
        parentsInformedOfParallelPlansOn: {type: string, format: date, description: Day on which the parents were informed of the reasons for parallel plans}
        changeOn: {type: string, format: date, description: Day of a change to the plan}
        ratifiedAtMeetingOn: {type: string, format: date, description: Planning meeting that ratified the change}

derived:
  last_settled_option: {means: The option that a planning meeting last found most likely., last: option, of: settled_options, dated_by: settled_on, if_unknown: ignore}
  other_option_settled_on:
    means: The day of the last meeting that found another option most likely.
    last: settled_on
    of: settled_options
    where: [{not: {member: option, among: last_settled_option}}]
    if_unknown: ignore
  option_first_settled_on:
    means: The day of the first meeting since then.
    first: settled_on
    of: settled_options
    where: [{member: option, among: last_settled_option}, {not: {member: settled_on, before: other_option_settled_on}}]
    if_unknown: ignore
  option_clear_from:
    means: The day from which the present option has been the most likely one.
    first_of: [option_first_settled_on, option_settled_on]
    if_unknown: ignore

rules:
  - clauses: [BRA-MEETING-05]
    concerns: {any: [{fact: attended, absent: false}, {fact: present, absent: false}]}
    responsible: team_manager
    rule:
      checklist:
        given: [attended, present]
        required: &core_roles
          - social_worker
          - team_manager
          - item: fostering_or_adoption
            any_of: [fostering_or_adoption, fostering_team_representative, one_adoption_representative,
              connected_carer_supervising_social_worker, connected_carers_sgo_team, supervising_social_worker,
              fostering_team_manager, fostering_family_finder, fostering_permanency_worker, family_finding_social_worker,
              adoption_social_worker, adoption_team_manager, adoption_family_finder, adoption_link_worker,
              one_adoption_family_finding_team_manager, service_manager_fostering_adoption, connected_persons_team_manager]
        returns: {complete: core_complete, missing: missing_core_roles}
    unmet: [{result: core_complete, flag: core_member_missing, when: &stored {fact: facts_known_to, absent: false}}]

  # A meeting that is recorded as a care event.
  - clauses: [BRA-MEETING-05]
    responsible: team_manager
    when: {all: [{fact: latest_meeting_roles, absent: false}, {any: [{fact: present, absent: true}, {fact: meeting_form_on, before: latest_meeting_on}]}]}
    rule:
      checklist: {given: [latest_meeting_roles], required: *core_roles, flag: core_member_missing}

  - clauses: [BRA-MEETING-08]
    rule:
      lookup:
        rows:
          # A form that leaves the question blank takes the answer from the care history.
          - when: {any: [{fact: looked_after, is: true}, {all: [*stored, {fact: looked_after, absent: true}, {fact: placement_started_on, known: true}]}]}
            gives: {container: care_plan, reviewed_by: statutory_review}
          - when: {fact: looked_after, is: false}
            gives: {container: child_protection_plan, reviewed_by: core_group}
        otherwise: {container: null, reviewed_by: null}

  - clauses: [BRA-MEETING-09]
    concerns:
      any:
        - {fact: option, absent: false}
        - {fact: permanence_plan_on, absent: false}
        - {fact: has_permanence_plan, absent: false}
        - {fact: contingency_plans, absent: false}
        - {fact: contingency_options, absent: false}
        - {fact: contingency_plan, absent: false}
    responsible: social_worker
    when:
      all:
        - any:
            - {fact: option, absent: false}
            - {fact: permanence_plan_on, absent: false}
            - {fact: has_permanence_plan, absent: false}
            - {fact: contingency_plans, absent: false}
            - {fact: contingency_options, absent: false}
            - {fact: contingency_plan, absent: false}
        - &there_is_a_plan
          not:
            any:
              - all: [{fact: permanence_plan_on, absent: false}, {fact: permanence_plan_on, known: false}]
              - {fact: has_permanence_plan, is: false}
        - not: &plan_without_details
            all:
              - &no_form_here {all: [*stored, {fact: plan_form_saved_on, recorded: false}]}
              - {fact: has_permanence_plan, is: true}
              - not: {fact: [fallback_options, contingency_plans, contingency_options, contingency_plan, contingency_plan_on], absent: false}
    rule:
      must_be_recorded:
        requires:
          any:
            - {fact: contingency_plans, at_least: 1}
            - {fact: contingency_options, known: true}
            - {fact: contingency_plan, yes: true}
            # The contingency of a stored plan does not pass to the plan that replaces it.
            - all:
                - {fact: contingency_plan_on, known: true}
                - not: {all: [*stored, {fact: contingency_plan_on, before: permanence_plan_updated_on}]}
        flag: contingency_plan_missing
        returns: {raised: contingency_plan_missing}

  - clauses: [BRA-MEETING-09]
    concerns: *plan_without_details
    when: *plan_without_details
    severity: information
    responsible: social_worker
    message: No form here says whether the plan has a contingency plan.
    rule:
      must_be_recorded: {requires: {fact: contingency_plan, yes: true}, flag: contingency_plan_missing}

  - clauses: [BRA-MEETING-10]
    responsible: social_worker
    when:
      all:
        - &parallel_plans
          all:
            - *there_is_a_plan
            - any:
                - {fact: contingency_plans, at_least: 1}
                - {fact: contingency_options, known: true}
                - {fact: contingency_plan, yes: true}
                - {fact: contingency_plan_on, known: true}
        - not: &no_answer_here {all: [*no_form_here, {fact: parents_informed_of_parallel_plans_on, absent: true}]}
    rule:
      must_be_recorded:
        requires: &parents_told {fact: [parents_informed_of_parallel_plans_on, parents_told_of_plan_on], yes: true}
        flag: parents_not_informed
        returns: {raised: parents_not_informed}

  - clauses: [BRA-MEETING-10]
    concerns: *no_answer_here
    when: {all: [*parallel_plans, *no_answer_here]}
    severity: information
    responsible: social_worker
    message: No form here says whether the parents were informed of the reasons for parallel plans.
    rule:
      must_be_recorded: {requires: *parents_told, flag: parents_not_informed}

  - clauses: [BRA-MEETING-11]
    responsible: social_worker
    when:
      all:
        - {fact: most_likely_option, known: true}
        # A future meeting has not chosen an option yet.
        - any: [{fact: meeting_on, absent: true}, {fact: meeting_on, known: true}]
        - any: [{fact: meeting_date, absent: true}, {fact: meeting_date, known: true}]
    rule:
      checklist:
        required:
          - item: permanence_plan
            met_when:
              any:
                - {fact: plan_written_on, on_or_after: option_clear_from}
                - {fact: permanence_plan_updated_on, on_or_after: meeting_on}
                - all: [{fact: meeting_on, known: false}, {fact: permanence_plan_updated_on, on_or_after: meeting_date}]
                - all:
                    - {fact: meeting_on, known: false}
                    - {fact: meeting_date, known: false}
                    - {fact: permanence_plan_updated_on, on_or_after: planning_meeting_on}
                - all:
                    - {fact: meeting_on, known: false}
                    - {fact: meeting_date, known: false}
                    - {fact: planning_meeting_on, known: false}
                    - {fact: permanence_plan_updated_on, on_or_after: last_planning_meeting_on}
          - item: care_plan
            met_when:
              any:
                - {fact: care_plan_updated_on, on_or_after: option_clear_from}
                - {fact: care_plan_updated_on, on_or_after: meeting_on}
                - all: [{fact: meeting_on, known: false}, {fact: care_plan_updated_on, on_or_after: meeting_date}]
                - all:
                    - {fact: meeting_on, known: false}
                    - {fact: meeting_date, known: false}
                    - {fact: care_plan_updated_on, on_or_after: planning_meeting_on}
                - all:
                    - {fact: meeting_on, known: false}
                    - {fact: meeting_date, known: false}
                    - {fact: planning_meeting_on, known: false}
                    - {fact: care_plan_updated_on, on_or_after: last_planning_meeting_on}
        returns: {missing: missing_updates}
    otherwise: {missing_updates: []}

  - clauses: [BRA-MEETING-12]
    concerns:
      any:
        - {fact: change_on, absent: false}
        - {fact: ratified_at_meeting_id, absent: false}
        - {fact: ratified_at_meeting_on, absent: false}
    rule:
      lookup:
        rows:
          - when: {fact: latest_meeting_on, on_or_after: change_on}
            gives: {ratified: true}
          - when: {fact: ratified_at_meeting_on, before: change_on}
            gives: {ratified: false}
          - when: {any: [{fact: ratified_at_meeting_on, known: true}, {fact: ratified_on, on_or_after: change_on}]}
            gives: {ratified: true}
          # Where only the meeting is named, its own day counts.
          - when:
              all:
                - {fact: ratified_at_meeting_on, absent: true}
                - {fact: ratified_at_meeting_id, known: true}
                - any:
                    - {fact: meeting_on, before: change_on}
                    - {fact: meeting_date, before: change_on}
                    - all: [{fact: meeting_on, absent: false}, {fact: meeting_on, known: false}]
                    - all: [{fact: meeting_date, absent: false}, {fact: meeting_date, known: false}]
            gives: {ratified: false}
          - when: {all: [{fact: ratified_at_meeting_id, known: true}, {fact: ratified_at_meeting_on, absent: true}]}
            gives: {ratified: true}
        otherwise: {ratified: false}

  # Rules for stored records: see recorded.yaml.
  - clauses: [BRA-MEETING-11]
    also: [exceptions]
    concerns: *option_is_clear
    when: {all: [*option_is_clear, *nothing_against]}
    severity: information
    step: once
    responsible: social_worker
    message: No record here says whether both plans were updated after the meeting that identified the most likely option.
    matter: plan_update
    next_step: Check the Care Plan in the case system.
    rule:
      must_be_recorded:
        requires: {all: [*plan_updated, *care_plan_updated]}
        flag: plans_not_updated
        since: option_clear_from

  - &ratification
    clauses: [BRA-MEETING-12]
    also: [exceptions]
    responsible: team_manager
    step: once
    message: The permanence plan has changed, and no planning meeting has ratified the change.
    matter: planning_meeting
    next_step: Hold a permanence planning meeting to ratify the change.
    when: {all: [*child, {fact: change_on, on_or_before: as_of}]}
    rule:
      must_be_recorded:
        requires: {any: [{fact: latest_meeting_on, on_or_after: change_on}, {fact: ratified_at_meeting_on, on_or_after: change_on}]}
        flag: plan_change_not_endorsed
        since: change_on

  # A plan with another option among the care events is a change too.
  - <<: *ratification
    when:
      all:
        - *child
        - {any: [{fact: records_known_to, absent: true}, {fact: steps_tracked_from, known: true}]}
        - {fact: permanence_plan_updated_on, known: true}
        - not: {fact: looked_after, is: false}
        # SSD tables can show a change from a first plan whose day is unknown.
        - any: [{fact: option_chosen_on, after: permanence_plan_on}, {fact: permanence_plan_on, absent: true}]
        - not: {fact: change_on, on_or_after: option_chosen_on}
    rule:
      must_be_recorded:
        requires:
          any:
            - {fact: latest_meeting_on, on_or_after: option_chosen_on}
            - {fact: ratified_at_meeting_on, on_or_after: option_chosen_on}
            - {fact: [option_settled_on, plan_selected_on], on_or_after: {fact: option_chosen_on, offset: -6 weeks}}
        flag: plan_change_not_endorsed
        since: option_chosen_on
