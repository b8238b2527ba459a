# The form and the trackers that staff fill in for tracking.yaml, and the facts that they give.

forms:
- code: permanence_tracking
  title: Tracking of a permanence plan
  about: case
  clauses: [SOM-TRACKER-10, SOM-ATTENDANCE-01]
  requests: [permanence_plan_tracking]
  schema:
    type: object
    description: The panel's answers about one child. They become part of the child's minute.
    additionalProperties: false
    required: [panelDate]
    properties:
      panelDate: { title: Day of the panel, type: string, format: date, description: Day of the panel that looked at the plan }
      permanencePlanningMeetingHeld: &question
        type: object
        additionalProperties: false
        required: [answer]
        title: Has a permanence planning meeting taken place?
        properties:
          answer: { title: Answer, type: string, enum: ['yes', 'no', not_applicable] }
          comment: { title: Comment, type: string, maxLength: 4000 }
      relevantPeopleAwareAndActing:
        <<: *question
        title: Do the staff involved know the plan, and are they acting on it?
        description: This includes family finders.
      returnHomeAssessmentsUnderWay:
        <<: *question
        title: Are all assessments for a return home under way, with clear dates?
      familyAndFriendsViabilityStarted:
        <<: *question
        title: Are relatives or friends being assessed as possible carers?
      orderOptionsAssessed:
        <<: *question
        title: Are the other options being assessed, with clear dates?
        description: These are adoption, a private-law order and permanent fostering.
      siblingAssessmentNeeded:
        <<: *question
        title: Is a sibling assessment needed?
      outsideCarersIdentified:
        <<: *question
        title: Have permanent carers outside the family been identified?
      timescalesMeetNeeds:
        <<: *question
        title: Do the timescales meet the child's needs?
      concernsIdentified: { title: 'Is there a concern about permanence?', type: boolean }
      nextStep: { title: Next step, type: string, maxLength: 4000 }

trackers:
- code: permanence_panel_tracker
  title: Children whose permanence plans the panel tracks
  clauses: [SOM-TRACKER-01]
  when:
    all:
      - not: { fact: looked_after, absent: false, yes: false }
      - any:
          - { fact: second_statutory_review_on, on_or_before: as_of }
          - all:
              - { fact: second_statutory_review_on, absent: true }
              - { fact: records_known_to, known: true }
              - { fact: as_of, after: { fact: became_looked_after_on, offset: plan_limit_without_review } }
  schema:
    type: object
    additionalProperties: false
    properties:
      trackedOn: { type: string, format: date, description: Day from which the child is tracked }
      lastLookedAtOn: { type: string, format: date, x-meeting-day: true, description: Day on which the panel last looked at the plan }
      concernsIdentified: { type: boolean, description: Whether tracking raised a concern about permanence }
      comment: { type: string, maxLength: 4000, description: The panel's notes }
- code: legal_gateway_decisions
  title: Decisions of the Legal Gateway panel and their progress
  clauses: [SOM-TRACKER-11]
  schema:
    type: object
    description: One decision. Add a new entry for each further decision.
    additionalProperties: false
    properties:
      gatewayDecisionOn: { type: string, format: date, description: Day of the decision }
      agreedTimescaleOn: { type: string, format: date, description: Day by which it is to be carried out }
      updateTimetabledOn: { type: string, format: date, description: Sitting for which an update is scheduled }
      updateFrom: { type: string, pattern: '^[a-z0-9_]{1,80}$', examples: [social_worker, team_manager], description: The role that gives the update }
      progressedOn: { type: string, format: date, description: Day on which the decision was carried out }
      comment: { type: string, maxLength: 4000, description: Progress so far }

recorded:
  - { fact: tracked, from: tracker_entry, where: &tracked { tracker: permanence_panel_tracker, left_on: null }, value: true }
  - { fact: tracking_form_on, from: form, where: { form: permanence_tracking }, member: date }
  # The answers are the form's fields, so a question without one is known to be unanswered.
  - { fact: tracking_answers, from: form, where: { form: permanence_tracking }, value: [] }
  - { fact: tracking_form_for, from: form, where: { form: permanence_tracking }, dated_by: panel_date, member: panel_date, or_none: true }
  - fact: tracking_heard_on
    from: decision
    where: { request_type: permanence_plan_tracking, outside_panel: false, history: false }
    unless: { outcome: deferred }
    member: panel_date

  - fact: tracking_decided_on
    from: decision
    where: { request_type: permanence_plan_tracking, postponed: false, outside_panel: false }
    member: date
  - { fact: concerns_identified, from: tracker_entry, where: *tracked }
  - { fact: concerns_identified, from: tracker_entry, where: *tracked, dated_by: last_looked_at_on }
  # A later form may leave the question out, so a form's yes counts only until the panel has heard the concerns.
  - { fact: concerns_identified, from: form, where: { form: permanence_tracking, concerns_identified: [true, false] }, value: false }
  - { fact: concerns_identified, from: form, where: &found { form: permanence_tracking, concerns_identified: true }, since: tracking_decided_on }
  - { fact: concerns_raised_on, from: tracker_entry, where: &concerns { <<: *tracked, concerns_identified: true }, member: date }
  - { fact: concerns_raised_on, from: tracker_entry, where: *concerns, dated_by: last_looked_at_on, member: last_looked_at_on }
  - { fact: concerns_raised_on, from: form, where: *found, member: date }
  - { fact: concerns_open_since, from: tracker_entry, where: *concerns, take: first, member: date }
  - { fact: concerns_open_since, from: form, where: *found, since: tracking_decided_on, take: first, member: date }
  - { fact: tracking_panels, from: booking, where: { request_type: permanence_plan_tracking }, take: all, member: panel_date }

  # A Gateway decision is followed until it is carried out.
  - fact: gateway_decision_on
    from: tracker_entry
    where: &open_decision { tracker: legal_gateway_decisions, left_on: null, progressed_on: null }
    take: first
  - { fact: agreed_timescale_on, from: tracker_entry, where: *open_decision, take: first }
  - { fact: gateway_timescales, from: tracker_entry, where: *open_decision, take: all, member: agreed_timescale_on }
  - { fact: update_timetabled_on, from: tracker_entry, where: *open_decision, take: all }
  - fact: update_timetabled_on
    from: booking
    where: { request_type: legal_gateway_decision_review }
    since: gateway_decision_on
    take: all
    member: panel_date
