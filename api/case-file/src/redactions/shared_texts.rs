//! Handles the texts in minutes that belong to several children, so that a redaction for one child respects the others.
//! A joint discussion belongs to all siblings of its item, and the opening and the closing to all children of the sitting.

use std::collections::BTreeSet;

use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

use super::gather::GatheredPieces;
use super::piece::{Ids, Piece, belongs_to, id_at};

const ITEMS: &str = "/content/items";
const DISCUSSION: &str = "discussion";
/// The field of an item that names the sibling's booking whose item stores their joint discussion.
const WITH: &str = "/discussedWith";

fn items(document: &Value) -> &[Value] {
    document.pointer(ITEMS).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

impl Piece {
    /// The bookings of the sibling items that store a joint discussion for one of the `own` records.
    pub(super) fn sharing_with(&self, own: &Ids) -> Ids {
        let own = items(&self.document).iter().filter(|it| belongs_to(it, own));
        own.filter_map(|it| id_at(it, WITH)).collect()
    }

    /// Before the items of these records are removed, gives their discussion to the siblings who refer to it.
    pub(super) fn leave_discussions(&mut self, removed: &Ids) {
        let Some(Value::Array(all)) = self.document.pointer_mut(ITEMS) else { return };
        let gone: Vec<Value> = all.iter().filter(|it| belongs_to(it, removed)).cloned().collect();
        for source in gone.iter().filter(|it| id_at(it, WITH).is_none()) {
            let refers = |value: &&mut Value| {
                !belongs_to(value, removed) && id_at(value, WITH) == id_at(source, "/bookingId")
            };
            let mut heirs = all.iter_mut().filter(refers).filter_map(Value::as_object_mut);
            let Some(first) = heirs.next() else { continue };
            first.shift_remove("discussedWith");
            first
                .insert(DISCUSSION.to_owned(), source.get(DISCUSSION).cloned().unwrap_or_default());
            let id = first.get("bookingId").cloned().unwrap_or_default();
            heirs.for_each(|it| _ = it.insert("discussedWith".to_owned(), id.clone()));
        }
    }
}

impl GatheredPieces {
    /// The other children who share a text in minutes that the plan has changed. `before` has the minutes as they were gathered.
    pub(super) fn other_owners(&self, before: &[Value]) -> Vec<CaseId> {
        let mut owners: BTreeSet<AnyId> = BTreeSet::new();
        let minutes = self.pieces.iter().filter(|it| it.kind == "minutes");
        for (old, new) in before.iter().zip(minutes.map(|it| &it.document)) {
            let is_general = ["/content/opening", "/content/closing"]
                .iter()
                .any(|it| old.pointer(it) != new.pointer(it));
            for item in items(new) {
                let stored = |document| discussion_of(document, id_at(item, "/bookingId"));
                if is_general || stored(old) != stored(new) {
                    owners.extend(id_at(item, "/caseId"));
                }
            }
        }
        let owners = owners.into_iter().map(|id| CaseId::from(*id.as_uuid()));
        owners.filter(|id| !self.cases.contains(id)).collect()
    }

    /// The other children who share a discussion with these cases.
    pub(super) fn heard_jointly(&self) -> BTreeSet<CaseId> {
        let case = |item: &Value| id_at(item, "/caseId").map(|id| CaseId::from(*id.as_uuid()));
        let stored_with = |item: &Value| id_at(item, WITH).or_else(|| id_at(item, "/bookingId"));
        let mut all = BTreeSet::new();
        for minutes in self.pieces.iter().filter(|it| it.kind == "minutes") {
            let (own, others): (Vec<_>, Vec<_>) = items(&minutes.document)
                .iter()
                .partition(|it| case(it).is_some_and(|id| self.cases.contains(&id)));
            let is_joint =
                |other: &&Value| own.iter().any(|it| stored_with(it) == stored_with(other));
            all.extend(others.into_iter().filter(is_joint).filter_map(case));
        }
        all
    }

    /// The versions of minutes, for [`Self::other_owners`].
    pub(super) fn minutes(&self) -> Vec<Value> {
        self.pieces.iter().filter(|it| it.kind == "minutes").map(|it| it.document.clone()).collect()
    }
}

/// The discussion of a booking, wherever it is stored.
fn discussion_of(minutes: &Value, booking: Option<AnyId>) -> Option<&Value> {
    let find = |id: Option<AnyId>| items(minutes).iter().find(|it| id_at(it, "/bookingId") == id);
    let own = find(booking)?;
    id_at(own, WITH).and_then(|id| find(Some(id))).unwrap_or(own).get(DISCUSSION)
}
