//! Gathers everything that is held on one child for an export, and marks the parts that an officer must check.
//! Most records come from the case's audit log. Minutes, issued letters and legal advice come from their own tables.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_cases::merged::{has_left, is_by_merge};
use permanence_core::{Code, CouncilCode};
use permanence_pages::{Block, Text};
use permanence_panel::bookings::record::BookingFilter;
use permanence_panel::bookings::store::booking_list;
use permanence_panel::legal_advice::store::legal_advice_list_of_case;
use permanence_panel::letters::store::issued_letter_list;
use permanence_panel::minutes::record::Minutes;
use permanence_panel::minutes::store::minutes_list_of_sitting;
use permanence_panel::sittings::store::sitting_get;
use permanence_service::rights::Right;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::audit::AuditFilter;
use permanence_store::audit::read_journal::ReadKind;
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::{AnyId, CaseId, SittingId};
use permanence_store::{CaseScope, Conn, StoreError};
use serde_json::{Value, json};
use uuid::Uuid;

use super::earlier::{Version, changes};
use super::marks::{Marker, texts_of};
use super::quotes::Withheld;
use super::record::{CaseExport, ExportedRecord, ReadsOfRole};
use super::withdrawn::mark_withdrawn;
use crate::history::readable::{ReadableCase, own_document};
use crate::history::service::{RecordVersion, as_of, changes_of};
use crate::history::store::for_each_event;

const MINUTES_ITEM: &str = "minutes_item";
const ISSUED_LETTER: &str = "issued_letter";

/// The versions of each record by its kind and id, oldest first.
type Logs = BTreeMap<(String, AnyId), Vec<Version>>;

/// Exports the records of a child that the caller's permissions cover.
pub(crate) async fn export(
    context: &CouncilContext,
    readable: &ReadableCase,
) -> Result<CaseExport, ServiceError> {
    let services = &context.services;
    services.reads.drain(&services.store).await?;
    let at = services.now();
    let mut records = as_of(context, readable, at).await?;
    let own = readable.clone();
    let read = async move |conn: &mut Conn, caller: &Caller| {
        let logs = logs_of(conn, &caller.council, &own).await?;
        let outside = outside_log(conn, &caller.council, &own, &logs).await?;
        Ok::<_, StoreError>((logs, outside, readers_of(conn, &caller.council, &own.cases).await?))
    };
    let (logs, mut outside, readers) = context.work().list(read).await?;
    records.retain(|record| {
        let last = logs.get(&(record.kind.clone(), record.id)).and_then(|log| log.last());
        last.is_some_and(|last| !is_left_by_merge(last))
    });
    if records.first().is_none_or(|first| first.kind != "case") {
        return Err(ServiceError::NotFound);
    }
    // The audit log has legal advice without its text.
    for record in &mut records {
        if let Some(advice) = outside.advice.remove(&record.id) {
            record.document = advice;
        }
    }
    // An earlier release left the other child's name in minutes that were drafted during a merge, when that merge was undone.
    let cases = logs.iter().filter(|((kind, _), _)| kind == "case").flat_map(|(_, all)| all);
    let references: Vec<_> = cases.map(|it| it.document.get("reference")).collect();
    for item in outside.minutes.iter_mut().filter_map(|it| it.document.as_object_mut()) {
        if !readable.foreign.mixed.is_empty() && !references.contains(&item.get("reference")) {
            item.retain(|name, _| name != "reference" && name != "childName");
        }
    }
    records.extend(outside.minutes);
    let mut earlier = outside.changes;
    earlier.extend(logs.iter().flat_map(|((kind, _), versions)| changes(kind, versions)));
    earlier.sort_by_key(|change| change.since);

    let mut marker =
        Marker { policy: context.policy(services.today())?, withheld: Withheld::default() };
    outside.privileged.iter().for_each(|text| marker.withheld.add(text));
    records.iter().chain(&earlier).for_each(|record| marker.learn(record));
    let first =
        logs.get(&("case".to_owned(), readable.case_id.untyped())).and_then(|it| it.first());
    let key = &first.ok_or(ServiceError::NotFound)?.event.hash;
    let marked = |records: Vec<RecordVersion>| -> Vec<ExportedRecord> {
        records
            .into_iter()
            .map(|record| ExportedRecord { marks: marker.of(&record), record }.with_parts(key))
            .collect()
    };
    let actors = logs.values().flatten().map(|version| &version.event.actor);
    let mut export = CaseExport {
        at,
        records: marked(records),
        readers,
        letters: marked(outside.letters),
        changes: marked(earlier),
        sittings: outside.sittings,
        roles: actors.filter_map(|it| Some((it.id.clone(), it.role.clone()?))).collect(),
    };
    mark_withdrawn(&mut export);
    Ok(export)
}

/// Reads the logs of the records that the case has now, without the events that a redaction has removed.
async fn logs_of(
    conn: &mut Conn,
    council: &CouncilCode,
    readable: &ReadableCase,
) -> Result<Logs, StoreError> {
    let mut events = Vec::new();
    for case_id in &readable.cases {
        for_each_event(conn, council, &changes_of(*case_id), |event| events.push(event)).await?;
    }
    events.retain(|event| readable.is_own(event));
    events.sort_by_key(|event| event.seq);
    let (mut logs, mut gone) = (Logs::new(), BTreeSet::new());
    for event in events {
        let Some(id) = event.subject_id else { continue };
        let key = (event.subject_kind.clone(), id);
        // Records that have moved to another case are dropped. An attendance has the id of its booking, and so goes with it.
        match has_left(&event) {
            true => gone.insert(id),
            false => gone.remove(&id),
        };
        let event = readable.shown(event);
        if let Some(document) = own_document(&event)? {
            logs.entry(key).or_default().push(Version { event, document });
        }
    }
    logs.retain(|(_, id), _| !gone.contains(id));
    Ok(logs)
}

/// Whether this is the copy of a fact that stays behind when a merge, or its undo, gives the fact to the other case.
fn is_left_by_merge(Version { event, document }: &Version) -> bool {
    let is_withdrawn = document.get("withdrawnOn").is_some_and(Value::is_string);
    event.subject_kind == "case_fact" && is_by_merge(event) && is_withdrawn
}

/// What is held on a child outside the log of the case.
#[derive(Default)]
struct OutsideLog {
    advice: BTreeMap<AnyId, Value>,
    minutes: Vec<RecordVersion>,
    /// The changes to the child's items in the minutes.
    changes: Vec<RecordVersion>,
    letters: Vec<RecordVersion>,
    sittings: BTreeMap<SittingId, (Code, NaiveDate)>,
    /// The legally privileged texts, loaded even if the caller may not read them, so that quotations of them can be marked.
    privileged: Vec<String>,
}

async fn outside_log(
    conn: &mut Conn,
    council: &CouncilCode,
    readable: &ReadableCase,
    logs: &Logs,
) -> Result<OutsideLog, StoreError> {
    let mut found = OutsideLog::default();
    let documents = logs.values().flatten().map(|version| &version.document);
    let items: Vec<&str> = documents.clone().flat_map(|it| texts_of(it, &["itemId"])).collect();
    // One decision can cover all siblings of an agenda item, and quote privileged text about any of them.
    let mut heard: BTreeSet<CaseId> = readable.cases.iter().copied().collect();
    let named = documents.flat_map(|document| texts_of(document, &["sittingId", "movedFrom"]));
    let sittings: BTreeSet<Uuid> = named.filter_map(|id| id.parse().ok()).collect();
    for id in sittings.into_iter().map(SittingId::from) {
        let sitting = sitting_get(conn, council, id).await?;
        found.sittings.extend(sitting.map(|it| (id, (it.panel, it.held_on))));
        let filter = BookingFilter { sitting_id: Some(id), ..BookingFilter::default() };
        for it in
            booking_list(conn, council, &CaseScope::all(), &filter, None, i32::MAX.into()).await?
        {
            let is_with = json!(it.item_id).as_str().is_some_and(|item| items.contains(&item));
            heard.extend(is_with.then_some(it.case_id));
        }
        for mut minutes in minutes_list_of_sitting(conn, council, id).await? {
            minutes.content.share_discussions(conn, council, &readable.scope).await?;
            let of_heard = minutes.content.items.iter().filter(|it| heard.contains(&it.case_id));
            let of_heard: Value = of_heard.map(|it| json!(it)).collect();
            found
                .privileged
                .extend(texts_of(&of_heard, &["privileged"]).into_iter().map(str::to_owned));
            found.changes.extend(changes_of_minutes(conn, council, readable, &minutes).await?);
            found.add_minutes(readable, minutes);
        }
    }
    for case_id in heard {
        for advice in legal_advice_list_of_case(conn, council, case_id).await? {
            if readable.cases.contains(&case_id) {
                found.advice.insert(advice.id.untyped(), json!(advice));
            }
            found
                .privileged
                .extend(advice.advice.into_iter().chain(advice.details.exceptional_reason));
        }
    }
    for ((_, id), versions) in logs.iter().filter(|((kind, _), _)| kind == "letter") {
        let code = versions.last().and_then(|last| last.document.get("code"));
        // A letter that was reopened can have been issued several times.
        for letter in issued_letter_list(conn, council, Uuid::from(*id).into()).await? {
            let (issue, since) = (letter.id.untyped(), letter.issued_at);
            let paragraphs: Vec<String> =
                letter.content.blocks.iter().flat_map(paragraphs).collect();
            let document = json!({ "letterId": id, "code": code, "issuedAt": since, "paragraphs": paragraphs });
            let kind = ISSUED_LETTER.to_owned();
            found.letters.push(RecordVersion { kind, id: issue, version: 1, since, document });
        }
    }
    found.letters.sort_by_key(|letter| (letter.since, letter.id));
    Ok(found)
}

impl OutsideLog {
    fn add_minutes(&mut self, readable: &ReadableCase, minutes: Minutes) {
        let (id, version, since) = (minutes.id.untyped(), minutes.version, minutes.updated_at);
        let items = minutes.content.items.into_iter();
        for mut item in items.filter(|item| readable.cases.contains(&item.case_id)) {
            if !readable.has(Right::PrivilegedRead) {
                item.remove_privileged();
            }
            let mut document = json!(item);
            if let Some(members) = document.as_object_mut() {
                members.insert("minutesStatus".to_owned(), json!(minutes.status));
                members.insert("sittingId".to_owned(), json!(minutes.sitting_id));
                members.insert("sentTo".to_owned(), json!(minutes.details.sent_to));
            }
            let kind = MINUTES_ITEM.to_owned();
            self.minutes.push(RecordVersion { kind, id, version, since, document });
        }
    }
}

/// The changes of the child's items while the minutes were a draft.
async fn changes_of_minutes(
    conn: &mut Conn,
    council: &CouncilCode,
    readable: &ReadableCase,
    minutes: &Minutes,
) -> Result<Vec<RecordVersion>, StoreError> {
    let subject = Some(("minutes".to_owned(), minutes.id.untyped()));
    let filter = AuditFilter { subject, changes_only: true, ..AuditFilter::default() };
    let mut events = Vec::new();
    for_each_event(conn, council, &filter, |event| events.push(event)).await?;
    let own = minutes.content.items.iter().filter(|item| readable.cases.contains(&item.case_id));
    let mut logs: Vec<(Value, Vec<Version>)> =
        own.map(|item| (json!(item.booking_id), Vec::new())).collect();
    for event in events {
        let whole = own_document(&event)?.unwrap_or_default();
        let items = whole.pointer("/content/items").and_then(Value::as_array);
        for item in items.into_iter().flatten() {
            let log = logs.iter_mut().find(|(booking, _)| item.get("bookingId") == Some(booking));
            // While the child was merged with another, the item could have that child's name.
            let is_own = readable.cases.iter().any(|id| item.get("caseId") == Some(&json!(id)));
            if let Some((_, versions)) = log.filter(|_| is_own) {
                // The reason for a revision is about the whole sitting.
                let event = AuditEvent { why: None, document: None, ..event.clone() };
                let mut document = item.clone();
                // The earlier wordings of a sibling's discussion are in that child's file.
                if let Some(copy) =
                    document.get_mut("discussion").filter(|_| item.get("discussedWith").is_some())
                {
                    *copy = Value::Null;
                }
                versions.push(Version { event, document });
            }
        }
    }
    Ok(logs.iter().flat_map(|(_, versions)| changes(MINUTES_ITEM, versions)).collect())
}

/// A part of a letter as plain text.
fn paragraphs(block: &Block) -> Vec<String> {
    let row = |cells: &Vec<Text>| cells.iter().map(Text::plain).join(" – ");
    match block {
        Block::Heading(_, text) | Block::Paragraph(text) => vec![text.plain()],
        Block::List { numbered, entries } => {
            let entry = |(number, text): (usize, &Text)| match numbered {
                true => format!("{number}. {}", text.plain()),
                false => format!("• {}", text.plain()),
            };
            (1..).zip(entries).map(entry).collect()
        }
        Block::Table { head, rows } => [head].into_iter().chain(rows).map(row).collect(),
        Block::Chart { .. } | Block::Timeline(_) | Block::PageBreak => Vec::new(),
    }
}

async fn readers_of(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<ReadsOfRole>, StoreError> {
    let mut by_role: BTreeMap<Option<String>, (BTreeSet<String>, usize, DateTime<Utc>)> =
        BTreeMap::new();
    let mut count = |event: AuditEvent| {
        if event.document.is_none() && event.subject_kind == ReadKind::Case.as_str() {
            let (people, reads, last_at) = by_role.entry(event.actor.role).or_default();
            people.insert(event.actor.id);
            *reads += 1;
            *last_at = event.occurred_at.max(*last_at);
        }
    };
    for case_id in cases {
        let filter = AuditFilter { case_id: Some(*case_id), ..AuditFilter::default() };
        for_each_event(conn, council, &filter, &mut count).await?;
    }
    let readers = by_role.into_iter().map(|(role, (people, reads, last_at))| ReadsOfRole {
        role,
        people: people.len(),
        reads,
        last_at,
    });
    Ok(readers.collect())
}
