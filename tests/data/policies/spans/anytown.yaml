# The clauses named OLD have the words of 1.0.0.
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
stories: stories
panels:
  permanence_panel: { chair: head_of_service, hears: [permanent_fostering_match, permanence_plan_tracking] }
facts:
  confirmed_for_good_on: { type: date, per: placement, means: When the carers said that the child can stay. }
  parents_agree: { type: boolean, per: legal_status, means: The parents agree. }
clauses:
  - id: ANY-MATCH
    says: A match is agreed.
    per: plan
    when: &fostering { fact: option, is: permanent_fostering }
    due: &match { within: 6 calendar_months, met_by: { agreed_at: permanence_panel, for: permanent_fostering_match } }
    flag: late
  - { id: OLD-MATCH, says: A match is agreed., when: *fostering, due: { <<: *match, of: option_chosen_on }, flag: late }
  - { id: ANY-CARERS, says: Carers are matched., per: placement, when: *fostering, due: *match, flag: late }
  - { id: ANY-MEETING, says: A placement has a meeting., per: placement, due: &met { within: 3 calendar_days, met_by: planning_meetings }, flag: late }
  - { id: ANY-AFTER, says: A meeting follows a move., per: placement, due: { <<: *met, beforehand: none }, flag: late }
  - { id: ANY-ROUNDS, says: Meetings go on., per: placement, due: { <<: *met, then_every: 6 weeks }, flag: late }
  - { id: ANY-HAS-MET, says: A placement has a meeting., per: placement, requires: { fact: planning_meetings, at_least: 1 }, earlier: listed, flag: late }
  - { id: ANY-REVIEW, says: A review follows a move., per: placement, due: { within: 4 weeks, met_by: reviews }, flag: late }
  - { id: ANY-CONFIRMED, says: The carers confirm., per: placement, requires: { fact: confirmed_for_good_on, recorded: true }, earlier: listed, flag: late }
  - { id: ANY-AGREE, says: The parents agree., per: legal_status, requires: { fact: parents_agree, recorded: true, is: true }, earlier: listed, flag: late }
  - { id: ANY-ADMISSION, says: An admission is agreed., per: time_in_care, due: &agreed { met_by: { agreed_at: permanence_panel } }, flag: late }
  - { id: OLD-ADMISSION, says: An admission is agreed., due: { <<: *agreed, by: became_looked_after_on }, flag: late }
  - { id: ANY-ONCE, says: Each child is agreed once., per: child, due: { <<: *agreed, within: 1 weeks, of: became_looked_after_on }, flag: late }
  - { id: ANY-PLAN, says: Each plan is agreed., per: plan, due: { <<: *agreed, within: 2 weeks }, flag: late }
  - { id: ANY-DRIFT, says: Section 20 is agreed., per: legal_status, when: { fact: legal_status, is: section_20 }, due: { <<: *agreed, within: 9 calendar_months }, flag: late }
  - { id: ANY-LETTER, says: The parents are told., per: legal_status, task: { do: write_to_parents, within: 1 weeks }, responsible: social_worker }
