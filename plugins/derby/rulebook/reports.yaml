# The four regular reports of Appendix 5.

clauses:
- id: DER-REPORT-01
  at: Appendix 5
  topic: report
  kind: text
  says: Four regular reports show whether children achieve permanence and whether the panel is effective.

- id: DER-REPORT-02
  at: "Appendix 5, list, item 1"
  topic: report
  kind: rule
  says: >-
    An annual report shows how many support plans, Staying Put arrangements and permanent placements the panel agreed,
    and how stable they have been.
  reading: >-
    The policy defines neither the year nor stability. The report is due for 1 April to 31 March, and a question to the
    rules without a period is about that year. The report from the stored records covers the twelve months up to today,
    unless other dates are given. If only the start or the end is given, the period is one year. An arrangement is
    stable if it continues at the end of the period. It ends when the child leaves the foster home, but not with an
    order or the eighteenth birthday. Decisions made outside panel are not counted.
  values:
    frequency: annual
    default_period: "1 April to 31 March"
    period: &year 12 calendar_months
    first_month: &first_month 4

- id: DER-REPORT-03
  at: "Appendix 5, list, item 2"
  topic: report
  kind: rule
  says: >-
    Twice a year, the Deputy Head of Service for Specialist Services reports how many children in long-term care have no
    permanence decision yet, and why.
  reading: >-
    The policy does not define long-term care. It is read as twelve months in care without a break, or a long-term
    foster placement. A placement order counts as a decision, and so does a foster placement that was long-term before
    the council's first day here. A decision no longer counts once its arrangement has ended.
    Children are counted on the last day of the half-year (30 September or 31 March), and each needs a reason.
  values:
    frequency: six_monthly
    author: deputy_head_of_service_specialist_services
    default_periods: ["1 April-30 September", "1 October-31 March"]
    long_term_care_after: 12 calendar_months
    period: &half_year 6 calendar_months
    first_month: *first_month

- id: DER-KPI-01
  at: "Appendix 5, list, item 3"
  topic: kpi
  kind: rule
  says: >-
    Each month, Social Care managers receive the numbers of children in long-term care with and without a permanence
    decision.
  reading: >-
    The policy names no author for the two monthly reports or the annual report, so the panel administrator gets these
    tasks.
  values:
    frequency: monthly
    recipients: [social_care_managers]
    snapshot: "last day of month"

- id: DER-KPI-02
  at: "Appendix 5, list, item 4"
  topic: kpi
  kind: rule
  says: >-
    Each month, Social Care managers receive figures on how often children have moved, and how long they have been in
    their current arrangement.
  reading: >-
    For each child, the report counts the moves in the month and since the child came into care. The first placement is
    not a move. Days are counted to the end of the month. A child whose last placement has ended has no current
    arrangement.
  values:
    frequency: monthly
    recipients: [social_care_managers]
    snapshot: "last day of month"
    # The lower limit of each band. The report below has their labels.
    by_moves: { moved_0: 0, moved_1: 1, moved_2: 2, moved_3_or_more: 3 }
    by_time:
      months_00_to_05: 0 calendar_months
      months_06_to_11: 6 calendar_months
      months_12_to_23: 12 calendar_months
      months_24_or_more: 24 calendar_months

reports:
  - code: annual_panel_report
    title: Annual report of the panel
    clauses: [DER-REPORT-01, DER-REPORT-02]
    every: *year
    indicators:
      sgo_support_plans_agreed: Support plans for Special Guardianship that the panel agreed
      staying_put_agreed: Staying Put arrangements that the panel agreed
      permanent_placements_agreed: Permanent placements that the panel agreed
      held: Arrangements of each kind that continue at the end of the period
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
    every: *half_year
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
    every: *year
    first_month: *first_month
  - code: report_undecided_children
    clauses: [DER-REPORT-03]
    next_step: Report the children in long-term care who have no permanence decision, with the reasons.
    responsible: deputy_head_of_service_specialist_services
    every: *half_year
    first_month: *first_month
  - code: send_decision_indicator
    clauses: [DER-KPI-01]
    next_step: Send last month's figures on permanence decisions to the Social Care managers.
    responsible: panel_administrator
    every: 1 calendar_months
  - code: send_stability_indicator
    clauses: [DER-KPI-02]
    next_step: Send last month's figures on moves to the Social Care managers.
    responsible: panel_administrator
    every: 1 calendar_months

facts:
  undecided_reason: { type: text, means: "Why a child in long-term care has no permanence decision yet." }

rules:
  # All four reports count over periods, which needs code (src/rules/).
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
