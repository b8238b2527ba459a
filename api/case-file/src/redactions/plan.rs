//! Decides what a redaction removes, by editing the gathered pieces in memory.

use std::collections::BTreeSet;

use permanence_cases::disposed::text::{
    REMOVED, has, is_free, is_name, is_searched, part_with, remove,
};
use permanence_core::panel::{BookingStatus, SittingStatus};
use permanence_service::ServiceError;
use permanence_store::ids::AnyId;
use serde_json::Value;

use super::gather::GatheredPieces;
use super::piece::{About, Ids, Leaf, Piece, PieceLocation, State, belongs_to, id_at, names};
use super::record::Target;
use crate::tables::Table;

/// The fields by which a record belongs to another, and so is removed with it.
const PARENTS: [&str; 5] =
    ["/bookingId", "/decisionId", "/followUpId", "/details/followUpId", CARRIED_FROM];
const CARRIED_FROM: &str = "/details/carriedFrom";

/// The fields in which the server stores copies of values from other records.
const COPIES: [&str; 5] = ["facts", "finding", "findings", "quorum", "results"];

/// A shorter text of a removed record is too common to be recognised in a copy, unless it is a name.
const MIN_COPIED: usize = 6;

pub(super) type Texts = BTreeSet<String>;

impl GatheredPieces {
    /// Edits the pieces, and returns the texts that should now be gone.
    ///
    /// # Errors
    /// [`ServiceError::ConflictAt`] if other records or rules still depend on the data.
    pub(super) fn plan(&mut self, target: Target, text: &str) -> Result<Texts, ServiceError> {
        let minutes = self.minutes();
        let texts = match target {
            Target::Text => self.remove_text(text),
            Target::Case => Ok(self.remove_case()),
            Target::Record { record_id } if self.is_left_behind(record_id) => {
                self.mark(|it| it.id == record_id && it.about == About::Child);
                Ok(Texts::new())
            }
            Target::Record { record_id } => {
                let ids = self.with_dependants(record_id);
                self.refuse_in_force(&ids)?;
                self.remove_records(&ids);
                let removed = self.typed_texts(|it| it.state == State::Removed);
                Ok(self.remove_copies(removed))
            }
            Target::EarlierVersions { record_id, before_version } => {
                self.remove_earlier_values(record_id, before_version)
            }
            Target::Person { .. } => {
                self.mark(|_| true);
                Ok(Texts::new())
            }
        }?;
        self.empty_wrong_papers();
        self.shared_with = self.other_owners(&minutes);
        Ok(texts)
    }

    /// The text with this fingerprint, if a piece has it.
    pub(super) fn text_with(&mut self, key: &[u8], fingerprint: &str) -> Option<String> {
        let texts = self.texts(|_| true, |leaf| is_searched(leaf.path, leaf.text));
        texts.iter().find_map(|text| part_with(text, key, fingerprint)).map(str::to_owned)
    }

    fn remove_text(&mut self, text: &str) -> Result<Texts, ServiceError> {
        let is_key = |leaf: &Leaf<'_>| {
            leaf.path == ["reference"] || leaf.path.iter().any(|name| name == "externalRefs")
        };
        let keys = self.texts(|it| it.is_record() && it.about == About::Child, is_key);
        if keys.iter().any(|key| has(key, text)) {
            let message = "The text is in the current reference of the case, or in an id of another system. Correct that first.";
            return Err(ServiceError::conflict_at("/text", "in_use", message));
        }
        let texts = Texts::from([text.to_owned()]);
        self.edit(&texts, |_, leaf| {
            !matches!(leaf.about, About::Other(_)) && is_searched(leaf.path, leaf.text)
        });
        // An idempotency key can contain the text even if its response does not.
        let in_key: Vec<bool> = self.responses.iter().map(|it| has(&it.key, text)).collect();
        self.mark(|it| matches!(it.location, PieceLocation::Response(at) if in_key.get(at) == Some(&true)));
        Ok(texts)
    }

    fn remove_case(&mut self) -> Texts {
        let names = names(self.pieces.iter());
        let is_case = |it: &Piece| it.about == About::Child && it.kind == "case";
        let given_names =
            self.texts(is_case, |leaf| leaf.path == ["givenName"] && leaf.text != REMOVED);
        let records = self.pieces.iter().filter(|it| it.is_record() && it.about == About::Child);
        let ids: Ids = records.map(|it| it.id).collect();
        // Versions of the other case from the time of an undone merge have details of both children, and are removed too.
        let is_blend = |it: &Piece| !it.is_record() && it.merged_with().any(|id| ids.contains(&id));
        self.mark(|piece| piece.about == About::Child || is_blend(piece));
        self.remove_records(&ids);
        self.edit(&names, |_, leaf| leaf.about == About::Sitting && is_free(leaf.path, leaf.text));
        names.into_iter().chain(given_names).collect()
    }

    /// The ids of a record and of all records that belong to it. All copies of a paper count as one record.
    fn with_dependants(&self, mut id: AnyId) -> Ids {
        let original = |id| self.record(id_at(&self.record(id)?.document, CARRIED_FROM)?);
        while let Some(paper) = original(id).filter(|paper| paper.id < id) {
            id = paper.id;
        }
        let mut ids = Ids::from([id]);
        // A merge copies a fact to the other case, where it has another id.
        let name = |it: &Piece| it.document.get("name").filter(|_| it.kind == "case_fact").cloned();
        if let Some(fact) = self.record(id).and_then(name) {
            let same = self
                .pieces
                .iter()
                .filter(|it| it.about == About::Child && name(it).as_ref() == Some(&fact));
            ids.extend(same.map(|it| it.id));
        }
        loop {
            let belongs = |piece: &&Piece| {
                let mut parents =
                    PARENTS.iter().filter_map(|parent| id_at(&piece.document, parent));
                piece.is_record()
                    && piece.about == About::Child
                    && parents.any(|id| ids.contains(&id))
            };
            let more: Ids = self.pieces.iter().filter(belongs).map(|it| it.id).collect();
            if more.is_subset(&ids) {
                return ids;
            }
            ids.extend(more);
        }
    }

    /// Fails if a decision or booking among these records is still in force.
    /// It must be withdrawn first, because only that corrects what followed from it.
    fn refuse_in_force(&self, ids: &Ids) -> Result<(), ServiceError> {
        let has_status = |piece: &Piece, status: &str| {
            piece.document.get("status").is_some_and(|it| it == status)
        };
        let is_to_come = |id: Option<AnyId>| {
            let mut sittings = self
                .pieces
                .iter()
                .filter(|it| it.location == PieceLocation::Record(Table::Sittings));
            sittings
                .any(|it| Some(it.id) == id && has_status(it, SittingStatus::Scheduled.as_str()))
        };
        for piece in self.pieces.iter().filter(|it| ids.contains(&it.id)) {
            let counts = match piece.location {
                PieceLocation::Record(Table::Decisions) => {
                    piece.document.get("withdrawnOn").is_none_or(Value::is_null)
                }
                PieceLocation::Record(Table::Bookings) => {
                    has_status(piece, BookingStatus::Listed.as_str())
                        && is_to_come(id_at(&piece.document, "/sittingId"))
                }
                _ => false,
            };
            if counts {
                let message = format!("Withdraw the {} {} first.", piece.kind, piece.id);
                return Err(ServiceError::conflict_at("/recordId", "not_withdrawn", message));
            }
        }
        Ok(())
    }

    /// Removes these records, their events, their parts of shared records, and the stored responses that name them.
    fn remove_records(&mut self, ids: &Ids) {
        self.remove_responses(ids);
        self.mark(|piece| match piece.location {
            PieceLocation::Record(Table::Attendance) => belongs_to(&piece.document, ids),
            _ => ids.contains(&piece.id) && !matches!(piece.about, About::Other(_)),
        });
        let shared = self.pieces.iter_mut().filter(|it| it.about == About::Sitting);
        for piece in shared {
            piece.leave_discussions(ids);
            piece.remove_parts(ids);
        }
    }

    pub(super) fn remove_responses(&mut self, naming: &Ids) {
        let ids: Vec<String> = naming.iter().map(ToString::to_string).collect();
        let names = |response: String| ids.iter().any(|id| response.contains(id));
        self.mark(|piece| {
            matches!(piece.location, PieceLocation::Response(_))
                && names(piece.document.to_string())
        });
    }

    /// The texts that people typed into these pieces of the child.
    pub(super) fn typed_texts(&mut self, of: impl Fn(&Piece) -> bool) -> Texts {
        let is_typed = |leaf: &Leaf<'_>| {
            let least = if is_name(leaf.path) { 3 } else { MIN_COPIED };
            leaf.text.len() >= least
                && leaf.text != REMOVED
                && is_free(leaf.path, leaf.text)
                && !is_in_copy(leaf)
        };
        self.texts(|it| it.about == About::Child && !is_copy(it) && of(it), is_typed)
    }

    /// Those of the texts that no remaining record has.
    pub(super) fn only_removed(&mut self, mut texts: Texts) -> Texts {
        let kept = self.typed_texts(|it| it.state != State::Removed);
        texts.retain(|text| !kept.iter().any(|kept| has(kept, text)));
        texts
    }

    /// Removes copies of the `removed` texts from letters, minutes and facts, unless a remaining record has the same text.
    /// Returns `removed`.
    pub(super) fn remove_copies(&mut self, removed: Texts) -> Texts {
        let copied = self.only_removed(removed.clone());
        self.edit(&copied, |is_copy, leaf| {
            leaf.about == About::Child
                && (is_copy || is_in_copy(leaf))
                && is_searched(leaf.path, leaf.text)
        });
        removed
    }

    pub(super) fn mark(&mut self, is_removed: impl Fn(&Piece) -> bool) {
        let rows = &self.rows;
        // Several events in one row of the audit log share a reason, which is removed only with the whole case.
        let is_shared = |piece: &Piece| matches!(piece.location, PieceLocation::Reason(row) if rows.get(row).is_some_and(|it| it.events.len() > 1));
        let whole_case = self
            .pieces
            .iter()
            .any(|it| it.location == PieceLocation::Record(Table::Cases) && is_removed(it));
        for piece in &mut self.pieces {
            if is_removed(piece) && (whole_case || !is_shared(piece)) {
                piece.state = State::Removed;
            }
        }
    }

    pub(super) fn texts(
        &mut self,
        of: impl Fn(&Piece) -> bool,
        wanted: impl Fn(&Leaf<'_>) -> bool,
    ) -> Texts {
        let mut texts = Texts::new();
        for piece in self.pieces.iter_mut().filter(|piece| of(piece)) {
            piece.visit(&self.own, |leaf| {
                texts.extend(wanted(&leaf).then(|| leaf.text.clone()));
                false
            });
        }
        texts
    }

    /// Removes the texts from each leaf that `within` accepts.
    /// Its first argument says whether the whole piece is a copy of other records.
    pub(super) fn edit(&mut self, texts: &Texts, within: impl Fn(bool, &Leaf<'_>) -> bool) {
        let mut parts: Vec<&str> = texts.iter().map(String::as_str).collect();
        parts.sort_by_key(|part| std::cmp::Reverse(part.len()));
        // A letter stores each line of a text as a separate paragraph.
        let lines = parts.iter().flat_map(|part| part.lines()).map(str::trim);
        let lines: Vec<&str> = lines.filter(|line| line.len() >= MIN_COPIED).collect();
        for piece in self.pieces.iter_mut().filter(|it| it.state != State::Removed) {
            let (is_copy, is_response) =
                (is_copy(piece), matches!(piece.location, PieceLocation::Response(_)));
            let lines = lines
                .iter()
                .filter(|_| piece.location == PieceLocation::Record(Table::IssuedLetters));
            let parts: Vec<&str> = parts.iter().chain(lines).copied().collect();
            piece.visit(&self.own, |leaf| {
                // An edited response is deleted anyway, so any of its texts may be changed, even codes.
                (is_response || within(is_copy, &leaf))
                    && parts.iter().filter(|part| remove(leaf.text, part)).count() > 0
            });
        }
    }
}

/// Whether the server made the whole piece from other records.
fn is_copy(piece: &Piece) -> bool {
    piece.kind == "minutes"
        || matches!(
            piece.location,
            PieceLocation::Record(Table::IssuedLetters) | PieceLocation::Response(_)
        )
}

fn is_in_copy(leaf: &Leaf<'_>) -> bool {
    leaf.path.iter().any(|name| COPIES.contains(&name.as_str()))
}
