//! Completing a follow-up on behalf of the post that is responsible for it.

use permanence_cases::store::case_get;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;

use super::completion::Completion;
use super::record::FollowUp;
use crate::people::names::Names;
use crate::posts::record::OnBehalf;
use crate::posts::service::Posts;

impl Completion {
    /// Notes the responsible post, unless the caller holds it or the follow-up is assigned to them or to a post of theirs.
    pub(crate) async fn for_post(
        mut self,
        context: &CouncilContext,
        follow_up: &FollowUp,
    ) -> Result<Self, ServiceError> {
        let Some(post) = &follow_up.responsible_role else { return Ok(self) };
        let me = &context.caller.actor.id;
        if let Some(assignee) = follow_up.assignee_id
            && Names::load(context, [], [], [me.clone()]).await?.id_of(me) == Some(assignee)
        {
            return Ok(self);
        }
        let mut case = None;
        if let Some(id) = follow_up.case_id {
            let all = CaseScope::all();
            case =
                context.read(async |conn, council| case_get(conn, council, &all, id).await).await?;
        }
        let posts = Posts::of(context, self.on.unwrap_or_else(|| context.services.today())).await?;
        let assigned = follow_up.details().assigned_to.flatten();
        if !assigned.is_some_and(|post| posts.holds(post.as_str(), case.as_ref())) {
            let note = posts.on_behalf(post, case.as_ref());
            self.details.extend(OnBehalf::as_members(note.as_slice()));
        }
        Ok(self)
    }
}
