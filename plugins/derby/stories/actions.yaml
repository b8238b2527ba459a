title: Each outcome of each request has its own actions
steps:
- day: 2026-03-02
- panel_administrator createSitting: { heldOn: 2026-03-25 }
- { include: fostered_child, with: { reference: CH-1 } }
- include: booked_match
- include: booked_guardianship
- include: booked_staying_put
- day: 2026-03-25
- panel_chair recordDecision: { bookingId: $match, outcome: approved, rationale: It suits the child. }
  gives:
    DER-ACTION-PF-APPROVED-00:
    - { code: visit_child, responsibleRole: social_worker }
    - { code: send_decision_letter, responsibleRole: panel_chair }
    - { code: update_child_file, responsibleRole: social_worker }
    - { code: change_carer_approval_long_term, responsibleRole: supervising_social_worker }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair correctDecision: { reason: Entered wrongly., decision: { outcome: rejected, rationale: Doubts remain. } }
  gives:
    DER-ACTION-PF-REJECTED-00:
    - { code: visit_child, responsibleRole: social_worker }
    - { code: send_decision_letter, responsibleRole: panel_chair }
    - { code: urgent_care_planning, responsibleRole: social_worker }
    - { code: ssw_discuss_outcome_with_carer, responsibleRole: supervising_social_worker }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair correctDecision: { reason: Entered wrongly., decision: { outcome: deferred, rationale: Doubts remain. } }
  gives:
    DER-ACTION-PF-DEFERRED-00:
    - { code: visit_child, responsibleRole: social_worker }
    - { code: send_decision_letter, responsibleRole: panel_chair }
    - { code: develop_action_plan, responsibleRole: social_worker }
    - { code: book_next_available_panel, responsibleRole: social_worker, dueOn: 2026-04-29 }
    - { code: ssw_discuss_outcome_with_carer, responsibleRole: supervising_social_worker }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair recordDecision: { bookingId: $guardianship, outcome: approved, rationale: It suits the child. }
  lacks: { followUps: [{ code: decision_letter }] }
  gives:
    DER-ACTION-SGO-APPROVED-00:
    - { code: visit_child_and_carer, responsibleRole: social_worker }
    - { code: sign_off_support_plan, responsibleRole: panel_chair }
    - { code: give_signed_copy_to_carer, responsibleRole: social_worker }
    - { code: attach_signed_copy_to_file, responsibleRole: social_worker }
    - { code: chair_case_note, responsibleRole: panel_chair }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair correctDecision: { reason: Entered wrongly., decision: { outcome: rejected, rationale: Doubts remain. } }
  gives:
    DER-ACTION-SGO-REJECTED-00:
    - { code: visit_child_and_carer, responsibleRole: social_worker }
    - { code: chair_case_note, responsibleRole: panel_chair }
    - { code: urgent_care_planning, responsibleRole: social_worker }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair correctDecision: { reason: Entered wrongly., decision: { outcome: deferred, rationale: Doubts remain. } }
  gives:
    DER-ACTION-SGO-DEFERRED-00:
    - { code: visit_child_and_carer, responsibleRole: social_worker }
    - { code: develop_action_plan, responsibleRole: social_worker }
    - { code: book_next_available_panel, responsibleRole: social_worker, dueOn: 2026-04-29 }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair recordDecision: { bookingId: $staying, outcome: approved, rationale: It suits the child. }
  lacks: { followUps: [{ code: decision_letter }, { code: minutes }] }
  gives:
    DER-ACTION-SP-APPROVED-00:
    - { code: visit_child_and_carer, responsibleRole: social_worker }
    - { code: sign_off_staying_put_agreement, responsibleRole: panel_chair }
    - { code: give_signed_copy_to_carer, responsibleRole: social_worker }
    - { code: attach_signed_copy_to_file, responsibleRole: social_worker }
    - { code: chair_liaise_with_social_worker, responsibleRole: panel_chair }
    - { code: chair_case_note, responsibleRole: panel_chair }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair correctDecision: { reason: Entered wrongly., decision: { outcome: rejected, rationale: Doubts remain. } }
  gives:
    DER-ACTION-SP-REJECTED-00:
    - { code: visit_child_and_carer, responsibleRole: social_worker }
    - { code: chair_liaise_with_social_worker, responsibleRole: panel_chair }
    - { code: chair_case_note, responsibleRole: panel_chair }
    - { code: urgent_care_planning, responsibleRole: social_worker }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
- panel_chair correctDecision: { reason: Entered wrongly., decision: { outcome: deferred, rationale: Doubts remain., facts: { rebookNeeded: true } } }
  gives:
    DER-ACTION-SP-DEFERRED-00:
    - { code: visit_child_and_carer, responsibleRole: social_worker }
    - { code: chair_liaise_with_social_worker, responsibleRole: panel_chair }
    - { code: chair_case_note, responsibleRole: panel_chair }
    - { code: urgent_care_planning, responsibleRole: social_worker }
    - { code: book_next_available_panel, responsibleRole: social_worker, dueOn: 2026-04-29 }
    - { code: my_life_my_journey_note, responsibleRole: social_worker }
