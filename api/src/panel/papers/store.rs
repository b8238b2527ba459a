//! Stores the papers submitted for bookings.
//!
//! Table `paperwork`: type, time of receipt and approvals. The documents themselves stay in the council's own system.

use chrono::NaiveDate;
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::Paper;
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{BookingId, CaseId, PaperworkId};
use crate::store::keyed::{keep_changed, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::paperwork;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = paperwork, treat_none_as_null = true, primary_key(council, id))]
struct PaperRow {
    council: String,
    id: PaperworkId,
    booking_id: BookingId,
    case_id: CaseId,
    document: String,
    received_at: Moment,
    submitted_by: Option<String>,
    approvals: Document,
    contents: Document,
    details: Document,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    withdrawn_on: Option<NaiveDate>,
}

/// Inserts a new paper.
pub async fn paper_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    paper: &Paper,
) -> Result<(), StoreError> {
    let row = PaperRow::of(council, paper)?;
    on!(tx, execute(Prepared(diesel::insert_into(paperwork::table).values(&row))))?;
    Ok(())
}

/// Returns the paper with this id, also if it was withdrawn.
pub async fn paper_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: PaperworkId,
) -> Result<Option<Paper>, StoreError> {
    let row = row_by_id!(conn, paperwork, PaperRow, council, id);
    row.map(Paper::try_from).transpose()
}

/// Updates a paper if its `version` is still the stored one. Returns it with its new version, or `None` if another request
/// changed it first.
pub async fn paper_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    paper: Paper,
) -> Result<Option<Paper>, StoreError> {
    let kept = keep_changed!(tx, paperwork, council, paper => PaperRow::of(council, &paper)?);
    Ok(kept)
}

/// Lists the papers of a booking that were not withdrawn, in the order in which they were recorded.
pub async fn paper_list_of_booking(
    conn: &mut Conn,
    council: &CouncilCode,
    booking_id: BookingId,
) -> Result<Vec<Paper>, StoreError> {
    let rows: Vec<PaperRow> = on!(
        conn,
        load(
            paperwork::table
                .filter(paperwork::council.eq(council.as_str()))
                .filter(paperwork::booking_id.eq(booking_id))
                .filter(paperwork::withdrawn_on.is_null())
                .order(paperwork::id.asc())
                .select(PaperRow::as_select())
        )
    )?;
    rows.into_iter().map(Paper::try_from).collect()
}

/// Lists all papers of several bookings, grouped by booking.
pub async fn paper_list_for_bookings(
    conn: &mut Conn,
    council: &CouncilCode,
    bookings: &[BookingId],
) -> Result<Vec<Paper>, StoreError> {
    let mut papers = Vec::new();
    for chunk in bookings.chunks(1_000) {
        let rows: Vec<PaperRow> = on!(
            conn,
            load(
                paperwork::table
                    .filter(paperwork::council.eq(council.as_str()))
                    .filter(paperwork::booking_id.eq_any(chunk))
                    .filter(paperwork::withdrawn_on.is_null())
                    .order((paperwork::booking_id.asc(), paperwork::id.asc()))
                    .select(PaperRow::as_select())
            )
        )?;
        for row in rows {
            papers.push(Paper::try_from(row)?);
        }
    }
    Ok(papers)
}

impl PaperRow {
    fn of(council: &CouncilCode, paper: &Paper) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: paper.id,
            booking_id: paper.booking_id,
            case_id: paper.case_id,
            document: paper.document.to_string(),
            received_at: Moment::new(paper.received_at),
            submitted_by: paper.submitted_by.clone(),
            approvals: Document::of(&paper.approvals)?,
            contents: Document::of(&paper.contents)?,
            details: Document::of(&paper.details)?,
            version: paper.version,
            created_at: Moment::new(paper.created_at),
            updated_at: Moment::new(paper.updated_at),
            withdrawn_on: paper.withdrawn_on,
        })
    }
}

impl TryFrom<PaperRow> for Paper {
    type Error = StoreError;

    fn try_from(row: PaperRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            booking_id: row.booking_id,
            case_id: row.case_id,
            document: code(row.document)?,
            received_at: row.received_at.utc(),
            submitted_by: row.submitted_by,
            approvals: row.approvals.read()?,
            contents: row.contents.read()?,
            details: row.details.read()?,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            withdrawn_on: row.withdrawn_on,
        })
    }
}
