//! Who may withdraw or replace a decision: the chair of its item or the post that decided, the head of service, and the person who
//! recorded it.

use permanence_cases::record::Case;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_service::access::chairs::means_the_chair;
use permanence_service::access::claims::SEAT_LASTS;
use permanence_service::access::is_in_scope;
use permanence_service::codes::{in_sentence, label};
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use serde_json::Value;

use super::hearing::Hearing;
use super::history::is_history;
use super::record::Decision;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::posts::record::NOT_HELD;
use crate::posts::service::Posts;

/// The records that say whether the caller may change some decisions.
#[derive(Default)]
pub(crate) struct Authority(PanelFile);

impl Authority {
    /// Loads the records for these decisions. Each comes with whether the caller can open its case.
    pub(crate) async fn load<'a>(
        context: &CouncilContext,
        all: impl Iterator<Item = (&'a Decision, bool)>,
    ) -> Result<Self, ServiceError> {
        let all: Vec<&Decision> =
            all.filter(|it| !needs_no_post(context, it.0, it.1)).map(|it| it.0).collect();
        let sittings: Vec<_> =
            all.iter().filter_map(|it| it.booking_id.and(it.sitting_id)).collect();
        let file = match sittings.is_empty() {
            true => {
                PanelFile::default()
                    .fetch(
                        context,
                        FilePart::of_caller(&context.caller)
                            .into_iter()
                            .filter(|_| !all.is_empty()),
                    )
                    .await
            }
            false => Hearing::file_of_sittings(context, sittings, true).await,
        };
        file.map(Self)
    }

    /// Checks that the caller may withdraw or correct a decision.
    pub(crate) fn may_change(
        &self,
        context: &CouncilContext,
        decision: &Decision,
        case: Option<&Case>,
        is_readable: bool,
    ) -> Result<(), ServiceError> {
        if needs_no_post(context, decision, is_readable) || self.overrules(context, decision, case)
        {
            return Ok(());
        }
        let message = match post_of(decision).as_str() {
            post if means_the_chair(post) => "Only the chair for this booking or the head of service can change what the panel decided or recommended.".to_owned(),
            post => {
                let post = in_sentence(&label(context.policy(context.services.today())?, post));
                format!("This is a decision of the {post}. Ask the holder of that post or the head of service to change it.")
            }
        };
        Err(ServiceError::invalid("", NOT_HELD, message))
    }

    /// Whether the caller held the deciding post on the day of the decision, or holds it today.
    /// Today's holder counts so that a mistake can be corrected after its maker has left.
    fn overrules(
        &self,
        context: &CouncilContext,
        decision: &Decision,
        case: Option<&Case>,
    ) -> bool {
        let (post, place) = (post_of(decision), decision.booking_id.zip(decision.sitting_id));
        let hearing =
            place.and_then(|(booking, sitting)| Hearing::in_file(&self.0, booking, sitting));
        // A person who recorded the panel's decision in their own name chaired the item, even if the list does not say so.
        let has_other_chair = hearing.is_some()
            && means_the_chair(post.as_str())
            && decision.details.on_behalf.is_empty()
            && decision
                .details
                .recorded_by
                .as_ref()
                .is_some_and(|it| it.id != context.caller.actor.id);
        [decision.decided_on, context.services.today()].into_iter().any(|on| {
            let posts = hearing
                .map_or_else(|| Posts::in_file(context, &self.0, on), |it| it.posts(context, on));
            posts.is_ok_and(|it| {
                it.may_overrule(&post, case)
                    && (!has_other_chair || it.is_head() || it.is_in_the_chair())
            })
        })
    }
}

/// Checks that the caller may change a decision.
pub(super) async fn check_authority(
    context: &CouncilContext,
    decision: &Decision,
    case: &Case,
    is_readable: bool,
) -> Result<(), ServiceError> {
    let authority = Authority::load(context, std::iter::once((decision, is_readable))).await?;
    authority.may_change(context, decision, Some(case), is_readable)
}

/// Whether the caller may change a decision without holding its post.
///
/// This applies to their own decision while it is recent or they can open the case, and to imported history if they oversee imports.
/// A caller without `panel.decide` passes too, because the route limits them to their own mistakes.
fn needs_no_post(context: &CouncilContext, decision: &Decision, is_readable: bool) -> bool {
    let caller = &context.caller;
    let is_own = decision.details.recorded_by.as_ref().is_some_and(|it| it.id == caller.actor.id);
    let is_recent = local_day(decision.created_at).checked_add_days(SEAT_LASTS)
        >= Some(context.services.today());
    !caller.rights.has(Right::PanelDecide)
        || (is_history(decision) && caller.rights.has(Right::ImportsRead))
        || (is_own && (is_readable || is_recent))
}

/// Whether a case is among those that the caller can open.
pub(crate) fn is_readable(readable: &CaseScope, case: Option<&Case>) -> bool {
    case.is_some_and(|it| is_in_scope(readable, it))
}

/// The post that made the decision final: the one that ratified it, or else the one that decided.
fn post_of(decision: &Decision) -> String {
    let sent = decision.details.facts.clone().unwrap_or_default();
    let ratifier = sent.get(&camel(fact::RATIFIED_BY)).and_then(Value::as_str);
    ratifier.unwrap_or(&decision.decided_by).to_owned()
}
