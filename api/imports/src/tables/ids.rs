//! Detects a row of decisions or actions whose `id` was imported for another child before.
//! Storing it would give the record to both children.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_panel::tasks::own::IMPORTED_ROW;
use permanence_returns::format::Table;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{Conn, Document, StoreError};
use serde_json::Value;

use super::decisions::ROW_ID;
use super::row::Row;
use super::store::unbooked_details;

/// The stored decisions and tasks, with their cases, by table and row id. Withdrawn and cancelled records are left out.
#[derive(Debug, Default)]
pub(crate) struct RowIds(HashMap<(Table, String), Vec<(CaseId, AnyId)>>);

impl RowIds {
    pub(crate) async fn load(conn: &mut Conn, council: &CouncilCode) -> Result<Self, StoreError> {
        let (decided, tasks) = unbooked_details(conn, council).await?;
        let mut ids = Self::default();
        let mut add = |table, id: Option<&Value>, case: Option<CaseId>, record| {
            if let Some((id, case)) = id.and_then(Value::as_str).zip(case) {
                ids.0.entry((table, id.to_owned())).or_default().push((case, record));
            }
        };
        for (case, record, Document(details)) in decided {
            add(Table::Decisions, details.get(ROW_ID), Some(case), record);
        }
        for (case, record, Document(details)) in tasks {
            let id = details.get(IMPORTED_ROW).and_then(|it| it.get("id"));
            add(Table::Actions, id, case, record);
        }
        Ok(ids)
    }

    /// Refuses each row whose id is stored for another child who has no row with that id in this import.
    /// Children who all have a row with one id, such as siblings, may share it.
    pub(crate) fn refuse_moved(&self, rows: Vec<(CaseId, &mut Row)>) {
        let with_id = rows.into_iter().filter_map(|(case, row)| {
            Some(((row.sheet_table.kind.table, row.id("id", 200)?), (case, row)))
        });
        for (id, mut rows) in with_id.into_group_map() {
            let Some(stored) = self.0.get(&id) else { continue };
            let has_left = |(case, _): &&(CaseId, AnyId)| rows.iter().all(|(it, _)| it != case);
            let Some((_, record)) = stored.iter().find(has_left) else { continue };
            let message = format!(
                "This id was imported for another child, as the record {record}. If that was a mistake, withdraw that decision or cancel that action, and import again. Otherwise give this row another id."
            );
            rows.retain(|(case, _)| stored.iter().all(|(it, _)| it != case));
            rows.into_iter().for_each(|(_, row)| row.refuse("id", "id_of_other_child", &message));
        }
    }
}
