# When the panel needs its lawyer.

clauses:
  - id: BRA-LEGAL-ADVICE-01
    at: Terms of Reference (App. 5), Legal Advice; Role of the Lawyer
    topic: legal_advice
    kind: rule
    says: A request to discharge a Care Order needs the lawyer's advice at the sitting. The request is incomplete until the
      advice, or the lawyer's statement that none is needed, is recorded.
  - id: BRA-LEGAL-ADVICE-02
    at: Terms of Reference (App. 5), Legal Advice
    topic: legal_advice
    kind: rule
    says: Remote legal advice counts only if an exceptional reason is recorded.
  - id: BRA-LEGAL-ADVICE-03
    at: Terms of Reference (App. 5), Role of the Lawyer
    topic: legal_advice
    kind: rule
    says: Only the lawyer may decide that no legal advice is needed.
  - id: BRA-LEGAL-ADVICE-04
    at: Terms of Reference (App. 5), Decision Making
    topic: legal_advice
    kind: rule
    says: At the end of the sitting, the lawyer confirms the advice to the panel administrator. Advice that is not confirmed
      is flagged.
    reading: A confirmation on the day of the sitting is in time. A later confirmation clears the flag.
  - id: BRA-LEGAL-ADVICE-05
    at: Terms of Reference (App. 5), Legal Advice
    topic: legal_advice
    kind: data
    says: Other requests may also need legal advice, and it can be recorded for any of them.
    held_in:
      - fact: {fact: legal_advice_requested}
      - fact: {fact: legal_advice_mode}
      - codes: {list: legal_advice, codes: [advice_at_meeting, advice_remote, lawyer_says_not_required]}
      - operation: {operation: recordLegalAdvice, member: /kind}
      - operation: {operation: recordLegalAdvice, member: /advice}
    values:
      fields: [legal_advice_requested, legal_advice_mode, legal_advice_text]
      privileged: [legal_advice_text]
  - id: BRA-LEGAL-ADVICE-06
    at: '4.10; Terms of Reference (App. 5), Purpose'
    topic: legal_advice
    kind: text
    says: The Legal Gateway Panel receives advice on threshold when the lawyer considers it necessary. The Permanence Panel
      also offers this advice for the discharge of a Care Order.
    values:
      subject: threshold

rules:
  # Advice at the sitting, remote advice, or the lawyer's statement that none is needed: see src/rules/legal_advice.rs.
  - clauses: [BRA-LEGAL-ADVICE-01, BRA-LEGAL-ADVICE-02, BRA-LEGAL-ADVICE-03]
    responsible: local_authority_lawyer
    rule:
      coded:
        name: legal_advice
        reads: [request_type, legal_advice, legal_advice_mode, legal_advice_given, advice_at_meeting, advice_remote,
          lawyer_says_not_required, given_by, waived_by, exceptional_reason, given_on, facts_known_to]
        returns: [legal_advice_required, legal_advice_satisfied, reasons]
    unmet: [{result: legal_advice_satisfied, flag: legal_advice_missing}]

  - clauses: [BRA-LEGAL-ADVICE-04]
    also: [follow_up]
    responsible: local_authority_lawyer
    rule:
      coded:
        name: legal_advice_confirmed
        reads: [panel_date, legal_advice_given, legal_advice, legal_advice_mode, advice_at_meeting, advice_remote, given_on,
          legal_advice_confirmed_on, legal_advice_confirmed, confirmed_by, confirmed_to, advice_confirmed_by_task_on]
        returns: [legal_advice_unconfirmed]

  - clauses: [BRA-LEGAL-ADVICE-04]
    responsible: local_authority_lawyer
    concerns: &advised {all: [{all: [{fact: facts_known_to, absent: false}, {fact: request_type, absent: true}]}, {fact: advice_panel_on, on_or_before: as_of}]}
    when: {all: [*advised, {not: {fact: advice_confirmed_panel_on, on_or_after: advice_panel_on}}]}
    creates: {kind: action, code: confirm_legal_advice, due: confirmation_due_on, occasion: advice_panel_on}
    rule:
      due_date:
        from: [{fact: advice_panel_on, offset: 0 calendar_days}]
        returns: {due: confirmation_due_on}
