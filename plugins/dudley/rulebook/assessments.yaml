# What a permanence assessment covers, what the plan is based on, and who considers the funding.

facts:
  assessment_form_on: {type: date, means: When a form on an assessment for permanence was last saved.}
  present_plan_on:
    means: The day of the first plan, or of the last change to another option.
    first_of:
      - when: &plan_changed
          any:
            - {fact: option_chosen_on, after: permanence_plan_on}
            # SSD tables can show a change from a first plan whose day is unknown.
            - all: [{fact: permanence_plan_on, absent: true}, {fact: permanence_plan_updated_on, known: true}]
        fact: option_chosen_on
      - permanence_plan_on
    if_unknown: ignore
  plan_last_recorded_on:
    means: The day of the latest record of the plan.
    latest: [present_plan_on, permanence_plan_updated_on]
    if_unknown: ignore

clauses:
  - id: DUD-ASSESSMENT-01
    at: Outcomes for children
    topic: assessment
    says: >-
      A permanence assessment covers outcomes and stability. Stability means long-term support for the child and family, and
      the child's links and contact with parents, siblings and the wider family. Missing elements are listed.
    reading: The assessment with the latest date counts. One dated after the date of the question does not count yet.
    values:
      required_elements: &elements
        - outcomes
        - long_term_support_needs_child_and_family
        - links_and_contact_parents
        - links_and_contact_siblings
        - links_and_contact_wider_family
      stability_elements:
        - long_term_support_needs_child_and_family
        - links_and_contact_parents
        - links_and_contact_siblings
        - links_and_contact_wider_family
    rules:
      - &covers
        also: [plan_check, exceptions]
        concerns:
          all:
            - fact: [elements, stability_elements, assessment_on, outcomes, long_term_support_needs_child_and_family,
                links_and_contact_parents, links_and_contact_siblings, links_and_contact_wider_family]
              absent: false
            - not: &superseded {fact: assessment_on, before: latest_assessment_on}
        responsible: social_worker
        when: {not: {fact: assessment_on, after: as_of}}
        rule:
          checklist:
            given: [elements, stability_elements]
            required: *elements
            returns: {complete: assessment_complete, missing: missing_elements}
        otherwise: {assessment_complete: false, missing_elements: *elements}
        message: The assessment for permanence does not cover outcomes and every part of stability.
        matter: permanence_assessment
        next_step: Add the missing parts to the assessment.
        unmet: [{result: missing_elements, flag: assessment_incomplete, when: &stored {fact: has_social_worker, absent: false}}]

      # The same if an older assessment was entered last.
      - <<: *covers
        concerns: *superseded
        when: *superseded
        rule:
          checklist:
            given: [latest_assessment_elements]
            required: *elements
            returns: {complete: assessment_complete, missing: missing_elements}
        otherwise: {}

  - id: DUD-ASSESSMENT-02
    at: Outcomes for children
    topic: assessment
    says: The plan must refer to at least one assessment dated on or before the date of the plan. Otherwise it is flagged.
    reading: >-
      The date of the plan is that of its latest record. After a change to another option, the plan needs its own link: an
      assessment, new or old, that was saved as its basis no more than four weeks before the change, or since. The case system has
      the assessments, so a plan without this form here is only shown as information. A form that is not its basis is flagged.
    values:
      minimum_linked_assessments: 1
      linked_by: social_worker
    # A question with linked assessments is about a plan, even if the plan's date is not given.
    when:
      all:
        - &has_plan
          any:
            - {fact: permanence_plan_on, none: false}
            - all:
                - {fact: permanence_plan_on, absent: true}
                - any: [{fact: linked_assessments, absent: false}, {fact: has_permanence_plan, is: true}]
        - not: &no_form_here
            all:
              - *stored
              - any:
                  - all: [{fact: assessment_form_on, recorded: false}, {fact: linked_assessments, absent: true}]
                  - all: [*plan_changed, {fact: assessment_form_on, before: {fact: option_chosen_on, offset: -4 weeks}}]
    requires: &linked
      all:
        - any:
            - &assessed_first {fact: linked_assessments, on_or_before: plan_last_recorded_on}
            - all: [&undated {not: {fact: [permanence_plan_on, permanence_plan_updated_on], absent: false}}, {fact: linked_assessments, on_or_before: as_of}]
        - not: &of_a_former_plan
            all: [*plan_changed, {fact: assessment_linked_on, before: {fact: option_chosen_on, offset: -4 weeks}}]
    after_care: true
    flag: plan_not_linked_to_assessment
    responsible: social_worker
    message: The permanence plan is not linked to an earlier assessment.
    matter: plan_assessments
    next_step: Record the assessment on which the present plan is based, and mark it as the basis of the plan. If there is none, assess now.
    since: present_plan_on
    long:
      if_unknown: ignore
      concerns:
        not:
          any:
            - *no_form_here
            - &assessed_later
              all:
                - {fact: assessment_linked_on, none: false}
                - {fact: linked_assessments, after: plan_last_recorded_on}
                - not: {any: [*assessed_first, *of_a_former_plan]}
      states: {recorded_in: {form: permanence_assessment}}
      also: [plan_check, exceptions]
      settled_by: [linked_assessments]
      certain_when: {fact: plan_recorded_on, none: false}
      # A list gives a plan without its day, so the start of care shows whether it is tracked.
      drift_ends_when: &before_the_first_day
        all:
          - *undated
          - {fact: became_looked_after_on, before: steps_tracked_from}
      step: once
      rule:
        returns: {raised: plan_not_linked_to_assessment}
    rules:
      - also: [plan_check, exceptions]
        concerns: *no_form_here
        when: {all: [*has_plan, *no_form_here]}
        severity: information
        drift_ends_when: *before_the_first_day
        responsible: social_worker
        step: once
        message: No form here says on which assessment the permanence plan is based.
        matter: plan_assessments
        next_step: Check the plan in the case system. If it is based on no assessment, record that here.
        states: {recorded_in: {form: permanence_assessment}}
        rule:
          must_be_recorded: {requires: *linked, flag: plan_not_linked_to_assessment, since: present_plan_on}

      - also: [plan_check, exceptions]
        concerns: *assessed_later
        when: *assessed_later
        responsible: social_worker
        step: once
        message: The permanence plan is older than the assessment that is marked as its basis.
        matter: plan_assessments
        next_step: Check the plan against the assessment, and enter the plan again with the day of that check.
        states: {recorded_in: {care_event: permanence_plan}, plan_not_linked_to_assessment: true}
        rule:
          must_be_recorded:
            requires: *assessed_first
            flag: plan_not_linked_to_assessment
            since: present_plan_on

  - id: DUD-ROUTE-01
    at: Outcomes for children
    topic: route
    says: >-
      The Access to Resources Panel considers a plan's financial package together with the other support. The plan is
      flagged if that panel has not considered its package.
    values:
      forum: access_to_resources_panel
    # A plan dated later than the day asked about does not exist yet, and so has no package.
    when:
      all:
        - {fact: financial_package, yes: true}
        - not: {fact: permanence_plan_on, absent: false, recorded: false}
    requires: {fact: arp_considered_on, yes: true}
    flag: financial_package_not_considered_by_arp
    responsible: social_worker
    message: The Access to Resources Panel has not considered the plan's financial package.
    matter: financial_package
    next_step: Refer the financial package to the Access to Resources Panel.
    since: permanence_plan_on
    long:
      if_unknown: ignore
      also: [plan_check, exceptions]
      settled_by: [arp_considered_on]
      certain_when: *stored
      step: once
      rule:
        returns: {raised: financial_package_not_considered_by_arp}
