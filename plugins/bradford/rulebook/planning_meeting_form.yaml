# The record of a permanence planning meeting (appendix 3), with a place for each matter that a meeting considers.
#
# Fields that have the name of a fact are checked by the rules that read the fact, as soon as the form is submitted.

forms:
  - code: permanence_planning_meeting_form
    title: Permanence planning meeting
    clauses: [BRA-FORM-02, BRA-FORM-03, BRA-FORM-04, BRA-FORM-05, BRA-FORM-06, BRA-FORM-07, BRA-FORM-08, BRA-FORM-09, BRA-FORM-10,
      BRA-FORM-11, BRA-FORM-12, BRA-MEETING-03, BRA-MEETING-04, BRA-MEETING-05, BRA-MEETING-09, BRA-MEETING-11, BRA-ROUTE-09]
    schema:
      type: object
      additionalProperties: false
      required: [childName, meetingKind, meetingDate]
      properties:
        # Child details.
        childName: {type: string, minLength: 1, maxLength: 200, description: The child's name}
        lcsNumber: {type: string, maxLength: 100, description: The child's LCS number}
        meetingKind: {type: string, enum: [initial, review], description: First meeting or a later one}
        meetingDate: {type: string, format: date, description: Day of the meeting}
        legalStatus:
          description: The child's legal status
          type: string
          enum: [section_20, plo, care_order, interim_care_order, placement_order, freeing_order, supervision_order,
            special_guardianship_order, child_arrangements_order, emergency_protection_order, police_protection,
            child_assessment_order, remand, police_detention, youth_rehabilitation_order, short_breaks, no_order]
        # Present.
        present:
          type: array
          maxItems: 50
          description: Who attended and who sent apologies
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name: {type: string, minLength: 1, maxLength: 200}
              relation: {type: string, maxLength: 200, description: Their relationship to the child or role in the case}
              role: {type: string, pattern: '^[a-z0-9_]{1,80}$', examples: [social_worker, team_manager, independent_reviewing_officer, supervising_social_worker, child, parent, foster_carer, professional], description: 'The same as a code of the list roles, for the check on who must attend'}
              attended: {type: string, enum: [attended, apologies]}
        # Background.
        background: {type: string, maxLength: 20000, description: Why the child came into care and the earlier concerns}
        # Extended family and connected carers.
        potentialCarers:
          type: array
          maxItems: 50
          description: Possible carers from family and network. After a negative assessment, copy the person's row to each new form
            until they have been sent the letter and the assessment.
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name: {type: string, minLength: 1, maxLength: 200}
              relationship: {type: string, maxLength: 200}
              wantsAssessment: {type: boolean}
              contactedDirectly: {type: boolean}
              viabilityCompletedOn: {type: string, format: date}
              viabilityOutcome: {type: string, enum: [positive, negative]}
              opposesDecision: {type: boolean}
              advisedInWriting: {type: boolean}
              assessmentCopySent: {type: boolean}
              fullAssessmentDueOn: {type: string, format: date}
              fullAssessmentType: {type: string, maxLength: 200}
              fullAssessmentBy: {type: string, maxLength: 200}
              panelOn: {type: string, format: date}
              comments: {type: string, maxLength: 4000}
        # What the meeting considers.
        currentAndFutureNeeds: {type: string, maxLength: 20000, description: 'What the child needs, now and later'}
        returnHomeOrAlternative: {type: string, maxLength: 20000, description: 'A return home, or the alternative'}
        alternativeToReturnConsidered: {type: string, maxLength: 20000, description: What was considered instead of going home}
        viabilityOfConnectedCarers: {type: string, maxLength: 20000, description: Whether family or friends could care for the child}
        placementType:
          description: What kind of placement is considered
          type: string
          enum: [foster_placement, connected_person, with_parents, adoptive_placement, residential, supported_lodgings,
            supported_accommodation, independent_living, residential_school, care_establishment, custody, other]
        placementTypeComment: {type: string, maxLength: 20000, description: The reasons for it}
        legalOutcome: {type: string, maxLength: 20000, description: The intended legal outcome}
        contingencyPlans: &contingency
          type: array
          maxItems: 10
          description: Contingency plans
          items:
            type: object
            additionalProperties: false
            properties:
              option: &option
                type: string
                enum: [return_home, family_and_friends, adoption, permanent_fostering, residential, supported_independent_living,
                  early_permanence, fostering_for_adoption, special_guardianship, child_arrangements, staying_put, supported_lodgings,
                  supported_tenancy, leaving_care_group_living, post_fostering_lodgings, care_order_with_move_to_sgo_or_cao]
              plan: {type: string, maxLength: 4000}
        whoDoesWhatWhen: {type: string, maxLength: 20000, description: 'Who does what, and by when'}
        keepingParentsInformed: {type: string, maxLength: 20000, description: How the parents are kept informed}
        # Life story, brothers and sisters, contact.
        lifeStoryAndPreparation: {type: string, maxLength: 20000, description: Life-story work and preparation}
        siblingGroup: {type: boolean, description: Whether the child is one of several}
        siblingsPlacedApart: {type: integer, minimum: 0, maximum: 50, description: How many of them live elsewhere}
        originallyAssessedToBeApart: {type: boolean, description: Whether they were assessed to live apart from the start}
        exceptionalReason: {type: string, maxLength: 4000, description: Why they live apart}
        siblingAssessment: {type: string, maxLength: 4000, description: The assessment of brothers and sisters}
        contactCurrentAndFuture: {type: string, maxLength: 20000, description: 'Contact, now and later'}
        # Wishes and views.
        childWishesFeelingsUnderstanding: {type: string, maxLength: 20000, description: 'What the child wishes, feels and understands'}
        parentWishesFeelingsUnderstanding: {type: string, maxLength: 20000, description: 'What the parents wish, feel and understand'}
        otherProfessionalViews: {type: string, maxLength: 20000, description: What other professionals think}
        iroName: {type: string, maxLength: 200, description: The reviewing officer}
        iroView: {type: string, maxLength: 20000, description: What the reviewing officer thinks}
        guardianName: {type: string, maxLength: 200, description: The guardian}
        guardianView: {type: string, maxLength: 20000, description: What the guardian thinks}
        # Legal planning and options.
        legalPlanningAndCourtTimetable: {type: string, maxLength: 20000, description: Legal planning and the court's timetable}
        referralsNeeded: {type: string, maxLength: 20000, description: Referrals to be made}
        options:
          type: array
          maxItems: 5
          description: Each option, considered or not
          items:
            type: object
            additionalProperties: false
            required: [option, considered]
            properties:
              option: {type: string, enum: [early_permanence, return_home, family_and_friends_cao_or_sgo, permanent_fostering, adoption]}
              considered: {type: boolean}
              comment: {type: string, maxLength: 4000}
        routesNotApplicable:
          type: array
          uniqueItems: true
          description: Routes to permanence that do not apply to the child
          items: {type: string, enum: [return_home, adoption, special_guardianship, family_and_friends, child_arrangements, permanent_fostering]}
        shobpaTargetDate: {type: string, format: date, description: Target date for the decision on placing for adoption}
        shobpaBookedDate: {type: string, format: date, description: Day booked for it}
        mostLikelyOption: *option
        selectedPlan: *option
        selectedPlanComment: {type: string, maxLength: 4000, description: Why this plan}
        permanenceAchievedMeetingsNoLongerRequired: {type: boolean, description: Whether permanence is achieved and the meetings end}
        # Actions, contingency and the next meeting.
        recommendations:
          type: array
          maxItems: 100
          description: Actions
          items:
            type: object
            additionalProperties: false
            required: [action]
            properties:
              action: {type: string, minLength: 1, maxLength: 4000}
              byWhom: {type: string, maxLength: 200}
              targetDate: {type: string, format: date}
              completedOrUpdated: {type: [string, boolean], maxLength: 4000, description: 'Yes or "completed" where it is finished; otherwise its progress'}
        contingencyPlan: {type: string, maxLength: 4000, description: The contingency plan}
        nextMeetingOn: {type: string, format: date, description: Day of the next meeting}
