//! Sums up the problems of a council's latest imports of files, for the operator's alerts and for import reports.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_returns::format::Table;
use permanence_store::ids::ImportId;
use permanence_store::{Conn, Store, StoreError};
use serde::Deserialize as _;

use crate::record::{Import, ImportIssue};
use crate::service::ImportResult;
use crate::store::import_list_ended;
use crate::store_issues::{
    import_issue_count_of_cases, import_issue_list_general, import_issue_totals,
};
use crate::summary::{Shortfall, needs_confirmation};

/// Maximum number of imports that are read, and of issues for each.
const LIMIT: i64 = 20;

pub struct Outcome {
    pub import: Import,
    pub shortfall: Shortfall,
    /// The errors and warnings about the whole import.
    pub general: Vec<ImportIssue>,
    /// The number of children whose worker is a name or a registration number that no person has.
    pub unknown_workers: i64,
}

/// Returns the outcome of the latest import that ended after `since`.
/// If that import had only the council's own tables, the outcome of the latest import with children follows.
pub async fn outcomes(
    store: &Store,
    council: &CouncilCode,
    since: DateTime<Utc>,
) -> Result<Vec<Outcome>, StoreError> {
    let council = council.clone();
    let read = async move |conn: &mut Conn| {
        let mut outcomes = Vec::new();
        for import in import_list_ended(conn, &council, since, LIMIT).await? {
            let (id, has_children) = (import.id, has_children(&import));
            if has_children || outcomes.is_empty() {
                outcomes.push(Outcome {
                    import,
                    shortfall: add_up(import_issue_totals(conn, &council, id).await?),
                    general: import_issue_list_general(conn, &council, id, LIMIT).await?,
                    unknown_workers: import_issue_count_of_cases(
                        conn,
                        &council,
                        id,
                        "person_unknown",
                    )
                    .await?,
                });
            }
            if has_children {
                break;
            }
        }
        Ok(outcomes)
    };
    store.list(read).await
}

/// Whether an import had a return or list of children. A failed import has no result, so it is assumed to have had one.
fn has_children(import: &Import) -> bool {
    let sections = ImportResult::deserialize(&import.result).unwrap_or_default().sections;
    import.problem.is_some()
        || sections.iter().filter_map(|it| it.table).any(|it| !Table::PLAIN.contains(&it))
}

type Totals = Vec<(String, String, String, i64)>;

async fn totals(store: &Store, council: &CouncilCode, id: ImportId) -> Result<Totals, StoreError> {
    let council = council.clone();
    store.list(async move |conn: &mut Conn| import_issue_totals(conn, &council, id).await).await
}

pub(crate) async fn shortfall(
    store: &Store,
    council: &CouncilCode,
    id: ImportId,
) -> Result<Shortfall, StoreError> {
    Ok(add_up(totals(store, council, id).await?))
}

/// The rule ids of an import's issues that sending it again with `confirm` would resolve.
pub(crate) async fn rules_to_confirm(
    store: &Store,
    council: &CouncilCode,
    id: ImportId,
) -> Result<BTreeSet<String>, StoreError> {
    let totals = totals(store, council, id).await?.into_iter();
    Ok(totals
        .filter(|(_, action, rule, _)| needs_confirmation(action, rule))
        .map(|it| it.2)
        .collect())
}

fn add_up(totals: Totals) -> Shortfall {
    let mut shortfall = Shortfall::default();
    for (severity, action, rule, count) in totals {
        shortfall.add([&severity, &action, &rule], usize::try_from(count).unwrap_or_default());
    }
    shortfall
}
