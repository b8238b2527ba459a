//! What was agreed for each child on a server: the next open action that a person typed.

use std::collections::HashMap;

use permanence_core::contract::code::OTHER_ACTION;
use permanence_panel::follow_ups::record::{
    FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding,
};
use permanence_panel::follow_ups::store::follow_up_list;
use permanence_panel::people::names::Names;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::lists::Weekly;
use super::notes::{Note, Notes};

/// `context` has the reader's scope for the records of panels.
pub(super) async fn agreed(
    context: &CouncilContext,
    lists: &Weekly,
) -> Result<Notes, ServiceError> {
    let (today, seal) = (context.services.today(), context.work().seal().await?);
    let filter =
        FollowUpFilter { status: vec![FollowUpStanding::Open], today, ..FollowUpFilter::default() };
    let read = context.work().list(async move |conn, caller| {
        let (kind, all) = (FollowUpKind::Action, (None, i64::MAX));
        follow_up_list(conn, &caller.council, &caller.scope, kind, &filter, all).await
    });
    let is_typed =
        |it: &FollowUp| it.code == *OTHER_ACTION || it.details().set_by_panel == Some(true);
    let mut next: HashMap<CaseId, FollowUp> = HashMap::new();
    // The list has the earliest due date first.
    for action in read.await?.into_iter().filter(|it| is_typed(it) && !seal.hides(it.id.untyped()))
    {
        if let Some(id) = action.case_id {
            next.entry(id).or_insert(action);
        }
    }
    let assignees: Vec<_> = next.values().filter_map(|it| it.assignee_id).collect();
    let (names, policy) = (Names::load(context, [], assignees, []).await?, context.policy(today)?);
    let note = |action: &FollowUp| {
        let assignee = action.assignee_id.and_then(|id| names.person(id)).map(str::to_owned);
        let post = action.responsible_role.as_ref().map(|it| label(policy, it.as_str()));
        let text = action.details().description.flatten();
        Note {
            text: text.unwrap_or_else(|| label(policy, action.code.as_str())),
            who: assignee.or(post).unwrap_or_default(),
            by: action.due_on,
        }
    };
    let of_children = lists
        .children()
        .filter_map(|child| Some((child.case.reference.clone(), note(next.get(&child.case.id)?))));
    Ok(of_children.collect())
}
