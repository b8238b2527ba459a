//! Verifies the tables `external_refs` and `import_undos` against the audit log.
//! Their rows have no events of their own, but can be derived from the events of other records.

use std::collections::{BTreeSet, HashMap};

use permanence_cases::merged::MERGED_INTO;
use permanence_core::CouncilCode;
use permanence_service::access::store::MERGED_CASE;
use permanence_service::external::record::{ReferredKind, refs_in};
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::AnyId;
use permanence_store::{Conn, Store, StoreError};
use serde::Deserialize as _;
use serde_json::Value;

use super::record::{Compared, RowFault};
use super::store::{ExternalRow, link_rows};

/// The rows that should exist according to the audit log.
#[derive(Default)]
pub(super) struct Links {
    /// The rows of `external_refs`, by the record whose last event implies them.
    external: HashMap<AnyId, Vec<ExternalRow>>,
    undone: BTreeSet<AnyId>,
}

impl Links {
    pub(super) fn note(&mut self, event: &AuditEvent, id: AnyId, document: &Value) {
        let details = document.get("details").unwrap_or(&Value::Null);
        let (kind, refs) = match event.subject_kind.as_str() {
            "case" => (ReferredKind::Case, refs_in(details)),
            "booking" => (ReferredKind::Booking, refs_in(details)),
            "paperwork" => (ReferredKind::Paper, refs_in(details)),
            "action" => (ReferredKind::Action, refs_in(details)),
            "person" => (ReferredKind::Person, refs_in(document)),
            "import" if event.operation == "undoImport" => return self.undone.extend([id]),
            _ => return,
        };
        let own = refs.into_iter().map(|it| (id, kind.as_str().to_owned(), it.system, it.id));
        let into = details.get(MERGED_INTO).filter(|_| kind == ReferredKind::Case);
        let into = into.and_then(|into| AnyId::deserialize(into).ok());
        let merged = into.map(|into| (into, MERGED_CASE.to_owned(), String::new(), id.to_string()));
        let rows: Vec<_> = own.chain(merged).collect();
        match rows.is_empty() {
            true => self.external.remove(&id),
            false => self.external.insert(id, rows),
        };
    }

    pub(super) async fn compare(
        self,
        store: &Store,
        council: &CouncilCode,
        found: &mut Compared,
    ) -> Result<(), StoreError> {
        let own = council.clone();
        let read = async move |conn: &mut Conn| link_rows(conn, &own).await;
        let (rows, undos) = store.list(read).await?;
        let fault = |is_logged: bool| (!is_logged).then_some(RowFault::Inserted);

        let mut logged: BTreeSet<_> = self.external.into_values().flatten().collect();
        for row in rows {
            found.add("external_refs", row.0, fault(logged.remove(&row)));
        }
        // A missing row of a paper is allowed: a later paper with the same external id takes the row over, and it is not given back.
        for (id, ..) in logged.iter().filter(|row| row.1 != ReferredKind::Paper.as_str()) {
            found.add("external_refs", *id, Some(RowFault::Deleted));
        }

        let mut logged = self.undone;
        for id in undos {
            found.add("import_undos", id, fault(logged.remove(&id)));
        }
        for id in logged {
            found.add("import_undos", id, Some(RowFault::Deleted));
        }
        Ok(())
    }
}
