title: A step counts whichever of the policy's forms records it
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2015-04-02, since: 2025-01-06, status: C2, placement: P1 }
- social_worker submitForm:
    form: exception_report_form
    content:
      childName: Wren Example
      circumstances: [{ circumstance: placed_with_parents_over_12_months, date: 2025-01-06 }]
      socialWorkerSignature: { name: Rowan Ashdown, signedOn: 2026-03-02 }
- team_manager updateFormSubmission: { content: { teamManagerSignature: { name: Kit Harrow, signedOn: 2026-03-02 } } }
- social_worker listTasks: { mine: true }
  has: { items: [{ followUp: { code: book_exception_report } }] }
- include: booked
  with: { type: exception_report, on: 2026-03-10 }
- social_worker listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: book_exception_report } }] }
- day: 2026-06-03
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-EXCEPTION-08: { code: exception_report_due, dueOn: 2026-06-02 } }
- social_worker submitForm:
    form: exception_report_form
    content:
      childName: Wren Example
      circumstances: [{ circumstance: placed_with_parents_over_12_months, date: 2025-01-06 }]
      socialWorkerSignature: { name: Rowan Ashdown, signedOn: 2026-06-03 }
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-EXCEPTION-08]

# A second form completes a departure from a decision.
- social_worker submitForm: { form: departure_from_decision, content: { departure: change_of_plan, aroseOn: 2026-06-01 } }
- team_manager listExceptions: { caseId: $wren }
  finds: { BRA-DECISION-03: variation_incomplete }
- social_worker submitForm:
    form: departure_from_decision
    content: { departure: change_of_plan, aroseOn: 2026-06-01, discussedWithChairOn: 2026-06-02, administratorToldOn: 2026-06-03 }
- team_manager listExceptions: { caseId: $wren }
  clears: [BRA-DECISION-03]

# The requirements of a temporary approval are answered one by one.
- include: child_in_care
  with: { ref: CH-2, born: 2026-01-02, since: 2026-06-01, status: C1, placement: U5 }
- social_worker submitForm: { form: permanence_plan, content: { option: early_permanence, earlyPermanenceCarerKind: foster_to_adopt_carers } }
- panel_administrator createPerson: { reference: head_of_service, name: Morgan Example, kind: staff, roles: [fostering_agency_decision_maker] }
- head_of_service recordUrgentDecision:
    requestType: early_permanence_consideration
    decidedBy: fostering_agency_decision_maker
    outcome: approved
    rationale: No relative can care for the child.
    facts: { approvedProspectiveAdopter: true, namedChild: true, inChildsBestInterests: true, suitabilityAssessed: true, arrangementsSafeguardAndMeetCarePlan: true }
- team_manager listExceptions: { caseId: $wren }
  lacks: { items: [{ finding: { code: requirement_missing } }] }
