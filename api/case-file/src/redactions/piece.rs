//! A piece is one JSON document that a redaction searches and edits: a record, a version of it in the audit log, or a stored response.
//! This file also walks the texts of a piece, and tracks which child each is about.

use std::collections::BTreeSet;

use permanence_cases::disposed::text::REMOVED;
use permanence_cases::last_sent;
use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

use crate::tables::Table;

pub(super) type Ids = BTreeSet<AnyId>;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum PieceLocation {
    Record(Table),
    /// The document of an event, by the indexes of its row and of the event in the row.
    Event(usize, usize),
    /// The reason in a row of the audit log, by the index of that row. The piece has it in the field `reason`.
    Reason(usize),
    /// A response that is stored under an idempotency key, by its index.
    Response(usize),
}

/// Whom a piece, or a part of one, is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum About {
    /// The child of the redaction.
    Child,
    /// A whole sitting, which can have parts about single children; or a case while it was merged with this one.
    Sitting,
    Other(Option<CaseId>),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Kept,
    Edited,
    Removed,
}

#[derive(Debug, Clone)]
pub(super) struct Piece {
    pub(super) location: PieceLocation,
    pub(super) about: About,
    /// The kind of record, as the audit log names it.
    pub(super) kind: String,
    pub(super) id: AnyId,
    pub(super) version: i64,
    pub(super) document: Value,
    pub(super) state: State,
}

/// A text in a piece.
pub(super) struct Leaf<'a> {
    pub(super) text: &'a mut String,
    /// The names of the fields that lead to the text.
    pub(super) path: &'a [String],
    pub(super) about: About,
}

/// The fields by which a part of a shared record, such as an item of minutes, names what it belongs to.
const OWNERS: [&str; 3] = ["caseId", "bookingId", "decisionId"];

pub(super) fn id_at(document: &Value, pointer: &str) -> Option<AnyId> {
    document.pointer(pointer)?.as_str()?.parse().ok()
}

impl Piece {
    pub(super) fn is_record(&self) -> bool {
        matches!(self.location, PieceLocation::Record(_))
    }

    /// Visits each text. `own` are the ids of the child's records; `edit` returns whether it has changed the text.
    pub(super) fn visit(&mut self, own: &Ids, mut edit: impl FnMut(Leaf<'_>) -> bool) {
        // An attendance event names one booking, but lists people of the whole sitting, so it is not that child's alone.
        let skips_root = self.kind == "attendance" && !self.is_record();
        let about = if skips_root { self.about } else { owner(&self.document, self.about, own) };
        // A discussion of siblings is this child's too, even if it is stored in a sibling's item.
        // It is taken out here and visited separately below.
        let (shared, mut taken) = (self.sharing_with(own), Vec::new());
        let items = self.document.pointer_mut("/content/items").and_then(Value::as_array_mut);
        for (index, item) in
            items.into_iter().flatten().enumerate().filter(|it| belongs_to(it.1, &shared))
        {
            taken.extend(item.get_mut("discussion").map(|it| (index, it.take())));
        }
        let mut is_edited = walk(&mut self.document, &mut Vec::new(), about, own, &mut edit);
        for (index, mut text) in taken {
            let mut path = ["content", "items", "discussion"].map(str::to_owned).into();
            is_edited |= walk(&mut text, &mut path, About::Child, own, &mut edit);
            if let Some(stored) =
                self.document.pointer_mut(&format!("/content/items/{index}/discussion"))
            {
                *stored = text;
            }
        }
        if is_edited {
            self.note_edit();
        }
    }

    /// Removes the parts that belong to these records, such as an item of minutes or a declared interest.
    pub(super) fn remove_parts(&mut self, of: &Ids) {
        if prune(&mut self.document, of) {
            self.note_edit();
        }
    }

    /// The cases with which this version of a case is merged.
    pub(super) fn merged_with(&self) -> impl Iterator<Item = AnyId> {
        let listed = self.document.pointer("/details/mergedFrom").and_then(Value::as_array);
        let duplicates = listed.into_iter().flatten().filter_map(|one| id_at(one, "/id"));
        duplicates.chain(id_at(&self.document, "/details/mergedInto"))
    }

    pub(super) fn note_edit(&mut self) {
        if self.state == State::Kept {
            self.state = State::Edited;
        }
    }
}

/// The full names and references in these versions of the child's case, also those that another system sent.
pub(super) fn names<'a>(pieces: impl Iterator<Item = &'a Piece>) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for case in pieces.filter(|it| it.about == About::Child && it.kind == "case") {
        let details = case.document.get("details").unwrap_or(&Value::Null);
        let upgraded = last_sent::upgraded(details);
        let sent = upgraded.as_ref().unwrap_or(details).pointer("/imported/lastSent");
        let sent = sent.and_then(Value::as_object).into_iter().flat_map(|it| it.values());
        let other = details.pointer("/imported/otherReference").and_then(Value::as_str);
        names.extend(other.filter(|it| it.len() > 3 && *it != REMOVED).map(str::to_owned));
        for members in sent.chain([&case.document]) {
            let member = |name: &str| members.get(name)?.as_str().filter(|it| *it != REMOVED);
            let full = member("givenName").zip(member("familyName"));
            names.extend(full.map(|(given, family)| format!("{given} {family}")));
            // A reference of up to three characters would match unrelated numbers.
            names.extend(member("reference").filter(|it| it.len() > 3).map(str::to_owned));
        }
    }
    names
}

fn owner(part: &Value, within: About, own: &Ids) -> About {
    let case = id_at(part, "/caseId");
    match case.or_else(|| id_at(part, "/bookingId")).filter(|_| within == About::Sitting) {
        Some(id) if own.contains(&id) => About::Child,
        Some(_) => About::Other(case.map(|id| CaseId::from(*id.as_uuid()))),
        None => within,
    }
}

fn walk(
    value: &mut Value,
    path: &mut Vec<String>,
    about: About,
    own: &Ids,
    edit: &mut dyn FnMut(Leaf<'_>) -> bool,
) -> bool {
    let mut is_edited = false;
    match value {
        Value::String(text) => is_edited = edit(Leaf { text, path, about }),
        Value::Array(items) => {
            for item in items {
                let about = owner(item, about, own);
                is_edited |= walk(item, path, about, own, edit);
            }
        }
        Value::Object(members) => {
            for (name, member) in members {
                let about = owner(member, about, own);
                path.push(name.clone());
                is_edited |= walk(member, path, about, own, edit);
                path.pop();
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
    is_edited
}

pub(super) fn belongs_to(part: &Value, ids: &Ids) -> bool {
    let id = |name: &&str| part.get(name)?.as_str()?.parse::<AnyId>().ok();
    OWNERS.iter().filter_map(id).any(|id| ids.contains(&id))
}

fn prune(value: &mut Value, of: &Ids) -> bool {
    let mut is_edited = false;
    match value {
        Value::Array(items) => {
            is_edited = items.extract_if(.., |item| belongs_to(item, of)).count() > 0;
            items.iter_mut().for_each(|item| is_edited |= prune(item, of));
        }
        Value::Object(members) => {
            for member in members.values_mut() {
                if belongs_to(member, of) {
                    (*member, is_edited) = (Value::Null, true);
                }
                is_edited |= prune(member, of);
            }
        }
        _ => {}
    }
    is_edited
}
