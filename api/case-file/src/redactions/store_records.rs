//! Loads the records of a case or a sitting as pieces, the JSON documents that a redaction edits.
//!
//! To keep this complete, a test puts a marker in every text of the API, disposes of the case and searches the whole database.
//! That test also fails for a table that it does not know.

use std::cmp::Reverse;

use diesel::prelude::*;
use permanence_cases::store::case_get;
use permanence_core::CouncilCode;
use permanence_panel::attendance::store::attendance_list_of_sitting;
use permanence_panel::letters::record::IssuedLetter;
use permanence_panel::minutes::store::minutes_list_of_sitting;
use permanence_panel::sittings::store::sitting_get;
use permanence_panel::tasks::store::TaskRow;
use permanence_store::ids::{AnyId, CaseId, SittingId, TaskId};
use permanence_store::schema::{follow_ups, issued_letters};
use permanence_store::{CaseScope, Conn, Row as _, StoreError, load};
use serde_json::{Value, json};

use super::piece::{About, Ids, Piece, PieceLocation, State};
use crate::tables::store::{RecordJson, stored};
use crate::tables::{CaseFile, Table};

pub(super) fn piece(
    table: Table,
    about: About,
    RecordJson { subject, document }: RecordJson,
) -> Piece {
    Piece {
        version: subject.version,
        ..unaudited(table, about, subject.kind, subject.id, document)
    }
}

/// The piece for a row that has no audit events of its own.
fn unaudited(table: Table, about: About, kind: &str, id: AnyId, document: Value) -> Piece {
    let (location, kind) = (PieceLocation::Record(table), kind.to_owned());
    Piece { location, about, kind, id, version: 1, document, state: State::Kept }
}

/// The case, its records and its issued letters as pieces; empty if the case does not exist.
pub(super) async fn pieces_of_case(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    about: About,
) -> Result<Vec<Piece>, StoreError> {
    let Some(case) = case_get(conn, council, &CaseScope::all(), id).await? else {
        return Ok(Vec::new());
    };
    let file = CaseFile::load(conn, council, id).await?;
    let mut pieces = vec![piece(Table::Cases, about, stored(&case)?)];
    pieces.extend(file.documents()?.into_iter().map(|(table, it)| piece(table, about, it)));
    // Parent records come first, so that an error names a booking before its decision.
    pieces.sort_by_key(|piece| Reverse(piece.location));

    let tasks: Vec<TaskId> = file.tasks.iter().map(|it| it.id).collect();
    let issued = issued_letters::table
        .filter(issued_letters::council.eq(council.as_str()))
        .filter(issued_letters::follow_up_id.eq_any(&tasks));
    let letters: Vec<IssuedLetter> = load!(conn, issued.select(IssuedLetter::as_select()))?;
    for letter in letters {
        let (id, task) = (letter.id.untyped(), letter.follow_up_id);
        let document =
            json!({ "followUpId": task, "sha256": letter.digest()?, "content": letter.content });
        pieces.push(unaudited(Table::IssuedLetters, about, "issued_letter", id, document));
    }
    Ok(pieces)
}

/// The records that all children of a sitting share, each with its kind if it has events of its own.
pub(super) async fn pieces_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    id: SittingId,
) -> Result<Vec<(Option<&'static str>, Piece)>, StoreError> {
    let shared = |table, it: RecordJson| (Some(it.subject.kind), piece(table, About::Sitting, it));
    let mut pieces = Vec::new();
    if let Some(sitting) = sitting_get(conn, council, id).await? {
        pieces.push(shared(Table::Sittings, stored(&sitting)?));
    }
    for minutes in minutes_list_of_sitting(conn, council, id).await? {
        pieces.push(shared(Table::Minutes, stored(&minutes)?));
    }
    let duties = follow_ups::table
        .filter(follow_ups::council.eq(council.as_str()))
        .filter(follow_ups::sitting_id.eq(id))
        .filter(follow_ups::case_id.is_null());
    let duties: Vec<TaskRow> = load!(conn, duties.select(TaskRow::as_select()))?;
    for duty in TaskRow::records(duties) {
        pieces.push(shared(Table::Tasks, stored(&duty)?));
    }
    for entry in attendance_list_of_sitting(conn, council, id).await? {
        let (id, document) = (entry.id.untyped(), serde_json::to_value(&entry)?);
        pieces
            .push((None, unaudited(Table::Attendance, About::Sitting, "attendance", id, document)));
    }
    Ok(pieces)
}

/// Loads those of these tasks that have no case or sitting, each with its kind. Like a sitting's records, they can mention any child.
pub(super) async fn pieces_of_tasks(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &Ids,
) -> Result<Vec<(&'static str, Piece)>, StoreError> {
    let ids: Vec<AnyId> = ids.iter().copied().collect();
    let tasks = follow_ups::table
        .filter(follow_ups::council.eq(council.as_str()))
        .filter(follow_ups::id.eq_any(&ids))
        .filter(follow_ups::case_id.is_null().and(follow_ups::sitting_id.is_null()));
    let tasks: Vec<TaskRow> = load!(conn, tasks.select(TaskRow::as_select()))?;
    let shared = |it: RecordJson| (it.subject.kind, piece(Table::Tasks, About::Sitting, it));
    TaskRow::records(tasks).iter().map(|it| Ok(shared(stored(it)?))).collect()
}
