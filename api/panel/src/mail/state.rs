//! Loads all records from which one round of email is computed: coming and recent sittings, open notices, and the people who may get messages.

use chrono::{DateTime, Days, NaiveDate, NaiveDateTime, Utc};
use permanence_core::calendar::london;
use permanence_core::rulebook::Policy;
use permanence_core::{Code, CouncilCode};
use permanence_service::case_people;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, CaseId, SittingId, TaskId};
use permanence_store::of_cases::distinct;
use permanence_store::{ALL_ROWS, CaseScope, Conn, StoreError};

use super::news::INVITE_TO_PANEL;
use super::recipients::Recipient;
use super::{access, decisions, undated};
use crate::attendance::record::Attendance;
use crate::bookings::record::Booking;
use crate::decisions::record::Decision;
use crate::minutes::record::Minutes;
use crate::minutes::store::minutes_get;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::sittings::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::sitting_list;
use crate::tasks::minutes_steps::MinutesProgress;
use crate::tasks::record::{FollowUpKind, FollowUpStanding, Task, TaskFilter};
use crate::tasks::store::{TaskPage, task_get, task_list};

/// There are no messages about the minutes of older sittings.
const LOOK_BACK: Days = Days::new(90);

/// A sitting with its records.
pub(super) struct SittingDay {
    pub(super) sitting: Sitting,
    /// Whether the sitting has not begun yet. A cancelled sitting counts too.
    pub(super) is_upcoming: bool,
    pub(super) bookings: Vec<Booking>,
    pub(super) attendance: Vec<Attendance>,
    /// The latest revision of the minutes, with the tasks on them.
    pub(super) minutes: Option<(Minutes, MinutesProgress)>,
}

impl SittingDay {
    /// Whether an entry of the attendance list takes part in the item of a booking.
    pub(super) fn hears(&self, entry: &Attendance, booking: &Booking) -> bool {
        self.at(booking).iter().any(|it| it.id == entry.id)
    }

    /// Those who attend the item of a booking.
    pub(super) fn at(&self, booking: &Booking) -> Vec<&Attendance> {
        Attendance::of_item(&self.attendance, &booking.item_among(&self.bookings))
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

/// The records for one round of email.
pub(super) struct MailState<'a> {
    pub(super) context: &'a CouncilContext,
    pub(super) policy: &'a Policy,
    pub(super) today: NaiveDate,
    /// The cases, people and appointments. Tasks are loaded only for the cases on coming sittings.
    pub(super) file: PanelFile,
    pub(super) days: Vec<SittingDay>,
    /// The open notices, and the open actions that a message carries out.
    pub(super) to_send: Vec<Task>,
    /// The tasks that those notices are about.
    pub(super) chased: Vec<Task>,
    /// The tasks without a date that are to be mentioned.
    pub(super) undated: Vec<Task>,
    /// The overdue tasks to give access to a case.
    pub(super) about_access: Vec<Task>,
    /// The recent decisions on recommendations.
    pub(super) decided: Vec<Decision>,
    /// All possible recipients, without those who have left.
    pub(super) people: Vec<Recipient>,
}

impl<'a> MailState<'a> {
    pub(super) async fn load(context: &'a CouncilContext) -> Result<Self, ServiceError> {
        let work = context.work();
        let (now, today) = (work.now, london::local(work.now).date());
        let as_of = context.services.today();
        let policy = context.policy(today)?;
        let undated = undated::load(context, policy, today).await?;
        let mut cases: Vec<CaseId> = undated.iter().filter_map(|it| it.case_id).collect();
        let read = work.list(async move |conn, caller| {
            let (to_send, chased) = notices(conn, &caller.council).await?;
            let tasks = undated.iter().chain(&chased);
            let of_tasks: Vec<SittingId> = tasks.filter_map(|it| it.sitting_id).collect();
            let (file, days) = days(conn, &caller.council, london::local(now), &of_tasks).await?;
            let about_access = access::load(conn, &caller.council, today).await?;
            cases.extend(about_access.iter().filter_map(|it| it.case_id));
            let decided = decisions::load(conn, &caller.council, today).await?;
            cases.extend(decided.iter().map(|it| it.case_id));
            cases.extend(to_send.iter().filter_map(|it| it.case_id));

            let file = with_cases(conn, &caller.council, file, &days, cases, now, as_of).await?;
            Ok::<_, StoreError>((file, days, to_send, chased, undated, about_access, decided))
        });
        let (file, days, to_send, chased, undated, about_access, decided) = read.await?;
        let people = Recipient::all(&file, &days, today);
        Ok(Self {
            context,
            policy,
            today,
            file,
            days,
            to_send,
            chased,
            undated,
            about_access,
            decided,
            people,
        })
    }

    pub(super) fn chased(&self, id: TaskId) -> Option<&Task> {
        self.chased.iter().find(|task| task.id == id)
    }

    pub(super) fn upcoming(&self) -> impl Iterator<Item = &SittingDay> {
        self.days.iter().filter(|day| day.is_upcoming)
    }

    pub(super) fn day(&self, id: Option<SittingId>) -> Option<&SittingDay> {
        self.days.iter().find(|day| Some(day.sitting.id) == id)
    }

    /// Whether the policy has its own notice with this code.
    pub(super) fn prescribes(&self, code: &str) -> bool {
        let mut rules = self.policy.rulebook.rules.iter();
        Code::new(code).is_ok_and(|code| rules.any(|rule| rule.can_create(&code)))
    }
}

/// Returns the open notices and invitation tasks, and the tasks that those notices are about.
async fn notices(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<(Vec<Task>, Vec<Task>), StoreError> {
    let open = TaskFilter { status: vec![FollowUpStanding::Open], ..TaskFilter::default() };
    let invitations =
        TaskFilter { code: Code::new(INVITE_TO_PANEL).into_iter().collect(), ..open.clone() };
    let (all, mut to_send, mut chased) = (CaseScope::all(), Vec::<Task>::new(), Vec::new());
    for (kind, filter) in [(FollowUpKind::Notice, open), (FollowUpKind::Action, invitations)] {
        let found = task_list(conn, council, &all, kind, &filter, TaskPage::ALL).await?;
        to_send.extend(found);
    }
    for id in distinct(to_send.iter().filter_map(|notice| notice.details.follow_up_id)) {
        chased.extend(task_get(conn, council, id).await?);
    }
    Ok((to_send, chased))
}

/// Loads the coming sittings, and the recent ones that have minutes or are among `of_tasks`.
/// The latter show which chair a task belongs to.
async fn days(
    conn: &mut Conn,
    council: &CouncilCode,
    now: NaiveDateTime,
    of_tasks: &[SittingId],
) -> Result<(PanelFile, Vec<SittingDay>), StoreError> {
    let is_upcoming = |sitting: &Sitting| {
        let has_begun = match sitting.starts_at {
            Some(time) => sitting.held_on.and_time(time) <= now,
            None => sitting.held_on < now.date(),
        };
        !has_begun && sitting.status != SittingStatus::Held
    };
    let from = now.date().checked_sub_days(LOOK_BACK);
    let filter = SittingFilter { from, ..SittingFilter::default() };
    let page = SittingPage { descending: false, after: None, limit: ALL_ROWS };
    let mut sittings = sitting_list(conn, council, &filter, page).await?;
    let past =
        PanelFile::of_sittings(sittings.iter().filter(|it| !is_upcoming(it)).map(|it| it.id));
    let file = past.load(conn, council, [FilePart::Minutes]).await?;
    sittings.retain(|it| {
        is_upcoming(it) || !file.revisions(it.id).is_empty() || of_tasks.contains(&it.id)
    });
    let file = file.for_sittings(sittings.iter().map(|it| it.id));
    let file = file.load(conn, council, [FilePart::Agendas, FilePart::Attendance]).await?;
    let mut days = Vec::new();
    for sitting in sittings {
        let (id, mut minutes) = (sitting.id, None);
        if let Some(latest) = file.revisions(id).last() {
            minutes = minutes_get(conn, council, latest.id).await?;
        }
        days.push(SittingDay {
            is_upcoming: is_upcoming(&sitting),
            bookings: file.agenda(id).to_vec(),
            attendance: file.attendance(id).to_vec(),
            minutes: minutes.map(|it| (it, MinutesProgress::in_file(&file, id))),
            sitting,
        });
    }
    Ok((file, days))
}

/// Adds the cases of these sittings and of the tasks, and all people.
async fn with_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    file: PanelFile,
    days: &[SittingDay],
    of_tasks: Vec<CaseId>,
    now: DateTime<Utc>,
    as_of: NaiveDate,
) -> Result<PanelFile, StoreError> {
    let cases_of =
        |day: &SittingDay| day.bookings.iter().map(|it| it.case_id).collect::<Vec<CaseId>>();
    let file = file.for_cases(days.iter().filter(|day| day.is_upcoming).flat_map(cases_of));
    let file = file.load(conn, council, [FilePart::Tasks]).await?;
    let all = days.iter().flat_map(cases_of).chain(of_tasks);
    let parts = [FilePart::Cases, FilePart::Guards(now), FilePart::Terms, FilePart::People];
    let file = file.for_cases(all).load(conn, council, parts).await?;
    let naming = file.cases.values().filter(|it| case_people::search_key(it).is_some());
    let naming: Vec<CaseId> = naming.map(|it| it.id).collect();
    file.for_cases(naming).load(conn, council, [FilePart::Claims(as_of)]).await
}
