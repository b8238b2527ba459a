//! Warns about values of a care event that are unusual but may be right, such as a future date or a second entry for
//! the same day. A request can ask to be refused instead (see `if_unusual.rs`).

use chrono::NaiveDate;
use permanence_core::care::Doubt;
use permanence_core::contract::record::day;
use permanence_service::CouncilContext;
use permanence_service::access::sealed::Seal;

use super::kinds::CareEventKind::{self, Assessment, ConnectedPerson, Episode, Sibling};
use super::record::CareEvent;
use super::service::UnusualRefusal;
use super::values::MATCHED_ON;
use crate::facts::child::Child;
use crate::if_unusual::IfUnusual;
use crate::unusual::before_birth;
use crate::views_warnings::RecordWarning;
use crate::warnings;

/// The members in which two events of one kind and day can differ without being the same event.
const DISTINCT_BY: [&str; 5] = ["option", "assessment", "person", "legalStatus", "placement"];

/// Checks an event before it is stored. Returns the warnings about its values, the doubts that the child's records
/// would then have, and the refusal if the request asked for one. If the other records cannot be read, the event
/// passes.
pub(super) async fn check(
    context: &CouncilContext,
    event: &CareEvent,
    ask: IfUnusual,
) -> (Vec<RecordWarning>, Option<Vec<Doubt>>, UnusualRefusal) {
    let Ok(child) = warnings::load(context, event.case_id).await else {
        return (Vec::new(), None, Ok(()));
    };
    let doubts = warnings::with_event(context, &child, event);
    let mut news = doubts.clone().unwrap_or_default();
    let own = of_values(context, &child, event, &news);
    if ask == IfUnusual::Refuse && !news.is_empty() {
        let known = warnings::doubts(context, child).unwrap_or_default();
        news.retain(|it| !known.contains(it));
    }
    let news: Vec<RecordWarning> = news.into_iter().map(RecordWarning::from).collect();
    let refusal = ask.check(own.iter().chain(&news));
    (own, doubts, refusal)
}

fn of_values(
    context: &CouncilContext,
    child: &Child,
    event: &CareEvent,
    doubts: &[Doubt],
) -> Vec<RecordWarning> {
    let stored = child.events.iter().find(|it| it.id == event.id);
    let days = |it: &CareEvent| (it.started_on, it.ended_on, it.details.get(MATCHED_ON).cloned());
    if event.withdrawn_on.is_some() || stored.map(days) == Some(days(event)) {
        return Vec::new();
    }
    let is_moved = stored.is_none_or(|it| it.started_on != event.started_on);
    let overlaps = event.kind == Episode.as_str() && doubts.contains(&Doubt::Overlap);
    let all = [
        before_birth(&child.case, event.started_on).filter(|_| is_moved),
        ahead(event, context.services.today()).filter(|_| !doubts.contains(&Doubt::StartsInFuture)),
        matched_early(event),
        repeated(child, event, &context.caller.access.seal).filter(|_| is_moved && !overlaps),
    ];
    all.into_iter().flatten().collect()
}

/// A warning about a future date. The other kinds of event either refuse such a date, or may have an end that is known
/// ahead.
fn ahead(event: &CareEvent, today: NaiveDate) -> Option<RecordWarning> {
    let last = match CareEventKind::parse(&event.kind)? {
        Episode | Assessment => event.started_on.max(event.ended_on),
        ConnectedPerson | Sibling => event.started_on,
        _ => None,
    };
    let message = "This day has not come yet. From then on it counts as having happened.";
    (last > Some(today)).then(|| RecordWarning::new("in_the_future", message, "Check the year."))
}

fn matched_early(event: &CareEvent) -> Option<RecordWarning> {
    let message = "The match is before the decision that the child should be placed for adoption.";
    (Some(day(event.details.get(MATCHED_ON)?)?) < event.started_on)
        .then(|| RecordWarning::new("day_unusual", message, "Check both days."))
}

fn repeated(child: &Child, event: &CareEvent, seal: &Seal) -> Option<RecordWarning> {
    let is_same = |other: &CareEvent| {
        other.id != event.id
            && !seal.hides(other.id.untyped())
            && (&other.kind, other.started_on) == (&event.kind, event.started_on)
            && DISTINCT_BY.iter().all(|name| other.details.get(name) == event.details.get(name))
    };
    let (message, next_step) = (
        "The child has such a record for this day already.",
        "To change that one, open it in the history.",
    );
    child
        .events
        .iter()
        .any(is_same)
        .then(|| RecordWarning::new("entered_twice", message, next_step))
}
