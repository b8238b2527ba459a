//! Reads the fingerprints of approved redactions.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::schema::redactions;
use permanence_store::{Conn, StoreError, on};

pub(super) async fn redaction_fingerprints(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<String>, StoreError> {
    let approved = redactions::table
        .filter(redactions::council.eq(council.as_str()))
        .filter(redactions::fingerprint.is_not_null());
    Ok(on!(conn, load(approved.select(redactions::fingerprint.assume_not_null())))?)
}
