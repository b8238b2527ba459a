//! Seals (restricts) the case of an adopted child, in the transaction that stores the adoption.
//!
//! Correcting the records does not lift the seal, because anyone who can edit an episode could then open the case.
//! Only a person lifts it, or the undo of the import that set it.

use std::collections::HashMap;

use chrono::{DateTime, NaiveDate, Utc};
use futures_util::future::LocalBoxFuture;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::contract::fact::BECAME_LOOKED_AFTER_ON;
use permanence_core::retention::{Adopted, RetentionSettings};
use permanence_service::fact_sheet::local_day;
use permanence_service::signs::store::signs_of_cases;
use permanence_service::signs::{EPISODE, Sign};
use permanence_service::{Caller, JOBS_ACTOR, ServiceError, Services, Unit};
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::of_cases::CASES;
use permanence_store::{Conn, StoreError, Tx};

use super::service::of_cases;
use crate::protections::access::service::{RESTRICT, admit};
use crate::protections::causes::{Restriction, RestrictionCause, is_waiting, store_in_txn};
use crate::protections::service::logged;
use crate::protections::store_causes::{RestrictionChange, restriction_changes};
use crate::record::{Case, CaseStatus, merged_into};
use crate::store::case_list_by_ids;

const REASON: &str = "Sealed after the adoption order.";

/// What a case needs if its seal does not fit its records.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SealNeed {
    /// The case is not sealed yet, and the server must seal it.
    Due,
    /// The case is not sealed, and a person must decide: the order has no date, or the child is back in care.
    Doubtful(Adopted),
    /// The case is sealed, but no record shows an adoption.
    Unfounded,
}

/// Finds the cases whose seal does not fit their records. A case whose seal a person has lifted is left out.
pub async fn seal_needs(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[Case],
    today: NaiveDate,
) -> Result<HashMap<CaseId, SealNeed>, StoreError> {
    let mut found = HashMap::new();
    if cases.is_empty() {
        return Ok(found);
    }
    // Only the adoption is read from the result, so the default retention periods will do.
    let retentions = of_cases(conn, council, cases, RetentionSettings::default(), today).await?;
    for (case, it) in cases.iter().zip(retentions) {
        let is_sealed = case.restriction(RestrictionCause::Adoption).is_some();
        // A restriction from an earlier version may be a seal. It gets its cause when the server starts.
        let lacks_cause = case.restricted && case.restrictions.is_empty();
        let state = match it.life.adopted {
            _ if merged_into(case).is_some() || lacks_cause => None,
            None => is_sealed.then_some(SealNeed::Unfounded),
            Some(adopted) if is_sealed || adopted.day() > Some(today) => None,
            Some(adopted) => without_seal(conn, council, case, adopted, today).await?,
        };
        found.extend(state.map(|it| (case.id, it)));
    }
    Ok(found)
}

async fn without_seal(
    conn: &mut Conn,
    council: &CouncilCode,
    case: &Case,
    adopted: Adopted,
    today: NaiveDate,
) -> Result<Option<SealNeed>, StoreError> {
    // Without the day of an order, the adoption may be a misread text, or only planned. A restriction would take a child who has
    // returned to care off the lists of their team.
    let is_doubtful = match adopted.day() {
        Some(day) => is_back_in_care(conn, council, case, day, today).await?,
        None => true,
    };
    if is_doubtful && case.restricted {
        return Ok(None);
    }
    let changes = restriction_changes(conn, council, case).await?;
    let is_lifted = changes.iter().tuple_windows().any(|(before, after)| {
        let is_by_person = !after.restricted && after.by != JOBS_ACTOR;
        let is_after_order = Some(local_day(after.at)) >= adopted.day() && !after.lacked_adoption;
        is_by_person && is_after_order && (is_doubtful || may_be_seal(before))
    });
    let state = if is_doubtful { SealNeed::Doubtful(adopted) } else { SealNeed::Due };
    Ok((!is_lifted).then_some(state))
}

/// Whether a restriction may have been the seal. Lifting any other restriction says nothing about an adoption.
/// Versions before 2.0 stored no cause, so any of theirs may be the seal.
fn may_be_seal(RestrictionChange { restrictions, .. }: &RestrictionChange) -> bool {
    restrictions.is_empty() || restrictions.iter().any(|it| it.cause == RestrictionCause::Adoption)
}

async fn is_back_in_care(
    conn: &mut Conn,
    council: &CouncilCode,
    case: &Case,
    order_on: NaiveDate,
    today: NaiveDate,
) -> Result<bool, StoreError> {
    if case.status != CaseStatus::Open {
        return Ok(false);
    }
    let start = |sign: &Sign| match sign.kind == EPISODE {
        true => sign.started_on,
        false => sign.listed_day(BECAME_LOOKED_AFTER_ON),
    };
    let all = signs_of_cases(conn, council, &[case.id], &[case.id], today).await?;
    Ok(all.values().flatten().any(|it| start(it) > Some(order_on)))
}

/// The cases among `ids` that the server must seal. Only cases with an adoption order are loaded.
pub(super) async fn due(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[CaseId],
    today: NaiveDate,
) -> Result<Vec<Case>, StoreError> {
    let has_order =
        |signs: &[Sign]| signs.iter().any(|it| matches!(it.adopted(), Some(Adopted::On(_))));
    let signs = signs_of_cases(conn, council, ids, &[], today).await?;
    let ids =
        signs.iter().filter(|(_, all)| has_order(all)).filter_map(|(id, _)| *id).collect_vec();
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    let mut cases = case_list_by_ids(conn, council, &ids).await?;
    cases.retain(|it| it.restriction(RestrictionCause::Adoption).is_none());
    let found = seal_needs(conn, council, &cases, today).await?;
    cases.retain(|it| found.get(&it.id) == Some(&SealNeed::Due));
    cases.sort_by_key(|it| it.id);
    Ok(cases)
}

/// Seals the cases among `ids` that are due, and returns whether there were any. The caller must then write the
/// changes to the destruction log. If `import` is set, undoing that import lifts these seals.
pub fn seal_in_txn<'a>(
    tx: &'a mut Tx,
    server: Caller,
    now: DateTime<Utc>,
    ids: &'a [CaseId],
    import: Option<ImportId>,
) -> LocalBoxFuture<'a, Result<bool, ServiceError>> {
    Box::pin(async move {
        let (server, today) = (Caller { operation: RESTRICT, ..server }, local_day(now));
        let (hidden_by_import, mut is_any) = (import.map(|it| it.to_string()), false);
        let seal = Restriction { cause: RestrictionCause::Adoption, on: today, hidden_by_import };
        for ids in ids.chunks(CASES) {
            for mut case in due(tx, &server.council, ids, today).await? {
                // Another restriction may have left the worker out.
                let keeps_worker = !case.restricted || is_waiting(&case);
                case.restrict(seal.clone());
                let case = store_in_txn(tx, &server, now, case, REASON).await?;
                if keeps_worker && case.social_worker.is_some() {
                    admit(&mut Unit::new(tx, &server, now), &case, None, true, REASON).await?;
                }
                is_any = true;
            }
        }
        Ok(is_any)
    })
}

/// Seals a case whose records a request has changed, if that is due. Returns whether it did.
pub async fn seal_changed(unit: &mut Unit<'_>, id: CaseId) -> Result<bool, ServiceError> {
    let request_id = unit.caller.request_id.clone();
    let server = Caller { request_id, ..Caller::of_jobs(unit.council) };
    seal_in_txn(unit.tx, server, unit.now, &[id], None).await
}

/// Seals cases whose records have not changed: the day of their order has come, or an earlier version left them open.
pub async fn seal(
    services: &Services,
    caller: &Caller,
    ids: Vec<CaseId>,
) -> Result<(), ServiceError> {
    let request_id = caller.request_id.clone();
    let server = Caller { request_id, ..Caller::of_jobs(&caller.council) };
    let sealed = services.work(&server).write(async move |unit| {
        seal_in_txn(unit.tx, unit.caller.clone(), unit.now, &ids, None).await.map(drop)
    });
    logged(services, &caller.council, sealed).await
}

/// Lifts the seals that an import has set on existing cases, once its undo has withdrawn their adoptions. Returns whether there
/// were any.
pub async fn undo_seals_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    now: DateTime<Utc>,
    ids: &[CaseId],
    import: ImportId,
) -> Result<bool, ServiceError> {
    let (import, server) = (Some(import.to_string()), Caller::of_jobs(council));
    let mut cases = case_list_by_ids(tx, council, ids).await?;
    cases.retain(|case| {
        case.restriction(RestrictionCause::Adoption).is_some_and(|it| it.hidden_by_import == import)
    });
    let found = seal_needs(tx, council, &cases, local_day(now)).await?;
    for mut case in cases.into_iter().filter(|it| found.contains_key(&it.id)) {
        case.lift(RestrictionCause::Adoption);
        store_in_txn(tx, &server, now, case, "The import of the adoption was undone.").await?;
    }
    Ok(!found.is_empty())
}
