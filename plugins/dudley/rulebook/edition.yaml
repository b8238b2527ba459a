# Which policy this is, and the points on which it says nothing.

edition:
  id: undated
  title: 'Achieving Permanence: quick reference guide for social workers'

# Answers list these points, so that silence is not mistaken for approval.
silent:
  - {topic: how many members make a quorum, capabilities: [quorum, decision]}
  - {topic: who chairs the early permanence panel, capabilities: [quorum, sittings]}
  - {topic: substitutes for members, capabilities: [quorum]}
  - {topic: which members vote, capabilities: [quorum, decision]}
  - {topic: what happens when a sitting falls on a bank holiday, capabilities: [sittings, booking]}
  - {topic: what happens when the deadline for papers is a bank holiday, capabilities: [paperwork, checkpoints, booking]}
  - {topic: what happens when papers are late or missing, capabilities: [paperwork, checkpoints, booking]}
  - {topic: taking papers off the list, capabilities: [booking, paperwork]}
  - {topic: what happens when no Monday fits, capabilities: [booking]}
  - {topic: minutes and who receives them, capabilities: [follow_up]}
  - {topic: decision letters, capabilities: [decision, follow_up]}
  - {topic: when the actions after the panel are due, capabilities: [follow_up]}
  - {topic: legal advice, capabilities: [booking, decision]}
  - {topic: decisions approved after the event, capabilities: [decision, urgent_decision]}
  - {topic: urgent decisions outside a sitting, capabilities: [decision, urgent_decision]}
  - {topic: appeals, capabilities: [decision]}
  - {topic: confidentiality, capabilities: [decision]}
  - {topic: exception reports, capabilities: [exceptions, reports]}
  - {topic: trackers, capabilities: [tracking]}
  - {topic: how long records are kept, capabilities: [follow_up]}
  - {topic: which Head of Service ratifies a match, capabilities: [decision, routing]}
  - {topic: what makes a case complex, capabilities: [checkpoints]}

clauses:
  - id: DUD-GUIDANCE-01
    at: Title and opening note
    topic: guidance
    says: >-
      The rules name the guide that they implement and the fuller strategy behind it, so that each answer can be traced to
      both.
    reading: >-
      The guide has no date or version, so the edition is called undated. The strategy was not available, so the rules only
      refer to it.
    held_in:
      - edition
      - values: {names: [title, parent_document, guide_date, audience, strategy_pages]}
    values:
      title: 'Achieving Permanence: quick reference guide for social workers'
      parent_document: Permanence Strategy, 2016-09
      guide_date: null
      audience: social_worker
      strategy_pages: {fostering: 16, adoption: 12, special_guardianship: 17}
  - id: DUD-GUIDANCE-02
    at: Whole document
    says: The guide has no rule on these points, and none is added here.
    values:
      silent_on:
        - quorum
        - chair
        - substitutes
        - minutes
        - letters
        - legal_advice
        - exceptions
        - trackers
        - confidentiality
        - retrospective_approval
        - urgent_decisions
