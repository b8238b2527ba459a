# Which policy this is, and the points on which it says nothing.

edition:
  id: 1d
  title: Permanence Policy and Procedures
  published: '2017-11'

# Answers list these points, so that silence is not mistaken for permission.
silent:
  - {topic: decision letters, capabilities: [decision, follow_up]}
  - {topic: decisions approved after the event, capabilities: [decision, urgent_decision]}
  - {topic: urgent decisions by the panel outside its sittings, capabilities: [decision, urgent_decision]}
  - {topic: taking papers off the list, capabilities: [booking, paperwork]}
  - {topic: appeals, capabilities: [decision]}
  - {topic: substitutes for members, capabilities: [quorum]}
  - {topic: guests, capabilities: [quorum, booking]}
  - {topic: votes, capabilities: [decision]}
  - {topic: what follows when the panel is not quorate, capabilities: [quorum, decision]}
  - {topic: what happens when a sitting falls on a bank holiday, capabilities: [sittings]}
  - {topic: what happens when the day for papers is a bank holiday, capabilities: [paperwork, checkpoints]}
  - {topic: how soon a disruption meeting is held, capabilities: [checkpoints]}

clauses:
  - id: BRA-GUIDANCE-01
    at: Cover and document-control table
    topic: guidance
    kind: data
    says: The rules state which edition of the policy they apply, so that each answer can be traced to it.
    reading: The cover is dated November 2017 and the control table July 2017. Both dates are shown, and November 2017 is
      used. The review planned for December 2017 is shown for information only.
    held_in:
      - edition
      - values: {names: [title, owner, version, cover_date, issue_date, review_due, produced_by, reason_for_issue, held_in, contents]}
    values:
      title: Permanence Policy and Procedures
      owner: Children's Social Care
      version: '1d'
      cover_date: '2017-11'
      issue_date: '2017-07'
      review_due: '2017-12'
      produced_by: permanence_improvement_board
      reason_for_issue: review_of_permanence_policy
      held_in: online procedures manual
      contents: [policy body, 'appendix 1: tracking and checkpoints', 'appendix 2: choosing an option', 'appendix 3:
          planning meeting form', 'appendix 4: exception report form', 'appendix 5: terms of reference of the panel']
  - id: BRA-GUIDANCE-22
    at: Whole document
    topic: guidance
    kind: text
    says: The policy has no rule on some points. No rule has been added for them.
    values:
      silent_on: [letters, retrospective_approval, urgent_panel_decision, appeal, substitutes, guests]
