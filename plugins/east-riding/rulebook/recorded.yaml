# Which of a child's records gives which fact. Only the records of the present time in care count.

facts:
  has_social_worker: { type: boolean, means: "Whether the case has a social worker; only a stored case states it." }
  has_recorded_plan:
    type: boolean
    means: Whether a permanence plan was recorded on this server in this time in care.
  latest_plan_on: { type: date, means: "The day of the latest permanence plan on record." }
  plan_orders: { type: { list: { code: null } }, scope: plan, means: "The orders that the recorded permanence plan names." }
  plan_timescale: { type: text, scope: plan, means: "By when the recorded permanence plan is to be reached." }
  care_plan_is_current: { type: boolean, means: "Whether the latest Care Plan belongs to the present time in care." }
  care_plan_is_for_plan: { type: boolean, scope: prepared_plan, means: "Whether a Care Plan was filled in here for the present plan." }
  first_amended_on: { type: date, means: "The day on which the Care Plan first included the permanence plan." }
  latest_review_on: { type: date, means: "The day of the latest statutory review among the care events." }
  plan_reviewed_on: { type: date, means: "The day of the latest review whose record says that it looked at the plan." }
  adoption_plan_reviewed_on: { type: date, scope: plan, means: "The day of the latest review that looked at the adoption plan." }
  first_endorsed_on: { type: date, means: "The day of the first review, from the second on, that endorsed the plan." }
  first_record_on: { type: date, means: "The day of the first review, from the second on, that has a record." }
  latest_record_on: { type: date, means: "The day of the latest review that has a record." }
  option_endorsed: { type: { code: options }, means: "The option that a statutory review endorsed last." }
  adoption_counts_from:
    type: date
    means: The start of the time in care, or the latest review that endorsed an option other than adoption.
  other_plan_endorsed_on: { type: date, means: "The day of the latest review that endorsed an option other than adoption." }
  option_written: { type: { code: options }, means: "The option of the latest plan that is a care event." }
  adoption_chosen_on: { type: date, scope: plan, means: "The day of the first record of the present plan for adoption." }
  adoption_contingency_on: { type: date, scope: plan, means: "The day on which the present plan first named adoption as its contingency." }
  adoption_endorsed_on: { type: date, scope: plan, means: "The day of the first review that endorsed it." }
  has_adoption_referral: { type: boolean, means: "Whether an adoption referral was filled in here in this time in care." }
  adoption_plan_sent_to: { type: { list: { code: null } }, scope: plan, means: "Who was sent the latest adoption plan, by role." }
  plan_to_send_on: { type: date, means: "The day of the latest plan, endorsement or consultation." }
  consultation_roles: { type: { list: { code: null } }, means: "The kinds of people who have a consultation record here." }
  consultees_left_out: { type: { list: { code: null } }, means: "The kinds of people whose record says that they were not consulted." }
  parents_on_record: { type: { list: { code: null } }, means: "The parents and guardians among the child's connected persons." }
  child_views_not_obtained: { type: boolean, means: "Whether a reason is recorded why the child's views could not be obtained." }
  planning_forms: { type: { list: { code: null } }, means: "The Care Plans and review records on this server, by the code of their form." }
  contingency_named: { type: boolean, means: "Whether a plan of this time in care named a contingency, or a parallel plan an alternative." }
  endorsement_on_record: { type: boolean, scope: prepared_plan, means: "Whether the record of a review endorses the present plan." }
  attendees_on_record: { type: boolean, scope: prepared_plan, means: "Whether a review record for the present plan says who attended." }
  carers_plan_endorsements:
    type: { list: date }
    scope: prepared_plan
    means: The days of the reviews that endorsed the present plan for family and friends or for long-term fostering.
  carers_order_named_on:
    type: date
    scope: prepared_plan
    means: The day on which the present plan first named a Special Guardianship or Child Arrangements Order.
  child_arrangements_named_on:
    type: date
    scope: prepared_plan
    means: The day on which the present plan first named a Child Arrangements Order.
  order_considered_for_any_carers: { type: boolean, means: "Whether support for a carer's order was considered in this time in care." }
  order_considered_for_present_carers:
    type: boolean
    scope: placement
    means: Whether support for a carer's order was considered while the child lived with the present carers.
  order_considered_for_relatives:
    type: boolean
    scope: connected_placement
    means: Whether support for a carer's order was considered for the relatives or friends with whom the child lives or is to live.
  applications_heard:
    type: { list: { code: request_types } }
    scope: prepared_plan
    means: The types of request on which the Permanency Panel has given its view for the present plan.
  heard_for_any_carers: { type: boolean, means: "Whether the Permanency Panel has given its view on an application in this time in care." }
  heard_for_present_carers:
    type: boolean
    scope: placement
    means: Whether the Permanency Panel has given its view on an application by the present carers.
  heard_for_relatives:
    type: boolean
    scope: connected_placement
    means: Whether the Permanency Panel has given its view on an application by the relatives or friends with whom the child lives or is to live.
  last_heard_on: { type: date, means: "The day of the last sitting that dealt with the child, on any request." }

recorded:
# The plan
- { <<: &plan { from: care_event, where: { kind: permanence_plan } },
    facts: { latest_plan_on: date, has_recorded_plan: { value: true }, option_written: option, plan_orders: orders,
      plan_timescale: timescale } }
- { from: form, where: { form: care_plan }, facts: { has_recorded_plan: { value: true }, care_plan_is_current: { value: true },
    care_plan_is_for_plan: { value: true } } }
- { from: form, where: { form: care_plan }, take: first, member: amended_on, dated_by: amended_on,
    facts: { first_amended_on: {}, permanence_plan_on: { unless: { how_achieved: null } } } }
- { from: form, where: { form: care_plan, amended_on: null }, take: first, member: date,
    facts: { first_amended_on: {}, permanence_plan_on: { unless: { how_achieved: null } } } }
# A checklist that is given this list is certain about what is missing, even from an empty form.
- { fact: planning_forms, take: all, member: form, from: form, where: { form: [care_plan, review_record] } }
- { fact: endorsed_by_role, value: [team_manager], from: follow_up, where: { code: endorse_permanence_plan }, since: latest_plan_on }
- { fact: contingency_named, value: true, <<: *plan, unless: { contingency: null } }
- { fact: contingency_named, value: true, from: form, where: { form: parallel_plan }, unless: { alternative_plan: null } }
- { fact: twin_track, value: true, from: form, where: { form: parallel_plan, ended_on: null } }
- { fact: twin_track, value: false, from: form, where: { form: parallel_plan }, unless: { ended_on: null } }
- { from: form, where: { form: parallel_plan },
    facts: { rehabilitation_plan_with_timescales: rehabilitation_plan, alternative_plan_elements: alternative_plan,
      parents_informed_of_parallel_plans_on: parents_told_on } }

# A plan for another family that is not adoption implies that adoption is not appropriate. Naming a carer's order shows that it was considered.
- { fact: adoption_considered_appropriate, value: false, <<: *plan,
    where: { kind: permanence_plan, option: [family_and_friends, permanent_fostering] } }
- from: form
  where: { form: carers_order_consideration }
  facts: &considered
    cao_sgo_support_considered: { value: true }
    order_considered_for_any_carers: { value: true }
    order_considered_for_present_carers: { value: true }
    order_considered_for_relatives: { value: true }
- { <<: &plan_with_order { from: care_event,
      where: { kind: permanence_plan, orders: &carers_orders [child_arrangements_order, special_guardianship_order] } },
    facts: *considered }
- { <<: &care_plan_with_order { from: form, where: { form: care_plan, legal_orders: *carers_orders } }, facts: *considered }
- { fact: carers_order_named_on, take: first, member: date, <<: *plan_with_order }
- { fact: carers_order_named_on, take: first, member: date, <<: *care_plan_with_order }
- { fact: child_arrangements_named_on, take: first, member: date, from: care_event,
    where: { kind: permanence_plan, orders: child_arrangements_order } }
- { fact: child_arrangements_named_on, take: first, member: date, from: form,
    where: { form: care_plan, legal_orders: child_arrangements_order } }

# Events that affect the plan
- { fact: parents_unlikely_to_change_on, member: happened_on, dated_by: happened_on, from: form,
    where: { form: plan_event, event_kind: parents_unlikely_to_change } }
- { fact: plan_not_achievable_on, member: happened_on, dated_by: happened_on, from: form,
    where: { form: plan_event, event_kind: plan_not_achievable } }
- fact: events
  take: all
  from: form
  where: { form: plan_event, event_kind: [significant_event, setback, plan_not_achievable] }
  members: { event: event_kind, occurred_on: happened_on, independent_reviewing_officer_informed_on: officer_told_on }

# Consultation
- { fact: reunification_clearly_achievable, value: false, <<: *plan, unless: { option: return_home } }
- { fact: reunification_clearly_achievable, value: true, <<: *plan, where: { kind: permanence_plan, option: return_home } }
- { fact: reunification_clearly_achievable, value: false, dated_by: happened_on, from: form,
    where: { form: plan_event, event_kind: [parents_unlikely_to_change, plan_not_achievable] } }
# A person who could not be asked needs no consultation, and is not informed of the plan. An adult who gave no view in a talk is informed.
- { <<: &consulted { fact: consulted, take: all, members: { role: consultee, not_applicable: nobody }, from: form },
    where: { form: plan_consultation, why_no_views: null, not_consulted: false } }
- { <<: *consulted, where: { form: plan_consultation }, unless: { why_no_views: null, their_views: null } }
- { <<: *consulted, where: { form: plan_consultation, their_views: null }, unless: { why_no_views: null, talked_on: null, consultee: child } }
- { <<: *consulted, members: &not_asked { role: consultee, not_applicable: why_no_views }, unless: { why_no_views: null },
    where: { form: plan_consultation, their_views: null, consultee: child } }
- { <<: *consulted, members: *not_asked, unless: { why_no_views: null, consultee: child },
    where: { form: plan_consultation, their_views: null, talked_on: null } }
- { from: form, where: { form: plan_consultation, consultee: child },
    facts: { consulted_on: talked_on, method: how, views_recorded: { value: true, unless: { their_views: null } },
      child_views_not_obtained: { value: true, unless: { why_no_views: null } } } }
- fact: persons
  take: all
  from: form
  where: { form: plan_consultation, nobody: false }
  members: { person: consultee, role: consultee, name: consultee_ref, has_parental_responsibility: holds_parental_responsibility,
    discussed_on: talked_on, options_explained: explained_options, view_recorded: their_views, view_not_obtained_reason: why_no_views }
- { fact: consultation_roles, take: all, member: consultee, from: form, where: { form: plan_consultation } }
- { fact: consultees_left_out, take: all, member: consultee, from: form, where: { form: plan_consultation, not_consulted: true } }
- { fact: parents_on_record, take: all, member: relationship, from: care_event,
    where: { kind: connected_person, relationship: [mother, father, parent, guardian], ended_on: null } }
- { fact: plan_to_send_on, member: date, <<: *plan }
- { fact: plan_to_send_on, member: date, from: form, where: { form: plan_consultation } }
- { fact: notified, take: all, member: sent_to, from: follow_up, where: { code: proposed_plan }, since: option_chosen_on }

# Reviews
- { fact: latest_review_on, member: date, from: care_event, where: { kind: review }, since: became_looked_after_on }
- { completes: [hold_early_review], from: care_event, where: { kind: review } }
- <<: &endorsing { from: form, where: { form: review_record }, unless: { endorsed_option: null }, dated_by: held_on,
    member: held_on }
  facts: { endorsing_review_on: held_on, option_endorsed: endorsed_option, option: endorsed_option,
    first_endorsed_on: { take: first, since: second_statutory_review_on }, plan_reviewed_on: held_on, plan_to_send_on: held_on }
- { fact: plan_reviewed_on, <<: *endorsing, where: { form: review_record, discussed_plan: true }, unless: {} }
- { fact: adoption_plan_reviewed_on, <<: *endorsing, where: { form: review_record, discussed_adoption_plan: true }, unless: {} }
- { fact: carers_plan_endorsements, take: all, <<: *endorsing,
    where: { form: review_record, endorsed_option: [family_and_friends, permanent_fostering, special_guardianship, child_arrangements] } }
- { fact: endorsement_on_record, value: true, from: form, where: { form: review_record }, unless: { endorsed_option: null }, dated_by: held_on }
- { fact: attendees_on_record, value: true, from: form, where: { form: review_record }, unless: { attendees: null } }
- { fact: first_record_on, take: first, since: second_statutory_review_on, <<: *endorsing, unless: {} }
- { fact: latest_record_on, <<: *endorsing, unless: {} }
# An endorsement asks for the six entries, even if its record has none of them.
- { fact: review_record, value: {}, from: form, where: { form: review_record }, unless: { endorsed_option: null }, dated_by: held_on,
    since: latest_record_on }

# Adoption
# No rule reads adoption_counts_from; it stays for clients that read or send it.
- { fact: adoption_counts_from, member: date, from: care_event, where: { kind: episode, start: S } }
- { fact: adoption_counts_from, <<: *endorsing, unless: { endorsed_option: [adoption, early_permanence, fostering_for_adoption, null] } }
- { fact: other_plan_endorsed_on, <<: *endorsing, unless: { endorsed_option: [adoption, early_permanence, fostering_for_adoption, null] } }
- { fact: adoption_chosen_on, take: first, member: date, from: care_event, where: { kind: permanence_plan, option: adoption } }
- { fact: adoption_contingency_on, take: first, member: date, from: care_event, where: { kind: permanence_plan, contingency: adoption } }
- { fact: adoption_endorsed_on, take: first, <<: *endorsing, where: { form: review_record, endorsed_option: adoption } }
- { fact: adoption_being_considered, value: false, <<: *plan }
- { fact: adoption_being_considered, value: true, <<: *plan, where: { kind: permanence_plan, option: [adoption, early_permanence, fostering_for_adoption] } }
- { fact: adoption_being_considered, value: true, <<: *plan, where: { kind: permanence_plan, contingency: adoption } }
- { fact: adoption_being_considered, value: true, from: form, dated_by: held_on,
    where: { form: review_record, endorsed_option: [adoption, early_permanence, fostering_for_adoption] } }
- { from: form, where: { form: adoption_referral },
    facts: { adoption_being_considered: { value: true }, has_adoption_referral: { value: true },
      adoption_team_consulted_on: { take: first, member: team_consulted_on },
      adoption_referral_form_sent_on: referred_on, adoption_team_manager_invited_on: manager_invited_on,
      adoption_representative_invited_on: { take: first, member: manager_invited_on, dated_by: manager_invited_on,
        since: other_plan_endorsed_on } } }
- { fact: first_core_group_meeting_on, take: first, where: { form: adoption_core_group_meeting },
    <<: &meeting { from: form, member: held_on, dated_by: held_on } }
- { fact: adoption_plan_on, take: first, member: written_on, dated_by: written_on, from: form, where: { form: adoption_plan } }
- { fact: adoption_plan_sent_to, take: all, member: sent_to, from: follow_up, where: { code: adoption_plan }, since: adoption_plan_on }
- { fact: presented_to_adoption_panel_or_adm_on, take: first, where: { form: adoption_presentation }, <<: *meeting }
- { fact: presented_to_adoption_panel_or_adm_on, take: first, member: date, from: care_event, where: { kind: placed_for_adoption } }

# The Permanency Panel
- { fact: applications_heard, take: all, member: request_type, from: recommendation, where: { postponed: false } }
- { from: decision, where: { postponed: false, outside_panel: false },
    facts: { applications_heard: { take: all, member: request_type }, last_heard_on: panel_date } }
- from: recommendation
  where: { postponed: false, request_type: &applications [special_guardianship_application, child_arrangements_application] }
  facts: &heard { heard_for_any_carers: { value: true }, heard_for_present_carers: { value: true }, heard_for_relatives: { value: true } }
- { from: decision, where: { postponed: false, outside_panel: false, request_type: *applications }, facts: *heard }
