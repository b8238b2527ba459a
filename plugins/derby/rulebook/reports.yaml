# The four regular reports of Appendix 5.

clauses:
- id: DER-REPORT-01
  at: Appendix 5
  topic: report
  kind: text
  says: Four regular reports show whether permanence is reached and the panel works.

- id: DER-REPORT-02
  at: "Appendix 5, list, item 1"
  topic: report
  kind: rule
  says: >-
    Once a year: how many support plans, Staying Put arrangements and permanent placements the panel agreed, and how
    they held.
  reading: >-
    The year and "held" are not defined. The report is owed for 1 April to 31 March, and a question to the rules without
    a period is about that year. The report from the records covers the twelve months up to today, unless it is asked
    for with other dates. An arrangement has held if
    it goes on at the end of the period. It ends when the child leaves the foster home; an order or the eighteenth
    birthday does not end it. What was decided outside panel was not agreed by it. Of a period with one end
    told, the other is a year away.
  values:
    frequency: annual
    default_period: "1 April to 31 March"

- id: DER-REPORT-03
  at: "Appendix 5, list, item 2"
  topic: report
  kind: rule
  says: >-
    Twice a year the Deputy Head of Service for Specialist Services reports how many children in long-term care
    still have no permanence decision, and for what reason.
  reading: >-
    Long-term care is not defined: twelve months in care without a break, or a long-term foster placement. A decision
    no longer counts once its arrangement has ended; a placement order counts as one. The count is of the last day of
    the half-year (30 September, 31 March), and each child needs a reason.
  values:
    frequency: six_monthly
    author: deputy_head_of_service_specialist_services
    default_periods: ["1 April-30 September", "1 October-31 March"]

- id: DER-KPI-01
  at: "Appendix 5, list, item 3"
  topic: kpi
  kind: rule
  says: >-
    Monthly, for Social Care managers: children in long-term care who have a permanence decision, and those who have
    none.
  reading: The policy names no author for this, the other monthly report and the annual one; the panel's administrator gets the task.
  values:
    frequency: monthly
    recipients: [social_care_managers]
    snapshot: "last day of month"

- id: DER-KPI-02
  at: "Appendix 5, list, item 4"
  topic: kpi
  kind: rule
  says: "Monthly, for Social Care managers: how often children moved, and how long they have been where they are."
  reading: >-
    For each child, moves in the month and since coming into care; the first placement is no move. The days run to
    the end of the month; a child whose last placement has ended is in no arrangement.
  values:
    frequency: monthly
    recipients: [social_care_managers]
    snapshot: "last day of month"

reports:
  - code: annual_panel_report
    title: Annual report of the panel
    clauses: [DER-REPORT-01, DER-REPORT-02]
    every: 12 calendar_months
    indicators:
      sgo_support_plans_agreed: Support plans for Special Guardianship that the panel agreed
      staying_put_agreed: Staying Put arrangements that the panel agreed
      permanent_placements_agreed: Permanent placements that the panel agreed
      held: Arrangements of each kind that go on at the end of the period
    labels:
      agreed: Agreed by the panel
      permanent_fostering_match: Permanent foster placements
      special_guardianship_support: Special Guardianship support plans
      staying_put: Staying Put arrangements
      stability: How these arrangements have held
      continuing: Continuing
      ended: Ended

  - code: undecided_children
    title: Children in long-term care without a permanence decision
    clauses: [DER-REPORT-01, DER-REPORT-03]
    every: 6 calendar_months
    indicators:
      without_decision: Children in long-term care without a permanence decision, each with the reason
    labels: { count: Children without a decision }
    names_children: true
    written_by: [deputy_head_of_service_specialist_services]

  - code: decision_indicator
    title: Permanence decisions of children in long-term care
    clauses: [DER-REPORT-01, DER-KPI-01]
    every: 1 calendar_months
    indicators:
      with_decision: Children in long-term care who have a permanence decision
      without_decision: Children in long-term care who have none
    labels: { total: All children in long-term care, without_decision: Children in long-term care who have no permanence decision }
    recipients: [social_care_managers]

  - code: stability_indicator
    title: Moves, and days in the present arrangement
    clauses: [DER-REPORT-01, DER-KPI-02]
    every: 1 calendar_months
    indicators:
      moves_in_month: A child's moves in the month
      moves_total: A child's moves since coming into care
      days_in_current_arrangement: Days for which a child has been in the present arrangement
    labels:
      moves_in_month: Moves in the month in which the period ends
      moves_total: Moves since the children came into care
      days_in_current_arrangement: Days in the present arrangement
      by_moves: Children by their moves since coming into care
      moved_0: No move
      moved_1: One move
      moved_2: Two moves
      moved_3_or_more: Three or more moves
      by_time: Children by their time in the present arrangement
      months_00_to_05: Under six months
      months_06_to_11: Six months to a year
      months_12_to_23: One to two years
      months_24_or_more: Two years or more
    recipients: [social_care_managers]

  - code: decisions_outside_panel
    title: Decisions made outside panel
    clauses: [DER-URGENT-02]
    indicators:
      out_of_panel_decision_count: Decisions that could not wait for the panel

duties:
  - code: hold_monthly_panel
    clauses: [DER-FREQUENCY-01]
    next_step: Arrange a sitting of the panel in this month.
    responsible: panel_administrator
    every: 1 calendar_months
    panel: permanence_panel
    fact: panel_dates
  - code: write_annual_report
    clauses: [DER-REPORT-02]
    next_step: Write the annual report of the panel.
    responsible: panel_administrator
    every: 12 calendar_months
    first_month: 4
  - code: report_undecided_children
    clauses: [DER-REPORT-03]
    next_step: Report the children in long-term care who have no permanence decision, with the reasons.
    responsible: deputy_head_of_service_specialist_services
    every: 6 calendar_months
    first_month: 4
  - code: send_decision_indicator
    clauses: [DER-KPI-01]
    next_step: Send the monthly figures on permanence decisions to the Social Care managers.
    responsible: panel_administrator
    every: 1 calendar_months
  - code: send_stability_indicator
    clauses: [DER-KPI-02]
    next_step: Send the monthly figures on moves to the Social Care managers.
    responsible: panel_administrator
    every: 1 calendar_months

facts:
  undecided_reason: { type: text, means: "Why a child in long-term care has no permanence decision yet." }

rules:
  # All four count things over time, which is code (src/rules/).
  - clauses: [DER-REPORT-02]
    concerns: { fact: panel_decisions, absent: false }
    when: { fact: panel_decisions, absent: false }
    otherwise: { agreed: null, stability: null }
    rule:
      coded:
        name: annual_report
        reads: [panel_decisions, from, to, year, month, period]
        returns: [period, agreed, stability]

  - clauses: [DER-REPORT-03]
    concerns: { fact: children, absent: false }
    when: { fact: children, absent: false }
    otherwise: { count: null, children: null }
    responsible: deputy_head_of_service_specialist_services
    rule:
      coded:
        name: undecided_children
        reads: [children, to, month, period, snapshot_on]
        returns: [snapshot_on, count, children]

  - clauses: [DER-KPI-01]
    concerns: { fact: children, absent: false }
    when: { fact: children, absent: false }
    otherwise: { with_decision: null, without_decision: null, total: null }
    states: { recipients: [social_care_managers] }
    rule:
      coded:
        name: decision_indicator
        reads: [children, month, to, period, snapshot_on]
        returns: [snapshot_on, with_decision, without_decision, total]

  - clauses: [DER-KPI-02]
    concerns: { fact: placements, absent: false }
    states: { recipients: [social_care_managers] }
    rule:
      coded:
        name: stability_indicator
        reads: [placements, placement_started_on, became_looked_after_on, month, to, period,
          snapshot_on]
        returns: [snapshot_on, moves_in_month, moves_total, days_in_current_arrangement, by_moves, by_time]
