//! The redaction of a record's earlier values: blanks them in its audit events, and keeps the current record.
//!
//! The events themselves stay, because imports read from them which fields users have corrected.

use permanence_cases::disposed::text::{REMOVED, has, is_free, is_name, is_value};
use permanence_cases::imported::BLANKED;
use permanence_cases::merged::MERGED_INTO;
use permanence_service::ServiceError;
use permanence_store::ids::AnyId;
use serde_json::Value;

use super::gather::GatheredPieces;
use super::piece::{About, Ids, Leaf, Piece, PieceLocation, names};
use super::plan::Texts;
use crate::tables::reader_of;
use crate::tables::store::TableReader;

/// Fields that say when a version was made. They are never blanked, and nor are fields that end in `Id`.
const BOOKKEEPING: [&str; 5] = ["version", "createdAt", "updatedAt", "recordedAt", BLANKED];

impl GatheredPieces {
    pub(super) fn remove_earlier_values(
        &mut self,
        id: AnyId,
        before: i64,
    ) -> Result<Texts, ServiceError> {
        let Some(record) = self.record(id).cloned() else { return Ok(Texts::new()) };
        let table = reader_of(&record.kind);
        if record.version < before {
            let message = format!("Correct the {} {id} first.", record.kind.replace('_', " "));
            return Err(ServiceError::conflict_at("/recordId", "not_corrected", message));
        }
        let is_earlier = |it: &Piece| it.id == id && it.kind == record.kind && it.version < before;
        let is_date =
            |leaf: &Leaf<'_>| leaf.text.len() == "2026-03-02".len() && is_value(leaf.text);
        let (mut texts, mut dates) =
            (self.typed_texts(is_earlier), self.texts(is_earlier, is_date));
        let mut former_names = names(self.pieces.iter().filter(|it| is_earlier(it)));

        self.remove_sent_names(&record);
        self.mark(|it| is_earlier(it) && matches!(it.location, PieceLocation::Reason(_)));
        self.remove_responses(&Ids::from([id]));
        let is_version =
            |it: &Piece| is_earlier(it) && matches!(it.location, PieceLocation::Event(..));
        for piece in self.pieces.iter_mut().filter(|it| is_version(it)) {
            if blank(&mut piece.document, &record.document, table) {
                piece.note_edit();
            }
        }

        let (left, current) = (
            self.typed_texts(is_version),
            self.texts(is_version, |it| is_date(it) && !is_sent(it)),
        );
        texts.retain(|text| !left.contains(text));
        dates.retain(|date| !current.contains(date));
        // Former names are removed from minutes and letters too, because a later disposal of the case could not find them any more.
        let mut now = record.clone();
        now.document.as_object_mut().map(|members| members.shift_remove("details"));
        let current = names([&now].into_iter());
        former_names.retain(|name| !current.iter().any(|current| current.contains(name)));
        self.edit(&former_names, |is_copy, leaf| {
            (leaf.about == About::Sitting || (leaf.about == About::Child && is_copy))
                && is_free(leaf.path, leaf.text)
        });
        Ok(self.remove_copies(texts).into_iter().chain(dates).chain(former_names).collect())
    }

    /// Removes corrected names from the values that the case's sources last sent, where they would otherwise survive.
    fn remove_sent_names(&mut self, record: &Piece) {
        let is_own = |it: &Piece| it.id == record.id && it.kind == "case";
        let is_corrected = |leaf: &Leaf<'_>| {
            let now = leaf.path.last().and_then(|name| record.document.get(name)?.as_str());
            is_sent(leaf)
                && is_name(leaf.path)
                && leaf.text != REMOVED
                && !now.is_some_and(|now| has(now, leaf.text))
        };
        self.sent_names = self.texts(|it| is_own(it) && it.is_record(), is_corrected);
        for piece in self.pieces.iter_mut().filter(|it| is_own(it)) {
            piece.visit(&self.own, |leaf| {
                let is_wrong = is_corrected(&leaf);
                if is_wrong {
                    REMOVED.clone_into(leaf.text);
                }
                is_wrong
            });
        }
    }
}

fn is_sent(leaf: &Leaf<'_>) -> bool {
    leaf.path.iter().any(|name| name == "lastSent")
}

/// Empties each field of an `earlier` version that differs from the `current` one, unless the record needs it.
/// Returns whether it changed any.
fn blank(earlier: &mut Value, current: &Value, table: Option<&TableReader>) -> bool {
    let Value::Object(members) = earlier else { return false };
    let mut is_edited = false;
    for (name, value) in members.iter_mut() {
        let now = current.get(name).unwrap_or(&Value::Null);
        if value == now
            || value.is_null()
            || name.ends_with("Id")
            || BOOKKEEPING.contains(&name.as_str())
        {
            continue;
        }
        let emptied = match &*value {
            Value::String(text) if is_free(std::slice::from_ref(name), text) => REMOVED.into(),
            Value::Object(inner) => {
                // The id of the remaining case stays, because a disposal follows it to the data that the merge left there.
                let same = inner
                    .iter()
                    .filter(|(name, value)| now.get(name) == Some(value) || *name == MERGED_INTO);
                same.map(|(name, value)| (name.clone(), value.clone())).collect()
            }
            Value::Array(items) => {
                let is_kept = |item: &&Value| now.as_array().is_some_and(|now| now.contains(item));
                items.iter().filter(is_kept).cloned().collect()
            }
            _ => Value::Null,
        };
        let mut trial = current.clone();
        trial.as_object_mut().map(|members| members.insert(name.clone(), emptied.clone()));
        if *value != emptied && table.is_some_and(|it| (it.in_current_form)(&trial).is_some()) {
            (*value, is_edited) = (emptied, true);
        }
    }
    if is_edited {
        members.insert(BLANKED.to_owned(), true.into());
    }
    is_edited
}
