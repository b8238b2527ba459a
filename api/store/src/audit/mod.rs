//! The audit log: who changed or read what and why, in a separate hash chain for each council.
//!
//! Table `audit_events`, in which both databases reject every change but a [`redaction`]; `audit_heads` contains the head of each chain.
//! An event is written in the transaction of the change and contains the complete record after it, so any record can be read as
//! of any time.
//! Writes to one council are serialised at the head of its chain. A transaction therefore collects its events and appends them
//! together just before its commit.
//!
//! The chain cannot detect a database owner who rewrites every event and the head. A checkpoint that is kept elsewhere can.

pub mod bounds;
pub(crate) mod chain;
pub mod imports;
mod journal_file;
mod journals;
mod list;
mod read;
mod read_cases;
pub mod read_journal;
pub mod record;
pub mod recovery;
pub mod redaction;
pub(crate) mod rows;
mod shared_reads;

use crate::Tx;
use crate::ids::CaseId;
pub use list::audit_list;
pub use read::{audit_check, audit_councils, audit_head, audit_state_as_of, audit_state_before};
use record::{Actor, CaseChanges, Event};
pub use record::{AuditFilter, CheckedStretch};
use rows::PendingEvents;

/// Collects an event, which is appended to the chain when the transaction commits.
pub fn audit_record_in_txn(tx: &mut Tx, event: Event) {
    tx.recorded.push(PendingEvents::One(Box::new(event)));
}

/// The cases whose records the transaction has changed so far in this operation of this actor.
pub fn audit_cases_changed_in_txn(tx: &Tx, actor: &Actor, operation: &str) -> Vec<CaseId> {
    let changed = tx.recorded.iter().filter_map(|recorded| match recorded {
        PendingEvents::One(event) if event.actor == *actor && event.operation == operation => {
            event.case_id.filter(|_| event.after_document.is_some())
        }
        _ => None,
    });
    changed.collect()
}

pub fn audit_record_changes_in_txn(tx: &mut Tx, changes: CaseChanges) {
    if !changes.records.is_empty() {
        tx.recorded.push(PendingEvents::Together(changes));
    }
}
