//! Whose decision a caller may withdraw or replace: one that they recorded, or one of a post that they hold.

use permanence_cases::posts::chairs_of;
use permanence_cases::record::Case;
use permanence_core::code::camel;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::contract::fact;
use permanence_core::{Code, Effect, Finding};
use permanence_service::access::claims::SEAT_LASTS;
use permanence_service::access::covers;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::{Right, Role};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, SittingId};
use serde_json::{Value, json};

use super::hearing::Hearing;
use super::history::is_history;
use super::record::Decision;
use crate::panel_file::record::{PanelFile, Part};
use crate::posts::record::NOT_HELD;
use crate::posts::service::{Posts, THE_CHAIR};

/// The records that say whether the caller may change some decisions.
#[derive(Default)]
pub(crate) struct Authority(PanelFile);

impl Authority {
    /// For these decisions, each with whether the caller can open its case.
    pub(crate) async fn load<'a>(
        context: &CouncilContext,
        all: impl Iterator<Item = (&'a Decision, bool)>,
    ) -> Result<Self, ServiceError> {
        let (mut needs_posts, mut sittings) = (false, Vec::new());
        for (decision, is_readable) in all {
            if context.services.is_strict() {
                needs_posts |= !needs_no_post(context, decision);
            } else if !is_readable && !is_recent_own(context, decision) {
                sittings.extend(decision.booking_id.and(decision.sitting_id));
            }
        }
        if needs_posts {
            return Self::of_caller(context).await;
        }
        Hearing::file_of_sittings(context, sittings, true).await.map(Self)
    }

    async fn of_caller(context: &CouncilContext) -> Result<Self, ServiceError> {
        PanelFile::default().fetch(context, Part::of_caller(&context.caller)).await.map(Self)
    }

    /// Checks that the caller may withdraw or correct a decision.
    pub(crate) fn may_change(
        &self,
        context: &CouncilContext,
        decision: &Decision,
        case: Option<&Case>,
        is_readable: bool,
    ) -> Result<(), ServiceError> {
        self.refuse_stranger(context, decision, is_readable)?;
        self.check(context, decision, case)
    }

    /// The person who recorded a decision can put it right for as long as a seat would last, because an attendance list need not name
    /// its chair. Without strict mode so can any chair, unless the list names another.
    pub(crate) fn refuse_stranger(
        &self,
        context: &CouncilContext,
        decision: &Decision,
        is_readable: bool,
    ) -> Result<(), ServiceError> {
        let has_chaired = |place: (BookingId, SittingId)| {
            let hearing = Hearing::in_file(&self.0, place);
            let posts = hearing.and_then(|it| it.posts(context, decision.decided_on).ok());
            posts.is_some_and(|it| it.holds(PANEL_CHAIR, None))
        };
        let place = decision.booking_id.zip(decision.sitting_id);
        if is_readable
            || is_recent_own(context, decision)
            || (!context.services.is_strict() && place.is_none_or(has_chaired))
        {
            return Ok(());
        }
        let message = "You cannot open this child's case, so you cannot change a decision on it. Ask the head of service to withdraw it, and then record the right one.";
        Err(ServiceError::invalid("", NOT_HELD, message))
    }

    /// In strict mode, refuses the change of another post's decision.
    fn check(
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
            let Ok(mut posts) = Posts::in_file(context, &self.0, on) else { return false };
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
    if needs_no_post(context, decision) {
        return Ok(());
    }
    let authority = Authority::of_caller(context).await?;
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

fn is_recent_own(context: &CouncilContext, decision: &Decision) -> bool {
    let last = local_day(decision.created_at).checked_add_days(SEAT_LASTS);
    decision.details().recorded_by.is_some_and(|it| it.id == context.caller.actor.id)
        && last >= Some(context.services.today())
}

/// Whether a case is among those that the caller can open.
pub(crate) fn is_readable(readable: &CaseScope, case: Option<&Case>) -> bool {
    case.is_some_and(|it| covers(readable, it.id, it.social_worker.as_ref(), it.team.as_ref()))
}

/// The post that had the last word.
fn post_of(decision: &Decision) -> String {
    let sent = decision.details().facts.unwrap_or_default();
    let ratifier = sent.get(&camel(fact::RATIFIED_BY)).and_then(Value::as_str);
    ratifier.unwrap_or(&decision.decided_by).to_owned()
}
