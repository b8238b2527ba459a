//! Lets a panel member send their own apologies for a sitting, and take them back.
//!
//! Apologies first become a task for the panel administrator.
//! They are added to the sitting's attendance when the administrator agrees them by completing that task.

use chrono::{Days, NaiveDate};
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::CouncilCode;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::contract::code::task::{AGREE_APOLOGIES, CHECK_ATTENDANCE};
use permanence_core::panel::{SentApologies, Substitute};
use permanence_core::tasks::NO_LONGER_NEEDED;
use permanence_service::access::chairs::ChairPosts;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::{SittingId, TaskId};
use permanence_store::{Conn, StoreError};

use super::draft::DraftAttendance;
use super::saving::admit;
use super::service::SittingAttendance;
use crate::members::record::PanelMember;
use crate::members::store::panel_member_list_of_person;
use crate::members::warnings::{SeatHolder, warning};
use crate::people::record::PersonKind;
use crate::people::store::person_find_by_reference;
use crate::sittings::record::{Sitting, SittingStatus};
use crate::sittings::store::sitting_lock_in_txn;
use crate::tasks::completion::{Completion, load_in_txn, store_change_in_txn};
use crate::tasks::engine::{add_in_txn, apply_in_txn};
use crate::tasks::for_post::{check_change, may_change};
use crate::tasks::judgement::load_any;
use crate::tasks::record::{Task, TaskState, Verdict, apologies_of, is_apology_of};
use crate::tasks::reopening::open_again;
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::task_list_of_sittings;

/// How long the administrator has to answer, unless the sitting is sooner. A substitute needs time to read the papers.
const TO_ANSWER: Days = Days::new(3);

const SITTING_MOVED: &str = "sitting_moved";
const ALREADY_ATTENDS: &str = "already_attends";

/// One person's appointments and apologies for a sitting, with the sitting's attendance list.
struct MemberAtSitting {
    person: String,
    attendance: DraftAttendance,
    /// The person's appointments to the sitting's panel on the day of the sitting.
    terms: Vec<PanelMember>,
    /// The tasks for their apologies that are open or agreed, and not taken back.
    tasks: Vec<Task>,
}

/// Sends the caller's apologies, and returns the administrator's task.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Conflict`] if the sitting is over; [`ServiceError::ConflictAt`] if they are sent
/// already; [`ServiceError::Invalid`] if the caller is not a member on that day, or the substitute cannot attend.
pub(crate) async fn send(
    context: &CouncilContext,
    id: SittingId,
    reason: Option<String>,
    substitute: Option<String>,
    once: Idempotent<Task>,
) -> Result<Creation<Task>, ServiceError> {
    let today = context.services.today();
    let work = context.work().create(once, async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        let me = unit.caller.actor.id.clone();
        let member = MemberAtSitting::load(unit.tx, unit.council, id, &me).await?;
        let held_on = member.attendance.sitting.held_on;
        let record = person_find_by_reference(unit.tx, unit.council, &me).await?;
        let Some(post) = member.post().filter(|_| !record.is_some_and(|it| it.has_left(today))) else {
            let message = "You are not a member of this panel on the day of the sitting. If that is wrong, ask the panel administrator.";
            return Err(ServiceError::invalid("", "not_in_office", message));
        };
        is_to_come(&member.attendance.sitting, today)?;
        if !member.can_send() || (substitute.is_none() && member.attendance.has_apologies(&me)) {
            let message = "You have sent your apologies for this sitting already. To change them, take them back first.";
            return Err(ServiceError::conflict_at("", "already_exists", message));
        }
        if let Some(person) = &substitute {
            member.check_substitute(unit.tx, unit.council, person).await?;
        }
        let substitute = substitute.map(|person_ref| Substitute { person_ref, substitute_for: post });
        let sent = SentApologies { held_on, reason, substitute, withdrawn_on: None };
        let draft = member.task(AGREE_APOLOGIES, today).map(|draft| {
            draft.with(|it| (it.asked_by, it.apologies) = (Some(me), Some(sent)))
        });
        let task = add_in_txn(unit, origin(id), draft).await?.pop();
        Ok(task.ok_or(StoreError::Corrupt("the task for apologies"))?)
    });
    work.await
}

/// Takes the caller's apologies back. Their substitute loses the papers at once, and the administrator is told if the attendance changes.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if there are none, or the sitting is over.
pub(crate) async fn withdraw(
    context: &CouncilContext,
    id: SittingId,
    admits: Admits,
) -> Result<(), ServiceError> {
    let today = context.services.today();
    let work = context.work().write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        let me = unit.caller.actor.id.clone();
        let mut member = MemberAtSitting::load(unit.tx, unit.council, id, &me).await?;
        if !admits(member.attendance.sitting.version) {
            return Err(ServiceError::Stale);
        }
        is_to_come(&member.attendance.sitting, today)?;
        if !member.can_withdraw() {
            let message = "You have no apologies for this sitting to take back.";
            return Err(ServiceError::Conflict(message.into()));
        }
        member.attendance.remove_apologies(&me);
        for mut task in std::mem::take(&mut member.tasks) {
            if let Some(substitute) = agreed_substitute(&task) {
                member.attendance.unseat(substitute)?;
            }
            task.details.apologies.iter_mut().for_each(|it| it.withdrawn_on = Some(today));
            let task = unit.update(task, None).await?;
            apply_in_txn(unit, [task], Verdict::cancel(NO_LONGER_NEEDED), None).await?;
        }
        let draft = member.task(CHECK_ATTENDANCE, today).filter(|_| member.attendance.is_changed);
        add_in_txn(unit, origin(id), draft.map(|draft| draft.with(|it| it.subject = Some(me))))
            .await?;
        member.attendance.store_in_txn(unit).await
    });
    work.await
}

/// Completes a task about apologies, and records them and the substitute in the attendance. Returns `None` for any other task.
pub(crate) async fn agree(
    context: &CouncilContext,
    task: &Task,
    admits: &Admits,
    done: &Completion,
) -> Result<Option<Task>, ServiceError> {
    let Some(sent) = apologies_of(task).filter(|_| task.is_open()) else { return Ok(None) };
    let (done, today) = (done.clone().for_post(context, task).await?, context.services.today());
    let mut member = MemberAtSitting::of_task(context, task).await?;
    if member.terms.is_empty() {
        let message = "This person is no longer a member on the day of the sitting. Refuse the apologies, or correct their appointment.";
        return Err(ServiceError::Conflict(message.into()));
    }
    member.attendance.excuse(&member.terms)?;
    if let Some(substitute) = &sent.substitute {
        let (council, person) = (&context.caller.council, &substitute.person_ref);
        let check = async |conn: &mut Conn| member.check_substitute(conn, council, person).await;
        context.services.store.read(check).await?;
        member.attendance.seat(substitute, context.services.now());
        // This only checks that the policy allows the substitute.
        // The list is not complete yet, so the chair and the status that `admit` sets are discarded.
        admit(context, &mut member.attendance.sitting.clone(), &member.attendance.list).await?;
    }
    let (id, admits, attendance) = (task.id, admits.clone(), member.attendance);
    if attendance.is_changed && is_to_come(&attendance.sitting, today).is_err() {
        let message = "The sitting has begun or is cancelled. Record the apologies and any substitute in its attendance first, or refuse them.";
        return Err(ServiceError::Conflict(message.into()));
    }
    let work = context.work().write(async move |unit| {
        attendance.store_in_txn(unit).await?;
        let task = load_in_txn(unit, id, &admits).await?;
        done.store_in_txn(unit, task, today).await
    });
    work.await.map(Some)
}

/// Reopens agreed apologies, and removes them and the substitute from the attendance. Returns `None` for any other task.
pub(crate) async fn undo_agreement(
    context: &CouncilContext,
    id: TaskId,
    admits: &Admits,
    reason: &str,
) -> Result<Option<Task>, ServiceError> {
    let task = load_any(context, id).await?;
    let is_standing = apologies_of(&task).is_some_and(|it| it.withdrawn_on.is_none());
    if !is_standing || task.status != TaskState::Completed {
        return Ok(None);
    }
    check_change(context, &task).await?;
    let (MemberAtSitting { person, mut attendance, tasks, .. }, today) =
        (MemberAtSitting::of_task(context, &task).await?, context.services.today());
    is_to_come(&attendance.sitting, today)?;
    if tasks.iter().all(|it| it.id == id || it.is_open()) {
        attendance.remove_apologies(&person);
    }
    if let Some(substitute) = agreed_substitute(&task) {
        attendance.unseat(substitute)?;
    }
    let (admits, reason) = (admits.clone(), reason.to_owned());
    let work = context.work().write(async move |unit| {
        attendance.store_in_txn(unit).await?;
        let mut task = load_in_txn(unit, id, &admits).await?;
        open_again(&mut task, &reason, today)?;
        store_change_in_txn(unit, task, Some(reason)).await
    });
    work.await.map(Some)
}

/// The warnings on a task to agree apologies. `None` if there are none, or if the caller cannot agree them.
pub(crate) async fn warnings(
    context: &CouncilContext,
    task: &Task,
) -> Result<Option<Vec<RecordWarning>>, ServiceError> {
    let can_agree = |_: &_| task.is_open() && may_change(context, task, None, false).is_ok();
    let Some(sent) = apologies_of(task).filter(can_agree) else { return Ok(None) };
    let DraftAttendance { sitting, list, .. } =
        MemberAtSitting::of_task(context, task).await?.attendance;
    let mut all = Vec::new();
    if sent.held_on != sitting.held_on {
        let message = "The sitting has moved to another day since these apologies were sent.";
        all.push(warning(SITTING_MOVED, message, "Ask the member whether they can come."));
    }
    if let Some(Substitute { person_ref, substitute_for }) = &sent.substitute {
        let read =
            context.read(async |conn, council| SeatHolder::load(conn, council, person_ref).await);
        let other = read.await?;
        all.extend(other.warning(sitting.held_on));
        let is_member =
            other.terms.iter().any(|it| sits(it, &sitting) && it.substitute_for.is_none());
        let mut own = list.iter().filter(|it| it.person_ref.as_ref() == Some(person_ref));
        if is_member
            || own.any(|it| it.substitute_for.as_ref().is_some_and(|post| post != substitute_for))
        {
            let message = format!(
                "{} has another seat at this sitting, and counts once for the quorum.",
                other.name()
            );
            all.push(warning(
                ALREADY_ATTENDS,
                &message,
                "Check that the panel has enough members.",
            ));
        }
    }
    Ok(Some(all).filter(|all| !all.is_empty()))
}

/// The operations on their own apologies that the caller can call.
pub(crate) async fn offered(
    context: &CouncilContext,
    attended: &SittingAttendance,
) -> Result<Vec<&'static str>, ServiceError> {
    if is_to_come(&attended.sitting, context.services.today()).is_err() {
        return Ok(Vec::new());
    }
    let attendance = DraftAttendance::new(attended.sitting.clone(), attended.attendance.clone());
    let me = &context.caller.actor.id;
    let member = context
        .read(async |conn, council| MemberAtSitting::of(conn, council, attendance, me).await)
        .await?;
    let all = [("sendApologies", member.can_send()), ("withdrawApologies", member.can_withdraw())];
    Ok(all.into_iter().filter_map(|(name, can)| can.then_some(name)).collect())
}

impl MemberAtSitting {
    async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        id: SittingId,
        person: &str,
    ) -> Result<Self, ServiceError> {
        let attendance = DraftAttendance::load(conn, council, id).await?;
        Ok(Self::of(conn, council, attendance, person).await?)
    }

    async fn of_task(context: &CouncilContext, task: &Task) -> Result<Self, ServiceError> {
        let of = task.sitting_id.zip(task.details.asked_by.as_ref());
        let (id, person) = of.ok_or(StoreError::Corrupt("the task for apologies"))?;
        let read =
            async |conn: &mut Conn| Self::load(conn, &context.caller.council, id, person).await;
        context.services.store.read(read).await
    }

    async fn of(
        conn: &mut Conn,
        council: &CouncilCode,
        attendance: DraftAttendance,
        person: &str,
    ) -> Result<Self, StoreError> {
        let mut terms = panel_member_list_of_person(conn, council, person).await?;
        let mut tasks = Vec::new();
        if !terms.is_empty() {
            let sitting = [attendance.sitting.id];
            tasks = task_list_of_sittings(conn, council, &sitting, &[AGREE_APOLOGIES]).await?;
        }
        terms.retain(|it| sits(it, &attendance.sitting));
        terms.sort_by_key(|it| (ChairPosts::is_general(it.role.as_str()), it.id));
        tasks.retain(|task| {
            is_apology_of(task, person)
                && task.status != TaskState::Cancelled
                && apologies_of(task).is_some_and(|it| it.withdrawn_on.is_none())
        });
        Ok(Self { person: person.to_owned(), attendance, terms, tasks })
    }

    /// The post that a substitute would fill. A member who also chairs passes on only their seat.
    fn post(&self) -> Option<permanence_core::Code> {
        let term = self.terms.first()?;
        Some(term.substitute_for.as_ref().unwrap_or(&term.role).clone())
    }

    fn has_substitute(&self) -> bool {
        self.tasks.iter().filter_map(agreed_substitute).any(|it| self.attendance.has_substitute(it))
    }

    /// A member whose apologies are recorded can still propose a substitute.
    fn can_send(&self) -> bool {
        !self.terms.is_empty() && !self.tasks.iter().any(Task::is_open) && !self.has_substitute()
    }

    fn can_withdraw(&self) -> bool {
        self.tasks.iter().any(Task::is_open)
            || self.has_substitute()
            || (!self.terms.is_empty() && self.attendance.has_apologies(&self.person))
    }

    fn task(&self, code: &str, today: NaiveDate) -> Option<Draft> {
        let due_on = today.checked_add_days(TO_ANSWER)?.min(self.attendance.sitting.held_on);
        Draft::own(code, PANEL_ADMINISTRATOR, due_on)
    }

    async fn check_substitute(
        &self,
        conn: &mut Conn,
        council: &CouncilCode,
        person: &str,
    ) -> Result<(), ServiceError> {
        let record = person_find_by_reference(conn, council, person).await?;
        // A member may not learn who the council's carers are.
        let record = record.filter(|it| it.kind != PersonKind::Carer);
        let is_known = record.is_some()
            || !panel_member_list_of_person(conn, council, person).await?.is_empty();
        let (code, message) = if person == self.person {
            ("same_person", "A member cannot be their own substitute. Choose someone else.")
        } else if !is_known {
            (
                "not_found",
                "The substitute is not in the list of staff. The panel administrator can add them.",
            )
        } else if record.is_some_and(|it| it.has_left(self.attendance.sitting.held_on)) {
            (
                "has_left",
                "The substitute's last day is before the sitting. Someone else must be proposed.",
            )
        } else if self.attendance.has_apologies(person) {
            (
                "not_both",
                "The substitute has sent their own apologies for this sitting. Someone else must be proposed.",
            )
        } else {
            return Ok(());
        };
        Err(ServiceError::invalid("/substituteRef", code, message))
    }
}

fn agreed_substitute(task: &Task) -> Option<&Substitute> {
    apologies_of(task)?.substitute.as_ref().filter(|_| task.status == TaskState::Completed)
}

fn sits(term: &PanelMember, sitting: &Sitting) -> bool {
    term.panel == sitting.panel && term.includes(sitting.held_on)
}

/// Refuses a sitting that has begun or is cancelled.
/// A coming sitting has no decisions or minutes that a change of attendance would affect.
fn is_to_come(sitting: &Sitting, today: NaiveDate) -> Result<(), ServiceError> {
    if sitting.status == SittingStatus::Scheduled && today <= sitting.held_on {
        return Ok(());
    }
    let message = "The sitting has begun or is cancelled, so only the panel administrator can change its apologies, in the attendance.";
    Err(ServiceError::Conflict(message.into()))
}

fn origin(id: SittingId) -> Origin {
    Origin { sitting_id: Some(id), ..Origin::default() }
}
