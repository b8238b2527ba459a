# What is reported to whom, and how often.

clauses:
  - id: BRA-KPI-01
    at: Terms of Reference (App. 5), Decision Making
    topic: kpi
    kind: rule
    says: The Court Consultant reports to the performance meeting every month. A calendar month without a report is flagged.

forms:
  - code: performance_report
    title: Report of the Court Consultant to the performance meeting
    about: council
    clauses: [BRA-KPI-01]
    schema:
      type: object
      additionalProperties: false
      required: [reportOn]
      properties:
        reportOn: {type: string, format: date, description: Day of the report}
        issues: {type: string, maxLength: 20000, description: The obstacles}
        progress: {type: string, maxLength: 20000, description: The progress made}
        developments: {type: string, maxLength: 20000, description: What is new}

reports:
  - code: performance_report
    title: Report to the performance meeting
    clauses: [BRA-KPI-01]
    every: 1 calendar_months
    indicators: {issues: The obstacles, progress: The progress made, developments: What is new}
    labels: {issues: Issues, progress: Progress, developments: Developments, months_without_report: Months that ended without a report}
    written_by: [court_consultant]
    recipients: [performance_meeting]

  - code: senior_leadership_feedback
    title: Feedback on tracker sections D to J
    clauses: [BRA-TRACKER-04]
    every: time_between_feedback
    indicators: {analysis: What the section shows, concerns: The concerns of its lead}
    labels: {analysis: Analysis, concerns: Concerns}
    names_children: true
    written_by: [social_work_service_manager, through_care_service_manager, resources_service_manager, care_proceedings_case_manager]
    recipients: [senior_leadership_group]

rules:
  - clauses: [BRA-KPI-01]
    responsible: court_consultant
    rule:
      every_month:
        events: reports
        ended_only: true
        returns: months_without_report
