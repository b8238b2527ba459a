//! Loads everything that a redaction must search for one child's data: records, audit events and stored responses.
//! Each becomes a `Piece`. Those of the child's sittings, siblings and formerly merged cases are included.

use std::collections::BTreeSet;

use permanence_cases::disposed::redacted::marks;
use permanence_cases::owners::Owners;
use permanence_core::CouncilCode;
use permanence_panel::bookings::store::booking_list_of_sitting;
use permanence_store::audit::redaction::{Changes, audit_changes_to_redact};
use permanence_store::ids::{AnyId, CaseId, SittingId};
use permanence_store::{Conn, StoreError};
use serde_json::{Value, json};

use super::piece::{About, Ids, Piece, PieceLocation, State, id_at, names};
use super::store::{
    StoredResponse, attendance_subjects, response_list_naming, sittings_naming, tasks_naming,
};
use super::store_records::{pieces_of_case, pieces_of_sitting, pieces_of_tasks};
use crate::moved_papers::PaperMove;
use crate::tables::Table;

#[derive(Default)]
pub(super) struct GatheredPieces {
    /// The case and its merged duplicates.
    pub(super) cases: Vec<CaseId>,
    /// The ids of these cases, and of every record that they have or had.
    pub(super) own: Ids,
    pub(super) pieces: Vec<Piece>,
    /// Which child each version of a record is about. It is empty unless a merge was undone.
    pub(super) owners: Owners,
    pub(super) rows: Vec<Changes>,
    pub(super) responses: Vec<StoredResponse>,
    pub(super) moves: Vec<PaperMove>,
    /// The other children who share a text in minutes that the plan changes.
    pub(super) shared_with: Vec<CaseId>,
    /// The names that the plan removes from what a source last sent.
    pub(super) sent_names: BTreeSet<String>,
}

pub(super) async fn gather(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: Vec<CaseId>,
) -> Result<GatheredPieces, StoreError> {
    let own = cases.iter().map(|id| id.untyped()).collect();
    let owners = Owners::after_undo(conn, council, &cases).await?;
    let mut all = GatheredPieces { cases, own, owners, ..GatheredPieces::default() };
    for case in &all.cases {
        all.pieces.extend(pieces_of_case(conn, council, *case, About::Child).await?);
    }
    let changes = audit_changes_to_redact(conn, council, &all.cases, &[]).await?;
    all.add(changes, |_| About::Child)?;
    all.own.extend(all.pieces.iter().map(|piece| piece.id));

    // Earlier versions count too, because a booking does not list all the sittings that it was moved from.
    let mut sittings: Ids = all.ids_at("/sittingId");
    let mut tasks = Ids::new();
    for name in names(all.pieces.iter()) {
        sittings.extend(sittings_naming(conn, council, &name).await?);
        tasks.extend(tasks_naming(conn, council, &name).await?);
    }
    let mut related: BTreeSet<CaseId> =
        all.owners.versions.iter().filter_map(|it| it.event.case_id).collect();
    let (items, mut shared): (Ids, Vec<(&str, AnyId)>) = (all.ids_at("/itemId"), Vec::new());
    for sitting in &sittings {
        let id = SittingId::from(*sitting.as_uuid());
        for booking in booking_list_of_sitting(conn, council, id).await? {
            let is_together = booking.item_id.is_some_and(|item| items.contains(&item.untyped()));
            related.extend(is_together.then_some(booking.case_id));
        }
        let attendances = attendance_subjects(conn, council, id).await?;
        shared.extend(attendances.into_iter().map(|id| ("attendance", id)));
        let pieces = pieces_of_sitting(conn, council, id).await?;
        shared.extend(pieces.iter().filter_map(|(kind, piece)| Some(((*kind)?, piece.id))));
        all.pieces.extend(pieces.into_iter().map(|(_, piece)| piece));
    }
    let without_case = pieces_of_tasks(conn, council, &tasks).await?;
    shared.extend(without_case.iter().map(|(kind, piece)| (*kind, piece.id)));
    sittings.extend(without_case.iter().map(|(_, piece)| piece.id));
    all.pieces.extend(without_case.into_iter().map(|(_, piece)| piece));
    let changes = audit_changes_to_redact(conn, council, &[], &shared).await?;
    all.add(changes, |_| About::Sitting)?;

    related.extend(all.load_moves(conn, council).await?);
    let related: Vec<CaseId> = related.into_iter().filter(|id| !all.cases.contains(id)).collect();
    for case in &related {
        all.pieces.extend(pieces_of_case(conn, council, *case, About::Other(Some(*case))).await?);
    }
    let changes = audit_changes_to_redact(conn, council, &related, &[]).await?;
    all.add(changes, About::Other)?;
    all.claim_left_behind();

    let bookings =
        all.pieces.iter().filter(|it| it.location == PieceLocation::Record(Table::Bookings));
    let cases = all.cases.iter().map(|id| id.untyped());
    let named: Ids = bookings.map(|it| it.id).chain(cases).chain(sittings).collect();
    with_responses(conn, council, all, &named).await
}

/// Adds the stored responses that name one of these ids.
pub(super) async fn with_responses(
    conn: &mut Conn,
    council: &CouncilCode,
    mut all: GatheredPieces,
    named: &Ids,
) -> Result<GatheredPieces, StoreError> {
    all.responses = response_list_naming(conn, council, named).await?;
    for (index, response) in all.responses.iter().enumerate() {
        all.pieces.push(Piece {
            location: PieceLocation::Response(index),
            about: About::Sitting,
            kind: String::new(),
            id: AnyId::from(uuid::Uuid::nil()),
            version: 0,
            document: json!({
                "location": response.location,
                "body": serde_json::from_str::<Value>(&response.body)?,
            }),
            state: State::Kept,
        });
    }
    Ok(all)
}

impl GatheredPieces {
    /// Adds these rows of the audit log as pieces, unless they are already gathered.
    pub(super) fn add(
        &mut self,
        rows: Vec<Changes>,
        about: impl Fn(Option<CaseId>) -> About,
    ) -> Result<(), StoreError> {
        let position = |row: &Changes| row.events.first().map(|event| event.seq);
        let known: BTreeSet<Option<i64>> = self.rows.iter().map(position).collect();
        for row in rows.into_iter().filter(|row| !known.contains(&position(row))) {
            let at = self.rows.len();
            for (index, event) in row.events.iter().enumerate() {
                let piece = |location, document| Piece {
                    location,
                    about: about(event.case_id),
                    kind: event.subject_kind.clone(),
                    id: event.subject_id.unwrap_or_else(|| event.id.untyped()),
                    version: event.subject_version.unwrap_or_default(),
                    document,
                    state: State::Kept,
                };
                if let Some(text) = event.document.as_ref().filter(|_| !event.is_removed()) {
                    self.pieces
                        .push(piece(PieceLocation::Event(at, index), serde_json::from_str(text)?));
                }
                if let Some(why) = row.why.as_ref().filter(|_| index == 0) {
                    self.pieces.push(piece(PieceLocation::Reason(at), json!({ "reason": why })));
                }
            }
            self.rows.push(row);
        }
        Ok(())
    }

    /// The pieces that the plan edits or removes.
    pub(super) fn changed(&self) -> impl Iterator<Item = &Piece> {
        self.pieces.iter().filter(|piece| piece.state != State::Kept)
    }

    fn ids_at(&self, pointer: &str) -> Ids {
        self.pieces.iter().filter_map(|piece| id_at(&piece.document, pointer)).collect()
    }

    /// Marks as this child's the pieces that an undone merge has left in the other child's log.
    fn claim_left_behind(&mut self) {
        for piece in self.pieces.iter_mut().filter(|it| matches!(it.about, About::Other(_))) {
            let mut versions = self.owners.of_record(piece.id);
            let Some(version) =
                versions.rfind(|it| it.event.subject_version == Some(piece.version))
            else {
                continue;
            };
            if version.is_of(&self.cases) {
                piece.about = About::Child;
            } else if version.owners.iter().any(|id| self.cases.contains(id)) {
                piece.about = About::Sitting;
            }
        }
    }

    /// Whether a record is another child's, and an undone merge has left its events in this child's log.
    pub(super) fn is_left_behind(&self, id: AnyId) -> bool {
        self.record(id).is_none()
            && self.owners.of_record(id).next_back().is_some_and(|it| !it.is_of(&self.cases))
            && self.pieces.iter().any(|it| it.id == id && it.about == About::Child)
    }

    /// The child's current record with this id.
    pub(super) fn record(&self, id: AnyId) -> Option<&Piece> {
        self.pieces.iter().find(|it| it.is_record() && it.about == About::Child && it.id == id)
    }

    /// The values by which any version of this record can be recognised if a source sends it again.
    pub(super) fn source_marks(&self, id: AnyId) -> BTreeSet<String> {
        let versions = self.pieces.iter().filter(|it| it.id == id && it.about == About::Child);
        versions.flat_map(|it| marks(&it.kind, &it.document)).collect()
    }

    /// The secret keys for fingerprints: the hash of the first audit event of each case, oldest first.
    /// A new fingerprint uses the first key, which every backup with one of these cases has.
    pub(super) fn keys(&self) -> Vec<Vec<u8>> {
        let mut left: BTreeSet<CaseId> = self.cases.iter().copied().collect();
        let events = self.rows.iter().flat_map(|row| &row.events);
        let first = events.filter(|it| it.case_id.is_some_and(|case| left.remove(&case)));
        first.map(|it| it.hash.clone()).collect()
    }
}
