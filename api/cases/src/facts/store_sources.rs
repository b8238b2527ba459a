//! Stores facts from lists of other sources, each with the date for which the list reports them.
//!
//! Table `source_facts`: one row per case and list. A later extract of the list replaces the row; earlier ones are in
//! the audit log.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use diesel::upsert::excluded;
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
    use source_facts::{facts, file, known_on, line, recorded_at, version};
    let replaced = || {
        (
            known_on.eq(excluded(known_on)),
            facts.eq(excluded(facts)),
            file.eq(excluded(file)),
            line.eq(excluded(line)),
            version.eq(excluded(version)),
            recorded_at.eq(excluded(recorded_at)),
        )
    };
    for chunk in lists.chunks(1_000) {
        let rows = chunk.iter().map(|list| ListedFacts::insertion(council, list));
        let rows: Vec<_> = rows.collect::<Result<_, _>>()?;
        let insert = diesel::insert_into(source_facts::table).values(rows);
        // A conflict is found by the key. Without statistics, PostgreSQL would read all rows of the council for a `DELETE`.
        let upsert = insert.on_conflict(source_facts::table.primary_key()).do_update();
        on!(tx, execute(upsert.set(replaced())))?;
    }
    Ok(())
}

/// Stores the facts of a list, without checking the stored version. A new list is passed with version 0.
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
