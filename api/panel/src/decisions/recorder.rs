//! Who recorded a decision, and for whom.

use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::code::camel;
use permanence_core::contract::fact;
pub use permanence_core::panel::Recorder;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::record::Decision;
use crate::people::names::Names;
use crate::posts::record::OnBehalf;
use crate::posts::service::Posts;

pub(super) async fn recorder(context: &CouncilContext) -> Result<Recorder, ServiceError> {
    let actor = &context.caller.actor;
    let names = Names::load(context, [], [], [actor.id.clone()]).await?;
    let name = names.by_reference(&actor.id).map(str::to_owned);
    Ok(Recorder { id: actor.id.clone(), role: actor.role.clone(), name })
}

/// Notes the posts that decided and ratified, where the caller does not hold them. `chair` is the post that chaired the item.
pub(super) async fn note_posts(
    context: &CouncilContext,
    decision: &mut Decision,
    case: &Case,
    chair: Option<Code>,
) -> Result<(), ServiceError> {
    let posts = Posts::of(context, decision.decided_on).await?.chaired_by(chair);
    let is_declared = on_behalf_of(decision).is_some_and(|name| !name.trim().is_empty());
    let sent = decision.details().facts.unwrap_or_default();
    let ratifier = sent.get(&camel(fact::RATIFIED_BY)).and_then(Value::as_str);
    let ratifier = ratifier.filter(|post| *post != decision.decided_by);
    let named = [Some(decision.decided_by.as_str()), ratifier].into_iter().flatten();
    let note = |post: Code| match is_declared {
        true => Some(posts.declared(&post)),
        false => posts.on_behalf(&post, Some(case)),
    };
    let notes: Vec<OnBehalf> =
        named.filter_map(|post| Code::new(post).ok()).filter_map(note).collect();
    if let Value::Array(findings) = &mut decision.findings {
        findings.extend(notes.iter().filter_map(OnBehalf::finding).map(|finding| json!(finding)));
    }
    OnBehalf::set_in(&mut decision.details, &notes);
    Ok(())
}

/// Name of the person who decided, if another user recorded the decision for them.
#[must_use]
pub fn on_behalf_of(decision: &Decision) -> Option<String> {
    decision.details().on_behalf_of.flatten()
}
