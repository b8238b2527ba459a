//! Creating and revoking calendar feeds, and reading a calendar by its address.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use permanence_core::{Code, CouncilCode};
use permanence_service::rights::Right;
use permanence_service::{
    Admits, Caller, CouncilContext, Creation, Idempotent, ServiceError, Services, audited, current,
};
use permanence_store::ids::CalendarFeedId;
use permanence_store::{CaseScope, Conn, StoreError};
use sha2::{Digest as _, Sha256};

use super::content;
use super::record::{CalendarFeed, CalendarOf};
use super::store::{calendar_feed_find, calendar_feed_get, calendar_feed_list};
use crate::people::service::{PersonKey, find};
use crate::people::store::person_list_known;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewFeed {
    /// The panel whose sittings the calendar shows.
    pub panel: Option<Code>,
    /// The person whose dates the calendar shows. Default: the caller.
    pub person: Option<PersonKey>,
    pub description: Option<String>,
}

/// A new feed with the secret key of its address. The key is returned only once, on creation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithKey {
    pub feed: CalendarFeed,
    pub key: String,
}

/// Creates a calendar feed.
///
/// # Errors
/// [`ServiceError::Invalid`] if the panel or the person does not exist, or if the person is another one and the caller does not
/// manage the panel, or if the person has left.
pub async fn create(
    context: &CouncilContext,
    new: NewFeed,
    once: Idempotent<WithKey>,
) -> Result<Creation<WithKey>, ServiceError> {
    let mut random = [0; 24];
    aws_lc_rs::rand::fill(&mut random)
        .map_err(|_| StoreError::unavailable("the system has no random numbers"))?;
    let key = URL_SAFE_NO_PAD.encode(random);
    let of = whose(context, &new).await;
    let (work, description) = (context.work(), new.description);
    work.create(once.with_secret(&context.services.secrets), async move |unit| {
        let feed = CalendarFeed {
            id: CalendarFeedId::generate(),
            key_hash: hash(&key),
            of: of?,
            description,
            created_by: unit.caller.actor.id.clone(),
            revoked_at: None,
            version: 1,
            created_at: unit.now,
            updated_at: unit.now,
        };
        unit.create(&feed, None).await?;
        Ok(WithKey { feed, key })
    })
    .await
}

async fn whose(context: &CouncilContext, new: &NewFeed) -> Result<CalendarOf, ServiceError> {
    if let Some(panel) = &new.panel {
        let today = context.services.today();
        return Ok(CalendarOf::Panel(context.panel(today, Some(panel.as_str()))?.code.clone()));
    }
    let me = &context.caller.actor.id;
    let named = new.person.clone().unwrap_or_else(|| PersonKey::Reference(me.clone()));
    let person = find(context, named, "/personId").await?;
    let is_own = person.reference.as_ref() == Some(me);
    if !is_own && !context.caller.rights.has(Right::PanelManage) {
        let message = "Only those who manage panels can create calendars of others.";
        return Err(ServiceError::invalid("/personId", "not_yourself", message));
    }
    if person.has_left(context.services.today()) {
        let message = "This person has left, so their calendar would not work.";
        return Err(ServiceError::invalid("/personId", "has_left", message));
    }
    Ok(CalendarOf::Person(person.id))
}

fn hash(key: &str) -> Vec<u8> {
    Sha256::digest(key.as_bytes()).to_vec()
}

/// Lists calendar feeds: all for callers who manage panels, their own for others. Also returns the cursor of the next page.
pub async fn list(
    context: &CouncilContext,
    after: Option<CalendarFeedId>,
    limit: u16,
) -> Result<(Vec<CalendarFeed>, Option<CalendarFeedId>), ServiceError> {
    let key = |feed: &CalendarFeed| feed.id;
    let page = context.work().page(limit, key, async move |conn, caller, rows| {
        let own = (!caller.rights.has(Right::PanelManage)).then_some(caller.actor.id.as_str());
        calendar_feed_list(conn, &caller.council, own, after, rows).await
    });
    page.await
}

/// Revokes a calendar feed, so that its address stops working.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it has already ended.
pub async fn revoke(
    context: &CouncilContext,
    id: CalendarFeedId,
    admits: Admits,
) -> Result<CalendarFeed, ServiceError> {
    let work = context.work();
    let revoked = work.write(async move |unit| {
        let found = calendar_feed_get(unit.tx, unit.council, id).await?;
        let manages = unit.caller.rights.has(Right::PanelManage);
        let found = found.filter(|feed| manages || feed.created_by == unit.caller.actor.id);
        let mut feed = current(found, &admits)?;
        if feed.revoked_at.is_some() {
            return Err(ServiceError::Conflict("The address no longer works.".into()));
        }
        feed.revoked_at = Some(unit.now);
        unit.update(feed, None).await
    });
    let feed = revoked.await?;
    super::revoked::log(&context.services, &context.caller.council, id).await;
    Ok(feed)
}

/// Writes the calendar with this key in its address.
///
/// # Errors
/// [`ServiceError::NotFound`] if there is none, its address was revoked, or its person or its creator has left.
pub async fn read(
    services: &Services,
    council: &CouncilCode,
    key: &str,
) -> Result<String, ServiceError> {
    let key_hash = hash(key);
    let read = async |conn: &mut Conn| calendar_feed_find(conn, council, &key_hash).await;
    let feed = services.store.read::<_, StoreError, _>(read).await?;
    let feed = feed.filter(|feed| feed.revoked_at.is_none()).ok_or(ServiceError::NotFound)?;
    let creator = [feed.created_by.clone()];
    let read = async |conn: &mut Conn| person_list_known(conn, council, &[], &creator).await;
    let known = services.store.read::<_, StoreError, _>(read).await?;
    if known.iter().any(|person| person.has_left(services.today())) {
        return Err(ServiceError::NotFound);
    }
    let owner = Caller::of_background(council, &feed.created_by, "getCalendar");
    let caller = Caller { scope: CaseScope::default(), ..owner };
    content::write(&services.context(caller)?, &feed.of).await
}

audited!(CalendarFeed as CALENDAR_FEED);
