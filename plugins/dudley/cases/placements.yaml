# Long-term homes, and plans with relatives.

- clause: DUD-DECISION-04
  about: the home became long-term on the first day
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-05, steps_tracked_from: 2026-01-05 }
  findings: [match_not_approved]
  certainty: certain
- clause: DUD-DECISION-04
  about: on the day before
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-04, steps_tracked_from: 2026-01-05 }
  findings: []
- clause: DUD-DECISION-04
  about: the match is agreed
  as_of: 2026-03-02
  facts: { matched: true, long_term_since: 2026-01-05, match_approved_on: 2026-02-19 }
  findings: []

- clause: DUD-ACTION-03
  about: a plan with relatives may be one for special guardianship
  as_of: 2026-03-02
  facts: &relatives { has_social_worker: true, option: family_and_friends, option_chosen_on: 2026-02-09 }
  findings: [confirm_special_guardianship]
- clause: DUD-ACTION-03
  about: it names another order
  as_of: 2026-03-02
  facts: { <<: *relatives, legal_orders: [care_order] }
  findings: []
- clause: DUD-ACTION-03
  about: it was made before the first day
  as_of: 2026-03-02
  facts: { <<: *relatives, steps_unknown_until: 2026-02-10 }
  findings: []

- clause: DUD-ROUTE-05
  about: during proceedings no one has proposed the present carers
  as_of: 2026-03-02
  facts: &fostering
    { match_work_on: 2026-02-09, current_plan: permanent_fostering, provider_type: in_house, legal_status: interim_care_order }
  findings: []
- clause: DUD-ROUTE-05
  about: after the care order the match begins
  as_of: 2026-03-02
  facts: { <<: *fostering, legal_status: care_order }
  findings: [explore_sgo_with_carer, arrange_matching_meeting]
