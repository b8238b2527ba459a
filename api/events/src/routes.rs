//! The feed of changes for other systems, as CloudEvents. Permission: `events.read`.

use permanence_api_macros::{dto, op};
use permanence_core::rejection::with_choices;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::{FieldError, Problem, ProblemCode, RequestPart};
use permanence_http::{Listing, Page, Query, Reply, Routes};
use permanence_service::audit::{kinds, service};
use permanence_store::audit::AuditFilter;
use uuid::Uuid;

use crate::service::can_continue;
use crate::views::EventView;

pub fn configure(routes: &mut Routes) {
    routes.add(list_events).describe(crate::views_description::add);
}

/// Filters of the feed.
#[dto(query, paged)]
pub struct ListEvents {
    /// Only events after this one: the `sequence` of the last event that the client has processed. With 0, which is the default,
    /// the feed begins with the first event.
    #[serde(default)]
    #[rule(range(0, 9_007_199_254_740_991_i64))]
    #[schema(default = 0, example = 0)]
    pub since: i64,
    /// Only events of this case and its records.
    pub case_id: Option<Uuid>,
    /// Only events of these types of record. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["decision"]))]
    pub record_kind: Vec<String>,
    /// Whether to leave out the changes that the caller made.
    #[serde(default)]
    #[schema(example = false)]
    pub by_others: bool,
}

/// List changes as events
///
/// Returns every change to the council's records in its order, oldest first, as CloudEvents. They contain ids and types only; read
/// `data.path` for the content. Changes are never missing and never appear later between others, so a client that stores the
/// `sequence` of its last event can continue after it at any time, or begin again with the first.
///
/// After a restore or a failover of the database the feed continues with `permanence.recovery.created`, at a much higher
/// `sequence`. A position that the feed has not reached returns 400 with the error `unknown_position`.
///
/// A page can be shorter than the limit, or empty, and still have a next page.
///
/// Merging two cases gives two events for each moved record, one under each `caseId`. The earlier events of a removed record
/// leave the list. The withdrawal of a decision is a `permanence.decision.changed` whose `data.operation` is `withdrawDecision`
/// or `correctDecision`.
#[op(get "/v1/councils/{council}/events", tag = "Integration")]
async fn list_events(
    who: Authz<scope::EventsRead>,
    query: Query<ListEvents>,
    listing: Listing,
) -> Reply<Page<EventView>> {
    let after: Option<i64> = listing.after(&query.0)?;
    let filter = AuditFilter { case_id: query.case_id.map(Into::into), ..AuditFilter::default() };
    let (caller, after) = (who.caller(), after.unwrap_or(query.since));
    if !can_continue(who.services(), &caller, after).await? {
        return Err(unknown_position());
    }
    if !query.record_kind.iter().all(|kind| kinds::in_feed().any(|(known, _)| known == kind)) {
        let known = kinds::in_feed().map(|(kind, _)| kind);
        let message = with_choices("The feed has no type of record with this name.", known);
        return Err(Problem::bad_query("/recordKind", "unknown_code", &message));
    }
    let (mut events, next) =
        service::changes(who.services(), &caller, filter, after, query.limit).await?;
    events
        .retain(|it| query.record_kind.is_empty() || query.record_kind.contains(&it.subject_kind));
    events.retain(|it| !query.by_others || it.actor.id != caller.actor.id);
    listing.page(events.into_iter().map(|event| EventView::new(&caller.council, event)), next)
}

fn unknown_position() -> Problem {
    let cause = "The feed does not have this position: it comes from another copy of the database.";
    Problem::new(
        ProblemCode::BadQuery,
        "Start again with `since=0`, and read again the records that you keep.",
    )
    .with([FieldError::at(RequestPart::Query, "/since", "unknown_position", cause)])
}
