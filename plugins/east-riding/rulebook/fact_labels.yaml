# How facts read where staff enter them, if their names would not be clear.

codes:
  fact_labels:
    title: Labels of facts
    codes:
      alternative_placement: { label: "The plan is for a home away from the parents" }
      applicant: { label: "Who applies for the order" }
      cao_sgo_support_reasons: { label: "Reasons for or against supporting the carer's application" }
      care_plan: { label: "What the Care Plan says of permanence" }
      change_on: { label: "Change of plan proposed on" }
      detailed_plan: { label: "What the detailed plan covers" }
      event_on: { label: "Day of the significant event or setback" }
      not_applicable_consultees: { label: "People to consult whom the child does not have" }
      person: { label: "Parent or person with parental responsibility" }
      trigger: { label: "Significant event or setback" }
      view_not_obtained_reason: { label: "Why the parent's view was not obtained" }
