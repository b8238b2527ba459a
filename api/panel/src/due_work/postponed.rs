//! Follows up requests that a sitting left undecided: which sitting should hear each next, and when the request has ended.
//! Tasks and the weekly list both use this, so the list does not depend on whether a task has been created yet.

use std::collections::HashMap;

use chrono::{Days, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_cases::facts::stated::PanelOrFormRecord;
use permanence_core::care::Timeline;
use permanence_core::contract::code::task::{BOOK_AGAIN, FIND_SITTING};
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, REQUEST_OVERDUE, SOCIAL_WORKER};
use permanence_core::contract::tasks::{is_done_by_booking, is_due_at_sitting};
use permanence_core::rulebook::Policy;
use permanence_core::scope::Scoped;
use permanence_core::weekly::long_date;
use permanence_core::{Code, Effect, Finding};
use permanence_service::calendar::SittingDays;
use permanence_service::codes::{label, postpones};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, SittingId};

use crate::bookings::record::{Booking, BookingStatus, CARE_ENDED, CASE_CLOSED, recommendation_of};
use crate::decisions::record::REVIEW;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::tasks::record::{FollowUpKind, Task, TaskState};

const LOG_TARGET: &str = "permanence_api::panel::tasks::settle";

/// How long a request can wait if its panel has no further sitting.
const WITHOUT_SITTING: Days = Days::new(84);

/// The findings on each child whose request has missed its sitting.
pub type OverdueRequests = HashMap<CaseId, Vec<Finding>>;

/// The panel and the date of some sittings, with the dates of those panels' later sittings.
pub(super) struct SittingDates {
    pub(super) sittings: HashMap<SittingId, (String, NaiveDate)>,
    pub(super) days: SittingDays,
}

/// The request of one booking, with the other records of its child.
pub(super) struct PostponedRequest<'a> {
    pub(super) booking: &'a Booking,
    pub(super) bookings: &'a [Booking],
    pub(super) tasks: &'a [Task],
    pub(super) child: Option<&'a Child>,
    pub(super) diary: &'a SittingDates,
    pub(super) policy: &'a Policy,
}

/// A finding for each request of these children that has missed the sitting which should have heard it.
pub async fn overdue_requests(
    context: &CouncilContext,
    children: &[Child],
    as_of: NaiveDate,
) -> Result<OverdueRequests, ServiceError> {
    match findings(context, children, as_of).await {
        Err(ServiceError::Internal(StoreError::Document(_))) => {}
        other => return other,
    }
    // A damaged record must not keep other children from being listed.
    let mut all = OverdueRequests::new();
    for child in children.chunks(1) {
        match findings(context, child, as_of).await {
            Err(ServiceError::Internal(StoreError::Document(cause))) => {
                tracing::error!(target: LOG_TARGET, %cause, "the postponed requests of a child were left out: a record is damaged");
            }
            other => all.extend(other?),
        }
    }
    Ok(all)
}

async fn findings(
    context: &CouncilContext,
    children: &[Child],
    as_of: NaiveDate,
) -> Result<OverdueRequests, ServiceError> {
    let (policy, mut found) = (context.policy(as_of)?, OverdueRequests::new());
    let file = PanelFile::of_cases(children.iter().map(|it| it.case.id));
    let file = file.read(context, [FilePart::Bookings]).await?;
    let waits = |it: &&Child| file.bookings(it.case.id).iter().any(|it| is_undecided(policy, it));
    let children: Vec<&Child> = children.iter().filter(waits).collect();
    let ids = || children.iter().map(|it| it.case.id);
    let file = file.only_cases(ids()).read(context, [FilePart::Sittings]).await?;
    if file.sittings.values().all(|it| it.held_on >= as_of) {
        return Ok(found);
    }
    let diary = SittingDates::load(context, &file, ids()).await?;
    let file = file.read(context, [FilePart::Tasks]).await?;
    for child in children {
        let (bookings, tasks) = (file.bookings(child.case.id), file.tasks(child.case.id));
        for booking in bookings.iter().filter(|it| is_undecided(policy, it)) {
            let request = PostponedRequest {
                booking,
                bookings,
                tasks,
                child: Some(child),
                diary: &diary,
                policy,
            };
            if let Some(finding) = request.finding(as_of)
                && request.lasts(&child.timeline(policy.dictionary(), as_of)?.closed())
            {
                found.entry(child.case.id).or_default().push(finding);
            }
        }
    }
    Ok(found)
}

/// Whether the panel's decision on a booking only postponed it.
pub(super) fn is_postponed(policy: &Policy, booking: &Booking) -> bool {
    let outcome = booking.status_reason.as_deref().and_then(|it| Code::new(it).ok());
    booking.status == BookingStatus::Decided && outcome.is_some_and(|it| postpones(policy, &it))
}

fn is_undecided(policy: &Policy, booking: &Booking) -> bool {
    match booking.status {
        BookingStatus::Listed => recommendation_of(booking).is_none(),
        BookingStatus::Deferred | BookingStatus::RemovedFromList => true,
        BookingStatus::Decided | BookingStatus::Withdrawn => is_postponed(policy, booking),
    }
}

/// Whether a task asks to put the request of its booking on an agenda again.
pub(super) fn brings_back(policy: &Policy, task: &Task) -> bool {
    [BOOK_AGAIN, FIND_SITTING].contains(&task.code.as_str())
        || (task.decision_id.is_some() && is_done_by_booking(policy, &task.code))
}

impl SittingDates {
    /// Loads the dates for the bookings of these cases. `file` must contain their sittings.
    pub(super) async fn load(
        context: &CouncilContext,
        file: &PanelFile,
        cases: impl Iterator<Item = CaseId>,
    ) -> Result<Self, ServiceError> {
        let booked = cases.flat_map(|id| file.bookings(id));
        let known = booked.filter_map(|it| file.sittings.get(&it.sitting_id));
        let sittings = known.map(|it| (it.id, (it.panel.to_string(), it.held_on))).collect();
        let mut diary = Self { sittings, days: SittingDays::default() };
        if let Some(first) = diary.sittings.values().map(|(_, held_on)| *held_on).min() {
            diary.days = SittingDays::since(context, first).await?;
        }
        Ok(diary)
    }

    fn held_on(&self, booking: &Booking) -> Option<NaiveDate> {
        self.sittings.get(&booking.sitting_id).map(|(_, held_on)| *held_on)
    }
}

impl PostponedRequest<'_> {
    /// The other bookings that have taken over this request.
    /// A booking that was made earlier counts if it is on a later agenda.
    pub(super) fn successors(&self) -> impl Iterator<Item = &Booking> {
        let is_later = |booking: &Booking| {
            booking.id > self.booking.id
                || (booking.holds_place()
                    && !self.booking.is_listed()
                    && self.diary.held_on(booking) > self.diary.held_on(self.booking))
        };
        // Of two bookings, at most one takes over from the other.
        let is_overtaken = |booking: &Booking| {
            self.booking.holds_place()
                && !booking.is_listed()
                && self.diary.held_on(self.booking) > self.diary.held_on(booking)
        };
        self.bookings.iter().filter(move |it| {
            it.request_type == self.booking.request_type
                && it.status != BookingStatus::Withdrawn
                && is_later(it)
                && !is_overtaken(it)
        })
    }

    /// The day on which the request ended without a hearing: a user cancelled the latest task to book it again, or it was decided outside panel.
    pub(super) fn ended_on(&self) -> Option<NaiveDate> {
        let latest =
            self.own_tasks().filter(|it| brings_back(self.policy, it)).max_by_key(|it| it.id);
        let declined =
            latest.filter(|it| it.status == TaskState::Cancelled && !self.booking.is_active());
        let since = self.diary.held_on(self.booking);
        let decided = self.child.into_iter().flat_map(|it| &it.stated).filter_map(|it| match it {
            PanelOrFormRecord::Decision(it)
                if it.booking_id.is_none() && !postpones(self.policy, &it.brief.outcome) =>
            {
                (it.request_type.as_ref() == Some(&self.booking.request_type)
                    && it.brief.decided_on > since?)
                    .then_some(it.brief.decided_on)
            }
            _ => None,
        });
        decided.chain(declined.map(|it| it.changed_on())).min()
    }

    /// The day on which the panel wants to see the case again, or else by which the last action of its decision is due.
    pub(super) fn review_on(&self) -> Option<NaiveDate> {
        let is_awaited = |task: &&Task| {
            task.code == *REVIEW
                || (task.status != TaskState::Cancelled
                    && !brings_back(self.policy, task)
                    && task.details.due_set_by.is_none())
        };
        let actions = self
            .own_tasks()
            .filter(|it| it.kind == FollowUpKind::Action && it.decision_id.is_some());
        actions.filter(is_awaited).max_by_key(|it| (it.code == *REVIEW, it.due_on))?.due_on
    }

    /// The day of the sitting that should hear the request next.
    pub(super) fn due_on(&self) -> Option<NaiveDate> {
        let (panel, held_on) = self.diary.sittings.get(&self.booking.sitting_id)?;
        // After a decision, the policy's own task names the first sitting with room.
        let names_sitting = |task: &&Task| {
            brings_back(self.policy, task)
                && is_due_at_sitting(self.policy, &task.code, &task.clauses)
        };
        let of_task = self.own_tasks().filter(names_sitting).filter_map(|it| it.due_on).max();
        let with_room = self.booking.details.target.as_ref().map(|it| it.on).or(of_task);
        let from = held_on.succ_opt().max(self.review_on()).max(with_room)?;
        self.diary.days.first_from(panel, from).or_else(|| from.checked_add_days(WITHOUT_SITTING))
    }

    /// The tasks from the booking's present sitting, without those that the server has cancelled.
    pub(super) fn own_tasks(&self) -> impl Iterator<Item = &Task> {
        self.tasks.iter().filter(|it| {
            (it.booking_id, it.sitting_id) == (Some(self.booking.id), Some(self.booking.sitting_id))
                && !it.is_dropped()
        })
    }

    /// Whether the time in care, plan or placement that the request is about still goes on.
    fn lasts(&self, timeline: &Timeline) -> bool {
        let scope =
            self.policy.dictionary().scope(Scoped::Requests, self.booking.request_type.as_str());
        let is_back = timeline.in_care().map(|it| it.started_on > self.booking.booked_on);
        let has_left = match self.booking.status_reason.as_deref() {
            Some(CARE_ENDED) => is_back != Some(false),
            // Imports close the case of a child who leaves care.
            // If the child has come back since, the request belongs to the earlier time in care.
            Some(CASE_CLOSED) => is_back == Some(true),
            _ => false,
        };
        !has_left
            && self
                .diary
                .held_on(self.booking)
                .is_some_and(|on| timeline.counts(scope.unwrap_or_default(), on))
    }

    fn finding(&self, as_of: NaiveDate) -> Option<Finding> {
        let (held_on, due_on) = (self.diary.held_on(self.booking)?, self.due_on()?);
        if as_of <= due_on
            || self.successors().map(|it| it.booked_on).chain(self.ended_on()).any(|on| on <= as_of)
        {
            return None;
        }
        let (role, step) = match self.booking.status {
            BookingStatus::Decided => {
                (SOCIAL_WORKER, "Book the case again, unless the request has ended.")
            }
            BookingStatus::Deferred | BookingStatus::RemovedFromList => (
                PANEL_ADMINISTRATOR,
                "Move the booking to a sitting, unless the request has ended.",
            ),
            _ => (PANEL_ADMINISTRATOR, "Record the decision, or move or withdraw the booking."),
        };
        let request = label(self.policy, self.booking.request_type.as_str());
        let message = format!(
            "{request}: the request has waited for the panel since {}, and is on no later agenda.",
            long_date(held_on)
        );
        Some(Finding {
            since: Some(held_on),
            due_on: Some(due_on),
            ran_out_on: due_on.succ_opt(),
            responsible_role: Code::new(role).ok(),
            next_step: Some(step.to_owned()),
            ..Finding::new(Code::new(REQUEST_OVERDUE).ok()?, Effect::Flag, message)
        })
    }
}
