//! Reads the forms, bookings and decisions from which facts about children follow.

use chrono::NaiveDate;
use diesel::{BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::panel::{BookingStatus, DecisionDetails, DecisionKind};
use permanence_service::records::RecordIds;
use permanence_store::columns::code;
use permanence_store::ids::{BookingId, CaseId};
use permanence_store::schema::{bookings, decisions, form_submissions, sittings};
use permanence_store::{Conn, Document, Moment, StoreError, on};
use serde_json::Value;

use super::stated::{Completed, Heard, Outcome, Stated};

/// Number of cases in one query.
const CASES: usize = 1_000;

/// Lists the records of several cases, each with its case.
pub async fn stated_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<(CaseId, Stated)>, StoreError> {
    let mut found = Vec::new();
    for chunk in cases.chunks(CASES) {
        forms(conn, council, chunk, &mut found).await?;
        hearings(conn, council, chunk, &mut found).await?;
        outcomes(conn, council, chunk, &mut found).await?;
    }
    Ok(found)
}

async fn forms(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Vec<(CaseId, Stated)>,
) -> Result<(), StoreError> {
    let rows: Vec<(Option<CaseId>, Document, Moment)> = on!(
        conn,
        load(
            form_submissions::table
                .filter(form_submissions::council.eq(council.as_str()))
                .filter(form_submissions::case_id.eq_any(cases))
                .order(form_submissions::id.asc())
                .select((
                    form_submissions::case_id,
                    form_submissions::content,
                    form_submissions::updated_at,
                ))
        )
    )?;
    for (case_id, content, at) in rows {
        let (Some(case_id), Value::Object(content)) = (case_id, content.0) else { continue };
        found.push((case_id, Stated::Form(Completed { at: at.utc(), content })));
    }
    Ok(())
}

async fn hearings(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Vec<(CaseId, Stated)>,
) -> Result<(), StoreError> {
    type Row = (CaseId, BookingId, String, String, NaiveDate, String, NaiveDate, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            bookings::table
                .inner_join(
                    sittings::table.on(sittings::council
                        .eq(bookings::council)
                        .and(sittings::id.eq(bookings::sitting_id)))
                )
                .filter(bookings::council.eq(council.as_str()))
                .filter(bookings::case_id.eq_any(cases))
                .order(bookings::id.asc())
                .select((
                    bookings::case_id,
                    bookings::id,
                    bookings::request_type,
                    bookings::status,
                    bookings::booked_on,
                    sittings::panel,
                    sittings::held_on,
                    bookings::updated_at,
                ))
        )
    )?;
    for (case_id, id, request_type, status, booked_on, panel, held_on, at) in rows {
        let status = BookingStatus::from_code(&status)
            .ok_or(StoreError::Corrupt("the status of a booking"))?;
        if matches!(status, BookingStatus::Listed | BookingStatus::Decided) {
            let (request_type, panel) = (code(request_type)?, code(panel)?);
            let heard = Heard { id, request_type, panel, booked_on, held_on, at: at.utc() };
            found.push((case_id, Stated::Booking(heard)));
        }
    }
    Ok(())
}

async fn outcomes(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    found: &mut Vec<(CaseId, Stated)>,
) -> Result<(), StoreError> {
    type Row = (CaseId, Option<BookingId>, String, String, NaiveDate, Document, Moment);
    let rows: Vec<Row> = on!(
        conn,
        load(
            decisions::table
                .filter(decisions::council.eq(council.as_str()))
                .filter(decisions::case_id.eq_any(cases))
                .filter(decisions::withdrawn_on.is_null())
                .filter(decisions::recommends.eq(false))
                .order(decisions::id.asc())
                .select((
                    decisions::case_id,
                    decisions::booking_id,
                    decisions::kind,
                    decisions::outcome,
                    decisions::decided_on,
                    decisions::details,
                    decisions::updated_at,
                ))
        )
    )?;
    for (case_id, booking_id, kind, outcome, decided_on, details, at) in rows {
        // Reading the decision itself reports damaged details; here they must not stop the list of a whole council.
        let details: DecisionDetails<RecordIds> = details.read().unwrap_or_default();
        let outcome = Outcome {
            booking_id,
            outside_panel: kind == DecisionKind::Urgent.as_str(),
            outcome: code(outcome)?,
            decided_on,
            request_type: details.request_type,
            at: at.utc(),
        };
        found.push((case_id, Stated::Decision(outcome)));
    }
    Ok(())
}
