format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }   # put in your council's name and GSS code
edition: { id: "1", title: Permanence procedure }
# These three lines are a complete council: the law of England always applies.
# The rest is an example. Replace it with your policy, and run `permanence rulebook check` after each change.
# The keys, facts and codes: permanence rulebook schema --reference

panels:
  permanence_panel:
    id: ANY-PANEL
    at: section 2
    sits: { monthly: [first tuesday, third tuesday], from: "09:30", to: "13:00" }
    chair: [head_of_service, service_manager]
    members: [iro_manager, fostering_team_manager, virtual_school_head]
    quorum: [{ at_least: 3 }, { at_least: 1, of: [head_of_service, service_manager] }]
    hears:                                 # types of request, each with its papers
      permanence_plan_tracking: [care_plan]
      permanent_fostering_match: [care_plan, long_term_fostering_matching_report]
    papers: { before: 5 working_days }
    outcomes: [agreed, not_agreed, deferred]
    urgent: { decided_by: head_of_service, ratified: next_sitting }
    minutes: { within: 5 working_days, to: [social_worker] }

# No import shows hearings or meetings. Set steps_tracked_from to the day from which you record them here.
clauses:
  - id: ANY-PLAN-01
    at: section 3.1
    says: The panel hears each child within {within} of coming into care.
    per: time_in_care                      # or plan, placement, legal_status: the clock starts again with each
    due: { within: 4 calendar_months, met_by: { heard_at: permanence_panel } }
    responsible: social_worker

  - id: ANY-MEETING-01
    at: section 3.2
    says: A planning meeting is held within {within} of coming into care.
    per: time_in_care
    due: { within: 10 working_days, met_by: planning_meetings }
    responsible: team_manager
    next_step: Hold the planning meeting, and record it.
    examples:                              # the dates are literal, so a changed number is noticed here
      - as_of: 2026-03-17
        facts: { became_looked_after_on: 2026-03-02, planning_meetings: [] }
        expect: { status: overdue, due_on: 2026-03-16 }

  - id: ANY-PRINCIPLE-01                   # no rule: it is shown as guidance
    at: section 1
    says: Brothers and sisters stay together unless an assessment advises against it.
