# A change of the permanence plan, and which plan is current until a review endorses it.

facts:
  later_plan_on:
    means: The date of a recorded plan that was made after the endorsing review and has another option.
    first_of:
      - when:
          all:
            - { fact: option_endorsed, none: false }
            - not: { fact: option_endorsed, among: option }
            - { fact: endorsing_review_on, before: latest_plan_on }
        fact: latest_plan_on
    if_unknown: ignore
  replaced_option:
    means: The earlier option, if the plan already names the new one.
    first_of: [ previous_option, { when: { fact: later_plan_on, none: false }, fact: option_endorsed } ]
    if_unknown: ignore
  option_before_change:
    means: The option that applies until the change is endorsed.
    first_of:
      - when: &already_in_plan { all: [ { fact: replaced_option, none: false }, { fact: proposed_option, recorded: false } ] }
        fact: replaced_option
      - option
      - replaced_option
    if_unknown: ignore
  option_named_in_change:
    means: The option that the change names.
    first_of: [ { when: *already_in_plan, fact: option }, proposed_option ]
    if_unknown: ignore
  plan_change_on:
    means: The date on which the change was proposed.
    first_of: [change_on, later_plan_on]
    if_unknown: ignore
  planned_change_on:
    means: The date given for the change, even if it is in the future.
    date: change_on
    planned: true
    if_unknown: ignore
  option_after_change:
    means: The new option, once the change has been proposed and if it differs from the current one.
    first_of:
      - when:
          all:
            - any: [ { fact: plan_change_on, none: false }, { fact: planned_change_on, recorded: false } ]
            - not: { fact: option_named_in_change, among: option_before_change }
        fact: option_named_in_change
    if_unknown: ignore
  plan_change_proposed:
    means: Whether a change has been proposed. A change with a date counts even if its option is unknown.
    holds:
      any:
        - { fact: option_after_change, none: false }
        - all: [ { fact: plan_change_on, none: false }, { fact: proposed_option, absent: true }, { fact: option_named_in_change, recorded: false } ]
    if_unknown: ignore
  plan_change_endorsed:
    means: Whether a review endorsed the change on or after the day on which it was proposed.
    holds:
      all:
        - { fact: plan_change_proposed, is: true }
        - { fact: endorsing_review_on, none: false }
        - not: { fact: endorsing_review_on, before: plan_change_on }
        - not: { fact: plan_endorsed, is: false }
    if_unknown: ignore
  option_in_force:
    means: The option of the current plan.
    first_of: [ { when: { fact: plan_change_endorsed, is: true }, fact: option_after_change }, option_before_change ]
    if_unknown: ignore

clauses:
- id: ERY-DECISION-01
  at: "List D (procedure), step 11"
  topic: decision
  says: A new plan replaces the current one only after a statutory review has discussed and endorsed it.
  reading: >-
    Until then the change is recorded as proposed and the earlier plan remains current. A review held before the change was
    proposed cannot endorse it. If a later review endorses another option than the plan on record, that plan has to follow.
    The case system has the minutes of each review, so once a review without a record here has followed the change, the change is
    only shown as information.
  rules:
    - also: [plan_check, exceptions]
      responsible: independent_reviewing_officer
      drift_ends_when: { not: { fact: has_recorded_plan, is: true } }
      matter: plan_change
      next_step: Bring the changed plan to a statutory review.
      states: { recorded_in: { form: review_record } }
      concerns: &a_change { fact: [proposed_option, previous_option, change_on, option_endorsed], none: false }
      settled_by: [endorsing_review_on]
      certain_when: { fact: plan_endorsed, is: false }
      message: A change of the permanence plan is proposed, and no statutory review has endorsed it yet.
      repeats: { current_option: option_in_force }
      rule:
        lookup:
          rows:
            - when: { fact: plan_change_endorsed, is: true }
              gives: { status: ratified }
            - when: &review_without_record
                all:
                  - { fact: plan_change_proposed, is: true }
                  - { fact: latest_review_on, on_or_after: plan_change_on }
                  - not: { fact: latest_record_on, on_or_after: latest_review_on }
                  - not: { fact: plan_endorsed, is: false }
              gives: { status: proposed }
            - when: { fact: plan_change_proposed, is: true }
              gives: { status: proposed }
              flag: plan_change_not_endorsed
          since: plan_change_on
    - also: [plan_check, exceptions]
      concerns: *a_change
      when: *review_without_record
      severity: information
      responsible: independent_reviewing_officer
      message: No record here says whether the latest review endorsed the change of plan.
      matter: plan_change
      next_step: Check the minutes of the review in the case system. If it did not endorse the change, record that here.
      states: { recorded_in: { form: review_record } }
      rule:
        must_be_recorded: { requires: { fact: plan_change_endorsed, is: true }, flag: plan_change_not_endorsed, since: plan_change_on }
    - also: [plan_check, exceptions]
      concerns: *a_change
      when: { fact: option_after_change, none: false }
      repeats: { proposed_option: option_after_change }
      rule: { lookup: { rows: [] } }
    # A later review refused the change, or chose another plan. ERY-CHECKPOINT-02 does the same for the second review.
    - also: [exceptions]
      concerns: &endorsed_since_plan
        all:
          - { fact: option_endorsed, none: false }
          - { fact: endorsing_review_on, after: second_statutory_review_on, on_or_after: latest_plan_on }
      when: *endorsed_since_plan
      step: once
      responsible: social_worker
      message: The plan on record differs from the one that a statutory review endorsed last.
      matter: plan_change
      next_step: Change the plan to the one that the review endorsed.
      states: { recorded_in: { care_event: permanence_plan } }
      rule:
        must_be_recorded:
          requires:
            any:
              - { fact: option_endorsed, among: option_written }
              - all: [ { fact: option_endorsed, is: &adopters [adoption, early_permanence, fostering_for_adoption] }, { fact: option_written, is: *adopters } ]
          flag: plan_change_not_endorsed
          since: endorsing_review_on
