# How facts read where staff enter them, if their names would not be clear.

codes:
  fact_labels:
    title: Labels of facts
    codes:
      allocated_roles: { label: "Social workers allocated to the child" }
      answers: { label: "Answers in the annual report form" }
      approved_by: { label: "Financial form approved by" }
      completed_stages: { label: "Finished assessments of a connected person" }
      discussed_stages: { label: "Assessments in which permanence was discussed" }
      document: { label: "Type of paper" }
      document_received_on: { label: "Paper received on" }
      form: { label: "Type of form" }
      gateway_matter: { label: "What the Gateway Panel was asked for" }
      missing_documents: { label: "Missing papers" }
      order: { label: "Type of court order" }
      stages: { label: "Assessments of a connected person" }
      transferred_to: { label: "Service that takes over the case" }
