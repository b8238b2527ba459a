//! The variation of a story in which the administrator enters what the holder of a post did, in that person's name.

use permanence_http::auth::Role;
use permanence_http::openapi::{list, text};
use serde_json::{Map, Value, json};

use super::{DECIDE, URGENT, administrator, send_successfully};
use crate::stories::stage::Stage;
use crate::stories::step::{Call, several};

const RATIFY: &str = "ratifyUrgentDecision";
const SIGN: &str = "signOffExceptionReport";

/// The operations that the holder of a post performs.
pub(super) const RELAYED: [&str; 11] = [
    DECIDE,
    URGENT,
    RATIFY,
    SIGN,
    "recordRecommendation",
    "recordLegalAdvice",
    "overridePaperworkRemoval",
    "submitPaperwork",
    "approveSittingMinutes",
    "recordTrackerFeedback",
    "completeTask",
];

/// Whether the step's person acts in their own post. A step that signs for another post tests a refusal, so it is not changed.
pub(super) fn is_of_holder(call: &Call) -> bool {
    let mut posts = ["role", "approvals"].into_iter().flat_map(|it| several(call.members.get(it)));
    match call.person.role {
        Role::PanelAdministrator => false,
        Role::SocialWorker => posts.all(|it| it == Role::SocialWorker.as_str()),
        _ => call.has.as_ref().is_none_or(|it| !it.to_string().contains("post_not_held")),
    }
}

/// Adds the name and the post that the token of the step's own person would have given.
pub(super) async fn name_holder(
    stage: &Stage,
    call: &Call,
    members: &mut Map<String, Value>,
) -> Result<(), String> {
    let (subject, role) = (stage.subject(&call.person), call.person.role);
    let people = send_successfully(stage, &administrator(), "listPeople", &Map::new()).await?.json;
    let record = list(people.get("items")).find(|it| text(it, "reference") == Some(&subject));
    let terms = send_successfully(stage, &administrator(), "listMembers", &Map::new()).await?.json;
    let term = list(terms.get("items")).find(|it| text(it, "personRef") == Some(&subject));
    let name = record.or(term).and_then(|it| text(it, "name"));
    let name = json!(name.map_or(format!("Example {subject}"), str::to_owned));
    let recorded = record.and_then(|it| it.pointer("/roles/0")).cloned();
    let (id, post) = (call.operation.id.as_str(), recorded.unwrap_or(json!(role.as_str())));
    if id == URGENT || (id == DECIDE && role == Role::HeadOfService) {
        members.entry("decidedBy").or_insert(post);
    }
    let (members, member) = match id {
        SIGN => (Some(members), "name"),
        RATIFY => (members.get_mut("decision").and_then(Value::as_object_mut), "onBehalfOf"),
        _ => (stage.api.takes(call.operation, "/onBehalfOf").then_some(members), "onBehalfOf"),
    };
    if let Some(members) = members {
        members.entry(member).or_insert(name);
    }
    Ok(())
}
