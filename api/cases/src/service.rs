//! Creating, reading and updating cases.

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::care::FactSource;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::identifier::{self, is_same_reference, owned_id};
use permanence_service::access::claims::{refuse_handover, refuse_only_named};
use permanence_service::access::is_in_scope;
use permanence_service::case_people::{self, CasePerson};
use permanence_service::external::record::{ExternalRef, ReferredKind, read_refs, set_refs};
use permanence_service::external::service::claim_in_txn;
use permanence_service::pages::{one_more, whole_page};
use permanence_service::rights::{Right, Role};
use permanence_service::{Caller, Creation, Idempotent, ServiceError, Services, current};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

use crate::care_history::store::care_event_list_for_cases;
use crate::facts::kind::{refuse_child_as_carer, refuse_minor_as_carer};
use crate::facts::of_case::note_transfer;
use crate::facts::store_sources::source_facts_list_for_cases;
use crate::imported::{is_imported, keep_reference};
use crate::merged::{is_of_duplicate, refuse_merged};
use crate::name_search::NameSearch;
use crate::protections::returned::restore_protections_in_txn;
use crate::protections::service::logged;
use crate::record::{Case, CaseKind, CaseStatus, with_others};
use crate::references::name_duplicate;
use crate::store::{
    CaseCursor, CaseFilter, CasePage, CaseSort, Details, case_find_by_reference, case_get,
    case_list_by_ids, case_list_for_search,
};
use crate::store_names::case_ids_by_name;
use crate::store_users::staff_get;

pub use crate::store::case_of;
pub use permanence_service::Admits;

const IDS_IN_A_QUERY: usize = 1_000;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NewCase {
    pub reference: String,
    pub given_name: Option<String>,
    pub family_name: Option<String>,
    pub date_of_birth: Option<NaiveDate>,
    pub sex: Option<String>,
    /// Social worker. Default for callers limited to their own cases: the caller.
    pub social_worker: Option<String>,
    pub team: Option<String>,
    pub service: Option<String>,
    pub external_refs: Vec<ExternalRef>,
    pub kind: Option<CaseKind>,
}

/// Changes to a case: `None` keeps a member, `Some(None)` clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CaseChanges {
    pub reference: Option<String>,
    pub given_name: Option<Option<String>>,
    pub family_name: Option<Option<String>>,
    pub date_of_birth: Option<Option<NaiveDate>>,
    pub sex: Option<Option<String>>,
    pub social_worker: Option<Option<String>>,
    pub team: Option<Option<String>>,
    pub service: Option<Option<String>>,
    pub kind: Option<Option<CaseKind>>,
    /// Ids in other systems; replaces all of them, or with `external_key` those of the same systems.
    pub external_refs: Option<Vec<ExternalRef>>,
    /// An id in another system that is added to the others.
    pub external_key: Option<ExternalRef>,
}

#[derive(Debug, Clone)]
pub struct CaseQuestion {
    pub filter: CaseFilter,
    pub sort: CaseSort,
    pub descending: bool,
    /// Position of the last case of the previous page.
    pub after: Option<CaseCursor>,
    pub limit: u16,
}

/// How many cases that match a name search are checked against the other filters in one statement.
const NAMED_AT_ONCE: usize = 1_000;

/// The people that a request names; `None` if it has no list.
pub(crate) type People = Option<Vec<CasePerson>>;

/// The posts that a request gives to its own sender, although the sender lacks the matching role and does not manage
/// the panel.
fn claimed_posts(caller: &Caller, people: &People) -> Vec<CasePerson> {
    let manages = caller.rights.has(Right::PanelManage) && !caller.rights.manages_only_as_chair();
    if manages {
        return Vec::new();
    }
    let has_role = |it: &CasePerson| {
        Role::parse(it.role.as_str()).is_some_and(|role| caller.rights.has_role(role))
    };
    let own = people.iter().flatten().filter(|it| it.staff() == Some(&caller.actor.id));
    own.filter(|it| it.role != *SOCIAL_WORKER && !has_role(it)).cloned().collect()
}

/// Refuses a post that the sender gives themselves, unless the case already has it. They could otherwise sign for that
/// post.
fn refuse_new(claimed: &[CasePerson], case: &Case) -> Result<(), ServiceError> {
    let is_new = |one: &CasePerson| {
        !case_people::of(case).iter().any(|it| it.role == one.role && it.person == one.person)
    };
    if claimed.iter().any(is_new) {
        let message =
            "You cannot give yourself a post. Ask your manager or the panel administrator.";
        return Err(ServiceError::invalid("/people", "post_not_held", message));
    }
    Ok(())
}

/// Replaces the people of a case. An entry without a first day keeps its stored day, or begins today.
fn name_people(case: &mut Case, people: People, today: NaiveDate) {
    let Some(mut people) = people else { return };
    let before = case_people::of(case);
    for one in people.iter_mut().filter(|one| one.from.is_none()) {
        let same = before.iter().find(|stored| {
            let person = stored.person.as_ref().map(owned_id);
            CasePerson { person, from: None, is_change: false, ..(*stored).clone() } == *one
        });
        one.from = same.map_or(Some(today), |it| it.from);
    }
    for one in &mut people {
        one.is_change = one.is_change_from(&before, false);
    }
    match people.iter().find(|it| it.role == *SOCIAL_WORKER) {
        Some(worker) => case.social_worker.clone_from(&worker.person),
        None => people.extend(before.into_iter().find(|it| it.role == *SOCIAL_WORKER)),
    }
    people.retain(|it| it.from.is_some());
    case_people::store(case, &people);
}

/// Creates a case.
///
/// # Errors
/// [`ServiceError::AlreadyExists`] if another case of the council has this reference; [`ServiceError::Invalid`] if the
/// case would be outside the caller's scope.
pub(crate) async fn create(
    services: &Services,
    caller: &Caller,
    new: NewCase,
    people: People,
    once: Idempotent<Case>,
) -> Result<Creation<Case>, ServiceError> {
    let work = services.work(caller);
    let mut details = serde_json::json!({});
    set_refs(&mut details, read_refs(&new.external_refs, &[]));
    let default_worker = caller.scope.worker.clone().filter(|_| !caller.scope.all);
    let mut case = Case {
        id: CaseId::generate(),
        reference: identifier::reference(&new.reference).to_owned(),
        given_name: new.given_name,
        family_name: new.family_name,
        date_of_birth: new.date_of_birth,
        sex: new.sex.map(owned_id),
        social_worker: new.social_worker.map(owned_id).or(default_worker),
        team: new.team.map(owned_id),
        service: new.service.map(owned_id),
        status: CaseStatus::Open,
        closed_on: None,
        closed_reason: None,
        source: "api".to_owned(),
        details,
        version: 1,
        created_at: work.now,
        updated_at: work.now,
        restricted: false,
        restrictions: Vec::new(),
        kind: new.kind,
    };
    refuse_minor_as_carer(&case)?;
    refuse_new(&claimed_posts(caller, &people), &case)?;
    name_people(&mut case, people, services.today());
    let made = work.create(once, async move |unit| {
        // Without a team the child would be on no manager's list.
        if let Some(worker) = case.social_worker.as_ref().filter(|_| case.team.is_none()) {
            case.team = staff_get(unit.tx, unit.council, worker).await?.and_then(|it| it.team);
        }
        if !is_in_scope(unit.scope, &case) {
            return Err(out_of_scope_error());
        }
        unit.create(&case, None).await?;
        let refs = case.external_refs();
        if !refs.is_empty() {
            claim_in_txn(unit.tx, unit.caller, ReferredKind::Case, case.id.untyped(), &refs)
                .await?;
        }
        restore_protections_in_txn(unit, case, true).await
    });
    name_duplicate(services, caller, &new.reference, made.await).await
}

pub async fn get(services: &Services, caller: &Caller, id: CaseId) -> Result<Case, ServiceError> {
    services.store.read(async |conn: &mut Conn| case_of(conn, caller, id).await).await
}

/// Returns those of the given cases that are within the caller's scope, in no particular order.
pub async fn visible(
    services: &Services,
    caller: &Caller,
    ids: Vec<CaseId>,
) -> Result<Vec<Case>, ServiceError> {
    let seen = services.work(caller).list(async move |conn, caller| {
        let mut seen = Vec::new();
        for some in ids.chunks(IDS_IN_A_QUERY) {
            for case in case_list_by_ids(conn, &caller.council, some).await? {
                if is_in_scope(&caller.scope, &case) {
                    seen.push(case);
                }
            }
        }
        Ok::<_, StoreError>(seen)
    });
    seen.await
}

/// Lists cases. Also returns the cursor of the next page, if there is one.
pub(crate) async fn list(
    services: &Services,
    caller: &Caller,
    question: CaseQuestion,
    aliases: Vec<CaseId>,
    names: Option<NameSearch>,
    details: Details,
) -> Result<(Vec<Case>, Option<CaseCursor>), ServiceError> {
    let CaseQuestion { mut filter, sort, descending, after, limit } = question;
    let cases = services.work(caller).list(async move |conn, caller| {
        if let Some(reference) = &mut filter.reference
            && let Some(case) = case_find_by_reference(conn, &caller.council, reference).await?
        {
            *reference = case.reference;
        }
        let page = CasePage { sort, descending, after: after.as_ref(), limit: one_more(limit) };
        let (council, scope) = (&caller.council, &caller.scope);
        let Some(names) = &names else {
            return case_list_for_search(conn, council, scope, &filter, &aliases, page, details)
                .await;
        };
        let mut found = Vec::new();
        for ids in case_ids_by_name(conn, council, scope, names).await?.chunks(NAMED_AT_ONCE) {
            filter.ids = Some(ids.to_vec());
            let more = case_list_for_search(conn, council, scope, &filter, &aliases, page, details);
            found.extend(more.await?);
            if found.len() > usize::from(limit) {
                break;
            }
        }
        Ok(found)
    });
    Ok(whole_page(cases.await?, limit, |last| CaseCursor::at(last, sort)))
}

/// Updates a case.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::AlreadyExists`] if another case has the new
/// reference; [`ServiceError::Invalid`] if the case would leave the caller's scope.
pub(crate) async fn update(
    services: &Services,
    caller: &Caller,
    id: CaseId,
    admits: Admits,
    changes: CaseChanges,
    mut people: People,
    why: Option<String>,
) -> Result<Case, ServiceError> {
    let (reference, today) = (changes.reference.clone().unwrap_or_default(), services.today());
    let order_on = services.work(caller).seal().await?.up_to(id);
    let claimed = claimed_posts(caller, &people);
    let outcome = change(services, caller, id, admits, why, move |case| {
        refuse_new(&claimed, case)?;
        changes.apply(case);
        // The caller cannot see these carers, so a list without them does not remove them.
        if let Some(people) = &mut people {
            let mut sealed = case_people::of(case);
            sealed.retain(|it| it.was_carer_by(order_on) && !people.contains(it));
            people.extend(sealed);
        }
        name_people(case, people, today);
        Ok(())
    });
    let case = name_duplicate(services, caller, &reference, outcome.await).await?;
    match case.restricted {
        true => logged(services, &caller.council, async { Ok(case) }).await,
        false => Ok(case),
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
    let today = services.today();
    let changed = services.work(caller).write(async move |unit| {
        let before = current(case_get(unit.tx, unit.council, unit.scope, id).await?, &admits)?;
        refuse_merged(&before)?;
        let mut case = before.clone();
        edit(&mut case)?;
        if case == before {
            return Ok(before);
        }
        if closes_or_reallocates(&case, &before) {
            refuse_only_named(unit.caller, &before, today)?;
            refuse_handover(unit.caller, &before, &case, today)?;
        }
        if (case.kind, case.date_of_birth) != (before.kind, before.date_of_birth) {
            refuse_child_as_carer(unit.tx, unit.council, &case).await?;
        }
        note_change(&mut case, &before, today)?;
        // Without imported records the former reference may be a typing error, and belong to another child.
        if case.reference != before.reference
            && !is_imported(&case)
            && has_imported_records(unit.tx, unit.council, id).await?
        {
            keep_reference(&mut case, &before.reference)?;
        }
        if !is_in_scope(unit.scope, &case) {
            return Err(out_of_scope_error());
        }
        let case = unit.update(case, why).await?;
        let refs = case.external_refs();
        if refs != before.external_refs() {
            claim_in_txn(unit.tx, unit.caller, ReferredKind::Case, id.untyped(), &refs).await?;
        }
        if case.reference == before.reference && refs == before.external_refs() {
            Ok(case)
        } else {
            let is_new = !is_same_reference(&case.reference, &before.reference);
            restore_protections_in_txn(unit, case, is_new).await
        }
    });
    changed.await
}

/// Whether a change is to the status or kind of a case, to who works on it, or to the birthday that ends care.
fn closes_or_reallocates(case: &Case, before: &Case) -> bool {
    let [new, old] = [case, before].map(|case| {
        let staff: Vec<CasePerson> =
            case_people::of(case).into_iter().filter(|it| !it.is_carer()).collect();
        (case.status, case.kind, case.date_of_birth, &case.team, &case.service, staff)
    });
    new != old
}

/// Notes in the details of a changed case its transfer to another service, and its former reference.
pub fn note_change(case: &mut Case, before: &Case, today: NaiveDate) -> Result<(), StoreError> {
    if case.service.as_deref().map(identifier::id) != before.service.as_deref().map(identifier::id)
    {
        note_transfer(case, before, today);
    }
    if is_imported(case) { keep_reference(case, &before.reference) } else { Ok(()) }
}

impl CaseChanges {
    fn apply(self, case: &mut Case) {
        fn set<T>(member: &mut T, change: Option<T>) {
            if let Some(value) = change {
                *member = value;
            }
        }
        // Ignore the reference of a merged duplicate, which another system may still send.
        let is_stale = |it: &String| self.external_key.is_some() && is_of_duplicate(case, it);
        // Ignore another system's reference if it differs only in padding: an earlier release may have stored it
        // padded here, and unpadded on another case. Only a user can remove the padding.
        let is_repeated = |sent: &String| match self.external_key {
            Some(_) => is_same_reference(sent, &case.reference),
            None => *sent == case.reference,
        };
        let reference = self.reference.filter(|it| !is_stale(it) && !is_repeated(it));
        let read = |change: Option<Option<String>>| change.map(|it| it.map(owned_id));
        set(&mut case.reference, reference.map(|it| identifier::reference(&it).to_owned()));
        set(&mut case.given_name, self.given_name);
        set(&mut case.family_name, self.family_name);
        set(&mut case.date_of_birth, self.date_of_birth);
        set(&mut case.sex, read(self.sex));
        set(&mut case.social_worker, read(self.social_worker));
        set(&mut case.team, read(self.team));
        set(&mut case.service, read(self.service));
        set(&mut case.kind, self.kind);
        let refs = match (self.external_refs, self.external_key) {
            (sent, Some(key)) => with_others(case.external_refs(), sent.unwrap_or_default(), key),
            (Some(refs), None) => read_refs(&refs, &case.external_refs()),
            (None, None) => return,
        };
        set_refs(&mut case.details, refs);
    }
}

fn out_of_scope_error() -> ServiceError {
    ServiceError::invalid(
        "/socialWorker",
        "out_of_scope",
        "You would have no access to this case. Assign it to yourself or to one of your teams.",
    )
}

/// Whether an import has stored anything in a case.
async fn has_imported_records(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
) -> Result<bool, StoreError> {
    let events = care_event_list_for_cases(conn, council, &[id]).await?;
    let lists = source_facts_list_for_cases(conn, council, &[id]).await?;
    Ok(events.iter().any(|it| FactSource::of(&it.source) != FactSource::Api)
        || lists.iter().any(|it| !it.is_undone()))
}
