//! Who recorded a decision, and for whom.

use permanence_service::{CouncilContext, ServiceError};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::record::Decision;
use crate::people::names::Names;

/// The user who recorded a decision, as they were at the time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Recorder {
    /// Id of the user.
    pub id: String,
    /// Role of the user.
    pub role: Option<String>,
    /// Name of the user, if the council has a record of them.
    pub name: Option<String>,
}

impl Recorder {
    /// The user who recorded a decision.
    #[must_use]
    pub fn of(decision: &Decision) -> Option<Self> {
        serde_json::from_value(decision.details.get("recordedBy")?.clone()).ok()
    }
}

/// The caller, with their name.
pub(super) async fn recorder(context: &CouncilContext) -> Result<Recorder, ServiceError> {
    let actor = &context.caller.actor;
    let names = Names::load(context, [], [], [actor.id.clone()]).await?;
    let name = names.by_reference(&actor.id).map(str::to_owned);
    Ok(Recorder { id: actor.id.clone(), role: actor.role.clone(), name })
}

/// Name of the person who decided, if somebody else recorded the decision for them.
#[must_use]
pub fn on_behalf_of(decision: &Decision) -> Option<String> {
    decision.details.get("onBehalfOf").and_then(Value::as_str).map(str::to_owned)
}
