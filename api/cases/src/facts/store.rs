//! Stores facts set on cases by name, for information that the statutory return does not contain.
//!
//! Table `case_facts`: one row per name, with the latest value. Earlier values are in the audit log.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use permanence_core::{CouncilCode, FactName};
use permanence_store::ids::CaseId;
use permanence_store::keyed::Update;
use permanence_store::schema::case_facts;
use permanence_store::{Conn, Row as _, StoreError, Tx, of_cases, on, row};

use super::record::CaseFact;

row! {
    CaseFact in case_facts {
        key { case_id, name }
        fields { value, dated_on, source, note, recorded_at, version, withdrawn_on }
    }
}

/// Returns the fact with this name if it was set, also if it was withdrawn since.
pub async fn case_fact_get(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    name: &FactName,
) -> Result<Option<CaseFact>, StoreError> {
    let stored = case_facts::table.find((council.as_str(), case_id, name.as_str()));
    Ok(on!(conn, get_result(stored.select(CaseFact::as_select()))).optional()?)
}

/// Lists the withdrawn facts of several cases.
pub async fn case_fact_list_withdrawn(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CaseFact>, StoreError> {
    let withdrawn = case_facts::table.filter(case_facts::withdrawn_on.is_not_null());
    Ok(of_cases!(conn, council, cases, case_facts, withdrawn.select(CaseFact::as_select())))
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
    let count = if before == 0 {
        let row = CaseFact::insertion(council, &said)?;
        let insert = diesel::insert_into(case_facts::table).values(row);
        on!(tx, execute(insert.on_conflict_do_nothing()))?
    } else {
        let stored = case_facts::table
            .find((council.as_str(), said.case_id, said.name.as_str()))
            .filter(case_facts::version.eq(before));
        on!(tx, execute(diesel::update(stored).set(CaseFact::changes(&said)?)))?
    };
    Ok((count == 1).then_some(said))
}

/// Stores a fact. A new fact is passed with version 0.
impl Update<Self> for CaseFact {
    async fn update(
        self,
        tx: &mut Tx,
        council: &CouncilCode,
        _: DateTime<Utc>,
    ) -> Result<Option<Self>, StoreError> {
        case_fact_put_in_txn(tx, council, self).await
    }
}
