# Children who wait too long: what asks for an exception report, how often it is written, and who signs it.
#
# Every clock runs strictly longer than its limit: 26 weeks are 182 days, so the flag is up from the 183rd day on.
# The setting exception_threshold_source says which limit asks for the report: policy_body (26 weeks, the default) or
# terms_of_reference (40 weeks). The 40-week flags are computed either way and only escalate.

clauses:
  - id: BRA-EXCEPTION-01
    at: '4.11; App. 1 s3 (1); App. 4; differs from Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: A child on a Placement Order with adoption as the plan and no adoptive placement needs an exception report after
      more than 26 weeks.
    reading: Three places say 26 weeks, the terms of reference 40. 26 weeks ask for the report; 40 weeks are a second flag
      (BRA-EXCEPTION-02). The setting exception_threshold_source may switch to the terms of reference. Early permanence
      is an adoption plan, because section 6.3.5 places it there. If the plan, the kind of placement or the day of the
      order is missing, the finding is raised and says that it cannot be known. An adoptive placement that has ended leaves
      the child not placed.
  - id: BRA-EXCEPTION-02
    at: Terms of Reference (App. 5), Purpose
    topic: exception
    kind: rule
    says: 'After more than 40 weeks the same child is flagged again: the panel should have looked at the case by now.'
    reading: Both thresholds are computed; this one only escalates. Plans are read as for BRA-EXCEPTION-01.
  - id: BRA-EXCEPTION-03
    at: '4.11; Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: A child on a Placement Order whose plan is no longer adoption needs an exception report after more than 12 months.
    reading: The form has no tick for it. While adoption is the plan, early permanence included, the shorter limit counts
      instead. No plan is not adoption; a plan that is missing from the facts leaves the finding open.
  - id: BRA-EXCEPTION-04
    at: '4.11; App. 1 s3 (1); App. 4; differs from Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: A child in an adoptive placement for more than 26 weeks without an application to court needs an exception report.
    reading: The terms of reference say 40 weeks; read as for BRA-EXCEPTION-01. If the kind of placement or the day it
      began is missing, the finding is raised and says that it cannot be known.
  - id: BRA-EXCEPTION-05
    at: Terms of Reference (App. 5), Purpose
    topic: exception
    kind: rule
    says: After more than 40 weeks in an adoptive placement without an application the child is flagged again.
    reading: Both thresholds are computed; this one only escalates.
  - id: BRA-EXCEPTION-06
    at: App. 1 s3 (1c); App. 4
    topic: exception
    kind: rule
    says: A child in pre-proceedings for more than four months after the letter on avoiding proceedings needs an exception
      report.
    reading: Two of four places name this trigger; it counts, and four whole months must have passed. For a child in
      pre-proceedings whose letter has no recorded day the finding cannot be known.
  - id: BRA-EXCEPTION-07
    at: '4.11; App. 1 s3 (1d); App. 4; Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: A child at home with parents under a care order for more than 12 months needs an exception report.
    reading: A new spell at home starts the count again; the end of the order ends it. If the kind of placement, its first
      day or the order is missing, the finding is raised and says that it cannot be known.
  - id: BRA-EXCEPTION-08
    at: App. 4
    topic: exception
    kind: rule
    says: While a trigger lasts the social worker writes the report every quarter.
    reading: A quarter is three calendar months after the last report; the first is due on the day the trigger starts.
  - id: BRA-EXCEPTION-09
    at: App. 4
    topic: exception
    kind: rule
    says: The social worker signs the report, the team manager signs it off, and it goes to the next sitting.
    reading: In that order. The next sitting is the first whose papers are still in time; without the day of the sign-off
      it cannot be told. The policy gives no time for the booking; the social worker's task has five working days.
  - id: BRA-EXCEPTION-10
    at: App. 4
    topic: exception
    kind: text
    says: The report does not stand in for talking about the child at reviews and planning meetings; it shows what holds
      children up across the service.
    values:
      does_not_replace: [statutory_review, permanence_planning_meeting]

forms:
  - code: exception_report_form
    title: Exception report
    clauses: [BRA-FORM-01, BRA-EXCEPTION-08, BRA-EXCEPTION-09]
    schema:
      type: object
      additionalProperties: false
      required: [childName, circumstances]
      properties:
        childName: {type: string, minLength: 1, maxLength: 200, description: The child's name}
        cassNumber: {type: string, maxLength: 100, description: The child's CASS number}
        circumstances:
          type: array
          minItems: 1
          maxItems: 4
          description: What asks for the report; the first two with their day
          items:
            type: object
            additionalProperties: false
            required: [circumstance]
            properties:
              circumstance: {type: string, enum: [placement_order_over_26_weeks, placed_with_parents_over_12_months, plo_over_4_months, adoptive_placement_over_26_weeks]}
              date: {type: string, format: date, description: Day of the order or of the placement}
            if: {properties: {circumstance: {enum: [placement_order_over_26_weeks, placed_with_parents_over_12_months]}}}
            then: {required: [date]}
        reasonsForLackOfProgress:
          type: array
          maxItems: 50
          description: Why there is no progress, such as serious medical concerns
          items:
            type: object
            additionalProperties: false
            required: [reason]
            properties:
              reason: {type: string, minLength: 1, maxLength: 4000}
              actionsTakenToMitigate: {type: string, maxLength: 4000}
              targetDate: {type: string, format: date}
        socialWorkerSignature: &signature
          type: object
          additionalProperties: false
          required: [name, signedOn]
          description: Who signed, and when
          properties:
            name: {type: string, minLength: 1, maxLength: 200}
            signedOn: {type: string, format: date}
            signedAt: {type: string, format: date-time, description: 'The hour, where the deadline for papers is near'}
        teamManagerSignature: *signature

recorded:
  - fact: last_completed_on
    from: exception_report
    where:
      clauses: [BRA-EXCEPTION-01, BRA-EXCEPTION-02, BRA-EXCEPTION-03, BRA-EXCEPTION-04, BRA-EXCEPTION-05, BRA-EXCEPTION-06,
        BRA-EXCEPTION-07, BRA-EXCEPTION-08]
    member: date
  - {paper: exception_report_form, from: exception_report, unless: {signed_off_on: null}}

rules:
  - clauses: [BRA-EXCEPTION-01]
    responsible: social_worker
    message: The child has been on a Placement Order for over 26 weeks and is not placed for adoption.
    matter: adoption_match
    next_step: Write an exception report for the panel on the search for adopters.
    book_as: [exception_report]
    settled_by: [option, placement_type]
    when: &waits_for_adopters
      all:
        # The order, or what else says that there is one.
        - &placement_order
          any:
            - {fact: placement_order_on, yes: true}
            - all:
                - {fact: placement_order_on, absent: true}
                - any:
                    - {fact: placement_order_in_force, is: true}
                    - {fact: legal_status, is: placement_order}
                    - {fact: legal_orders, contains: placement_order}
        - {not: {fact: placement_order_revoked_on, known: true}}
        - {not: {fact: placement_order_in_force, is: false}}
        - {not: {fact: adoption_order_on, known: true}}
        - any: [&adoption_plan {fact: option, one_of: [adoption, early_permanence, fostering_for_adoption]}, {fact: option, absent: true}]
        # An adoptive placement that has ended leaves the child not placed.
        - not: {all: [{fact: placement_type, is: adoptive_placement}, {not: {fact: placement_ended_on, after: placement_started_on}}]}
    rule:
      threshold:
        anchor: placement_order_on
        started_when: *placement_order
        limit: 26 weeks
        limit_by: {fact: exception_threshold_source, limits: {terms_of_reference: 40 weeks}}
        comparison: more_than
        flag: placement_order_not_placed_over_26_weeks
        returns: {due: due, due_from: due_from}
    states: {code: placement_order_not_placed_over_26_weeks}
    otherwise: {code: placement_order_not_placed_over_26_weeks}

  - clauses: [BRA-EXCEPTION-02]
    responsible: social_worker
    severity: escalated
    message: The child has been on a Placement Order for over 40 weeks and is not placed for adoption.
    matter: adoption_match
    next_step: Write an exception report for the panel on the search for adopters.
    book_as: [exception_report]
    settled_by: [option, placement_type]
    when:
      all:
        - *placement_order
        - {not: {fact: placement_order_revoked_on, known: true}}
        - {not: {fact: placement_order_in_force, is: false}}
        - {not: {fact: adoption_order_on, known: true}}
        - any: [*adoption_plan, {fact: option, absent: true}]
        # An adoptive placement that has ended leaves the child not placed.
        - not: {all: [{fact: placement_type, is: adoptive_placement}, {not: {fact: placement_ended_on, after: placement_started_on}}]}
    rule:
      threshold:
        anchor: placement_order_on
        started_when: *placement_order
        limit: 40 weeks
        comparison: more_than
        flag: tor_placement_order_over_40_weeks
        returns: {due: due, due_from: due_from}
    states: {code: tor_placement_order_over_40_weeks}
    otherwise: {code: tor_placement_order_over_40_weeks}

  # While the plan is missing, the shorter limits of the two rules before ask for the report in a list of all exceptions.
  - clauses: [BRA-EXCEPTION-03]
    concerns: {fact: option, absent: false}
    responsible: social_worker
    message: The child has been on a Placement Order for over 12 months, and adoption is no longer the plan.
    matter: placement_order_revocation
    next_step: Write an exception report for the panel on whether to revoke the order.
    book_as: [exception_report]
    settled_by: [option]
    when: &order_without_plan
      all:
        - *placement_order
        - {not: {fact: placement_order_revoked_on, known: true}}
        - {not: {fact: placement_order_in_force, is: false}}
        - {not: {fact: adoption_order_on, known: true}}
        - {not: *adoption_plan}
    rule:
      threshold:
        anchor: placement_order_on
        started_when: *placement_order
        limit: 12 calendar_months
        comparison: more_than
        flag: placement_order_over_12_months
        returns: {due: due, due_from: due_from}
    states: {code: placement_order_over_12_months}
    otherwise: {code: placement_order_over_12_months}

  # A return does not hold the day of the application: without it the finding cannot be certain.
  - clauses: [BRA-EXCEPTION-04]
    responsible: social_worker
    message: The child has lived with adopters for over 26 weeks, and no adoption application has been lodged.
    matter: adoption_application
    next_step: Write an exception report for the panel on the adoption application.
    book_as: [exception_report]
    concerns: {fact: placement_type, absent: false}
    settled_by: [placement_type, adoption_application_lodged_on]
    when: &waits_for_application
      all:
        - &adoptive_placement
          any:
            - {fact: placement_type, is: adoptive_placement}
            - all: [{fact: placement_type, absent: true}, {fact: placement_started_on, known: true}]
        - {not: {fact: placement_ended_on, after: placement_started_on}}
        - {not: {fact: adoption_application_lodged_on, yes: true}}
        - {not: {fact: adoption_order_on, known: true}}
    rule:
      threshold:
        anchor: placement_started_on
        started_when: *adoptive_placement
        limit: 26 weeks
        limit_by: {fact: exception_threshold_source, limits: {terms_of_reference: 40 weeks}}
        comparison: more_than
        flag: adoptive_placement_over_26_weeks
        returns: {due: due, due_from: due_from}
    states: {code: adoptive_placement_over_26_weeks}
    otherwise: {code: adoptive_placement_over_26_weeks}

  - clauses: [BRA-EXCEPTION-05]
    responsible: social_worker
    severity: escalated
    message: The child has lived with adopters for over 40 weeks, and no adoption application has been lodged.
    matter: adoption_application
    next_step: Write an exception report for the panel on the adoption application.
    book_as: [exception_report]
    concerns: {fact: placement_type, absent: false}
    settled_by: [placement_type, adoption_application_lodged_on]
    when:
      all:
        - *adoptive_placement
        - {not: {fact: placement_ended_on, after: placement_started_on}}
        - {not: {fact: adoption_application_lodged_on, yes: true}}
        - {not: {fact: adoption_order_on, known: true}}
    rule:
      threshold:
        anchor: placement_started_on
        started_when: *adoptive_placement
        limit: 40 weeks
        comparison: more_than
        flag: tor_adoptive_placement_over_40_weeks
        returns: {due: due, due_from: due_from}
    states: {code: tor_adoptive_placement_over_40_weeks}
    otherwise: {code: tor_adoptive_placement_over_40_weeks}

  - clauses: [BRA-EXCEPTION-06]
    responsible: social_worker
    message: The child is still in pre-proceedings, over four months after the letter on avoiding proceedings.
    matter: pre_proceedings
    next_step: Write an exception report for the panel on whether to issue proceedings.
    book_as: [exception_report]
    settled_by: [proceedings_issued_on]
    certain_when: {any: [{fact: in_pre_proceedings, is: true}, {fact: legal_status, is: plo}]}
    when: &waits_for_proceedings
      all:
        - &pre_proceedings
          any:
            - {fact: plo_letter_sent_on, known: true}
            - all:
                - {fact: plo_letter_sent_on, absent: true}
                - any: [{fact: in_pre_proceedings, is: true}, {fact: legal_status, is: plo}]
        - {not: {fact: in_pre_proceedings, is: false}}
        - {not: {fact: pre_proceedings_ended_on, yes: true}}
        - {not: {fact: proceedings_issued_on, yes: true}}
    rule:
      threshold:
        anchor: plo_letter_sent_on
        started_when: *pre_proceedings
        limit: 4 calendar_months
        comparison: more_than
        flag: plo_over_4_months
        returns: {due: due, due_from: due_from}
    states: {code: plo_over_4_months}
    otherwise: {code: plo_over_4_months}

  - clauses: [BRA-EXCEPTION-07]
    responsible: social_worker
    message: The child has lived with parents under a care order for over 12 months.
    matter: placement_with_parents
    next_step: Write an exception report for the panel on whether to discharge the care order.
    book_as: [exception_report]
    concerns: {fact: placement_type, absent: false}
    settled_by: [placement_type, legal_status]
    # A list of the orders says what the legal status would.
    certain_when: {all: [{fact: placement_type, absent: false}, {fact: legal_orders, absent: false}]}
    when: &at_home_under_order
      all:
        - &with_parents
          any:
            - {fact: placement_type, is: with_parents}
            - all: [{fact: placement_type, absent: true}, {fact: placement_started_on, known: true}]
        - {not: {fact: placement_ended_on, after: placement_started_on}}
        - any:
            - {fact: legal_status, one_of: [care_order, interim_care_order]}
            - {fact: legal_orders, contains: care_order}
            - {fact: legal_orders, contains: interim_care_order}
            - all: [{fact: legal_status, absent: true}, {fact: legal_orders, absent: true}]
        - {not: {fact: care_order_discharged_on, known: true}}
    rule:
      threshold:
        anchor: placement_started_on
        started_when: *with_parents
        limit: 12 calendar_months
        comparison: more_than
        flag: placed_with_parents_over_12_months
        returns: {due: due, due_from: due_from}
    states: {code: placed_with_parents_over_12_months}
    otherwise: {code: placed_with_parents_over_12_months}

  # The first report is due on the day the trigger starts, each further one a quarter after the last.
  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    rule:
      due_date:
        from:
          - {fact: last_completed_on, offset: 3 calendar_months}
          - {fact: trigger_due_from, offset: 0 calendar_days}
        not_before: trigger_due_from
        ends_when: {fact: trigger_holds, is: false}
        returns: {due: next_report_due_on, overdue: report_overdue, non_working_day: non_working_day}

  # Each further report, for as long as what asked for the last one goes on. It shares the matter of that finding, which
  # then no longer counts as reported.
  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    message: &report_due The last exception report is more than a quarter old, and the delay goes on.
    matter: adoption_match
    next_step: &write_report Write the next quarterly exception report for the panel.
    concerns: &reported {fact: last_completed_on, known: true}
    when: {all: [*waits_for_adopters, {fact: last_completed_on, after: placement_order_on}]}
    rule: &quarterly {due_date: {from: [{fact: last_completed_on, offset: 3 calendar_months}], flag: exception_report_due}}

  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    message: *report_due
    matter: placement_order_revocation
    next_step: *write_report
    concerns: *reported
    when: {all: [*order_without_plan, {fact: last_completed_on, after: placement_order_on}]}
    rule: *quarterly

  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    message: *report_due
    matter: adoption_application
    next_step: *write_report
    concerns: *reported
    when: {all: [*waits_for_application, {fact: last_completed_on, after: placement_started_on}]}
    rule: *quarterly

  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    message: *report_due
    matter: pre_proceedings
    next_step: *write_report
    concerns: *reported
    when: {all: [*waits_for_proceedings, {fact: last_completed_on, after: plo_letter_sent_on}]}
    rule: *quarterly

  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    message: *report_due
    matter: placement_with_parents
    next_step: *write_report
    concerns: *reported
    when: {all: [*at_home_under_order, {fact: last_completed_on, after: placement_started_on}]}
    rule: *quarterly

  # Signatures in their order, then the first sitting in time: see signatures.yaml.
  - &sign_off
    clauses: [BRA-EXCEPTION-09]
    concerns:
      any:
        - {fact: social_worker_signed_on, absent: false}
        - {fact: team_manager_signed_at, absent: false}
        - {fact: signatures, absent: false}
        - {fact: social_worker_signature, absent: false}
        - {fact: team_manager_signature, absent: false}
    also: [plan_check]
    responsible: team_manager
    rule:
      checklist:
        required:
          - {item: social_worker, met_when: {fact: social_worker_has_signed, is: true}}
          - {item: team_manager, met_when: {fact: team_manager_has_signed, is: true}}
        returns: {complete: ready_for_panel, missing: missing_signatures}

  - <<: *sign_off
    rule:
      target_sitting:
        earliest: {papers_due_from: report_ready_at}
        returns: {target: target_panel_on}
