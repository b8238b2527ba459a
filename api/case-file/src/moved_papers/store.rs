//! Finds the moves of papers in the audit log.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::PAPERWORK;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::schema::audit_events::dsl;
use permanence_store::{Conn, Moment, StoreError, load};

use super::PaperMove;

/// All moves in a council, oldest first. A move is a `withdrawPaper` request that ends by creating a paper for another case.
pub(crate) async fn paper_moves(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<PaperMove>, StoreError> {
    type Row = ((Moment, Option<String>), (AnyId, CaseId), i64);
    let events = dsl::audit_events
        .filter(dsl::council.eq(council.as_str()))
        .filter(dsl::operation.eq("withdrawPaper"))
        .filter(dsl::subject_kind.eq(PAPERWORK.name))
        .order(dsl::seq);
    let request = (dsl::occurred_at, dsl::request_id);
    let paper = (dsl::subject_id.assume_not_null(), dsl::case_id.assume_not_null());
    let columns = (request, paper, dsl::subject_version.assume_not_null());
    let rows: Vec<Row> = load!(conn, events.select(columns))?;
    let mut moves = Vec::new();
    for request in rows.chunk_by(|one, next| one.0 == next.0) {
        if let Some((&(_, right, 1), emptied)) = request.split_last() {
            let emptied = emptied.iter().filter(|(_, wrong, _)| wrong.1 != right.1);
            moves.extend(emptied.map(|&(_, wrong, version)| PaperMove { wrong, right, version }));
        }
    }
    Ok(moves)
}
