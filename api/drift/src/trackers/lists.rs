//! Lists of tracker entries, and the number of entries in each section.

use permanence_core::Code;
use permanence_core::rulebook::Tracker;
use permanence_panel::trackers::record::{EntryFilter, TrackerEntry};
use permanence_panel::trackers::store::{tracker_entry_counts, tracker_entry_list};
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::ids::{CaseId, TrackerEntryId};
use serde_json::{Map, Value};

/// A section of a tracker, with its number of entries.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SectionCount {
    pub tracker: Code,
    pub tracker_title: String,
    /// Section; `None` if the tracker has no sections.
    pub section: Option<Code>,
    pub title: String,
    pub lead: Vec<Code>,
    pub clauses: Vec<permanence_core::ClauseId>,
    /// Number of entries, among the cases within the caller's scope.
    pub entries: i64,
    /// JSON Schema of the content of an entry.
    pub schema: Map<String, Value>,
}

pub async fn list(
    context: &CouncilContext,
    filter: EntryFilter,
    after: Option<TrackerEntryId>,
    limit: u16,
) -> Result<(Vec<TrackerEntry>, Option<TrackerEntryId>), ServiceError> {
    let rows = async move |conn: &mut Conn, caller: &Caller, rows: i64| {
        tracker_entry_list(conn, &caller.council, &caller.scope, &filter, after, rows).await
    };
    context.work().page(limit, |entry: &TrackerEntry| entry.id, rows).await
}

/// Returns the sections of every tracker in the current policy, with their leads and the number of entries: of all
/// cases within the caller's scope, or of one case.
pub async fn sections(
    context: &CouncilContext,
    tracker: Option<&Code>,
    case_id: Option<CaseId>,
) -> Result<Vec<SectionCount>, ServiceError> {
    let work = context.work();
    let counted = work
        .list(async move |conn, caller| {
            tracker_entry_counts(conn, &caller.council, &caller.scope, case_id).await
        })
        .await?;
    let count = |tracker: &Code, section: Option<&Code>| {
        let of_section = |(of, at, _): &&(String, Option<String>, i64)| {
            *of == tracker.as_str() && at.as_deref() == section.map(Code::as_str)
        };
        counted.iter().find(of_section).map_or(0, |(_, _, count)| *count)
    };
    let policy = context.policy(context.services.today())?;
    let mut sections = Vec::new();
    let wanted = |it: &&Tracker| tracker.is_none_or(|code| it.code == *code);
    for it in policy.rulebook.trackers.iter().filter(wanted) {
        let whole = SectionCount {
            tracker: it.code.clone(),
            tracker_title: it.title.clone(),
            section: None,
            title: it.title.clone(),
            lead: Vec::new(),
            clauses: it.clauses.clone(),
            entries: count(&it.code, None),
            schema: it.schema.clone(),
        };
        if it.sections.is_empty() {
            sections.push(whole);
            continue;
        }
        sections.extend(it.sections.iter().map(|section| SectionCount {
            section: Some(section.code.clone()),
            title: section.title.clone(),
            lead: section.lead.clone(),
            clauses: section.clauses.clone(),
            entries: count(&it.code, Some(&section.code)),
            ..whole.clone()
        }));
    }
    Ok(sections)
}
