//! Gathers every piece that can have data of one child.

use std::collections::BTreeSet;

use permanence_core::CouncilCode;
use permanence_panel::bookings::store::booking_list_of_sitting;
use permanence_store::audit::redaction::{Changes, audit_changes_to_redact};
use permanence_store::ids::{AnyId, CaseId, SittingId};
use permanence_store::{Conn, StoreError};
use serde_json::{Value, json};

use super::piece::{About, Ids, Piece, Place, State, id_at, names};
use super::store::{StoredResponse, attendance_subjects, response_list_naming, sittings_naming};
use super::store_records::{pieces_of_case, pieces_of_sitting};
use crate::tables::Table;

pub(super) struct Gathered {
    /// The case and its merged duplicates.
    pub(super) cases: Vec<CaseId>,
    /// The ids of these cases, and of every record that they have or had.
    pub(super) own: Ids,
    pub(super) pieces: Vec<Piece>,
    pub(super) rows: Vec<Changes>,
    pub(super) responses: Vec<StoredResponse>,
}

pub(super) async fn gather(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: Vec<CaseId>,
) -> Result<Gathered, StoreError> {
    let own = cases.iter().map(|id| id.untyped()).collect();
    let mut all = Gathered { cases, own, pieces: vec![], rows: vec![], responses: vec![] };
    for case in &all.cases {
        all.pieces.extend(pieces_of_case(conn, council, *case, About::Child).await?);
    }
    let changes = audit_changes_to_redact(conn, council, &all.cases, &[]).await?;
    all.add(changes, |_| About::Child)?;
    all.own.extend(all.pieces.iter().map(|piece| piece.id));

    // A booking forgets the sittings before its last move, but its history has them.
    let mut sittings: Ids = all.ids_at("/sittingId");
    for name in names(all.pieces.iter()) {
        sittings.extend(sittings_naming(conn, council, &name).await?);
    }
    let mut related = all.merged_once();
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
    let changes = audit_changes_to_redact(conn, council, &[], &shared).await?;
    all.add(changes, |_| About::Sitting)?;

    let related: Vec<CaseId> = related.into_iter().filter(|id| !all.cases.contains(id)).collect();
    for case in &related {
        all.pieces.extend(pieces_of_case(conn, council, *case, About::Other(Some(*case))).await?);
    }
    let changes = audit_changes_to_redact(conn, council, &related, &[]).await?;
    all.add(changes, About::Other)?;

    let bookings = all.pieces.iter().filter(|it| it.place == Place::Record(Table::Bookings));
    let cases = all.cases.iter().map(|id| id.untyped());
    let named: Ids = bookings.map(|it| it.id).chain(cases).chain(sittings).collect();
    all.responses = response_list_naming(conn, council, &named).await?;
    for (index, response) in all.responses.iter().enumerate() {
        all.pieces.push(Piece {
            place: Place::Response(index),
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

impl Gathered {
    /// Adds the rows of the log that it does not have yet.
    fn add(
        &mut self,
        rows: Vec<Changes>,
        about: impl Fn(Option<CaseId>) -> About,
    ) -> Result<(), StoreError> {
        let position = |row: &Changes| row.events.first().map(|event| event.seq);
        let known: BTreeSet<Option<i64>> = self.rows.iter().map(position).collect();
        for row in rows.into_iter().filter(|row| !known.contains(&position(row))) {
            let at = self.rows.len();
            for (index, event) in row.events.iter().enumerate() {
                let piece = |place, document| Piece {
                    place,
                    about: about(event.case_id),
                    kind: event.subject_kind.clone(),
                    id: event.subject_id.unwrap_or_else(|| event.id.untyped()),
                    version: event.subject_version.unwrap_or_default(),
                    document,
                    state: State::Kept,
                };
                if let Some(text) = event.document.as_ref().filter(|_| !event.is_removed()) {
                    self.pieces.push(piece(Place::Event(at, index), serde_json::from_str(text)?));
                }
                if let Some(why) = row.why.as_ref().filter(|_| index == 0) {
                    self.pieces.push(piece(Place::Reason(at), json!({ "reason": why })));
                }
            }
            self.rows.push(row);
        }
        Ok(())
    }

    fn ids_at(&self, pointer: &str) -> Ids {
        self.pieces.iter().filter_map(|piece| id_at(&piece.document, pointer)).collect()
    }

    /// The cases with which these were ever merged. After an undo, their logs still have records of this child.
    fn merged_once(&self) -> BTreeSet<CaseId> {
        let ids = self.pieces.iter().flat_map(Piece::merged_with);
        ids.map(|id| CaseId::from(*id.as_uuid())).collect()
    }

    /// The child's current record with this id.
    pub(super) fn record(&self, id: AnyId) -> Option<&Piece> {
        self.pieces.iter().find(|it| it.is_record() && it.about == About::Child && it.id == id)
    }

    /// Secrets of the database: the hash of the first event of each case, oldest first. Every backup with one of these cases has
    /// the first, so a new fingerprint uses that.
    pub(super) fn keys(&self) -> Vec<Vec<u8>> {
        let mut left: BTreeSet<CaseId> = self.cases.iter().copied().collect();
        let events = self.rows.iter().flat_map(|row| &row.events);
        let first = events.filter(|it| it.case_id.is_some_and(|case| left.remove(&case)));
        first.map(|it| it.hash.clone()).collect()
    }
}
