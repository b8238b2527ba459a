# Under `says`, each clause has words of the warning that `rulebook check` must give, or "fine".
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }

panels:
  permanence_panel: { chair: head_of_service, hears: permanence_plan_tracking, outcomes: [agreed, deferred] }

facts:
  is_disabled: { type: boolean, per: time_in_care, means: The child is disabled. }
  is_urgent: { type: boolean, per: time_in_care, means: The admission was urgent. }

clauses:
  - id: TRY-RARE
    says: fine
    when: { all: [{ fact: legal_status, is: remand }, { fact: age, at_least: 17 }, { fact: placement_type, is: custody }] }
    due: &heard { within: 2 weeks, of: became_looked_after_on, met_by: { heard_at: permanence_panel } }
  - { id: TRY-LATER, says: fine, when: { fact: became_looked_after_on, after: 2030-01-01 }, due: *heard }
  - { id: TRY-RETURNS, says: fine, due: { within: 6 calendar_months, of: placement_order_on, met_by: placed_for_adoption_on } }
  - { id: TRY-RECORDED, says: fine, when: { fact: is_disabled, recorded: true, is: true }, due: *heard }
  - { id: TRY-ASKED, says: fine, when: { fact: is_urgent, is: true }, due: *heard }
  - { id: TRY-ASKS, says: fine, requires: { fact: is_urgent, recorded: true } }
  - { id: TRY-UNKNOWN, says: their records lack is_disabled, when: { fact: is_disabled, is: true }, due: *heard }
  - { id: TRY-AGE, says: its condition on age never holds, when: { fact: age, at_least: 16, at_most: 15 }, due: *heard }
  - { id: TRY-CODES, says: its condition on option never holds, when: { fact: option, is: adoption, is_not: adoption }, due: *heard }
  - id: TRY-ANY
    says: its condition on option always holds
    when: { any: [{ not: { fact: option, is: adoption } }, { not: { fact: option, is: return_home } }] }
    due: *heard
  - { id: TRY-ENDED, says: has always ended it, until: { fact: age, at_least: 0 }, due: *heard }
  - { id: TRY-MET, says: every case that it applies to meets it, when: { fact: option, is: adoption }, requires: { fact: option, none: false } }
  - { id: TRY-NO-PLAN, says: its clock never starts, when: { fact: has_permanence_plan, is: false }, due: { <<: *heard, of: option_chosen_on } }
  - { id: TRY-YES, says: it never fires, requires: { fact: has_permanence_plan, recorded: true } }
  - id: TRY-HOME
    says: those records lack matched
    when: { all: [{ fact: placement_type, is: residential }, { fact: option, recorded: true }] }
    requires: { fact: matched, is: true }
  - { id: TRY-REVIEW, says: meets it by reviews, due: { within: 3 calendar_months, of: first_statutory_review_on, met_by: reviews } }
  - { id: TRY-NEXT, says: fine, per: time_in_care, due: { within: 3 calendar_months, of: first_statutory_review_on, met_by: reviews } }
  - { id: TRY-ORDERS, says: its clock never starts, when: { fact: legal_status, is: care_order }, due: { <<: *heard, of: interim_care_order_on } }
  - { id: TRY-BOOKED, says: it can never act on booked_on, due: { <<: *heard, met_by: booked_on } }
  - { id: TRY-DECIDED, says: it can never act on decided_on, due: { <<: *heard, of: decided_on } }
  - { id: TRY-CHILD, says: it can never act on outcome, when: { fact: outcome, is: agreed }, due: *heard }
  - { id: TRY-PANEL, says: its panel is not under panels, about: decision, panel: fostering_panel, task: { do: write } }
  - { id: TRY-OUTCOME, says: its condition on outcome never holds, about: decision, when: { fact: outcome, is: approved }, task: { do: write } }
  - { id: TRY-ENTRY, says: it always fires, about: decision, requires: { fact: documents, has_entry: [care_plan, child_chronology] } }
  - { id: TRY-PAPERS, says: fine, about: decision, requires: { fact: documents, has_all: [care_plan, child_chronology] } }
  - id: TRY-QUORUM
    says: its condition on age never holds
    topic: quorum
    rules: [{ when: { fact: age, at_most: 15 }, rule: { quorum: { needs: [{ at_least: 3 }] } } }]
