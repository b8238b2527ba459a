//! Filters the audit events of a case down to what a caller may read, for the history and the export.
//! Events are stored complete and cannot be edited, so permissions are applied when they are read.

use std::collections::BTreeSet;

use permanence_cases::imported::BLANKED;
use permanence_cases::merged::with_duplicates;
use permanence_cases::owners::{OtherChildrensData, named_by_source};
use permanence_cases::service::case_of;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_panel::sittings::texts::ON_WHOLE_SITTINGS;
use permanence_returns::{SsdPeriod, SsdPlan};
use permanence_service::access::is_in_scope;
use permanence_service::audit::kinds;
use permanence_service::audit::seal::SEAL;
use permanence_service::rights::Right;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, Conn, StoreError};
use serde_json::Value;

use crate::moved_papers::store::paper_moves;
use crate::moved_papers::{PaperMove, hide_moved};

/// A case in the caller's scope, with the permissions that the caller has for it.
#[derive(Debug, Clone)]
pub struct ReadableCase {
    pub case_id: CaseId,
    /// The case and its merged duplicates, whose logs have the earlier events of its records.
    pub(crate) cases: Vec<CaseId>,
    pub(crate) foreign: OtherChildrensData,
    /// The other cases that the caller may see.
    pub(crate) scope: CaseScope,
    rights: BTreeSet<Right>,
    /// Whether the caller may read free text about a whole sitting, which can mention other children.
    sitting_texts: bool,
    moves: Vec<PaperMove>,
}

impl ReadableCase {
    /// Checks the case against the scope of each permission.
    pub async fn of(
        services: &Services,
        caller: &Caller,
        case_id: CaseId,
        scope_of: impl Fn(Right) -> CaseScope,
    ) -> Result<Self, ServiceError> {
        let sitting_texts = scope_of(Right::PanelRead).all;
        let read = async |conn: &mut Conn| {
            let case = case_of(conn, caller, case_id).await?;
            let mut rights = BTreeSet::new();
            for right in BTreeSet::from_iter(kinds::of_cases().map(|(_, right)| right)) {
                if is_in_scope(&scope_of(right), &case) {
                    rights.insert(right);
                }
            }
            let moves = paper_moves(conn, &caller.council).await?;
            let foreign = OtherChildrensData::of(conn, &caller.council, &case).await?;
            Ok(Self {
                case_id,
                cases: with_duplicates(&case),
                foreign,
                scope: caller.scope.clone(),
                rights,
                sitting_texts,
                moves,
            })
        };
        services.store.read(read).await
    }

    /// Whether the caller has this permission for the case.
    #[must_use]
    pub fn has(&self, right: Right) -> bool {
        self.rights.contains(&right)
    }

    /// Whether an event is about this child alone: not removed by a redaction, and not another child's from a merge that was undone.
    pub(crate) fn is_own(&self, event: &AuditEvent) -> bool {
        !event.is_removed()
            && !self.foreign.events.contains(&event.seq)
            && !self.foreign.mixed.contains(&event.seq)
    }

    /// An event without the content that the caller may not read.
    pub(crate) fn shown(&self, mut event: AuditEvent) -> AuditEvent {
        if !kinds::of_cases().any(|(kind, right)| kind == event.subject_kind && self.has(right)) {
            (event.document, event.why) = (None, None);
        }
        if !self.is_own(&event) {
            event.document = None;
        }
        if named_by_source(&event).is_some()
            || (event.operation == "setCaseRestriction" && !self.has(Right::AccessManage))
            || (!self.sitting_texts && ON_WHOLE_SITTINGS.contains(&event.operation.as_str()))
        {
            event.why = None;
        }
        hide_moved(&self.moves, &mut event);
        event
    }
}

/// The record in an audit event, without internal fields and without data that it has copied from records with other permissions.
pub(crate) fn own_document(event: &AuditEvent) -> Result<Option<Value>, StoreError> {
    let Some(text) = event.document.as_ref().filter(|_| !event.is_removed()) else {
        return Ok(None);
    };
    let mut document: Value = serde_json::from_str(text)?;
    if let Some(members) = document.as_object_mut() {
        members.shift_remove(SEAL);
        members.shift_remove(BLANKED);
    }
    match event.subject_kind.as_str() {
        // Earlier versions stored the declared interests for all items of a sitting in the event of each item.
        "attendance" => {
            let booking = document.get("bookingId").cloned();
            let entries = document.get_mut("attendance").and_then(Value::as_array_mut);
            for entry in entries.into_iter().flatten() {
                if let Some(Value::Array(interests)) = entry.pointer_mut("/details/interests") {
                    interests.retain(|interest| interest.get("bookingId") == booking.as_ref());
                }
            }
        }
        // These entries are internal state for the next import, and the periods also cover siblings.
        // The timeline shows the resulting plans.
        "source_facts" => {
            if let Some(Value::Array(facts)) = document.get_mut("facts") {
                let is_note = |name: &Value| *name == SsdPlan::ENTRY || *name == SsdPeriod::ENTRY;
                facts.retain(|fact| !fact.get("name").is_some_and(is_note));
            }
        }
        // These ids lead to a sibling's records.
        "booking" => {
            if let Some(Value::Object(details)) = document.get_mut("details") {
                details.shift_remove("formerlyWith");
            }
        }
        "decision" => {
            let facts = document.get_mut("facts").and_then(Value::as_object_mut);
            // This text is a copy from the legal advice, which needs its own permission.
            if let Some(facts) = facts.filter(|facts| facts.contains_key(&camel(fact::GIVEN_BY))) {
                facts.shift_remove(&camel(fact::EXCEPTIONAL_REASON));
            }
        }
        _ => {}
    }
    Ok(Some(document))
}
