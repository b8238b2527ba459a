//! Decides which children and steps on the weekly list are the caller's own, for the filter `mine` and the list
//! `to_do`. It grants no access: it only picks among the children whom the caller may see.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_cases::posts::roles_in_post;
use permanence_cases::record::Case;
use permanence_core::rulebook::Policy;
use permanence_service::access::posts_on_cases;
use permanence_service::case_people::is_same_post;
use permanence_service::rights::{Principal, Role};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::lists::Entry;

/// The roles, teams and posts that make a child or a step the caller's own.
pub(super) struct OwnWork {
    principal: Principal,
    /// The posts that the caller holds or covers on each case.
    posts: HashMap<CaseId, Vec<String>>,
}

impl OwnWork {
    pub(super) async fn load(
        context: &CouncilContext,
        principal: Principal,
    ) -> Result<Self, ServiceError> {
        let posts =
            posts_on_cases(&context.services, &context.caller.council, &principal.subject).await?;
        Ok(Self { principal, posts: posts.into_iter().into_group_map() })
    }

    pub(super) fn has_child(&self, case: &Case) -> bool {
        self.is_worker(case) || self.manages(case) || self.posts.contains_key(&case.id)
    }

    /// Whether the caller holds a post for a child. As with tasks, if the case names no one in a post, everyone with
    /// its role holds it.
    pub(super) fn holds(&self, post: &str, child: &Entry, policy: &Policy) -> bool {
        let case = &child.case;
        roles_in_post(policy, post).any(|role| {
            let mut named = self.posts.get(&case.id).into_iter().flatten();
            named.any(|it| is_same_post(it, role))
                || match Role::parse(role) {
                    // The manager answers for a child who has no social worker.
                    Some(Role::SocialWorker) if case.social_worker.is_none() => self.manages(case),
                    Some(Role::SocialWorker) => self.is_worker(case),
                    Some(Role::TeamManager) => self.manages(case),
                    Some(own) => {
                        self.principal.roles.contains(&own)
                            && !child.named_posts.iter().any(|it| is_same_post(it.as_str(), role))
                    }
                    None => false,
                }
        })
    }

    fn is_worker(&self, case: &Case) -> bool {
        case.social_worker.as_ref() == Some(&self.principal.subject)
    }

    fn manages(&self, case: &Case) -> bool {
        let Principal { roles, teams, .. } = &self.principal;
        roles.contains(&Role::TeamManager)
            && case.team.as_ref().is_some_and(|it| teams.contains(it))
    }
}
