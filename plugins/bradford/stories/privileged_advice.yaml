title: Legal advice is read by those whom the policy names
steps:
- day: 2026-03-02
- include: a_year_with_parents
- panel_administrator createSitting: { heldOn: 2026-03-10, startTime: "13:00" }
- social_worker createBooking: { requestType: care_order_discharge, requestedBy: social_worker }
- legal_adviser recordLegalAdvice: { givenBy: local_authority_lawyer, kind: advice_at_meeting, advice: The order can end. }
  has: { onBehalf: [] }
- panel_administrator listLegalAdvice:
  gives: &advice { BRA-RECORD-03: { advice: The order can end. } }
- social_worker listLegalAdvice:
  gives: *advice
- team_manager listLegalAdvice:
  gives: *advice
- team_manager/tm-2@north listLegalAdvice:
  status: 404
- independent_reviewing_officer listLegalAdvice:
  refused: { BRA-RECORD-03: privileged }
- panel_administrator appointMember: { role: iro_manager, name: Kit Harrow, personRef: independent_reviewing_officer, toOn: 2026-03-09 }
- independent_reviewing_officer listLegalAdvice:
  clears: [BRA-RECORD-03]
- panel_member listLegalAdvice:
  status: 404
- panel_administrator appointMember: { role: court_consultant, name: Ellis Marlow, personRef: panel_member }
- panel_member listLegalAdvice:
  gives: *advice
- day: 2026-03-10T17:00
- panel_administrator draftMinutes:
- panel_administrator getMinutesPage: { part: restricted }
  says: [The order can end.]
- panel_administrator getMinutesPage:
  omits: [The order can end.]
- independent_reviewing_officer getMinutesPage: { part: restricted }
  omits: [The order can end.]
