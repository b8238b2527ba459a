# The five outcomes with what each needs, the match that waits for the carers' approval, and emergency decisions.

- clause: SOM-DECISION-01
  about: approved is not one of the five
  as_of: 2025-09-18
  facts: { request_type: staying_put, outcome: approved }
  results:
    accepted: false
    error: outcome_not_allowed
    outcomes: [ratified, alternative_course_set, deferred, return_for_review, refused]
  findings: [outcome_not_allowed]

- clause: SOM-DECISION-01
  about: ratified is
  as_of: 2025-09-18
  facts: { outcome: ratified }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-DECISION-01
  about: refused is, and rejected is not
  as_of: 2025-09-18
  facts: { outcome: rejected }
  results: { accepted: false }
  findings: [outcome_not_allowed]

- clause: SOM-DECISION-01
  about: a tracked plan can be on track
  as_of: 2025-09-18
  facts: { request_type: permanence_plan_tracking, outcome: on_track }
  results:
    accepted: true
    outcomes: [on_track, ratified, alternative_course_set, deferred, return_for_review, refused]
  findings: []

- clause: SOM-DECISION-01
  about: a request cannot
  as_of: 2025-09-18
  facts: { request_type: placement_move, outcome: on_track }
  results: { accepted: false }
  findings: [outcome_not_allowed]

- clause: SOM-DECISION-02
  about: without a timescale
  as_of: 2025-09-18
  facts: { outcome: ratified }
  results: { accepted: false, error: action_plan_timescale_missing }
  findings: [action_plan_timescale_missing]

- clause: SOM-DECISION-02
  about: with one
  as_of: 2025-09-18
  facts: { outcome: ratified, action_plan_timescale: 2025-12-31 }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-DECISION-02
  about: known to be none
  as_of: 2025-09-18
  facts: { outcome: ratified, action_plan_timescale: null, action_plan: ['Visit the child.'] }
  results: { accepted: false }
  findings: [action_plan_timescale_missing]

- clause: SOM-DECISION-02
  about: it is recorded that there is no plan
  as_of: 2025-09-18
  facts: { outcome: ratified, action_plan: none }
  results: { accepted: true }
  findings: []

- clause: SOM-DECISION-02
  about: the same as an empty list
  as_of: 2025-09-18
  facts: { outcome: ratified, action_plan: [] }
  results: { accepted: true }
  findings: []

- clause: SOM-DECISION-02
  about: another outcome needs none
  as_of: 2025-09-18
  facts: { outcome: refused }
  results: { accepted: true }
  findings: []

- clause: SOM-DECISION-02
  about: none, with a capital
  as_of: 2025-09-18
  facts: { outcome: ratified, action_plan: None }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-DECISION-02
  about: actions with days of their own are not the timescale of the plan
  as_of: 2025-09-18
  facts: { outcome: ratified, action_plan: [{ action: Visit the child., due_on: 2025-10-01 }] }
  results: { accepted: false }
  findings: [action_plan_timescale_missing]

- clause: SOM-DECISION-03
  about: without the other course
  as_of: 2025-09-18
  facts: { outcome: alternative_course_set, alternative_course: ' ' }
  results: { accepted: false, error: alternative_course_missing }
  findings: [alternative_course_missing]

- clause: SOM-DECISION-03
  about: with it
  as_of: 2025-09-18
  facts: { outcome: alternative_course_set, alternative_course: A further viability assessment first. }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-DECISION-04
  about: what, but not by when
  as_of: 2025-09-18
  facts: { outcome: deferred, information_required: The medical advice. }
  results: { missing_fields: [information_due_on], accepted: false, error: deferral_details_missing }
  findings: [deferral_details_missing]

- clause: SOM-DECISION-04
  about: neither, in the policy's order
  as_of: 2025-09-18
  facts: { outcome: deferred, information_required: '', information_due_on: null }
  results: { missing_fields: [information_required, information_due_on] }
  findings: [deferral_details_missing]

- clause: SOM-DECISION-04
  about: both
  as_of: 2025-09-18
  facts: { outcome: deferred, information_required: The medical advice., information_due_on: 2025-10-02 }
  results: { missing_fields: [], accepted: true, error: null }
  findings: []

- clause: SOM-DECISION-04
  about: not deferred
  as_of: 2025-09-18
  facts: { outcome: ratified }
  results: { missing_fields: [] }
  findings: []

- clause: SOM-DECISION-04
  about: several things to be learned
  as_of: 2025-09-18
  facts: { outcome: deferred, information_required: [The medical advice., The school's report.], information_due_on: 2025-10-02 }
  results: { missing_fields: [], accepted: true }
  findings: []

- clause: SOM-DECISION-05
  about: linked to a deferral
  as_of: 2025-09-18
  facts: { outcome: return_for_review, linked_outcome: deferred }
  results: { accepted: false, error: linked_outcome_missing }
  findings: [linked_outcome_missing]

- clause: SOM-DECISION-05
  about: linked to nothing
  as_of: 2025-09-18
  facts: { outcome: return_for_review }
  findings: [linked_outcome_missing]

- clause: SOM-DECISION-05
  about: linked to a ratified request
  as_of: 2025-09-18
  facts: { outcome: return_for_review, linked_outcome: ratified }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-DECISION-05
  about: linked to another course
  as_of: 2025-09-18
  facts: { outcome: return_for_review, linked_outcome: alternative_course_set }
  results: { accepted: true }
  findings: []

- clause: SOM-DECISION-06
  about: an empty explanation
  as_of: 2025-09-18
  facts: { outcome: refused, explanation: '' }
  results: { accepted: false, error: explanation_missing }
  findings: [explanation_missing]

- clause: SOM-DECISION-06
  about: an explanation
  as_of: 2025-09-18
  facts: { outcome: refused, explanation: The home is full. }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-MINUTES-02
  about: a timescale and no reasons
  as_of: 2025-09-18
  facts: { outcome: ratified, action_plan_timescale: 2025-12-31 }
  results: { accepted: false, error: rationale_missing }
  findings: [rationale_missing]

- clause: SOM-MINUTES-02
  about: reasons
  as_of: 2025-09-18
  facts: { outcome: deferred, rationale: The medical advice is not there yet. }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-MINUTES-02
  about: a space is not a reason
  as_of: 2025-09-18
  facts: { outcome: refused, rationale: '  ' }
  findings: [rationale_missing]

- clause: SOM-MINUTES-02
  about: the explanation of a refusal does not replace the panel's reasons
  as_of: 2025-09-18
  facts: { outcome: refused, explanation: The home is full. }
  results: { accepted: false, error: rationale_missing }
  findings: [rationale_missing]

- clause: SOM-MINUTES-02
  about: the reasons of some decision, known to be none
  as_of: 2025-09-18
  facts: { rationale: null }
  results: { accepted: false }
  findings: [rationale_missing]

- clause: SOM-CHECKPOINT-03
  about: not approved for a lasting placement
  as_of: 2025-09-18
  facts: { request_type: permanent_fostering_match, carers_approved_long_term: false, outcome: ratified }
  results:
    accepted: false
    error: carers_not_approved_long_term
    actions:
      - { action: present_carers_to_fostering_panel, responsible: supervising_social_worker, responsible_assumed: false, due_on: null }
  findings: [carers_not_approved_long_term, present_carers_to_fostering_panel]
  certainty: certain

- clause: SOM-CHECKPOINT-03
  about: nothing is known of the approval
  as_of: 2025-09-18
  facts: { request_type: permanent_fostering_match }
  results: { accepted: false }
  findings: [carers_not_approved_long_term, present_carers_to_fostering_panel]
  certainty: cannot_be_known

- clause: SOM-CHECKPOINT-03
  about: approved
  as_of: 2025-09-18
  facts: { request_type: permanent_fostering_match, carers_approved_long_term: true }
  results: { accepted: true, error: null, actions: [] }
  findings: []

- clause: SOM-CHECKPOINT-03
  about: changed on the day of the panel
  as_of: 2025-09-18
  facts: { request_type: permanent_fostering_match, panel_date: 2025-09-18, carers_approved_long_term: true, approval_changed_on: 2025-09-18 }
  results: { accepted: true, actions: [] }
  findings: []

- clause: SOM-CHECKPOINT-03
  about: changed on the day after
  as_of: 2025-09-19
  facts: { request_type: permanent_fostering_match, panel_date: 2025-09-18, carers_approved_long_term: true, approval_changed_on: 2025-09-19 }
  results: { accepted: false, error: carers_not_approved_long_term }
  findings: [carers_not_approved_long_term, present_carers_to_fostering_panel]

- clause: SOM-CHECKPOINT-03
  about: only to be changed
  as_of: 2025-09-17
  facts: { request_type: permanent_fostering_match, panel_date: 2025-09-18, approval_changed_on: 2025-09-18 }
  results: { accepted: false }
  findings: [carers_not_approved_long_term, present_carers_to_fostering_panel]

- clause: SOM-CHECKPOINT-03
  about: no match, no question
  as_of: 2025-09-18
  facts: { request_type: staying_put, carers_approved_long_term: false }
  results: { accepted: true, actions: [] }
  findings: []

- clause: SOM-CHECKPOINT-03
  about: confirmed, to hold from the day before the panel
  as_of: 2025-09-10
  facts: { request_type: permanent_fostering_match, panel_date: 2025-09-18, carers_approved_long_term: true, approval_changed_on: 2025-09-17 }
  results: { accepted: true, error: null, actions: [] }
  findings: []

- clause: SOM-URGENT-01
  about: the second post without an absence
  as_of: 2025-09-04
  facts: { decided_by: strategic_manager_resources, deputy_director_absent: false }
  results: { accepted: false, error: absence_not_recorded }
  findings: [absence_not_recorded]

- clause: SOM-URGENT-01
  about: the second post, and nothing is known of an absence
  as_of: 2025-09-04
  facts: { decided_by: strategic_manager_resources }
  results: { accepted: false, error: absence_not_recorded }
  findings: [absence_not_recorded]
  certainty: cannot_be_known

- clause: SOM-URGENT-01
  about: the second post in an absence
  as_of: 2025-09-04
  facts: { decided_by: strategic_manager_resources, deputy_director_absent: true }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-URGENT-01
  about: the Deputy Director may decide, even if recorded as absent
  as_of: 2025-09-04
  facts: { decided_by: deputy_director_children_and_families, deputy_director_absent: true }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-URGENT-01
  about: another post is refused, even if the Deputy Director is absent
  as_of: 2025-09-04
  facts: { decided_by: operations_manager_cla, deputy_director_absent: true }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]

- clause: SOM-URGENT-01
  about: no decision maker
  as_of: 2025-09-04
  facts: { decided_by: null }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]

- clause: SOM-URGENT-01
  about: it is missing who decides
  as_of: 2025-09-04
  facts: { decided_outside_panel: true, decided_on: 2025-09-04 }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
  certainty: cannot_be_known

- clause: SOM-URGENT-01
  about: the first post is absent, and it is missing who decides
  as_of: 2025-09-04
  facts: { deputy_director_absent: true }
  results: { accepted: false, error: decision_maker_not_authorised }
  findings: [decision_maker_not_authorised]
  certainty: cannot_be_known

- clause: SOM-URGENT-01
  about: a decision of the panel itself is not this clause's business
  as_of: 2025-09-04
  facts: { decided_by: permanence_panel, decided_outside_panel: false }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: decided on a panel day
  as_of: 2025-09-04
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-04, 2025-09-18] }
  results: { target_panel_on: 2025-09-18 }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: decided on the day before a panel, by the pattern
  as_of: 2025-09-03
  facts: { decided_on: 2025-09-03, anchor_date: 2025-09-04 }
  results: { target_panel_on: 2025-09-04 }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: the panel's own day is not over yet
  as_of: 2025-09-18
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-04, 2025-09-18], presented_at_panel_on: null }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: the panel is over and did not hear it
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-04, 2025-09-18, 2025-10-02], presented_at_panel_on: null }
  results: { target_panel_on: 2025-09-18 }
  findings: [retrospective_item_missing]
  certainty: certain

- clause: SOM-RETROSPECTIVE-01
  about: the panel is over and nothing is known
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-18] }
  findings: [retrospective_item_missing]
  certainty: cannot_be_known

- clause: SOM-RETROSPECTIVE-01
  about: heard
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-18], presented_at_panel_on: 2025-09-18 }
  results: { target_panel_on: 2025-09-18 }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: on the list of that panel
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-18, 2025-10-02], panel_date: 2025-09-18 }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: put on a later list, that panel is over
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-18, 2025-10-02], panel_date: 2025-10-02 }
  findings: [retrospective_item_missing]

- clause: SOM-RETROSPECTIVE-01
  about: heard late ends it
  as_of: 2025-10-02
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-18, 2025-10-02], presented_at_panel_on: 2025-10-02 }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: decided in the panel, nothing comes back
  as_of: 2025-10-02
  facts: { decided_on: 2025-09-04, decided_outside_panel: false, panel_dates: [2025-09-18] }
  results: { target_panel_on: null }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: the panel is over and is known not to have heard it
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-18], item_heard: false }
  findings: [retrospective_item_missing]
  certainty: certain

- clause: SOM-RETROSPECTIVE-01
  about: known to have been heard, without a date
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-18], item_heard: true }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: heard on the day of the decision is heard before it
  as_of: 2025-09-19
  facts: { decided_on: 2025-09-04, panel_dates: [2025-09-04, 2025-09-18], presented_at_panel_on: 2025-09-04 }
  findings: [retrospective_item_missing]

- clause: SOM-RETROSPECTIVE-01
  about: the next panel is that of Christmas Day
  as_of: 2025-12-26
  facts: { decided_on: 2025-12-24, anchor_date: 2025-09-04, presented_at_panel_on: null }
  results: { target_panel_on: 2025-12-25 }
  findings: [retrospective_item_missing]

- clause: SOM-DECISION-05
  about: the linked outcomes as a list
  as_of: 2025-09-18
  facts: { outcome: return_for_review, linked_outcome: [alternative_course_set, ratified] }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-DECISION-05
  about: no entry of the list qualifies
  as_of: 2025-09-18
  facts: { outcome: return_for_review, linked_outcome: [deferred] }
  results: { accepted: false, error: linked_outcome_missing }
  findings: [linked_outcome_missing]

- clause: SOM-RETROSPECTIVE-01
  about: a decision dated tomorrow has no target panel yet
  as_of: 2025-09-17
  facts: { decided_outside_panel: true, decided_on: 2025-09-18, anchor_date: 2025-09-04 }
  results: { target_panel_on: null }
  findings: []

- clause: SOM-RETROSPECTIVE-01
  about: a stored emergency decision is booked on the panel after the next
  as_of: 2025-09-08
  facts: { urgent_decision_on: 2025-09-05, panel_dates: [2025-09-18, 2025-10-02], panel_date: 2025-10-02 }
  findings: [retrospective_item_missing]

- clause: SOM-CHECKPOINT-03
  about: the form confirms the approval
  as_of: 2025-09-18
  facts: { request_type: permanent_fostering_match, carers_approval_confirmed: true }
  results: { accepted: true, error: null }
  findings: []

- clause: SOM-CHECKPOINT-03
  about: a stored match whose carers are not approved
  as_of: 2025-09-18
  facts: { has_social_worker: true, request_type: permanent_fostering_match, carers_approved_long_term: false }
  findings: [carers_not_approved_long_term, present_carers_to_fostering_panel, carers_approval_not_confirmed]

- clause: SOM-DECISION-04
  about: a stored deferral gives the social worker a task
  as_of: 2025-09-18
  facts: { has_social_worker: true, outcome: deferred, information_required: [A health report], information_due_on: 2025-09-26 }
  findings: [provide_deferred_information]
