//! Rebuilds the weekly list of an earlier day, to find the new and the resolved matters.
//!
//! The records of that day are read from the audit log. Today's records would give a wrong result: a review that was
//! entered late would never appear overdue, and a newer import may have added a plan that was missing then.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use permanence_cases::facts::child::{Child, children_as_stored, split_withdrawn};
use permanence_cases::imported::{IMPORT_UNDONE, SOURCE_FACTS};
use permanence_cases::merged::has_left;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::store::case_list_by_ids;
use permanence_core::CouncilCode;
use permanence_core::calendar::london;
use permanence_core::weekly::Window;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::audit::imports::audit_changes_of_cases;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{Conn, StoreError};
use serde::de::DeserializeOwned;

use super::lists::ChangesSince;
use super::outlook::{CouncilRecords, Evaluated, EvaluatedCases, evaluate};
use super::snapshot::SnapshotChild;
use super::sources::not_used;
use super::store::{EarlierState, ReportOn, past_at};
use super::tracked::Tracked;
use crate::weekly::caseload::entry::Entry;

/// The records of a case as JSON, by kind and id.
type Documents = BTreeMap<(String, Option<AnyId>), String>;

/// Finds the new and the resolved reasons of these children since `day`.
///
/// The earlier list is rebuilt from the audit log. Today's records are used instead if the council had no records on
/// `day`, or if `as_of` is in the past too. `stored` are the children whose records have just been read, as they are stored.
pub(crate) async fn compare(
    context: &CouncilContext,
    entries: Vec<Arc<Entry>>,
    mut stored: Vec<Child>,
    day: NaiveDate,
    as_of: NaiveDate,
) -> Result<HashMap<CaseId, Arc<ChangesSince>>, ServiceError> {
    let ids: Vec<CaseId> = entries.iter().map(|entry| entry.case.id).collect();
    let rewinds = as_of >= context.services.today();
    let resting = entries.iter().filter(|it| it.rests_from.is_some_and(|from| from <= day));
    let mut resting: HashSet<CaseId> = resting.map(|it| it.case.id).collect();
    let load = context.work().list(async move |conn, caller| {
        let council = &caller.council;
        let past = if rewinds { past_at(conn, council, &ids, end_of(day)).await? } else { None };
        // A case that was already at rest, with the same records, was on no list.
        resting.retain(|id| past.as_ref().is_none_or(|it| !it.changed.contains(id)));
        let mut unread = ids;
        unread.retain(|id| !resting.contains(id) && stored.iter().all(|it| it.case.id != *id));
        if !unread.is_empty() {
            let cases = case_list_by_ids(conn, council, &unread).await?;
            stored.extend(children_as_stored(conn, council, cases).await?);
        }
        Ok::<_, StoreError>(match past {
            Some(past) => (rewind(conn, council, stored, &past).await?, true),
            None => (stored, false),
        })
    });
    let (children, is_rewound) = load.await?;
    let panels = CouncilRecords::load(context, &children, day).await?;
    let compute = context.off_the_async_threads(move |context| {
        let children: Vec<Child> = children.into_iter().map(Child::dated).collect();
        let window = Window { as_of: day, weeks: 0 };
        let today = if is_rewound { day } else { context.services.today() };
        let evaluated =
            evaluate(context, &panels, &children, window, today, EvaluatedCases::Listed)?;
        let before: HashMap<CaseId, (&Child, Evaluated)> = children
            .iter()
            .zip(evaluated)
            .map(|(child, evaluated)| (child.case.id, (child, evaluated)))
            .collect();
        let compared = |entry: &Arc<Entry>| {
            let evaluated = before.get(&entry.case.id).filter(|(_, it)| it.is_listed);
            let progress = evaluated.and_then(|(_, it)| it.progress.as_ref());
            let reports = ReportOn::in_force(&entry.reports, progress, day);
            let then = evaluated.map(|(_, it)| it.assess(window, &reports)).unwrap_or_default();
            let listed = evaluated.map(|(child, it)| {
                let mut then = then.clone();
                then.unknown.extend(not_used(child, &it.outlook.situation));
                SnapshotChild::of(&Tracked::of(it, &then, window, &reports), &then)
            });
            let compared = ChangesSince {
                new: entry.now.new_since(&then),
                resolved: match entry.is_accounted_for {
                    true => entry.now.resolved_since(&then, day),
                    false => Vec::new(),
                },
                before: is_rewound.then(|| listed.unwrap_or_default()),
            };
            (entry.case.id, Arc::new(compared))
        };
        Ok(entries.iter().map(compared).collect())
    });
    compute.await
}

/// Whether a case was not yet closed on a day. A case whose import was undone was never open.
pub(crate) fn was_open(case: &Case, day: NaiveDate) -> bool {
    let is_undone = case.closed_reason.as_deref() == Some(IMPORT_UNDONE);
    case.status == CaseStatus::Open || (!is_undone && case.closed_on.is_some_and(|on| on > day))
}

/// The midnight with which a day ends in England.
pub(crate) fn end_of(day: NaiveDate) -> DateTime<Utc> {
    london::moment(day.succ_opt().unwrap_or(day).and_time(NaiveTime::MIN)).to_utc()
}

/// The children as they were recorded then, without those who had no case. Forms, bookings and decisions stay, because
/// they count only from their own dates.
async fn rewind(
    conn: &mut Conn,
    council: &CouncilCode,
    children: Vec<Child>,
    past: &EarlierState,
) -> Result<Vec<Child>, StoreError> {
    let ids = children.iter().map(|child| child.case.id);
    let changed: Vec<CaseId> = ids.filter(|id| past.changed.contains(id)).collect();
    let mut documents: HashMap<CaseId, Documents> = HashMap::new();
    for change in audit_changes_of_cases(conn, council, &changed).await? {
        let event = change.event;
        let is_gone = has_left(&event);
        if let (true, Some(case), Some(document)) =
            (event.occurred_at < past.at, event.case_id, event.document)
        {
            let (known, key) =
                (documents.entry(case).or_default(), (event.subject_kind, event.subject_id));
            match is_gone {
                true => known.remove(&key),
                false => known.insert(key, document),
            };
        }
    }
    let mut then = Vec::new();
    for mut child in children {
        let synced_on = child.synced_on();
        child.coverage = Arc::clone(&past.coverage);
        child.set_synced_on(synced_on);
        if past.changed.contains(&child.case.id) {
            let documents = documents.remove(&child.case.id).unwrap_or_default();
            let Some(case) = of_kind(&documents, "case")?.pop() else { continue };
            child.set_case(case);
            (child.events, child.withdrawn) = split_withdrawn(of_kind(&documents, "care_event")?);
            child.said = of_kind(&documents, "case_fact")?;
            child.said.retain(|fact| fact.withdrawn_on.is_none());
            child.listed = of_kind(&documents, SOURCE_FACTS)?;
        }
        then.push(child);
    }
    Ok(then)
}

fn of_kind<T: DeserializeOwned>(documents: &Documents, wanted: &str) -> Result<Vec<T>, StoreError> {
    let texts = documents.iter().filter(|((kind, _), _)| kind == wanted);
    texts.map(|(_, text)| Ok(serde_json::from_str(text)?)).collect()
}
