//! Stores facts set on cases by name, for information that the statutory return does not contain.
//!
//! Table `case_facts`: one row per name, with the latest value. Earlier values are in the audit log.

use chrono::NaiveDate;
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{CouncilCode, FactName};

use super::record::CaseFact;
use crate::store::conn::on;
use crate::store::ids::CaseId;
use crate::store::schema::case_facts;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = case_facts, treat_none_as_null = true, primary_key(council, case_id, name))]
struct CaseFactRow {
    council: String,
    case_id: CaseId,
    name: String,
    value: Document,
    dated_on: Option<NaiveDate>,
    source: String,
    note: Option<String>,
    recorded_at: Moment,
    version: i64,
    withdrawn_on: Option<NaiveDate>,
}

/// Returns the fact with this name if it was set, also if it was withdrawn since.
pub async fn case_fact_get(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    name: &FactName,
) -> Result<Option<CaseFact>, StoreError> {
    let row: Option<CaseFactRow> = on!(
        conn,
        get_result(
            case_facts::table
                .find((council.as_str(), case_id, name.as_str()))
                .select(CaseFactRow::as_select())
        )
    )
    .optional()?;
    row.map(CaseFact::try_from).transpose()
}

/// Lists the facts of a case, sorted by name.
pub async fn case_fact_list(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    after: Option<&FactName>,
    limit: i64,
) -> Result<Vec<CaseFact>, StoreError> {
    let after = after.map_or("", FactName::as_str);
    let rows: Vec<CaseFactRow> = on!(
        conn,
        load(
            case_facts::table
                .filter(case_facts::council.eq(council.as_str()))
                .filter(case_facts::case_id.eq(case_id))
                .filter(case_facts::withdrawn_on.is_null())
                .filter(case_facts::name.gt(after))
                .order(case_facts::name.asc())
                .limit(limit)
                .select(CaseFactRow::as_select())
        )
    )?;
    rows.into_iter().map(CaseFact::try_from).collect()
}

/// Lists all facts of several cases, grouped by case.
pub async fn case_fact_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CaseFact>, StoreError> {
    let mut facts = Vec::new();
    for chunk in cases.chunks(1_000) {
        let rows: Vec<CaseFactRow> = on!(
            conn,
            load(
                case_facts::table
                    .filter(case_facts::council.eq(council.as_str()))
                    .filter(case_facts::case_id.eq_any(chunk))
                    .filter(case_facts::withdrawn_on.is_null())
                    .order((case_facts::case_id.asc(), case_facts::name.asc()))
                    .select(CaseFactRow::as_select())
            )
        )?;
        for row in rows {
            facts.push(CaseFact::try_from(row)?);
        }
    }
    Ok(facts)
}

/// Stores a fact if its `version` is still the stored one (0 for a new fact). Returns it with its new version, or
/// `None` if another request changed it first.
///
/// # Errors
/// [`StoreError::MissingReference`] if the case does not exist, or any database error.
pub async fn case_fact_put_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    fact: CaseFact,
) -> Result<Option<CaseFact>, StoreError> {
    let before = fact.version;
    let said = CaseFact { version: before + 1, ..fact };
    let row = CaseFactRow::of(council, &said);
    let count = if before == 0 {
        on!(
            tx,
            execute(diesel::insert_into(case_facts::table).values(&row).on_conflict_do_nothing())
        )?
    } else {
        let stored = case_facts::table
            .find((council.as_str(), said.case_id, said.name.as_str()))
            .filter(case_facts::version.eq(before));
        on!(tx, execute(diesel::update(stored).set(&row)))?
    };
    Ok((count == 1).then_some(said))
}

impl CaseFactRow {
    fn of(council: &CouncilCode, fact: &CaseFact) -> Self {
        Self {
            council: council.to_string(),
            case_id: fact.case_id,
            name: fact.name.to_string(),
            value: Document(fact.value.clone()),
            dated_on: fact.dated_on,
            source: fact.source.clone(),
            note: fact.note.clone(),
            recorded_at: Moment::new(fact.recorded_at),
            version: fact.version,
            withdrawn_on: fact.withdrawn_on,
        }
    }
}

impl TryFrom<CaseFactRow> for CaseFact {
    type Error = StoreError;

    fn try_from(row: CaseFactRow) -> Result<Self, StoreError> {
        Ok(Self {
            case_id: row.case_id,
            name: FactName::new(row.name).map_err(|_| StoreError::Corrupt("a fact's name"))?,
            value: row.value.0,
            dated_on: row.dated_on,
            source: row.source,
            note: row.note,
            recorded_at: row.recorded_at.utc(),
            version: row.version,
            withdrawn_on: row.withdrawn_on,
        })
    }
}
