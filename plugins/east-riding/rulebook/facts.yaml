# The facts that a question to this council may contain in addition to the shared ones, and the codes that only its clauses name.
# Each fact has one name and one type; older names and forms are in older_names.yaml.

codes:
  actions:
    title: Actions
    codes:
      endorse_permanence_plan: { label: Discuss and endorse the permanence plan }
      proposed_plan: { label: Inform everyone who was consulted of the proposed plan }
      hold_early_review: { label: Hold an early review }
  flags:
    title: Flags
    codes:
      parent_view_missing: { label: A parent's view on the plan is not recorded here }
  roles:
    title: Roles
    codes:
      independent_reviewing_officer: { label: Reviewing officer (CISRO) }
      deputy_chair: { label: Vice Chair }
      vice_chair: { label: Vice Chair of a panel }
      adoption_panel_chair: { label: Chair of the Adoption Panel }
      adoption_panel_deputy_chair: { label: Deputy Chair of the Adoption Panel }
      adoption_panel_vice_chair: { label: Vice Chair of the Adoption Panel }
      mother: { label: Mother }
      father: { label: Father }
      guardian: { label: Guardian }
  panels_and_meetings:
    title: Panels and meetings
    codes:
      adoption_agency_decision_maker: { label: Agency Decision Maker (adoption) }
      permanence_panel: { label: Permanency Panel }

facts:
  # Reviews. A review with a future date is only planned.
  second_statutory_review_on: { type: date, means: "The day on which the second statutory review was held." }
  review_on: { type: date, means: "The day of the statutory review asked about." }
  next_review_on:
    type: date
    means: The day of the statutory review after the one under review_on, planned or held.
  early_review_on: { type: date, means: "The day of a statutory review that was brought forward." }
  last_review_on: { type: date, means: "The day of the last statutory review." }
  reviews:
    type: { dated: { key: review_on, members: { review_number: integer, discussed: { list: { code: null } } } } }
    means: Statutory reviews that were held.
  different_plan_endorsed:
    type: boolean
    means: Whether the review endorsed a different plan from the one presented.
  care_plan_amended_to_match: { type: answer, means: "Whether the Care Plan now matches the plan that the review endorsed." }

  # The Care Plan and its contents.
  care_plan:
    type: { record: { how_achieved: answer, legal_orders: { one_of: [{ list: { code: orders } }, answer] },
      timescale: answer, responsible_people_and_roles: &care_plan { one_of: [answer, { list: { record: { name: text,
      role: { one_of: [{ code: null }, text] }, responsibility: text } } }] } } }
    means: What the Care Plan says of permanence.
  how_achieved: { type: answer, scope: prepared_plan, means: "How permanence is to be achieved." }
  legal_orders:
    type: { one_of: [{ entries: { key: order, members: { applicant: { code: null }, reason: text } } }, answer,
      &legal_orders { record: { needed: boolean, none: boolean, status: { code: null }, value: answer,
      reason: text } }] }
    means: Orders that the plan needs, or no_order.
  timescale: { type: answer, planned: true, scope: prepared_plan, means: "By when permanence is to be reached." }
  responsible_people_and_roles: { type: *care_plan, means: "Who is responsible for carrying out the plan, and their roles." }
  amended_on: { type: date, means: "The day on which the Care Plan was last amended." }
  care_plan_includes_permanence_plan:
    type: answer
    means: Whether the Care Plan as amended includes the permanence plan.
  alternative_placement:
    type: boolean
    means: Whether the plan is for a home other than with the parents; if absent, option decides.
  contingency_plan:
    type: &contingency_plan { one_of: [answer, *legal_orders] }
    means: What happens if the plan fails; none, with the reason, is an answer.
  parallel_options: { type: *contingency_plan, means: "Options that are pursued in parallel with the plan." }
  contact_arrangements: { type: *contingency_plan, means: "How the child stays in touch with the people who matter." }
  detailed_plan:
    type: { record: { contingency_plan: *contingency_plan, parallel_options: *contingency_plan,
      contact_arrangements: *contingency_plan, legal_orders: *contingency_plan } }
    means: What the social worker's detailed plan covers.
  endorsed_by_role:
    type: { entries: { key: role, list: roles, members: { name: text, endorsed_on: date } } }
    scope: plan
    means: Who endorsed the plan, by role.
  rehabilitation_plan_with_timescales:
    type: answer
    means: Whether there is a plan with dates for bringing the child home, or what it says.
  alternative_plan_elements:
    type: answer
    means: First parts of the parallel plan for a permanent home elsewhere.
  cao_sgo_support_considered:
    type: { one_of: [answer, { tells: { considered: cao_sgo_support_considered,
      considered_on: cao_sgo_support_considered, on: cao_sgo_support_considered, outcome: cao_sgo_support_outcome,
      result: cao_sgo_support_outcome, reason: cao_sgo_support_reasons, reasons: cao_sgo_support_reasons } }] }
    scope: prepared_plan
    means: Whether the council considered supporting the carer's application for a Special Guardianship or Child Arrangements Order.
  cao_sgo_support_outcome:
    type: answer
    means: Whether the council decided to support the carer's application for an order.
  cao_sgo_support_reasons:
    type: text
    means: Why the council decided to support the carer's application for an order, or not to.
  option: { type: { code: options }, means: "The option that the plan has chosen." }
  proposed_option: { type: { code: options }, means: "The option that is to take the place of the present one." }
  previous_option:
    type: { code: options }
    means: The option before the change, if option already names the new one.
  change_on: { type: date, means: "The day on which a change of the plan was proposed." }
  applicant: { type: { code: null }, means: "Who applies for the order." }
  carer_applies: { type: boolean, means: "Whether it is the carer who applies for the order." }

  # Who was consulted, and who was informed.
  consulted:
    type: &consulted { one_of: [{ entries: { key: role, members: { name: { one_of: [{ code: null }, text] },
      status: { code: null }, not_applicable: answer, consulted: boolean, consulted_on: date, notified: boolean,
      notified_on: date } } }, { keyed: { key: name, type: { one_of: [{ code: null }, text] },
      members: { role: { code: null }, status: { code: null }, not_applicable: boolean, consulted: boolean,
      consulted_on: date, notified: boolean, notified_on: date } } }] }
    means: Who was consulted about the plan; not_applicable as the status if the child has no one in a category.
  not_applicable_consultees:
    type: { list: { code: null } }
    means: Kinds of people to consult that the child does not have.
  reunification_clearly_achievable:
    type: boolean
    means: Whether there is a clearly achievable plan for a return home.
  notified: { type: *consulted, means: "Who was informed of the proposed plan and asked for comments." }
  persons:
    type: { keyed: { key: person, type: { one_of: [{ code: null }, text] }, members: { name: text,
      role: { code: null }, relationship: { code: null }, has_parental_responsibility: boolean, discussed_on: date,
      options_explained: boolean, view_recorded: answer, view_not_obtained_reason: text } } }
    means: Parents and others with parental responsibility, each with what was discussed and recorded.
  person:
    type: { one_of: [{ code: null }, text] }
    means: The one parent, or person with parental responsibility, that is asked about.
  view_not_obtained_reason: { type: text, means: "Why the parent's view could not be obtained." }
  consulted_on: { type: date, means: "The day on which the child was consulted." }
  method: { type: answer, means: "How the child was consulted." }
  views_recorded: { type: answer, means: "Whether the child's views are on the case file." }

  # The record of a review.
  attended:
    type: { entries: { key: role, list: roles, members: { name: text,
      attendance_type: { one_of: [{ code: attendance_types }, { code: absences }] },
      mode: { one_of: [{ code: attendance_modes }, { code: absences }] }, attended: { one_of: [boolean,
      { code: null }] }, present: boolean, status: { code: null }, substitute_for: { code: roles },
      sent_on: date } } }
    means: Who attended the meeting, by role.
  review_record:
    type: { record: { attendees: &review_record { one_of: [answer, { list: { record: { role: { code: null },
      name: text, view: text } } }] }, consulted_not_present: *review_record,
      options_considered: &review_record_2 { one_of: [answer, { entries: { key: option, members: { reason: text,
      outcome: text } } }] }, reasons_for_option: answer, weight_given_to_views: answer,
      disagreements: *review_record } }
    scope: prepared_plan
    means: What the record of the review contains.
  attendees: { type: *review_record, scope: prepared_plan, means: "Who attended the review and took part." }
  consulted_not_present: { type: *review_record, scope: prepared_plan, means: "Who was consulted and not there, with what they had said." }
  options_considered: { type: *review_record_2, scope: prepared_plan, means: "The options that were considered." }
  reasons_for_option: { type: answer, scope: prepared_plan, means: "Why the review chose the option." }
  weight_given_to_views: { type: answer, scope: prepared_plan, means: "What weight the review gave to the views of the child and others." }
  disagreements: { type: *review_record, scope: prepared_plan, means: "Who disagreed, and with what; none if no one did." }

  # Events that the reviewing officer must be informed of.
  events:
    type: { keyed: { key: event, type: { code: null }, members: { occurred_on: date, description: text,
      independent_reviewing_officer_informed_on: date } } }
    means: Significant events and setbacks, each with its day and the day on which the reviewing officer was informed.
  trigger: { type: { code: triggers }, means: "The significant event or setback asked about." }
  event_on: { type: date, means: "The day of the event under trigger." }
  significant_event_on:
    type: { one_of: [date, boolean] }
    means: The day of a significant event, or whether there was one.
  setback_on: { type: { one_of: [date, boolean] }, means: "The day of a setback, or whether there was one." }

  # Adoption.
  adoption_plan: { type: answer, means: "Whether there is an adoption plan." }
  adoption_plan_attached: { type: answer, means: "Whether the adoption plan is attached to the Care Plan." }
  care_plan_addenda: { type: { list: { code: documents } }, means: "Papers that are attached to the Care Plan." }
  core_group_members:
    type: { one_of: [{ entries: { key: role, members: { name: text } } }, { list: text }] }
    means: Who is in the adoption core group, by role or name.
  sent_to:
    type: { one_of: [{ entries: { key: role, members: { name: text, sent_on: date } } }, { list: text }] }
    means: Who was sent the paper, by role or name.
  forum:
    type: { list: { code: null } }
    means: The panels or meetings at which the plan is booked or was presented.
  panel: { type: { code: panels_and_meetings }, means: "The panel that the question is about." }

  # The panel's people and meetings.
  panel_date: { type: { one_of: [date, date_time] }, planned: true, means: "The day of the meeting." }
  starts_at: { type: { one_of: [time, date_time] }, planned: true, means: "When the meeting starts." }
  panel_dates: { type: { list: date }, planned: true, means: "The days on which the panel met or is to meet." }
  adoption_panel_on: { type: { list: date }, planned: true, means: "The day, or days, of the Adoption Panel." }
  adoption_panel_starts_at:
    type: { one_of: [time, date_time] }
    planned: true
    means: When the Adoption Panel of the same day starts.
  adoption_panel_ends_at:
    type: { one_of: [time, date_time] }
    planned: true
    means: When the Adoption Panel of the same day ends.

  # Each panel can be given as one record, or as the separate facts below.
  adoption_panel:
    type: &adoption_panel { record: { date: { one_of: [date, date_time] }, starts_at: { one_of: [time, date_time] },
      ends_at: { one_of: [time, date_time] }, chair: text, deputy_chairs: { list: text }, members: { list: text } } }
    means: The meeting of the Adoption Panel and its people.
  permanence_panel: { type: *adoption_panel, means: "The meeting of the Permanency Panel and its people." }
  adoption_panel_members:
    type: { keyed: { key: name, type: text, members: { role: { code: null } } } }
    means: Members of the Adoption Panel, by name or reference.
  permanence_panel_members:
    type: { keyed: { key: name, type: text, members: { role: { code: null } } } }
    means: Members of the Permanency Panel, by name or reference.
  adoption_panel_chair: { type: text, means: "Chair of the Adoption Panel, by name or reference." }
  adoption_panel_deputy_chairs:
    type: { list: text }
    means: Vice Chairs of the Adoption Panel, by name or reference.
  chair: { type: { one_of: [{ code: roles }, text] }, means: "Who chaired the meeting, by post, name or reference." }
  appointments:
    type: { list: { record: { name: text, panel_role: { code: null }, role: { code: null }, appointed_on: date,
      employed_by: { code: null }, employment_started_on: date, employment_ended_on: date } } }
    means: Chair and independent members, each with the day of the appointment and any current or past employment.
  panel_role: { type: { code: null }, means: "The post that is asked about, chair or independent_member." }
  appointed_on: { type: date, planned: true, means: "The day on which the person was appointed to the panel." }
  employed_by:
    type: { code: null }
    means: Who employs, or employed, the appointed person; council or children_families_and_schools_service.
  employed_by_council: { type: boolean, means: "Whether the appointed person works for the council now." }
  employment_started_on: { type: date, means: "The day on which the appointed person's work for the council began." }
  employment_ended_on:
    type: date
    means: The day on which the appointed person's work for the council ended; none while it continues.
  from:
    type: { one_of: [date, month, text] }
    planned: true
    means: First day, or month, of the period asked about; for a comment, who made it.
  to: { type: date, planned: true, means: "Last day, or month, of the range asked about." }

  # What is decided.
  outcome: { type: { code: outcomes }, means: "What the panel recommends or advises." }
  decision: { type: { code: outcomes }, means: "The decision that follows the panel's recommendation." }
