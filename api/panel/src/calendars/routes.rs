//! Calendars for other programs. Permission: `panel.read`. A calendar itself is read by its address, without a token, because
//! calendar programs cannot send one.

use actix_web::body::BoxBody;
use actix_web::http::header::{CACHE_CONTROL, CONTENT_DISPOSITION};
use actix_web::{HttpRequest, HttpResponse, Responder};
use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_core::CouncilCode;
use permanence_http::app::State;
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::openapi::{Answers, Sketch, content};
use permanence_http::outcome::{admits, once};
use permanence_http::problem::Problem;
use permanence_http::values::optional_code;
use permanence_http::{
    Created, ETag, Idempotency, IfMatch, Json, Listing, Operations, Page, Path, Query, Reply,
    Routes, Tagged,
};
use serde_json::Value;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{ObjectBuilder, Schema, SchemaType, Type};
use uuid::Uuid;

use super::record::CalendarFeed;
use super::service;
use super::service::{NewFeed, WithKey};
use crate::people::service::PersonKey;

const ICALENDAR: &str = "text/calendar";

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_calendar_feeds)
        .add(create_calendar_feed)
        .add(revoke_calendar_feed)
        .add(get_calendar);
}

/// Path of a calendar feed.
#[dto(path)]
pub struct CalendarFeedPath {
    /// Id of the calendar feed.
    pub feed_id: Uuid,
}

/// Address of a calendar.
#[dto(path)]
pub struct CalendarPath {
    /// Council code.
    #[rule(len(1, 80))]
    #[schema(example = "anytown")]
    pub council: String,
    /// The key in the address of the calendar.
    #[rule(len(1, 100))]
    #[schema(example = "q83vEjRWeJCrze8SNFZ4kKvN7xI0VniQ")]
    pub calendar_key: String,
}

/// Paging of the list of calendar feeds.
#[dto(query, paged)]
pub struct ListCalendarFeeds {}

/// A new calendar feed: of a panel, or of a person.
#[dto(input)]
pub struct CalendarFeedCreate {
    /// Panel whose sittings and deadlines it has.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_panel")]
    pub panel: Option<String>,
    /// Person whose sittings, cases and tasks it has. Default: the caller.
    #[schema(example = json!(null))]
    pub person_id: Option<Uuid>,
    /// What it is for.
    #[rule(len(1, 200))]
    #[schema(example = "Shared calendar of the panel.")]
    pub description: Option<String>,
}

/// A calendar feed.
#[dto(from(feed: &CalendarFeed))]
pub struct CalendarFeedView {
    /// Unique id.
    pub id: Uuid,
    /// Panel whose sittings and deadlines it has.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_panel")]
    #[value(feed.of.panel())]
    pub panel: Option<String>,
    /// Person whose sittings, cases and tasks it has.
    #[value(feed.of.person().map(Uuid::from))]
    pub person_id: Option<Uuid>,
    /// What it is for.
    #[rule(len(1, 200))]
    #[schema(example = "Shared calendar of the panel.")]
    pub description: Option<String>,
    /// The caller who created it, by the `sub` claim of their token.
    #[rule(len(1, 255))]
    #[schema(example = "sw-104")]
    pub created_by: String,
    /// Time from which the address no longer works.
    pub revoked_at: Option<DateTime<Utc>>,
    /// Version, to send as `If-Match` when revoking the address.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(feed.version).as_str().to_owned())]
    pub etag: String,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["revokeCalendarFeed"]))]
    #[value(Operations::of([("revokeCalendarFeed", Right::PanelRead, feed.revoked_at.is_none())]))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
}

/// A new calendar feed with its address. The address is returned only here.
#[dto]
pub struct CalendarAddressView {
    /// Id of the calendar feed.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The calendar feed.
    pub feed: CalendarFeedView,
    /// Path of the calendar on this server. Everybody who knows it can read the calendar.
    #[rule(len(1, 500))]
    #[schema(
        format = "uri-reference",
        example = "/v1/councils/anytown/calendars/q83vEjRWeJCrze8SNFZ4kKvN7xI0VniQ/calendar.ics"
    )]
    pub path: String,
}

/// List calendar feeds
///
/// Returns the calendar feeds that the caller created, oldest first; all of them for callers who manage panels.
#[op(get "/v1/councils/{council}/calendar-feeds", tag = "Integration")]
async fn list_calendar_feeds(
    who: Authz<scope::PanelRead>,
    query: Query<ListCalendarFeeds>,
    listing: Listing,
) -> Reply<Page<CalendarFeedView>> {
    let after = listing.after(&query.0)?;
    let (found, next) = service::list(&who.context()?, after, query.limit).await?;
    listing.page(found.iter().map(CalendarFeedView::from), next)
}

/// Create a calendar feed
///
/// Returns the address of a calendar in iCalendar format, to which Outlook and other programs can subscribe. The calendar of a
/// panel has its sittings and their deadlines; that of a person has the sittings of their panels, the slots of their cases with
/// the deadlines for their papers, and their tasks, without the cases that are hidden from that person or from the caller. It
/// ends when the person leaves. Cancelled entries stay, marked in their titles. None of them names a child.
///
/// The address also stops working when its creator has left (`leftOn` in their person record). A person's calendar names a task
/// only if the person is among the people of its case. Otherwise the day has the entry "Due: see your tasks".
#[op(post "/v1/councils/{council}/calendar-feeds", tag = "Integration")]
async fn create_calendar_feed(
    who: Authz<scope::PanelRead>,
    key: Idempotency,
    body: Json<CalendarFeedCreate>,
) -> Reply<Created<CalendarAddressView>> {
    let context = who.context()?;
    let council = context.caller.council.clone();
    let answer = move |made: &WithKey| {
        let path = format!("/v1/councils/{council}/calendars/{}/calendar.ics", made.key);
        let feed = CalendarFeedView::from(&made.feed);
        let view =
            CalendarAddressView { id: feed.id, etag: feed.etag.clone(), feed, path: path.clone() };
        Ok(Created::new(view, path, made.feed.version))
    };
    let new = NewFeed {
        panel: optional_code("/panel", body.panel.as_ref())?,
        person: body.person_id.map(|id| PersonKey::Id(id.into())),
        description: body.description.clone(),
    };
    let (once, created) = once(&key, &context.caller, answer);
    created(service::create(&context, new, once).await?)
}

/// Revoke a calendar feed
///
/// Its address no longer works, for example because it got into the wrong hands.
#[op(post "/v1/councils/{council}/calendar-feeds/{feedId}/revocation", tag = "Integration", also(409))]
async fn revoke_calendar_feed(
    who: Authz<scope::PanelRead>,
    path: Path<CalendarFeedPath>,
    version: IfMatch,
) -> Reply<Tagged<CalendarFeedView>> {
    let (context, id) = (who.context()?, path.feed_id.into());
    let feed = service::revoke(&context, id, admits(version)).await?;
    Ok(Tagged::new(CalendarFeedView::from(&feed), feed.version))
}

/// Get a calendar
///
/// Returns the sittings and due dates of a calendar feed in iCalendar format. The address itself gives access, because calendar
/// programs cannot send a token.
///
/// Cancelled entries stay for a year, and a moved entry keeps its `UID`. A booking on a waiting list is marked "Not confirmed".
/// After a change of the rulebook, a sitting's deadlines in the calendar change when that sitting is next updated.
#[op(get "/v1/councils/{council}/calendars/{calendarKey}/calendar.ics", tag = "Integration", public)]
async fn get_calendar(path: Path<CalendarPath>, state: State) -> Reply<ICalendar> {
    let council = CouncilCode::new(path.council.as_str()).map_err(|_| Problem::not_found())?;
    Ok(ICalendar(service::read(&state.services, &council, &path.calendar_key).await?))
}

/// A 200 response with an iCalendar body.
struct ICalendar(String);

impl Responder for ICalendar {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        HttpResponse::Ok()
            .content_type("text/calendar; charset=utf-8")
            .insert_header((CACHE_CONTROL, "private, max-age=300"))
            .insert_header((CONTENT_DISPOSITION, "attachment; filename=\"calendar.ics\""))
            .body(self.0)
    }
}

// The request has no token, so the router cannot audit it. The service itself records which cases the calendar reads.
permanence_http::names_no_case!(ICalendar);

impl Answers for ICalendar {
    const PRODUCES: &'static [&'static str] = &[ICALENDAR];

    fn describe(sketch: &mut Sketch) {
        let schema = ObjectBuilder::new().schema_type(SchemaType::Type(Type::String)).build();
        let example = Value::from("BEGIN:VCALENDAR\r\n");
        let body = content(RefOr::T(Schema::Object(schema)), example);
        sketch.answer_with(200, "The calendar.", &[], ICALENDAR, body);
    }
}
