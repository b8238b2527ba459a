# Who is consulted, and who is informed.

# ERY-MEETING-01: whom to consult
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: the wider circle is left out
  facts: { reunification_clearly_achievable: false, consulted: [child, parent_or_guardian, current_carer] }
  results: { missing_consultees: [extended_family_member, other_significant_person] }
  findings: [consultation_incomplete]
  certainty: certain
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: plainly going home
  facts: { reunification_clearly_achievable: true, consulted: [child, parent_or_guardian] }
  results: { missing_consultees: [] }
  findings: []
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: no one in a category
  facts:
    reunification_clearly_achievable: false
    consulted:
      - child
      - parent
      - { role: extended_family_member, status: not_applicable }
      - current_carer
      - previous_carer
  results: { missing_consultees: [] }
  findings: []
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: no one in a category, in a list of its own
  facts:
    reunification_clearly_achievable: false
    consulted: [child, mother, aunt, carer]
    not_applicable_consultees: [other_significant_person]
  results: { missing_consultees: [] }
  findings: []
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: consulted tomorrow
  facts: { reunification_clearly_achievable: true, consulted: [child, { role: parent, consulted_on: 2025-05-11 }] }
  results: { missing_consultees: [parent_or_guardian] }
  findings: [consultation_incomplete]
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: whether the child goes home is not known
  facts: { consulted: [child, parent] }
  results: { missing_consultees: [extended_family_member, current_carer, other_significant_person] }
  findings: [consultation_incomplete]
  certainty: cannot_be_known
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: without the child it is incomplete either way
  facts: { consulted: [parent, aunt, carer, previous_carer] }
  results: { missing_consultees: [child] }
  findings: [consultation_incomplete]
  certainty: certain
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: no one was consulted
  facts: { reunification_clearly_achievable: true, consulted: [] }
  results: { missing_consultees: [child, parent_or_guardian] }
  findings: [consultation_incomplete]
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: kind by kind
  facts:
    reunification_clearly_achievable: false
    consulted:
      child: true
      parent_or_guardian: consulted
      extended_family_member: not_applicable
      current_carer: not_consulted
      other_significant_person: false
  results: { missing_consultees: [current_carer, other_significant_person] }
  findings: [consultation_incomplete]
  certainty: certain
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: kind by kind, and whether the child goes home is not known
  facts: { consulted: { child: true, parent: true } }
  results: { missing_consultees: [extended_family_member, current_carer, other_significant_person] }
  findings: [consultation_incomplete]
  certainty: cannot_be_known
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: in the plural
  facts: { reunification_clearly_achievable: false, consulted: [child, parent, extended_family, current_carers] }
  results: { missing_consultees: [other_significant_person] }
  findings: [consultation_incomplete]
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: kind by kind, and the child was left out
  facts: { consulted: { parent: true, current_carer: true } }
  results: { missing_consultees: [child, extended_family_member, other_significant_person] }
  findings: [consultation_incomplete]
  certainty: certain
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: an entry without its day is none, unless there is no one in the category
  facts:
    reunification_clearly_achievable: false
    consulted:
      - { role: child, consulted_on: 2025-05-10 }
      - { role: parent, consulted_on: 2025-05-01 }
      - { role: extended_family_member, consulted: false, status: not_applicable }
      - { role: current_carer, consulted_on: null }
      - { role: other_significant_person, consulted: false }
  results: { missing_consultees: [current_carer, other_significant_person] }
  findings: [consultation_incomplete]
- clause: ERY-MEETING-01
  as_of: 2025-05-10
  about: no one in a category, said by a yes
  facts:
    reunification_clearly_achievable: false
    consulted:
      - { category: child, status: consulted }
      - { category: parent_or_guardian, status: consulted }
      - { category: extended_family_member, not_applicable: true }
      - { category: current_carer, status: not_consulted }
  results: { missing_consultees: [current_carer, other_significant_person] }
  findings: [consultation_incomplete]

# ERY-ACTION-01: each parent
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: the father is left out
  facts:
    persons:
      - { person: mother, discussed_on: 2025-03-20, options_explained: true, view_recorded: true }
      - { person: father, has_parental_responsibility: true }
  results: { missing_persons: [father] }
  findings: [parent_view_missing]
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: his view could not be had, and why
  facts:
    persons:
      - { person: mother, discussed_on: 2025-03-20, options_explained: true, view_recorded: true }
      - { person: father, has_parental_responsibility: true, view_not_obtained_reason: Three letters came back. }
  results: { missing_persons: [] }
  findings: []
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: an aunt without parental responsibility is not meant
  facts: { persons: [{ person: aunt, role: extended_family_member }] }
  results: { missing_persons: [] }
  findings: []
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: an aunt with it is
  facts: { persons: [{ person: aunt, role: extended_family_member, has_parental_responsibility: true }] }
  results: { missing_persons: [aunt] }
  findings: [parent_view_missing]
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: distinguished by their relationship to the child
  facts:
    persons:
      - { relationship: father, parental_responsibility: true }
      - { relationship: grandmother }
  results: { missing_persons: [father] }
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: talked to, and the options not explained
  facts: { persons: [{ person: mother, discussed_on: 2025-03-20, options_explained: false, view_recorded: true }] }
  results: { missing_persons: [mother] }
- clause: ERY-ACTION-01
  as_of: 2025-03-19
  about: the talk is tomorrow
  facts: { persons: [{ person: mother, discussed_on: 2025-03-20, options_explained: true, view_recorded: true }] }
  results: { missing_persons: [mother] }
  findings: [parent_view_missing]
- clause: ERY-ACTION-01
  as_of: 2025-03-20
  about: on the day
  facts: { persons: [{ person: mother, discussed_on: 2025-03-20, options_explained: true, view_recorded: true }] }
  results: { missing_persons: [] }
  findings: []
- clause: ERY-ACTION-01
  as_of: 2025-03-20
  about: one person, asked about alone
  facts: { person: father, discussed_on: 2025-03-20, options_explained: true, view_recorded: false }
  results: { missing_persons: [father] }
  findings: [parent_view_missing]
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: a grandmother who is said to hold no parental responsibility is not meant, a father is
  facts:
    persons:
      - { person: grandmother, has_parental_responsibility: false }
      - { person: father, has_parental_responsibility: false }
  results: { missing_persons: [father] }
  findings: [parent_view_missing]
- clause: ERY-ACTION-01
  as_of: 2025-04-01
  about: the view itself, in words
  facts:
    persons:
      - { person: mother, discussed_on: 2025-03-20, options_explained: true, view: She agrees. }
      - { person: father, discussed_on: null, reason: Nobody knows where he is. }
  results: { missing_persons: [] }
  findings: []

# ERY-ACTION-02: the child
- clause: ERY-ACTION-02
  as_of: 2025-04-01
  about: a day and nothing else
  facts: { consulted_on: 2025-03-20 }
  results: { missing_fields: [method, views_recorded] }
  findings: [child_views_missing]
- clause: ERY-ACTION-02
  as_of: 2025-04-01
  about: all three
  facts: { consulted_on: 2025-03-20, method: drawing_together, views_recorded: true }
  results: { missing_fields: [] }
  findings: []
- clause: ERY-ACTION-02
  as_of: 2025-04-01
  about: asked, and nothing recorded
  facts: { consulted_on: 2025-03-20, method: By drawing., views_recorded: false }
  results: { missing_fields: [views_recorded] }
  findings: [child_views_missing]
- clause: ERY-ACTION-02
  as_of: 2025-03-19
  about: asked tomorrow
  facts: { consulted_on: 2025-03-20, method: By drawing., views_recorded: true }
  results: { missing_fields: [consulted_on] }
  findings: [child_views_missing]

# ERY-DISTRIBUTION-01: everyone who was consulted is informed
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: the aunt was forgotten
  facts: { consulted: [mother, aunt, carer], notified: [mother, carer] }
  results: { missing_recipients: [aunt] }
  findings: [consultee_not_notified]
  certainty: certain
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: everyone
  facts: { consulted: [mother, aunt, carer], notified: [carer, mother, aunt] }
  results: { missing_recipients: [] }
  findings: []
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: the letter goes out tomorrow
  facts: { consulted: [mother, aunt], notified: [mother, { role: aunt, notified_on: 2025-05-16 }] }
  results: { missing_recipients: [aunt] }
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: two people of one kind, by name
  facts:
    consulted:
      - { role: extended_family_member, name: Aunt Ada }
      - { role: extended_family_member, name: Uncle Bob }
    notified: [{ role: extended_family_member, name: Aunt Ada }]
  results: { missing_recipients: [Uncle Bob] }
  findings: [consultee_not_notified]
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: an empty category needs no notification
  facts: { consulted: [mother, { role: extended_family_member, status: not_applicable }], notified: [mother] }
  results: { missing_recipients: [] }
  findings: []
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: it is unknown who was informed
  facts: { consulted: [mother] }
  results: { missing_recipients: [mother] }
  findings: [consultee_not_notified]
  certainty: cannot_be_known
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-06-01
  about: given as recipients, by name
  facts: { consulted: [Ada Invented, Bo Invented], sent_to: [Bo Invented] }
  results: { missing_recipients: [Ada Invented] }
  findings: [consultee_not_notified]
  certainty: certain
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: person by person, and a letter of tomorrow is none
  facts:
    consulted:
      - { person: mother, notified: true }
      - { person: aunt, notified: false }
      - { person: carer, consulted_on: 2025-05-02, notified_on: 2025-05-16 }
  results: { missing_recipients: [aunt, carer] }
  findings: [consultee_not_notified]
  certainty: certain
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: who is consulted next week is informed afterwards
  facts: { consulted: [mother, { role: aunt, consulted_on: 2025-05-22 }], notified: [Mother] }
  results: { missing_recipients: [] }
  findings: []
- clause: ERY-DISTRIBUTION-01
  as_of: 2025-05-15
  about: kind by kind
  facts:
    consulted: { child: true, parent: consulted, current_carer: not_consulted, extended_family_member: not_applicable }
    sent_to: [child]
  results: { missing_recipients: [parent] }
  findings: [consultee_not_notified]
