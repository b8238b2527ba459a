//! Table `rulebooks`: every rulebook that a server has activated, by its digest.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_host::plugins::Council;
use permanence_store::ids::AnyId;
use permanence_store::schema::rulebooks;
use permanence_store::{Conn, StoreError, Tx, on};

/// The id and version of the plugin with this digest, and its document.
pub(super) async fn rulebook_get(
    conn: &mut Conn,
    council: &CouncilCode,
    digest: &str,
) -> Result<Option<(String, String, String)>, StoreError> {
    let columns = (rulebooks::plugin_id, rulebooks::plugin_version, rulebooks::document);
    let row = rulebooks::table.find((council.as_str(), digest)).select(columns);
    Ok(on!(conn, get_result(row)).optional()?)
}

/// The digest and the position of the rulebook that was activated last.
pub(super) async fn rulebook_last(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<(String, i64)>, StoreError> {
    let last = rulebooks::table
        .filter(rulebooks::council.eq(council.as_str()))
        .order((rulebooks::position.desc(), rulebooks::digest.asc()))
        .select((rulebooks::digest, rulebooks::position))
        .limit(1);
    Ok(on!(conn, get_result(last)).optional()?)
}

/// Stores a rulebook as the next one in a council's history, and returns its id and version; `None` if another server has just
/// done so.
pub(super) async fn rulebook_activate_in_txn(
    tx: &mut Tx,
    council: &Council,
    position: i64,
) -> Result<Option<(AnyId, i64)>, StoreError> {
    let (code, plugin) = (council.code().as_str(), council.plugin());
    let digest = plugin.digest.to_string();
    let stored = rulebooks::table.find((code, digest.as_str()));
    let known: Option<(AnyId, i64)> =
        on!(tx, get_result(stored.select((rulebooks::id, rulebooks::version)))).optional()?;
    let (id, before) = known.unwrap_or_else(|| (AnyId::generate(), 0));
    let activation = (rulebooks::version.eq(before + 1), rulebooks::position.eq(position));
    let count = if known.is_some() {
        let earlier = stored.filter(rulebooks::position.lt(position));
        on!(tx, execute(diesel::update(earlier).set(activation)))?
    } else {
        let row = (
            rulebooks::council.eq(code),
            rulebooks::digest.eq(digest.as_str()),
            rulebooks::id.eq(id),
            rulebooks::plugin_id.eq(plugin.id.as_str()),
            rulebooks::plugin_version.eq(plugin.version.as_str()),
            rulebooks::document.eq(council.document()),
            activation,
        );
        let insert = diesel::insert_into(rulebooks::table).values(row).on_conflict_do_nothing();
        on!(tx, execute(insert))?
    };
    Ok((count == 1).then_some((id, before + 1)))
}
