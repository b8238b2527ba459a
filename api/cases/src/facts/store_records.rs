//! Reads the papers, advice, follow-ups, tracker entries and exception reports about children, as a rulebook names them.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::contract::record::{Record, RecordKind, day};
use permanence_core::panel::{FollowUpDetails, FollowUpState};
use permanence_service::fact_sheet::local_day;
use permanence_service::records::RecordIds;
use permanence_store::ids::{BookingId, CaseId};
use permanence_store::schema::{
    exception_reports, follow_ups, legal_advice, paperwork, tracker_entries,
};
use permanence_store::{Conn, Document, Moment, StoreError, among, on};
use serde_json::Value;

use super::store_stated::{Found, object};

pub(super) async fn papers(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<(), StoreError> {
    type Row = (CaseId, BookingId, String, Moment, Document, Document, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            paperwork::table
                .filter(paperwork::council.eq(council.as_str()))
                .filter(among!(paperwork::case_id, cases))
                .filter(paperwork::withdrawn_on.is_null())
                .order(paperwork::id.asc())
                .select((
                    paperwork::case_id,
                    paperwork::booking_id,
                    paperwork::document,
                    paperwork::received_at,
                    paperwork::approvals,
                    paperwork::contents,
                    paperwork::updated_at,
                ))
        )
    )?;
    for (case, booking, document, received_at, approvals, contents, at) in rows {
        let record = Record::new(RecordKind::Paper, local_day(received_at.utc()))
            .with("document", document)
            .with("approved_by", approvals.0)
            .with("contents", contents.0);
        found.record(case, Some(booking), at, record);
    }
    Ok(())
}

/// The text of the advice and the reason for remote advice are privileged. They are left out, so that a draft cannot test them.
pub(super) async fn advice(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<(), StoreError> {
    type Row = (CaseId, Option<BookingId>, String, NaiveDate, Document, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            legal_advice::table
                .filter(legal_advice::council.eq(council.as_str()))
                .filter(among!(legal_advice::case_id, cases))
                .order(legal_advice::id.asc())
                .select((
                    legal_advice::case_id,
                    legal_advice::booking_id,
                    legal_advice::given_by,
                    legal_advice::given_on,
                    legal_advice::details,
                    legal_advice::updated_at,
                ))
        )
    )?;
    for (case, booking, given_by, given_on, details, at) in rows {
        let record = Record::new(RecordKind::LegalAdvice, given_on).with("given_by", given_by);
        let mut content = object(details);
        content.retain(|name, _| matches!(name.as_str(), "kind" | "confirmedOn"));
        found.record(case, booking, at, record.with_content(content));
    }
    Ok(())
}

/// The completed follow-ups, and the approvals of minutes.
pub(super) async fn completions(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<(), StoreError> {
    type Days = (Option<NaiveDate>, Option<NaiveDate>);
    type Row = (Option<CaseId>, Option<BookingId>, String, String, Days, Document, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            follow_ups::table
                .filter(follow_ups::council.eq(council.as_str()))
                .filter(among!(follow_ups::case_id, cases))
                .filter(follow_ups::status.ne(FollowUpState::Cancelled.as_str()))
                .order(follow_ups::id.asc())
                .select((
                    follow_ups::case_id,
                    follow_ups::booking_id,
                    follow_ups::kind,
                    follow_ups::code,
                    (follow_ups::due_on, follow_ups::completed_on),
                    follow_ups::details,
                    follow_ups::updated_at,
                ))
        )
    )?;
    for (case, booking, kind, code, (due_on, completed_on), details, at) in rows {
        let Some(case) = case else { continue };
        let details: FollowUpDetails<RecordIds> = details.read().unwrap_or_default();
        if let (Some(true), None, Some(booking), Some(due_on)) =
            (details.set_by_panel, completed_on, booking, due_on)
        {
            found.open_action(booking, due_on);
        }
        if let Some(on) = details.approved_by_chair_on {
            found.record(case, booking, at, Record::new(RecordKind::MinutesApproval, on));
        }
        if let Some(on) = completed_on {
            let record = Record::new(RecordKind::FollowUp, on)
                .with("kind", kind)
                .with("code", code)
                .with("sent_to", details.sent_to)
                .with_content(details.draft.map(|draft| draft.facts).unwrap_or_default());
            found.record(case, booking, at, record);
        }
    }
    Ok(())
}

pub(super) async fn trackers(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<(), StoreError> {
    type Entry = (CaseId, String, Option<String>, NaiveDate, Option<String>, Option<NaiveDate>);
    let rows: Vec<(Entry, Document, Document, Document, Moment, Moment)> = on!(
        conn,
        load(
            tracker_entries::table
                .filter(tracker_entries::council.eq(council.as_str()))
                .filter(among!(tracker_entries::case_id, cases))
                .order(tracker_entries::id.asc())
                .select((
                    (
                        tracker_entries::case_id,
                        tracker_entries::tracker,
                        tracker_entries::section,
                        tracker_entries::joined_on,
                        tracker_entries::added_by,
                        tracker_entries::left_on,
                    ),
                    tracker_entries::content,
                    tracker_entries::feedback,
                    tracker_entries::moves,
                    tracker_entries::created_at,
                    tracker_entries::updated_at,
                ))
        )
    )?;
    for (entry, content, feedback, moves, created_at, at) in rows {
        let (case, tracker, section, joined_on, added_by, left_on) = entry;
        let new = |kind: RecordKind, on: NaiveDate| Record::new(kind, on).with("tracker", &tracker);
        for (on, given) in dated(&feedback.0, "givenOn") {
            let record = new(RecordKind::TrackerFeedback, on)
                .with("section", &section)
                .with("given_by", given.get("givenBy"));
            found.record(case, None, at, record);
        }
        for (on, moved) in dated(&moves.0, "movedOn") {
            let record = new(RecordKind::TrackerMove, on)
                .with("from_section", moved.get("fromSection"))
                .with("to_section", moved.get("toSection"))
                .with("meeting_on", moved.get("meetingOn"));
            found.record(case, None, at, record);
        }
        // A move replaces `joined_on` with the day on which the child joined the new section.
        let days =
            dated(&moves.0, "movedOn").map(|(on, _)| on).chain([local_day(created_at.utc())]);
        let record = new(RecordKind::TrackerEntry, days.fold(joined_on, NaiveDate::min))
            .with("section", &section)
            .with("added_by", added_by)
            .with("left_on", left_on)
            .with_content(object(content));
        found.record(case, None, at, record);
    }
    Ok(())
}

pub(super) async fn reports(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Found,
) -> Result<(), StoreError> {
    type Row = (CaseId, String, Document, NaiveDate, Option<NaiveDate>, String, Document, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            exception_reports::table
                .filter(exception_reports::council.eq(council.as_str()))
                .filter(among!(exception_reports::case_id, cases))
                .order(exception_reports::id.asc())
                .select((
                    exception_reports::case_id,
                    exception_reports::code,
                    exception_reports::clauses,
                    exception_reports::as_of,
                    exception_reports::accepted_until,
                    exception_reports::status,
                    exception_reports::signatures,
                    exception_reports::updated_at,
                ))
        )
    )?;
    for (case, code, clauses, as_of, accepted_until, status, signatures, at) in rows {
        let signatures = signatures.0.as_array().into_iter().flatten();
        let signatures = signatures.filter(|it| it.get("setAside") != Some(&Value::Bool(true)));
        let signed_by: Vec<&Value> = signatures.clone().filter_map(|it| it.get("role")).collect();
        let moments = signatures.filter_map(|it| it.get("signedAt")?.as_str()?.parse().ok());
        let is_signed_off = status == "signed_off";
        let record = Record::new(RecordKind::ExceptionReport, as_of)
            .with("code", code)
            .with("clauses", clauses.0)
            .with("accepted_until", accepted_until)
            .with("approved_by", signed_by)
            .with("signed_off_on", moments.map(local_day).max().filter(|_| is_signed_off));
        found.record(case, None, at, record);
    }
    Ok(())
}

/// The items of a stored list, each with the day under `member`.
fn dated<'a>(list: &'a Value, member: &'a str) -> impl Iterator<Item = (NaiveDate, &'a Value)> {
    let items = list.as_array().into_iter().flatten();
    items.filter_map(move |item| Some((day(item.get(member)?)?, item)))
}
