title: Ending a Care Order needs the panel first, and the lawyer's advice
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2019-04-02, since: 2025-06-02, status: C2, placement: P1 }
- social_worker putCaseFact: { fact: dischargeApplicationIssuedOn, value: 2026-02-23 }
# A hearing on something else does not count.
- day: 2026-03-03T17:00
- include: decided
  with: { type: care_planning_advice, on: 2026-03-03, outcome: advice_given }
- team_manager listExceptions:
  finds: { BRA-ROUTE-06: { code: discharge_without_panel, since: 2026-02-23 } }
- include: booked
  with: { type: care_order_discharge, on: 2026-03-10 }
- team_manager submitPaperwork: { document: discharge_care_order_referral_form, approvals: [team_manager] }
  gives: { BRA-PAPERWORK-02: { missingApprovals: [service_manager] } }
  finds: { BRA-LEGAL-ADVICE-01: legal_advice_missing, BRA-ROUTE-06: discharge_without_panel }
- day: 2026-03-10T17:00
- include: quorate
- panel_chair recordDecision: { outcome: approved, rationale: The family has done well., consensus: reached }
  finds: { BRA-LEGAL-ADVICE-01: legal_advice_missing }
- team_manager listExceptions:
  clears: [BRA-ROUTE-06]
- panel_administrator createPerson: { reference: legal_adviser, name: Morgan Example, kind: staff, roles: [head_of_service] }
- legal_adviser recordLegalAdvice: { givenBy: head_of_service, kind: lawyer_says_not_required }
  finds: { BRA-LEGAL-ADVICE-03: waiver_not_by_lawyer }
- legal_adviser recordLegalAdvice: { givenBy: local_authority_lawyer, kind: advice_remote, advice: The order can end. }
  finds: { BRA-LEGAL-ADVICE-02: [remote_without_exceptional_reason, legal_advice_missing] }
  clears: [BRA-LEGAL-ADVICE-03]
- legal_adviser recordLegalAdvice: { givenBy: local_authority_lawyer, kind: advice_remote, exceptionalReason: The lawyer was in court. }
  clears: [BRA-LEGAL-ADVICE-01, BRA-LEGAL-ADVICE-02]
- day: 2026-03-11
- legal_adviser listTasks: { mine: true }
  gives: { BRA-LEGAL-ADVICE-04: { code: confirm_legal_advice, dueOn: 2026-03-10, status: overdue } }
- panel_administrator getBooking:
  finds: { BRA-LEGAL-ADVICE-04: legal_advice_unconfirmed }
- legal_adviser completeTask: { followUpId: $confirm_legal_advice }
- panel_administrator getBooking:
  clears: [BRA-LEGAL-ADVICE-04]
- legal_adviser listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: confirm_legal_advice } }] }
