//! Queries that find where audit chains begin and end from the events themselves, so that a verification does not have to trust
//! the table `audit_heads`.

use std::collections::BTreeSet;

use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;

use super::audit_councils;
use super::record::AuditHead;
use crate::conn::on;
use crate::schema::{audit_events, cases, people, sittings};
use crate::{Conn, StoreError};

/// The last event of the last row that ends before a position. A verification can start after it.
pub async fn audit_row_before(
    conn: &mut Conn,
    council: &CouncilCode,
    position: i64,
) -> Result<Option<AuditHead>, StoreError> {
    let last = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::seq.lt(position))
        .order(audit_events::seq.desc())
        .limit(1)
        .select((audit_events::seq, audit_events::hash));
    let last: Option<(i64, Vec<u8>)> = on!(conn, get_result(last)).optional()?;
    Ok(last.map(|(seq, hash)| AuditHead { seq, hash }))
}

/// The councils that have a row in `audit_heads`, an audit event or any record.
pub async fn audit_councils_to_verify(conn: &mut Conn) -> Result<Vec<CouncilCode>, StoreError> {
    let mut found = BTreeSet::from_iter(audit_councils(conn).await?);
    // Jumps from one council to the next in the index, because `DISTINCT` would read every row.
    macro_rules! add_those_of {
        ($($table:ident),+) => {$(
            let mut last = String::new();
            loop {
                let later = $table::table.filter($table::council.gt(last));
                let next = later.order($table::council.asc()).limit(1).select($table::council);
                let next: Option<String> = on!(conn, get_result(next)).optional()?;
                let Some(code) = next else { break };
                last = code.clone();
                let invalid = |_| StoreError::Corrupt("a row has an invalid council code");
                found.insert(CouncilCode::new(code).map_err(invalid)?);
            }
        )+};
    }
    add_those_of!(audit_events, cases, people, sittings);
    Ok(found.into_iter().collect())
}
