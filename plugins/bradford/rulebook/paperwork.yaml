# Papers: by when, which, approved by whom, and what they must show.

clauses:
  - id: BRA-DEADLINE-01
    at: Terms of Reference (App. 5), Documentation
    topic: deadline
    kind: rule
    says: Papers for a Tuesday sitting are due by 13:00 on the Thursday before. Papers that arrive at 13:00 are in time.
    reading: If the Thursday is a bank holiday, the deadline does not move and an earlier time is advised. For a sitting
      outside the usual pattern, papers are due on the Thursday of the previous calendar week.
  - id: BRA-DEADLINE-02
    at: Terms of Reference (App. 5), Documentation
    topic: deadline
    kind: rule
    says: A case may be deferred if its papers are late or missing. It is never deferred automatically.
    reading: The chair decides on a deferral, and the administrator may propose one. If papers are listed individually, only
      those that the request needs count (BRA-PAPERWORK-01). Papers dated after the day in question count as not yet
      received.
  - id: BRA-PAPERWORK-01
    at: Terms of Reference (App. 5), Documentation
    topic: paperwork
    kind: rule
    says: Each type of request needs its own set of papers, which the social worker writes.
    reading: Papers that "may be required" are required unless the chair waives one and gives a reason. A waiver without a
      name is treated as the chair's. The support plan and the contact plan are separate papers. If the policy names no
      papers for a request, none are needed.
  - id: BRA-PAPERWORK-02
    at: Terms of Reference (App. 5), Documentation
    topic: paperwork
    kind: rule
    says: The team manager approves all papers. A Service Manager must also approve the referral to discharge a Care Order
      and the final care plan.
    reading: The Service Manager's approval does not replace the team manager's. Any Service Manager may give it. A waived
      paper needs no approval.
  - id: BRA-PAPERWORK-03
    at: Terms of Reference (App. 5), Documentation
    topic: paperwork
    kind: rule
    says: Papers must show how the child was involved, the danger statements and the safety statements.
    reading: Each paper is checked separately. If a question has several papers, an element is missing if any of them lacks
      it.

derived:
  papers_received: {means: The papers that have been received., entries: documents, if_unknown: ignore}
  latest_versions: {means: The last version of each paper., entries: documents, one_per: document, if_unknown: ignore}
  current_papers:
    means: The papers to check. For a stored booking only the last version of each counts.
    first_of: [{when: &stored {fact: facts_known_to, absent: false}, fact: latest_versions}, {fact: papers_received}]
    if_unknown: ignore
  papers_with_contents: {means: The papers whose contents are recorded., entries: current_papers, where: [{member: contents, absent: false}], if_unknown: ignore}
  only_papers_count:
    means: Whether only the papers' own contents count. For a stored booking, contents joins all papers and would hide a gap in one.
    holds: {all: [*stored, {fact: elements, absent: true}, {fact: papers_with_contents, known: true}]}
    if_unknown: ignore
  papers_without_involvement:
    means: The number of papers with recorded contents but without the child's involvement.
    count: papers_with_contents
    where: [{not: {member: contents, contains: child_involvement}}]
    if_unknown: ignore
  papers_without_danger:
    means: The number of papers with recorded contents but without danger statements.
    count: papers_with_contents
    where: [{not: {member: contents, contains: danger_statements}}]
    if_unknown: ignore
  papers_without_safety:
    means: The number of papers with recorded contents but without safety statements.
    count: papers_with_contents
    where: [{not: {member: contents, contains: safety_statements}}]
    if_unknown: ignore

rules:
  - clauses: [BRA-DEADLINE-01]
    also: [paperwork, sittings]
    rule:
      cut_off:
        sitting: panel_date
        at: {weekday: thursday, time: "13:00:00"}
        submitted: [submitted_at, papers_ready_at]
        submitted_in: documents
        flag_non_working_day: non_working_day
        returns:
          due_at: paperwork_due_at
          weekday: weekday
          non_working_day: non_working_day
          advised_due_at: advised_due_at
          on_time: on_time

  - clauses: [BRA-DEADLINE-02]
    also: [paperwork]
    responsible: panel_chair
    rule:
      cut_off:
        sitting: panel_date
        at: {weekday: thursday, time: "13:00:00"}
        submitted: [submitted_at, papers_ready_at]
        submitted_in: documents
        flag_late: paperwork_late
        consequence: deferral_possible
        returns: {late: paperwork_late, consequence: deferral_possible}

  # The case stays on the list until the chair defers it; the administrator can only propose it.
  - clauses: [BRA-DEADLINE-02]
    also: [paperwork]
    rule:
      lookup:
        rows:
          - when:
              any:
                - {fact: deferred_by, one_of: [panel_chair, chair, head_of_service, through_care_service_manager]}
                - all: [{fact: deferred_by_chair, yes: true}, {fact: deferred_by, known: false}]
                - {fact: chair_decision, is: deferred}
                - all:
                    - {fact: outcome, is: deferred}
                    - {fact: deferred_by, known: false}
                    - any:
                        - {fact: decided_by, known: false}
                        - {fact: decided_by, one_of: [panel, panel_chair, chair, head_of_service, through_care_service_manager]}
            gives: {on_agenda: false}
        otherwise: {on_agenda: true}

  - clauses: [BRA-PAPERWORK-01]
    responsible: social_worker
    when: {fact: request_type, known: true}
    rule:
      checklist:
        given: [documents]
        required_by:
          fact: request_type
          lists:
            care_order_discharge: [discharge_care_order_referral_form]
            exception_report: [exception_report_form]
            final_care_plan: [final_care_plan]
            special_guardianship_support: [sgo_support_plan, sgo_contact_plan, sgo_financial_assessment]
            sgo_financial_assessment: [sgo_financial_assessment]
            permanent_fostering_match: [long_term_fostering_matching_report]
            residential_match: []
            connected_person_placement_review: []
            care_planning_advice: []
            obstacle_resolution: []
            drift_escalation: []
        waived: {fact: waived_documents, by: [panel_chair, head_of_service, through_care_service_manager]}
        returns: {required: required_documents, missing: missing_documents}

  - clauses: [BRA-PAPERWORK-02]
    responsible: social_worker
    rule:
      coded:
        name: approvals
        reads: [document, documents, request_type, approved_by, approved_on, team_manager_approved_on, service_manager_approved_on,
          facts_known_to]
        returns: [missing_approvals]
    # Before any paper arrives, only the two requests that need a Service Manager's approval are flagged.
    unmet:
      - result: missing_approvals
        flag: approval_missing
        when:
          any:
            - {fact: document, known: true}
            - {fact: documents, at_least: 1}
            - all: [{fact: request_type, is: care_order_discharge}, {not: {fact: waived_documents, contains: discharge_care_order_referral_form}}]
            - all: [{fact: request_type, is: final_care_plan}, {not: {fact: waived_documents, contains: final_care_plan}}]

  - clauses: [BRA-PAPERWORK-03]
    concerns:
      any:
        - {fact: elements, absent: false}
        - {fact: contents, absent: false}
        - {fact: documents, has_member: [contents]}
        - {fact: child_involvement, absent: false}
        - {fact: danger_statements, absent: false}
        - {fact: safety_statements, absent: false}
    responsible: social_worker
    rule:
      checklist:
        required:
          - item: child_involvement
            met_when:
              any:
                - all: [{fact: papers_with_contents, known: true}, {fact: papers_without_involvement, is: 0}]
                - all:
                    - {fact: only_papers_count, is: false}
                    - any: [{fact: elements, contains: child_involvement}, {fact: contents, contains: child_involvement}, {fact: child_involvement, yes: true}]
          - item: danger_statements
            met_when:
              any:
                - all: [{fact: papers_with_contents, known: true}, {fact: papers_without_danger, is: 0}]
                - all:
                    - {fact: only_papers_count, is: false}
                    - any: [{fact: elements, contains: danger_statements}, {fact: contents, contains: danger_statements}, {fact: danger_statements, yes: true}]
          - item: safety_statements
            met_when:
              any:
                - all: [{fact: papers_with_contents, known: true}, {fact: papers_without_safety, is: 0}]
                - all:
                    - {fact: only_papers_count, is: false}
                    - any: [{fact: elements, contains: safety_statements}, {fact: contents, contains: safety_statements}, {fact: safety_statements, yes: true}]
        returns: {complete: signs_of_safety_complete, missing: missing_elements}
    unmet: [{result: signs_of_safety_complete, flag: paper_incomplete, when: {any: [{fact: elements, absent: false}, {fact: contents, absent: false}]}}]
