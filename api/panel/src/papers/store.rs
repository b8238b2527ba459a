//! Stores the papers submitted for bookings.
//!
//! Table `paperwork`: type, time of receipt and approvals. `details` has the link and the versions of the file.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::panel::details::readable;
use permanence_store::ids::{CaseId, PaperId};
use permanence_store::schema::paperwork;
use permanence_store::{Conn, Document, StoreError, load, row};

use super::record::{Paper, PaperDetails};

row! {
    Paper in paperwork {
        key { id }
        fields {
            booking_id, case_id, document, received_at, submitted_by, approvals, contents,
            version, created_at, updated_at, withdrawn_on,
        }
        write |paper| { details: Document(paper.details.clone()) }
        read { details: readable::<PaperDetails>(details.0)? }
    }
    create paper_create_in_txn;
    get paper_get(PaperId);
    update paper_update_in_txn;
}

/// Lists the papers of a case, also withdrawn ones.
pub(super) async fn paper_list_of_case(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<Paper>, StoreError> {
    let own = paperwork::table
        .filter(paperwork::council.eq(council.as_str()))
        .filter(paperwork::case_id.eq(case_id));
    load!(conn, own.select(Paper::as_select()))
}
