# What permanence is for, and the guidance that people read while they plan.

clauses:
- id: ERY-PRINCIPLE-01
  at: "Opening para"
  topic: principle
  says: >-
    Permanence has emotional, physical and legal aspects. Together they give a child security, continuity, commitment and
    identity. Consistent care is the basis for a child's development.

- id: ERY-PRINCIPLE-02
  at: "List A, item 1"
  topic: principle
  says: >-
    A child's needs are best met in a safe, stable and loving family, through childhood and afterwards. Planning aims to
    achieve this early for every looked-after child.

- id: ERY-PRINCIPLE-03
  at: "List A, item 2"
  topic: principle
  says: Choose the option most likely to suit the individual child, and take account of the child's wishes and feelings.

- id: ERY-PRINCIPLE-04
  at: "List A, item 3"
  topic: principle
  says: >-
    For most children, a return home is the first choice. The council does all that it reasonably can to achieve this. It
    considers family support first, and treats that support as part of the plan.

- id: ERY-PRINCIPLE-05
  at: "List A, item 4"
  topic: principle
  says: >-
    Work towards a return home is weighed against how long a child of that age can wait. If a return is ruled out and
    further attempts would be unsafe or pointless, choosing another permanent home takes priority.

- id: ERY-PRINCIPLE-06
  at: "List B, item 1"
  topic: principle
  says: >-
    Good long-term planning at an early stage prevents drift in care, repeated placement breakdowns and the emotional harm
    that they cause.

- id: ERY-GUIDANCE-01
  at: "List B, item 2"
  says: >-
    Explore all options at the start, including a permanent home with family or friends. This makes the first plan a sound
    one and avoids delay later.

- id: ERY-GUIDANCE-02
  at: "List C, item 2"
  says: >-
    At each review, check progress against the agreed dates. Deal with any difficulty as soon as it appears, if necessary by
    bringing the review forward.

- id: ERY-GUIDANCE-03
  at: "Paragraph on parallel planning"
  says: >-
    Explain to birth parents that two plans run in parallel to avoid delay, and make clear that the child's return home is
    the first choice.
