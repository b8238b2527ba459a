//! Decides whether a caller owns a task. Listing one's own tasks and completing a task use the same check.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER, TEAM_MANAGER};
use permanence_service::access::claims::Claim;
use permanence_service::access::readers::{Access, Guards, Ways, all_guards};
use permanence_service::access::store_claims::claims_on_cases;
use permanence_service::access::store_readers::guards;
use permanence_service::case_people::{needs_naming, staff_in_role};
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, PersonId};
use permanence_store::of_cases::{by_case, distinct};
use permanence_store::{ALL_ROWS, StoreError};

use super::chairs::Chairs;
use super::for_post::right_to_change;
use super::own::is_own;
use super::record::{ABOUT_TASKS, FollowUp, FollowUpKind};
use super::store::{cases_with_personal_tasks, sittings_with_tasks_for};
use crate::people::record::{Person, PersonFilter, PersonKind};
use crate::people::store::person_list;
use crate::people::store_users::people_without_account;
use crate::posts::service::{Posts, THE_CHAIR};

/// The people who can take a task off another person's list.
pub(crate) struct Staff {
    people: Vec<Person>,
    pub(crate) guards: Guards,
    claims: HashMap<CaseId, Vec<Claim>>,
}

impl Staff {
    /// For the tasks of these cases; without any, for all open tasks of the council.
    pub(crate) async fn load(
        context: &CouncilContext,
        cases: Option<(Vec<CaseId>, Guards)>,
    ) -> Result<Self, ServiceError> {
        let (now, as_of) = (context.services.now(), context.services.access_as_of());
        let read = context.work().list(async move |conn, caller| {
            let (council, kind) = (&caller.council, vec![PersonKind::Staff, PersonKind::Other]);
            let filter = PersonFilter { kind, ..PersonFilter::default() };
            let people = person_list(conn, council, &filter, None, ALL_ROWS).await?;
            let (ids, guards) = match cases {
                Some(cases) => cases,
                None => (
                    cases_with_personal_tasks(conn, council).await?,
                    all_guards(conn, council, now).await?,
                ),
            };
            let claims = claims_on_cases(conn, council, &ids, as_of).await?;
            let claims = by_case(claims.into_iter().map(|it| (it.case_id, it)));
            Ok::<_, StoreError>(Self { people, guards, claims })
        });
        read.await
    }

    fn claims(&self, person: &str, case: &Case) -> impl Iterator<Item = &Claim> {
        self.claims.get(&case.id).into_iter().flatten().filter(move |it| it.person == person)
    }

    /// Whether a case still names a person whose post on it is over.
    fn has_ended(&self, person: &str, case: &Case, today: NaiveDate) -> bool {
        let posts = self.claims(person, case).filter(|it| it.sitting_id.is_none());
        posts.map(|it| it.holds_on(today)).max() == Some(false)
    }

    /// Whether the records show that a person can no longer open a case. Only their token has their roles for certain.
    fn has_lost(&self, id: PersonId, case: &Case, today: NaiveDate) -> bool {
        let person = self.people.iter().find(|it| it.id == id);
        let Some((person, reference)) = person.and_then(|it| Some((it, it.reference.as_ref()?)))
        else {
            return false;
        };
        let roles = || person.roles.iter().filter_map(|it| Role::parse(it.as_str()));
        let is_covered = roles()
            .map(|it| reach(it, Right::PanelRead))
            .any(|it| it.council || (it.teams && is_of_team(person, case)));
        let needs_claim =
            roles().next().is_some() || person.roles.iter().any(|it| needs_naming(it.as_str()));
        let has_claim = self.claims(reference, case).map(|it| it.holds_on(today)).max();
        self.guards.get(&case.id).is_some_and(|it| !it.admits(reference, Ways::LASTING))
            || (!is_covered
                && self.claims.contains_key(&case.id)
                && has_claim.map_or(needs_claim, |holds| !holds))
    }

    pub(crate) fn person(&self, reference: &str) -> Option<&Person> {
        self.people.iter().find(|person| person.reference.as_deref() == Some(reference))
    }
}

/// A caller with their posts.
pub(crate) struct Owner<'a> {
    context: &'a CouncilContext,
    pub(crate) posts: BTreeSet<String>,
    staff: Arc<Staff>,
    chairs: Chairs,
    /// Loaded only for an administrator, who has their tasks.
    without_account: BTreeSet<String>,
}

impl<'a> Owner<'a> {
    pub(crate) async fn of(context: &'a CouncilContext) -> Result<Self, ServiceError> {
        Self::among(context, Arc::new(Staff::load(context, None).await?))
            .await?
            .with_users(None)
            .await
    }

    /// Whether one task is the caller's.
    pub(crate) async fn is_of(
        context: &'a CouncilContext,
        task: &FollowUp,
        case: Option<&Case>,
    ) -> Result<bool, ServiceError> {
        Ok(Self::for_tasks(context, &[task]).await?.has(task, case))
    }

    /// Loads only what decides on these tasks.
    pub(crate) async fn for_tasks(
        context: &'a CouncilContext,
        tasks: &[&FollowUp],
    ) -> Result<Self, ServiceError> {
        let (ids, now) =
            (distinct(tasks.iter().filter_map(|it| it.case_id)), context.services.now());
        let guards =
            context.read(async |conn, council| guards(conn, council, &ids, now).await).await?;
        let staff = Staff::load(context, Some((ids, guards))).await?;
        Self::among(context, Arc::new(staff)).await?.with_users(Some(tasks)).await
    }

    pub(crate) async fn among(
        context: &'a CouncilContext,
        staff: Arc<Staff>,
    ) -> Result<Self, ServiceError> {
        let posts = Posts::of(context, context.services.today()).await?;
        Ok(Self {
            context,
            posts: posts.all().into_iter().map(str::to_owned).collect(),
            staff,
            chairs: Chairs::default(),
            without_account: BTreeSet::new(),
        })
    }

    /// Loads who chaired and who can sign in, for some tasks or for all, if that can change the caller's tasks.
    async fn with_users(mut self, tasks: Option<&[&FollowUp]>) -> Result<Self, ServiceError> {
        let (context, is_administrator) = (self.context, self.posts.contains(PANEL_ADMINISTRATOR));
        if !is_administrator && !context.caller.rights.has(Right::PanelDecide) {
            return Ok(self);
        }
        let of_chair = |task: &&FollowUp| {
            task.sitting_id.filter(|_| posts_of(task).any(|it| THE_CHAIR.contains(&it.as_str())))
        };
        let sittings = tasks.map(|all| distinct(all.iter().filter_map(of_chair)));
        let read = context.work().list(async move |conn, caller| {
            let sittings = match sittings {
                Some(own) => own,
                None => sittings_with_tasks_for(conn, &caller.council, &THE_CHAIR).await?,
            };
            let without_account = match is_administrator {
                true => people_without_account(conn, &caller.council).await?,
                false => BTreeSet::new(),
            };
            Ok::<_, StoreError>((
                Chairs::load(conn, &caller.council, &sittings).await?,
                without_account,
            ))
        });
        (self.chairs, self.without_account) = read.await?;
        Ok(self)
    }

    /// Whether a task is on the caller's own list.
    pub(crate) fn has(&self, task: &FollowUp, case: Option<&Case>) -> bool {
        self.has_by_post(task, case)
            || (self.posts.contains(PANEL_ADMINISTRATOR) && self.is_stranded(task, case))
    }

    /// Whether the records show that none of those who are responsible for a task can do it.
    fn is_stranded(&self, task: &FollowUp, case: Option<&Case>) -> bool {
        // An administrator cannot decide who has access.
        if right_to_change(task) == Right::AccessManage {
            return false;
        }
        let guard = case.and_then(|it| self.staff.guards.get(&it.id));
        let is_sealed = |person: &str| matches!(guard.map(|it| it.access(person, Ways::LASTING)), Some(Access::Without(it)) if it.covers(task.id.untyped()));
        let can = |person: &String| {
            self.can_work(person, case) && self.is_user(person) && !is_sealed(person)
        };
        if let Some(id) = task.assignee_id.filter(|_| !self.has_lost_assignee(task, case)) {
            return !self
                .staff
                .people
                .iter()
                .any(|it| it.id == id && it.reference.as_ref().is_some_and(can));
        }
        posts_of(task).all(|post| {
            let (chairs, named) = (self.chairs_of(task, &post), self.named(&post, case));
            if !chairs.is_empty() {
                return !chairs.iter().any(|it| self.can_chair(it, case));
            }
            if post == *SOCIAL_WORKER || !named.is_empty() {
                return !named.iter().any(can);
            }
            let is_for_team = post == *TEAM_MANAGER;
            let holds = |it: &&Person| {
                it.roles.contains(&post)
                    && (!is_for_team || case.is_none_or(|case| is_of_team(it, case)))
            };
            let holders: Vec<&String> = self
                .staff
                .people
                .iter()
                .filter(holds)
                .filter_map(|it| it.reference.as_ref())
                .collect();
            // Only tokens may have the post. That is enough, unless a restriction or the lack of a team keeps them out.
            match holders.is_empty() {
                true => case.is_some_and(|it| it.restricted || (is_for_team && it.team.is_none())),
                false => !holders.into_iter().any(can),
            }
        })
    }

    fn has_lost_assignee(&self, task: &FollowUp, case: Option<&Case>) -> bool {
        task.assignee_id
            .zip(case)
            .is_some_and(|(id, case)| self.staff.has_lost(id, case, self.context.services.today()))
    }

    /// Whether a person has signed in, or their record gives them a role with which they can.
    fn is_user(&self, person: &str) -> bool {
        let roles = self.staff.person(person).into_iter().flat_map(|it| &it.roles);
        !self.without_account.contains(person)
            || roles
                .filter_map(|it| Role::parse(it.as_str()))
                .any(|it| !reach(it, Right::PanelRead).is_none())
    }

    fn can_work(&self, person: &str, case: Option<&Case>) -> bool {
        match case {
            Some(case) => self.sees(person, case),
            None => self.staff.person(person).is_some_and(|it| {
                it.kind == PersonKind::Staff && !it.has_left(self.context.services.today())
            }),
        }
    }

    /// An independent chair is not staff, and needs no record.
    fn can_chair(&self, person: &str, case: Option<&Case>) -> bool {
        self.chairs.users.contains(person)
            && self
                .staff
                .person(person)
                .is_none_or(|it| !it.has_left(self.context.services.today()))
            && case
                .and_then(|it| self.staff.guards.get(&it.id))
                .is_none_or(|it| it.admits(person, Ways::LASTING))
    }

    fn chairs_of(&self, task: &FollowUp, post: &Code) -> &[String] {
        if THE_CHAIR.contains(&post.as_str()) { self.chairs.of(task) } else { &[] }
    }

    /// The staff whom a case names in a post today.
    fn named(&self, post: &Code, case: Option<&Case>) -> Vec<String> {
        let today = self.context.services.today();
        let (Some(case), Ok(policy)) = (case, self.context.policy(today)) else {
            return Vec::new();
        };
        let posts =
            std::iter::once(post).chain(policy.rulebook.holders.get(post).into_iter().flatten());
        let named = posts.flat_map(|it| staff_in_role(case, it.as_str(), today));
        named.filter(|it| !self.staff.has_ended(it, case, today)).collect()
    }

    /// Whether a task is the caller's by its assignment or its post.
    pub(crate) fn has_by_post(&self, task: &FollowUp, case: Option<&Case>) -> bool {
        let me = self.staff.person(&self.context.caller.actor.id).map(|person| person.id);
        if task.assignee_id.is_some() && task.assignee_id == me {
            return true;
        }
        let today = self.context.services.today();
        let is_left = self.has_lost_assignee(task, case);
        // Anyone can be given an action on its own, and only their token says whether they see its case.
        if task.assignee_id.is_some() && !is_own(task) && !is_left {
            return false;
        }
        // The role of a notice receives it, and the administrator sends it, unless it is about another task.
        let is_administrator = self.posts.contains(PANEL_ADMINISTRATOR);
        if task.kind == FollowUpKind::Notice && !ABOUT_TASKS.contains(&task.code.as_str()) {
            return is_administrator;
        }
        // Every member of a panel may have lost the case with their seat.
        let is_for_members = |role: &Code| *role == *Role::PanelMember.as_str();
        let seats = case.and_then(|it| self.staff.claims.get(&it.id)).into_iter().flatten();
        let seats_hold =
            seats.filter(|it| it.sitting_id.is_some()).map(|it| it.holds_on(today)).max();
        let is_no_ones = task
            .responsible_role
            .as_ref()
            .is_none_or(|it| is_for_members(it) && seats_hold == Some(false))
            || (is_own(task) && case.is_none());

        (is_administrator && is_no_ones)
            || posts_of(task).any(|post| self.acts_as(&post, task, case))
    }

    /// The people whom a case names in a post, or who chaired the item, have its tasks. Without any who can see it, all holders do, and the
    /// administrator if no token has the post.
    fn acts_as(&self, post: &Code, task: &FollowUp, case: Option<&Case>) -> bool {
        let (me, named, chairs) =
            (&self.context.caller.actor.id, self.named(post, case), self.chairs_of(task, post));
        if named.contains(me) || chairs.contains(me) {
            return true;
        }
        if named.iter().any(|it| self.can_work(it, case))
            || chairs.iter().any(|it| self.can_chair(it, case))
        {
            return false;
        }
        // A closed case gets no new social worker.
        let is_vacant =
            *post == *SOCIAL_WORKER && case.is_some_and(|it| it.status == CaseStatus::Closed);
        let falls_back = is_vacant || Role::parse(post.as_str()).is_none();
        self.posts.contains(post.as_str())
            || (falls_back && self.posts.contains(PANEL_ADMINISTRATOR))
    }

    /// Whether a person is known to be at work and to see a case. A social worker needs no record.
    fn sees(&self, reference: &str, case: &Case) -> bool {
        let is_at_work = match self.staff.person(reference) {
            Some(it) => it.kind == PersonKind::Staff && !it.has_left(self.context.services.today()),
            None => case.social_worker.as_deref() == Some(reference),
        };
        is_at_work
            && self.staff.guards.get(&case.id).is_none_or(|it| it.admits(reference, Ways::LASTING))
    }
}

/// The post that is responsible for a task, and the one that carries it out.
fn posts_of(task: &FollowUp) -> impl Iterator<Item = Code> {
    task.responsible_role.clone().into_iter().chain(task.details().assigned_to.flatten())
}

/// A person whose team is not recorded may be in any.
fn is_of_team(person: &Person, case: &Case) -> bool {
    case.team.is_some() && (person.team.is_none() || person.team == case.team)
}
