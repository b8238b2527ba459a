//! Reads the fingerprints of approved redactions.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::schema::{cases, redactions};
use permanence_store::{Conn, Document, StoreError, on};
use serde::Deserialize as _;

pub(super) async fn redaction_fingerprints(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<String>, StoreError> {
    let approved = redactions::table
        .filter(redactions::council.eq(council.as_str()))
        .filter(redactions::fingerprint.is_not_null());
    Ok(on!(conn, load(approved.select(redactions::fingerprint.assume_not_null())))?)
}

/// The fingerprints of the redactions in cases that still exist, each with the case and the duplicates that it had then.
pub(super) async fn fingerprints_of_cases(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(Vec<CaseId>, String)>, StoreError> {
    let of_case = cases::council.eq(redactions::council).and(cases::id.eq(redactions::case_id));
    let approved = redactions::table
        .filter(redactions::council.eq(council.as_str()))
        .filter(redactions::fingerprint.is_not_null())
        .filter(diesel::dsl::exists(cases::table.filter(of_case)))
        .select((
            redactions::case_id,
            redactions::removed,
            redactions::fingerprint.assume_not_null(),
        ));
    let rows: Vec<(CaseId, Document, String)> = on!(conn, load(approved))?;
    let mut all = Vec::new();
    for (id, Document(removed), fingerprints) in rows {
        let duplicates = removed.get("duplicateIds").map(Vec::<CaseId>::deserialize).transpose()?;
        all.push((duplicates.into_iter().flatten().chain([id]).collect(), fingerprints));
    }
    Ok(all)
}
