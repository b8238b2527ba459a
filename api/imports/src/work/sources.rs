//! Stores the facts that a list, such as Annex A list 8, or an SSD table gives about a child.
//! They are kept apart from the care events, by list, and never replace them.

use std::collections::BTreeSet;

use permanence_cases::facts::record::ListedFacts;
use permanence_cases::imported::SOURCE_FACTS;
use permanence_returns::format::Table;
use permanence_returns::report::Action;
use permanence_returns::{Merging, SourceFacts};
use permanence_service::{Audited as _, ServiceError};
use permanence_store::StoreError;
use permanence_store::audit::record::ChangedRecord;
use permanence_store::ids::AnyId;
use serde::Serialize;
use serde_json::json;

use super::changes::{CaseUpdate, audit_entry_with_document};
use crate::report::redacted;

impl CaseUpdate<'_> {
    /// Compares a child's facts from lists with the stored ones, and returns the facts stored afterwards.
    pub fn listed(&mut self, merging: &mut Merging<'_>) -> Result<Vec<ListedFacts>, ServiceError> {
        let stored = &self.stored.lists;
        let names = stored.iter().map(|list| list.list.as_str());
        let mut names: BTreeSet<&str> =
            names.chain(self.child.facts.iter().map(|it| it.list)).collect();
        // These tables can say something about a child without a row of facts.
        names.insert(Table::SsdClaCarePlan.name());
        names.extend(Table::OF_PERIODS.map(Table::name));
        if stored.iter().any(|it| it.list == Table::SsdClaCarePlan.name() && it.version > 1) {
            merging.set_plans_rewritten();
        }
        let mut after = Vec::new();
        for name in names {
            let before = stored.iter().find(|list| list.list == name);
            let known = before.filter(|list| !list.is_undone());
            let row = merging.list(name, known.map(|it| (it.known_on, it.facts.as_slice())));
            let Some(row) = row.filter(|it| !self.is_redacted(it)) else {
                after.extend(known.cloned());
                continue;
            };
            let list = ListedFacts {
                case_id: self.case.id,
                source: row.by,
                list: name.to_owned(),
                known_on: row.known_on,
                facts: row.facts,
                file: row.file,
                line: i64::from(row.row),
                version: before.map_or(0, |before| before.version) + 1,
                recorded_at: self.context.now,
            };
            self.records.push(audit_entry_of_list(&list)?);
            self.changes.listed.push(list.clone());
            after.push(list);
        }
        Ok(after)
    }

    /// Whether a redaction has removed this row. The report then says so.
    fn is_redacted(&mut self, row: &SourceFacts) -> bool {
        let (removed, case) = (&self.context.redacted, &self.case);
        let sent = || json!({ "list": row.list, "facts": row.facts });
        let is_redacted = removed.has_any(case) && removed.has_record(case, SOURCE_FACTS, &sent());
        if is_redacted {
            self.changes.lines.push(redacted(&self.child.reference, row.list, Action::RowNotUsed));
        }
        is_redacted
    }
}

/// A list's facts about a case, in the form that the audit log stores.
pub(crate) fn audit_entry_of_list(list: &ListedFacts) -> Result<ChangedRecord, StoreError> {
    /// The audit trail reads the id of a changed record from its content.
    #[derive(Serialize)]
    struct Identified<'a> {
        id: AnyId,
        #[serde(flatten)]
        list: &'a ListedFacts,
    }
    audit_entry_with_document(list, &Identified { id: list.subject().id, list })
}
