# What follows a decision: nine lists, each with its actions in the policy's order.

- clause: DER-ACTION-PF-APPROVED-00
  as_of: 2025-02-26
  about: a match approved
  facts: { request_type: permanent_fostering_match, outcome: approved, panel_date: 2025-02-26 }
  results:
    actions:
      - { action: visit_child, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: send_decision_letter, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: update_child_file, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: change_carer_approval_long_term, responsible: supervising_social_worker, responsible_assumed: true, due_on: null, form: POF1 }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child
    - send_decision_letter
    - update_child_file
    - change_carer_approval_long_term
    - my_life_my_journey_note
- clause: DER-ACTION-PF-APPROVED-00
  as_of: 2025-02-26
  about: another kind of case
  facts: { request_type: staying_put, outcome: approved, panel_date: 2025-02-26 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-PF-APPROVED-00
  as_of: 2025-02-26
  about: another outcome
  facts: { request_type: permanent_fostering_match, outcome: deferred, panel_date: 2025-02-26 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-PF-APPROVED-00
  as_of: 2025-02-26
  about: with the day of the carers' review
  facts:
    request_type: permanent_fostering_match
    outcome: approved
    panel_date: 2025-02-26
    carer_next_annual_review_on: 2025-11-03
  results:
    actions:
      - { action: visit_child, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: send_decision_letter, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: update_child_file, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: change_carer_approval_long_term, responsible: supervising_social_worker, responsible_assumed: true, due_on: 2025-11-03, form: POF1 }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child
    - send_decision_letter
    - update_child_file
    - change_carer_approval_long_term
    - my_life_my_journey_note
- clause: DER-ACTION-PF-REJECTED-00
  as_of: 2025-03-26
  about: a match rejected
  facts: { request_type: permanent_fostering_match, outcome: rejected, panel_date: 2025-03-26 }
  results:
    actions:
      - { action: visit_child, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: send_decision_letter, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: ssw_discuss_outcome_with_carer, responsible: supervising_social_worker, responsible_assumed: false, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child
    - send_decision_letter
    - urgent_care_planning
    - ssw_discuss_outcome_with_carer
    - my_life_my_journey_note
- clause: DER-ACTION-PF-REJECTED-00
  as_of: 2025-03-26
  about: another kind of case
  facts: { request_type: staying_put, outcome: rejected, panel_date: 2025-03-26 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-PF-REJECTED-00
  as_of: 2025-03-26
  about: another outcome
  facts: { request_type: permanent_fostering_match, outcome: approved, panel_date: 2025-03-26 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-PF-DEFERRED-00
  as_of: 2025-04-30
  about: a match deferred
  facts: { request_type: permanent_fostering_match, outcome: deferred, panel_date: 2025-04-30 }
  results:
    actions:
      - { action: visit_child, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: send_decision_letter, responsible: panel_chair, responsible_assumed: true, due_on: null }
      - { action: develop_action_plan, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: book_next_available_panel, responsible: social_worker, responsible_assumed: true, due_on: 2025-05-28 }
      - { action: ssw_discuss_outcome_with_carer, responsible: supervising_social_worker, responsible_assumed: false, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child
    - send_decision_letter
    - develop_action_plan
    - book_next_available_panel
    - ssw_discuss_outcome_with_carer
    - my_life_my_journey_note
- clause: DER-ACTION-PF-DEFERRED-00
  as_of: 2025-04-30
  about: another kind of case
  facts: { request_type: staying_put, outcome: deferred, panel_date: 2025-04-30 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-PF-DEFERRED-00
  as_of: 2025-04-30
  about: another outcome
  facts: { request_type: permanent_fostering_match, outcome: approved, panel_date: 2025-04-30 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SGO-APPROVED-00
  as_of: 2025-05-28
  about: Special Guardianship approved
  facts: { request_type: special_guardianship_support, outcome: approved, panel_date: 2025-05-28 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: sign_off_support_plan, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: give_signed_copy_to_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: attach_signed_copy_to_file, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: add_minutes_to_child_file, responsible: minute_taker, responsible_assumed: false, due_on: null }
      - { action: chair_case_note, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child_and_carer
    - sign_off_support_plan
    - give_signed_copy_to_carer
    - attach_signed_copy_to_file
    - add_minutes_to_child_file
    - chair_case_note
    - my_life_my_journey_note
- clause: DER-ACTION-SGO-APPROVED-00
  as_of: 2025-05-28
  about: another kind of case
  facts: { request_type: staying_put, outcome: approved, panel_date: 2025-05-28 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SGO-APPROVED-00
  as_of: 2025-05-28
  about: another outcome
  facts: { request_type: special_guardianship_support, outcome: deferred, panel_date: 2025-05-28 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SGO-REJECTED-00
  as_of: 2025-06-25
  about: Special Guardianship rejected
  facts: { request_type: special_guardianship_support, outcome: rejected, panel_date: 2025-06-25 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: add_minutes_to_child_file, responsible: minute_taker, responsible_assumed: false, due_on: null }
      - { action: chair_case_note, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child_and_carer
    - add_minutes_to_child_file
    - chair_case_note
    - urgent_care_planning
    - my_life_my_journey_note
- clause: DER-ACTION-SGO-REJECTED-00
  as_of: 2025-06-25
  about: another kind of case
  facts: { request_type: staying_put, outcome: rejected, panel_date: 2025-06-25 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SGO-REJECTED-00
  as_of: 2025-06-25
  about: another outcome
  facts: { request_type: special_guardianship_support, outcome: approved, panel_date: 2025-06-25 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SGO-DEFERRED-00
  as_of: 2025-07-30
  about: Special Guardianship deferred
  facts: { request_type: special_guardianship_support, outcome: deferred, panel_date: 2025-07-30 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: develop_action_plan, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: book_next_available_panel, responsible: social_worker, responsible_assumed: true, due_on: 2025-08-27 }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings: [visit_child_and_carer, develop_action_plan, book_next_available_panel, my_life_my_journey_note]
- clause: DER-ACTION-SGO-DEFERRED-00
  as_of: 2025-07-30
  about: another kind of case
  facts: { request_type: staying_put, outcome: deferred, panel_date: 2025-07-30 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SGO-DEFERRED-00
  as_of: 2025-07-30
  about: another outcome
  facts: { request_type: special_guardianship_support, outcome: approved, panel_date: 2025-07-30 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SP-APPROVED-00
  as_of: 2025-08-27
  about: Staying Put approved
  facts: { request_type: staying_put, outcome: approved, panel_date: 2025-08-27 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: sign_off_staying_put_agreement, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: give_signed_copy_to_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: attach_signed_copy_to_file, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: add_minutes_to_child_file, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: chair_liaise_with_social_worker, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: chair_case_note, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child_and_carer
    - sign_off_staying_put_agreement
    - give_signed_copy_to_carer
    - attach_signed_copy_to_file
    - add_minutes_to_child_file
    - chair_liaise_with_social_worker
    - chair_case_note
    - my_life_my_journey_note
- clause: DER-ACTION-SP-APPROVED-00
  as_of: 2025-08-27
  about: another kind of case
  facts: { request_type: permanent_fostering_match, outcome: approved, panel_date: 2025-08-27 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SP-APPROVED-00
  as_of: 2025-08-27
  about: another outcome
  facts: { request_type: staying_put, outcome: deferred, panel_date: 2025-08-27 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SP-REJECTED-00
  as_of: 2025-09-24
  about: Staying Put rejected
  facts: { request_type: staying_put, outcome: rejected, panel_date: 2025-09-24 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: add_minutes_to_child_file, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: chair_liaise_with_social_worker, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: chair_case_note, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child_and_carer
    - add_minutes_to_child_file
    - chair_liaise_with_social_worker
    - chair_case_note
    - urgent_care_planning
    - my_life_my_journey_note
- clause: DER-ACTION-SP-REJECTED-00
  as_of: 2025-09-24
  about: another kind of case
  facts: { request_type: permanent_fostering_match, outcome: rejected, panel_date: 2025-09-24 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SP-REJECTED-00
  as_of: 2025-09-24
  about: another outcome
  facts: { request_type: staying_put, outcome: approved, panel_date: 2025-09-24 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SP-DEFERRED-00
  as_of: 2025-10-29
  about: Staying Put deferred
  facts: { request_type: staying_put, outcome: deferred, panel_date: 2025-10-29 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: add_minutes_to_child_file, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: chair_liaise_with_social_worker, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: chair_case_note, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
  findings:
    - visit_child_and_carer
    - add_minutes_to_child_file
    - chair_liaise_with_social_worker
    - chair_case_note
    - urgent_care_planning
    - my_life_my_journey_note
- clause: DER-ACTION-SP-DEFERRED-00
  as_of: 2025-10-29
  about: another kind of case
  facts: { request_type: permanent_fostering_match, outcome: deferred, panel_date: 2025-10-29 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SP-DEFERRED-00
  as_of: 2025-10-29
  about: another outcome
  facts: { request_type: staying_put, outcome: approved, panel_date: 2025-10-29 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SP-DEFERRED-00
  as_of: 2025-10-29
  about: to be heard again
  facts: { request_type: staying_put, outcome: deferred, rebook_needed: true, panel_date: 2025-10-29 }
  findings:
    - visit_child_and_carer
    - add_minutes_to_child_file
    - chair_liaise_with_social_worker
    - chair_case_note
    - urgent_care_planning
    - book_next_available_panel
    - my_life_my_journey_note
- clause: DER-ACTION-SP-DEFERRED-00
  as_of: 2025-10-29
  about: not to be heard again
  facts: { request_type: staying_put, outcome: deferred, rebook_needed: false, panel_date: 2025-10-29 }
  findings:
    - visit_child_and_carer
    - add_minutes_to_child_file
    - chair_liaise_with_social_worker
    - chair_case_note
    - urgent_care_planning
    - my_life_my_journey_note
- clause: DER-ACTION-PF-DEFERRED-00
  as_of: 2024-11-27
  about: the next panel is on Christmas Day
  facts: { request_type: permanent_fostering_match, outcome: deferred, panel_date: 2024-11-27 }
  results:
    actions:
      - { action: visit_child, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: send_decision_letter, responsible: panel_chair, responsible_assumed: true, due_on: null }
      - { action: develop_action_plan, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: book_next_available_panel, responsible: social_worker, responsible_assumed: true, due_on: 2024-12-25 }
      - { action: ssw_discuss_outcome_with_carer, responsible: supervising_social_worker, responsible_assumed: false, due_on: null }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
- clause: DER-ACTION-SGO-DEFERRED-00
  as_of: 2025-10-29
  about: only the day of the decision is given
  facts: { request_type: special_guardianship_support, outcome: deferred, decided_on: 2025-10-29 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: develop_action_plan, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: book_next_available_panel, responsible: social_worker, responsible_assumed: true, due_on: 2025-11-26 }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
- clause: DER-ACTION-SP-DEFERRED-00
  as_of: 2025-12-31
  about: to be heard again, over the turn of the year
  facts: { request_type: staying_put, outcome: deferred, rebook_needed: true, panel_date: 2025-12-31 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: add_minutes_to_child_file, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: chair_liaise_with_social_worker, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: chair_case_note, responsible: panel_chair, responsible_assumed: false, due_on: null }
      - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: book_next_available_panel, responsible: social_worker, responsible_assumed: true, due_on: 2026-01-28 }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
- clause: DER-ACTION-SP-DEFERRED-00
  as_of: 2025-12-31
  about: whether it is to be heard again is known to be open
  facts: { request_type: staying_put, outcome: deferred, rebook_needed: null, panel_date: 2025-12-31 }
  findings:
    - visit_child_and_carer
    - add_minutes_to_child_file
    - chair_liaise_with_social_worker
    - chair_case_note
    - urgent_care_planning
    - my_life_my_journey_note
- clause: DER-ACTION-PF-APPROVED-00
  as_of: 2025-02-26
  about: no outcome yet
  facts: { request_type: permanent_fostering_match, outcome: null, panel_date: 2025-02-26 }
  results: { actions: [] }
  findings: []
- clause: DER-ACTION-SGO-DEFERRED-00
  as_of: 2025-10-29
  about: by the day at panel, where the sitting is not given
  facts: { request_type: special_guardianship_support, outcome: deferred, presented_at_panel_on: 2025-10-29 }
  results:
    actions:
      - { action: visit_child_and_carer, responsible: social_worker, responsible_assumed: false, due_on: null }
      - { action: develop_action_plan, responsible: social_worker, responsible_assumed: true, due_on: null }
      - { action: book_next_available_panel, responsible: social_worker, responsible_assumed: true, due_on: 2025-11-26 }
      - { action: my_life_my_journey_note, responsible: social_worker, responsible_assumed: false, due_on: null }
- clause: DER-MINUTES-02
  as_of: 2025-05-12
  about: to the Chair a day late, given with the recipient
  facts: { panel_date: 2025-04-30, sent_to: [{ role: panel_chair, sent_on: 2025-05-09 }] }
  results: { minutes_due_on: 2025-05-08, status: completed_late }
  findings: []
- clause: DER-MINUTES-02
  as_of: 2025-05-12
  about: to the Chair on the last day, to another recipient later
  facts: { panel_date: 2025-04-30, sent_to: [{ role: panel_chair, sent_on: 2025-05-08 }, { role: social_worker, sent_on: 2025-05-12 }] }
  results: { status: completed_on_time }
  findings: []
- clause: DER-DISTRIBUTION-01
  as_of: 2025-05-12
  about: the chair is the Chair of the panel
  facts: { approved_by_chair_on: 2025-05-09, attended: [chair, social_worker, iro_representative] }
  results: { recipients: [panel_chair, social_worker, team_manager, iro_representative] }
- clause: DER-DISTRIBUTION-01
  as_of: 2025-05-12
  about: the person who chaired is the Chair, and a person who sent apologies is not an attendee
  facts:
    approved_by_chair_on: 2025-05-09
    attended:
      - { role: deputy_head_of_service_specialist_services, attendance_type: chair }
      - { role: iro_representative, attendance_type: apologies }
  results: { recipients: [panel_chair, social_worker, team_manager] }
