//! The minutes of sittings. Permissions: `panel.read` and `panel.record`, within the caller's scope; privileged text is for
//! the readers whom the policy names, or else requires `minutes.privileged.read`.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Scope, scope};
use permanence_http::clearing::Members;
use permanence_http::outcome::{admits, once};
use permanence_http::problem::Problem;
use permanence_http::{
    About, Changes, Clearable, Created, ETag, Idempotency, IfMatch, Json, Listing, Page, Patch,
    Path, Printed, Query, Reply, Routes, Tagged,
};
use permanence_service::CouncilContext;
use permanence_service::ServiceError;
use permanence_store::CaseScope;
use uuid::Uuid;

use super::record::MinutesStatus;
use super::service::{ItemChanges, MinutesChanges, MinutesForCaller};
use super::views::{MinutesSummary, MinutesView};
use super::{page, service};
use crate::legal_advice::service::add_to_minutes;
use crate::offers::minutes::{checks, of_draft};
use crate::posts::views::privilege;
use crate::sittings::routes::SittingPath;
use crate::sittings::service::get as sitting;

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_minutes)
        .add(draft_minutes)
        .add(get_minutes)
        .add(update_minutes)
        .add(get_minutes_page);
}

/// Path of minutes.
#[dto(path)]
pub struct MinutesPath {
    /// Id of the minutes.
    pub minutes_id: Uuid,
}

/// Page of a list of minutes.
#[dto(query, paged)]
pub struct ListMinutes {}

/// Part of minutes to print.
#[dto(code)]
pub enum MinutesPart {
    /// Everything but restricted cases and privileged text.
    Main,
    /// Restricted cases and privileged text, as far as the caller may see them.
    Restricted,
}

/// Which part of the minutes to print.
#[dto(query)]
pub struct GetMinutesPage {
    /// Part to print. Default: `main`.
    pub part: Option<MinutesPart>,
    /// Id of a case. Returns only the minutes on this child, to file on the child's record.
    pub case_id: Option<Uuid>,
}

/// Which cases of the minutes to return.
#[dto(query)]
pub struct GetMinutes {
    /// Id of a case. Returns only the minutes on this child, to file on the child's record.
    pub case_id: Option<Uuid>,
}

/// New minutes.
#[dto(input)]
pub struct MinutesDraft {
    /// Reason for a corrected revision. Required if the chair has approved minutes of this sitting.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    pub reason: Option<String>,
}

/// Changes to a draft of minutes.
#[dto(input)]
pub struct MinutesUpdate {
    /// What was said before the first case.
    #[rule(len(1, 20000))]
    #[schema(example = "The minutes of the last meeting were agreed.")]
    pub opening: Patch<String>,
    /// What was said after the last case.
    #[rule(len(1, 20000))]
    #[schema(example = "The next meeting is on 29 April.")]
    pub closing: Patch<String>,
    /// Changes to cases. Cases that are not named keep their text.
    #[serde(default)]
    #[rule(items(0, 500), nested)]
    #[schema(example = json!([]))]
    pub entries: Vec<MinutesItemUpdate>,
    /// Has no effect: a draft always has the attendance, decisions and actions of the records.
    #[schema(example = false)]
    pub refresh: Option<bool>,
    /// Names of the fields to clear, such as `closing`, or `entries/0/discussion` for the first entry of this request.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
}

impl Clearable for MinutesUpdate {
    const MEMBERS: Members = Members {
        clearable: &["/opening", "/closing", "/entries/*/discussion", "/entries/*/privileged"],
        generated: &["/opening", "/closing", "/refresh"],
        ..Members::NONE
    };
}

/// Changes to the text on one case.
#[dto(both)]
pub struct MinutesItemUpdate {
    /// Id of the booking.
    pub booking_id: Uuid,
    /// What was said.
    #[rule(len(1, 20000))]
    #[schema(example = "The social worker presented the plan.")]
    pub discussion: Patch<String>,
    /// Legally privileged text. Only callers who may read it can change it.
    #[rule(len(1, 20000))]
    #[schema(example = json!(null))]
    pub privileged: Patch<String>,
    /// Whether `discussion` is also for the siblings who are heard together with the child. A sibling's own text is never replaced.
    /// Default: it is for those who have no text yet.
    #[schema(example = true)]
    pub for_siblings: Option<bool>,
}

/// The cases whose privileged text the caller may read.
pub(super) async fn privileged<S: Scope>(who: &Authz<S>) -> Reply<Option<CaseScope>> {
    Ok(privilege(who).await?.scope)
}

/// The response for minutes, with their version.
pub(super) async fn tagged(
    context: &CouncilContext,
    found: &MinutesForCaller,
) -> Tagged<MinutesView> {
    let checks = Box::pin(checks(context, &found.shown.minutes)).await;
    let view = MinutesView::checked(context, found, checks);
    let tag = found.tag(ETag::computed(found.shown.minutes.version, &view));
    Tagged::with_tag(view, tag)
}

/// List the minutes of a sitting
///
/// Returns every revision, the first one first. The last one applies; `getMinutes` returns its content.
#[op(get "/v1/councils/{council}/sittings/{sittingId}/minutes", tag = "Panel")]
async fn list_minutes(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
    query: Query<ListMinutes>,
    listing: Listing,
) -> Reply<Page<MinutesSummary>> {
    let after: Option<i64> = listing.after(&query.0)?;
    let context = who.context()?;
    let found = service::list(&context, path.sitting_id.into()).await?;
    let has_draft = found.iter().any(|one| one.status == MinutesStatus::Draft);
    let rest = found.iter().filter(|one| after.is_none_or(|after| one.revision > after));
    let mut views = Vec::new();
    for one in rest {
        let mut view = MinutesSummary::new(one, false, has_draft);
        view.operations.require(checks(&context, one).await);
        views.push(view);
    }
    listing.keyed(views, query.limit, |view| view.revision)
}

/// Draft the minutes of a sitting
///
/// Creates a draft, which always shows the recorded attendance, apologies, interests, decisions and actions. Add the discussion
/// with `updateMinutes`. If the chair has approved minutes of the sitting, this drafts a corrected revision, which replaces them
/// once it is approved.
///
/// The draft leaves out the legal advice, and any case that was closed before the panel reached it. A corrected revision goes
/// to everyone who had the earlier one.
///
/// Three tasks follow in turn: the `record` with the code `minutes` (send the draft to the chair), the `action`
/// `approve_minutes`, and the `distribution` with the code `minutes`. Each is due when the policy says, or else after two
/// weeks. If mail is set up, the server sends the draft to the chair on the day after its last change.
#[op(post "/v1/councils/{council}/sittings/{sittingId}/minutes", tag = "Panel", also(409, 503))]
async fn draft_minutes(
    who: Authz<scope::PanelRecord>,
    path: Path<SittingPath>,
    key: Idempotency,
    body: Json<MinutesDraft>,
) -> Reply<Created<MinutesView>> {
    let context = who.context()?;
    let council = context.caller.council.clone();
    let checks = of_draft(&context, path.sitting_id.into()).await;
    let own = context.clone();
    let answer = move |found: &MinutesForCaller| {
        let location = format!("/v1/councils/{council}/minutes/{}", found.shown.minutes.id);
        Ok(Created::new(
            MinutesView::checked(&own, found, checks.clone()),
            location,
            found.shown.minutes.version,
        ))
    };
    let (once, created) = once(&key, &context.caller, answer);
    let privileged = privileged(&who).await?;
    let (id, reason) = (path.sitting_id.into(), body.0.reason);
    match service::draft(&context, id, reason, privileged, once).await {
        Err(error @ ServiceError::Conflict(_)) => {
            let all = service::list(&context, id).await.unwrap_or_default();
            let draft = all.iter().find(|it| it.status == MinutesStatus::Draft);
            Err(Problem::from(error).naming(&context.caller, "minutes", draft.map(|it| it.id)))
        }
        made => created(made?),
    }
}

/// Get minutes
///
/// Returns the minutes with the cases that the caller may see. Privileged text is null unless the council's policy lets
/// the caller read it; if the policy is silent, it needs the permission `minutes.privileged.read`.
#[op(get "/v1/councils/{council}/minutes/{minutesId}", tag = "Panel")]
async fn get_minutes(
    who: Authz<scope::PanelRead>,
    path: Path<MinutesPath>,
    query: Query<GetMinutes>,
) -> Reply<About<Tagged<MinutesView>>> {
    let privileged = privileged(&who).await?;
    let id = path.minutes_id.into();
    let mut found = service::get(&who.context()?, id, privileged).await?;
    let all = || found.shown.minutes.content.items.iter().map(|it| it.case_id).collect();
    let cases = found.shown.with_siblings(&query.case_id.map_or_else(all, |id| vec![id.into()]));
    found.shown = found.shown.only(query.case_id.map(Into::into))?;
    Ok(About::cases(cases, tagged(&who.context()?, &found).await))
}

/// Update minutes
///
/// Changes the typed text of a draft. Absent fields keep their value, null removes it.
///
/// Legally privileged text is kept out of the audit log, because auditors can read the log. Siblings who are heard together share
/// a discussion, unless it was typed for a restricted child. If one of the siblings is hidden from a reader, that reader gets a
/// note in place of the discussion.
#[op(patch "/v1/councils/{council}/minutes/{minutesId}", tag = "Panel", also(409, 503))]
async fn update_minutes(
    who: Authz<scope::PanelRecord>,
    path: Path<MinutesPath>,
    version: IfMatch,
    body: Changes<MinutesUpdate>,
) -> Reply<Tagged<MinutesView>> {
    let (context, id) = (who.context()?, path.minutes_id.into());
    let privileged = privileged(&who).await?;
    let body = body.0;
    let for_siblings = body.entries.iter().map(|item| item.for_siblings).collect();
    let items = body.entries.into_iter().map(|item| ItemChanges {
        booking_id: item.booking_id.into(),
        discussion: item.discussion.into_change(),
        privileged: item.privileged.into_change(),
    });
    let changes = MinutesChanges {
        items: items.collect(),
        opening: body.opening.into_change(),
        closing: body.closing.into_change(),
        refresh: false,
    };
    let changed = service::update(&context, id, admits(version), changes, for_siblings, privileged);
    Ok(tagged(&context, &changed.await?).await)
}

/// Get minutes as a page
///
/// Returns the minutes as a page to print and to send. Restricted cases and privileged text are separate: `part=restricted`
/// returns them, as far as the caller may see them. With `caseId` the page has only that child, also if the case is restricted.
#[op(get "/v1/councils/{council}/minutes/{minutesId}/page", tag = "Panel")]
async fn get_minutes_page(
    who: Authz<scope::PanelRead>,
    path: Path<MinutesPath>,
    query: Query<GetMinutesPage>,
) -> Reply<About<Printed>> {
    let context = who.context()?;
    let restricted = matches!(query.part, Some(MinutesPart::Restricted));
    let privileged = privileged(&who).await?.filter(|_| restricted);
    let found = service::get(&context, path.minutes_id.into(), privileged.clone()).await?;
    let whole = found.shown.clone();
    let mut shown = found.shown.only(query.case_id.map(Into::into))?;
    let is_extract = query.case_id.is_some();
    if is_extract && !restricted {
        // The extract goes on the record of this child alone, so a restricted case need not be kept apart.
        shown.restricted.clear();
    }
    add_to_minutes(&context, privileged.as_ref(), &mut shown).await?;
    let sitting = sitting(&context, shown.minutes.sitting_id).await?;
    let part = if restricted { "-restricted" } else { "" };
    // Each extract gets its own file name, so that it is not put on the wrong child's record.
    let extract = shown.minutes.content.items.first().filter(|_| is_extract).map(|item| {
        let number = item.number.map(|it| format!("-item-{it}")).unwrap_or_default();
        let revision = Some(shown.minutes.revision).filter(|it| *it > 1);
        let revision = revision.map(|it| format!("-revision-{it}")).unwrap_or_default();
        format!("{number}-{}{revision}", item.reference)
    });
    let name = format!("minutes-{}{part}{}", sitting.held_on, extract.unwrap_or_default());
    let document =
        page::minutes(&context, &sitting, &shown, found.is_complete, restricted, is_extract)?;
    let cases: Vec<_> = page::items(&shown, restricted).map(|item| item.case_id).collect();
    Ok(About::cases(whole.with_siblings(&cases), Printed::new(name, document)))
}
