//! Notes on a decision which user recorded it, and checks that they hold the post that decided or may record on its behalf.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::code::camel;
use permanence_core::contract::code::PANEL;
use permanence_core::contract::fact;
pub use permanence_core::panel::Recorder;
use permanence_service::access::chairs::means_the_chair;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::maker::name_of;
use super::outcomes::outcomes_of;
use super::record::Decision;
use super::service::NewDecision;
use crate::bookings::item::Item;
use crate::people::names::Names;
use crate::posts::record::OnBehalf;
use crate::posts::record::check_posts;
use crate::posts::record::post_warning;
use crate::posts::service::Posts;

pub use super::record::on_behalf_of;

/// The caller, as a decision stores the user who recorded it.
pub(super) async fn recorder(context: &CouncilContext) -> Result<Recorder, ServiceError> {
    let actor = &context.caller.actor;
    let names = Names::load(context, [], [], [actor.id.clone()]).await?;
    let name = names.by_reference(&actor.id).map(str::to_owned);
    Ok(Recorder { id: actor.id.clone(), role: actor.role.clone(), name })
}

/// The caller's post among those that may give an outcome, if the request names no one. Chairing the sitting gives none.
pub(super) async fn deciding_post(
    context: &CouncilContext,
    item: &Item,
    new: &NewDecision,
    on: NaiveDate,
) -> Result<Option<Code>, ServiceError> {
    if new.decided_by.is_some() || new.on_behalf_of.is_some() {
        return Ok(None);
    }
    let posts = Posts::of(context, on).await?.on_panel(&item.sitting.panel);
    let outcome = outcomes_of(context, item)?.into_iter().find(|it| it.code == new.outcome);
    let mut deciders = outcome.into_iter().flat_map(|it| it.decided_by);
    Ok(deciders.find(|post| *post != *PANEL && posts.holds(post.as_str(), Some(&item.child.case))))
}

/// Notes who decided, and the posts that decided and ratified where the caller does not hold them.
/// A decision outside panel has no `item`.
pub(super) async fn note_posts(
    context: &CouncilContext,
    decision: &mut Decision,
    case: &Case,
    item: Option<&Item>,
) -> Result<(), ServiceError> {
    let mut posts = Posts::of(context, decision.decided_on).await?;
    if let Some(item) = item {
        posts = posts.hearing(item);
    }
    let declared = on_behalf_of(decision).filter(|name| !name.trim().is_empty());
    let is_worker = match (&declared, &case.social_worker) {
        (Some(name), Some(worker)) => {
            Names::load(context, [], [], [worker.clone()]).await?.is_called(worker, name)
        }
        _ => false,
    };
    let sent = decision.details.facts.clone().unwrap_or_default();
    let ratifier = sent.get(&camel(fact::RATIFIED_BY)).and_then(Value::as_str);
    let other = ratifier.filter(|post| *post != decision.decided_by);
    let named = [Some(decision.decided_by.as_str()), other].into_iter().flatten();
    let is_correction = item.is_some_and(|it| it.decision_id.is_some());
    // The head of service can correct what the panel decided, but not decide in the place of another post.
    let head_corrects =
        |post: &Code| is_correction && means_the_chair(post.as_str()) && posts.is_head();
    let note = |post: Code| match declared.is_some() {
        true => {
            let names_worker = is_worker && post.as_str() != Role::SocialWorker.as_str();
            let note = posts.declared(&post);
            let permitted = note.permitted || head_corrects(&post);
            Some(OnBehalf { names_worker, permitted, ..note })
        }
        false if head_corrects(&post) => posts.overriding(&post, case),
        false => posts.on_behalf(&post, Some(case)),
    };
    let notes: Vec<OnBehalf> =
        named.filter_map(|post| Code::new(post).ok()).filter_map(note).collect();
    for note in &notes {
        let pointer = match note.post.as_str() {
            PANEL => "",
            post if ratifier == Some(post) => "/facts/ratifiedBy",
            _ => "/decidedBy",
        };
        check_posts(std::slice::from_ref(note), pointer)?;
    }
    if let Value::Array(findings) = &mut decision.findings {
        findings.extend(notes.iter().filter_map(post_warning).map(|finding| json!(finding)));
    }
    decision.details.on_behalf = notes;
    decision.details.decided_by_name = name_of(context, decision, item).await?;
    Ok(())
}
