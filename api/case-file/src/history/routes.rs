//! The history of a case. Permission: `cases.read`, within the caller's scope. Each kind of record also requires
//! its own permission.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_core::panel::RequestStanding;
use permanence_http::auth::{Authz, Scope, scope};
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::{Json, Listing, Page, Path, Query, Reply, Routes};
use permanence_panel::wording::Wording;
use permanence_service::CouncilContext;
use permanence_store::audit::record::AuditEvent;
use serde_json::Value;
use uuid::Uuid;

use super::readable::ReadableCase;
use super::record::{TimelineEntry, TimelineEntryKind};
use super::service;
use super::service::{Difference, RecordVersion};

pub fn configure(routes: &mut Routes) {
    routes.add(get_case_history).add(get_case_as_of).add(get_case_timeline);
}

/// Page of the changes of a case.
#[dto(query, paged)]
pub struct GetCaseHistory {}

/// Time for which the case is requested.
#[dto(query)]
pub struct GetCaseAsOf {
    /// Time for which the case is returned.
    pub at: DateTime<Utc>,
}

/// Filters of a timeline.
#[dto(query, paged)]
pub struct GetCaseTimeline {
    /// Only entries of this kind. Repeat the parameter for several.
    #[rule(items(0, 6))]
    pub kind: Vec<TimelineEntryKind>,
}

/// A change to a case or to one of its records.
#[dto(from(event: &AuditEvent, differences: Vec<Difference>))]
pub struct CaseChangeView {
    /// Sequence number in the council's audit log.
    #[schema(minimum = 1, example = 4711)]
    pub seq: i64,
    /// Time of the change.
    pub occurred_at: DateTime<Utc>,
    /// User who made the change, by the `sub` claim of their token; for a job the value starts with `job:`.
    #[rule(len(1, 255))]
    #[schema(example = "sw-104")]
    #[value(event.actor.id.clone())]
    pub actor: String,
    /// Role that permitted the change.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    #[value(event.actor.role.clone())]
    pub actor_role: Option<String>,
    /// Operation that made the change.
    #[rule(len(1, 80))]
    #[schema(example = "updateCase")]
    pub operation: String,
    /// Kind of record that changed.
    #[rule(len(1, 80))]
    #[schema(example = "case")]
    pub subject_kind: String,
    /// Id of the record.
    pub subject_id: Option<Uuid>,
    /// Version of the record after the change.
    #[schema(minimum = 1, example = 2)]
    pub subject_version: Option<i64>,
    /// Reason given by the user.
    #[rule(len(1, 2000))]
    #[schema(example = "The family moved.")]
    pub why: Option<String>,
    /// Id of the request that made the change.
    #[rule(len(1, 64))]
    #[schema(example = "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11")]
    pub request_id: Option<String>,
    /// Fields that changed. Empty if the caller lacks the permission for this kind of record.
    #[rule(items(0, 10000))]
    #[value(differences.into_iter().map(DifferenceView::from).collect())]
    pub differences: Vec<DifferenceView>,
}

/// A field that changed.
#[dto]
pub struct DifferenceView {
    /// Position of the field in the record, as a JSON Pointer.
    #[rule(len(0, 1000))]
    #[schema(example = "/team")]
    pub pointer: String,
    /// Value before the change; null if there was none.
    #[schema(value_type = Value, example = "north")]
    pub before: Value,
    /// Value after the change; null if the field was removed.
    #[schema(value_type = Value, example = "south")]
    pub after: Value,
}

/// A case and its records, in their state at a given time.
#[dto]
pub struct CaseAsOfView {
    /// Time for which the state is returned.
    pub at: DateTime<Utc>,
    /// The case first, then its records, grouped by kind.
    #[rule(items(1, 100000))]
    pub records: Vec<StandingRecordView>,
}

/// A record in its state at a given time.
#[dto]
pub struct StandingRecordView {
    /// Kind of record.
    #[rule(len(1, 80))]
    #[schema(example = "case")]
    pub kind: String,
    /// Unique id.
    pub id: Uuid,
    /// Version at that time.
    #[schema(minimum = 1, example = 2)]
    pub version: i64,
    /// Time from which this version applied.
    pub since_at: DateTime<Utc>,
    /// The complete record.
    #[schema(value_type = Object, example = json!({"reference": "CH-20417", "status": "open"}))]
    pub document: Value,
}

/// A past or future event on a case's timeline.
#[dto(from(entry: &TimelineEntry, context: &CouncilContext))]
pub struct TimelineEntryView {
    /// Date.
    #[schema(example = "2026-03-02")]
    #[value(entry.on)]
    pub day_on: NaiveDate,
    /// Kind of entry.
    pub kind: TimelineEntryKind,
    /// Id of the record that the entry is about.
    pub subject_id: Uuid,
    /// Code that depends on the kind: the kind of care event, the request type, the outcome or the task.
    #[rule(len(1, 80))]
    #[schema(example = "review")]
    pub code: String,
    /// Last day, or due date.
    #[value(entry.until)]
    pub until_on: Option<NaiveDate>,
    /// Status. For a decision its type, or `history` if it was imported as history. For an earlier decision `corrected` if the
    /// outcome stayed, `replaced` or `withdrawn`.
    #[rule(len(1, 80))]
    #[schema(example = "listed")]
    pub status: Option<String>,
    /// For a booking or a decision, where its request stands; null if it is withdrawn.
    pub standing: Option<RequestStanding>,
    /// For a decision, what was decided, by whom and when, as in `getDecision`.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    #[value(entry.decision.as_ref().map(|it| Wording::of(context, &it.0, it.1).summary))]
    pub summary: Option<String>,
    /// Names of the carers whom a booking or a decision is about.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    #[value(entry.carers.iter().map(|it| it.name.clone()).collect())]
    pub carers: Vec<String>,
}

impl From<Difference> for DifferenceView {
    fn from(Difference { pointer, before, after }: Difference) -> Self {
        Self { pointer, before: before.unwrap_or_default(), after: after.unwrap_or_default() }
    }
}

impl From<RecordVersion> for StandingRecordView {
    fn from(RecordVersion { kind, id, version, since, document }: RecordVersion) -> Self {
        Self { kind, id: id.into(), version, since_at: since, document }
    }
}

/// List the changes of a case
///
/// Returns every change to the case and its records, newest first, with the time, the user, the reason and the fields
/// that changed.
#[op(get "/v1/councils/{council}/cases/{caseId}/history", tag = "Cases")]
async fn get_case_history(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
    query: Query<GetCaseHistory>,
    listing: Listing,
) -> Reply<Page<CaseChangeView>> {
    let before = listing.after(&query.0)?;
    let readable = readable(&who, path.case_id).await?;
    let (changes, next) = service::changes(&who.context()?, readable, before, query.limit).await?;
    listing.page(changes.into_iter().map(|it| CaseChangeView::new(&it.event, it.differences)), next)
}

/// Get a case as of a given time
///
/// Returns the case and all its records in their state at that time, reconstructed from the audit log. A case that did
/// not exist then returns 404.
#[op(get "/v1/councils/{council}/cases/{caseId}/as-of", tag = "Cases")]
async fn get_case_as_of(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
    query: Query<GetCaseAsOf>,
) -> Reply<Json<CaseAsOfView>> {
    let readable = readable(&who, path.case_id).await?;
    let records = service::as_of(&who.context()?, &readable, query.at).await?;
    Ok(Json(CaseAsOfView {
        at: query.at,
        records: records.into_iter().map(StandingRecordView::from).collect(),
    }))
}

/// Get a case's timeline
///
/// Returns care events, bookings, decisions with their earlier versions, tasks and imports, in date order.
#[op(get "/v1/councils/{council}/cases/{caseId}/timeline", tag = "Cases")]
async fn get_case_timeline(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
    query: Query<GetCaseTimeline>,
    listing: Listing,
) -> Reply<Page<TimelineEntryView>> {
    let after = listing.after(&query.0)?;
    let kinds = query.kind.clone();
    let (caller, case_id) = (who.caller(), path.case_id.into());
    let (entries, next) =
        service::timeline(who.services(), &caller, case_id, kinds, after, query.limit).await?;
    let context = who.context()?;
    listing.page(entries.iter().map(|it| TimelineEntryView::new(it, &context)), next)
}

/// Determines which of a case's records the caller may read. Fails if some are sealed after an adoption.
pub(crate) async fn readable<S: Scope>(who: &Authz<S>, case_id: Uuid) -> Reply<ReadableCase> {
    if who.limits().sealed.iter().any(|it| it.case_id == case_id.into()) {
        let detail = "This includes records that were sealed after an adoption. Ask for a grant of access to the case.";
        return Err(Problem::new(ProblemCode::Forbidden, detail));
    }
    let scope_of = |right| who.scope_of(right);
    Ok(ReadableCase::of(who.services(), &who.caller(), case_id.into(), scope_of).await?)
}
