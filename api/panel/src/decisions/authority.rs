//! Whose decision a caller may withdraw or replace: one that they recorded, or one of a post that they hold.

use permanence_cases::posts::chairs_of;
use permanence_cases::record::Case;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::{Code, Effect, Finding};
use permanence_service::rights::{Right, Role};
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::history::is_history;
use super::record::Decision;
use crate::posts::record::NOT_HELD;
use crate::posts::service::{Appointments, Posts, THE_CHAIR};

/// The caller's appointments, if a decision needs them.
#[derive(Default)]
pub(crate) struct Authority(Option<Appointments>);

impl Authority {
    /// For the offers of these decisions. Only strict mode takes one back.
    pub(crate) async fn for_offers(
        context: &CouncilContext,
        all: &[Decision],
    ) -> Result<Self, ServiceError> {
        Self::load(context, if context.services.is_strict() { all } else { &[] }).await
    }

    async fn load(context: &CouncilContext, all: &[Decision]) -> Result<Self, ServiceError> {
        if all.iter().all(|it| needs_no_post(context, it)) {
            return Ok(Self::default());
        }
        Ok(Self(Some(Appointments::load(context).await?)))
    }

    /// In strict mode, refuses the change of another post's decision.
    pub(crate) fn check(
        &self,
        context: &CouncilContext,
        decision: &Decision,
        case: Option<&Case>,
    ) -> Result<(), ServiceError> {
        if !context.services.is_strict() || self.covers(context, decision, case) {
            return Ok(());
        }
        let message = match post_of(decision).as_str() {
            post if THE_CHAIR.contains(&post) => "Only a chair of this panel or the head of service can change what it decided or recommended.".to_owned(),
            post => format!("This is a decision of the post `{post}`, which you do not hold. Ask its holder to change it."),
        };
        Err(ServiceError::invalid("", NOT_HELD, message))
    }

    /// Today's holder counts too, so that a mistake can be put right after its maker has left.
    fn covers(&self, context: &CouncilContext, decision: &Decision, case: Option<&Case>) -> bool {
        if needs_no_post(context, decision) {
            return true;
        }
        let Some(appointments) = &self.0 else { return false };
        let (post, details) = (post_of(decision), decision.details());
        let asked = decision.facts.get(fact::PANEL).and_then(Value::as_str);
        let panel = details.panel.or_else(|| Code::new(asked?).ok());
        // A chair's access to the case ends, and someone must still be able to put the panel's record right.
        let chairs = |policy| chairs_of(policy, panel.as_ref()).any(|it| it.as_str() == post);
        if context.caller.rights.has_role(Role::HeadOfService)
            && (THE_CHAIR.contains(&post.as_str())
                || context.policy(decision.decided_on).is_ok_and(chairs))
        {
            return true;
        }
        // The post that chaired speaks for the panel, but a chair does not gain that post.
        let chairing = details.chair.flatten().filter(|_| THE_CHAIR.contains(&post.as_str()));
        [decision.decided_on, context.services.today()].into_iter().any(|on| {
            let Ok(mut posts) = Posts::new(context, appointments, on) else { return false };
            if let Some(panel) = &panel {
                posts = posts.on_panel(panel);
            }
            posts.holds(&post, case) || posts.chaired_by(chairing.clone()).holds(&post, case)
        })
    }
}

/// Checks that the caller may change a decision. Without strict mode, that of another post gets a warning instead.
pub(super) async fn note_change(
    context: &CouncilContext,
    decision: &mut Decision,
    case: &Case,
) -> Result<(), ServiceError> {
    let authority = Authority::load(context, std::slice::from_ref(decision)).await?;
    authority.check(context, decision, Some(case))?;
    if !authority.covers(context, decision, Some(case))
        && let (Value::Array(findings), Ok(code)) = (&mut decision.findings, Code::new(NOT_HELD))
    {
        let message =
            "This was withdrawn or corrected by a user who does not hold the post that decided.";
        findings.push(json!(Finding::new(code, Effect::Flag, message)));
    }
    Ok(())
}

/// Those who oversee imports correct history, whose posts may no longer exist. An administrator without the permission to decide
/// is limited to their own slips elsewhere.
fn needs_no_post(context: &CouncilContext, decision: &Decision) -> bool {
    let caller = &context.caller;
    !caller.rights.has(Right::PanelDecide)
        || (is_history(decision) && caller.rights.has(Right::ImportsRead))
        || decision.details().recorded_by.is_some_and(|it| it.id == caller.actor.id)
}

/// The post that had the last word.
fn post_of(decision: &Decision) -> String {
    let sent = decision.details().facts.unwrap_or_default();
    let ratifier = sent.get(&camel(fact::RATIFIED_BY)).and_then(Value::as_str);
    ratifier.unwrap_or(&decision.decided_by).to_owned()
}
