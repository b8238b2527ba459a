//! Appoints the user `panel_chair` before a story uses them, so that a story about a clause need not begin with an appointment.

use std::collections::BTreeSet;

use chrono::Months;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::rulebook::Policy;
use permanence_http::openapi::members;
use permanence_service::access::chairs::ChairPosts;
use serde_json::{Value, json};

use super::play::RunKind;
use super::script::{Action, StoryStep};
use super::stage::Stage;
use super::step::Call;
use super::variations::{Variation, administrator, send};

/// Appoints the user `panel_chair` to each panel of today's policy, unless the panel is in `done`. It does nothing if the story
/// does not use this user, or appoints the panel's chair itself.
pub(super) async fn appoint(
    stage: &Stage,
    steps: &[StoryStep],
    run: RunKind<'_>,
    done: &mut BTreeSet<Code>,
) -> Result<(), String> {
    let calls = || {
        steps
            .iter()
            .filter_map(|it| if let Action::Call(call) = &it.action { Some(call) } else { None })
    };
    let has_chair = calls().any(|it| it.person.subject == PANEL_CHAIR)
        || matches!(run, RunKind::Varied(Variation::Deferred));
    let Some(policy) = stage.policy().filter(|_| has_chair) else { return Ok(()) };
    for panel in &policy.rulebook.panels {
        if !done.insert(panel.code.clone()) || calls().any(|it| appoints(it, policy, &panel.code)) {
            continue;
        }
        let own = panel.chair.iter().chain(panel.sessions.iter().flat_map(|it| &it.chair));
        for post in std::iter::once(PANEL_CHAIR).chain(own.map(Code::as_str)) {
            let term = json!({
                "panel": panel.code, "role": post, "personRef": PANEL_CHAIR, "name": "Rowan Ashdown",
                "fromOn": stage.today() - Months::new(12),
            });
            let term = members(Some(&term)).map(|(name, it)| (name.clone(), it.clone())).collect();
            if send(stage, &administrator(), "appointMember", &term).await?.is_success() {
                break;
            }
        }
    }
    Ok(())
}

fn appoints(call: &Call, policy: &Policy, panel: &Code) -> bool {
    let text = |name: &str| call.members.get(name).and_then(Value::as_str);
    call.operation.id == "appointMember"
        && text("personRef").is_some()
        && policy.panel(text("panel")).is_some_and(|it| it.code == *panel)
        && text("role").is_some_and(|post| ChairPosts::of(policy).has(panel.as_str(), post))
}
