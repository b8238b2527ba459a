//! Decides whether a caller owns a task. Listing one's own tasks and completing a task use the same check.

use std::collections::BTreeSet;
use std::sync::Arc;

use permanence_cases::record::{Case, CaseStatus};
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER};
use permanence_service::access::readers::{Guards, Ways, all_guards};
use permanence_service::case_people::staff_in_role;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{ALL_ROWS, StoreError};

use super::own::is_own;
use super::record::{ABOUT_TASKS, FollowUp, FollowUpKind};
use crate::people::record::{Person, PersonFilter, PersonKind};
use crate::people::store::person_list;
use crate::posts::service::Posts;

/// The people who can take a task off another person's list.
pub(crate) struct Staff {
    people: Vec<Person>,
    pub(crate) guards: Guards,
}

impl Staff {
    /// Without guards it loads all of the council.
    pub(crate) async fn load(
        context: &CouncilContext,
        guards: Option<Guards>,
    ) -> Result<Self, ServiceError> {
        let now = context.services.now();
        let read = context.work().list(async move |conn, caller| {
            let kind = vec![PersonKind::Staff, PersonKind::Other];
            let filter = PersonFilter { kind, ..PersonFilter::default() };
            let people = person_list(conn, &caller.council, &filter, None, ALL_ROWS).await?;
            let guards = match guards {
                Some(guards) => guards,
                None => all_guards(conn, &caller.council, now).await?,
            };
            Ok::<_, StoreError>(Self { people, guards })
        });
        read.await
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
        // Anyone can be given an action on its own, and only their token says whether they see its case.
        if task.assignee_id.is_some() && !is_own(task) {
            return false;
        }
        // The role of a notice receives it, and the administrator sends it, unless it is about another task.
        let is_administrator = self.posts.contains(PANEL_ADMINISTRATOR);
        if task.kind == FollowUpKind::Notice && !ABOUT_TASKS.contains(&task.code.as_str()) {
            return is_administrator;
        }
        let is_no_ones = task.responsible_role.is_none() || (is_own(task) && case.is_none());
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
            let named: Vec<String> =
                posts.flat_map(|it| staff_in_role(case, it.as_str(), today)).collect();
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
