# Recurring duties, and the records that complete them.

duties:
  - code: report_to_performance_meeting
    clauses: [BRA-KPI-01]
    next_step: Report issues, progress and developments to this month's performance meeting.
    responsible: court_consultant
    every: 1 calendar_months
    fact: reports
  # The policy does not say who calls the meeting.
  - code: hold_tracker_meeting
    clauses: [BRA-TRACKER-01]
    next_step: Hold this month's tracker meeting.
    responsible: panel_administrator
    every: 1 calendar_months
    fact: tracker_meetings
  # Section F has three leads; the task is for the first.
  - code: report_on_section_d
    clauses: [BRA-TRACKER-04]
    next_step: Give the Senior Leadership Group your analysis of section D, and any concerns.
    responsible: social_work_service_manager
    every: time_between_feedback
    from_last: true
    section: placement_order_no_adoption_plan
  - code: report_on_section_e
    clauses: [BRA-TRACKER-04]
    next_step: Give the Senior Leadership Group your analysis of section E, and any concerns.
    responsible: through_care_service_manager
    every: time_between_feedback
    from_last: true
    section: fostering_plan_unmatched_under_16
  - code: report_on_section_f
    clauses: [BRA-TRACKER-04]
    next_step: Give the Senior Leadership Group your analysis of section F, and any concerns.
    responsible: social_work_service_manager
    every: time_between_feedback
    from_last: true
    section: section_20
  - code: report_on_section_g
    clauses: [BRA-TRACKER-04]
    next_step: Give the Senior Leadership Group your analysis of section G, and any concerns.
    responsible: care_proceedings_case_manager
    every: time_between_feedback
    from_last: true
    section: plo
  - code: report_on_section_h
    clauses: [BRA-TRACKER-04]
    next_step: Give the Senior Leadership Group your analysis of section H, and any concerns.
    responsible: through_care_service_manager
    every: time_between_feedback
    from_last: true
    section: residential
  - code: report_on_section_i
    clauses: [BRA-TRACKER-04]
    next_step: Give the Senior Leadership Group your analysis of section I, and any concerns.
    responsible: social_work_service_manager
    every: time_between_feedback
    from_last: true
    section: connected_carer
  - code: report_on_section_j
    clauses: [BRA-TRACKER-04]
    next_step: Give the Senior Leadership Group your analysis of section J, and any concerns.
    responsible: social_work_service_manager
    every: time_between_feedback
    from_last: true
    section: placed_with_parents

recorded:
  - {completes: [report_to_performance_meeting], from: form, where: {form: performance_report}, member: report_on}
  - {completes: [hold_tracker_meeting], from: tracker_move, member: meeting_on}
  - {completes: [hold_tracker_meeting], from: tracker_entry, member: tracker_meeting_on}
  - {completes: [report_on_section_d], from: tracker_feedback, where: {section: placement_order_no_adoption_plan}}
  - {completes: [report_on_section_d], from: tracker_entry, where: {section: placement_order_no_adoption_plan}, member: last_feedback_on}
  - {completes: [report_on_section_e], from: tracker_feedback, where: {section: fostering_plan_unmatched_under_16}}
  - {completes: [report_on_section_e], from: tracker_entry, where: {section: fostering_plan_unmatched_under_16}, member: last_feedback_on}
  - {completes: [report_on_section_f], from: tracker_feedback, where: {section: section_20}}
  - {completes: [report_on_section_f], from: tracker_entry, where: {section: section_20}, member: last_feedback_on}
  - {completes: [report_on_section_g], from: tracker_feedback, where: {section: plo}}
  - {completes: [report_on_section_g], from: tracker_entry, where: {section: plo}, member: last_feedback_on}
  - {completes: [report_on_section_h], from: tracker_feedback, where: {section: residential}}
  - {completes: [report_on_section_h], from: tracker_entry, where: {section: residential}, member: last_feedback_on}
  - {completes: [report_on_section_i], from: tracker_feedback, where: {section: connected_carer}}
  - {completes: [report_on_section_i], from: tracker_entry, where: {section: connected_carer}, member: last_feedback_on}
  - {completes: [report_on_section_j], from: tracker_feedback, where: {section: placed_with_parents}}
  - {completes: [report_on_section_j], from: tracker_entry, where: {section: placed_with_parents}, member: last_feedback_on}
