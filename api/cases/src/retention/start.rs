//! Runs when the server starts, before its first request: seals the cases of adopted children that an earlier version
//! left open, and records the cause of each old restriction.

use permanence_core::CouncilCode;
use permanence_service::fact_sheet::local_day;
use permanence_service::{Caller, JOBS_ACTOR, ServiceError, Services};
use permanence_store::audit::audit_councils;
use permanence_store::of_cases::CASES;
use permanence_store::{Conn, StoreError};

use super::sealing::{due, seal};
use crate::imported::details_of;
use crate::protections::causes::{BY_CASE_SYSTEM, Restriction, RestrictionCause, store_in_txn};
use crate::protections::returned::LOG_ACTOR;
use crate::protections::service::log_changes;
use crate::protections::store::case_ids;
use crate::protections::store_causes::{
    RestrictionChange, restricted_without_cause, restriction_changes,
};
use crate::record::Case;

/// Gives each restriction its cause, and seals the cases of adopted children. It writes nothing if both are done.
pub async fn protect_all(services: &Services) -> Result<(), ServiceError> {
    let councils = async |conn: &mut Conn| audit_councils(conn).await;
    for council in services.store.read(councils).await? {
        Box::pin(record_causes(services, &council)).await?;
        Box::pin(seal_past_adoptions(services, &council)).await?;
    }
    Ok(())
}

async fn record_causes(services: &Services, council: &CouncilCode) -> Result<(), ServiceError> {
    let server = Caller::of_jobs(council);
    let earlier = async |conn: &mut Conn| restricted_without_cause(conn, council).await;
    if services.store.read(earlier).await?.is_empty() {
        return Ok(());
    }
    let recorded = services.work(&server).write(async |unit| {
        for mut case in restricted_without_cause(unit.tx, unit.council).await? {
            let last = restriction_changes(unit.tx, unit.council, &case).await?.pop();
            case.restrictions = causes_of(&case, last.filter(|it| it.restricted))?;
            let why = "The upgrade recorded the cause of this restriction.";
            store_in_txn(unit.tx, unit.caller, unit.now, case, why).await?;
        }
        Ok(())
    });
    match recorded.await {
        // Another server that started at the same time has recorded them.
        Err(ServiceError::Stale) => {}
        other => other?,
    }
    log_changes(services, council).await;
    Ok(())
}

/// Infers the causes of an old restriction from its audit event and from the notes of imports.
fn causes_of(
    case: &Case,
    event: Option<RestrictionChange>,
) -> Result<Vec<Restriction>, StoreError> {
    let on = local_day(event.as_ref().map_or(case.updated_at, |it| it.at));
    let first = match event {
        Some(it) if it.by == JOBS_ACTOR => RestrictionCause::Adoption,
        Some(it) if it.why.as_deref() == Some(BY_CASE_SYSTEM) => RestrictionCause::CaseSystem,
        Some(it) if it.by != LOG_ACTOR => RestrictionCause::Person,
        _ => RestrictionCause::Unknown,
    };
    let imported = details_of(case)?.imported;
    let is_listed =
        imported.is_listed_as_restricted || imported.synced.values().any(|it| it.restricts);
    let second = Some(RestrictionCause::CaseSystem).filter(|it| is_listed && *it != first);
    Ok([first].into_iter().chain(second).map(|cause| Restriction::new(cause, on)).collect())
}

async fn seal_past_adoptions(
    services: &Services,
    council: &CouncilCode,
) -> Result<(), ServiceError> {
    let (server, today) = (Caller::of_jobs(council), services.today());
    let found = services.work(&server).list(async move |conn, caller| {
        let mut found = Vec::new();
        for ids in case_ids(conn, &caller.council).await?.chunks(CASES) {
            found.extend(due(conn, &caller.council, ids, today).await?.iter().map(|it| it.id));
        }
        Ok::<_, StoreError>(found)
    });
    for ids in found.await?.chunks(CASES) {
        match seal(services, &server, ids.to_vec()).await {
            // Another server that started at the same time has changed one of the cases, so try again.
            Err(ServiceError::Stale) => seal(services, &server, ids.to_vec()).await?,
            other => other?,
        }
    }
    Ok(())
}
