//! Reads the protections of the database, and adds them to the destruction log.

use std::collections::BTreeMap;

use futures_util::future::LocalBoxFuture;
use permanence_core::CouncilCode;
use permanence_service::Services;
use permanence_service::case_people::other_staff;
use permanence_service::destruction_log::LogFile;
use permanence_service::fact_sheet::local_day;
use permanence_store::{ALL_ROWS, CaseScope, Conn, Store, StoreError};

use super::record::{Positions, Protected, Protections, latest};
use super::store::{author, protection_positions};
use crate::disposed::{digests_of, key};
use crate::merged::with_duplicates;
use crate::protections::access::record::AccessFilter;
use crate::protections::access::store::case_access_list;
use crate::protections::holds::record::HoldFilter;
use crate::protections::holds::store::hold_list;
use crate::store::{case_get, case_remaining};

const LOG_TARGET: &str = "permanence_api::redactions";

/// Awaits a change of protections, and logs it before the caller gets the response.
pub async fn logged<T, E>(
    services: &Services,
    council: &CouncilCode,
    change: impl Future<Output = Result<T, E>>,
) -> Result<T, E> {
    let done = change.await?;
    log_changes(services, council).await;
    Ok(done)
}

/// Logs the changes of protections. They are committed by now, so a failure of the log does not fail the request.
pub async fn log_changes(services: &Services, council: &CouncilCode) {
    if let Err(fault) = keep(services, council).await {
        services.logs.with(council, |it| it.alerts.is_failing = true);
        tracing::error!(
            target: LOG_TARGET, %council, error = &fault as &dyn std::error::Error,
            "the destruction log could not be written; the server will try again"
        );
    }
}

/// Adds the changes that the file of the log lacks.
pub async fn keep(services: &Services, council: &CouncilCode) -> Result<(), StoreError> {
    let Some(folder) = services.log_folder(council) else { return Ok(()) };
    let (file, store) = (LogFile::read(folder, council)?, &services.store);
    let lines = newer_than(store, council, file.own_lines(store).await?).await?;
    file.add(store, &lines).await
}

/// The lines to add to a log that has the `known` lines. Their reasons are blanked, because a redaction cannot reach a
/// text in the log.
pub fn newer_than<'a>(
    store: &'a Store,
    council: &'a CouncilCode,
    mut known: Vec<Protections>,
) -> LocalBoxFuture<'a, Result<Vec<Protections>, StoreError>> {
    Box::pin(async move {
        let council = council.clone();
        let read = async move |conn: &mut Conn| {
            let positions = protection_positions(conn, &council).await?;
            // Ignore lines that match no event of this database, so that they cannot hide its own changes.
            known.retain(|line| {
                line.protects.iter().any(|of| positions.get(of) == Some(&line.position))
            });
            let (known, mut lines) = (latest(&known), BTreeMap::new());
            for (of, position) in &positions {
                if known.get(of).is_none_or(|line| line.position < *position)
                    && let Some(mut line) = stored(conn, &council, &positions, *of).await?
                {
                    line.holds.iter_mut().for_each(|hold| hold.reason.clear());
                    line.access.iter_mut().for_each(|access| access.reason.clear());
                    line.named.retain(|_| line.restricted);
                    if let Some(id) = line.case_id().filter(|_| !line.is_empty())
                        && let Some(case) = case_get(conn, &council, &CaseScope::all(), id).await?
                    {
                        line.digests = digests_of(&key(conn, &council).await?, &case)?;
                    }
                    (line.changed_at, line.changed_by) =
                        author(conn, &council, line.position).await?.unzip();
                    lines.insert(line.position, line);
                }
            }
            Ok(lines.into_values().collect())
        };
        store.list(read).await
    })
}

/// The protections that apply now; `None` if the case does not exist.
pub(super) async fn stored(
    conn: &mut Conn,
    council: &CouncilCode,
    positions: &Positions,
    of: Protected,
) -> Result<Option<Protections>, StoreError> {
    let (mut protects, mut restricted, mut access) = (vec![None], false, Vec::new());
    let (mut named, mut restrictions) = (Vec::new(), Vec::new());
    if let Some(id) = of {
        let own = case_get(conn, council, &CaseScope::all(), id).await?;
        let Some(case) = case_remaining(conn, council, own).await? else { return Ok(None) };
        let filter = AccessFilter { case_id: Some(case.id), ..AccessFilter::default() };
        access = case_access_list(conn, council, &filter, None, ALL_ROWS).await?;
        protects = with_duplicates(&case).into_iter().map(Some).collect();
        (restricted, restrictions) = (case.restricted, case.restrictions);
        named.extend(other_staff(&case.details, local_day(case.updated_at)));
        named.extend(case.social_worker);
    }
    let cases = Some(protects.iter().flatten().copied().collect());
    let filter = HoldFilter { cases, in_force_on: None };
    let mut holds = hold_list(conn, council, &[], &filter, None, ALL_ROWS).await?;
    holds.retain(|it| it.released_at.is_none() && protects.contains(&it.case_id));
    let position = protects.iter().filter_map(|it| positions.get(it)).copied().max().unwrap_or(0);
    Ok(Some(Protections {
        council: council.clone(),
        protects,
        position,
        restricted,
        restrictions,
        holds,
        access,
        named,
        digests: Vec::new(),
        changed_at: None,
        changed_by: None,
    }))
}
