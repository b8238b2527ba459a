//! Stores legal advice on a case, with or without a booking.
//!
//! Table `legal_advice`. The text is legally privileged; the services control access to it.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _, SelectableHelper as _};
use permanence_core::CouncilCode;

use super::record::LegalAdvice;
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{BookingId, CaseId, LegalAdviceId};
use crate::store::keyed::page_by_id;
use crate::store::prepared::Prepared;
use crate::store::schema::legal_advice;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = legal_advice, treat_none_as_null = true, primary_key(council, id))]
struct LegalAdviceRow {
    council: String,
    id: LegalAdviceId,
    case_id: CaseId,
    booking_id: Option<BookingId>,
    given_by: String,
    given_on: NaiveDate,
    advice: Option<String>,
    details: Document,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// Inserts new legal advice.
pub async fn legal_advice_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    legal_advice: &LegalAdvice,
) -> Result<(), StoreError> {
    let row = LegalAdviceRow::of(council, legal_advice)?;
    on!(tx, execute(Prepared(diesel::insert_into(legal_advice::table).values(&row))))?;
    Ok(())
}

/// Lists all legal advice on a case, oldest first.
pub async fn legal_advice_list_of_case(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<LegalAdvice>, StoreError> {
    let rows: Vec<LegalAdviceRow> = on!(
        conn,
        load(
            legal_advice::table
                .filter(legal_advice::council.eq(council.as_str()))
                .filter(legal_advice::case_id.eq(case_id))
                .order(legal_advice::id.asc())
                .select(LegalAdviceRow::as_select())
        )
    )?;
    rows.into_iter().map(LegalAdvice::try_from).collect()
}

/// Lists all legal advice on a booking, oldest first.
pub async fn legal_advice_list_of_booking(
    conn: &mut Conn,
    council: &CouncilCode,
    booking_id: BookingId,
) -> Result<Vec<LegalAdvice>, StoreError> {
    let rows: Vec<LegalAdviceRow> = on!(
        conn,
        load(
            legal_advice::table
                .filter(legal_advice::council.eq(council.as_str()))
                .filter(legal_advice::booking_id.eq(booking_id))
                .order(legal_advice::id.asc())
                .select(LegalAdviceRow::as_select())
        )
    )?;
    rows.into_iter().map(LegalAdvice::try_from).collect()
}

/// Returns a page of the legal advice on a booking, oldest first.
pub async fn legal_advice_page_of_booking(
    conn: &mut Conn,
    council: &CouncilCode,
    booking_id: BookingId,
    after: Option<LegalAdviceId>,
    limit: i64,
) -> Result<Vec<LegalAdvice>, StoreError> {
    let rows: Vec<LegalAdviceRow> = on!(
        conn,
        load(
            page_by_id!(legal_advice, LegalAdviceRow, council, after, limit)
                .filter(legal_advice::booking_id.eq(booking_id))
        )
    )?;
    rows.into_iter().map(LegalAdvice::try_from).collect()
}

impl LegalAdviceRow {
    fn of(council: &CouncilCode, legal_advice: &LegalAdvice) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: legal_advice.id,
            case_id: legal_advice.case_id,
            booking_id: legal_advice.booking_id,
            given_by: legal_advice.given_by.to_string(),
            given_on: legal_advice.given_on,
            advice: legal_advice.advice.clone(),
            details: Document::of(&legal_advice.details)?,
            version: legal_advice.version,
            created_at: Moment::new(legal_advice.created_at),
            updated_at: Moment::new(legal_advice.updated_at),
        })
    }
}

impl TryFrom<LegalAdviceRow> for LegalAdvice {
    type Error = StoreError;

    fn try_from(row: LegalAdviceRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            case_id: row.case_id,
            booking_id: row.booking_id,
            given_by: code(row.given_by)?,
            given_on: row.given_on,
            advice: row.advice,
            details: row.details.read()?,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
