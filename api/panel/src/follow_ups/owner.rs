//! Decides whether a caller owns a task. Listing one's own tasks and completing a task use the same check.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER};
use permanence_service::access::claims::Claim;
use permanence_service::access::readers::{Guards, Ways, all_guards};
use permanence_service::access::store_claims::claims_on_cases;
use permanence_service::access::store_readers::guards;
use permanence_service::case_people::{needs_naming, staff_in_role};
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, PersonId};
use permanence_store::of_cases::by_case;
use permanence_store::{ALL_ROWS, StoreError};

use super::own::is_own;
use super::record::{ABOUT_TASKS, FollowUp, FollowUpKind};
use super::store::cases_with_personal_tasks;
use crate::people::record::{Person, PersonFilter, PersonKind};
use crate::people::store::person_list;
use crate::posts::service::Posts;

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
        let is_covered =
            roles().map(|it| reach(it, Right::PanelRead)).any(|it| it.council || it.teams);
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
}

impl<'a> Owner<'a> {
    pub(crate) async fn of(context: &'a CouncilContext) -> Result<Self, ServiceError> {
        Self::among(context, Arc::new(Staff::load(context, None).await?)).await
    }

    /// Whether one task is the caller's.
    pub(crate) async fn is_of(
        context: &'a CouncilContext,
        task: &FollowUp,
        case: Option<&Case>,
    ) -> Result<bool, ServiceError> {
        let (ids, now) = (Vec::from_iter(task.case_id), context.services.now());
        let guards =
            context.read(async |conn, council| guards(conn, council, &ids, now).await).await?;
        let staff = Staff::load(context, Some((ids, guards))).await?;
        Ok(Self::among(context, Arc::new(staff)).await?.has(task, case))
    }

    pub(crate) async fn among(
        context: &'a CouncilContext,
        staff: Arc<Staff>,
    ) -> Result<Self, ServiceError> {
        let posts = Posts::of(context, context.services.today()).await?;
        Ok(Self { context, posts: posts.all().into_iter().map(str::to_owned).collect(), staff })
    }

    pub(crate) fn has(&self, task: &FollowUp, case: Option<&Case>) -> bool {
        let me = self.staff.person(&self.context.caller.actor.id).map(|person| person.id);
        if task.assignee_id.is_some() && task.assignee_id == me {
            return true;
        }
        let today = self.context.services.today();
        let is_left = task
            .assignee_id
            .zip(case)
            .is_some_and(|(id, case)| self.staff.has_lost(id, case, today));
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
        let mut posts =
            task.responsible_role.clone().into_iter().chain(task.details().assigned_to.flatten());
        (is_administrator && is_no_ones) || posts.any(|post| self.acts_as(&post, case))
    }

    /// The people whom a case names in a post have its tasks. Without any who can see it, all holders do, and the
    /// administrator if no token has the post.
    fn acts_as(&self, post: &Code, case: Option<&Case>) -> bool {
        let (today, caller) = (self.context.services.today(), &self.context.caller);
        if let (Some(case), Ok(policy)) = (case, self.context.policy(today)) {
            let posts = std::iter::once(post)
                .chain(policy.rulebook.holders.get(post).into_iter().flatten());
            let named = posts.flat_map(|it| staff_in_role(case, it.as_str(), today));
            let named: Vec<String> =
                named.filter(|it| !self.staff.has_ended(it, case, today)).collect();
            if named.contains(&caller.actor.id) {
                return true;
            }
            if named.iter().any(|reference| self.sees(reference, case)) {
                return false;
            }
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
