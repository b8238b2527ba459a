//! Stores facts from lists of other sources, each with the date for which the list reports them.
//!
//! Table `source_facts`: one row per case and list. A later extract of the list replaces the row; earlier ones are in
//! the audit log.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;
use permanence_core::care::Teller;

use super::record::ListedFacts;
use crate::store::conn::on;
use crate::store::ids::CaseId;
use crate::store::schema::source_facts;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable)]
#[diesel(table_name = source_facts)]
struct ListedFactsRow {
    council: String,
    case_id: CaseId,
    source: String,
    list: String,
    known_on: NaiveDate,
    facts: Document,
    file: String,
    line: i64,
    version: i64,
    recorded_at: Moment,
}

/// Lists the facts from all lists for several cases, grouped by case.
pub async fn source_facts_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<ListedFacts>, StoreError> {
    let mut lists = Vec::new();
    for chunk in cases.chunks(1_000) {
        let rows: Vec<ListedFactsRow> = on!(
            conn,
            load(
                source_facts::table
                    .filter(source_facts::council.eq(council.as_str()))
                    .filter(source_facts::case_id.eq_any(chunk))
                    .order((
                        source_facts::case_id.asc(),
                        source_facts::source.asc(),
                        source_facts::list.asc()
                    ))
                    .select(ListedFactsRow::as_select())
            )
        )?;
        for row in rows {
            lists.push(ListedFacts::try_from(row)?);
        }
    }
    Ok(lists)
}

/// Replaces the rows of the same cases and lists.
///
/// # Errors
/// [`StoreError::MissingReference`] if a case does not exist, or any database error.
pub async fn source_facts_replace_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    lists: &[ListedFacts],
) -> Result<(), StoreError> {
    for chunk in lists.chunks(1_000) {
        let mut names: Vec<(&str, &str)> =
            chunk.iter().map(|list| (list.source.as_str(), list.list.as_str())).collect();
        names.sort_unstable();
        names.dedup();
        for (source, list) in names {
            let of_list: Vec<CaseId> = chunk
                .iter()
                .filter(|it| (it.source.as_str(), it.list.as_str()) == (source, list))
                .map(|it| it.case_id)
                .collect();
            let old = source_facts::table
                .filter(source_facts::council.eq(council.as_str()))
                .filter(source_facts::case_id.eq_any(&of_list))
                .filter(source_facts::source.eq(source).and(source_facts::list.eq(list)));
            on!(tx, execute(diesel::delete(old)))?;
        }
        let rows = chunk.iter().map(|list| ListedFactsRow::of(council, list));
        let rows: Vec<ListedFactsRow> = rows.collect::<Result<_, _>>()?;
        on!(tx, execute(diesel::insert_into(source_facts::table).values(&rows)))?;
    }
    Ok(())
}

impl ListedFactsRow {
    fn of(council: &CouncilCode, list: &ListedFacts) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            case_id: list.case_id,
            source: list.source.as_str().to_owned(),
            list: list.list.clone(),
            known_on: list.known_on,
            facts: Document(serde_json::to_value(&list.facts)?),
            file: list.file.clone(),
            line: list.line,
            version: list.version,
            recorded_at: Moment::new(list.recorded_at),
        })
    }
}

impl TryFrom<ListedFactsRow> for ListedFacts {
    type Error = StoreError;

    fn try_from(row: ListedFactsRow) -> Result<Self, StoreError> {
        Ok(Self {
            case_id: row.case_id,
            source: Teller::of(&row.source),
            list: row.list,
            known_on: row.known_on,
            facts: serde_json::from_value(row.facts.0)?,
            file: row.file,
            line: row.line,
            version: row.version,
            recorded_at: row.recorded_at.utc(),
        })
    }
}
