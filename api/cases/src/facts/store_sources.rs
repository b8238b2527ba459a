//! Stores facts from lists of other sources, each with the date for which the list reports them.
//!
//! Table `source_facts`: one row per case and list. A later extract of the list replaces the row; earlier ones are in
//! the audit log.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_store::keyed::Update;
use permanence_store::schema::source_facts;
use permanence_store::{Row as _, StoreError, Tx, on, row};

use super::record::ListedFacts;

row! {
    ListedFacts in source_facts {
        key { case_id, source, list }
        fields { known_on, facts, file, line, version, recorded_at }
    }
    of_cases source_facts_list_for_cases(by case_id, source, list);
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
        let cases = chunk.iter().map(|it| ((it.source.as_str(), it.list.as_str()), it.case_id));
        for ((source, list), of_list) in cases.into_group_map().into_iter().sorted() {
            let old = source_facts::table
                .filter(source_facts::council.eq(council.as_str()))
                .filter(source_facts::case_id.eq_any(&of_list))
                .filter(source_facts::source.eq(source).and(source_facts::list.eq(list)));
            on!(tx, execute(diesel::delete(old)))?;
        }
        let rows = chunk.iter().map(|list| ListedFacts::insertion(council, list));
        let rows: Vec<_> = rows.collect::<Result<_, _>>()?;
        on!(tx, execute(diesel::insert_into(source_facts::table).values(rows)))?;
    }
    Ok(())
}

/// A new list has the version 0. The stored list is replaced without a check of its version.
impl Update<Self> for ListedFacts {
    async fn update(
        self,
        tx: &mut Tx,
        council: &CouncilCode,
        _: DateTime<Utc>,
    ) -> Result<Option<Self>, StoreError> {
        let list = Self { version: self.version + 1, ..self };
        source_facts_replace_in_txn(tx, council, std::slice::from_ref(&list)).await?;
        Ok(Some(list))
    }
}
