# Who sits, who chairs and who does not count, in the combinations that the terms of reference leave to be worked out.

- clause: BRA-QUORUM-01
  about: all seven seats
  as_of: 2026-03-03
  facts: {present: [head_of_service, through_care_service_manager, iro_manager, social_work_service_manager, court_consultant, placement_finding_hub, connected_persons_team_manager]}
  results: {members_present: 7, service_managers_present: 2, chair: head_of_service, chair_delegated: false, quorate: true, reasons: [], not_counted: []}
  findings: []

- clause: BRA-QUORUM-01
  about: by video they are there
  as_of: 2026-03-03
  facts: {present: [{role: head_of_service, mode: remote}, {role: social_work_service_manager, mode: remote}, {role: court_consultant, mode: conference_call}]}
  results: {members_present: 3, quorate: true}

- clause: BRA-QUORUM-01
  about: apologies fill no seat
  as_of: 2026-03-03
  facts: {present: [head_of_service, social_work_service_manager, {role: court_consultant, attended: apologies}]}
  results: {members_present: 2, quorate: false, reasons: [fewer_than_three_members], not_counted: []}

- clause: BRA-QUORUM-01
  about: who attended by the word of the form is there
  as_of: 2026-03-03
  facts: {present: [{role: head_of_service, attended: attended}, {role: social_work_service_manager, attended: attended}, {role: court_consultant, attended: attended}]}
  results: {members_present: 3, quorate: true}

- clause: BRA-QUORUM-01
  about: two of one seat among four people
  as_of: 2026-03-03
  facts: {present: [head_of_service, iro_manager, iro_manager, social_work_service_manager]}
  results: {members_present: 3, quorate: true}

- clause: BRA-QUORUM-01
  about: one seat short, and the decision of the chair alone is refused too
  as_of: 2026-03-03
  facts: {present: [head_of_service, social_work_service_manager], request_type: residential_match, outcome: rejected}
  results: {quorate: false, accepted: false, error: fewer_than_three_members}
  findings: [fewer_than_three_members]

- clause: BRA-QUORUM-01
  about: nothing but a list of nobody
  as_of: 2026-03-03
  facts: {present: null}
  results: {members_present: 0, chair: null, quorate: false, reasons: [fewer_than_three_members, no_eligible_chair]}

- clause: BRA-QUORUM-01
  about: two people in three seats are two members
  as_of: 2026-03-03
  facts: {present: [{role: head_of_service, name: Ada Brook}, {role: social_work_service_manager, name: Tom Field}, {role: iro_manager, name: Tom Field}]}
  results: {members_present: 2, quorate: false, reasons: [fewer_than_three_members]}
  findings: [fewer_than_three_members]
  certainty: certain

- clause: BRA-QUORUM-01
  about: a member with two seats is counted in the one that no colleague fills
  as_of: 2026-03-03
  facts: {present: [{role: head_of_service, name: Ada Brook}, {role: iro_manager, name: Ada Brook}, {role: iro_manager, name: Tom Field}, {role: through_care_service_manager, name: Eve Marsh}]}
  results: {members_present: 3, service_managers_present: 1, chair: head_of_service, quorate: true, reasons: [], not_counted: []}
  findings: []

- clause: BRA-QUORUM-01
  about: one name written in two ways is one person
  as_of: 2026-03-03
  facts: {present: [{role: head_of_service, name: Ada Brook}, {role: social_work_service_manager, name: Tom Field}, {role: court_consultant, name: ' tom  field'}]}
  results: {members_present: 2, quorate: false, reasons: [fewer_than_three_members]}

- clause: BRA-QUORUM-02
  about: another Head of Service fills the seat and chairs
  as_of: 2026-03-03
  facts: {present: [head_of_service_specialist_services, through_care_service_manager, iro_manager]}
  results: {members_present: 3, service_managers_present: 1, chair: head_of_service, chair_delegated: false, quorate: true, not_counted: []}

- clause: BRA-QUORUM-02
  about: two Heads of Service are one seat
  as_of: 2026-03-03
  facts: {present: [head_of_service, head_of_service_specialist_services, social_work_service_manager]}
  results: {members_present: 2, quorate: false, reasons: [fewer_than_three_members]}

- clause: BRA-QUORUM-02
  about: a Service Manager without a seat on the panel is none of the three
  as_of: 2026-03-03
  facts: {present: [head_of_service, resources_service_manager, iro_manager, court_consultant]}
  results: {members_present: 3, service_managers_present: 0, quorate: false, reasons: [no_service_manager], not_counted: [resources_service_manager]}

- clause: BRA-QUORUM-02
  about: the team manager for connected persons is no Service Manager
  as_of: 2026-03-03
  facts: {present: [head_of_service, connected_persons_team_manager, placement_finding_hub]}
  results: {members_present: 3, service_managers_present: 0, quorate: false, reasons: [no_service_manager]}

- clause: BRA-QUORUM-03
  about: ten guests are no quorum
  as_of: 2026-03-03
  facts: {present: [head_of_service, through_care_service_manager, local_authority_lawyer, panel_administrator, social_worker, team_manager, foster_carer, parent, camhs_representative, virtual_school_head]}
  results: {members_present: 2, quorate: false, reasons: [fewer_than_three_members], not_counted: [local_authority_lawyer, panel_administrator, social_worker, team_manager, foster_carer, parent, camhs_representative, virtual_school_head]}

- clause: BRA-QUORUM-03
  about: a Service Manager who only presents is not the second
  as_of: 2026-03-03
  facts: {present: [through_care_service_manager, {role: social_work_service_manager, attendance_type: presenter}, iro_manager, court_consultant]}
  results: {members_present: 3, service_managers_present: 1, quorate: false, reasons: [delegated_chair_needs_two_service_managers], not_counted: [social_work_service_manager]}

- clause: BRA-QUORUM-03
  about: observers do not count
  as_of: 2026-03-03
  facts: {present: [head_of_service, social_work_service_manager, {role: court_consultant, attendance_type: observer}]}
  results: {members_present: 2, quorate: false, not_counted: [court_consultant]}

- clause: BRA-CHAIR-01
  about: the Service Manager for social work may not chair, however many sit
  as_of: 2026-03-03
  facts: {present: [social_work_service_manager, iro_manager, court_consultant, placement_finding_hub, connected_persons_team_manager]}
  results: {members_present: 5, service_managers_present: 1, chair: null, chair_delegated: false, quorate: false, reasons: [no_eligible_chair]}

- clause: BRA-CHAIR-01
  about: a Head of Service who only looks on does not chair
  as_of: 2026-03-03
  facts: {present: [{role: head_of_service, attendance_type: observer}, through_care_service_manager, social_work_service_manager, iro_manager]}
  results: {members_present: 3, chair: through_care_service_manager, chair_delegated: true, quorate: true, not_counted: [head_of_service]}

- clause: BRA-CHAIR-01
  about: a deputy of the Head of Service does not chair
  as_of: 2026-03-03
  facts: {present: [deputy_head_of_service_fieldwork, social_work_service_manager, iro_manager, court_consultant]}
  results: {chair: null, quorate: false, reasons: [no_eligible_chair], not_counted: [deputy_head_of_service_fieldwork]}

- clause: BRA-CHAIR-02
  about: the delegated chair alone
  as_of: 2026-03-03
  facts: {present: [through_care_service_manager]}
  results: {members_present: 1, chair: through_care_service_manager, chair_delegated: true, quorate: false, reasons: [fewer_than_three_members, delegated_chair_needs_two_service_managers]}

- clause: BRA-CHAIR-02
  about: the delegated chair with five others and no second Service Manager
  as_of: 2026-03-03
  facts: {present: [through_care_service_manager, iro_manager, court_consultant, placement_finding_hub, connected_persons_team_manager]}
  results: {members_present: 5, service_managers_present: 1, quorate: false, reasons: [delegated_chair_needs_two_service_managers]}

- clause: BRA-CHAIR-02
  about: with the Head of Service in the chair one Service Manager is enough
  as_of: 2026-03-03
  facts: {present: [head_of_service, through_care_service_manager, iro_manager]}
  results: {chair_delegated: false, service_managers_present: 1, quorate: true}

- clause: BRA-SUBSTITUTION-01
  about: a substitute for the second Service Manager leaves the delegated chair without one
  as_of: 2026-03-03
  facts: {present: [through_care_service_manager, {role: resources_service_manager, substitute_for: social_work_service_manager}, iro_manager, court_consultant]}
  results: {members_present: 3, service_managers_present: 1, quorate: false, reasons: [delegated_chair_needs_two_service_managers], not_counted: [resources_service_manager]}

- clause: BRA-SUBSTITUTION-01
  about: a substitute beside the member does no harm
  as_of: 2026-03-03
  facts: {present: [head_of_service, social_work_service_manager, iro_manager, {role: team_manager, attendance_type: substitute, substitute_for: court_consultant}]}
  results: {members_present: 3, quorate: true, not_counted: [team_manager]}

- clause: BRA-ATTENDANCE-01
  about: who sent apologies is missing
  as_of: 2026-03-03
  facts: {attended: [{role: social_worker, attended: attended}, {role: team_manager, attended: apologies}]}
  results: {attendance_complete: false, missing_roles: [team_manager]}
  findings: [required_attendee_missing]

- clause: BRA-ATTENDANCE-01
  about: others do not stand in
  as_of: 2026-03-03
  facts: {attended: [connected_persons_team_manager, supervising_social_worker]}
  results: {attendance_complete: false, missing_roles: [team_manager, social_worker]}

- clause: BRA-MEETING-05
  about: apologies of the team manager
  as_of: 2026-03-03
  facts: {present: [{name: Ada Brook, role: social_worker, attended: attended}, {name: Tom Field, role: team_manager, attended: apologies}, {name: Joan Ashdown, relation: grandmother, attended: attended}]}
  results: {core_complete: false, missing_core_roles: [team_manager, fostering_or_adoption]}

- clause: BRA-MEETING-05
  about: adoption stands for fostering or adoption
  as_of: 2026-03-03
  facts: {attended: [social_worker, team_manager, one_adoption_representative, parent]}
  results: {core_complete: true, missing_core_roles: []}

- clause: BRA-DECISION-02
  about: nobody who may chair decided
  as_of: 2026-03-03
  facts: {consensus: false, member_views: [{role: iro_manager, view: not yet, dissents: true}], chair: social_work_service_manager, chair_decision: approved}
  results: {accepted: false, error: chair_decision_required}
  findings: [chair_decision_required]

- clause: BRA-DECISION-02
  about: no chair at all
  as_of: 2026-03-03
  facts: {consensus: false, member_views: [{role: iro_manager, view: not yet, dissents: true}], chair: null, chair_decision: approved}
  results: {accepted: false, error: chair_decision_required}

- clause: BRA-DECISION-02
  about: views without a dissent are consensus
  as_of: 2026-03-03
  facts: {member_views: [{role: iro_manager, view: in favour, dissents: false}], outcome: approved, chair: head_of_service}
  results: {accepted: true, decided_by: panel, consensus: true, outcome: approved}
  findings: []

- clause: BRA-DECISION-02
  about: the chair may decide against what was proposed
  as_of: 2026-03-03
  facts: {consensus: false, member_views: [{role: iro_manager, view: in favour, dissents: false}], chair: head_of_service, chair_decision: rejected, outcome: rejected}
  results: {accepted: true, decided_by: panel_chair, outcome: rejected}

- clause: BRA-DECISION-02
  about: the outcome cannot be the one that the chair decided against
  as_of: 2026-03-03
  facts: {consensus: false, member_views: [{role: iro_manager, view: too early, dissents: true}], chair: head_of_service, chair_decision: rejected, outcome: approved}
  results: {accepted: false, error: chair_decision_differs}
  findings: [chair_decision_differs]

- clause: BRA-QUORUM-03
  about: panel support with a role that has a seat
  as_of: 2026-03-03
  facts: {present: [head_of_service, social_work_service_manager, {role: court_consultant, panel_role: support}]}
  results: {members_present: 2, quorate: false, not_counted: [court_consultant]}

- clause: BRA-QUORUM-03
  about: one who came twice, once as a member
  as_of: 2026-03-03
  facts: {present: [head_of_service, social_work_service_manager, iro_manager, {role: iro_manager, attendance_type: observer}]}
  results: {members_present: 3, quorate: true}

- clause: BRA-CHAIR-01
  about: the Head of Service came late and is marked as not there
  as_of: 2026-03-03
  facts: {present: [{role: head_of_service, present: false}, through_care_service_manager, iro_manager, court_consultant]}
  results: {chair: through_care_service_manager, chair_delegated: true, reasons: [delegated_chair_needs_two_service_managers]}

- clause: BRA-ATTENDANCE-01
  about: nobody has said who came
  as_of: 2026-03-03
  facts: {attended: null}
  results: {attendance_complete: false, missing_roles: [team_manager, social_worker]}

- clause: BRA-URGENT-DECISION-02
  about: the supervising social worker stands in for the fostering team manager
  as_of: 2026-03-03
  facts: {participants: [social_worker, one_adoption_family_finding_team_manager, supervising_social_worker]}
  results: {discussion_complete: true, missing_participants: []}
