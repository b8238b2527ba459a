//! Trackers: lists of children, arranged in sections. Permissions: `exceptions.read` to read them and `trackers.write`
//! to change them, within the caller's scope.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_http::auth::{Authz, Scope, scope};
use permanence_http::clearing::Members;
use permanence_http::filters::Filters;
use permanence_http::outcome::{admits, naming_duplicate, once};
use permanence_http::values::{form_schema, optional_code};
use permanence_http::{
    About, Changes, Clearable, Created, Idempotency, IfMatch, Json, Listing, Page, Path, Query,
    Reply, Routes, Tagged,
};
use permanence_panel::people::names::Names;
use permanence_panel::trackers::record::{EntryFilter, TrackerEntry};
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, Value};
use uuid::Uuid;

use super::check::EntryFields;
use super::decisions::FollowedDecisions;
use super::lists::{EntryPage, SectionCount};
use super::service::NewEntry;
use super::views::TrackerEntryView;
use super::{lists, service};

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_tracker_sections)
        .add(list_tracker_entries)
        .add(record_tracker_entry)
        .add(get_tracker_entry)
        .add(update_tracker_entry);
}

/// Path of a tracker entry.
#[dto(path)]
pub struct TrackerEntryPath {
    /// Id of the entry.
    pub entry_id: Uuid,
}

/// Filters of a list of sections.
#[dto(query, paged)]
pub struct ListTrackerSections {
    /// Only sections of this tracker.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_tracker")]
    pub tracker: Option<String>,
    /// Count only the entries of this case.
    pub case_id: Option<Uuid>,
}

/// Filters of a list of entries.
#[dto(query, paged)]
pub struct ListTrackerEntries {
    /// Only entries on this tracker.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_tracker")]
    pub tracker: Option<String>,
    /// Only entries in this section. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["plan_agreed"]))]
    pub section: Vec<String>,
    /// Only entries for this case.
    pub case_id: Option<Uuid>,
    /// Whether to include children who have left the tracker.
    pub include_left: Option<bool>,
}

/// A section of a tracker.
#[dto(from(section: &SectionCount))]
pub struct TrackerSectionView {
    /// Tracker.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_tracker")]
    pub tracker: String,
    /// Title of the tracker.
    #[rule(len(1, 500))]
    #[schema(example = "Permanence tracker")]
    pub tracker_title: String,
    /// Section; null if the tracker has no sections.
    #[rule(len(1, 80))]
    #[schema(example = "plan_agreed")]
    pub section: Option<String>,
    /// Title of the section.
    #[rule(len(1, 500))]
    #[schema(example = "Plan agreed")]
    pub title: String,
    /// Roles that lead the section.
    #[rule(items(0, 20))]
    #[schema(example = json!(["team_manager"]))]
    pub lead: Vec<String>,
    /// Clauses that define the section.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-TRACKER-01"]))]
    pub clauses: Vec<String>,
    /// Number of entries, among the cases within the caller's scope.
    #[schema(example = 12)]
    pub entries: i64,
    /// JSON Schema (2020-12) of the `content` of an entry, the same for all sections of a tracker.
    #[schema(value_type = Object, example = json!({
        "type": "object",
        "properties": { "nextStep": { "type": "string", "maxLength": 2000 } }
    }))]
    #[value(form_schema(&section.schema))]
    pub schema: Value,
    /// Whether the server adds the children who meet a condition of the policy.
    #[schema(example = false)]
    pub has_condition: bool,
    /// Number of those entries that have `noLongerFits`.
    #[schema(example = 0)]
    pub no_longer_fitting: i64,
    /// The tracker's latest meeting before today that the entries of those cases show: in a move, or in the field whose schema
    /// has `x-meeting-day`.
    #[schema(example = "2026-02-02")]
    pub last_meeting_on: Option<NaiveDate>,
    /// Today's date.
    #[schema(example = "2026-03-02")]
    pub as_of: NaiveDate,
}

/// A new entry on a tracker.
#[dto(input)]
#[schema(example = json!({
    "section": "plan_agreed",
    "joinedOn": "2026-03-02",
    "addedBy": "team_manager",
    "content": { "nextStep": "A match is sought." }
}))]
pub struct TrackerEntryRecord {
    /// Tracker. Default: the council's first tracker.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = json!(null))]
    pub tracker: Option<String>,
    /// Section. Required if the tracker has sections.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "plan_agreed")]
    pub section: Option<String>,
    /// Role that leads the section for this child. Default: the section's lead, if it has exactly one.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = json!(null))]
    pub lead: Option<String>,
    /// Date of joining, not in the future. Default: today.
    #[schema(example = "2026-03-02")]
    pub joined_on: Option<NaiveDate>,
    /// Role that adds the child.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "team_manager")]
    pub added_by: Option<String>,
    /// Content, in the format of the tracker's schema.
    #[serde(default)]
    #[schema(value_type = Object)]
    pub content: Map<String, Value>,
}

/// Changes to an entry.
#[dto(input)]
#[schema(example = json!({"content": {"nextStep": "The match goes to panel."}, "why": "After the tracker meeting."}))]
pub struct TrackerEntryUpdate {
    /// Changes to the content: absent fields keep their value, null clears a field.
    #[schema(value_type = Option<Object>, required = false)]
    pub content: Option<Map<String, Value>>,
    /// Reason for the change, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "After the tracker meeting.")]
    pub why: Option<String>,
    /// Fields of the content to clear, such as `content/nextStep`, for a client that cannot send null.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
}

impl Clearable for TrackerEntryUpdate {
    const MEMBERS: Members = Members { open: &["/content/*"], ..Members::NONE };
}

/// List tracker sections
///
/// Returns the sections of every tracker in the council's policy, with their leads and the number of children in each.
/// With `caseId`, only that child is counted, which shows the child's current sections.
#[op(get "/v1/councils/{council}/tracker-sections", tag = "Drift")]
async fn list_tracker_sections(
    who: Authz<scope::ExceptionsRead>,
    query: Query<ListTrackerSections>,
    listing: Listing,
) -> Reply<About<Page<TrackerSectionView>>> {
    let after: Option<(String, String)> = listing.after(&query.0)?;
    let case_id = query.case_id.map(Into::into);
    let context = who.context()?;
    let mut named = Filters::as_of(&context.council, context.services.today());
    let tracker = named.tracker("tracker", query.tracker.as_ref());
    named.check()?;
    let sections = lists::sections(&context, tracker.as_ref(), case_id).await?;
    let views = sections.iter().map(TrackerSectionView::from);
    Ok(About::cases(case_id, listing.sorted(views, after, query.limit, place)?))
}

fn place(view: &TrackerSectionView) -> (String, String) {
    (view.tracker.clone(), view.section.clone().unwrap_or_default())
}

/// List tracker entries
///
/// Returns the entries of children on trackers, oldest first. Children who have left are included only with
/// `includeLeft`.
///
/// If a section has a condition, the server adds each child who meets it and is not on the tracker. A child who stops meeting it
/// stays, with `noLongerFits`, until they are moved or taken off.
#[op(get "/v1/councils/{council}/tracker-entries", tag = "Drift")]
async fn list_tracker_entries(
    who: Authz<scope::ExceptionsRead>,
    query: Query<ListTrackerEntries>,
    listing: Listing,
) -> Reply<Page<TrackerEntryView>> {
    let after = listing.after(&query.0)?;
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = EntryFilter {
        tracker: named.tracker("tracker", query.tracker.as_ref()),
        sections: named.sections("section", &query.section),
        case_id: query.case_id.map(Into::into),
        left: query.include_left.unwrap_or_default(),
    };
    named.check()?;
    let EntryPage { entries, next, fits } =
        lists::page(&context, filter, after, query.limit).await?;
    let names = Names::load(&context, entries.iter().map(|one| one.case_id), [], []).await?;
    let followed = FollowedDecisions::load(reader(&who).await?.as_ref(), &entries).await?;
    let policy = context.policy(context.services.today())?;
    let view = |one: &TrackerEntry| {
        TrackerEntryView::new(one, &names, &followed).with_fit(one, fits.get(&one.case_id), policy)
    };
    listing.complete(who.sees_all()).page(entries.iter().map(view), next)
}

/// Add a child to a tracker
///
/// The content is validated against the tracker's schema. If the council's policy forbids the entry, the response is
/// 422 with the clause. A child can be in only one section of a tracker at a time; a second entry returns 409. A tracker
/// without sections can have several entries for a child.
///
/// The server adds a child itself with their decision, if the tracker follows decisions, or when they meet a condition. This
/// request then fills in that entry, also for another section, unless someone has written in it.
#[op(post "/v1/councils/{council}/cases/{caseId}/tracker-entries", tag = "Drift", also(409, 503))]
async fn record_tracker_entry(
    who: Authz<scope::TrackersWrite>,
    path: Path<CasePath>,
    key: Idempotency,
    body: Json<TrackerEntryRecord>,
) -> Reply<Created<TrackerEntryView>> {
    let context = who.context()?;
    let council = context.caller.council.clone();
    let names = Arc::new(Names::load(&context, [path.case_id.into()], [], []).await?);
    let body = body.0;
    let new = NewEntry {
        tracker: optional_code("/tracker", body.tracker.as_ref())?,
        case_id: path.case_id.into(),
        section: optional_code("/section", body.section.as_ref())?,
        lead: optional_code("/lead", body.lead.as_ref())?,
        joined_on: body.joined_on,
        added_by: optional_code("/addedBy", body.added_by.as_ref())?,
        content: body.content,
    };
    let check = EntryFields::from(&new).check(&context).await;
    let policy = context.policy(new.joined_on.unwrap_or_else(|| context.services.today()))?;
    let tracker = service::tracker_of(policy, new.tracker.as_ref()).map(|it| it.code.clone());
    let child = tracker.iter().map(|it| (it, new.case_id)).collect();
    let followed = FollowedDecisions::of_children(reader(&who).await?.as_ref(), child).await?;
    let answer = move |entry: &TrackerEntry| {
        let location = format!("/v1/councils/{council}/tracker-entries/{}", entry.id);
        let view = TrackerEntryView {
            check: check.clone(),
            ..TrackerEntryView::new(entry, &names, &followed)
        };
        Ok(Created::new(view, location, entry.version))
    };
    let (once, created) = once(&key, &context.caller, answer);
    let case_id = Some(new.case_id);
    match service::record(&context, new, once).await {
        Err(error @ ServiceError::AlreadyExists(_)) => {
            let filter = EntryFilter { case_id, tracker, ..EntryFilter::default() };
            let (first, _) = super::lists::list(&context, filter, None, 1).await?;
            let problem =
                naming_duplicate(error, "/tracker", "The child is already on this tracker.");
            Err(problem.naming(&context.caller, "tracker-entries", first.first().map(|it| it.id)))
        }
        made => created(made?),
    }
}

/// Get a tracker entry
///
/// Returns the entry with its content, feedback and moves, and the policy's findings on each move.
#[op(get "/v1/councils/{council}/tracker-entries/{entryId}", tag = "Drift")]
async fn get_tracker_entry(
    who: Authz<scope::ExceptionsRead>,
    path: Path<TrackerEntryPath>,
) -> Reply<Tagged<TrackerEntryView>> {
    let context = who.context()?;
    let entry = service::get(&context, path.entry_id.into()).await?;
    tagged(&who, &context, &entry).await
}

/// Update a tracker entry
///
/// Applies a JSON merge patch to `content`. The result must match the tracker's schema in the current policy. To move
/// the child, use `transferTrackerEntry`.
#[op(patch "/v1/councils/{council}/tracker-entries/{entryId}", tag = "Drift", also(409))]
async fn update_tracker_entry(
    who: Authz<scope::TrackersWrite>,
    path: Path<TrackerEntryPath>,
    version: IfMatch,
    body: Changes<TrackerEntryUpdate>,
) -> Reply<Tagged<TrackerEntryView>> {
    let (context, id) = (who.context()?, path.entry_id.into());
    let body = body.0;
    let content = body.content.unwrap_or_default();
    let entry = service::update(&context, id, admits(version), content, body.why).await?;
    tagged(&who, &context, &entry).await
}

/// Builds the response for an entry, with its version.
pub(crate) async fn tagged(
    who: &Authz<impl Scope>,
    context: &CouncilContext,
    entry: &TrackerEntry,
) -> Reply<Tagged<TrackerEntryView>> {
    let names = Names::load(context, [entry.case_id], [], []).await?;
    let entries = std::slice::from_ref(entry);
    let followed = FollowedDecisions::load(reader(who).await?.as_ref(), entries).await?;
    let mut view = TrackerEntryView::new(entry, &names, &followed);
    if entry.left_on.is_none() {
        view.check = EntryFields::from(entry).check(context).await;
    }
    Ok(Tagged::computed(view, entry.version))
}

/// The caller as a reader of decisions, if their council has a tracker that shows some.
async fn reader(who: &Authz<impl Scope>) -> Reply<Option<CouncilContext>> {
    let context = who.context()?;
    let trackers = &context.policy(context.services.today())?.rulebook.trackers;
    if !trackers.iter().any(|it| it.follows_decisions) {
        return Ok(None);
    }
    who.if_permitted::<scope::PanelRead>().await?.map(|who| who.context()).transpose()
}
