//! Brings items up to date before they are used; see [`due`](super::due).

use std::collections::{BTreeSet, HashMap};
use std::sync::{Mutex, PoisonError};

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_core::evaluation::FollowUpKind;
use permanence_core::panel::Due;
use permanence_core::rulebook::Policy;
use permanence_service::board::Mark;
use permanence_service::store::changes_since;
use permanence_service::{Caller, CouncilContext, ServiceError, Services};
use permanence_store::ids::{BookingId, CaseId};
use permanence_store::{CaseScope, Conn, Tx};

use super::due::{assess, carry_out_in_txn};
use super::item::{Item, item_load};
use super::judgement::Judgement;
use super::record::{Booking, BookingFilter};
use super::store::{Placed, booking_get, booking_list_placed};
use crate::follow_ups::overdue::notify;
use crate::follow_ups::record::FollowUpFilter;
use crate::sittings::store::sitting_lock_in_txn;

const LOG_TARGET: &str = "permanence_api::panel::bookings::settle";

/// Number of bookings read at a time.
const PAGE: i64 = 200;

/// Versions of undecided bookings on past sittings for which nothing was due. The passing of time changes nothing for them
/// any more, so they are not assessed for every list.
static FINAL: Mutex<BTreeSet<Version>> = Mutex::new(BTreeSet::new());

/// A version of a booking. It includes the time, because a failover can lose a version, whose number is then used again.
type Version = (BookingId, i64, DateTime<Utc>);

/// Number of versions that are kept.
const MAX_FINAL: usize = 100_000;

/// Which work is done for a list of items.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Work {
    /// Only what changes the status of items.
    Status,
    /// Also notices.
    All,
}

/// What was done for a list of items.
#[derive(Debug, Default)]
pub struct Done {
    /// Codes of the new notices, one for each item; without those about a removal.
    pub notices: Vec<Code>,
    /// Number of items that came off the list.
    pub removals: usize,
    /// Number of items that were left out because of a concurrent change, or because their facts cannot be read.
    pub left: usize,
}

/// Does the due work of one item. Returns its current state, with the policy's assessment if the item is active.
pub(crate) async fn settled(
    context: &CouncilContext,
    item: Item,
) -> Result<(Item, Option<Judgement>), ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    if !may_be_due(
        policy,
        &item.booking,
        (item.sitting.panel.as_str(), item.sitting.held_on),
        today,
        Work::All,
    ) {
        return Ok((item, None));
    }
    let (judgement, due) = assess(context, &item, today).await?;
    if due.is_empty() {
        return Ok((item, Some(judgement)));
    }
    match carry_out(context, &item, due).await {
        // Another request changed the item; what it left is read below.
        Ok(_) | Err(ServiceError::Stale) => {}
        Err(other) => return Err(other),
    }
    Ok((load(context, item.booking.id, &context.caller.scope).await?, None))
}

/// Does the due work of all items to which a filter applies.
///
/// # Errors
/// If the council's policy returns no answer or the database fails.
pub async fn settle(
    context: &CouncilContext,
    filter: &BookingFilter,
    as_of: NaiveDate,
    work: Work,
) -> Result<Done, ServiceError> {
    let mut done = Done::default();
    let policy = context.policy(as_of)?;
    let has_rules = removes(policy) || (work == Work::All && notifies(policy));
    if !has_rules {
        return Ok(done);
    }
    let mut after: Option<BookingId> = None;
    let memory = Memory::of(context, as_of).await?;
    loop {
        let (council, filter) = (context.caller.council.clone(), filter.clone());
        let page = context
            .services
            .store
            .list(async move |conn: &mut Conn| {
                booking_list_placed(conn, &council, &filter, after, PAGE).await
            })
            .await?;
        let mut known = memory.find(page.iter().map(|placed| placed.booking.case_id));
        let full = i64::try_from(page.len()).is_ok_and(|count| count == PAGE);
        after = page.last().map(|placed| placed.booking.id);
        for Placed { booking, panel, held_on } in page {
            let version = (booking.id, booking.version, booking.updated_at);
            let settled = known.entry(booking.case_id).or_default();
            if !may_be_due(policy, &booking, (&panel, held_on), as_of, work)
                || settled.contains(&booking.id)
                || is_final(version)
            {
                continue;
            }
            let nothing = one(context, booking.id, as_of, &mut done).await?;
            if nothing {
                settled.push(booking.id);
            }
            if nothing && held_on < as_of && as_of == context.services.today() {
                keep_final(version);
            }
        }
        memory.keep(known);
        if !full {
            return Ok(done);
        }
    }
}

/// The bookings for which nothing is due as of a day. Lists are requested again and again, and the policy would have to assess
/// every active booking each time.
struct Memory<'a> {
    context: &'a CouncilContext,
    as_of: NaiveDate,
    /// The state of the records; `None` for another day than today, for which nothing is kept.
    mark: Option<Mark>,
}

impl<'a> Memory<'a> {
    async fn of(context: &'a CouncilContext, as_of: NaiveDate) -> Result<Self, ServiceError> {
        let services = &context.services;
        if as_of != services.today() {
            return Ok(Self { context, as_of, mark: None });
        }
        let council = context.caller.council.clone();
        let since = services.settled.seq(&council, as_of);
        let read = async move |conn: &mut Conn| changes_since(conn, &council, since, &[]).await;
        Ok(Self { context, as_of, mark: Some(services.store.list(read).await?) })
    }

    fn find(&self, cases: impl Iterator<Item = CaseId>) -> HashMap<CaseId, Vec<BookingId>> {
        let Some(mark) = &self.mark else { return HashMap::new() };
        let cases: Vec<CaseId> = cases.collect();
        let (memory, council) = (&self.context.services.settled, &self.context.caller.council);
        let known = memory.find(council, self.as_of, mark, cases.iter().copied());
        cases.into_iter().zip(known).filter_map(|(id, known)| Some((id, known?))).collect()
    }

    fn keep(&self, known: HashMap<CaseId, Vec<BookingId>>) {
        if let Some(mark) = &self.mark {
            let (memory, council) = (&self.context.services.settled, &self.context.caller.council);
            memory.keep(council, self.as_of, mark, known.into_iter());
        }
    }
}

/// Brings the status of the bookings of one case or of all cases up to date, because facts about children follow from it.
///
/// # Errors
/// If the council's policy returns no answer or the database fails.
pub async fn settle_status(
    services: &Services,
    caller: &Caller,
    case_id: Option<CaseId>,
) -> Result<(), ServiceError> {
    let bookings = BookingFilter { case_id, ..BookingFilter::default() };
    let context = context(services, caller)?;
    settle(&context, &bookings, services.today(), Work::Status).await.map(drop)
}

fn context(services: &Services, caller: &Caller) -> Result<CouncilContext, ServiceError> {
    let council = services.council(caller)?.clone();
    Ok(CouncilContext { services: services.clone(), caller: caller.clone(), council })
}

/// Does the due work of a case, so that its history does not depend on when the jobs ran.
///
/// # Errors
/// If the council's policy returns no answer or the database fails.
pub async fn settle_case(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
) -> Result<(), ServiceError> {
    let context = context(services, caller)?;
    let (today, case_id) = (services.today(), Some(case_id));
    let bookings = BookingFilter { case_id, ..BookingFilter::default() };
    settle(&context, &bookings, today, Work::All).await?;
    let follow_ups = FollowUpFilter { case_id, ..FollowUpFilter::default() };
    notify(&context, &follow_ups, today).await.map(drop)
}

/// Whether nothing more can become due for this version of a booking.
fn is_final(version: Version) -> bool {
    FINAL.lock().unwrap_or_else(PoisonError::into_inner).contains(&version)
}

fn keep_final(version: Version) {
    let mut all = FINAL.lock().unwrap_or_else(PoisonError::into_inner);
    if all.len() >= MAX_FINAL {
        all.clear();
    }
    all.insert(version);
}

/// Does the due work of one item. Returns whether there was none.
async fn one(
    context: &CouncilContext,
    id: BookingId,
    as_of: NaiveDate,
    done: &mut Done,
) -> Result<bool, ServiceError> {
    let worked = async {
        let item = load(context, id, &CaseScope::all()).await?;
        let (_, mut due) = assess(context, &item, as_of).await?;
        if as_of < context.services.today() {
            due = due.at_an_earlier_date();
        }
        if due.is_empty() {
            return Ok(None);
        }
        Ok(Some(carry_out(context, &item, due).await?))
    };
    match worked.await {
        Ok(None) => return Ok(true),
        Ok(Some((removed, notices))) => {
            done.removals += usize::from(removed);
            done.notices.extend(notices);
        }
        // A case whose facts cannot be read must not keep others from being listed.
        Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => {
            tracing::warn!(target: LOG_TARGET, council = %context.caller.council, "the due work of a booking was left out: the facts of its case cannot be read");
            done.left += 1;
        }
        Err(ServiceError::Stale | ServiceError::NotFound | ServiceError::Busy(_)) => done.left += 1,
        Err(other) => return Err(other),
    }
    Ok(false)
}

/// Returns whether the item came off the list, and the codes of the other new notices.
async fn carry_out(
    context: &CouncilContext,
    item: &Item,
    due: Due,
) -> Result<(bool, BTreeSet<Code>), ServiceError> {
    let now = context.services.now();
    let caller = context.caller.clone();
    let (id, version, sitting) = (item.booking.id, item.booking.version, item.sitting.id);
    let work = async move |tx: &mut Tx| {
        sitting_lock_in_txn(tx, &caller.council, sitting).await?;
        let booking = booking_get(tx, &caller.council, id).await?.ok_or(ServiceError::NotFound)?;
        if booking.version != version {
            return Err(ServiceError::Stale);
        }
        let (removes, codes) = (due.removes(), due.codes());
        let (_, notices) = carry_out_in_txn(tx, &caller, booking, due, now).await?;
        let new = notices.into_iter().map(|notice| notice.code);
        Ok((removes, new.filter(|code| codes.contains(code)).collect()))
    };
    context.services.store.write(work).await
}

async fn load(
    context: &CouncilContext,
    id: BookingId,
    scope: &CaseScope,
) -> Result<Item, ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| item_load(conn, council, scope, id).await;
    context.services.store.read(read).await?.ok_or(ServiceError::NotFound)
}

/// Whether anything can be due for a booking. This only saves questions to the policy, which gives the answer.
fn may_be_due(
    policy: &Policy,
    booking: &Booking,
    (panel, held_on): (&str, NaiveDate),
    as_of: NaiveDate,
    work: Work,
) -> bool {
    if !booking.is_active() {
        return false;
    }
    let papers = policy.panel(Some(panel)).and_then(|panel| panel.papers_due(held_on));
    let past = papers.is_none_or(|due| due.on <= as_of);
    let removed = removes(policy) && !booking.maintained_by_chair && (past || !booking.is_listed());
    removed || (work == Work::All && notifies(policy))
}

/// Whether a rule can remove a case from the list. Rulebooks without stated follow-ups may have such rules, too.
fn removes(policy: &Policy) -> bool {
    let mut stated = policy.rulebook.rules.iter().filter_map(|rule| rule.creates.as_ref());
    !policy.rulebook.states_follow_ups() || stated.any(|creates| creates.removes_from_list)
}

/// Whether a rule can create notices about a booking.
fn notifies(policy: &Policy) -> bool {
    let mut stated = policy.rulebook.rules.iter().filter_map(|rule| rule.creates.as_ref());
    !policy.rulebook.states_follow_ups()
        || stated.any(|creates| creates.kind == FollowUpKind::Notice)
}
