# How facts read where staff enter them, if their names would not be clear.

codes:
  fact_labels:
    title: Labels of facts
    codes:
      document_received_on: { label: "Paper received on" }
      missing_documents: { label: "Missing papers" }
      retrospective: { label: "The decision was already made outside panel" }
