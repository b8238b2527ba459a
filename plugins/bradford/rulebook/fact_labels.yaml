# How facts read where staff enter them, if their names would not be clear.

codes:
  fact_labels:
    title: Labels of facts
    codes:
      actions: { label: "Actions and their progress" }
      actions_done: { label: "Early actions that were done" }
      considered: { label: "Ways to permanence that were considered" }
      course: { label: "First and last day of the young person's course" }
      course_end_on: { label: "Last day of the course" }
      course_start_on: { label: "First day of the course" }
      decided_parts: { label: "Decided parts of the request" }
      decisions: { label: "Decisions of the panel" }
      discussed_on: { label: "Carers' request to adopt discussed on" }
      disrupted_on: { label: "Placement broke down on" }
      endorsed_by_role: { label: "Placement endorsed by" }
      in_foster_placement_before18: { label: "Fostered on the day before turning 18" }
      matter: { label: "Subject of the request" }
      meeting_held_on: { label: "Yearly permanence meeting held on" }
      name: { label: "Name of the possible carer" }
      non_compliance: { label: "A decision is not being followed" }
      order: { label: "Order under which the child is placed" }
      outcome_known_on: { label: "Outcome of the assessments or new option known on" }
      participants: { label: "Who discussed the carers' request to adopt" }
      parts: { label: "Parts of the request that were decided" }
      permanent: { label: "The placement is permanent" }
      planned_end_on: { label: "Placement planned to end on" }
      planned_months: { label: "Planned length of the placement, in months" }
      ratified_at_meeting_id: { label: "Planning meeting that ratified the change" }
      relationship: { label: "The possible carer's relationship to the child" }
      routes: { label: "Each route to permanence, and whether it was considered" }
      scenario: { label: "Number of the permanence scenario" }
      siblings: { label: "Brothers and sisters" }
      steps: { label: "Steps before a change of plan or in residential care, with details" }
      steps_done: { label: "Steps done before a change of plan or in residential care" }
      trigger: { label: "Cause of the meeting, review or exception" }
      triggers: { label: "Causes of the meeting, review or exception" }
      urgent: { label: "The decision was urgent" }
      variation: { label: "Change of plan, or a decision that is not followed" }
      ways: { label: "Routes to permanence that the review considered" }
