# How facts read where staff enter them, if their names would not be clear.

codes:
  fact_labels:
    title: Labels of facts
    codes:
      admissions_reports: { label: "Weekly lists of admissions" }
      carers_not_sent: { label: "Carers who were not sent the pen picture" }
      children_with_gateway_date: { label: "Children who have a panel date from the Legal Gateway" }
      internal_search_result_on: { label: "Result of the search for the council's own carers noted on" }
      permission_oral: { label: "Permission for an external search was only given orally" }
      recommended_by: { label: "Match recommended by" }
      report_weeks: { label: "Weeks for which a list of admissions is due" }
      sgo_recommendation_review_number: { label: "Review at which special guardianship was recommended" }
      single_track: { label: "The plan is the only one followed" }
      stability_elements: { label: "What the assessment covers of stability" }
      steps_done: { label: "Steps of the route that were done" }
      week_starting: { label: "Monday of the list of admissions" }
      written_permission_on: { label: "External search permitted in writing on" }
