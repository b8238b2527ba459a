# What follows a decision of the panel: nine lists, one for each kind of case and outcome, in the policy's order.

clauses:
- id: DER-ACTION-PF-APPROVED-00
  at: "Permanency Panel, Actions post approval (Permanent Foster Care)"
  topic: action
  kind: rule
  says: After a permanent fostering match is approved, only the following actions are created, in this order.
  reading: "The policy gives only two due dates for actions: the next panel and the carers' annual review."

- id: DER-ACTION-PF-APPROVED-01
  at: "Permanency Panel, Actions post approval (Permanent Foster Care)"
  topic: action
  kind: data
  says: After a permanent fostering match is approved, the social worker visits the child and explains the decision.
  held_in:
    - entries: { clause: DER-ACTION-PF-APPROVED-00, entries: [visit_child] }
  values:
    request_type: permanent_fostering_match
    outcome: approved
    action: visit_child
    responsible: social_worker

- id: DER-ACTION-PF-APPROVED-02
  at: "Permanency Panel, Actions post approval (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is approved, the Chair sends the carers the Appendix 2 letter, with the reasons.
  held_in:
    - entries: { clause: DER-ACTION-PF-APPROVED-00, entries: [send_decision_letter] }
  values:
    request_type: permanent_fostering_match
    outcome: approved
    action: send_decision_letter
    responsible: panel_chair

- id: DER-ACTION-PF-APPROVED-03
  at: "Permanency Panel, Actions post approval (Permanent Foster Care)"
  topic: action
  kind: data
  says: After a permanent fostering match is approved, the decision is recorded on the child's file.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-PF-APPROVED-00, entries: [update_child_file] }
  values:
    request_type: permanent_fostering_match
    outcome: approved
    action: update_child_file
    responsible: social_worker
    responsible_assumed: true

- id: DER-ACTION-PF-APPROVED-04
  at: "Permanency Panel, Actions post approval (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is approved, the carers' approval is changed to long-term (POF1) at their next
    annual review.
  reading: >-
    The policy does not say who does this, so the supervising social worker is assumed. The action is also created for
    agency carers, although their agency approves them. It is due at the next annual review, if that date is known.
  held_in:
    - entries: { clause: DER-ACTION-PF-APPROVED-00, entries: [change_carer_approval_long_term] }
    - fact: { fact: carer_next_annual_review_on }
  values:
    request_type: permanent_fostering_match
    outcome: approved
    action: change_carer_approval_long_term
    responsible: supervising_social_worker
    responsible_assumed: true
    due: carer_next_annual_review_on
    form: POF1

- id: DER-ACTION-PF-APPROVED-05
  at: "Permanency Panel, Actions post approval (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is approved, the social worker writes a My Life My Journey note that explains the
    decision and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-PF-APPROVED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: permanent_fostering_match
    outcome: approved
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-PF-REJECTED-00
  at: "Permanency Panel, Actions post rejection (Permanent Foster Care)"
  topic: action
  kind: rule
  says: After a permanent fostering match is rejected, only the following actions are created, in this order.
  reading: "The policy gives only two due dates for actions: the next panel and the carers' annual review."

- id: DER-ACTION-PF-REJECTED-01
  at: "Permanency Panel, Actions post rejection (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is rejected, the social worker visits the child and explains why the match was not
    ratified.
  held_in:
    - entries: { clause: DER-ACTION-PF-REJECTED-00, entries: [visit_child] }
  values:
    request_type: permanent_fostering_match
    outcome: rejected
    action: visit_child
    responsible: social_worker

- id: DER-ACTION-PF-REJECTED-02
  at: "Permanency Panel, Actions post rejection (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is rejected, the Chair sends the carers the Appendix 2 letter, with the reasons.
  held_in:
    - entries: { clause: DER-ACTION-PF-REJECTED-00, entries: [send_decision_letter] }
  values:
    request_type: permanent_fostering_match
    outcome: rejected
    action: send_decision_letter
    responsible: panel_chair

- id: DER-ACTION-PF-REJECTED-03
  at: "Permanency Panel, Actions post rejection (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is rejected, urgent care planning considers whether the placement can continue.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-PF-REJECTED-00, entries: [urgent_care_planning] }
  values:
    request_type: permanent_fostering_match
    outcome: rejected
    action: urgent_care_planning
    responsible: social_worker
    responsible_assumed: true

- id: DER-ACTION-PF-REJECTED-04
  at: "Permanency Panel, Actions post rejection (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is rejected, the supervising social worker discusses the outcome and the next
    steps with the carer.
  held_in:
    - entries: { clause: DER-ACTION-PF-REJECTED-00, entries: [ssw_discuss_outcome_with_carer] }
  values:
    request_type: permanent_fostering_match
    outcome: rejected
    action: ssw_discuss_outcome_with_carer
    responsible: supervising_social_worker

- id: DER-ACTION-PF-REJECTED-05
  at: "Permanency Panel, Actions post rejection (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is rejected, the social worker writes a My Life My Journey note that explains the
    decision and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-PF-REJECTED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: permanent_fostering_match
    outcome: rejected
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-PF-DEFERRED-00
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care)"
  topic: action
  kind: rule
  says: After a permanent fostering match is deferred, only the following actions are created, in this order.
  reading: "The policy gives only two due dates for actions: the next panel and the carers' annual review."

- id: DER-ACTION-PF-DEFERRED-01
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care)"
  topic: action
  kind: data
  says: After a permanent fostering match is deferred, the social worker visits the child and explains the decision.
  held_in:
    - entries: { clause: DER-ACTION-PF-DEFERRED-00, entries: [visit_child] }
  values:
    request_type: permanent_fostering_match
    outcome: deferred
    action: visit_child
    responsible: social_worker

- id: DER-ACTION-PF-DEFERRED-02
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is deferred, the Chair sends the carers the Appendix 2 letter, with the reasons.
  reading: The policy does not say who does this, so the Chair is assumed.
  held_in:
    - entries: { clause: DER-ACTION-PF-DEFERRED-00, entries: [send_decision_letter] }
  values:
    request_type: permanent_fostering_match
    outcome: deferred
    action: send_decision_letter
    responsible: panel_chair
    responsible_assumed: true

- id: DER-ACTION-PF-DEFERRED-03
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care)"
  topic: action
  kind: data
  says: After a permanent fostering match is deferred, an action plan with dates is written to resolve the issues.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-PF-DEFERRED-00, entries: [develop_action_plan] }
  values:
    request_type: permanent_fostering_match
    outcome: deferred
    action: develop_action_plan
    responsible: social_worker
    responsible_assumed: true

- id: DER-ACTION-PF-DEFERRED-04
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care)"
  topic: action
  kind: data
  says: After a permanent fostering match is deferred, it is booked onto the next panel that has a free slot.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-PF-DEFERRED-00, entries: [book_next_available_panel] }
  values:
    request_type: permanent_fostering_match
    outcome: deferred
    action: book_next_available_panel
    responsible: social_worker
    responsible_assumed: true
    due: next_panel

- id: DER-ACTION-PF-DEFERRED-05
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is deferred, the supervising social worker discusses the outcome and the next
    steps with the carer.
  held_in:
    - entries: { clause: DER-ACTION-PF-DEFERRED-00, entries: [ssw_discuss_outcome_with_carer] }
  values:
    request_type: permanent_fostering_match
    outcome: deferred
    action: ssw_discuss_outcome_with_carer
    responsible: supervising_social_worker

- id: DER-ACTION-PF-DEFERRED-06
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care)"
  topic: action
  kind: data
  says: >-
    After a permanent fostering match is deferred, the social worker writes a My Life My Journey note that explains the
    decision and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-PF-DEFERRED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: permanent_fostering_match
    outcome: deferred
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-SGO-APPROVED-00
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: rule
  says: After a Special Guardianship case is approved, only the following actions are created, in this order.
  reading: "The policy gives only two due dates for actions: the next panel and the carers' annual review."

- id: DER-ACTION-SGO-APPROVED-01
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is approved, the social worker visits the child and the carers and explains the
    decision.
  held_in:
    - entries: { clause: DER-ACTION-SGO-APPROVED-00, entries: [visit_child_and_carer] }
  values:
    request_type: special_guardianship_support
    outcome: approved
    action: visit_child_and_carer
    responsible: social_worker

- id: DER-ACTION-SGO-APPROVED-02
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: data
  says: After a Special Guardianship case is approved, the Chair signs the support plan.
  held_in:
    - entries: { clause: DER-ACTION-SGO-APPROVED-00, entries: [sign_off_support_plan] }
  values:
    request_type: special_guardianship_support
    outcome: approved
    action: sign_off_support_plan
    responsible: panel_chair

- id: DER-ACTION-SGO-APPROVED-03
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is approved, the social worker gives the carers a signed copy of the support plan.
  held_in:
    - entries: { clause: DER-ACTION-SGO-APPROVED-00, entries: [give_signed_copy_to_carer] }
  values:
    request_type: special_guardianship_support
    outcome: approved
    action: give_signed_copy_to_carer
    responsible: social_worker

- id: DER-ACTION-SGO-APPROVED-04
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is approved, the social worker puts a signed copy of the support plan on the
    child's file.
  held_in:
    - entries: { clause: DER-ACTION-SGO-APPROVED-00, entries: [attach_signed_copy_to_file] }
  values:
    request_type: special_guardianship_support
    outcome: approved
    action: attach_signed_copy_to_file
    responsible: social_worker

- id: DER-ACTION-SGO-APPROVED-05
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: data
  says: After a Special Guardianship case is approved, the minute taker adds the minutes to the child's file.
  reading: The task begins when the Chair approves the minutes, and again if the child's part is corrected.
  held_in:
    - entries: { clause: DER-ACTION-SGO-APPROVED-00, entries: [add_minutes_to_child_file] }
  values:
    request_type: special_guardianship_support
    outcome: approved
    action: add_minutes_to_child_file
    responsible: minute_taker

- id: DER-ACTION-SGO-APPROVED-06
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: data
  says: After a Special Guardianship case is approved, the Chair records the decision in a case note.
  held_in:
    - entries: { clause: DER-ACTION-SGO-APPROVED-00, entries: [chair_case_note] }
  values:
    request_type: special_guardianship_support
    outcome: approved
    action: chair_case_note
    responsible: panel_chair

- id: DER-ACTION-SGO-APPROVED-07
  at: "Permanency Panel, Actions post approval (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is approved, the social worker writes a My Life My Journey note that explains the
    decision and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-SGO-APPROVED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: special_guardianship_support
    outcome: approved
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-SGO-REJECTED-00
  at: "Permanency Panel, Actions post rejection (Special Guardianship Order)"
  topic: action
  kind: rule
  says: After a Special Guardianship case is rejected, only the following actions are created, in this order.
  reading: "The policy gives only two due dates for actions: the next panel and the carers' annual review."

- id: DER-ACTION-SGO-REJECTED-01
  at: "Permanency Panel, Actions post rejection (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is rejected, the social worker visits the child and the carers and explains the
    decision.
  held_in:
    - entries: { clause: DER-ACTION-SGO-REJECTED-00, entries: [visit_child_and_carer] }
  values:
    request_type: special_guardianship_support
    outcome: rejected
    action: visit_child_and_carer
    responsible: social_worker

- id: DER-ACTION-SGO-REJECTED-02
  at: "Permanency Panel, Actions post rejection (Special Guardianship Order)"
  topic: action
  kind: data
  says: After a Special Guardianship case is rejected, the minute taker adds the minutes to the child's file.
  reading: The task begins when the Chair approves the minutes, and again if the child's part is corrected.
  held_in:
    - entries: { clause: DER-ACTION-SGO-REJECTED-00, entries: [add_minutes_to_child_file] }
  values:
    request_type: special_guardianship_support
    outcome: rejected
    action: add_minutes_to_child_file
    responsible: minute_taker

- id: DER-ACTION-SGO-REJECTED-03
  at: "Permanency Panel, Actions post rejection (Special Guardianship Order)"
  topic: action
  kind: data
  says: After a Special Guardianship case is rejected, the Chair records the decision in a case note.
  held_in:
    - entries: { clause: DER-ACTION-SGO-REJECTED-00, entries: [chair_case_note] }
  values:
    request_type: special_guardianship_support
    outcome: rejected
    action: chair_case_note
    responsible: panel_chair

- id: DER-ACTION-SGO-REJECTED-04
  at: "Permanency Panel, Actions post rejection (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is rejected, urgent care planning considers whether the placement can continue.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-SGO-REJECTED-00, entries: [urgent_care_planning] }
  values:
    request_type: special_guardianship_support
    outcome: rejected
    action: urgent_care_planning
    responsible: social_worker
    responsible_assumed: true

- id: DER-ACTION-SGO-REJECTED-05
  at: "Permanency Panel, Actions post rejection (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is rejected, the social worker writes a My Life My Journey note that explains the
    decision and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-SGO-REJECTED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: special_guardianship_support
    outcome: rejected
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-SGO-DEFERRED-00
  at: "Permanency Panel, Actions post deferment (Special Guardianship Order)"
  topic: action
  kind: rule
  says: After a Special Guardianship case is deferred, only the following actions are created, in this order.
  reading: >-
    Unlike the lists for approval and rejection, this list does not include filing the minutes or a case note by the
    Chair. It is followed as written. The policy gives only two due dates for actions: the next panel and the carers'
    annual review.

- id: DER-ACTION-SGO-DEFERRED-01
  at: "Permanency Panel, Actions post deferment (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is deferred, the social worker visits the child and the carers and explains the
    decision.
  held_in:
    - entries: { clause: DER-ACTION-SGO-DEFERRED-00, entries: [visit_child_and_carer] }
  values:
    request_type: special_guardianship_support
    outcome: deferred
    action: visit_child_and_carer
    responsible: social_worker

- id: DER-ACTION-SGO-DEFERRED-02
  at: "Permanency Panel, Actions post deferment (Special Guardianship Order)"
  topic: action
  kind: data
  says: After a Special Guardianship case is deferred, an action plan with dates is written to resolve the issues.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-SGO-DEFERRED-00, entries: [develop_action_plan] }
  values:
    request_type: special_guardianship_support
    outcome: deferred
    action: develop_action_plan
    responsible: social_worker
    responsible_assumed: true

- id: DER-ACTION-SGO-DEFERRED-03
  at: "Permanency Panel, Actions post deferment (Special Guardianship Order)"
  topic: action
  kind: data
  says: After a Special Guardianship case is deferred, it is booked onto the next panel that has a free slot.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-SGO-DEFERRED-00, entries: [book_next_available_panel] }
  values:
    request_type: special_guardianship_support
    outcome: deferred
    action: book_next_available_panel
    responsible: social_worker
    responsible_assumed: true
    due: next_panel

- id: DER-ACTION-SGO-DEFERRED-04
  at: "Permanency Panel, Actions post deferment (Special Guardianship Order)"
  topic: action
  kind: data
  says: >-
    After a Special Guardianship case is deferred, the social worker writes a My Life My Journey note that explains the
    decision and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-SGO-DEFERRED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: special_guardianship_support
    outcome: deferred
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-SP-APPROVED-00
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: rule
  says: After a Staying Put case is approved, only the following actions are created, in this order.
  reading: "The policy gives only two due dates for actions: the next panel and the carers' annual review."

- id: DER-ACTION-SP-APPROVED-01
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is approved, the social worker visits the child and the carers and explains the decision.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [visit_child_and_carer] }
  values:
    request_type: staying_put
    outcome: approved
    action: visit_child_and_carer
    responsible: social_worker

- id: DER-ACTION-SP-APPROVED-02
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is approved, the Chair signs the Staying Put agreement.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [sign_off_staying_put_agreement] }
  values:
    request_type: staying_put
    outcome: approved
    action: sign_off_staying_put_agreement
    responsible: panel_chair

- id: DER-ACTION-SP-APPROVED-03
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is approved, the social worker gives the carers a signed copy of the agreement.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [give_signed_copy_to_carer] }
  values:
    request_type: staying_put
    outcome: approved
    action: give_signed_copy_to_carer
    responsible: social_worker

- id: DER-ACTION-SP-APPROVED-04
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is approved, the social worker puts a signed copy of the agreement on the child's file.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [attach_signed_copy_to_file] }
  values:
    request_type: staying_put
    outcome: approved
    action: attach_signed_copy_to_file
    responsible: social_worker

- id: DER-ACTION-SP-APPROVED-05
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is approved, the social worker adds the minutes to the child's file.
  reading: >-
    Staying Put cases need no minutes, so the task begins only if the Chair approves minutes of the sitting. The Chair's
    case note is filed in any case.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [add_minutes_to_child_file] }
  values:
    request_type: staying_put
    outcome: approved
    action: add_minutes_to_child_file
    responsible: social_worker

- id: DER-ACTION-SP-APPROVED-06
  at: "Permanency Panel, Actions post approval (Staying Put) and Appendix 3, item 4"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is approved, the Chair speaks to the allocated social worker before writing the case note.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [chair_liaise_with_social_worker] }
  values:
    request_type: staying_put
    outcome: approved
    action: chair_liaise_with_social_worker
    responsible: panel_chair

- id: DER-ACTION-SP-APPROVED-07
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is approved, the Chair records the decision in a case note.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [chair_case_note] }
  values:
    request_type: staying_put
    outcome: approved
    action: chair_case_note
    responsible: panel_chair

- id: DER-ACTION-SP-APPROVED-08
  at: "Permanency Panel, Actions post approval (Staying Put)"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is approved, the social worker writes a My Life My Journey note that explains the decision
    and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-SP-APPROVED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: staying_put
    outcome: approved
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-SP-REJECTED-00
  at: "Permanency Panel, Actions post rejection (Staying Put)"
  topic: action
  kind: rule
  says: After a Staying Put case is rejected, only the following actions are created, in this order.
  reading: "The policy gives only two due dates for actions: the next panel and the carers' annual review."

- id: DER-ACTION-SP-REJECTED-01
  at: "Permanency Panel, Actions post rejection (Staying Put)"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is rejected, the social worker visits the child and the carers and explains the decision.
  held_in:
    - entries: { clause: DER-ACTION-SP-REJECTED-00, entries: [visit_child_and_carer] }
  values:
    request_type: staying_put
    outcome: rejected
    action: visit_child_and_carer
    responsible: social_worker

- id: DER-ACTION-SP-REJECTED-02
  at: "Permanency Panel, Actions post rejection (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is rejected, the social worker adds the minutes to the child's file.
  reading: >-
    Staying Put cases need no minutes, so the task begins only if the Chair approves minutes of the sitting. The Chair's
    case note is filed in any case.
  held_in:
    - entries: { clause: DER-ACTION-SP-REJECTED-00, entries: [add_minutes_to_child_file] }
  values:
    request_type: staying_put
    outcome: rejected
    action: add_minutes_to_child_file
    responsible: social_worker

- id: DER-ACTION-SP-REJECTED-03
  at: "Permanency Panel, Actions post rejection (Staying Put) and Appendix 3, item 4"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is rejected, the Chair speaks to the allocated social worker before writing the case note.
  held_in:
    - entries: { clause: DER-ACTION-SP-REJECTED-00, entries: [chair_liaise_with_social_worker] }
  values:
    request_type: staying_put
    outcome: rejected
    action: chair_liaise_with_social_worker
    responsible: panel_chair

- id: DER-ACTION-SP-REJECTED-04
  at: "Permanency Panel, Actions post rejection (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is rejected, the Chair records the decision in a case note.
  held_in:
    - entries: { clause: DER-ACTION-SP-REJECTED-00, entries: [chair_case_note] }
  values:
    request_type: staying_put
    outcome: rejected
    action: chair_case_note
    responsible: panel_chair

- id: DER-ACTION-SP-REJECTED-05
  at: "Permanency Panel, Actions post rejection (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is rejected, urgent care planning considers whether the placement can continue.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-SP-REJECTED-00, entries: [urgent_care_planning] }
  values:
    request_type: staying_put
    outcome: rejected
    action: urgent_care_planning
    responsible: social_worker
    responsible_assumed: true

- id: DER-ACTION-SP-REJECTED-06
  at: "Permanency Panel, Actions post rejection (Staying Put)"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is rejected, the social worker writes a My Life My Journey note that explains the decision
    and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-SP-REJECTED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: staying_put
    outcome: rejected
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-SP-DEFERRED-00
  at: "Permanency Panel, Actions post deferment (Staying Put)"
  topic: action
  kind: rule
  says: After a Staying Put case is deferred, only the following actions are created, in this order.
  reading: >-
    This list has no action plan. The action to book again is only created if the record says that it is needed. The
    policy gives only two due dates for actions: the next panel and the carers' annual review.

- id: DER-ACTION-SP-DEFERRED-01
  at: "Permanency Panel, Actions post deferment (Staying Put)"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is deferred, the social worker visits the child and the carers and explains the decision.
  held_in:
    - entries: { clause: DER-ACTION-SP-DEFERRED-00, entries: [visit_child_and_carer] }
  values:
    request_type: staying_put
    outcome: deferred
    action: visit_child_and_carer
    responsible: social_worker

- id: DER-ACTION-SP-DEFERRED-02
  at: "Permanency Panel, Actions post deferment (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is deferred, the social worker adds the minutes to the child's file.
  reading: >-
    Staying Put cases need no minutes, so the task begins only if the Chair approves minutes of the sitting. The Chair's
    case note is filed in any case.
  held_in:
    - entries: { clause: DER-ACTION-SP-DEFERRED-00, entries: [add_minutes_to_child_file] }
  values:
    request_type: staying_put
    outcome: deferred
    action: add_minutes_to_child_file
    responsible: social_worker

- id: DER-ACTION-SP-DEFERRED-03
  at: "Permanency Panel, Actions post deferment (Staying Put) and Appendix 3, item 4"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is deferred, the Chair speaks to the allocated social worker before writing the case note.
  held_in:
    - entries: { clause: DER-ACTION-SP-DEFERRED-00, entries: [chair_liaise_with_social_worker] }
  values:
    request_type: staying_put
    outcome: deferred
    action: chair_liaise_with_social_worker
    responsible: panel_chair

- id: DER-ACTION-SP-DEFERRED-04
  at: "Permanency Panel, Actions post deferment (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is deferred, the Chair records the decision in a case note.
  held_in:
    - entries: { clause: DER-ACTION-SP-DEFERRED-00, entries: [chair_case_note] }
  values:
    request_type: staying_put
    outcome: deferred
    action: chair_case_note
    responsible: panel_chair

- id: DER-ACTION-SP-DEFERRED-05
  at: "Permanency Panel, Actions post deferment (Staying Put)"
  topic: action
  kind: data
  says: After a Staying Put case is deferred, urgent care planning considers whether the placement can continue.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-SP-DEFERRED-00, entries: [urgent_care_planning] }
  values:
    request_type: staying_put
    outcome: deferred
    action: urgent_care_planning
    responsible: social_worker
    responsible_assumed: true

- id: DER-ACTION-SP-DEFERRED-06
  at: "Permanency Panel, Actions post deferment (Staying Put)"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is deferred, it is booked onto the next panel that has a free slot, if it needs to be heard
    again.
  reading: The policy does not say who does this, so the social worker is assumed.
  held_in:
    - entries: { clause: DER-ACTION-SP-DEFERRED-00, entries: [book_next_available_panel] }
    - fact: { fact: rebook_needed }
  values:
    request_type: staying_put
    outcome: deferred
    action: book_next_available_panel
    responsible: social_worker
    responsible_assumed: true
    condition: rebook_needed
    due: next_panel

- id: DER-ACTION-SP-DEFERRED-07
  at: "Permanency Panel, Actions post deferment (Staying Put)"
  topic: action
  kind: data
  says: >-
    After a Staying Put case is deferred, the social worker writes a My Life My Journey note that explains the decision
    and its reasons to the child.
  held_in:
    - entries: { clause: DER-ACTION-SP-DEFERRED-00, entries: [my_life_my_journey_note] }
  values:
    request_type: staying_put
    outcome: deferred
    action: my_life_my_journey_note
    responsible: social_worker

- id: DER-ACTION-10
  at: "Permanency Panel, all post-decision lists"
  topic: action
  kind: data
  says: >-
    The policy sets no deadlines for the actions after a decision. The record can show who completed each action, and
    when.
  reading: An action has no due date unless a clause gives one.
  held_in:
    - operation: { operation: completeTask, member: /completedOn }
    - operation: { operation: completeTask, member: /note }
    - operation: { operation: recordDecision, member: /actions }
  values:
    fields: [action, responsible, due_date, completed_on, completed_by, note]

- id: DER-ACTION-11
  at: "Permanency Panel, Actions post deferment (Permanent Foster Care), bullet 4"
  topic: guidance
  kind: text
  says: >-
    Events while a permanent fostering case is deferred, such as a resignation, an incident or an allegation, are
    handled through case management.

rules:
  - clauses: [DER-ACTION-PF-APPROVED-00]
    when:
      all:
        - { fact: request_type, is: permanent_fostering_match }
        - { fact: outcome, is: approved }
    rule:
      create_actions:
        actions:
          - { action: visit_child, responsible: social_worker }
          - { action: send_decision_letter, responsible: panel_chair }
          - { action: update_child_file, responsible: social_worker, responsible_assumed: true }
          - action: change_carer_approval_long_term
            responsible: supervising_social_worker
            responsible_assumed: true
            due: { on: carer_next_annual_review_on }
            with: { form: POF1 }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-PF-REJECTED-00]
    when:
      all:
        - { fact: request_type, is: permanent_fostering_match }
        - { fact: outcome, is: rejected }
    rule:
      create_actions:
        actions:
          - { action: visit_child, responsible: social_worker }
          - { action: send_decision_letter, responsible: panel_chair }
          - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true }
          - { action: ssw_discuss_outcome_with_carer, responsible: supervising_social_worker }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-PF-DEFERRED-00]
    when:
      all:
        - { fact: request_type, is: permanent_fostering_match }
        - { fact: outcome, is: deferred }
    rule:
      create_actions:
        actions:
          - { action: visit_child, responsible: social_worker }
          - { action: send_decision_letter, responsible: panel_chair, responsible_assumed: true }
          - { action: develop_action_plan, responsible: social_worker, responsible_assumed: true }
          # The panel after the one that deferred the case: by the sitting, else by the day at panel, else by the decision.
          - &rebook_after_panel
            action: book_next_available_panel
            responsible: social_worker
            responsible_assumed: true
            due: { next_sitting_after: panel_date }
            when: { fact: panel_date, known: true }
          - &rebook_after_hearing
            action: book_next_available_panel
            responsible: social_worker
            responsible_assumed: true
            due: { next_sitting_after: presented_at_panel_on }
            when: { all: [{ fact: panel_date, known: false }, { fact: presented_at_panel_on, known: true }] }
          - &rebook_after_decision
            action: book_next_available_panel
            responsible: social_worker
            responsible_assumed: true
            due: { next_sitting_after: decided_on }
            when: { all: [{ fact: panel_date, known: false }, { fact: presented_at_panel_on, known: false }] }
          - { action: ssw_discuss_outcome_with_carer, responsible: supervising_social_worker }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-SGO-APPROVED-00]
    when:
      all:
        - { fact: request_type, is: special_guardianship_support }
        - { fact: outcome, is: approved }
    rule:
      create_actions:
        actions:
          - { action: visit_child_and_carer, responsible: social_worker }
          - { action: sign_off_support_plan, responsible: panel_chair }
          - { action: give_signed_copy_to_carer, responsible: social_worker }
          - { action: attach_signed_copy_to_file, responsible: social_worker }
          - { action: add_minutes_to_child_file, responsible: minute_taker }
          - { action: chair_case_note, responsible: panel_chair }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-SGO-REJECTED-00]
    when:
      all:
        - { fact: request_type, is: special_guardianship_support }
        - { fact: outcome, is: rejected }
    rule:
      create_actions:
        actions:
          - { action: visit_child_and_carer, responsible: social_worker }
          - { action: add_minutes_to_child_file, responsible: minute_taker }
          - { action: chair_case_note, responsible: panel_chair }
          - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-SGO-DEFERRED-00]
    when:
      all:
        - { fact: request_type, is: special_guardianship_support }
        - { fact: outcome, is: deferred }
    rule:
      create_actions:
        actions:
          - { action: visit_child_and_carer, responsible: social_worker }
          - { action: develop_action_plan, responsible: social_worker, responsible_assumed: true }
          - *rebook_after_panel
          - *rebook_after_hearing
          - *rebook_after_decision
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-SP-APPROVED-00]
    when:
      all:
        - { fact: request_type, is: staying_put }
        - { fact: outcome, is: approved }
    rule:
      create_actions:
        actions:
          - { action: visit_child_and_carer, responsible: social_worker }
          - { action: sign_off_staying_put_agreement, responsible: panel_chair }
          - { action: give_signed_copy_to_carer, responsible: social_worker }
          - { action: attach_signed_copy_to_file, responsible: social_worker }
          - { action: add_minutes_to_child_file, responsible: social_worker }
          - { action: chair_liaise_with_social_worker, responsible: panel_chair }
          - { action: chair_case_note, responsible: panel_chair }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-SP-REJECTED-00]
    when:
      all:
        - { fact: request_type, is: staying_put }
        - { fact: outcome, is: rejected }
    rule:
      create_actions:
        actions:
          - { action: visit_child_and_carer, responsible: social_worker }
          - { action: add_minutes_to_child_file, responsible: social_worker }
          - { action: chair_liaise_with_social_worker, responsible: panel_chair }
          - { action: chair_case_note, responsible: panel_chair }
          - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions

  - clauses: [DER-ACTION-SP-DEFERRED-00]
    when:
      all:
        - { fact: request_type, is: staying_put }
        - { fact: outcome, is: deferred }
    rule:
      create_actions:
        actions:
          - { action: visit_child_and_carer, responsible: social_worker }
          - { action: add_minutes_to_child_file, responsible: social_worker }
          - { action: chair_liaise_with_social_worker, responsible: panel_chair }
          - { action: chair_case_note, responsible: panel_chair }
          - { action: urgent_care_planning, responsible: social_worker, responsible_assumed: true }
          - action: book_next_available_panel
            responsible: social_worker
            responsible_assumed: true
            due: { next_sitting_after: panel_date }
            when: { all: [{ fact: rebook_needed, is: true }, { fact: panel_date, known: true }] }
          - action: book_next_available_panel
            responsible: social_worker
            responsible_assumed: true
            due: { next_sitting_after: presented_at_panel_on }
            when:
              all:
                - { fact: rebook_needed, is: true }
                - { fact: panel_date, known: false }
                - { fact: presented_at_panel_on, known: true }
          - action: book_next_available_panel
            responsible: social_worker
            responsible_assumed: true
            due: { next_sitting_after: decided_on }
            when:
              all:
                - { fact: rebook_needed, is: true }
                - { fact: panel_date, known: false }
                - { fact: presented_at_panel_on, known: false }
          - { action: my_life_my_journey_note, responsible: social_worker }
        returns: actions
