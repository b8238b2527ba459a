# The purpose of the chapter, what it means by permanence, and the options that it names.

clauses:
- id: SOM-PRINCIPLE-01
  at: "Chapter purpose, opening para"
  topic: principle
  says: >-
    The chapter aims to give every looked-after child a permanence plan, and to achieve it without needless delay.
    It also sets out what staff must do.

- id: SOM-PRINCIPLE-02
  at: "Related chapters and 1. Introduction"
  topic: principle
  says: >-
    The panel works alongside the Public Law Outline, looked-after reviews, and the legal tracking and Gateway panels.
    Read this chapter together with theirs.
  values:
    related: [permanence_planning_guidance, care_and_supervision_proceedings_plo, legal_tracking_and_gateway_panels,
      looked_after_reviews, practice_framework_document]

- id: SOM-PRINCIPLE-03
  at: "2. What does Permanence mean?, opening para"
  topic: principle
  says: >-
    Permanence is legal, physical and emotional security together. It gives a child a sense of identity that lasts into adulthood.

- id: SOM-PRINCIPLE-04
  at: "2. What does Permanence mean?, bullet 1"
  topic: principle
  says: Legal permanence means that the child's legal status is settled, by a return home, adoption or a court order.
  held_in:
  - codes: { list: options, codes: [return_home, adoption] }
  - codes: { list: orders, codes: permanence_orders }
  - fact: { fact: legal_orders, codes: permanence_orders }
  - values: { names: [dimension] }
  values: { dimension: legal, examples: [return_home, adoption, child_arrangements_order, special_guardianship_order, care_order] }

- id: SOM-PRINCIPLE-05
  at: "2. What does Permanence mean?, bullet 2"
  topic: principle
  says: Emotional permanence means that the child has a close bond with a reliable, caring adult, and a sense of belonging.
  values: { dimension: emotional }

- id: SOM-PRINCIPLE-06
  at: "2. What does Permanence mean?, bullet 3"
  topic: principle
  says: Physical permanence means a lasting home in an area that the child knows, and in a community that supports their identity.
  values: { dimension: physical }

- id: SOM-OPTION-01
  at: "2. What does Permanence mean?, sentence before the missing list"
  topic: option
  says: There are several permanence options. This clause lists those that the chapter mentions.
  reading: >-
    The published text omits its list of options, so they are collected from the rest of the chapter. Other options
    on the shared list are accepted too, because the sentence before the gap says "including".
  held_in:
  - fact: { fact: option }
  - codes: { list: options, codes: named_options }
  - values: { names: [closed_list] }
  values: { options: named_options, closed_list: false }

- id: SOM-OPTION-02
  at: "2. What does Permanence mean?, last paras"
  topic: option
  says: >-
    The best option for a child is chosen in care planning, with the child, the family and other agencies. The Care
    Plan says how it will be achieved, and the Practice Framework Document describes the steps.

- id: SOM-PRINCIPLE-07
  at: "3. The Purpose of the Permanence Panel, paras 1-3"
  topic: role
  says: >-
    The panel adds scrutiny to the statutory reviews and prevents drift. It aims for stable placements, and for a
    permanent home for each child as early as a fair assessment of the parents' capacity to change allows.
