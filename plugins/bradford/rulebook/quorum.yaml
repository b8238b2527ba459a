# When the panel may decide: seats, chair, substitutes.

clauses:
  - id: BRA-QUORUM-01
    at: Terms of Reference (App. 5), Attendance
    topic: quorum
    kind: rule
    says: At least three members must attend, each in a different one of the seven seats. Two people in one seat count as
      one member, and so does one person in two seats. No decision can be recorded without a quorum.
    reading: The policy does not say what happens without a quorum. Decisions are refused, and the case may be deferred.
      Entries with the same name are one person, who is counted so that as many seats as possible are filled. If a question
      does not list who is present, the list of those who attended is used. If it has neither list, there is no quorum, and
      the answer says that this cannot be known.
  - id: BRA-QUORUM-02
    at: Terms of Reference (App. 5), Attendance
    topic: quorum
    kind: rule
    says: If a Head of Service attends, the three members must include the Head of Service and at least one Service Manager.
    reading: Any Head of Service can fill the seat and chair. A team manager does not count as a Service Manager.
  - id: BRA-QUORUM-03
    at: Terms of Reference (App. 5), Membership; Panel Support; Attendance
    topic: quorum
    kind: rule
    says: The lawyer, the administrator, presenters, observers and guests never count towards the quorum.
    reading: A person with a member's role does not fill a seat when attending as a presenter, an observer or support.
  - id: BRA-CHAIR-01
    at: Terms of Reference (App. 5), Membership; Attendance
    topic: chair
    kind: rule
    says: The Head of Service chairs. If no Head of Service attends, only the Through Care Service Manager may chair. If
      neither attends, there is no chair and no quorum.
    reading: One sentence of the policy could allow either Service Manager to chair. The words in brackets after it and the
      line on the deputy both name one post, so only that post may chair.
  - id: BRA-CHAIR-02
    at: Terms of Reference (App. 5), Attendance
    topic: chair
    kind: rule
    says: If the chair is delegated, two Service Managers must attend, including the one who chairs. Three members are still
      needed.
  - id: BRA-SUBSTITUTION-01
    at: Terms of Reference (App. 5), Membership (silent)
    topic: substitution
    kind: rule
    says: A substitute for a member is recorded as attending, but does not fill the seat.
    reading: The policy does not mention substitutes. They are not counted, even if their own role has a seat.

rules:
  # One count answers all six clauses. An outcome other than a deferral is refused without a quorum.
  # A question about a decision that does not say who attended is not checked here.
  - clauses: [BRA-QUORUM-01, BRA-QUORUM-02, BRA-QUORUM-03, BRA-CHAIR-01, BRA-CHAIR-02, BRA-SUBSTITUTION-01]
    also: [decision]
    concerns: {any: [{fact: present, absent: false}, {fact: outcome, absent: true}]}
    when: {any: [{fact: present, absent: false}, {fact: attended, absent: true}]}
    rule:
      seats: &seats
        present: present
        seats:
          - {seat: head_of_service, filled_by: [head_of_service_lac, head_of_service_specialist_services]}
          - {seat: through_care_service_manager}
          - {seat: iro_manager}
          - {seat: social_work_service_manager}
          - {seat: court_consultant}
          - {seat: placement_finding_hub}
          - {seat: connected_persons_team_manager}
        minimum: quorum_size
        too_few: fewer_than_three_members
        chair: [head_of_service, through_care_service_manager]
        no_chair: no_eligible_chair
        second_grade:
          seats: [through_care_service_manager, social_work_service_manager]
          with_first_chair: 1
          missing: no_service_manager
          with_delegated_chair: 2
          missing_delegated: delegated_chair_needs_two_service_managers
        substitutes: substitutes
        blocks: {fact: outcome, unless: [deferred]}

  # The same if the question lists only who attended: the quorum is counted, but no decision is refused.
  - clauses: [BRA-QUORUM-01, BRA-QUORUM-02, BRA-QUORUM-03, BRA-CHAIR-01, BRA-CHAIR-02, BRA-SUBSTITUTION-01]
    when: {all: [{fact: present, absent: true}, {fact: attended, absent: false}]}
    rule:
      seats:
        <<: *seats
        present: attended

  # The quorum counts who could chair. The attendance list may name someone else.
  - clauses: [BRA-CHAIR-01]
    also: [decision]
    concerns: &chair_is_named {all: [{fact: chair, known: true}, {fact: present, absent: false}]}
    when: *chair_is_named
    message: The person in the chair is neither a Head of Service nor the Through Care Service Manager.
    rule:
      must_be_recorded:
        requires: {fact: chair, one_of: [head_of_service, head_of_service_lac, head_of_service_specialist_services, through_care_service_manager]}
        flag: chair_not_as_policy
