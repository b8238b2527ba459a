//! Who recorded a decision, and for whom.

pub use permanence_core::panel::Recorder;
use permanence_service::{CouncilContext, ServiceError};

use super::record::Decision;
use crate::people::names::Names;

pub(super) async fn recorder(context: &CouncilContext) -> Result<Recorder, ServiceError> {
    let actor = &context.caller.actor;
    let names = Names::load(context, [], [], [actor.id.clone()]).await?;
    let name = names.by_reference(&actor.id).map(str::to_owned);
    Ok(Recorder { id: actor.id.clone(), role: actor.role.clone(), name })
}

/// Name of the person who decided, if another user recorded the decision for them.
#[must_use]
pub fn on_behalf_of(decision: &Decision) -> Option<String> {
    decision.details().on_behalf_of.flatten()
}
