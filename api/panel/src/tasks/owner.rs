//! Decides whether a task is on a person's own to-do list.
//! Listing one's own tasks, completing a task, and the task to give access all use this.
//!
//! A task belongs to its assignee and their cover, or else to the holders of its post.
//! If none of them can do it, it falls to the panel administrator.

use std::mem::take;

use chrono::NaiveDate;
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::Code;
use permanence_core::contract::code::{
    PANEL_ADMINISTRATOR, PANEL_CHAIR, SOCIAL_WORKER, TEAM_MANAGER,
};
use permanence_core::rulebook::Policy;
use permanence_service::access::chairs::means_the_chair;
use permanence_service::rights::{Right, Role};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::SittingId;
use permanence_store::of_cases::distinct;

use super::for_post::{any_manages_access, right_to_change};
use super::minutes_steps::MinutesStep;
use super::of_council::{PostHolder, is_of_council};
use super::own::is_own;
use super::record::{ABOUT_TASKS, FollowUpKind, Task};
use super::staff::{Accounts, Staff};
use super::store_owner::cases_with_personal_tasks;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::posts::chair::Chair;
use crate::posts::holders::{Candidate, Fit, Holders, PostContext, cover_for, holders};

/// The caller, with the records that decide which tasks are theirs.
pub(crate) struct Owner<'a> {
    pub(super) policy: &'a Policy,
    pub(super) today: NaiveDate,
    pub(super) me: Candidate,
    pub(super) file: PanelFile,
    pub(super) accounts: Accounts,
}

/// The to-do list of one person.
pub(crate) struct TodoList<'a> {
    pub(crate) policy: &'a Policy,
    pub(crate) staff: Staff<'a>,
    pub(crate) me: &'a Candidate,
}

impl<'a> Owner<'a> {
    /// Loads the records for a list of tasks, except those of cases and sittings. Call [`Self::load_batch`] before asking about any task.
    pub(crate) async fn for_list(context: &'a CouncilContext) -> Result<Self, ServiceError> {
        Self::load(context, PanelFile::default(), Vec::new()).await
    }

    /// Makes sure that the records of these tasks' cases and sittings are loaded. Those of other tasks may be dropped.
    pub(crate) async fn load_batch(
        &mut self,
        context: &CouncilContext,
        tasks: &[&Task],
    ) -> Result<(), ServiceError> {
        let ids = distinct(tasks.iter().filter_map(|it| it.case_id));
        let needs_accounts = self.needs_accounts(context);
        let sittings = if needs_accounts { sittings_of_chair(tasks) } else { Vec::new() };
        if self.file.is_for(&ids, &sittings) {
            return Ok(());
        }
        let (file, today, now) = (take(&mut self.file), self.today, context.services.now());
        let read = context.work().list(async move |conn, caller| {
            let council = &caller.council;
            let personal = cases_with_personal_tasks(conn, council, &ids).await?;
            let file =
                file.for_cases(personal).load(conn, council, [FilePart::Claims(today)]).await?;
            file.for_cases(ids).load(conn, council, [FilePart::Guards(now)]).await
        });
        self.file = read.await?;
        if needs_accounts {
            self.load_chairs(context, sittings).await?;
        }
        Ok(())
    }

    /// Loads only the records that these tasks need.
    pub(crate) async fn for_tasks(
        context: &'a CouncilContext,
        tasks: &[&Task],
    ) -> Result<Self, ServiceError> {
        let file = PanelFile::of_cases(tasks.iter().filter_map(|it| it.case_id));
        Self::load(context, file, sittings_of_chair(tasks)).await
    }

    /// Loads the records that decide, for every recorded person, which tasks about a case are theirs.
    pub(super) async fn for_all_staff(
        context: &'a CouncilContext,
        case: &Case,
        sitting: Option<SittingId>,
    ) -> Result<Self, ServiceError> {
        let mut owner = Self::without_accounts(context, PanelFile::of_cases([case.id])).await?;
        owner.load_chairs(context, Vec::from_iter(sitting)).await?;
        owner.load_users(context).await?;
        Ok(owner)
    }

    /// Whether one task is the caller's.
    pub(crate) async fn is_of(
        context: &'a CouncilContext,
        task: &Task,
        case: Option<&Case>,
    ) -> Result<bool, ServiceError> {
        Ok(Self::for_tasks(context, &[task]).await?.has(task, case))
    }

    /// Whether a task is on the caller's own list. A post does not give them a task about access unless they manage access.
    pub(crate) fn has(&self, task: &Task, case: Option<&Case>) -> bool {
        let lacks_right = task.assignee_id.is_none()
            && right_to_change(task) == Right::AccessManage
            && !any_manages_access(self.me.roles.iter().map(String::as_str));
        !lacks_right && self.list().has(task, case)
    }

    pub(crate) fn as_holder(&self, context: &CouncilContext) -> Result<PostHolder, ServiceError> {
        PostHolder::new(context, self.me.clone())
    }

    pub(super) fn list(&self) -> TodoList<'_> {
        let staff = Staff { file: &self.file, accounts: &self.accounts, today: self.today };
        TodoList { policy: self.policy, staff, me: &self.me }
    }

    pub(super) async fn without_accounts(
        context: &'a CouncilContext,
        file: PanelFile,
    ) -> Result<Self, ServiceError> {
        let (today, guards) = (context.services.today(), FilePart::Guards(context.services.now()));
        let file =
            file.read(context, [guards, FilePart::Claims(today), FilePart::Staff, FilePart::Terms]);
        let (file, policy) = (file.await?, context.policy(today)?);
        let me = Candidate::calling(&file, &context.caller);
        Ok(Self { policy, today, me, file, accounts: Accounts::default() })
    }

    /// Loads the records. `sittings` are those whose chair has one of the tasks.
    async fn load(
        context: &'a CouncilContext,
        file: PanelFile,
        sittings: Vec<SittingId>,
    ) -> Result<Self, ServiceError> {
        let mut owner = Self::without_accounts(context, file).await?;
        if owner.needs_accounts(context) {
            owner.load_chairs(context, sittings).await?;
        }
        if owner.list().is_administrator() {
            owner.load_users(context).await?;
        }
        Ok(owner)
    }

    /// Whether the caller's tasks can depend on other users, because the caller is an administrator or may chair.
    fn needs_accounts(&self, context: &CouncilContext) -> bool {
        context.caller.rights.has(Right::PanelDecide)
            || self.list().is_administrator()
            || self.list().holds(PANEL_CHAIR)
    }
}

impl TodoList<'_> {
    pub(super) fn has(&self, task: &Task, case: Option<&Case>) -> bool {
        self.has_by_post(task, case)
            || (self.is_administrator() && self.is_stranded(task, case))
            || self.replaces_administrator(task)
    }

    /// Whether the person gets an administrator's task as the head of service, because an administrator is excluded from the child.
    /// No record shows whether another administrator is at work.
    fn replaces_administrator(&self, task: &Task) -> bool {
        let is_to_send =
            task.kind == FollowUpKind::Notice && !ABOUT_TASKS.contains(&task.code.as_str());
        task.case_id.is_some_and(|id| self.staff.accounts.without_administrator.contains(&id))
            && self.me.roles.contains(Role::HeadOfService.as_str())
            && task.assignee_id.is_none()
            && (is_to_send || posts_of(task).any(|it| it == *PANEL_ADMINISTRATOR))
    }

    /// Whether a task is the person's by its assignment or its post.
    pub(crate) fn has_by_post(&self, task: &Task, case: Option<&Case>) -> bool {
        let me = self.staff.file.person(&self.me.reference).map(|person| person.id);
        let covers = self.cover_of_assignee(task, case).is_some_and(|it| it == self.me.reference);
        if covers || (task.assignee_id.is_some() && task.assignee_id == me) {
            return true;
        }
        // A standalone task stays with its post too, because its assignee may be unable to see the case.
        // Any other assigned task belongs only to the assignee.
        if task.assignee_id.is_some() && !is_own(task) && !self.has_lost_assignee(task, case) {
            return false;
        }
        // The administrator sends a notice; its role is only the recipient.
        // A notice about another task belongs to that role itself.
        if task.kind == FollowUpKind::Notice && !ABOUT_TASKS.contains(&task.code.as_str()) {
            return self.is_administrator();
        }
        // A task for a panel member falls to the administrator once no member has access to the case through a sitting.
        let claims = case.map_or(&[][..], |it| self.staff.file.claims(it.id));
        let seats = claims.iter().filter(|it| it.sitting_id.is_some());
        let has_no_seat = seats.map(|it| it.holds_on(self.staff.today)).max() == Some(false);
        let is_for_no_one = |role: &Code| *role == *Role::PanelMember.as_str() && has_no_seat;
        let is_no_ones = task.responsible_role.as_ref().is_none_or(is_for_no_one)
            || (is_own(task) && case.is_none());
        (is_no_ones && self.is_administrator())
            || posts_of(task).any(|post| self.acts_as(&post, task, case))
    }

    /// Whether the person does a task for one of its posts.
    ///
    /// The people whom the case names in the post, or who chaired the item, come first.
    /// If none of them can see the task, all holders of the post get it.
    /// The administrator gets it if the post is not a role of a token, and no known holder can see it.
    fn acts_as(&self, post: &Code, task: &Task, case: Option<&Case>) -> bool {
        let Holders { named, found } = self.holders(post, task, case, [self.me]);
        let can = |person: &String| match means_the_chair(post.as_str()) {
            true => self.staff.can_chair(person, task, case),
            false => self.staff.can_work(person, case),
        };
        let is_named = named.contains(&self.me.reference);
        // The task to approve minutes does not pass to other chairs, because only the administrator can record an approval for the chair.
        let approves =
            MinutesStep::of(task) == Some(MinutesStep::Approve) && means_the_chair(post.as_str());
        let is_head = self.me.roles.contains(Role::HeadOfService.as_str());
        if approves && !is_head && self.staff.lacks_closed_case(task) {
            return false;
        }
        if is_named || (approves && !named.is_empty()) || named.iter().any(can) {
            return is_named;
        }
        // A closed case gets no new social worker.
        let is_vacant =
            *post == *SOCIAL_WORKER && case.is_some_and(|it| it.status == CaseStatus::Closed);
        let falls_back = is_vacant || Role::parse(post.as_str()).is_none();
        !found.is_empty()
            || (falls_back && self.is_administrator() && !self.has_known_owner(post, task, case))
    }

    /// Whether a recorded holder of a post is certain to have a task on their own list.
    fn has_known_owner(&self, post: &Code, task: &Task, case: Option<&Case>) -> bool {
        let (staff, Holders { found, .. }) =
            (self.staff, self.holders(post, task, case, &self.staff.accounts.people));
        let mut holders =
            found.iter().filter(|it| it.fit == Fit::Holds).map(|it| &it.person.reference);
        !means_the_chair(post.as_str())
            && holders.any(|it| {
                staff.can_work(it, case)
                    && staff.is_user(it)
                    && (is_of_council(task) || staff.surely_sees(it, case))
                    && !staff.is_sealed_for(it, task)
            })
    }

    /// Whether the records show that none of those who are responsible for a task can do it.
    pub(super) fn is_stranded(&self, task: &Task, case: Option<&Case>) -> bool {
        let staff = self.staff;
        // An administrator cannot decide who has access.
        if right_to_change(task) == Right::AccessManage {
            return false;
        }
        let can_read = |person: &str| staff.is_user(person) && !staff.is_sealed_for(person, task);
        let can = |person: &String| staff.can_work(person, case) && can_read(person);
        if let Some(id) = task.assignee_id.filter(|_| !self.has_lost_assignee(task, case)) {
            let mut assignee = staff.file.people.iter().filter(|it| it.id == id);
            return !assignee.any(|it| it.reference.as_ref().is_some_and(can))
                && !self.cover_of_assignee(task, case).as_ref().is_some_and(can);
        }
        posts_of(task).all(|post| {
            let Holders { named, found } = self.holders(&post, task, case, &staff.accounts.people);
            let known = found.iter().filter(|it| it.fit == Fit::Holds);
            let mut known = known.map(|it| &it.person.reference).peekable();
            match (named.is_empty() && post != *SOCIAL_WORKER, means_the_chair(post.as_str())) {
                (true, true) if !staff.is_business(None, task) => true,
                (false, true) => !named.iter().any(|it| staff.can_chair(it, task, case)),
                (false, false) => !named.iter().any(can),
                // No recorded person holds the post, but a user's token may.
                // That is assumed, unless the case is restricted or has no team for a manager.
                _ if known.peek().is_none() => {
                    let lacks_team = |it: &Case| post == *TEAM_MANAGER && it.team.is_none();
                    !found.is_empty() || case.is_some_and(|it| it.restricted || lacks_team(it))
                }
                (true, true) => !known.any(|it| staff.is_available(it, case) && can_read(it)),
                (true, false) => !known.any(can),
            }
        })
    }

    fn has_lost_assignee(&self, task: &Task, case: Option<&Case>) -> bool {
        task.assignee_id.zip(case).is_some_and(|(id, case)| self.staff.has_lost(id, case))
    }

    fn is_administrator(&self) -> bool {
        self.holds(PANEL_ADMINISTRATOR)
    }

    fn holds(&self, post: &str) -> bool {
        holders(post, self.setting(None, &Chair::default()), [self.me]).may_act()
    }

    fn holders<'p>(
        &self,
        post: &Code,
        task: &Task,
        case: Option<&Case>,
        people: impl IntoIterator<Item = &'p Candidate>,
    ) -> Holders<'p> {
        let file = self.staff.file;
        let sitting = task.sitting_id.and_then(|id| file.sittings.get(&id));
        let chair = match sitting.filter(|_| means_the_chair(post.as_str())) {
            Some(sitting) if MinutesStep::of(task) == Some(MinutesStep::Approve) => {
                Chair::approving(self.policy, file, sitting, self.staff.today)
            }
            Some(sitting) => Chair::in_file(self.policy, file, Some(sitting.id), task.booking_id),
            None => Chair::general(),
        };
        holders(post.as_str(), self.setting(case, &chair), people)
    }

    fn setting<'b>(&'b self, case: Option<&'b Case>, chair: &'b Chair) -> PostContext<'b> {
        let claims = case.map_or(&[][..], |it| self.staff.file.claims(it.id));
        let covers = &self.staff.file.covers;
        let loans = case.and_then(|it| self.staff.file.guards.get(&it.id));
        PostContext {
            policy: self.policy,
            on: self.staff.today,
            case,
            claims,
            covers,
            loans,
            chair,
        }
    }

    /// The user id of the colleague who covers for the assignee of a task.
    fn cover_of_assignee(&self, task: &Task, case: Option<&Case>) -> Option<String> {
        let id = task.assignee_id?;
        let assignee = self.staff.file.people.iter().find(|it| it.id == id)?;
        let chair = Chair::default();
        cover_for(assignee.reference.as_ref()?, self.setting(case, &chair)).map(str::to_owned)
    }
}

/// The sittings whose chair has one of these tasks.
fn sittings_of_chair(tasks: &[&Task]) -> Vec<SittingId> {
    let is_of_chair = |task: &&&Task| posts_of(task).any(|it| means_the_chair(it.as_str()));
    distinct(tasks.iter().filter(is_of_chair).filter_map(|it| it.sitting_id))
}

/// The post that is responsible for a task, and the one that carries it out.
pub(super) fn posts_of(task: &Task) -> impl Iterator<Item = Code> {
    task.responsible_role.clone().into_iter().chain(task.details.assigned_to.clone())
}
