//! Lists conflicts: values in which a case differs from what a file or a sync last sent.
//! Conflicts are not stored. They are computed from the records, so each disappears with the edit or import that resolves it.

use std::collections::{BTreeSet, HashMap};

use chrono::NaiveDate;
use permanence_cases::care_events::history::EPISODE;
use permanence_cases::care_events::origin::NOTE;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::child::{Child, children_load};
use permanence_cases::imported::{Imported, SYNCED, details_of};
use permanence_cases::last_sent::Sender;
use permanence_cases::merged::merged_into;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::service::case_of;
use permanence_cases::store::{CaseCursor, CaseFilter, CasePage, CaseSort, case_list};
use permanence_core::code::camel;
use permanence_service::case_people::{COLUMNS, text_of};
use permanence_service::pages::whole_page;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::{CareEventId, CaseId};
use permanence_store::{Conn, StoreError};
use serde_json::{Value, json};

use super::store::cases_with_edited_events;
use crate::work::corrections::members;
use crate::work::stored::stored_of;

const CASES_AT_ONCE: i64 = 200;
/// The `source` of a conflict whose value came from imported files.
const FILES: &str = "files";

/// A page cursor: the case that precedes the conflict's case, and the conflict's index within its own case.
pub(super) type Position = (Option<CaseId>, usize);

pub(super) struct Conflict {
    pub case_id: CaseId,
    pub reference: String,
    pub difference: Difference,
    position: Position,
}

pub(super) struct Difference {
    pub event: Option<CareEventId>,
    pub member: String,
    pub source: String,
    /// The stored value, and the value that the source sent.
    pub values: [Value; 2],
}

/// Lists the conflicts of one case or of all in the caller's scope, with the position of the next page.
pub(super) async fn list(
    services: &Services,
    caller: &Caller,
    only: Option<CaseId>,
    after: Option<Position>,
    limit: u16,
) -> Result<(Vec<Conflict>, Option<Position>), ServiceError> {
    let (mut found, mut before) = (Vec::new(), after.and_then(|(case, _)| case));
    while found.len() <= usize::from(limit) {
        let read = services.work(caller).list(async move |conn, caller| {
            let cursor = before.map(CaseCursor::Created);
            let next = CasePage {
                sort: CaseSort::Created,
                descending: false,
                after: cursor.as_ref(),
                limit: CASES_AT_ONCE,
            };
            let cases = match only {
                Some(id) => vec![case_of(conn, caller, id).await?],
                None => {
                    case_list(conn, &caller.council, &caller.scope, &CaseFilter::default(), next)
                        .await?
                }
            };
            let last = cases.last().map(|case| case.id);
            Ok::<_, ServiceError>((of_cases(conn, caller, &cases, before).await?, last))
        });
        let (conflicts, last) = read.await?;
        found.extend(conflicts.into_iter().filter(|it| Some(it.position) > after));
        before = last;
        if last.is_none() || only.is_some() {
            break;
        }
    }
    Ok(whole_page(found, limit, |conflict| conflict.position))
}

/// The conflicts of consecutive cases. `before` is the case that precedes the first.
async fn of_cases(
    conn: &mut Conn,
    caller: &Caller,
    cases: &[Case],
    mut before: Option<CaseId>,
) -> Result<Vec<Conflict>, ServiceError> {
    let mut all = Vec::with_capacity(cases.len());
    for case in cases {
        all.push((case, details_of(case)?.imported));
    }
    // A child's records are loaded only if an event or a fact among them can be in conflict.
    let ids: Vec<CaseId> = cases.iter().map(|case| case.id).collect();
    let with_edits = cases_with_edited_events(conn, &caller.council, &ids).await?;
    let edited = all.iter().filter(|(case, imported)| {
        with_edits.contains(&case.id) || !imported.overridden_facts.is_empty()
    });
    let edited = edited.map(|(case, _)| Case::clone(case)).collect();
    let children = children_load(conn, &caller.council, edited).await?;
    let children: HashMap<CaseId, Child> =
        children.into_iter().map(|child| (child.case.id, child)).collect();
    let mut found = Vec::new();
    for (case, imported) in all {
        let mut differences = of_case(conn, caller, case, &imported).await?;
        if let Some(child) = children.get(&case.id) {
            differences.extend(of_events(child, &imported));
            differences.extend(of_facts(child, &imported));
        }
        // A merged duplicate cannot be edited, and the case that was kept has its records.
        differences.retain(|_| merged_into(case).is_none());
        found.extend(differences.into_iter().enumerate().map(|(number, difference)| Conflict {
            case_id: case.id,
            reference: case.reference.clone(),
            difference,
            position: (before, number),
        }));
        before = Some(case.id);
    }
    Ok(found)
}

async fn of_case(
    conn: &mut Conn,
    caller: &Caller,
    case: &Case,
    imported: &Imported,
) -> Result<Vec<Difference>, StoreError> {
    let mut given: Vec<(&str, &str, Value)> = Vec::new();
    let systems = imported.running_syncs().map(|(it, _)| (Sender::System(it), it.as_str()));
    for (sender, source) in systems.chain([(Sender::Files, FILES), (Sender::Table, FILES)]) {
        // The values from files include the worker and team of the allocations table, so these are not listed twice.
        let own = SYNCED.into_iter().filter(|_| sender != Sender::Table);
        for name in own.chain(COLUMNS.map(|(name, _)| name)) {
            let counts = |value: &Option<&String>| {
                (value.is_some() && matches!(sender, Sender::System(_)))
                    || !imported.is_synced(name)
            };
            let value = imported.last_sent.get(sender, name).filter(counts);
            given.extend(value.map(|value| (name, source, json!(value))));
        }
    }
    if !imported.overridden.is_empty() {
        let stored = stored_of(conn, &caller.council, &[case.id]).await?.remove(&case.id);
        let corrections = stored.unwrap_or_default().corrections;
        for name in imported.overridden.iter().filter(|name| !imported.is_synced(name)) {
            let before = corrections.before(case.id.untyped(), name);
            given.extend(before.map(|it| (name.as_str(), FILES, it.clone())));
        }
    }
    if let Some(is_open) = imported.open_in_source {
        let mut systems = imported.running_syncs().filter(|(_, it)| it.has_episodes);
        let status = if is_open { CaseStatus::Open } else { CaseStatus::Closed };
        given.push(("status", systems.next().map_or(FILES, |(system, _)| system), json!(status)));
    }
    let mut own = json!(case);
    if let Value::Object(members) = &mut own {
        let named = |(name, role): (&str, &str)| {
            (name.to_owned(), json!(text_of(case, role, NaiveDate::MAX)))
        };
        members.extend(COLUMNS.map(named));
    }
    let differences = given.into_iter().filter_map(|(name, source, value)| {
        let values = [own.get(name).filter(|it| **it != value)?.clone(), value];
        Some(Difference { event: None, member: name.to_owned(), source: source.to_owned(), values })
    });
    Ok(differences.collect())
}

fn of_facts(child: &Child, imported: &Imported) -> impl Iterator<Item = Difference> {
    imported.overridden_facts.iter().filter_map(|(name, given)| {
        let own = child.said.iter().find(|it| it.name == name.as_str()).map(|it| &it.value);
        (own != Some(given)).then(|| Difference {
            event: None,
            member: format!("facts.{}", camel(name)),
            source: FILES.to_owned(),
            values: [json!(own), given.clone()],
        })
    })
}

fn of_events(child: &Child, imported: &Imported) -> Vec<Difference> {
    let mut found = Vec::new();
    for event in child.events.iter().chain(&child.withdrawn) {
        let mut add = |member: String, source: &String, values: [Value; 2]| {
            let (event, source) = (Some(event.id), source.clone());
            found.push(Difference { event, member, source, values });
        };
        let mut systems = imported.running_syncs();
        let Some(given) = event.uncorrected() else {
            let has_all = systems.find(|(_, it)| {
                it.has_episodes
                    && (event.kind == EPISODE || it.complete_kinds.contains(&event.kind))
            });
            if let Some((system, _)) = has_all.filter(|_| event.source_key.is_none()) {
                add(event.kind.clone(), system, [json!(event.started_on), Value::Null]);
            }
            continue;
        };
        let source =
            systems.find(|(it, _)| event.id_in(it).is_some()).map_or(&event.source, |it| it.0);
        let both = [event, &given];
        if both.iter().any(|it| it.withdrawn_on.is_some()) {
            let day = |it: &CareEvent| it.started_on.map_or(json!(it.kind), |on| json!(on));
            let days = both.map(|it| json!(it.withdrawn_on.is_none().then(|| day(it))));
            add(event.kind.clone(), source, days);
            continue;
        }
        let both = both.map(|it| members(&json!(it)));
        let names: BTreeSet<&String> = both.iter().flat_map(|it| it.keys()).collect();
        for name in names.into_iter().filter(|name| *name != NOTE) {
            let values = both.each_ref().map(|it| json!(it.get(name)));
            add(format!("{}.{name}", event.kind), source, values);
        }
    }
    found.retain(|Difference { values: [here, there], .. }| here != there);
    found
}
