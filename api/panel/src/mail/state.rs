//! Loads the records from which messages follow.

use std::collections::{BTreeSet, HashMap};

use chrono::{DateTime, Days, NaiveDate, NaiveDateTime, Utc};
use permanence_cases::record::Case;
use permanence_cases::store::case_list_by_ids;
use permanence_core::calendar::london;
use permanence_core::rulebook::Policy;
use permanence_core::{Code, CouncilCode};
use permanence_service::access::claims::Claim;
use permanence_service::access::readers::Guards;
use permanence_service::access::store_claims::{AsOf, claims_on_cases};
use permanence_service::access::store_readers::guards;
use permanence_service::case_people::{self, CasePerson};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, CaseId, SittingId};
use permanence_store::{ALL_ROWS, CaseScope, Conn, StoreError};

use super::news::INVITE_TO_PANEL;
use super::recipients::Recipient;
use crate::attendance::record::Attendance;
use crate::attendance::store::attendance_list_of_sitting;
use crate::bookings::record::Booking;
use crate::bookings::store::booking_list_of_sitting;
use crate::follow_ups::minutes_steps::Progress;
use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use crate::follow_ups::store::{follow_up_get, follow_up_list, follow_up_list_of_cases};
use crate::members::record::{MemberFilter, PanelMember};
use crate::members::store::panel_member_list;
use crate::minutes::record::Minutes;
use crate::minutes::store::minutes_list_of_sitting;
use crate::people::record::PersonFilter;
use crate::people::store::person_list;
use crate::sittings::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::sitting_list;

/// There are no messages about the minutes of older sittings.
const LOOK_BACK: Days = Days::new(90);

/// Number of cases in one query.
const PAGE: usize = 500;

/// A sitting with its records.
pub(super) struct Day {
    pub(super) sitting: Sitting,
    /// Whether it has not begun. It can be cancelled.
    pub(super) is_upcoming: bool,
    pub(super) bookings: Vec<Booking>,
    pub(super) attendance: Vec<Attendance>,
    /// The latest revision, with the tasks on it.
    pub(super) minutes: Option<(Minutes, Progress)>,
}

impl Day {
    /// Whether an entry of the attendance list takes part in the item of a booking.
    pub(super) fn hears(&self, entry: &Attendance, booking: &Booking) -> bool {
        let there = Attendance::of_item(&self.attendance, &booking.item_among(&self.bookings));
        there.iter().any(|it| it.id == entry.id)
    }

    pub(super) fn takes_place(&self) -> bool {
        self.sitting.status == SittingStatus::Scheduled
    }

    pub(super) fn listed(&self) -> impl Iterator<Item = &Booking> {
        self.bookings.iter().filter(|booking| booking.is_listed())
    }

    pub(super) fn booking(&self, id: Option<BookingId>) -> Option<&Booking> {
        self.bookings.iter().find(|booking| Some(booking.id) == id)
    }
}

pub(super) struct State<'a> {
    pub(super) context: &'a CouncilContext,
    pub(super) policy: &'a Policy,
    pub(super) today: NaiveDate,
    pub(super) records: Records,
}

pub(super) struct Records {
    pub(super) days: Vec<Day>,
    /// The open notices, and the open actions that a message carries out.
    pub(super) to_send: Vec<FollowUp>,
    /// All follow-ups of the cases on upcoming sittings, and the tasks that notices are about.
    pub(super) follow_ups: Vec<FollowUp>,
    pub(super) cases: HashMap<CaseId, Case>,
    pub(super) terms: Vec<PanelMember>,
    /// Without those who have left.
    pub(super) people: Vec<Recipient>,
    pub(super) guards: Guards,
    /// The posts on cases that hold today.
    pub(super) claims: Vec<Claim>,
}

impl<'a> State<'a> {
    pub(super) async fn load(context: &'a CouncilContext) -> Result<Self, ServiceError> {
        let work = context.work();
        let (now, today) = (work.now, london::local(work.now).date());
        let as_of = context.services.access_as_of();
        let records =
            work.list(async move |conn, caller| read(conn, &caller.council, now, as_of).await);
        Ok(Self { context, records: records.await?, policy: context.policy(today)?, today })
    }

    pub(super) fn upcoming(&self) -> impl Iterator<Item = &Day> {
        self.records.days.iter().filter(|day| day.is_upcoming)
    }

    pub(super) fn day(&self, id: Option<SittingId>) -> Option<&Day> {
        self.records.days.iter().find(|day| Some(day.sitting.id) == id)
    }

    /// Whether the policy has its own notice with this code.
    pub(super) fn prescribes(&self, code: &str) -> bool {
        let mut rules = self.policy.rulebook.rules.iter();
        Code::new(code).is_ok_and(|code| rules.any(|rule| rule.can_create(&code)))
    }
}

async fn read(
    conn: &mut Conn,
    council: &CouncilCode,
    now: DateTime<Utc>,
    as_of: AsOf,
) -> Result<Records, StoreError> {
    let local = london::local(now);
    let days = days(conn, council, local).await?;
    let open = FollowUpFilter { status: vec![FollowUpStanding::Open], ..FollowUpFilter::default() };
    let invitations =
        FollowUpFilter { code: Code::new(INVITE_TO_PANEL).into_iter().collect(), ..open.clone() };
    let (all, mut to_send) = (CaseScope::all(), Vec::new());
    for (kind, filter) in [(FollowUpKind::Notice, open), (FollowUpKind::Action, invitations)] {
        to_send.extend(follow_up_list(conn, council, &all, kind, &filter, (None, ALL_ROWS)).await?);
    }
    let cases_of = |day: &Day| day.bookings.iter().map(|it| it.case_id).collect::<Vec<CaseId>>();
    let booked = distinct(days.iter().filter(|day| day.is_upcoming).flat_map(cases_of));
    let mut follow_ups = Vec::new();
    for page in booked.chunks(PAGE) {
        follow_ups.extend(follow_up_list_of_cases(conn, council, page).await?);
    }
    for id in distinct(to_send.iter().filter_map(|notice| notice.details().follow_up_id)) {
        follow_ups.extend(follow_up_get(conn, council, id).await?);
    }
    let ids = days.iter().flat_map(cases_of).chain(to_send.iter().filter_map(|it| it.case_id));
    let mut cases = HashMap::new();
    for page in distinct(ids).chunks(PAGE) {
        let found = case_list_by_ids(conn, council, page).await?;
        cases.extend(found.into_iter().map(|case| (case.id, case)));
    }
    let guards = guards(conn, council, &distinct(cases.keys().copied()), now).await?;
    let terms = panel_member_list(conn, council, &MemberFilter::default(), None, ALL_ROWS).await?;
    let known = person_list(conn, council, &PersonFilter::default(), None, ALL_ROWS).await?;
    let attending = days.iter().flat_map(|day| &day.attendance).map(|it| &it.person_ref);
    let of_cases: Vec<CasePerson> = cases.values().flat_map(case_people::of).collect();
    let named = attending.flatten().chain(of_cases.iter().filter_map(CasePerson::staff));
    let people = Recipient::all(&known, &terms, named, local.date());
    let naming =
        distinct(cases.values().filter(|it| case_people::search_key(it).is_some()).map(|it| it.id));
    let mut claims = claims_on_cases(conn, council, &naming, as_of).await?;
    claims.retain(|it| it.sitting_id.is_none() && it.holds_on(as_of.today));
    Ok(Records { days, to_send, follow_ups, cases, terms, people, guards, claims })
}

/// The upcoming sittings, and the recent ones with minutes.
async fn days(
    conn: &mut Conn,
    council: &CouncilCode,
    now: NaiveDateTime,
) -> Result<Vec<Day>, StoreError> {
    let from = now.date().checked_sub_days(LOOK_BACK);
    let filter = SittingFilter { from, ..SittingFilter::default() };
    let page = SittingPage { descending: false, after: None, limit: ALL_ROWS };
    let mut days = Vec::new();
    for sitting in sitting_list(conn, council, &filter, page).await? {
        let id = sitting.id;
        let has_begun = match sitting.starts_at {
            Some(time) => sitting.held_on.and_time(time) <= now,
            None => sitting.held_on < now.date(),
        };
        let is_upcoming = !has_begun && sitting.status != SittingStatus::Held;
        let mut minutes = None;
        if !is_upcoming {
            let Some(latest) = minutes_list_of_sitting(conn, council, id).await?.pop() else {
                continue;
            };
            minutes = Some((latest, Progress::load(conn, council, id).await?));
        }
        let bookings = booking_list_of_sitting(conn, council, id).await?;
        let attendance = attendance_list_of_sitting(conn, council, id).await?;
        days.push(Day { sitting, is_upcoming, bookings, attendance, minutes });
    }
    Ok(days)
}

fn distinct<T: Ord>(all: impl Iterator<Item = T>) -> Vec<T> {
    all.collect::<BTreeSet<T>>().into_iter().collect()
}
