//! Works out which post and which person made a decision, if the request does not name them.

use permanence_core::Code;
use permanence_core::code::camel;
use permanence_core::contract::code::PANEL;
use permanence_core::contract::fact;
use permanence_service::access::chairs::means_the_chair;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::Value;

use super::outcomes::outcomes_of;
use super::record::Decision;
use super::service::NewDecision;
use crate::attendance::record::Attendance;
use crate::bookings::item::Item;
use crate::bookings::record::recommendation_of;
use crate::people::names::{Names, attendee_names, is_same_name};
use crate::posts::chair::chair_of;
use crate::posts::service::Posts;

/// The post that decides on the panel's recommendation, if the request names none. `None` if the panel itself decides.
pub(super) async fn after_recommendation(
    context: &CouncilContext,
    item: &Item,
    new: &NewDecision,
) -> Result<Option<Code>, ServiceError> {
    if new.decided_by.is_some() || recommendation_of(&item.booking).is_none() {
        return Ok(None);
    }
    let outcome = outcomes_of(context, item)?.into_iter().find(|it| it.code == new.outcome);
    let mut deciders = outcome.map(|it| it.decided_by).unwrap_or_default();
    deciders.retain(|post| !means_the_chair(post.as_str()));
    if let Some(ratifier) = new.facts.get(&camel(fact::RATIFIED_BY)).and_then(Value::as_str) {
        return Ok(deciders.into_iter().find(|post| *post == *ratifier));
    }
    if let Some(name) = new.on_behalf_of.as_deref().filter(|it| !it.trim().is_empty()) {
        let is_chair = chair(context, item).await?.is_some_and(|(post, own)| {
            !deciders.contains(&post) && own.is_some_and(|it| is_same_name(&it, name))
        });
        return Ok(deciders.into_iter().next().filter(|_| !is_chair));
    }
    let on = new.decided_on.unwrap_or_else(|| context.services.today());
    let posts = Posts::of(context, on).await?.on_panel(&item.sitting.panel);
    Ok(deciders.into_iter().find(|post| posts.holds(post.as_str(), Some(&item.child.case))))
}

/// The name of the person in the post that decided: whom the request names, the user who holds the post, or the chair of the item.
pub(super) async fn name_of(
    context: &CouncilContext,
    decision: &Decision,
    item: Option<&Item>,
) -> Result<Option<String>, ServiceError> {
    let (details, post) = (&decision.details, decision.decided_by.as_str());
    if post == PANEL {
        return Ok(None);
    }
    if let Some(named) = details.on_behalf_of.as_deref().filter(|it| !it.trim().is_empty()) {
        // `onBehalfOf` can be a user id instead of a name.
        let known = Names::load(context, [], [], [named.to_owned()]).await?;
        return Ok(Some(known.by_reference(named).unwrap_or(named).to_owned()));
    }
    let holds_post = details.on_behalf.iter().all(|note| note.post != *post);
    let own = details.recorded_by.as_ref().and_then(|it| it.name.clone()).filter(|_| holds_post);
    let Some(item) = item.filter(|_| own.is_none()) else { return Ok(own) };
    let chair = chair(context, item).await?;
    Ok(chair.filter(|(role, _)| *role == *post || means_the_chair(post)).and_then(|it| it.1))
}

async fn chair(
    context: &CouncilContext,
    item: &Item,
) -> Result<Option<(Code, Option<String>)>, ServiceError> {
    let names = attendee_names(context, &item.attendance).await?;
    let (policy, session) = (context.policy(item.sitting.held_on)?, item.booking.session.as_ref());
    Ok(chair_of(
        policy,
        &item.sitting,
        session,
        &item.attended().collect::<Vec<&Attendance>>(),
        &names,
    ))
}
