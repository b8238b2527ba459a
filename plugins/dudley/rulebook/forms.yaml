# What the early permanence panel and the workers record about a child.

forms:
  - code: early_permanence_record
    title: Record of the early permanence panel
    clauses: [DUD-DECISION-01, DUD-DECISION-02, DUD-CHAIR-01, DUD-DEADLINE-03]
    schema:
      type: object
      additionalProperties: false
      properties:
        chair: {type: string, pattern: '^[a-z][a-z0-9_]*$', examples: [head_of_service, service_manager], maxLength: 80, description: The role that chaired.}
        optionsDiscussed:
          type: array
          maxItems: 20
          items: {type: string, pattern: '^[a-z][a-z0-9_]*$', examples: [return_home, family_and_friends, special_guardianship, child_arrangements, adoption, permanent_fostering, residential], maxLength: 80}
          description: The options that were discussed.
        planDetermined: {type: string, pattern: '^[a-z][a-z0-9_]*$', examples: [return_home, family_and_friends, special_guardianship, child_arrangements, adoption, permanent_fostering, residential], maxLength: 80, description: The plan that the panel chose. Leave it empty if the panel deferred the case or agreed no plan.}
        nextSteps: {type: string, minLength: 1, maxLength: 4000, description: The next steps.}
        firstPlanningMeetingOn: {type: string, format: date, description: "Day of the first permanence planning meeting. If it is put off, enter the new day."}
        initialSgoAssessmentRecommendation: {type: string, maxLength: 4000, description: What is recommended on the first special guardianship assessments.}
        sgoSupportPlanRecommendation: {type: string, maxLength: 4000, description: What is recommended on the support plans.}

  - code: permanence_assessment
    title: What an assessment for permanence covers
    clauses: [DUD-ASSESSMENT-01, DUD-ASSESSMENT-02]
    schema:
      type: object
      additionalProperties: false
      required: [assessmentOn, elements]
      properties:
        assessmentOn: {type: string, format: date, description: The date on the assessment.}
        elements:
          type: array
          maxItems: 5
          items:
            type: string
            enum: [outcomes, long_term_support_needs_child_and_family, links_and_contact_parents, links_and_contact_siblings,
              links_and_contact_wider_family]
          description: What it covers.
        basisOfPlan: {type: boolean, description: Whether it is the basis of the permanence plan. Only then is the plan linked to it.}

  # The fields below are not named after facts, because a fact of a form would still count for the next match.
  - code: carer_talk
    title: Talk with the carer before a match
    clauses: [DUD-ACTION-04]
    schema:
      type: object
      additionalProperties: false
      required: [talkedOn, workers, talkedAbout]
      properties:
        talkedOn: {type: string, format: date, description: Day of the talk.}
        workers: {type: array, maxItems: 2, items: &worker {type: string, enum: [social_worker, fostering_permanency_worker]}, description: Who talked with the carer.}
        talkedAbout: {type: array, maxItems: 2, items: {type: string, enum: [special_guardianship, transfer_to_council]}, description: What was discussed.}
        transferRuledOut: {type: boolean, description: Whether a transfer to the council does not apply to these carers.}

  - code: matching_meeting_report
    title: Report of the matching meeting
    clauses: [DUD-MEETING-01, DUD-PAPERWORK-02]
    schema:
      type: object
      additionalProperties: false
      required: [metOn, chair]
      properties:
        metOn: {type: string, format: date, description: Day of the meeting.}
        chair: {type: string, pattern: '^[a-z][a-z0-9_]*$', examples: [fostering_team_manager, team_manager, service_manager], maxLength: 80, description: The role that chaired.}
        markedComplex: {type: boolean, description: Whether the case is complex.}
        summary: {type: string, maxLength: 4000, description: What the meeting found.}

  - code: family_finding_record
    title: Record of family finding
    clauses: [DUD-ROUTE-07, DUD-ACTION-06, DUD-DECISION-05, DUD-ACTION-07, DUD-ACTION-08]
    schema:
      type: object
      additionalProperties: false
      description: One record for each search for carers. It is changed as the search continues.
      required: [beganOn]
      properties:
        beganOn: {type: string, format: date, description: When it was clear that carers have to be found. Steps before this day do not count for this search.}
        pictureMadeOn: {type: string, format: date, description: When the pen picture was made.}
        pictureMadeBy: {type: array, maxItems: 2, items: *worker, description: Who made it.}
        pictureSentOn: {type: string, format: date, description: When it went to the council's own carers.}
        ownCarers: {type: integer, minimum: 0, maximum: 10000, description: How many of the council's own carers were active then.}
        ownCarersReached: {type: integer, minimum: 0, maximum: 10000, description: How many of them were sent it.}
        ownCarersResult: {type: string, enum: [internal_carer_found, no_internal_resource], description: The result of the search among them.}
        allowedOn: {type: string, format: date, description: When an external search was permitted.}
        allowedBy: {type: string, pattern: '^[a-z][a-z0-9_]*$', examples: [service_manager, head_of_service], maxLength: 80, description: The role that permitted it.}
        allowedInWriting: {type: boolean, description: Whether the permission was in writing.}
        copyToPlacementsOn: {type: string, format: date, description: When the placements team was e-mailed the permission.}
        outsideSearchFrom: {type: string, format: date, description: The first day of the external search.}
        repliesGatheredOn: {type: string, format: date, description: When the placements team had collected the responses.}
        repliesToSocialWorkerOn: {type: string, format: date, description: When the social worker received them.}
        repliesToPermanencyWorkerOn: {type: string, format: date, description: When the permanency worker received them.}
