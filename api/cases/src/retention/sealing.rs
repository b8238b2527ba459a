//! Finds the cases of adopted children that are not restricted, and restricts them.

use std::collections::HashMap;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::retention::{Adopted, RetentionSettings, Sealing};
use permanence_service::fact_sheet::local_day;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{Conn, StoreError};

use super::service::of_cases;
use super::store::restriction_changes;
use crate::care_history::history::EPISODE;
use crate::care_history::store::care_event_list_for_cases;
use crate::merged::merged_into;
use crate::protections::access::service::{RESTRICT, set};
use crate::record::{Case, CaseStatus};

/// The case of an adopted child that is not restricted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Unsealed {
    pub adopted: Adopted,
    /// Whether the server restricts it. Otherwise a person decides.
    pub is_automatic: bool,
}

/// Those of the cases that should be sealed. A case whose restriction was lifted since the order is not among them.
pub async fn unsealed(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[Case],
    settings: RetentionSettings,
    today: NaiveDate,
) -> Result<HashMap<CaseId, Unsealed>, StoreError> {
    if settings.sealing == Sealing::Off || cases.is_empty() {
        return Ok(HashMap::new());
    }
    let (mut found, mut open) = (HashMap::new(), Vec::new());
    for (case, it) in cases.iter().zip(of_cases(conn, council, cases, settings, today).await?) {
        let adopted = it.life.adopted.filter(|it| it.day() <= Some(today));
        if let Some(adopted) = adopted.filter(|_| !case.restricted && merged_into(case).is_none()) {
            // Without the day of an order, the adoption may be a misread text, or only planned.
            let is_automatic = settings.sealing == Sealing::Automatic && adopted.day().is_some();
            found.insert(case.id, Unsealed { adopted, is_automatic });
            open.extend((is_automatic && case.status == CaseStatus::Open).then_some(case.id));
        }
    }
    if found.is_empty() {
        return Ok(found);
    }
    // A restriction would take a child who has returned to care off the lists of their team.
    for event in care_event_list_for_cases(conn, council, &open).await? {
        if let Some(it) = found.get_mut(&event.case_id)
            && event.kind == EPISODE
            && event.started_on > it.adopted.day()
        {
            it.is_automatic = false;
        }
    }
    // These cases are not restricted, so the last change of each restriction lifted it.
    let ids: Vec<AnyId> = found.keys().map(|id| id.untyped()).collect();
    let changes = restriction_changes(conn, council, &ids).await?;
    found.retain(|id, it| {
        let mut own = changes.iter().filter(|(case, _)| *case == Some(*id));
        own.all(|(_, at)| Some(local_day(*at)) < it.adopted.day())
    });
    Ok(found)
}

/// Restricts a case as the server, unless it has changed since it was read. Its social worker keeps access.
pub async fn seal(services: &Services, caller: &Caller, case: &Case) -> Result<(), ServiceError> {
    let request_id = caller.request_id.clone();
    // Followers learn of a restriction by this operation.
    let server = Caller { request_id, operation: RESTRICT, ..Caller::of_jobs(&caller.council) };
    let (seen, reason) = (case.version, "Sealed after the adoption order.".to_owned());
    let admits = Arc::new(move |version: i64| version == seen);
    set(services, &server, case.id, admits, true, None, reason).await.map(|_| ())
}
