# Delays: what triggers an exception report, how often it is written, and who signs it.
#
# Each limit must be exceeded: 26 weeks is 182 days, so the flag is raised from the 183rd day.
# The setting exception_threshold_source says which limit triggers the report: policy_body (26 weeks, the default) or
# terms_of_reference (40 weeks). The 40-week flags are computed either way and only escalate.

values:
  time_to_place: 26 weeks
  time_to_place_escalated: 40 weeks
  time_without_adoption_plan: 12 calendar_months
  time_to_apply: 26 weeks
  time_to_apply_escalated: 40 weeks
  time_in_pre_proceedings: 4 calendar_months
  time_with_parents: 12 calendar_months
  time_between_reports: 3 calendar_months
  time_to_book_report: 5 working_days

clauses:
  - id: BRA-EXCEPTION-01
    at: '4.11; App. 1 s3 (1); App. 4; differs from Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: An exception report is needed if a child with an adoption plan has been on a Placement Order for more than
      {time_to_place} and is not in an adoptive placement.
    reading: The policy says 26 weeks in three places, and the terms of reference say 40. The report is needed after
      {time_to_place}, and a second flag is raised after {time_to_place_escalated} (BRA-EXCEPTION-02). The setting
      exception_threshold_source can switch to the terms of reference. Early permanence counts as an adoption plan, as in
      section 6.3.5. If the plan, the type of placement or the date of the order is missing, the finding is raised and says
      that it cannot be known. A child whose adoptive placement has ended counts as not placed.
  - id: BRA-EXCEPTION-02
    at: Terms of Reference (App. 5), Purpose
    topic: exception
    kind: rule
    says: After more than {time_to_place_escalated} the same child is flagged again, because the panel should have
      considered the case by then.
    reading: Both limits are calculated, and this one only escalates the case. Plans are interpreted as in BRA-EXCEPTION-01.
      It is not listed for {time_between_reports} after the panel has considered an exception report on the child.
  - id: BRA-EXCEPTION-03
    at: '4.11; Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: An exception report is needed if a child has been on a Placement Order for more than
      {time_without_adoption_plan} and adoption is no longer the plan.
    reading: The form has no box for this circumstance. While the plan is adoption, including early permanence, the shorter
      limit applies instead. A child who is known to have no plan counts as not having an adoption plan. If the plan is not
      recorded, the finding cannot be known.
  - id: BRA-EXCEPTION-04
    at: '4.11; App. 1 s3 (1); App. 4; differs from Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: An exception report is needed if a child has been in an adoptive placement for more than {time_to_apply} and no
      application has been made to court.
    reading: The terms of reference say 40 weeks, which is handled as in BRA-EXCEPTION-01. If the type of placement or its
      start date is missing, the finding is raised and says that it cannot be known.
  - id: BRA-EXCEPTION-05
    at: Terms of Reference (App. 5), Purpose
    topic: exception
    kind: rule
    says: The child is flagged again after more than {time_to_apply_escalated} in an adoptive placement without an application.
    reading: Both limits are calculated, and this one only escalates the case. It is not listed for {time_between_reports} after
      the panel has considered an exception report on the child.
  - id: BRA-EXCEPTION-06
    at: App. 1 s3 (1c); App. 4
    topic: exception
    kind: rule
    says: An exception report is needed if a child is still in pre-proceedings more than {time_in_pre_proceedings} after the
      letter on avoiding proceedings.
    reading: The policy names this trigger in two of four places, and it is applied. The full period must have passed. If a
      child is in pre-proceedings and the date of the letter is not recorded, the finding cannot be known. An interim care
      order, a care order or a Placement Order shows that pre-proceedings have ended. A new letter starts the period again.
  - id: BRA-EXCEPTION-07
    at: '4.11; App. 1 s3 (1d); App. 4; Terms of Reference (App. 5), Purpose'
    topic: exception
    kind: rule
    says: An exception report is needed if a child has been placed with parents under a care order for more than {time_with_parents}.
    reading: The period restarts with each new placement at home, and stops when the order ends. If the type of placement,
      its start date or the order is missing, the finding is raised and says that it cannot be known.
  - id: BRA-EXCEPTION-08
    at: App. 4
    topic: exception
    kind: rule
    says: The social worker writes an exception report every {time_between_reports} for as long as the trigger applies.
    reading: The first report is due on the day the trigger starts to apply. Each further report is due
      {time_between_reports} after the last. A report on the policy's form counts from the day on which it was last saved.
  - id: BRA-EXCEPTION-09
    at: App. 4
    topic: exception
    kind: rule
    says: The social worker signs the report, the team manager signs it off, and it goes to the next sitting.
    reading: The signatures must be in that order. The next sitting is the first whose deadline for papers has not passed;
      it cannot be calculated without the date of the sign-off. The policy sets no time limit for the booking. The social
      worker's task is due in {time_to_book_report}.
  - id: BRA-EXCEPTION-10
    at: App. 4
    topic: exception
    kind: text
    says: The report does not replace discussion of the child at reviews and planning meetings. It shows the causes of delay
      across the service.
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
          description: What triggers the report; the first two need a date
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
            signedAt: {type: string, format: date-time, description: 'The time, if the deadline for papers is close'}
        teamManagerSignature: *signature

facts:
  report_heard_on: {type: date, means: Day on which the panel last considered an exception report and did not defer it.}

recorded:
  - {fact: report_heard_on, from: decision, where: {request_type: exception_report, postponed: false, outside_panel: false}, member: panel_date}
  - fact: last_completed_on
    from: exception_report
    where:
      clauses: [BRA-EXCEPTION-01, BRA-EXCEPTION-02, BRA-EXCEPTION-03, BRA-EXCEPTION-04, BRA-EXCEPTION-05, BRA-EXCEPTION-06,
        BRA-EXCEPTION-07, BRA-EXCEPTION-08]
    member: date
  - {fact: last_completed_on, from: form, where: {form: exception_report_form}, member: date}
  - {paper: exception_report_form, from: exception_report, unless: {signed_off_on: null}}

rules:
  - clauses: [BRA-EXCEPTION-01]
    responsible: social_worker
    message: The child has been on a Placement Order for over {time_to_place} and is not placed for adoption.
    matter: adoption_match
    next_step: Write an exception report for the panel on the search for adopters.
    book_as: [exception_report]
    settled_by: [option, placement_type]
    when: &waits_for_adopters
      all:
        # The date of the order, or another fact that shows that there is one.
        - &placement_order
          any:
            - {fact: placement_order_on, yes: true}
            - all:
                - {fact: placement_order_on, absent: true}
                - any:
                    - {fact: placement_order_in_force, is: true}
                    - {fact: legal_status, is: placement_order}
                    - {fact: placement_order_is_listed, is: true}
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
        limit: time_to_place
        limit_by: {fact: exception_threshold_source, limits: {terms_of_reference: time_to_place_escalated}}
        comparison: more_than
        flag: placement_order_not_placed_over_26_weeks
        returns: {due: due, due_from: due_from}
    states: {code: placement_order_not_placed_over_26_weeks}
    otherwise: {code: placement_order_not_placed_over_26_weeks}

  - clauses: [BRA-EXCEPTION-02]
    responsible: social_worker
    severity: escalated
    drift_ends_when: {fact: report_heard_on, within_last: time_between_reports, after: placement_order_on}
    message: The child has been on a Placement Order for over {time_to_place_escalated} and is not placed for adoption.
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
        limit: time_to_place_escalated
        comparison: more_than
        flag: tor_placement_order_over_40_weeks
        returns: {due: due, due_from: due_from}
    states: {code: tor_placement_order_over_40_weeks}
    otherwise: {code: tor_placement_order_over_40_weeks}

  # While the plan is missing, the shorter limits of the two rules above trigger the report in a list of all exceptions.
  - clauses: [BRA-EXCEPTION-03]
    concerns: {fact: option, absent: false}
    responsible: social_worker
    message: The child has been on a Placement Order for over {time_without_adoption_plan}, and adoption is no
      longer the plan.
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
        limit: time_without_adoption_plan
        comparison: more_than
        flag: placement_order_over_12_months
        returns: {due: due, due_from: due_from}
    states: {code: placement_order_over_12_months}
    otherwise: {code: placement_order_over_12_months}

  # A return does not hold the day of the application: without it the finding cannot be certain.
  - clauses: [BRA-EXCEPTION-04]
    responsible: social_worker
    message: The child has lived with adopters for over {time_to_apply}, and no adoption application has been lodged.
    matter: adoption_application
    next_step: Write an exception report for the panel on the adoption application. If it has been lodged, record "Adoption application lodged on" on the case.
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
        limit: time_to_apply
        limit_by: {fact: exception_threshold_source, limits: {terms_of_reference: time_to_apply_escalated}}
        comparison: more_than
        flag: adoptive_placement_over_26_weeks
        returns: {due: due, due_from: due_from}
    states: {code: adoptive_placement_over_26_weeks, recorded_in: {fact: adoption_application_lodged_on}}
    otherwise: {code: adoptive_placement_over_26_weeks}

  - clauses: [BRA-EXCEPTION-05]
    responsible: social_worker
    severity: escalated
    drift_ends_when: {fact: report_heard_on, within_last: time_between_reports, after: placement_started_on}
    message: The child has lived with adopters for over {time_to_apply_escalated}, and no adoption application has been lodged.
    matter: adoption_application
    next_step: Write an exception report for the panel on the adoption application. If it has been lodged, record "Adoption application lodged on" on the case.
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
        limit: time_to_apply_escalated
        comparison: more_than
        flag: tor_adoptive_placement_over_40_weeks
        returns: {due: due, due_from: due_from}
    states: {code: tor_adoptive_placement_over_40_weeks, recorded_in: {fact: adoption_application_lodged_on}}
    otherwise: {code: tor_adoptive_placement_over_40_weeks}

  - clauses: [BRA-EXCEPTION-06]
    responsible: social_worker
    message: The child is still in pre-proceedings, over {time_in_pre_proceedings} after the letter on avoiding proceedings.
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
        # A day before the letter belongs to earlier pre-proceedings.
        - any: [{not: {fact: pre_proceedings_ended_on, yes: true}}, {fact: pre_proceedings_ended_on, before: plo_letter_sent_on}]
        - any: [{not: {fact: proceedings_issued_on, yes: true}}, {fact: proceedings_issued_on, before: plo_letter_sent_on}]
        - not: {fact: legal_status, one_of: [interim_care_order, care_order, placement_order]}
    rule:
      threshold:
        anchor: plo_letter_sent_on
        started_when: *pre_proceedings
        limit: time_in_pre_proceedings
        comparison: more_than
        flag: plo_over_4_months
        returns: {due: due, due_from: due_from}
    states: {code: plo_over_4_months}
    otherwise: {code: plo_over_4_months}

  - clauses: [BRA-EXCEPTION-07]
    responsible: social_worker
    message: The child has lived with parents under a care order for over {time_with_parents}.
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
        limit: time_with_parents
        comparison: more_than
        flag: placed_with_parents_over_12_months
        returns: {due: due, due_from: due_from}
    states: {code: placed_with_parents_over_12_months}
    otherwise: {code: placed_with_parents_over_12_months}

  # The first report is due on the day the trigger starts, each further one time_between_reports after the last.
  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    rule:
      due_date:
        from:
          - {fact: last_completed_on, offset: time_between_reports}
          - {fact: trigger_due_from, offset: 0 calendar_days}
        not_before: trigger_due_from
        ends_when: {fact: trigger_holds, is: false}
        returns: {due: next_report_due_on, overdue: report_overdue, non_working_day: non_working_day}

  # Each further report, for as long as the trigger of the last one applies. It shares the matter of that finding, which
  # then no longer counts as reported.
  - clauses: [BRA-EXCEPTION-08]
    responsible: social_worker
    message: &report_due The last exception report is more than {time_between_reports} old, and the delay continues.
    matter: adoption_match
    next_step: &write_report Write the next exception report for the panel.
    concerns: &reported {fact: last_completed_on, known: true}
    when: {all: [*waits_for_adopters, {fact: last_completed_on, after: placement_order_on}]}
    rule: &quarterly {due_date: {from: [{fact: last_completed_on, offset: time_between_reports}], flag: exception_report_due}}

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
