title: The service manager approves a paper, and the lawyer gives advice, each from their own task
steps:
- day: 2026-03-02
- include: child_in_care
  with: { ref: CH-1, born: 2019-04-02, since: 2025-06-02, status: C2, placement: P1 }
- panel_administrator appointMember: { role: social_work_service_manager, name: Ellis Marlow, personRef: panel_member }
- include: booked
  with: { type: care_order_discharge, on: 2026-03-24 }
- team_manager submitPaperwork: { document: discharge_care_order_referral_form, approvals: [team_manager] }
  has: { checklist: [{ awaits: service_manager, counts: false }] }
- panel_member listTasks: { mine: true }
  has: { items: [{ nextOperation: completeTask, followUp: { code: approve_paper } }] }
- panel_member completeTask: { followUpId: $approve_paper }
- social_worker getBooking:
  has: { checklist: [{ document: discharge_care_order_referral_form, counts: true }] }
  lacks: { findings: [{ code: approval_missing }] }
- legal_adviser listTasks: { mine: true }
  has: { items: [{ nextOperation: recordLegalAdvice, followUp: { code: record_legal_advice, dueOn: 2026-03-24 } }] }
- legal_adviser recordLegalAdvice: { givenBy: local_authority_lawyer, kind: advice_remote, advice: The order can end., exceptionalReason: The lawyer is in court. }
- legal_adviser listTasks: { mine: true }
  lacks: { items: [{ followUp: { code: record_legal_advice } }] }
