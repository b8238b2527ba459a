//! Sittings of panels, and their agendas. Permissions: `panel.read` and `panel.manage`.

use chrono::NaiveDate;
use futures_util::future::try_join;
use permanence_api_macros::{dto, op};
use permanence_core::calendar::Period;
use permanence_http::auth::{Authz, scope};
use permanence_http::filters::Filters;
use permanence_http::outcome::once;
use permanence_http::problem::{FieldError, Problem, ProblemCode};
use permanence_http::values::{optional_code, time};
use permanence_http::{
    About, Created, Idempotency, Json, Listing, Page, Path, Printed, Query, Reply, Routes, Tagged,
};
use permanence_service::{Caller, ServiceError};
use permanence_store::ids::SittingId;
use uuid::Uuid;

use super::creation::{Days, NewSittings, SittingsMade};
use super::findings::add_to_sittings;
use super::record::{SittingFilter, SittingStatus};
use super::texts::SittingTexts;
use super::views::{SittingDetail, SittingView};
use super::views_agenda::{Agenda, AgendaEntry};
use super::views_creation::SittingsMadeView;
use super::views_sessions::{SessionInput, settings};
use super::{creation, service};
use crate::attendance::service as attendance;
use crate::bookings::record::{BookingFilter, BookingStatus};
use crate::bookings::views_summary::BookingSummary;
use crate::bookings::{agenda_page, lists};
use crate::minutes::service::with_draft;
use crate::offers::bookings::BookingOffers;
use crate::people::names::Names;
use crate::unusual::{IfUnusual, Unusual};

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_sittings)
        .add(create_sitting)
        .add(get_sitting)
        .add(get_agenda)
        .add(get_agenda_page);
}

/// Path of a sitting.
#[dto(path)]
pub struct SittingPath {
    /// Id of the sitting.
    pub sitting_id: Uuid,
}

/// Filters and sort order of a list of sittings.
#[dto(query, paged)]
pub struct ListSittings {
    /// Only sittings on or after this date.
    #[schema(example = "2026-03-01")]
    pub held_from: Option<NaiveDate>,
    /// Only sittings on or before this date.
    #[schema(example = "2026-12-31")]
    pub held_to: Option<NaiveDate>,
    /// Only sittings of this panel.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_panel")]
    pub panel: Option<String>,
    /// Only sittings with this status. Repeat the parameter for several.
    #[rule(items(0, 4))]
    pub status: Vec<SittingStatus>,
    /// Sort order; a leading minus reverses it. Default: by date.
    #[rule(len(1, 20), pattern = "^-?heldOn$")]
    #[schema(example = "heldOn")]
    pub sort: Option<String>,
}

/// The sittings to create: a single one (`heldOn`), or all dates of the panel's pattern in a period (`from` and `to`).
#[dto(input)]
#[schema(example = json!({"panel": "permanence_panel", "from": "2026-03-01", "to": "2026-05-31", "location": "Committee room 2"}))]
pub struct SittingCreate {
    /// Panel. Default: the council's first panel.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_panel")]
    pub panel: Option<String>,
    /// Date of a single sitting. A date that does not fit the pattern is accepted and flagged.
    #[schema(example = "2026-03-25")]
    pub held_on: Option<NaiveDate>,
    /// First day of the period.
    pub from: Option<NaiveDate>,
    /// Last day of the period: at most 40 years (14,610 days) after `from`. The period may contain at most 120
    /// sittings.
    pub to: Option<NaiveDate>,
    /// Date of any sitting of the panel. Required for a period if the pattern has a fixed interval in days, which is
    /// counted from this date.
    pub anchor_on: Option<NaiveDate>,
    /// Start time, in local time.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "13:30")]
    pub start_time: Option<String>,
    /// End time, in local time. No slot ends later.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "16:30")]
    pub end_time: Option<String>,
    /// Maximum number of cases. Default: no limit.
    #[rule(range(1, 500))]
    #[schema(example = 12)]
    pub capacity: Option<u16>,
    /// Length of a slot in minutes, for sittings without sessions and sessions without a length of their own.
    #[rule(range(5, 480))]
    #[schema(example = 30)]
    pub slot_minutes: Option<u16>,
    /// Settings of single sessions. Default: as in the policy.
    #[serde(default)]
    #[rule(items(0, 50), nested)]
    #[schema(example = json!([]))]
    pub sessions: Vec<SessionInput>,
    /// Role that chairs the sitting. Default: as in the policy.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "head_of_service")]
    pub chair_role: Option<String>,
    /// Venue.
    #[rule(len(1, 200))]
    #[schema(example = "Committee room 2")]
    pub location: Option<String>,
    /// Reason for the date.
    #[rule(len(1, 2000))]
    #[schema(example = "Moved ahead of the holidays.")]
    pub reason: Option<String>,
    /// Whether to refuse the request if it would have `warnings`, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl SittingCreate {
    fn read(self) -> Reply<NewSittings> {
        let days = match (self.held_on, self.from, self.to) {
            (Some(held_on), None, None) => Days::ByHand(held_on),
            (None, Some(from), Some(to)) => Days::ByPattern(period(from, to)?),
            _ => {
                let message = "Send either heldOn for a single sitting, or from and to for all dates of the pattern.";
                return Err(Problem::invalid(vec![FieldError::body(
                    "/heldOn", "missing", message,
                )]));
            }
        };
        Ok(NewSittings {
            panel: optional_code("/panel", self.panel.as_ref())?,
            days,
            anchor: self.anchor_on,
            starts_at: time("/startTime", self.start_time.as_ref())?,
            ends_at: time("/endTime", self.end_time.as_ref())?,
            capacity: self.capacity,
            slot_minutes: self.slot_minutes,
            sessions: settings(&self.sessions)?,
            chair_role: optional_code("/chairRole", self.chair_role.as_ref())?,
            location: self.location,
            reason: self.reason,
            if_unusual: IfUnusual::sent(self.refuse_if_unusual),
        })
    }
}

fn period(from: NaiveDate, to: NaiveDate) -> Reply<Period> {
    Period::new(from, to).ok_or_else(|| {
        let fault = if from > to {
            let message = "The last day of the period is before its first day.";
            FieldError::body("/to", "out_of_order", message)
        } else {
            let most = Period::MAX_DAYS;
            let message = format!(
                "The last day of the period must be at most {most} days after its first day."
            );
            FieldError::body("/to", "too_long", message)
        };
        Problem::invalid(vec![fault])
    })
}

/// List sittings
///
/// Returns sittings in date order. Sessions and chairs are those of the council's policy when the sitting was created;
/// deadlines are recalculated when it changes.
#[op(get "/v1/councils/{council}/sittings", tag = "Panel", also(503))]
async fn list_sittings(
    who: Authz<scope::PanelRead>,
    query: Query<ListSittings>,
    listing: Listing,
) -> Reply<Page<SittingView>> {
    let after = listing.after::<(NaiveDate, SittingId)>(&query.0)?;
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = SittingFilter {
        from: query.held_from,
        to: query.held_to,
        panel: named.panel("panel", query.panel.as_ref()),
        status: query.status.clone(),
    };
    named.check()?;
    let descending = query.sort.as_deref().is_some_and(|sort| sort.starts_with('-'));
    let (mut found, next) = service::list(&context, filter, descending, after, query.limit).await?;
    let texts = SittingTexts::of(&context).await?;
    found.iter_mut().for_each(|sitting| texts.limit_sitting(sitting));
    add_to_sittings(&context, &mut found).await?;
    let drafts = with_draft(&context, &found).await?;
    listing.page(
        found.iter().map(|sitting| SittingView::new(sitting, &drafts, context.services.today())),
        next,
    )
}

/// Create sittings
///
/// Creates a single sitting, or all dates of the panel's pattern in a period. Sessions, chairs and deadlines come from
/// the council's rulebook. A single sitting that does not fit the pattern is accepted and flagged.
///
/// For a period, dates for which a sitting was already created are left out, even if it was moved or cancelled since, and
/// so are bank holidays if the policy says so. The response lists both, so a request that creates no sittings explains
/// why. If the pattern has no date in the period, the response is 422 with the clauses of the pattern.
///
/// A panel can sit twice on one day if both sittings have a start time and do not overlap; otherwise the response is 409,
/// with the other sitting as `Location`.
#[op(post "/v1/councils/{council}/sittings", tag = "Panel", also(409, 503))]
async fn create_sitting(
    who: Authz<scope::PanelManage>,
    key: Idempotency,
    body: Json<SittingCreate>,
) -> Reply<Created<SittingsMadeView>> {
    let context = who.context()?;
    let (council, today) = (context.caller.council.clone(), context.services.today());
    let answer = move |made: &SittingsMade| {
        let location = match made.made.as_slice() {
            [one] => format!("/v1/councils/{council}/sittings/{}", one.id),
            _ => format!("/v1/councils/{council}/sittings"),
        };
        Ok(Created::new(SittingsMadeView::new(made, today), location, 1))
    };
    let new = body.0.read()?;
    if let Some(own) = who.chairing() {
        own.require_panel(&context.panel(today, new.panel.as_ref().map(|it| it.as_str()))?.code)?;
    }
    let (once, created) = once(&key, &context.caller, answer);
    let made = creation::create(&context, new, once).await;
    created(made.map_err(|error| with_existing_sitting(error, &context.caller))?)
}

/// Converts an error into a problem. If the panel already sits at that time, `Location` names that sitting.
fn with_existing_sitting(error: ServiceError, caller: &Caller) -> Problem {
    let ServiceError::AlreadyExists(Some(id)) = error else { return Problem::from(error) };
    let problem = Problem::new(
        ProblemCode::AlreadyExists,
        "The panel already has a sitting on this date. To hold a second one, give both a start time, and the first an end time, so that they do not overlap.",
    );
    problem.naming(caller, "sittings", Some(id))
}

/// Get a sitting
///
/// Returns the sitting with its attendance, and whether the panel is quorate, with the reasons.
///
/// `quorate` is false if a requirement of the quorum is not met, and null if the answer depends on something that is not
/// recorded.
///
/// Each member counts once, even with several roles or appointments. Several people in the same role each count. A substitute
/// counts in the role of the absent member, unless the rulebook's `substitutes` says otherwise.
///
/// Observers, presenters, support staff and people who sent apologies do not count. Nor does a member who stands down for the
/// booking, or whose term does not include the day. If the rulebook lists the panel's members, a person counts only if their
/// role is under `chair`, `members` or `quorum`.
#[op(get "/v1/councils/{council}/sittings/{sittingId}", tag = "Panel", also(503))]
async fn get_sitting(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
) -> Reply<About<Tagged<SittingDetail>>> {
    let context = who.context()?;
    let mut attended = attendance::of_sitting(&context, path.sitting_id.into()).await?;
    SittingTexts::of(&context).await?.limit_sitting(&mut attended.sitting);
    add_to_sittings(&context, std::slice::from_mut(&mut attended.sitting)).await?;
    SittingDetail::tagged(&context, &attended).await
}

/// Get a sitting's agenda
///
/// Returns the bookings that are listed or decided, in the order of time. Each has the child's name and
/// social worker, and the papers that were received. Those that were removed for late papers are in a list of their own.
///
/// Siblings who are heard together share the papers and forms about their carers only if the carers are the same. If both cases
/// name carers and have none in common, nothing about carers is shared, even with `sameCarers: true`. Equal names are not enough
/// if the placements began on different days, or only one child is with a relative: then give the carers by `person`, or book
/// with `sameCarers`. "Unknown" does not count as a name. If one child has moved since the booking was made, the booking gets the
/// finding `same_carers_unknown`.
///
/// A shared paper still counts if one of the bookings moves. A shared form can set a sibling's facts, but free text, answers
/// about the child and a restricted child's answers are never copied.
#[op(get "/v1/councils/{council}/sittings/{sittingId}/agenda", tag = "Panel", also(503))]
async fn get_agenda(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
) -> Reply<Tagged<Agenda>> {
    agenda(who.context()?, path.sitting_id, &[]).await
}

pub(super) async fn agenda(
    context: permanence_service::CouncilContext,
    id: Uuid,
    warnings: &[Unusual],
) -> Reply<Tagged<Agenda>> {
    let (mut sitting, entries) = lists::agenda(&context, id.into()).await?;
    SittingTexts::of(&context).await?.limit_sitting(&mut sitting);
    add_to_sittings(&context, std::slice::from_mut(&mut sitting)).await?;
    let status = vec![BookingStatus::RemovedFromList];
    let filter = BookingFilter { sitting_id: Some(sitting.id), status, ..BookingFilter::default() };
    let removed = lists::list_as_stored(&context, filter, None, 200);
    let ((removed, _), drafts) =
        try_join(removed, with_draft(&context, std::slice::from_ref(&sitting))).await?;
    let names = Names::load(&context, removed.iter().map(|it| it.booking.case_id), [], []).await?;
    let today = context.services.today();
    let summary = |it: &lists::DatedBooking| {
        BookingSummary::new(&context, it, names.case(it.booking.case_id))
    };
    let offers = BookingOffers::of_agenda(
        &context,
        entries.iter().map(|it| (&it.listed.booking, sitting.held_on)),
    )
    .await?;
    let entry = |item| AgendaEntry::new(&context, item, &sitting, &offers);
    let view = SittingView::new(&sitting, &drafts, today);
    let agenda = Agenda {
        id: view.id,
        etag: view.etag.clone(),
        sitting: view,
        entries: entries.iter().map(entry).collect(),
        removed: removed.iter().map(summary).collect(),
        complete: lists::is_complete(&context, sitting.id).await?,
        warnings: Unusual::views(warnings),
    };
    Ok(Tagged::computed(agenda, sitting.version))
}

/// Get a sitting's agenda as a page
///
/// Returns the agenda as a page to print and to send: the running order with times, children, requests, presenters and
/// papers. It contains only the cases that the caller may see.
#[op(get "/v1/councils/{council}/sittings/{sittingId}/agenda/page", tag = "Panel")]
async fn get_agenda_page(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
) -> Reply<About<Printed>> {
    let context = who.context()?;
    let (sitting, entries) = lists::agenda(&context, path.sitting_id.into()).await?;
    let is_complete = lists::is_complete(&context, sitting.id).await?;
    let name = format!("agenda-{}", sitting.held_on);
    Ok(About::cases(
        entries.iter().map(|item| item.case.id),
        Printed::new(name, agenda_page::agenda(&context, &sitting, &entries, is_complete)?),
    ))
}
