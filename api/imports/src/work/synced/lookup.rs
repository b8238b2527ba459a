//! Finds the case of each child in a sync, and loads its records: by the system's id, or else by reference and date of birth as an import does.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_cases::care_events::store::care_event_list_with_withdrawn;
use permanence_cases::imported::{SYNCED, Synced, details_of};
use permanence_cases::last_sent::{Sender, Values};
use permanence_cases::record::{Case, merged_into};
use permanence_cases::store::{case_list_by_ids, case_list_by_reference};
use permanence_cases::store_names::{Particulars, case_exists_like};
use permanence_cases::store_synced::sync_days;
use permanence_core::care::FactSource;
use permanence_core::identifier::{self, is_same_reference};
use permanence_returns::Child;
use permanence_service::access::is_in_scope;
use permanence_service::access::store::excluded_case_ids;
use permanence_service::external::record::{ExternalRef, ReferredKind};
use permanence_service::external::store::external_ref_list;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::audit::imports::audit_changes_of_cases;
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};
use serde_json::Value;

use super::events::EPISODE;
use super::members::REFERENCE;
use super::refusals::{refusal, refuse_repeats};
use crate::report::several_cases;
use crate::sync::record::{SentChild, SyncIssue, SyncRequest};
use crate::work::matching::{self, MatchedChild, Matcher};
use crate::work::stored::stored_of;

/// A child of a sync, with its case if it has one, and all that the comparison needs.
pub(super) struct LoadedChild {
    pub(super) matched: MatchedChild,
    pub(super) last: Synced,
    /// The values of the case's fields that the system sent last.
    pub(super) values: Values,
    pub(super) ids: ExternalIds,
    pub(super) is_new_id: bool,
    pub(super) is_hidden: bool,
    /// The errors for which the child is not used.
    pub(super) refusals: Vec<SyncIssue>,
    /// Whether a new child has the names and the date of birth of a case that the caller can see.
    pub(super) has_double: bool,
}

/// The ids that a case has in a system. It has several if users have merged records that the system keeps apart.
pub(super) struct ExternalIds {
    /// The id under which the child is sent, as it is stored. An earlier release may have stored it with padding.
    pub(super) own: ExternalRef,
    pub(super) others: Vec<ExternalRef>,
    /// The earlier ids of the case that `own` replaces in this request.
    pub(super) former: Vec<ExternalRef>,
    /// Whether `own` is the case's first id in the system. Only that id's data sets the fields of the case.
    pub(super) is_first: bool,
    /// Whether the caller can see another case with the child's id or reference, apart from padding.
    pub(super) has_twin: bool,
}

/// Loads the records of each child, in the order of the request.
pub(super) async fn find(
    services: &Services,
    caller: &Caller,
    sent: &SyncRequest,
) -> Result<Vec<LoadedChild>, ServiceError> {
    let (system, confirm, now) = (sent.system.clone(), sent.confirm, services.now());
    let mut found: Vec<LoadedChild> =
        sent.children.iter().map(|it| unmatched(&system, it)).collect();
    let own_system = system.clone();
    let linked = services.work(caller).list(async move |conn, caller| {
        by_ids(conn, caller, &own_system, &mut found).await.map(|()| found)
    });
    let mut found = linked.await?;
    for child in &mut found {
        let case = &child.matched.case;
        child.is_new_id =
            case.as_ref().is_none_or(|it| !it.external_refs().contains(&child.ids.own));
        match case {
            _ if !child.matched.child.reference.is_empty() || !child.refusals.is_empty() => {}
            Some(case) => child.matched.child.reference.clone_from(&case.reference),
            None => {
                let message = "A child who has no case yet needs a reference.";
                child.refusals.push(SyncIssue::refusal("missing_member", REFERENCE, message));
            }
        }
    }
    by_reference(services, caller, sent, &mut found).await?;
    let doubles: Vec<_> = sent.children.iter().map(like).collect();
    let loaded = services.work(caller).list(async move |conn, caller| {
        load(conn, caller, &system, &mut found).await?;
        let mut excluded = Vec::new();
        if found.iter().any(|child| child.is_hidden) {
            excluded = excluded_case_ids(conn, &caller.council, &caller.actor.id, now).await?;
        }
        for (child, like) in found.iter_mut().zip(doubles) {
            if let Some(like) = like.filter(|_| child.matched.case.is_none()) {
                child.has_double =
                    case_exists_like(conn, &caller.council, &caller.scope, &like).await?;
            }
            if let Some(case) = &child.matched.case
                && identifier::reference(&case.reference) != case.reference
            {
                let alike = case_list_by_reference(conn, &caller.council, &case.reference).await?;
                child.ids.has_twin |= has_other(caller, case, &alike);
            }
            // A refusal that is caused by the request itself reveals nothing about the case, so it can be shown.
            child.is_hidden &= child.refusals.is_empty();
            let is_excluded =
                child.matched.case.as_ref().is_some_and(|it| excluded.contains(&it.id));
            if is_excluded && child.is_hidden {
                child.refusals.push(SyncIssue::refusal(
                    "case_restricted",
                    "id",
                    "The sender is excluded from this case.",
                ));
            }
            if child.refusals.is_empty() {
                let refusal = refusal(conn, caller, child, confirm).await?;
                child.refusals.extend(refusal);
            }
        }
        Ok::<_, StoreError>(found)
    });
    let mut found = loaded.await?;
    refuse_repeats(&mut found, &sent.children);
    Ok(found)
}

/// Finds the case of each child by its id or a former one, and gives these ids their stored spelling.
async fn by_ids(
    conn: &mut Conn,
    caller: &Caller,
    system: &str,
    found: &mut [LoadedChild],
) -> Result<(), StoreError> {
    let sent = found.iter().flat_map(|it| [&it.ids.own].into_iter().chain(&it.ids.former));
    let sent: Vec<String> = sent.map(|it| it.id.clone()).collect();
    let rows = external_ref_list(conn, &caller.council, ReferredKind::Case, system, &sent).await?;
    let wanted: Vec<CaseId> = rows.iter().map(|(_, id)| CaseId::from(*id.as_uuid())).collect();
    let cases = case_list_by_ids(conn, &caller.council, &wanted).await?;
    let cases: HashMap<_, Case> = cases.into_iter().map(|it| (it.id.untyped(), it)).collect();
    let stored = rows.into_iter().filter_map(|(id, case)| Some((id, cases.get(&case)?)));
    let stored = stored.into_group_map_by(|(id, _)| identifier::owned_id(id));
    let alike = |id: &str| stored.get(identifier::id(id)).map(Vec::as_slice).unwrap_or_default();
    for LoadedChild { ids, matched, .. } in found {
        for key in [&mut ids.own].into_iter().chain(&mut ids.former) {
            let known = identifier::closest(&key.id, alike(&key.id), |it| &it.0);
            key.id = known.map_or_else(|| identifier::owned_id(&key.id), |it| it.0.clone());
            matched.case = matched.case.take().or_else(|| known.map(|it| it.1.clone()));
        }
        if let (Some(case), all @ [_, _, ..]) = (&matched.case, alike(&ids.own.id)) {
            let all: Vec<Case> = all.iter().map(|it| it.1.clone()).collect();
            ids.has_twin = has_other(caller, case, &all);
        }
    }
    Ok(())
}

/// Whether the caller can see another of these cases.
fn has_other(caller: &Caller, case: &Case, alike: &[Case]) -> bool {
    let is_other = |it: &&Case| it.id != case.id && merged_into(it).is_none();
    alike.iter().filter(is_other).any(|it| is_in_scope(&caller.scope, it))
}

/// A child's names and date of birth, if all are sent.
fn like(child: &SentChild) -> Option<Particulars> {
    Some(Particulars {
        given_name: child.given_name.clone()?,
        family_name: child.family_name.clone()?,
        date_of_birth: child.date_of_birth?,
    })
}

/// Converts a sent child into the form that the matching of imports takes, still without a case.
fn unmatched(system: &str, given: &SentChild) -> LoadedChild {
    let mut child = Child::default();
    (child.reference, child.opens_case) = (given.reference.clone(), true);
    child.identity.births.extend(given.date_of_birth);
    for (id, event) in given.events.iter().filter(|(_, it)| it.kind.as_str() == EPISODE) {
        let days = [event.started_on, event.ended_on].into_iter().flatten();
        child.identity.days.extend(days.map(|day| (FactSource::Api, day)));
        child.identity.episode_ids.insert(format!("{system}:{id}"));
    }
    let matched = MatchedChild { child, ..MatchedChild::default() };
    let id = |id: &String| ExternalRef { system: system.to_owned(), id: id.clone() };
    let (former, refusals) = (given.former_ids.iter().map(id).collect(), given.refusals.clone());
    let ids = ExternalIds {
        own: id(&given.sent_id),
        others: Vec::new(),
        former,
        is_first: true,
        has_twin: false,
    };
    LoadedChild {
        matched,
        last: Synced::default(),
        values: Values::new(),
        ids,
        is_new_id: true,
        is_hidden: false,
        refusals,
        has_double: false,
    }
}

/// Matches the children whose id no case has.
async fn by_reference(
    services: &Services,
    caller: &Caller,
    sent: &SyncRequest,
    found: &mut [LoadedChild],
) -> Result<(), StoreError> {
    let unknown: Vec<&mut LoadedChild> =
        found.iter_mut().filter(|it| it.matched.case.is_none() && it.refusals.is_empty()).collect();
    if unknown.is_empty() {
        return Ok(());
    }
    let children: Vec<Child> = unknown.iter().map(|it| it.matched.child.clone()).collect();
    let (cases, mut records) =
        Matcher::new(services, caller.council.clone()).await?.load(&children, |_| false).await?;
    for (found, cases) in unknown.into_iter().zip(cases) {
        let child = &found.matched.child;
        match matching::preferred(child, cases, &mut records).0 {
            matching::CaseMatch::None => {}
            matching::CaseMatch::Several => {
                found.refusals.push(several_cases(&child.reference).into())
            }
            matching::CaseMatch::Case(case) => {
                let identity = records.entry(case.id).or_default().identity(&case);
                let is_other = (sent.confirm && identity.conflicts_with(&child.identity))
                    || case.external_refs().iter().any(|it| it.system == sent.system);
                // Another child can have a former reference, or one that is spelled differently.
                if is_same_reference(&case.reference, &child.reference) || !is_other {
                    found.matched.case = Some(*case);
                }
            }
        }
    }
    Ok(())
}

/// Loads the care events. The audit log is read only before a case's first sync, to find what users have corrected so far.
async fn load(
    conn: &mut Conn,
    caller: &Caller,
    system: &str,
    found: &mut [LoadedChild],
) -> Result<(), StoreError> {
    let (mut all, mut first) = (Vec::new(), Vec::new());
    for child in found.iter_mut() {
        let Some(case) = &child.matched.case else { continue };
        all.push(case.id);
        child.is_hidden = !is_in_scope(&caller.scope, case);
        let mut imported = details_of(case)?.imported;
        child.values = imported.last_sent.of(Sender::System(system));
        match imported.synced.remove(system) {
            Some(last) => child.last = last,
            None if child.is_new_id => first.push(case.id),
            None => {
                first.push(case.id);
                child.values = upserted(conn, caller, case.id).await?;
            }
        }
    }
    let mut stored = stored_of(conn, &caller.council, &first).await?;
    for stored in stored.values_mut() {
        stored.events.clear();
        stored.of_duplicates.clear();
    }
    for event in care_event_list_with_withdrawn(conn, &caller.council, &all).await? {
        stored.entry(event.case_id).or_default().events.push(event);
    }
    for (id, days) in sync_days(conn, &caller.council, &all).await? {
        stored.entry(id).or_default().sync_days = days;
    }
    for MatchedChild { case, stored: own, .. } in found.iter_mut().map(|child| &mut child.matched) {
        *own = case.as_ref().and_then(|case| stored.get(&case.id)).cloned().unwrap_or_default();
    }
    Ok(())
}

/// The values that the caller has set with `putExternalCase`.
/// They count as last sent, so that the caller's first sync can clear them.
async fn upserted(conn: &mut Conn, caller: &Caller, case: CaseId) -> Result<Values, StoreError> {
    let (mut sent, mut before) = (Values::new(), Value::Null);
    for change in audit_changes_of_cases(conn, &caller.council, &[case]).await? {
        let event = change.event;
        let Some(document) = event.document.filter(|_| event.subject_kind == "case") else {
            continue;
        };
        let now: Value = serde_json::from_str(&document)?;
        if event.operation == "putExternalCase" && event.actor.id == caller.actor.id {
            for name in SYNCED.into_iter().filter(|name| now.get(name) != before.get(name)) {
                sent.remove(name);
                let value = now.get(name).and_then(Value::as_str);
                sent.extend(value.map(|value| (name.to_owned(), Some(value.to_owned()))));
            }
        }
        before = now;
    }
    Ok(sent)
}
