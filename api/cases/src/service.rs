//! Creating, reading and updating cases.

use chrono::NaiveDate;
use permanence_service::external::record::{ExternalRef, ReferredKind, set_refs, with_ref};
use permanence_service::external::service::claim_in_txn;
use permanence_service::pages::{one_more, page};
use permanence_service::{Audited, Caller, Creation, Idempotent, ServiceError, Services};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError, Tx};

use crate::record::{Case, CaseStatus};
use crate::store::{
    CaseCursor, CaseFilter, CasePage, CaseSort, case_create_in_txn, case_find_by_reference,
    case_get, case_is_visible, case_list, case_update_in_txn,
};
use crate::store_list::case_list_by_ids;

pub use permanence_service::Admits;

/// Number of ids in one query.
const IDS_IN_A_QUERY: usize = 1_000;

/// A new case.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NewCase {
    /// The council's reference for the case.
    pub reference: String,
    /// Given names.
    pub given_name: Option<String>,
    /// Family name.
    pub family_name: Option<String>,
    /// Date of birth.
    pub date_of_birth: Option<NaiveDate>,
    /// Sex as recorded by the council, a code.
    pub sex: Option<String>,
    /// Social worker. Default for callers limited to their own cases: the caller.
    pub social_worker: Option<String>,
    /// Team.
    pub team: Option<String>,
    /// Service.
    pub service: Option<String>,
    /// Ids in other systems.
    pub external_refs: Vec<ExternalRef>,
}

/// Changes to a case: `None` keeps a member, `Some(None)` clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CaseChanges {
    /// The council's reference for the case.
    pub reference: Option<String>,
    /// Given names.
    pub given_name: Option<Option<String>>,
    /// Family name.
    pub family_name: Option<Option<String>>,
    /// Date of birth.
    pub date_of_birth: Option<Option<NaiveDate>>,
    /// Sex as recorded by the council, a code.
    pub sex: Option<Option<String>>,
    /// Social worker.
    pub social_worker: Option<Option<String>>,
    /// Team.
    pub team: Option<Option<String>>,
    /// Service.
    pub service: Option<Option<String>>,
    /// Ids in other systems; replaces all of them.
    pub external_refs: Option<Vec<ExternalRef>>,
    /// An id in another system that is added to the others.
    pub external_key: Option<ExternalRef>,
}

/// Request for a page of cases.
#[derive(Debug, Clone)]
pub struct CaseQuestion {
    /// Filter.
    pub filter: CaseFilter,
    /// Sort order.
    pub sort: CaseSort,
    /// Reverses the order.
    pub descending: bool,
    /// Position of the last case of the previous page.
    pub after: Option<CaseCursor>,
    /// Maximum number of entries.
    pub limit: u16,
}

/// Creates a case.
///
/// # Errors
/// [`ServiceError::AlreadyExists`] if another case of the council has this reference; [`ServiceError::Invalid`] if the
/// case would be outside the caller's scope.
pub async fn create(
    services: &Services,
    caller: &Caller,
    new: NewCase,
    once: Idempotent<Case>,
) -> Result<Creation<Case>, ServiceError> {
    let now = services.now();
    let mut details = serde_json::json!({});
    set_refs(&mut details, new.external_refs);
    let case = Case {
        id: CaseId::generate(),
        reference: new.reference,
        given_name: new.given_name,
        family_name: new.family_name,
        date_of_birth: new.date_of_birth,
        sex: new.sex,
        social_worker: if caller.scope.all {
            new.social_worker
        } else {
            new.social_worker.or(caller.scope.worker.clone())
        },
        team: new.team,
        service: new.service,
        status: CaseStatus::Open,
        closed_on: None,
        closed_reason: None,
        source: "api".to_owned(),
        details,
        version: 1,
        created_at: now,
        updated_at: now,
        restricted: false,
    };
    let reference = case.reference.clone();
    let own = caller.clone();
    let made = services
        .store
        .write(async move |tx: &mut Tx| {
            once.run_in_txn(tx, now, async |tx| {
                if !case_is_visible(tx, &own.council, &own.scope, &case).await? {
                    return Err(not_the_callers());
                }
                case_create_in_txn(tx, &own.council, &case).await?;
                let refs = case.external_refs();
                if !refs.is_empty() {
                    claim_in_txn(tx, &own, (ReferredKind::Case, case.id.untyped()), &refs).await?;
                }
                own.record(tx, now, &case, None)?;
                Ok(case)
            })
            .await
        })
        .await;
    match made {
        Err(ServiceError::AlreadyExists(_)) => {
            Err(already_exists(services, caller, &reference).await?)
        }
        other => other,
    }
}

/// Reads a case.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope.
pub async fn get(services: &Services, caller: &Caller, id: CaseId) -> Result<Case, ServiceError> {
    let found = services
        .store
        .read(async |conn: &mut Conn| case_get(conn, &caller.council, &caller.scope, id).await)
        .await?;
    found.ok_or(ServiceError::NotFound)
}

/// Returns those of the given cases that are within the caller's scope, in no particular order.
pub async fn visible(
    services: &Services,
    caller: &Caller,
    ids: Vec<CaseId>,
) -> Result<Vec<Case>, ServiceError> {
    let (council, scope) = (caller.council.clone(), caller.scope.clone());
    let work = async move |conn: &mut Conn| {
        let mut seen = Vec::new();
        for some in ids.chunks(IDS_IN_A_QUERY) {
            for case in case_list_by_ids(conn, &council, some).await? {
                if case_is_visible(conn, &council, &scope, &case).await? {
                    seen.push(case);
                }
            }
        }
        Ok::<_, StoreError>(seen)
    };
    Ok(services.store.list(work).await?)
}

/// Lists cases. Also returns the cursor of the next page, if there is one.
pub async fn list(
    services: &Services,
    caller: &Caller,
    question: CaseQuestion,
) -> Result<(Vec<Case>, Option<CaseCursor>), ServiceError> {
    let (council, scope) = (caller.council.clone(), caller.scope.clone());
    let (sort, limit) = (question.sort, question.limit);
    let cases = services
        .store
        .list(async move |conn: &mut Conn| {
            let page = CasePage {
                sort,
                descending: question.descending,
                after: question.after.as_ref(),
                limit: one_more(limit),
            };
            case_list(conn, &council, &scope, &question.filter, page).await
        })
        .await?;
    Ok(page(cases, limit, |last| CaseCursor::at(last, sort)))
}

/// Updates a case.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::AlreadyExists`] if another case has the new
/// reference; [`ServiceError::Invalid`] if the case would leave the caller's scope.
pub async fn update(
    services: &Services,
    caller: &Caller,
    id: CaseId,
    admits: Admits,
    changes: CaseChanges,
    why: Option<String>,
) -> Result<Case, ServiceError> {
    let reference = changes.reference.clone().unwrap_or_default();
    let outcome = change(services, caller, id, admits, why, move |case| {
        changes.apply(case);
        Ok(())
    })
    .await;
    match outcome {
        Err(ServiceError::AlreadyExists(_)) => {
            Err(already_exists(services, caller, &reference).await?)
        }
        other => other,
    }
}

/// Loads a case, edits it, and stores it with its audit event in one transaction.
pub(super) async fn change(
    services: &Services,
    caller: &Caller,
    id: CaseId,
    admits: Admits,
    why: Option<String>,
    edit: impl FnOnce(&mut Case) -> Result<(), ServiceError> + Clone + Send + 'static,
) -> Result<Case, ServiceError> {
    let (now, caller) = (services.now(), caller.clone());
    services
        .store
        .write(async move |tx: &mut Tx| {
            let found = case_get(tx, &caller.council, &caller.scope, id).await?;
            let before = found.ok_or(ServiceError::NotFound)?;
            if !admits(before.version) {
                return Err(ServiceError::Stale);
            }
            let mut case = before.clone();
            edit(&mut case)?;
            if case == before {
                return Ok(before);
            }
            super::imported::keep_reference(&mut case, &before.reference);
            case.updated_at = now;
            if !case_is_visible(tx, &caller.council, &caller.scope, &case).await? {
                return Err(not_the_callers());
            }
            let kept = case_update_in_txn(tx, &caller.council, case).await?;
            let case = kept.ok_or(ServiceError::Stale)?;
            let refs = case.external_refs();
            if refs != before.external_refs() {
                claim_in_txn(tx, &caller, (ReferredKind::Case, case.id.untyped()), &refs).await?;
            }
            caller.record(tx, now, &case, why)?;
            Ok(case)
        })
        .await
}

impl CaseChanges {
    fn apply(self, case: &mut Case) {
        fn set<T>(member: &mut T, change: Option<T>) {
            if let Some(value) = change {
                *member = value;
            }
        }
        set(&mut case.reference, self.reference);
        set(&mut case.given_name, self.given_name);
        set(&mut case.family_name, self.family_name);
        set(&mut case.date_of_birth, self.date_of_birth);
        set(&mut case.sex, self.sex);
        set(&mut case.social_worker, self.social_worker);
        set(&mut case.team, self.team);
        set(&mut case.service, self.service);
        if let Some(refs) = self.external_refs {
            set_refs(&mut case.details, refs);
        }
        if let Some(key) = self.external_key {
            let refs = with_ref(case.external_refs(), key);
            set_refs(&mut case.details, refs);
        }
    }
}

fn not_the_callers() -> ServiceError {
    ServiceError::invalid(
        "/socialWorker",
        "out_of_scope",
        "You would have no access to this case. Assign it to yourself or to one of your teams.",
    )
}

/// The error for a reference that is in use; it has the other case's id only if the caller may see that case.
async fn already_exists(
    services: &Services,
    caller: &Caller,
    reference: &str,
) -> Result<ServiceError, ServiceError> {
    let id = services
        .store
        .read(async |conn: &mut Conn| {
            let Some(other) = case_find_by_reference(conn, &caller.council, reference).await?
            else {
                return Ok(None);
            };
            let visible = case_is_visible(conn, &caller.council, &caller.scope, &other).await?;
            Ok::<_, StoreError>(visible.then(|| other.id.untyped()))
        })
        .await?;
    Ok(ServiceError::AlreadyExists(id))
}
