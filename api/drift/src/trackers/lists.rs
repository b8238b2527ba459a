//! Lists of tracker entries, and the number of entries in each section.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::record::day;
use permanence_core::rulebook::Tracker;
use permanence_panel::due_work::trackers::{TrackerFit, update_trackers};
use permanence_panel::trackers::record::{EntryFilter, TrackerEntry};
use permanence_panel::trackers::store::tracker_entry_list;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, TrackerEntryId};
use permanence_store::{ALL_ROWS, Conn, StoreError};
use serde_json::{Map, Value};

/// The schema keyword that marks a field as holding the date of the last meeting that considered the child.
const MEETING_DAY: &str = "x-meeting-day";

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
    pub has_condition: bool,
    /// Number of entries whose child no longer meets the condition.
    pub no_longer_fitting: i64,
    /// The latest meeting before today that an entry on this tracker shows.
    pub last_meeting_on: Option<NaiveDate>,
    pub as_of: NaiveDate,
}

/// A page of entries, with how their children fit the conditions today.
pub(super) struct EntryPage {
    pub(super) entries: Vec<TrackerEntry>,
    pub(super) next: Option<TrackerEntryId>,
    pub(super) fits: HashMap<CaseId, TrackerFit>,
}

pub async fn list(
    context: &CouncilContext,
    filter: EntryFilter,
    after: Option<TrackerEntryId>,
    limit: u16,
) -> Result<(Vec<TrackerEntry>, Option<TrackerEntryId>), ServiceError> {
    let page = page(context, filter, after, limit).await?;
    Ok((page.entries, page.next))
}

pub(super) async fn page(
    context: &CouncilContext,
    filter: EntryFilter,
    after: Option<TrackerEntryId>,
    limit: u16,
) -> Result<EntryPage, ServiceError> {
    let fits = Box::pin(update_trackers(context, filter.case_id.map(|id| vec![id]))).await?;
    let rows = async move |conn: &mut Conn, caller: &Caller, rows: i64| {
        tracker_entry_list(conn, &caller.council, &caller.scope, &filter, after, rows).await
    };
    let (entries, next) = context.work().page(limit, |entry: &TrackerEntry| entry.id, rows).await?;
    Ok(EntryPage { entries, next, fits })
}

/// Returns the sections of every tracker in the current policy, with their leads and the number of entries: of all
/// cases within the caller's scope, or of one case.
pub async fn sections(
    context: &CouncilContext,
    tracker: Option<&Code>,
    case_id: Option<CaseId>,
) -> Result<Vec<SectionCount>, ServiceError> {
    let fits = Box::pin(update_trackers(context, case_id.map(|id| vec![id]))).await?;
    let filter =
        EntryFilter { tracker: tracker.cloned(), sections: Vec::new(), case_id, left: true };
    // A number must not show the section in which a child was before their adoption.
    let read = context.work().shown(async move |conn, caller, seal| {
        let (council, scope) = (&caller.council, &caller.scope);
        let mut all = tracker_entry_list(conn, council, scope, &filter, None, ALL_ROWS).await?;
        all.retain(|it| !seal.hides(it.id.untyped()));
        Ok::<_, StoreError>(all)
    });
    let (entries, today) = (read.await?, context.services.today());
    let no_longer_fits = |entry: &&TrackerEntry| {
        fits.get(&entry.case_id).is_some_and(|it| it.no_longer_fitting.contains(&entry.id))
    };
    let number = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
    let mut sections = Vec::new();
    let wanted = |it: &&Tracker| tracker.is_none_or(|code| it.code == *code);
    for it in context.policy(today)?.rulebook.trackers.iter().filter(wanted) {
        let own = entries.iter().filter(|entry| entry.tracker == it.code);
        let meetings = own.clone().flat_map(|entry| meeting_days(it, entry));
        let last_meeting_on = meetings.filter(|on| *on < today).max();
        let counted = |section: Option<&Code>| {
            let open = own.clone().filter(|it| it.left_on.is_none());
            let here: Vec<&TrackerEntry> =
                open.filter(|it| it.section.as_ref() == section).collect();
            let has_condition = it.has_condition(section);
            let marked = here.iter().copied().filter(no_longer_fits).count();
            SectionCount {
                tracker: it.code.clone(),
                tracker_title: it.title.clone(),
                section: section.cloned(),
                title: it.title.clone(),
                lead: Vec::new(),
                clauses: it.clauses.clone(),
                entries: number(here.len()),
                schema: it.schema.clone(),
                has_condition,
                no_longer_fitting: if has_condition { number(marked) } else { 0 },
                last_meeting_on,
                as_of: today,
            }
        };
        if it.sections.is_empty() {
            sections.push(counted(None));
        }
        sections.extend(it.sections.iter().map(|section| SectionCount {
            title: section.title.clone(),
            lead: section.lead.clone(),
            clauses: section.clauses.clone(),
            ..counted(Some(&section.code))
        }));
    }
    Ok(sections)
}

fn meeting_days(tracker: &Tracker, entry: &TrackerEntry) -> Vec<NaiveDate> {
    let fields = tracker.fields().filter(|(_, it)| it.get(MEETING_DAY) == Some(&Value::Bool(true)));
    let noted = fields.filter_map(|(name, _)| day(entry.content.get(name)?));
    noted.chain(entry.moves.iter().filter_map(|it| it.meeting_on)).collect()
}
