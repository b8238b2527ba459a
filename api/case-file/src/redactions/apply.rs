//! Stores the result of a redaction. Each changed record gets a new version and an audit event, so that caches, other
//! systems and concurrent writers notice the change.

use chrono::{DateTime, Utc};
use permanence_panel::letters::record::{ISSUED_DIGEST, IssuedLetter};
use permanence_service::audit::kinds;
use permanence_service::audit::seal::SEAL;
use permanence_service::{Audited as _, ServiceError, Subject, Unit};
use permanence_store::StoreError;
use permanence_store::audit::record::Event;
use permanence_store::audit::redaction::{Changes, REDACTION, audit_redact_in_txn};
use permanence_store::files::files_remove_in_txn;
use permanence_store::ids::{AnyId, CaseId};
use serde_json::{Value, json};

use super::gather::GatheredPieces;
use super::piece::{Ids, Piece, PieceLocation, State, id_at};
use super::record::{Redaction, Removed};
use super::store::{links_delete_in_txn, response_delete_in_txn};
use crate::tables::Table;
use crate::tables::store::typed;

/// Stores the records and responses, and returns the edited rows of the log.
pub(super) async fn records(
    unit: &mut Unit<'_>,
    all: &mut GatheredPieces,
) -> Result<(Removed, Vec<Changes>), ServiceError> {
    all.edit_dependent(unit.now)?;
    let mut changed: Vec<&Piece> = all.changed().collect();
    changed.sort_by_key(|piece| piece.location);
    let deleted = || changed.iter().filter(|it| it.is_record() && it.state == State::Removed);
    let cases: Vec<CaseId> =
        all.cases.iter().copied().filter(|id| deleted().any(|it| it.id == id.untyped())).collect();
    let ids: Vec<AnyId> = deleted().map(|it| it.id).collect();
    links_delete_in_txn(unit.tx, unit.council, &ids, &cases).await?;
    files_remove_in_txn(unit.tx, unit.council, &all.unused_files()).await?;

    let mut removed = Removed::default();
    for piece in &changed {
        match (piece.location, piece.state) {
            (PieceLocation::Record(table), State::Removed) => {
                if table.delete(unit.tx, unit.council, piece.id, &piece.document).await? != 1 {
                    return Err(StoreError::Corrupt("a redacted record was not deleted").into());
                }
                // If a whole case is deleted, its one event covers all its records.
                if table == Table::Cases || (cases.is_empty() && table != Table::Attendance) {
                    note_removal(unit, piece)?;
                }
                removed.deleted_records += 1;
            }
            (PieceLocation::Record(table), _) => {
                table.update(unit, piece.id, &piece.document).await?;
                removed.edited_records += 1;
            }
            (PieceLocation::Response(index), _) => {
                if let Some(response) = all.responses.get(index) {
                    response_delete_in_txn(unit.tx, unit.council, response).await?;
                }
            }
            (PieceLocation::Event(..) | PieceLocation::Reason(_), _) => {}
        }
    }
    Ok((removed, all.edited_rows()))
}

/// Stores the edited rows of the log, with the event of the approved redaction.
pub(super) async fn log(
    unit: &mut Unit<'_>,
    redaction: &Redaction,
    rows: &[Changes],
) -> Result<(), ServiceError> {
    let event = Event {
        council: unit.council.clone(),
        occurred_at: unit.now,
        actor: unit.caller.actor.clone(),
        operation: unit.caller.operation.to_owned(),
        subject_kind: REDACTION,
        subject_id: Some(redaction.id.untyped()),
        subject_version: Some(redaction.version),
        case_id: redaction.subject().case_id,
        after_document: Some(serde_json::to_value(redaction).map_err(StoreError::from)?),
        why: None,
        request_id: unit.caller.request_id.clone(),
    };
    match audit_redact_in_txn(unit.tx, event, rows).await? {
        None => Ok(()),
        Some(seq) => {
            let message = format!(
                "Event {seq} of the audit log was altered outside the server, and a redaction would hide that."
            );
            Err(ServiceError::conflict_at("", "chain_broken", message))
        }
    }
}

fn note_removal(unit: &mut Unit<'_>, piece: &Piece) -> Result<(), ServiceError> {
    let Some(kind) = kinds::find(&piece.kind) else {
        return Ok(());
    };
    let (id, version) = (piece.id, piece.version + 1);
    let case = id_at(&piece.document, "/caseId").unwrap_or(id);
    let case_id = kind.right.map(|_| CaseId::from(*case.as_uuid()));
    let subject = Subject { kind: kind.name, id, version, case_id };
    unit.audit_as(subject, &json!({ "id": id, "version": version, "removed": true }), None)
}

impl GatheredPieces {
    /// Updates the versions and digests that depend on the edited pieces.
    fn edit_dependent(&mut self, now: DateTime<Utc>) -> Result<(), ServiceError> {
        let of =
            |table| self.changed().filter(move |it| it.location == PieceLocation::Record(table));
        // The version of a sitting changes with its attendance.
        let sittings: Ids =
            of(Table::Attendance).filter_map(|it| id_at(&it.document, "/sittingId")).collect();
        // The old digest of a privileged text is removed, because it would let someone confirm a guess of that text.
        let sealed: Ids =
            of(Table::LegalAdvice).chain(of(Table::Minutes)).map(|it| it.id).collect();
        // A letter's task stores the digest of the issued letter, which must match the edited text.
        let mut digests = Vec::new();
        for letter in of(Table::IssuedLetters).filter(|it| it.state == State::Edited) {
            let member = |name| letter.document.get(name).unwrap_or(&Value::Null);
            let (follow_up_id, content) = (typed(member("followUpId"))?, typed(member("content"))?);
            let id = (*letter.id.as_uuid()).into();
            let edited = IssuedLetter { id, follow_up_id, content, issued_at: now };
            let digest = edited.digest().map_err(StoreError::from)?;
            digests.push((follow_up_id.untyped(), member("sha256").clone(), digest));
        }
        let pointer = format!("/details/{ISSUED_DIGEST}");
        for piece in &mut self.pieces {
            let mut is_edited = piece.is_record() && sittings.contains(&piece.id);
            if let Some(members) =
                piece.document.as_object_mut().filter(|_| sealed.contains(&piece.id))
            {
                is_edited |= members.shift_remove(SEAL).is_some();
            }
            for (_, old, new) in digests.iter().filter(|(id, ..)| *id == piece.id) {
                if let Some(digest) = piece.document.pointer_mut(&pointer).filter(|it| *it == old) {
                    (*digest, is_edited) = (new.as_str().into(), true);
                }
            }
            if is_edited {
                piece.note_edit();
            }
        }
        Ok(())
    }

    /// The files of the removed papers that no other paper has.
    fn unused_files(&self) -> Vec<AnyId> {
        let of = |is_removed: bool| -> Ids {
            let papers = self.pieces.iter().filter(|piece| {
                piece.location == PieceLocation::Record(Table::Papers)
                    && (piece.state == State::Removed) == is_removed
            });
            let files = papers.filter_map(|it| it.document.pointer("/details/files")?.as_array());
            files.flatten().filter_map(|file| id_at(file, "/id")).collect()
        };
        of(true).difference(&of(false)).copied().collect()
    }

    fn edited_rows(&self) -> Vec<Changes> {
        let mut rows = std::collections::BTreeMap::new();
        for piece in self.changed() {
            let (PieceLocation::Event(at, _) | PieceLocation::Reason(at)) = piece.location else {
                continue;
            };
            let Some(stored) = self.rows.get(at) else { continue };
            let row = rows.entry(at).or_insert_with(|| stored.clone());
            let left = (piece.state == State::Edited).then_some(&piece.document);
            match (piece.location, left) {
                (PieceLocation::Event(_, index), left) => match (row.events.get_mut(index), left) {
                    (Some(event), Some(left)) => event.document = Some(left.to_string()),
                    (Some(event), None) => event.remove_record(),
                    (None, _) => {}
                },
                (_, left) => {
                    row.why = left.and_then(|it| it.get("reason")?.as_str()).map(str::to_owned);
                }
            }
        }
        rows.into_values().collect()
    }
}
