//! Checks which operations a booking offers the caller: recording a decision or a recommendation, and putting it back on the agenda.
//! They depend on the caller's posts and on the quorum.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_core::contract::code::{PANEL, PANEL_CHAIR, TEAM_MANAGER};
use permanence_core::life_cycle::BookingMove;
use permanence_core::outcomes::AllowedOutcome;
use permanence_core::{Answer, Code};
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, SittingId};

use super::schemas::listed;
use super::{Check, Checks, any_of};
use crate::bookings::item::Item;
use crate::bookings::lists::DatedBooking;
use crate::bookings::put_back::returned;
use crate::bookings::record::{Booking, recommendation_of};
use crate::bookings::service::load_as_stored;
use crate::bookings::store::booking_get;
use crate::decisions::hearing::Hearing;
use crate::decisions::judgement::not_before_sitting;
use crate::decisions::outcomes::{outcomes_of, outcomes_of_request};
use crate::decisions::recommendation::is_for_other_post;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::papers::keeping::{KeepRequest, judge_keeping, keeping_posts};
use crate::posts::record::check_posts;
use crate::posts::service::Posts;
use crate::sittings::store::sitting_get;

/// A placeholder reason for a trial request, which only asks whether the policy would accept it.
const ANY_REASON: &str = "Any reason.";

/// The results of those checks for some bookings.
#[derive(Default)]
pub struct BookingOffers(HashMap<BookingId, RecordingChecks>);

/// Whether the caller can record a recommendation or a decision on a booking.
#[derive(Clone)]
pub(super) struct RecordingChecks {
    recommends: Check,
    decides: Check,
}

/// The checks of a decision on one booking, before its outcome is chosen.
pub(super) struct DecisionChecks<'a> {
    context: &'a CouncilContext,
    hearing: Hearing<'a>,
    quorum: Answer,
    /// The caller's posts. `None` if the caller records for others, and so needs no post.
    posts: Option<Posts<'a>>,
}

impl BookingOffers {
    pub async fn of_list(
        context: &CouncilContext,
        all: &[DatedBooking],
    ) -> Result<Self, ServiceError> {
        Self::of_agenda(context, all.iter().map(|it| (&it.booking, it.held_on))).await
    }

    /// Runs the checks for an agenda. Each booking comes with the day of its sitting.
    pub(crate) async fn of_agenda(
        context: &CouncilContext,
        all: impl Iterator<Item = (&Booking, NaiveDate)>,
    ) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let open = all.filter(|(it, held_on)| it.is_listed() && *held_on <= today);
        Self::load(context, open.map(|(it, _)| (it.id, it.sitting_id)).collect()).await
    }

    /// Runs the checks without the children's records, so that the number of queries does not grow with the list.
    pub(super) async fn load(
        context: &CouncilContext,
        mut wanted: Vec<(BookingId, SittingId)>,
    ) -> Result<Self, ServiceError> {
        wanted.retain(|_| context.caller.rights.has(Right::PanelRecord));
        let (ids, for_posts) = (wanted.iter().map(|it| it.1), Posts::are_required(context));
        let (file, mut all) =
            (Hearing::file_of_sittings(context, ids, for_posts).await?, Self::default());
        for hearing in
            wanted.into_iter().filter_map(|(id, sitting)| Hearing::in_file(&file, id, sitting))
        {
            all.0.insert(hearing.booking.id, RecordingChecks::at(context, hearing).await);
        }
        Ok(all)
    }

    /// Runs the checks with each child's facts, as if any decision on these bookings had been withdrawn.
    pub(super) async fn of_items(context: &CouncilContext, ids: Vec<BookingId>) -> Self {
        let mut all = Self::default();
        for id in ids {
            let heard = async {
                let mut item = load_as_stored(context, id).await?;
                let booking = &mut item.booking;
                booking.status = booking.after(BookingMove::Reopen).unwrap_or(booking.status);
                item.awaited = None;
                Ok(RecordingChecks::of(context, &item).await)
            };
            all.0.insert(id, heard.await.unwrap_or_else(RecordingChecks::failed));
        }
        all
    }

    pub(crate) fn checks(&self, id: BookingId) -> Checks {
        self.0.get(&id).cloned().map(RecordingChecks::named).unwrap_or_default()
    }

    pub(super) fn recommends(&self, id: BookingId) -> Check {
        self.0.get(&id).map_or(Ok(()), |it| it.recommends.clone())
    }

    pub(super) fn decides(&self, id: BookingId) -> Check {
        self.0.get(&id).map_or(Ok(()), |it| it.decides.clone())
    }
}

/// The checks of one booking.
pub(crate) async fn checks(context: &CouncilContext, item: &Item) -> Checks {
    let rights = context.caller.rights;
    if rights.has(Right::PanelRecord) && item.booking.after(BookingMove::Keep).is_ok() {
        return vec![("overridePaperworkRemoval", keeps(context, item).await)];
    }
    match rights.has(Right::PanelRecord) && (item.booking.is_listed() || item.awaited.is_some()) {
        true => RecordingChecks::of(context, item).await.named(),
        false => Vec::new(),
    }
}

/// The checks of a stored booking, run before a paper or legal advice is added.
/// That response is built in the transaction, where the policy cannot be asked.
pub(crate) async fn checks_of_stored(
    context: &CouncilContext,
    id: BookingId,
) -> Result<Checks, ServiceError> {
    if !context.caller.rights.has(Right::PanelRecord) {
        return Ok(Vec::new());
    }
    let has_checks = context.read(async |conn, council| {
        let Some(booking) = booking_get(conn, council, id).await? else { return Ok(false) };
        let sitting = sitting_get(conn, council, booking.sitting_id).await?;
        Ok(!booking.is_listed() || sitting.is_some_and(|it| it.held_on <= context.services.today()))
    });
    if !has_checks.await? {
        return Ok(Vec::new());
    }
    match load_as_stored(context, id).await {
        Err(ServiceError::NotFound) => Ok(Vec::new()),
        item => Ok(Box::pin(checks(context, &item?)).await),
    }
}

/// The checks of a booking that is about to be stored. The attendance is loaded only if the day of the sitting has come.
pub(crate) async fn checks_of_new(
    context: &CouncilContext,
    mut item: Item,
) -> Result<Checks, ServiceError> {
    let id = item.sitting.id;
    if item.sitting.held_on <= context.services.today()
        && context.caller.rights.has(Right::PanelRecord)
    {
        let file = PanelFile::of_sittings([id]).fetch(context, [FilePart::Attendance]).await?;
        item.attendance = file.attendance(id).to_vec();
    }
    Ok(Box::pin(checks(context, &item)).await)
}

impl RecordingChecks {
    async fn of(context: &CouncilContext, item: &Item) -> Self {
        let held_on = item.sitting.held_on;
        let file = async {
            not_before_sitting(held_on, held_on, context.services.today())?;
            Hearing::file_of(context, item, Posts::are_required(context)).await
        };
        match file.await {
            Ok(file) => Self::at(context, Hearing::of(item, &file)).await,
            Err(error) => Self::failed(error),
        }
    }

    async fn at(context: &CouncilContext, hearing: Hearing<'_>) -> Self {
        let heard = async {
            let deciding = DecisionChecks::at(context, hearing).await?;
            let outcomes = match hearing.item {
                Some(item) => outcomes_of(context, item)?,
                None => outcomes_of_request(context, hearing.sitting, hearing.booking)?,
            };
            let mut recommends = deciding.can(false).and(deciding.speaks_for([PANEL]));
            // A recommendation that is already recorded can be corrected, so this check applies only to the first.
            if recommendation_of(hearing.booking).is_none() {
                let policy = context.policy(hearing.sitting.held_on)?;
                recommends = is_for_other_post(policy, hearing.sitting, &outcomes).and(recommends);
            }
            Ok(Self { recommends, decides: deciding.gives_any(&outcomes) })
        };
        heard.await.unwrap_or_else(Self::failed)
    }

    fn failed(error: ServiceError) -> Self {
        Self { recommends: Err(error.clone()), decides: Err(error) }
    }

    fn named(self) -> Checks {
        vec![("recordRecommendation", self.recommends), ("recordDecision", self.decides)]
    }
}

impl<'a> DecisionChecks<'a> {
    pub(super) async fn at(
        context: &'a CouncilContext,
        hearing: Hearing<'a>,
    ) -> Result<Self, ServiceError> {
        // A decision on a recommendation can be dated after the sitting, and its maker may have been appointed since.
        let (held_on, today) = (hearing.sitting.held_on, context.services.today());
        let on = if recommendation_of(hearing.booking).is_some() { today } else { held_on };
        let posts = Posts::are_required(context).then(|| hearing.posts(context, on)).transpose()?;
        Ok(Self { context, hearing, quorum: hearing.quorum(context, held_on).await?.answer, posts })
    }

    /// Whether the panel can postpone the item, or give another outcome.
    pub(super) fn can(&self, postpones: bool) -> Check {
        let on = self.hearing.sitting.held_on;
        self.hearing.may_decide(self.context, &self.quorum, on, postpones).map_err(|error| {
            match error {
                ServiceError::Refused(_) => ServiceError::Conflict(
                    "The panel is not quorate. Check the attendance list.".into(),
                ),
                other => other,
            }
        })
    }

    /// Whether the caller may act for one of these posts.
    pub(super) fn speaks_for<'p>(&self, any: impl IntoIterator<Item = &'p str>) -> Check {
        let Some(posts) = &self.posts else { return Ok(()) };
        let case = self.hearing.item.map(|it| &it.child.case);
        any_of(any.into_iter().map(|post| posts.require(post, case)))
    }

    /// Whether the caller holds a post that gives an outcome.
    pub(super) fn may_give(&self, outcome: &AllowedOutcome) -> Check {
        let panel = outcome.decided_by.is_empty().then_some(PANEL);
        self.speaks_for(outcome.decided_by.iter().map(Code::as_str).chain(panel))
    }

    pub(super) fn is_ready(&self, outcome: &AllowedOutcome) -> bool {
        !outcome.recommendation_first && self.can(outcome.postpones).is_ok()
    }

    /// Whether the caller can record at least one of the outcomes.
    /// If the policy lists none, the caller must speak for the panel.
    fn gives_any(&self, outcomes: &[AllowedOutcome]) -> Check {
        let mut ready = outcomes.iter().filter(|it| self.is_ready(it)).peekable();
        if ready.peek().is_some() {
            return any_of(ready.map(|it| self.may_give(it)));
        }
        let first = ServiceError::Conflict("Record the panel's recommendation first.".into());
        if outcomes.is_empty() { self.speaks_for([PANEL]) } else { self.can(false).and(Err(first)) }
    }
}

/// Whether the sitting still has a place for the item, and the policy accepts a post of the caller as the one that keeps it.
async fn keeps(context: &CouncilContext, item: &Item) -> Check {
    returned(context, item)?;
    if !Posts::are_required(context) {
        return Ok(());
    }
    let (posts, chair, mut tried) =
        (keeping_posts(context, item).await?, item.chairing(), Vec::new());
    let own = posts.all();
    let own = own.iter().map(String::as_str);
    for post in chair.iter().map(Code::as_str).chain([PANEL_CHAIR]).chain(own) {
        let (Ok(requested_by), Ok(decided_by)) = (Code::new(TEAM_MANAGER), Code::new(post)) else {
            continue;
        };
        let held = check_posts(posts.overriding(&decided_by, &item.child.case).as_slice(), "");
        let keeping = KeepRequest { requested_by, decided_by, reason: ANY_REASON.to_owned() };
        let allowed = match judge_keeping(context, item, &keeping).await {
            // The caller chooses the other fields.
            Err(ServiceError::Refused(faults))
                if faults.iter().all(|it| it.pointer != "/decidedBy") =>
            {
                Ok(())
            }
            other => other.map(drop),
        };
        tried.push(held.and(allowed));
    }
    any_of(tried)
}

/// The posts that may ask for a removed item to be kept, and those in whose name the caller may agree.
pub(crate) async fn keepers(
    context: &CouncilContext,
    item: &Item,
) -> Result<(Vec<Code>, Vec<Code>), ServiceError> {
    let (roles, posts) =
        (listed(item.edition(context)?, "roles"), keeping_posts(context, item).await?);
    let accepts = async |requested_by: &Code, decided_by: &Code, pointer: &str| {
        let (requested_by, decided_by) = (requested_by.clone(), decided_by.clone());
        let keeping = KeepRequest { requested_by, decided_by, reason: ANY_REASON.to_owned() };
        match judge_keeping(context, item, &keeping).await {
            Err(ServiceError::Refused(faults) | ServiceError::Invalid(faults)) => {
                Ok(faults.iter().all(|it| it.pointer != pointer))
            }
            other => other.map(|_| true),
        }
    };
    let (mut asking, mut agreeing) = (Vec::new(), Vec::new());
    let chair = item.chairing().or(Code::new(PANEL_CHAIR).ok());
    for role in &roles {
        if accepts(role, chair.as_ref().unwrap_or(role), "/requestedBy").await? {
            asking.push(role.clone());
        }
    }
    for role in &roles {
        let is_held = check_posts(posts.overriding(role, &item.child.case).as_slice(), "").is_ok();
        if is_held && accepts(asking.first().unwrap_or(role), role, "/decidedBy").await? {
            agreeing.push(role.clone());
        }
    }
    Ok((asking, agreeing))
}
