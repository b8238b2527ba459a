//! Asks the law and the policy about children: on the day of the list, and at the end of its window.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_core::Capability;
use permanence_core::weekly::{Outlook, Situation, Window};
use permanence_service::{CouncilContext, ServiceError};

/// The outlook of each child, in the same order.
pub(super) async fn outlooks(
    context: &CouncilContext,
    children: &[Child],
    window: Window,
) -> Result<Vec<Arc<Outlook>>, ServiceError> {
    let (council, as_of) = (&context.council, window.as_of);
    let dictionary = context.policy(as_of)?.dictionary();
    let (mut situations, mut now, mut ahead) = (Vec::new(), Vec::new(), Vec::new());
    for child in children {
        let facts = child.facts(dictionary, as_of)?;
        let mut situation = Situation::of(&facts);
        if situation.is_involved.is_none() && begins_after(child, as_of) {
            situation.is_involved = Some(false);
        }
        let asked = council.ask(as_of, facts);
        if window.weeks > 0 {
            let mut later = asked.clone();
            later.question.as_of = window.day_ahead(&situation);
            ahead.push(later);
        }
        now.push(asked);
        situations.push(situation);
    }
    let now = council.findings_of_batch(Capability::Exceptions, now).await?;
    let mut ahead = council.findings_of_batch(Capability::Exceptions, ahead).await?.into_iter();
    let outlooks = situations.into_iter().zip(now).map(|(situation, (_, findings))| {
        let ahead = ahead.next().map(|(_, findings)| findings).unwrap_or_default();
        Arc::new(Outlook { situation, findings, ahead })
    });
    Ok(outlooks.collect())
}

/// Whether all records of the child's care are later than a day.
fn begins_after(child: &Child, day: NaiveDate) -> bool {
    let listed = child.listed.iter().flat_map(|list| &list.facts).filter_map(|it| it.holds_from);
    let days = child.events.iter().filter_map(|event| event.started_on).chain(listed);
    days.min().is_some_and(|first| first > day)
}
